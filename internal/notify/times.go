// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// EntriesTime returns the time of the latest change to f's history, or the zero time.
func EntriesTime(f *candorv1alpha1.Finding) time.Time {
	if f.Spec.History == nil {
		return time.Time{}
	}
	return f.Spec.History.ChangeTime.Time
}

// hiddenExploitTime returns the latest time when one of f's suppressed IDs became exploited, or the zero time.
func hiddenExploitTime(f *candorv1alpha1.Finding) (latest time.Time) {
	if f.Spec.Evidence == nil {
		return latest
	}
	for _, hidden := range f.Spec.Evidence.SuppressedExploited {
		if !hidden.ExploitedTime.After(EntriesTime(f)) { // a record holds at most EntriesTime, so a later time would stay pending
			latest = later(latest, hidden.ExploitedTime.Time)
		}
	}
	return latest
}

// firstScanTime returns the time when f's history began. Earlier times in the history were inherited. The result is the zero time if the
// stored time cannot be right.
func firstScanTime(f *candorv1alpha1.Finding) time.Time {
	if h := f.Spec.History; h != nil && !h.StartTime.After(h.ChangeTime.Time) {
		return h.StartTime.Time
	}
	return time.Time{}
}

// sinceFirstScan returns since, or the second before f's first scan if that is later. The IDs of the first scan then count as changes, and
// the inherited ones do not.
func sinceFirstScan(f *candorv1alpha1.Finding, since time.Time) time.Time {
	if start := firstScanTime(f); start.After(since) {
		return start.Add(-time.Second)
	}
	return since
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// isPast is false for the zero time, and for a time after now, which a wrong clock must have stored.
func isPast(t metav1.Time, now time.Time) bool { return !t.IsZero() && !t.After(now) }

// timeRemaining returns the time left in a period that began at start. If start is in the future, the clock must have been wrong, so the
// period is treated as elapsed.
func timeRemaining(start time.Time, period time.Duration, now time.Time) time.Duration {
	if start.After(now) {
		return 0
	}
	return max(start.Add(period).Sub(now), 0)
}

func later(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
