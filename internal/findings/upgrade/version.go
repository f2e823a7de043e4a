// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/google/osv-scalibr/semantic"

	"github.com/candor-dev/candor/internal/findings"
)

// maxVersionBytes is the length of the longest version that a Finding can hold. A truncated version would be a different version.
const maxVersionBytes = 64

// The library accepts almost any text as a version, so these patterns exclude operators, ranges, commit hashes and words. They capture the
// epoch, the major number and the minor number.
var (
	osSyntax      = regexp.MustCompile(`^(?:(\d+):)?(\d+)(?:\.(\d+))?[\w.+~^-]*$`)
	librarySyntax = regexp.MustCompile(`^(?:(\d+)!)?(\d+)(?:\.(\d+)[\w.+-]*|[.+-][\w.+-]+)?$`)
	prefixSyntax  = regexp.MustCompile(`^v?` + strings.TrimPrefix(librarySyntax.String(), "^"))
	wildcard      = regexp.MustCompile(`^[v\d.]+\.[xX](\.|$)`)
)

// formats maps each ecosystem to its name in the library and to the syntax of its versions.
var formats = map[findings.Ecosystem]struct {
	name   string
	syntax *regexp.Regexp
}{
	findings.EcosystemAPK:      {"Alpine", osSyntax},
	findings.EcosystemDeb:      {"Debian", osSyntax},
	findings.EcosystemRPM:      {"Red Hat", osSyntax},
	findings.EcosystemBitnami:  {"Bitnami", prefixSyntax},
	findings.EcosystemCargo:    {"crates.io", prefixSyntax},
	findings.EcosystemComposer: {"Packagist", prefixSyntax},
	findings.EcosystemGem:      {"RubyGems", librarySyntax},
	findings.EcosystemGo:       {"Go", prefixSyntax},
	findings.EcosystemHex:      {"Hex", prefixSyntax},
	findings.EcosystemMaven:    {"Maven", librarySyntax},
	findings.EcosystemNPM:      {"npm", prefixSyntax},
	findings.EcosystemNuGet:    {"NuGet", prefixSyntax},
	findings.EcosystemPub:      {"Pub", prefixSyntax},
	findings.EcosystemPyPI:     {"PyPI", prefixSyntax},
	findings.EcosystemSwift:    {"SwiftURL", prefixSyntax},
}

// releaseLine identifies the versions that share a major and a minor number. The numbers have no leading zeros, so 0 is empty.
type releaseLine struct{ epoch, major, minor string }

func (l releaseLine) hasSameMajor(other releaseLine) bool {
	return l.epoch == other.epoch && l.major == other.major
}

type version struct {
	text   string
	line   releaseLine
	parsed semantic.Version
}

// versionOrder parses and compares the versions of one package.
type versionOrder struct {
	ecosystem findings.Ecosystem
	// versions caches the results of parse. The value is nil for text that is not a version.
	versions map[string]*version
	// err is the first error of a comparison. If it is set, the results of compare are unusable.
	err error
}

// parse returns nil if text is not a single version, or if the ecosystem is unknown.
func (o *versionOrder) parse(text string) *version {
	format, isKnown := formats[o.ecosystem]
	if v, isCached := o.versions[text]; isCached || !isKnown || len(text) > maxVersionBytes {
		return v
	}
	var v *version
	if match := format.syntax.FindStringSubmatch(text); match != nil && !wildcard.MatchString(text) {
		if parsed, err := semantic.Parse(text, format.name); err == nil {
			number := func(i int) string { return strings.TrimLeft(match[i], "0") }
			v = &version{text: text, line: releaseLine{number(1), number(2), number(3)}, parsed: parsed}
		}
	}
	o.versions[text] = v
	return v
}

func (o *versionOrder) compare(a, b *version) int {
	result, err := a.parsed.Compare(b.parsed)
	o.err = cmp.Or(o.err, err)
	return result
}

// parseFixes returns the versions in a comma-separated list that are higher than installed. The other versions are of no use: the scanner
// has found the vulnerability in the installed version. If any part of the list is not a version, parseFixes returns nil, because the
// list may be a range such as ">= 2.1.3, < 3.0.0".
func (o *versionOrder) parseFixes(list string, installed *version) []*version {
	var fixes []*version
	for part := range strings.SplitSeq(list, ",") {
		v := o.parse(strings.TrimSpace(part))
		if v == nil || installed == nil {
			return nil
		}
		if o.compare(v, installed) > 0 {
			fixes = append(fixes, v)
		}
	}
	return fixes
}
