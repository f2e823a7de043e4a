// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// endWorkload returns the verdict that ends a Finding without a fix.
func endWorkload(reason candorv1alpha1.EndReason, id findings.Identity) verdict {
	v := closeAll(candorv1alpha1.OutcomeWorkloadGone, "")
	v.end = reason

	switch reason {
	case candorv1alpha1.EndContainerRemoved:
		v.reason = fmt.Sprintf("Container %s was removed from %s %s.", id.Container, id.Kind, id.Name)
	case candorv1alpha1.EndNoPods:
		v.reason = fmt.Sprintf("%s %s has neither Pods nor reports.", id.Kind, id.Name)
	case candorv1alpha1.EndFinished:
		v.reason = fmt.Sprintf("%s %s finished more than 7 days ago.", id.Kind, id.Name)
	}
	return v
}

// wasOverlooked reports whether a Finding has the failed checks of a deleted run, which earlier versions left stale.
func wasOverlooked(spec *candorv1alpha1.FindingSpec, reason candorv1alpha1.EndReason) bool {
	return reason == candorv1alpha1.EndNoPods && spec.Observed == candorv1alpha1.OutcomeStale && spec.Source.Container == ""
}

// changeTime returns the time that the history records for a verdict. An overlooked run has ended by the time it became stale. With a later
// time, the exports of the months in between would show it as overdue. f can be nil.
func changeTime(f *candorv1alpha1.Finding, reason candorv1alpha1.EndReason, now time.Time) time.Time {
	if f == nil || f.Spec.History == nil || !wasOverlooked(&f.Spec, reason) {
		return now
	}

	verified := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionVerified)
	if verified == nil || verified.Status != metav1.ConditionFalse {
		return now
	}
	if verified.LastTransitionTime.Before(&f.Spec.History.ChangeTime) {
		return f.Spec.History.ChangeTime.Time
	}
	return verified.LastTransitionTime.Time
}

// trackStart sets Tracking.RunStartTime in a new Finding. The workload's age cannot be read once it has been deleted.
func trackStart(next *candorv1alpha1.FindingSpec, created time.Time) {
	if history.MayBeRun(reader.Ref{Kind: next.Source.Kind, Name: next.Source.Name}) {
		next.Tracking.RunStartTime = metav1.NewTime(created)
	}
}

// trackEnd sets next.Tracking.End. The history must already have its new value. reason is empty unless the workload has just ended, and
// whole is the Suppression of the whole Finding, or nil.
func trackEnd(next, previous *candorv1alpha1.FindingSpec, reason candorv1alpha1.EndReason, whole *suppression.Rule) {
	if next.History == previous.History { // such as a policy that selects an ended Finding again
		next.Tracking.End.Reason = cmp.Or(reason, next.Tracking.End.Reason)
	} else {
		next.Tracking.End = candorv1alpha1.WorkloadEnd{Reason: reason}
	}
	if reason == "" {
		return
	}

	end := &next.Tracking.End
	end.Late = end.Late || wasOverlooked(previous, reason) || reason == candorv1alpha1.EndFinished
	if next.History == previous.History || !history.EndedSoon(next) {
		return
	}

	suppressedBy := ""
	if whole != nil {
		suppressedBy = whole.Reference()
	}
	end.RunDigest = history.RunDigest(next.History, suppressedBy)
}
