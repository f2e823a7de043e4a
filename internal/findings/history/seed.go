// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Seed returns the history of a Finding that was stored without one. The IDs get the Finding's own dates and no change, so that nothing is
// announced. f must have all its top entries. deadlineStart returns the start of the deadline for the IDs of a severity.
func Seed(f *candorv1alpha1.Finding, s Scan, deadlineStart func(candorv1alpha1.Severity) time.Time, now time.Time) *candorv1alpha1.History {
	h := &candorv1alpha1.History{StartTime: cmp.Or(f.Status.FirstSeenTime, metav1.NewTime(now.Truncate(time.Second)))}
	outcome := f.Spec.Observed
	hasEnded := outcome == candorv1alpha1.OutcomeResolved || outcome == candorv1alpha1.OutcomeWorkloadGone
	items := s.items()
	if hasEnded {
		items = map[string]Item{}
	}
	if f.Spec.Evidence != nil && (len(items) == 0 || s.Missing == "") {
		for _, e := range findings.StoredEntries(f.Spec.Evidence.Top) {
			if _, isKnown := items[Key(e.ID)]; !isKnown {
				dates := candorv1alpha1.EntryDates{Severity: f.Spec.Severity, NoFix: s.HasVersions && e.Package != "" && e.Fixed == ""}
				if e.Rank != findings.Unknown {
					dates.Severity = e.Rank.Severity()
				}
				items[Key(e.ID)] = Item{recordedID(e.ID), dates}
			}
		}
	}
	suppression := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
	for key, item := range items {
		item.FirstSeenTime = h.StartTime
		if start := deadlineStart(item.Severity); start.After(h.StartTime.Time) {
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
			item.Outcome, item.ClosedTime = outcome, cmp.Or(f.Status.LastChangeTime, h.StartTime)
		}
		items[key] = item
	}
	if all := slices.Collect(maps.Values(items)); hasEnded {
		store(h, nil, all, nil)
	} else {
		h.Digest = digest(items, s.Exploited)
		store(h, all, nil, s.Exploited)
	}
	return h
}
