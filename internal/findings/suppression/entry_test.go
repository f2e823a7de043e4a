// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestForEntries_AcceptsOtherSpellings(t *testing.T) {
	curl := findings.Entry{ID: "CVE-2023-38545", Package: "curl", Installed: "7.88.1-10"}
	yaml := findings.Entry{ID: "GHSA-jfh8-c2jp-5v3q", Package: "PyYAML", Installed: "6.0RC1"}
	module := findings.Entry{ID: "CVE-2030-0002", Package: "golang.org/x/net", Installed: "v0.17.0"}
	scoped := findings.Entry{ID: "CVE-2030-0003", Package: "@scope/lib", Installed: "1.0.0"}
	renamed := findings.Entry{ID: "AVD-KSV-0014"}
	all := []findings.Entry{curl, yaml, module, scoped, renamed, check}
	expectSuppressed := func(typed string, want []findings.Entry, change func(*candorv1alpha1.SuppressionSpec)) {
		result := ForEntries(rulesOf(newSuppression("accepted", change)), newFinding(), all, now)
		NewWithT(t).Expect(append(result.Remaining, want...)).To(ConsistOf(all), "%q", typed)
	}
	for id, want := range map[string][]findings.Entry{
		"cve-2023-38545": {curl}, " CVE-2023-38545 ": {curl}, "2023-38545": {curl}, "GHSA-JFH8-C2JP-5V3Q": {yaml},
		"KSV014": {renamed, check}, "KSV-0014": {renamed, check}, "avd-ksv-0014": {renamed, check},
		"CVE-2023-3854": nil, "KSV140": nil, " ": nil,
	} {
		expectSuppressed(id, want, func(s *candorv1alpha1.SuppressionSpec) { s.VulnerabilityIDs = []string{id} })
	}
	for name, want := range map[string][]findings.Entry{
		"pyyaml": {yaml}, "pyyaml@6.0rc1": {yaml}, " curl ": {curl}, "curl@v7.88.1-10": {curl},
		"@Scope/lib": {scoped}, "@scope/lib@1.0.0": {scoped},
		"golang.org/x/net@0.17.0": {module}, "golang.org/x/net@v0.17.0": {module},
		"golang.org/x/net@0.17": nil, "cur": nil, "curlie": nil, "curl@": nil, " ": nil,
	} {
		expectSuppressed(name, want, func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{name} })
	}
	for image, want := range map[string][]findings.Entry{" NGINX ": all, "Docker.io/Library/* ": all, "docker.io/other/*": nil, " ": nil} {
		expectSuppressed(image, want, func(s *candorv1alpha1.SuppressionSpec) { s.ImageRepositories = []string{image} })
	}
}

func TestForEntries_AppliesTheRulesOfFormerIDs(t *testing.T) {
	g, f := NewWithT(t), newFinding()
	renamed := findings.Entry{ID: "CVE-2031-0007", Package: "libcurl4", Installed: "8"}
	other := findings.Entry{ID: "CVE-2031-0008", Package: "libcurl4", Installed: "8"}
	entries := []findings.Entry{renamed, other}
	byID := func(id string) Rules {
		return rulesOf(newSuppression("accepted", func(s *candorv1alpha1.SuppressionSpec) { s.VulnerabilityIDs = []string{id} }))
	}
	source := newSource(g, newStatement("not_affected", 1, "pkg:oci/nginx"))
	for _, rules := range []Rules{byID("ghsa-2222-3333-4444"), byID("GO-2030-1"), NewRules(Resources{VEXSources: []candorv1alpha1.VEXSource{source}}, 0)} {
		f.Spec.Tracking.RenamedIDs = nil
		g.Expect(ForEntries(rules, f, entries, now).Remaining).To(Equal(entries))
		f.Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{
			{ID: renamed.ID, FormerID: "GHSA-2222-3333-4444"}, {ID: "GHSA-2222-3333-4444", FormerID: "GO-2030-1"},
		}
		g.Expect(ForEntries(rules, f, entries, now).Remaining).To(ConsistOf(other))
	}
}
