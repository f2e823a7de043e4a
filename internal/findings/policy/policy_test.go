// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
)

func newPolicy(change func(*candorv1alpha1.SignalPolicySpec), providers ...string) candorv1alpha1.SignalPolicy {
	p := builder.Policy("team-a", "default", providers)
	change(&p.Spec)
	return *p
}

func withMinSeverity(s candorv1alpha1.Severity) func(*candorv1alpha1.SignalPolicySpec) {
	return func(spec *candorv1alpha1.SignalPolicySpec) { spec.MinSeverity = s }
}

func withUnknownSeverity(u candorv1alpha1.UnknownSeverity) func(*candorv1alpha1.SignalPolicySpec) {
	return func(spec *candorv1alpha1.SignalPolicySpec) { spec.UnknownSeverity = u }
}

func withIgnoreUnfixed(spec *candorv1alpha1.SignalPolicySpec) { spec.IgnoreUnfixed = true }

func withDefaults(*candorv1alpha1.SignalPolicySpec) {}

func TestFilterFor_CombinesPolicies(t *testing.T) {
	deleted := newPolicy(withMinSeverity(candorv1alpha1.SeverityLow), "trivy")
	deleted.DeletionTimestamp = &metav1.Time{Time: metav1.Unix(1, 0).Time}
	for name, test := range map[string]struct {
		policies []candorv1alpha1.SignalPolicy
		want     Filter
		selected bool
	}{
		"no policy":                            {nil, Filter{MinRank: findings.Critical, IgnoreUnfixed: true}, false},
		"a policy for other providers":         {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "trivy/config", "falco")}, Filter{MinRank: findings.Critical, IgnoreUnfixed: true}, false},
		"a policy that is being deleted":       {[]candorv1alpha1.SignalPolicy{deleted}, Filter{MinRank: findings.Critical, IgnoreUnfixed: true}, false},
		"a policy without minSeverity":         {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "falco", "trivy")}, Filter{MinRank: findings.High}, true},
		"a policy with an unknown minSeverity": {[]candorv1alpha1.SignalPolicy{newPolicy(withMinSeverity("BAD"), "trivy")}, Filter{MinRank: findings.High}, true},
		"two policies with different minSeverity": {
			[]candorv1alpha1.SignalPolicy{newPolicy(withMinSeverity(candorv1alpha1.SeverityCritical), "trivy"), newPolicy(withMinSeverity(candorv1alpha1.SeverityMedium), "trivy")},
			Filter{MinRank: findings.Medium},
			true,
		},
		"a policy that is being deleted, with a lower minSeverity": {
			[]candorv1alpha1.SignalPolicy{deleted, newPolicy(withMinSeverity(candorv1alpha1.SeverityCritical), "trivy")}, Filter{MinRank: findings.Critical}, true,
		},
		"a policy for another provider, with a lower minSeverity": {
			[]candorv1alpha1.SignalPolicy{newPolicy(withMinSeverity(candorv1alpha1.SeverityLow), "trivy/rbac"), newPolicy(withMinSeverity(candorv1alpha1.SeverityCritical), "trivy")},
			Filter{MinRank: findings.Critical},
			true,
		},
		"two policies with ignoreUnfixed": {
			[]candorv1alpha1.SignalPolicy{newPolicy(withIgnoreUnfixed, "trivy"), newPolicy(withIgnoreUnfixed, "trivy")}, Filter{MinRank: findings.High, IgnoreUnfixed: true}, true,
		},
		"one of two policies with ignoreUnfixed": {
			[]candorv1alpha1.SignalPolicy{newPolicy(withIgnoreUnfixed, "trivy"), newPolicy(withDefaults, "trivy")}, Filter{MinRank: findings.High}, true,
		},
		"policies with different unknownSeverity": {
			[]candorv1alpha1.SignalPolicy{
				newPolicy(withUnknownSeverity("LOW"), "trivy"), newPolicy(withUnknownSeverity("HIGH"), "trivy"), newPolicy(withUnknownSeverity(candorv1alpha1.UnknownSeverityIgnore), "trivy"),
			},
			Filter{MinRank: findings.High, UnknownRank: findings.High},
			true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			filter, selected := FilterFor(test.policies, "trivy")
			NewWithT(t).Expect(filter).To(BeComparableTo(test.want))
			NewWithT(t).Expect(selected).To(Equal(test.selected))
		})
	}
}

func TestFilterFor_DoesNotDependOnTheOrder(t *testing.T) {
	a, b := newPolicy(withMinSeverity(candorv1alpha1.SeverityLow), "trivy"), newPolicy(withIgnoreUnfixed, "trivy")
	ab, _ := FilterFor([]candorv1alpha1.SignalPolicy{a, b}, "trivy")
	ba, _ := FilterFor([]candorv1alpha1.SignalPolicy{b, a}, "trivy")
	NewWithT(t).Expect(ab).To(Equal(ba))
}

func TestFilter_Select(t *testing.T) {
	critical := findings.Entry{Rank: findings.Critical, ID: "critical", Package: "p"}
	high := findings.Entry{Rank: findings.High, ID: "high", Package: "p", Fixed: "2"}
	low := findings.Entry{Rank: findings.Low, ID: "low", Package: "p"}
	unknownEntry := findings.Entry{ID: "unknown", Package: "p"}
	check := findings.Entry{Rank: findings.High, ID: "check", Message: "a failed check"}
	for name, test := range map[string]struct {
		filter Filter
		from   []findings.Entry
		want   findings.Evidence
	}{
		"no entries":                                      {Filter{MinRank: findings.Low}, nil, findings.Evidence{}},
		"entries at the minimum severity":                 {Filter{MinRank: findings.High}, []findings.Entry{critical, high, low}, findings.Evidence{Entries: []findings.Entry{critical, high}, MaxRank: findings.Critical}},
		"entries below the minimum severity":              {Filter{MinRank: findings.High}, []findings.Entry{low}, findings.Evidence{}},
		"entries with a fix":                              {Filter{MinRank: findings.Low, IgnoreUnfixed: true}, []findings.Entry{critical, high, low}, findings.Evidence{Entries: []findings.Entry{high}, MaxRank: findings.High}},
		"failed checks, which never have a fixed version": {Filter{MinRank: findings.Low, IgnoreUnfixed: true}, []findings.Entry{check}, findings.Evidence{Entries: []findings.Entry{check}, MaxRank: findings.High}},
		"entries without a severity are ignored":          {Filter{MinRank: findings.Low}, []findings.Entry{high, unknownEntry}, findings.Evidence{Entries: []findings.Entry{high}, MaxRank: findings.High}},
		"entries without a severity use unknownSeverity": {
			Filter{MinRank: findings.High, UnknownRank: findings.High}, []findings.Entry{unknownEntry}, findings.Evidence{Entries: []findings.Entry{unknownEntry}, MaxRank: findings.High},
		},
		"unknownSeverity is below the minimum severity": {Filter{MinRank: findings.Medium, UnknownRank: findings.Low}, []findings.Entry{unknownEntry}, findings.Evidence{}},
		"entries without a severity and without a fix":  {Filter{MinRank: findings.Low, UnknownRank: findings.High, IgnoreUnfixed: true}, []findings.Entry{unknownEntry}, findings.Evidence{}},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(test.filter.Select(test.from)).To(BeComparableTo(test.want)) })
	}
}

func TestFilter_IsInconclusive(t *testing.T) {
	unknownEntry, low := findings.Entry{ID: "unknown"}, findings.Entry{Rank: findings.Low, ID: "low"}
	for name, test := range map[string]struct {
		filter  Filter
		entries []findings.Entry
		want    bool
	}{
		"only ignored entries without a severity":                     {Filter{MinRank: findings.High}, []findings.Entry{unknownEntry, unknownEntry}, true},
		"only entries without a severity, with a low unknownSeverity": {Filter{MinRank: findings.High, UnknownRank: findings.Low}, []findings.Entry{unknownEntry}, false},
		"entries with and without a severity":                         {Filter{MinRank: findings.High}, []findings.Entry{low, unknownEntry}, false},
		"no entries":                                                  {Filter{MinRank: findings.High}, nil, false},
		"entries below the minimum severity":                          {Filter{MinRank: findings.High}, []findings.Entry{low}, false},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(test.filter.IsInconclusive(test.entries)).To(Equal(test.want)) })
	}
}

func TestExplanationSettings_MostRestrictivePolicyApplies(t *testing.T) {
	with := func(mode candorv1alpha1.ExplanationMode, sharing candorv1alpha1.Sharing) candorv1alpha1.SignalPolicy {
		return newPolicy(func(spec *candorv1alpha1.SignalPolicySpec) {
			spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: mode, Sharing: sharing}
		}, "trivy")
	}
	for name, test := range map[string]struct {
		policies []candorv1alpha1.SignalPolicy
		mode     candorv1alpha1.ExplanationMode
		sharing  candorv1alpha1.Sharing
	}{
		"no policy":        {nil, candorv1alpha1.ExplanationModeDisabled, candorv1alpha1.SharingNone},
		"default settings": {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "trivy")}, candorv1alpha1.ExplanationModeActive, candorv1alpha1.SharingCluster},
		"two policies": {
			[]candorv1alpha1.SignalPolicy{with(candorv1alpha1.ExplanationModeAudit, ""), with("", candorv1alpha1.SharingNamespace)},
			candorv1alpha1.ExplanationModeAudit, candorv1alpha1.SharingNamespace,
		},
		"a policy for another provider": {
			[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "trivy"), newPolicy(func(spec *candorv1alpha1.SignalPolicySpec) {
				spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeDisabled}
			}, "trivy/rbac")},
			candorv1alpha1.ExplanationModeActive, candorv1alpha1.SharingCluster,
		},
	} {
		t.Run(name, func(t *testing.T) {
			mode, sharing := ExplanationSettings(test.policies, "trivy")
			NewWithT(t).Expect(mode).To(Equal(test.mode))
			NewWithT(t).Expect(sharing).To(Equal(test.sharing))
		})
	}
}

func TestFilter_SelectsExploitedVulnerabilitiesWithoutARating(t *testing.T) {
	exploited := findings.Entry{ID: "CVE-2030-0001", Package: "libdemo", Exploit: &candorv1alpha1.ExploitedVulnerability{ID: "CVE-2030-0001"}}
	entries := []findings.Entry{exploited}
	for name, test := range map[string]struct {
		filter Filter
		want   findings.Rank
	}{
		"the defaults":                  {Filter{MinRank: findings.High}, findings.High},
		"low thresholds":                {Filter{MinRank: findings.Low, MinExploitedRank: findings.Low, UnknownRank: findings.Low}, findings.High},
		"minSeverity CRITICAL":          {Filter{MinRank: findings.Critical}, findings.Critical},
		"unknownSeverity CRITICAL":      {Filter{MinRank: findings.Low, UnknownRank: findings.Critical}, findings.Critical},
		"exploitedMinSeverity CRITICAL": {Filter{MinRank: findings.High, MinExploitedRank: findings.Critical}, findings.High},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(test.filter.Select(entries)).To(Equal(findings.Evidence{Entries: entries, MaxRank: test.want}))
			g.Expect(test.filter.IsInconclusive(entries)).To(BeFalse())
		})
	}
	NewWithT(t).Expect(Filter{MinRank: findings.High, IgnoreUnfixed: true}.Matches(exploited)).To(BeFalse(), "ignoreUnfixed still applies")
}
