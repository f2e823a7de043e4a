// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// document builds a YAML file line by line, and records the lines with secrets. The YAML library is not used, because it puts a whole text
// on one quoted line if that has an emoji or a trailing space, and does not report on which line it has put a value.
type document struct {
	File
	lines int
}

func newDocument(kind, namespace, name string) *document {
	d := &document{}
	d.addLine("apiVersion: " + fleetmanagementv1alpha1.GroupVersion.String())
	d.addLine("kind: " + kind)
	d.addLine("metadata:")
	d.addField("  ", "name", name)
	d.addField("  ", "namespace", namespace)
	return d
}

func (d *document) addLine(line string) {
	d.Data = append(append(d.Data, line...), '\n')
	d.lines++
}

// addData adds a line that encodes a text from Fleet Management.
func (d *document) addData(line, text string) {
	d.addLine(line)
	if looksSecret(text) {
		d.SecretLines = append(d.SecretLines, d.lines)
	}

	// Kustomize reads its own JSON as YAML, where a merge key and the control characters that JSON does not escape are special.
	isUnescaped := func(r rune) bool { return r > '~' && needsEscape(r) && !strings.ContainsRune("\u2028\u2029\ufeff", r) }
	if strings.ContainsFunc(text, isUnescaped) || strings.HasPrefix(strings.TrimSpace(line), "'<<':") {
		d.DefeatsKustomize = true
	}
}

func (d *document) addField(indent, key, value string) {
	d.addData(indent+formatScalar(key)+": "+formatScalar(value), key+": "+value)
}

// addText adds a field in which each line of a text has its own line. It uses a block, unless the text has a character such as a carriage
// return that only double quotes can hold.
func (d *document) addText(indent, key, text string) {
	margin := indent + "  "
	if fitsBlock(text) {
		d.addLine(indent + key + ": " + blockHeader(text))
		for line := range strings.Lines(text) {
			if line = strings.TrimSuffix(line, "\n"); line == "" {
				d.addLine("")
			} else {
				d.addData(margin+line, line)
			}
		}
		return
	}

	// A backslash at the end of a line continues the string, and drops the next line's leading spaces unless the first one is escaped.
	d.addLine(indent + key + `: "\`)
	for line := range strings.Lines(text) {
		quoted := strconv.Quote(line)
		escaped := quoted[1 : len(quoted)-1]
		if escaped[0] == ' ' {
			escaped = `\` + escaped
		}
		d.addData(margin+escaped+`\`, line)
	}
	d.addLine(margin + `"`)
}

func fitsBlock(text string) bool {
	if strings.HasPrefix(text, "\t") { // Kustomize cannot read such a block after it has rewritten it
		return false
	}
	return !strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && r != '\t' && needsEscape(r) })
}

// needsEscape reports whether YAML forbids a character, or can take it for a line break or a byte order mark.
func needsEscape(r rune) bool {
	return unicode.IsControl(r) || r > unicode.MaxLatin1 && strings.ContainsRune("\u2028\u2029\ufeff\ufffe\uffff", r)
}

// blockHeader returns the indicators that preserve a text's first indentation and its last line breaks.
func blockHeader(text string) string {
	header := "|"
	if strings.IndexAny(text, " \t\n") == 0 {
		header += "2"
	}

	switch {
	case !strings.HasSuffix(text, "\n"):
		return header + "-"
	case strings.HasSuffix(text, "\n\n"), text == "\n":
		return header + "+"
	default:
		return header
	}
}

// keywords has the words that YAML 1.1 does not read as strings.
var keywords = []string{"y", "n", "yes", "no", "on", "off", "true", "false", "null"}

// formatScalar returns a string with as little quoting as is safe.
func formatScalar(text string) string {
	switch {
	case isPlain(text):
		return text
	case strings.ContainsFunc(text, needsEscape):
		return strconv.Quote(text) // YAML has all of Go's escape sequences
	default:
		return "'" + strings.ReplaceAll(text, "'", "''") + "'"
	}
}

func isPlain(text string) bool {
	isSpecial := func(r rune) bool { return !isWordCharacter(r) && r != '/' }
	if text == "" || strings.ContainsFunc(text, isSpecial) {
		return false
	}
	return unicode.IsLetter(rune(text[0])) && !slices.Contains(keywords, strings.ToLower(text))
}

// isWordCharacter reports whether r can be part of a name such as auth.bearer_token or x-api-key.
func isWordCharacter(r rune) bool {
	return r <= unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_' || r == '.' || r == '-')
}
