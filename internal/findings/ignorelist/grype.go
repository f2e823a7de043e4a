// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ignorelist

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// grypeTypes maps the values of package.type to ecosystems.
var grypeTypes = map[string]findings.Ecosystem{
	"apk": findings.EcosystemAPK, "deb": findings.EcosystemDeb, "rpm": findings.EcosystemRPM, "bitnami": findings.EcosystemBitnami,
	"rust-crate": findings.EcosystemCargo, "php-composer": findings.EcosystemComposer, "gem": findings.EcosystemGem,
	"go-module": findings.EcosystemGo, "hex": findings.EcosystemHex, "java-archive": findings.EcosystemMaven, "npm": findings.EcosystemNPM,
	"dotnet": findings.EcosystemNuGet, "dart-pub": findings.EcosystemPub, "python": findings.EcosystemPyPI, "swift": findings.EcosystemSwift,
}

// unfixedStates lists the values of fix-state for a vulnerability without a fixed version. Reports do not distinguish them.
var unfixedStates = []string{"not-fixed", "wont-fix", "unknown"}

func parseGrypeRule(_ string, node yaml.Node, rule *Rule) error {
	var pkg yaml.Node
	var name, version, packageType string
	// Ignoring include-aliases makes the rule narrower.
	err := decodeFields(node, "", map[string]any{
		"vulnerability": &rule.ID, "reason": &rule.Reason, "package": &pkg, "fix-state": &rule.FixState, "include-aliases": new(string),
	})
	if pkg.Kind != 0 {
		err = cmp.Or(err, decodeFields(pkg, "package.", map[string]any{"name": &name, "version": &version, "type": &packageType}))
	}
	rule.ID, name, version = strings.TrimSpace(rule.ID), strings.TrimSpace(name), strings.TrimSpace(version)
	rule.FixState, packageType = strings.ToLower(strings.TrimSpace(rule.FixState)), strings.ToLower(strings.TrimSpace(packageType))
	ecosystem, isKnownType := grypeTypes[packageType]
	switch {
	case err != nil:
		return err
	case rule.FixState != "" && !slices.Contains(unfixedStates, rule.FixState):
		return fmt.Errorf("fix-state is %.40q, but a Suppression can select only %s", rule.FixState, strings.Join(unfixedStates, ", "))
	case packageType != "" && !isKnownType:
		return fmt.Errorf("package.type is %.40q, but a Suppression can select only %s",
			packageType, strings.Join(slices.Sorted(maps.Keys(grypeTypes)), ", "))
	case strings.ContainsAny(name, `^$*+?[]{}()|\`):
		return errors.New("package.name is a regular expression")
	case name == "" && version != "":
		return errors.New("a Suppression cannot select package.version without package.name")
	case isKnownType:
		rule.Packages = []string{fmt.Sprintf("pkg:%s/%s", ecosystem, formatPackage(cmp.Or(name, suppression.AnyName), version))}
	case name != "":
		rule.Packages = []string{formatPackage(name, version)}
	case rule.ID == "" && rule.FixState == "":
		return errors.New("the rule has neither vulnerability, package nor fix-state")
	}
	return nil
}

// compareFixStates marks the rules with a fix-state that cover less than untilFixAvailable does, even with the other rules of the file. A
// rule without a vulnerability or package is imported only if the file has rules for both not-fixed and wont-fix.
func compareFixStates(rules []Rule) {
	key := func(r Rule, state string) string { return fmt.Sprintf("%q %q %s", r.ID, r.Packages, state) }
	isCovered := map[string]bool{}
	for _, r := range rules {
		if r.Unsupported == "" {
			isCovered[key(r, r.FixState)] = true
		}
	}
	for i, r := range rules {
		if r.FixState == "" || r.Unsupported != "" {
			continue
		}
		missing := slices.DeleteFunc(slices.Clone(unfixedStates), func(state string) bool { return isCovered[key(r, state)] })
		namesPackage := len(r.Packages) > 0 && !strings.HasSuffix(r.Packages[0], suppression.AnyName)
		switch {
		case len(missing) == 0:
		case r.ID != "", namesPackage, slices.Equal(missing, []string{"unknown"}):
			rules[i].Difference = fmt.Sprintf("also applies to the fix-state %s, because reports show only whether a fix exists.",
				strings.Join(missing, " and "))
		default: // for example, a rule for wont-fix must not hide all vulnerabilities whose fix is still to come
			rules[i].Unsupported = "reports show only whether a fix exists; to suppress all vulnerabilities without one, " +
				"list both fix-state not-fixed and wont-fix"
		}
	}
}
