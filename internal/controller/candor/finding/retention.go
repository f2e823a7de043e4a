// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// expires reports whether f is deleted once it has not changed for the retention period.
func expires(f *candorv1alpha1.Finding, retention time.Duration) bool {
	switch {
	case retention == 0, verify.IsOpen(f.Status.VerificationOutcome):
		return false
	case retention < history.DefaultRetention: // the administrator prefers fewer Findings to a complete record
		return true
	default:
		return !awaitsScan(f)
	}
}

// awaitsScan reports whether f is stale and has open vulnerabilities. They keep their deadlines, and are in every export, until a scan or
// the deletion of the workload ends them.
func awaitsScan(f *candorv1alpha1.Finding) bool {
	isStale := f.Status.VerificationOutcome == candorv1alpha1.OutcomeStale
	hasOpenIDs := f.Spec.History != nil && f.Spec.History.Total > 0
	return isStale && hasOpenIDs && provider.ClassOf(f.Spec.Source.Provider) == findings.ClassVulnerability
}

// lastChange returns the time from which a closed Finding's retention runs. A late fix can leave the status as it is.
func lastChange(f *candorv1alpha1.Finding) time.Time {
	if fixTime := history.LastFixTime(f.Spec.History); fixTime.After(f.Status.LastChangeTime.Time) {
		return fixTime
	}
	return f.Status.LastChangeTime.Time
}

// keptSince is like lastChange, but keeps the record of an eviction for as long as the evicted Findings would have been kept.
func keptSince(f *candorv1alpha1.Finding) time.Time {
	if r := f.Status.Retention; r != nil && r.EvictedUntilTime.After(lastChange(f)) {
		return r.EvictedUntilTime.Time
	}
	return lastChange(f)
}

func compareLastChange(a, b *candorv1alpha1.Finding) int { return lastChange(a).Compare(lastChange(b)) }

// lostUntil returns the time up to which the records are incomplete without some Findings, or the zero time. Any of them can be the one
// that records an earlier loss.
func lostUntil(deleted excess, now time.Time) metav1.Time {
	if slices.ContainsFunc(deleted.losses, awaitsScan) {
		return metav1.NewTime(now.Truncate(time.Second))
	}

	times := []time.Time{{}}
	for _, f := range deleted.losses {
		times = append(times, lastChange(f))
	}
	for _, f := range deleted.all() {
		if f.Status.Retention != nil {
			times = append(times, f.Status.Retention.EvictedUntilTime.Time)
		}
	}
	return metav1.NewTime(slices.MaxFunc(times, time.Time.Compare))
}
