// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package ignorelist converts the ignore files of Trivy and Grype to Suppressions. It skips a rule that a Suppression cannot express, and
// warns if a Suppression matches slightly more than its rule.
package ignorelist

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings/textfile"
	"github.com/candor-dev/candor/internal/findings/vex"
)

// Formats of ignore files.
const (
	FormatTrivy     = ".trivyignore"
	FormatTrivyYAML = ".trivyignore.yaml"
	FormatGrype     = ".grype.yaml"
)

// List is the content of an ignore file.
type List struct {
	Format string
	Rules  []Rule
}

// Rule is a rule in an ignore file.
type Rule struct {
	Line int
	// ID is empty if the rule covers all vulnerabilities in Packages.
	ID string
	// Packages holds items for spec.packages.
	Packages  []string
	Reason    string
	ExpiresAt time.Time
	// FixState is set if the rule covers only vulnerabilities in one of Grype's unfixedStates.
	FixState string
	// Difference describes a condition of the rule that its Suppression lacks.
	Difference string
	// IsCheck is true if ID is known to be a configuration check.
	IsCheck bool
	// Unsupported is the reason why no Suppression is equivalent to the rule. It is empty if there is one.
	Unsupported string
}

var (
	// yamlStart matches a file whose first line, other than a comment, is the start of a YAML document, a list or a mapping.
	yamlStart = regexp.MustCompile(`^(\s*#.*\n)*\s*(---|%YAML|[{\[]|- |["']?[\w.-]+["']? *:(\s|$))`)
	regoStart = regexp.MustCompile(`^(\s*#.*\n)*\s*package \S+\s`)
)

// Parse reads an ignore file. The content determines the format, so name can be empty.
func Parse(name string, content []byte) (List, error) {
	text, err := textfile.Decode(content)
	if err != nil {
		return List{}, err
	}
	switch format := vex.DetectFormat(text); {
	case format == vex.FormatOpenVEX:
		return List{}, fmt.Errorf("the format is %s; to apply the document, create a VEXSource", format)
	case format != "":
		return List{}, unsupportedFormat(format)
	case regoStart.Match(text):
		return List{}, unsupportedFormat("Rego")
	case yamlStart.Match(text) || slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(name))):
		return parseYAML(text)
	default:
		return parseLines(string(text)), nil
	}
}

func unsupportedFormat(format string) error {
	return fmt.Errorf("the format is %s, but only %s, %s and %s are supported", format, FormatTrivy, FormatTrivyYAML, FormatGrype)
}
