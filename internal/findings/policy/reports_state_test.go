// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestWhatAFindingShowsAboutItsScanner(t *testing.T) {
	noReports := Survey{}
	lowReports := Survey{hasReports: true, maxRank: findings.Low}

	for name, test := range map[string]struct {
		survey   Survey
		provider string
		observed candorv1alpha1.Outcome
		severity candorv1alpha1.Severity
		want     candorv1alpha1.ReportsState
	}{
		"an open Finding awaits a rescan":   {noReports, "trivy", "StillPresent", "HIGH", "Outdated"},
		"a stale Finding awaits a rescan":   {noReports, "trivy", "Stale", "HIGH", "Outdated"},
		"a resolved Finding awaits nothing": {noReports, "trivy", "Resolved", "HIGH", "None"},
		"checks are not rescanned":          {noReports, "trivy/config", "StillPresent", "HIGH", "None"},
		"the policy selects a Finding":      {lowReports, "trivy", "StillPresent", "HIGH", "Current"},
		"only another policy selects it":    {lowReports, "trivy", "StillPresent", "LOW", "BelowMinSeverity"},
		"the selected Finding is resolved":  {lowReports, "trivy", "Resolved", "HIGH", "BelowMinSeverity"},
	} {
		f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{Observed: test.observed, Severity: test.severity}}
		f.Spec.Source.Provider = test.provider

		state := test.survey.State(&candorv1alpha1.SignalPolicy{}, test.provider, []*candorv1alpha1.Finding{f})
		NewWithT(t).Expect(state).To(Equal(test.want), name)
	}
}

func TestOutdatedReportsAreComparedWithTheStoredState(t *testing.T) {
	for text, want := range map[string]struct{ isWorse, predates bool }{
		"":                      {},
		"observedGeneration: 1": {predates: true},
		"observedGeneration: 1, reports: [{provider: trivy, state: Current}]":  {isWorse: true},
		"observedGeneration: 1, reports: [{provider: trivy, state: Outdated}]": {},
		"observedGeneration: 1, reports: [{provider: trivy, state: None}]":     {},
		"observedGeneration: 1, reports: [{provider: falco, state: Current}]":  {},
	} {
		g := NewWithT(t)
		var status candorv1alpha1.SignalPolicyStatus
		g.Expect(yaml.UnmarshalStrict([]byte("{"+text+"}"), &status)).To(Succeed())

		g.Expect(IsWorse(candorv1alpha1.ReportsOutdated, StateOfReports(&status, "trivy"))).To(Equal(want.isWorse), text)
		g.Expect(PredatesReports(&status)).To(Equal(want.predates), text)
	}
}
