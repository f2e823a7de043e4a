// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestVulnerabilitiesThatAwaitAScanOutlastTheDefaultRetention(t *testing.T) {
	now := time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		provider string
		outcome  candorv1alpha1.Outcome
		open     int32
		hasEnded bool
	}{
		"no scans":             {"trivy", candorv1alpha1.OutcomeStale, 1, false},
		"a withdrawn advisory": {"trivy", candorv1alpha1.OutcomeStale, 0, true},
		"a replaced Finding":   {"trivy", candorv1alpha1.OutcomeReplaced, 1, true},
		"a check":              {"trivy/config", candorv1alpha1.OutcomeStale, 1, true},
		"a signal":             {"webhook", candorv1alpha1.OutcomeStale, 1, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := &candorv1alpha1.Finding{}
			f.Spec.Source.Provider = test.provider
			f.Spec.History = &candorv1alpha1.History{Total: test.open}
			f.Status.VerificationOutcome = test.outcome
			f.Status.LastChangeTime.Time = now.AddDate(0, -1, 0)

			g.Expect(expires(f, history.DefaultRetention)).To(Equal(test.hasEnded))
			g.Expect(expires(f, time.Hour)).To(BeTrue())
			g.Expect(expires(f, 0)).To(BeFalse())

			isTodayComplete := now.After(lostUntil(excess{losses: []*candorv1alpha1.Finding{f}}, now).Time)
			g.Expect(isTodayComplete).To(Equal(test.hasEnded))
		})
	}
}
