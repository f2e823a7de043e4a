// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// History returns the history of a Finding that was stored without one. The IDs get the Finding's own dates and no change, so that nothing
// is announced and no deadline moves. stored must have all its top entries.
func History(stored *candorv1alpha1.Finding, s history.Scan, policies []candorv1alpha1.SignalPolicy, now time.Time) *candorv1alpha1.History {
	f := WithCurrentSpec(stored.DeepCopy())
	convertStatus(f)
	startTime := cmp.Or(f.Status.FirstSeenTime, metav1.NewTime(now.Truncate(time.Second)))
	hasEnded := verify.HasEnded(f.Spec.Observed)
	items := s.Items()
	if hasEnded {
		items = map[string]history.Item{}
	}
	if f.Spec.Evidence != nil && (len(items) == 0 || s.Close == nil) {
		for _, e := range findings.StoredEntries(f.Spec.Evidence.Top) {
			if _, isKnown := items[history.Key(e.ID)]; !isKnown {
				dates := candorv1alpha1.EntryDates{Severity: f.Spec.Severity, NoFix: s.HasVersions && e.Package != "" && e.Fixed == ""}
				if e.Rank != findings.Unknown {
					dates.Severity = e.Rank.Severity()
				}
				items[history.Key(e.ID)] = history.Item{ID: cmp.Or(e.ID, "-"), EntryDates: dates}
			}
		}
	}
	suppression := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
	for key, item := range items {
		item.FirstSeenTime = startTime
		if start := deadline.SeedStart(policies, f, item.Severity, now); start.After(startTime.Time) {
			item.DeadlineStartTime = metav1.NewTime(start.Truncate(time.Second))
		}
		switch {
		case suppression != nil && suppression.Status == metav1.ConditionTrue:
			item.Suppressed, item.SuppressionTime = true, suppression.LastTransitionTime
		case item.Suppressed:
			item.SuppressionTime = metav1.NewTime(now.Truncate(time.Second))
		case suppression != nil && suppression.Reason == candorv1alpha1.ReasonSuppressionEnded:
			item.SuppressionTime = suppression.LastTransitionTime
		}
		if hasEnded {
			item.Outcome, item.ClosedTime = f.Spec.Observed, cmp.Or(f.Status.LastChangeTime, startTime)
		}
		items[key] = item
	}
	return history.Of(items, startTime, s.Exploited)
}
