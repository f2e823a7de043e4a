// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// MinGap is the shortest time without a policy or a manager that Candor records. An upgrade or a recreated policy takes less.
	MinGap = time.Hour
	// MaxGaps is the limit of history.policyGaps and of status.outages.
	MaxGaps = 8
)

// EndOf returns the end of a span, or a time in the far future if it has not ended.
func EndOf(s candorv1alpha1.TimeSpan) time.Time {
	if s.EndTime.IsZero() {
		return s.StartTime.Add(forever)
	}
	return s.EndTime.Time
}

// Overlaps reports whether a span includes any time from start to end.
func Overlaps(s candorv1alpha1.TimeSpan, start, end time.Time) bool {
	return !s.StartTime.IsZero() && !s.StartTime.After(end) && EndOf(s).After(start)
}

// Join returns the shortest span that includes both spans. a can be the zero value.
func Join(a, b candorv1alpha1.TimeSpan) candorv1alpha1.TimeSpan {
	if a.StartTime.IsZero() {
		return b
	}
	if b.StartTime.Before(&a.StartTime) {
		a.StartTime = b.StartTime
	}
	if EndOf(b).After(EndOf(a)) {
		a.EndTime = b.EndTime
	}
	return a
}

// AddGap returns gaps with a later one, unless that is too short or already listed. At the limit, it joins the two closest gaps, so that
// no gap is lost.
func AddGap(gaps []candorv1alpha1.TimeSpan, gap candorv1alpha1.TimeSpan) []candorv1alpha1.TimeSpan {
	isListed := len(gaps) > 0 && EndOf(gaps[len(gaps)-1]).After(gap.StartTime.Time)
	if isListed || EndOf(gap).Sub(gap.StartTime.Time) < MinGap {
		return gaps
	}

	gaps = append(slices.Clone(gaps), gap)
	if len(gaps) <= MaxGaps {
		return gaps
	}

	distance := func(i int) time.Duration { return gaps[i+1].StartTime.Sub(gaps[i].EndTime.Time) }
	closest := 0
	for i := range len(gaps) - 1 {
		if distance(i) < distance(closest) {
			closest = i
		}
	}
	return slices.Replace(gaps, closest, closest+2, Join(gaps[closest], gaps[closest+1]))
}

// IsInGap reports whether the last gap has not ended.
func IsInGap(gaps []candorv1alpha1.TimeSpan) bool {
	return len(gaps) > 0 && gaps[len(gaps)-1].EndTime.IsZero()
}

// EndGap returns gaps in which the last one has ended.
func EndGap(gaps []candorv1alpha1.TimeSpan, at time.Time) []candorv1alpha1.TimeSpan {
	if !IsInGap(gaps) {
		return gaps
	}

	last := len(gaps) - 1
	return AddGap(slices.Clone(gaps[:last]), candorv1alpha1.TimeSpan{StartTime: gaps[last].StartTime, EndTime: metav1.NewTime(at)})
}
