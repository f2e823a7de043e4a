// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"regexp"
	"slices"
	"strings"
)

// secretSuffixes has the endings of the names under which collectors take a secret, without separators. A name such as password_file or
// token_url has none of them.
var secretSuffixes = []string{
	"password", "passwd", "pwd", "passphrase", "secret", "token", "credential", "credentials", "authorization", "cookie", "community",
	"apikey", "accesskey", "accountkey", "privatekey", "licensekey", "secretkey", "sharedkey", "keypem", "honeycombteam",
}

var (
	// referencePattern matches the ways to read a secret from elsewhere. A variable with a default does not match.
	referencePattern = regexp.MustCompile(`env\("[^"]*"\)|\w\["[^"]*"\]|\$\{((env|file):)?[\w./-]+\}`)
	// schemePattern matches the constant part of an Authorization header.
	schemePattern = regexp.MustCompile(`(?i)\b(bearer|basic|token|apikey) `)
	// literalPattern matches the first quoted string in Alloy's syntax. A raw string can continue on the next line.
	literalPattern = regexp.MustCompile("\"[^\"]*\"?|`[^`]*`?")

	// loginPattern matches user:password@host in a URL or a database's address, and captures the host's first letters.
	loginPattern = regexp.MustCompile(`:[^\s"'@/:+][^\s"'@/]*@(sha256:)?`)
	// tokenPattern matches the secrets that can be recognized without their name.
	tokenPattern = regexp.MustCompile(strings.Join([]string{
		`\b(glc_|glsa_|gh[pousr]_|github_pat_|glpat-|xox[abeprs]-|hvs\.|sk-|AIza|eyJ)[\w+/-]{16,}`,
		`\b(AKIA|ASIA)[A-Z0-9]{16}`,
		`(?i:bearer|basic) [\w+/.=-]{16,}`,
		`PRIVATE KEY-----`,
		`hooks\.slack\.com/services/\w`,
		`[?&](sig|key)=[\w%]{16,}`,
	}, "|"))
)

// minTokenLength is the length of the shortest match of tokenPattern.
const minTokenLength = 16

// looksSecret reports whether a line of Alloy's syntax or YAML seems to contain a password or token. It also reads comments.
func looksSecret(line string) bool {
	if strings.ContainsAny(line, "$([") {
		line = referencePattern.ReplaceAllString(line, "")
	}
	return assignsSecret(line) || hasLogin(line) || len(line) >= minTokenLength && tokenPattern.MatchString(line)
}

func hasLogin(line string) bool {
	if !strings.Contains(line, "@") {
		return false
	}
	isNoImageDigest := func(match []string) bool { return match[1] == "" }
	return slices.ContainsFunc(loginPattern.FindAllStringSubmatch(line, -1), isNoImageDigest)
}

// assignsSecret reports whether a line gives a constant value to a name that suggests a secret.
func assignsSecret(line string) bool {
	for at, separator := range line {
		if separator != '=' && separator != ':' || !endsWithSecretName(line[:at]) {
			continue
		}

		// In Alloy's syntax, only a string is a constant. A URL or a connection string has no spaces around the sign.
		value := schemePattern.ReplaceAllString(line[at+1:], "")
		if separator == '=' && strings.HasPrefix(value, " ") {
			value = literalPattern.FindString(value)
		}
		if isConstant(value) {
			return true
		}
	}
	return false
}

func endsWithSecretName(text string) bool {
	text = strings.TrimRight(text, "\"' \t")
	name := text[strings.LastIndexFunc(text, func(r rune) bool { return !isWordCharacter(r) })+1:]
	name = strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(name, "_", ""), "-", ""))

	// is_secret is a switch of the component local.file.
	return name != "issecret" && slices.ContainsFunc(secretSuffixes, func(suffix string) bool { return strings.HasSuffix(name, suffix) })
}

// isConstant reports whether anything but punctuation remains of a value without its references.
func isConstant(value string) bool {
	value, _, _ = strings.Cut(value, " #")
	value = strings.Trim(value, "\"', \t\r\n{}")
	return !slices.Contains([]string{"", "``", "true", "false", "null"}, value)
}
