// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/fakeclient"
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

func TestALossIsRecordedInTheNewestRemainingFinding(t *testing.T) {
	type list = []*candorv1alpha1.Finding
	old := newRun("old", 3*day)
	middle := newRun("middle", 2*day)
	newest := newRun("newest", day)
	all := list{old, middle, newest}

	for name, test := range map[string]struct {
		deleted excess
		want    map[string]int64
	}{
		"nothing is deleted": {},
		"a repeated run":     {deleted: excess{repeats: list{middle}}},
		"a loss":             {excess{losses: list{old}}, map[string]int64{"newest": endOf(old).Unix()}},
		"the newest is lost": {excess{losses: list{newest}}, map[string]int64{"middle": endOf(newest).Unix()}},
		"nothing remains":    {deleted: excess{losses: all}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			scheme := runtime.NewScheme()
			g.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
			builder := fakeclient.NewBuilder(scheme).WithStatusSubresource(&candorv1alpha1.Finding{})
			for _, f := range all {
				f.ResourceVersion = "1"
				builder.WithObjects(f.DeepCopy())
			}

			r := &LimitReconciler{Client: builder.Build(), Clock: clocktesting.NewFakeClock(today)}
			g.Expect(r.recordEviction(t.Context(), all, test.deleted)).To(Succeed())

			var stored candorv1alpha1.FindingList
			g.Expect(r.Client.List(t.Context(), &stored)).To(Succeed())
			for _, f := range stored.Items {
				var recorded int64
				if f.Status.Retention != nil {
					recorded = f.Status.Retention.EvictedUntilTime.Unix()
				}
				g.Expect(recorded).To(Equal(test.want[f.Spec.Source.Name]), f.Name)
			}
		})
	}
}
