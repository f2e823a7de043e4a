// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ignorelist

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/package-url/packageurl-go"
	"go.yaml.in/yaml/v3"

	"github.com/candor-dev/candor/internal/findings/vex"
)

var trivySections = []string{"vulnerabilities", "misconfigurations", "secrets", "licenses"}

var (
	// startsWithNonBreakingSpace matches a line that YAML reads as a top-level key, although it looks like a restriction of a rule.
	startsWithNonBreakingSpace = regexp.MustCompile(`(?m)^\x{A0}[ \x{A0}]*[\w"'-]`)
	// oddIndentation matches the likely cause of a syntax error. Such a line is valid in JSON, and in a text of several lines.
	oddIndentation = regexp.MustCompile(`(?m)^ *[\t\x{A0}]`)
)

// checkIndentation returns an error for the first line that the pattern matches.
func checkIndentation(text []byte, pattern *regexp.Regexp) error {
	match := pattern.FindIndex(text)
	if match == nil {
		return nil
	}
	line := bytes.Count(text[:match[0]], []byte("\n")) + 1
	return fmt.Errorf("line %d is indented with a tab or a non-breaking space; use ordinary spaces", line)
}

func parseYAML(text []byte) (List, error) {
	if err := checkIndentation(text, startsWithNonBreakingSpace); err != nil {
		return List{}, err
	}
	var root yaml.Node
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	if err := decoder.Decode(&root); errors.Is(err, io.EOF) {
		return List{}, errors.New("the file contains only comments")
	} else if err != nil {
		return List{}, errors.Join(err, checkIndentation(text, oddIndentation))
	}
	for {
		var extra any
		if err := decoder.Decode(&extra); errors.Is(err, io.EOF) {
			break
		} else if err != nil || extra != nil {
			return List{}, errors.New("the file contains several YAML documents; split it into one file for each")
		}
	}
	var sections map[string]yaml.Node
	if root.Content[0].Kind == yaml.MappingNode {
		if err := root.Decode(&sections); err != nil {
			return List{}, err
		}
	}
	list, names, parseRule := List{Format: FormatTrivyYAML}, trivySections, parseTrivyRule
	if _, isGrype := sections["ignore"]; isGrype {
		list.Format, names, parseRule = FormatGrype, []string{"ignore"}, parseGrypeRule
	} else if !slices.ContainsFunc(names, func(name string) bool { return sections[name].Kind != 0 }) {
		return List{}, fmt.Errorf("found no rules: %s needs the key ignore, and %s needs one of the keys %s",
			FormatGrype, FormatTrivyYAML, strings.Join(trivySections, ", "))
	}
	for name, section := range sections {
		if !slices.Contains(names, name) {
			if list.Format == FormatTrivyYAML { // Grype's file also holds its other settings
				list.Rules = append(list.Rules, Rule{Line: section.Line, Unsupported: fmt.Sprintf("the key %.40q is unknown", name)})
			}
			continue
		}
		var items []yaml.Node
		if section.Decode(&items) != nil {
			return List{}, fmt.Errorf("line %d: %s must be a list", section.Line, name)
		}
		for _, item := range items {
			rule := Rule{Line: item.Line}
			if err := parseRule(name, item, &rule); err != nil {
				rule.Unsupported = err.Error()
			}
			list.Rules = append(list.Rules, rule)
		}
	}
	compareFixStates(list.Rules)
	slices.SortStableFunc(list.Rules, func(a, b Rule) int { return cmp.Compare(a.Line, b.Line) })
	return list, nil
}

// decodeFields decodes a mapping into the targets. Any other field with a value is an error, because the field may restrict the rule.
func decodeFields(node yaml.Node, prefix string, targets map[string]any) error {
	var fields map[string]yaml.Node
	if node.Decode(&fields) != nil {
		return fmt.Errorf("%s must be a mapping without duplicate keys", cmp.Or(strings.TrimSuffix(prefix, "."), "the rule"))
	}
	var first error
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		field := fields[name]
		target, isKnown := targets[name]
		switch {
		case field.ShortTag() == "!!null" || field.Value == "" && len(field.Content) == 0:
		case !isKnown:
			first = cmp.Or(first, fmt.Errorf("a Suppression has no equivalent of %s%.40s", prefix, name))
		case field.Decode(target) != nil:
			first = cmp.Or(first, fmt.Errorf("%s%s has the wrong type", prefix, name))
		}
	}
	return first
}

func parseTrivyRule(section string, node yaml.Node, rule *Rule) error {
	var purls []string
	var expiry string
	err := decodeFields(node, "", map[string]any{"id": &rule.ID, "statement": &rule.Reason, "purls": &purls, "expired_at": &expiry})
	rule.ID, rule.IsCheck = strings.TrimSpace(rule.ID), section == "misconfigurations"
	switch {
	case section == "licenses":
		return errors.New(licensesUnsupported)
	case err != nil:
		return err
	case rule.ID == "":
		return errors.New("id is missing")
	}
	if expiry != "" {
		// Decode the value as if it had no quotes, so that all of YAML's date formats are accepted.
		var at time.Time
		err := (&yaml.Node{Kind: yaml.ScalarNode, Value: strings.TrimSpace(expiry)}).Decode(&at)
		if year := at.UTC().Year(); err != nil || at.IsZero() || year < 0 || year > 9999 { // a resource stores four digits, in UTC
			return fmt.Errorf("expired_at is %.40q, but must have the form YYYY-MM-DD", expiry)
		}
		rule.ExpiresAt = at.UTC()
	}
	for _, text := range purls {
		purl, err := packageurl.FromString(strings.TrimSpace(text))
		if err != nil {
			return fmt.Errorf("%.80q is not a package URL", text)
		}
		if purl.Type == packageurl.TypeOCI || purl.Type == packageurl.TypeDocker {
			return fmt.Errorf("%.80q names an image instead of a package", text)
		}
		if purl.Subpath != "" {
			return fmt.Errorf("a Suppression has no equivalent of the subpath in %.80q", text)
		}
		for _, qualifier := range purl.Qualifiers {
			switch qualifier.Key {
			case "epoch":
			case "arch", "distro":
				rule.Difference = "applies to every architecture and distribution, because a Suppression cannot select them."
			default:
				return fmt.Errorf("a Suppression has no equivalent of the qualifier %.40s in %.80q", qualifier.Key, text)
			}
		}
		p := vex.PackageOf(purl)
		rule.Packages = append(rule.Packages, formatPackage(p.Name, p.Version))
	}
	return nil
}

func formatPackage(name, version string) string { return strings.TrimSuffix(name+"@"+version, "@") }
