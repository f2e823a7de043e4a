// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/candor-dev/candor/internal/formats/secrettext"
)

const (
	flagSettingsDir    = "settings-dir"
	defaultSettingsDir = "/etc/candor/settings"
	settingsConfigMap  = "ConfigMap candor-settings"

	httpProxy, httpsProxy, noProxy = "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY"
	// otelPrefix starts the variables that the OpenTelemetry SDK reads.
	otelPrefix = "OTEL_"
)

var proxyVariables = []string{httpProxy, httpsProxy, noProxy}

// Settings describes the contents of the optional ConfigMap candor-settings. Its keys are the names of environment variables. It exists
// because OLM v1 can pass neither flags nor variables to the manager.
type Settings struct {
	// Dir is the mount path of the ConfigMap.
	Dir string
	// Applied lists the keys that are in effect. Overridden lists the keys for which a flag or an environment variable is set.
	Applied, Overridden []string
	// exported holds the environment variables that the process must set before it sends a request.
	exported map[string]string
}

// apply reads the settings and applies those that are not overridden. Call it after parsing the flags.
func (s *Settings) apply(flags *flag.FlagSet, lookup func(string) (string, bool)) error {
	entries, err := os.ReadDir(s.Dir)
	if s.Dir == "" || s.Dir == defaultSettingsDir && errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("--%s=%s: must be a directory with one file for each setting: %w", flagSettingsDir, s.Dir, err)
	}
	s.exported = map[string]string{}
	var errs []error
	for _, entry := range entries {
		if key := entry.Name(); !strings.HasPrefix(key, "..") { // the kubelet's own entries start with two dots
			if err := s.applyKey(key, flags, lookup); err != nil {
				errs = append(errs, fmt.Errorf("%s: %s: %w", settingsConfigMap, key, err))
			}
		}
	}
	// The Kubernetes client also uses the proxy, which usually cannot reach the API server's cluster IP.
	if apiServer, _ := lookup("KUBERNETES_SERVICE_HOST"); apiServer != "" && s.exported[httpsProxy] != "" {
		s.exported[noProxy] = strings.Join(append(splitList(cmp.Or(s.exported[noProxy], getProxyVariable(lookup, noProxy))), apiServer), ",")
		s.exported[strings.ToLower(noProxy)] = s.exported[noProxy] // libraries differ in which name takes precedence
	}
	return errors.Join(errs...)
}

func (s *Settings) applyKey(key string, flags *flag.FlagSet, lookup func(string) (string, bool)) error {
	if strings.HasPrefix(key, otelPrefix) {
		return s.applyOTelKey(key, lookup)
	}
	f, isProxy := findSettingFlag(flags, key), slices.Contains(proxyVariables, key)
	if f == nil && !isProxy {
		return newUnknownKeyError(flags, key)
	}
	if isProxy && getProxyVariable(lookup, key) != "" || !isProxy && isFlagSet(flags, lookup, f.Name) {
		s.Overridden = append(s.Overridden, key)
		return nil
	}
	value, err := readSetting(filepath.Join(s.Dir, key))
	if err != nil {
		return err
	}
	s.Applied = append(s.Applied, key)
	if isProxy {
		s.exported[key] = value
		return validateProxyVariable(key, value)
	}
	if err := f.Value.Set(value); err != nil {
		return fmt.Errorf("%q must be %s. %s", value, describeValidValues(f.Value), f.Usage)
	}
	return nil
}

func (s *Settings) applyOTelKey(key string, lookup func(string) (string, bool)) error {
	if _, isSet := lookup(key); isSet {
		s.Overridden = append(s.Overridden, key)
		return nil
	}
	value, err := readSetting(filepath.Join(s.Dir, key))
	if err != nil {
		return err
	}
	s.Applied = append(s.Applied, key)
	s.exported[key] = value
	return nil
}

// extendLookup returns a lookup that also finds the variables that the settings export.
func (s *Settings) extendLookup(lookup func(string) (string, bool)) func(string) (string, bool) {
	return func(name string) (string, bool) {
		if value, isExported := s.exported[name]; isExported {
			return value, true
		}
		return lookup(name)
	}
}

// findSettingFlag returns the flag that a key sets, or nil if there is none.
func findSettingFlag(flags *flag.FlagSet, key string) *flag.Flag {
	f := flags.Lookup(strings.ToLower(strings.ReplaceAll(strings.TrimPrefix(key, envPrefix), "_", "-")))
	if f == nil || EnvName(f.Name) != key || f.Name == flagVersion || f.Name == flagSettingsDir {
		return nil
	}
	return f
}

// newUnknownKeyError omits the key's value, which might be a credential.
func newUnknownKeyError(flags *flag.FlagSet, key string) error {
	name := strings.TrimPrefix(strings.ToUpper(strings.ReplaceAll(strings.TrimLeft(key, "-"), "-", "_")), envPrefix)
	switch {
	case slices.Contains(proxyVariables, name):
		return fmt.Errorf("unknown key. Rename it to %s", name)
	case findSettingFlag(flags, envPrefix+name) != nil:
		return fmt.Errorf("unknown key. Rename it to %s", envPrefix+name)
	}
	if similar := findSimilarKey(flags, name); similar != "" {
		return fmt.Errorf("unknown key. Remove it, or rename it to %s if the name is misspelled", similar)
	}
	return fmt.Errorf("unknown key. Remove it, or use the variable of a flag, such as %s, an OTEL_ variable, or one of %s. Credentials belong in the "+
		"Secrets candor-llm, candor-rhacs and candor-fleet", EnvName("evidence-grace"), strings.Join(proxyVariables, ", "))
}

// findSimilarKey returns the key that differs from name in at most two adjacent characters, or "" if there is none. The name has no prefix.
func findSimilarKey(flags *flag.FlagSet, name string) string {
	candidates := slices.Clone(proxyVariables)
	flags.VisitAll(func(f *flag.Flag) {
		if key := EnvName(f.Name); findSettingFlag(flags, key) != nil {
			candidates = append(candidates, key)
		}
	})
	similar, smallest := "", 3
	for _, key := range candidates {
		a, b := name, strings.TrimPrefix(key, envPrefix)
		for a != "" && b != "" && a[0] == b[0] {
			a, b = a[1:], b[1:]
		}
		for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
			a, b = a[:len(a)-1], b[:len(b)-1]
		}
		if difference := max(len(a), len(b)); difference < smallest {
			similar, smallest = key, difference
		}
	}
	return similar
}

// quotedValue matches the quotes that kubectl create configmap --from-env-file and YAML's block scalars keep.
var quotedValue = regexp.MustCompile(`^(".*"|'.*'),?$`)

// readSetting returns a file's content without surrounding white space. Several lines become a comma-separated list.
func readSetting(path string) (string, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	text := secrettext.Decode(content)
	if !utf8.ValidString(text) || strings.ContainsRune(text, 0) {
		return "", errors.New("the value is not UTF-8 text. Save it as UTF-8")
	}
	var lines []string
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		line = strings.TrimSpace(line)
		if quotedValue.MatchString(line) {
			return "", errors.New("the quotes would become part of the value. Remove them")
		}
		if line != "" {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, ","), nil
}

// getProxyVariable returns the value that Go uses for a proxy variable, which can also have a lowercase name.
func getProxyVariable(lookup func(string) (string, bool), name string) string {
	upper, _ := lookup(name)
	lower, _ := lookup(strings.ToLower(name))
	return cmp.Or(upper, lower)
}

// validateProxyVariable rejects values that Go would ignore or misread. The error omits the value, which can contain a password.
func validateProxyVariable(name, value string) error {
	if name == noProxy {
		for host := range strings.SplitSeq(value, ",") {
			if strings.ContainsAny(strings.TrimSpace(host), " \t;|\"'") {
				return errors.New("must list hosts separated by commas or line breaks, such as .svc,10.0.0.0/8")
			}
		}
		return nil
	}
	if value == "" {
		return nil
	}
	u, err := url.Parse(value)
	if err != nil || u.Hostname() == "" || !slices.Contains([]string{"http", "https", "socks5", "socks5h"}, u.Scheme) {
		return errors.New("must be a URL such as http://proxy.example.com:3128")
	}
	return nil
}

var flagMention = regexp.MustCompile(`--([a-z0-9-]+)`)

// nameKeys extends a validation error with the keys that set the flags in its message.
func (s *Settings) nameKeys(err error) error {
	if err == nil {
		return nil
	}
	mentions := flagMention.FindAllStringSubmatch(err.Error(), -1)
	for _, key := range s.Applied {
		if i := slices.IndexFunc(mentions, func(match []string) bool { return EnvName(match[1]) == key }); i >= 0 {
			err = errors.Join(err, fmt.Errorf("%s: %s sets %s. Correct or remove the key", settingsConfigMap, key, mentions[i][0]))
		}
	}
	return err
}
