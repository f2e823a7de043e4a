// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"cmp"
	"strings"

	"github.com/package-url/packageurl-go"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/vex"
)

// AnyName is the name in pkg:TYPE/*, which selects all packages of a type.
const AnyName = "*"

// ParsePackage parses an item of spec.packages: NAME or a package URL, each with an optional @VERSION. It ignores qualifiers. A package URL
// can omit its namespace.
func ParsePackage(text string) candorv1alpha1.VEXPackage {
	text = strings.TrimSpace(text)
	p := candorv1alpha1.VEXPackage{Name: text}
	if rest, isURL := strings.CutPrefix(text, "pkg:"); isURL {
		if purl, err := packageurl.FromString(text); err == nil {
			return vex.PackageOf(purl)
		}
		p.Type, p.Name, _ = strings.Cut(rest, "/")
	}
	if at := strings.LastIndexByte(p.Name, '@'); at > 0 && at < len(p.Name)-1 { // the name of an npm package can start with "@"
		p.Name, p.Version = p.Name[:at], p.Name[at+1:]
	}
	return p
}

// selectsPackage reports whether an item of spec.packages selects an entry. It accepts more spellings than matchesPackage.
func selectsPackage(p candorv1alpha1.VEXPackage, entry findings.Entry) bool {
	if p.Type != "" && p.Name == AnyName {
		return entry.Ecosystem.String() == p.Type && matchesVersion(p.Version, entry.Installed)
	}
	if entry.Installed == "" { // the package of an exposed secret is a file, whose name can contain "@"
		return p.Type == "" && strings.EqualFold(strings.TrimSuffix(p.Name+"@"+p.Version, "@"), entry.Package)
	}
	// Grype names a Maven package without its group.
	if _, artifact, hasGroup := strings.Cut(entry.Package, ":"); hasGroup && !strings.Contains(p.Name, ":") {
		entry.Package = artifact
	}
	return matchesPackage(p, entry)
}

// matchesPackage ignores the package type if the entry has none. Entries lose their type when they are read from a Finding, and a
// suppression must not end because a report is temporarily missing.
func matchesPackage(p candorv1alpha1.VEXPackage, entry findings.Entry) bool {
	packageType := cmp.Or(entry.Ecosystem.String(), p.Type)
	if p.Type != "" && p.Type != packageType {
		return false
	}
	isSameName := strings.EqualFold(p.Name, entry.Package)
	mayBePython := packageType == "" || packageType == findings.EcosystemPyPI.String()
	if !isSameName && mayBePython && len(p.Name) == len(entry.Package) {
		isSameName = strings.EqualFold(pythonSeparators.Replace(p.Name), pythonSeparators.Replace(entry.Package))
	}
	return isSameName && matchesVersion(p.Version, entry.Installed)
}

var pythonSeparators = strings.NewReplacer("_", "-", ".", "-")

// matchesVersion reports whether wanted is empty or names the installed version. A version without an epoch matches every epoch.
func matchesVersion(wanted, installed string) bool {
	if wanted == "" {
		return true
	}
	if _, withoutEpoch, hasEpoch := strings.Cut(installed, ":"); hasEpoch && !strings.Contains(wanted, ":") {
		installed = withoutEpoch
	}
	return strings.EqualFold(trimVersionPrefix(wanted), trimVersionPrefix(installed))
}

// trimVersionPrefix removes the prefix from a version such as v1.2.3, go1.22.1 or 0:1.2.3.
func trimVersionPrefix(version string) string {
	for _, prefix := range []string{"0:", "v", "V", "go"} {
		if rest, hasPrefix := strings.CutPrefix(version, prefix); hasPrefix && rest != "" && rest[0] >= '0' && rest[0] <= '9' {
			return rest
		}
	}
	return version
}
