// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestOneClosedFindingAMinuteIsBounded(t *testing.T) {
	const day = 24 * 60
	now := time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		outcome     candorv1alpha1.Outcome
		limit, kept int
	}{
		"deleted Jobs":                    {candorv1alpha1.OutcomeWorkloadGone, 1000, 1000},
		"the last hour exceeds the limit": {candorv1alpha1.OutcomeResolved, 10, 60},
		"stale Findings stay for a week":  {candorv1alpha1.OutcomeStale, 1000, 7 * day},
		"open Findings":                   {candorv1alpha1.OutcomeStillPresent, 1000, 8 * day},
	} {
		t.Run(name, func(t *testing.T) {
			list := make([]*candorv1alpha1.Finding, 8*day)
			for i := range list {
				f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "ci"}}
				f.Spec.Source = candorv1alpha1.Source{Provider: "trivy", Kind: "Job", Name: fmt.Sprint("job-", i)}
				f.Spec.Observed = test.outcome
				f.Status.VerificationOutcome, f.Status.LastChangeTime = test.outcome, metav1.NewTime(now.Add(-time.Duration(i)*time.Minute))
				f.Name, list[i] = findings.IdentityOf(f).FindingName(), f
			}
			g := NewWithT(t)
			selected := selectExcess(list, test.limit, repeatRetention, now)
			excess := selected.losses
			g.Expect(len(list) - len(excess)).To(Equal(test.kept))
			isRechecked := selected.wait > 0
			g.Expect(isRechecked).To(Equal(len(excess) > 0 && test.kept > test.limit))
			for _, f := range excess {
				g.Expect(now.Sub(f.Status.LastChangeTime.Time).Minutes()).To(BeNumerically(">=", test.kept))
			}
		})
	}
}
