// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestAPolicyPrefersTrivyToRHACS(t *testing.T) {
	for want, providers := range map[string][]string{"trivy": {"rhacs", "trivy"}, "rhacs": {"trivy/config", "rhacs"}, "": {"coverage"}} {
		p := &candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{Providers: providers}}
		NewWithT(t).Expect(SettingsOf(p).Provider).To(Equal(want))
	}
}

func TestAScannerWithoutReportsYieldsToOneThatHasThem(t *testing.T) {
	// A policy's state is empty if it is new, and "old" if an earlier version has written its status.
	newPolicy := func(name string, states map[string]candorv1alpha1.ReportsState) (p candorv1alpha1.ClusterSignalPolicy) {
		p.Name, p.Spec.Fixes = name, &candorv1alpha1.ClusterFixes{Mode: candorv1alpha1.FixModeSuggest}
		for provider, state := range states {
			p.Spec.Providers = append(p.Spec.Providers, provider)
			if state != "" {
				p.Status.ObservedGeneration = 1
			}
			if state != "" && state != "old" {
				p.Status.Reports = append(p.Status.Reports, candorv1alpha1.ProviderReports{Provider: provider, State: state})
			}
		}
		return p
	}
	type states = map[string]candorv1alpha1.ReportsState
	for _, test := range []struct {
		trivy, rhacs candorv1alpha1.ReportsState
		want         string
	}{
		{"None", "Current", "rhacs"},
		{"", "Current", "rhacs"},
		{"Current", "Current", "trivy"},
		{"Outdated", "Current", "trivy"},
		{"old", "Current", "trivy"},
		{"None", "None", "trivy"},
	} {
		policies := policy.Set{Cluster: []candorv1alpha1.ClusterSignalPolicy{
			newPolicy("a", states{"trivy": test.trivy}), newPolicy("b", states{"rhacs": test.rhacs}),
		}}
		NewWithT(t).Expect(SettingsFor(policies, "shop", "admin").Provider).To(Equal(test.want), "%v", test)
	}
	both := newPolicy("a", states{"trivy": "None", "rhacs": "Current"})
	NewWithT(t).Expect(ClusterSettingsOf(&both, "admin").Provider).To(Equal("rhacs"))

	team := candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{
		Providers: []string{"trivy"}, Fixes: &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest},
	}}
	team.Namespace = "shop"
	policies := policy.Set{Namespaced: []candorv1alpha1.SignalPolicy{team}, Cluster: []candorv1alpha1.ClusterSignalPolicy{both}}
	NewWithT(t).Expect(SettingsFor(policies, "shop", "admin").Provider).To(Equal("rhacs"))
	team.Spec.Fixes.Mode = candorv1alpha1.FixModeDisabled
	NewWithT(t).Expect(SettingsFor(policies, "shop", "admin")).To(BeNil(), "a team can still opt out")
}

func TestOnlyAnotherScannerOutdatesTheScansOfEarlierVersions(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Name, u.Spec.EntriesHash = "web", "entries"
	stored := Hash("web", "entries", "")
	u.Spec.Provider = storeProvider("trivy")
	g.Expect([]string{ScanHash(u), FixableHash(u)}).To(HaveEach(stored))
	u.Spec.Provider = storeProvider("rhacs")
	g.Expect([]string{ScanHash(u), FixableHash(u)}).NotTo(ContainElement(stored))
}

func TestACleanReportNeedsPackagesAndTheSameDataSource(t *testing.T) {
	running := &findings.Report{DataSource: "v4", HasPackages: true, Entries: []findings.Entry{{ID: "CVE-2030-1", Rank: findings.High}}}
	baseline := Baseline{Report: running, Wanted: sets.New("CVE-2030-1")}
	for report, want := range map[*findings.Report]candorv1alpha1.Verdict{
		{DataSource: "v4", HasPackages: true}: candorv1alpha1.VerdictBetter,
		{DataSource: "v2", HasPackages: true}: candorv1alpha1.VerdictUnknown,
		{DataSource: "v4"}:                    candorv1alpha1.VerdictUnknown,
	} {
		NewWithT(t).Expect(baseline.Judge(candorv1alpha1.Candidate{Tag: "2"}, report).Verdict).To(Equal(want), "%+v", report)
	}
}

func TestOnlyAScannerWithFiltersIsSaidToHideAdditions(t *testing.T) {
	g := NewWithT(t)
	u := updateWith("")
	g.Expect(DescribeFilters(u)).To(ContainSubstring("hide added"))
	u.Spec.Provider = "rhacs"
	g.Expect(DescribeFilters(u)).To(BeEmpty())
}
