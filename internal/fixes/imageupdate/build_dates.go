// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// maxBuildLag is how much older than the running image a candidate can be. The limit is high, because a running patch of an old
	// minor version can be months younger than the last build of the next one.
	maxBuildLag = 180 * 24 * time.Hour
	// firstImageYear is the year of Docker's first release.
	firstImageYear = 2013
	// maxClockError is how far a build date can be in the future.
	maxClockError = 24 * time.Hour
)

// ImageDates has the dates that a running image and its replacement state. They are zero if the images state none.
type ImageDates struct{ Running, Offered time.Time }

// NewBuildDates returns the value for the buildDates of a candidate that replaces the given images. It has the latest credible date of
// the running images and that of the new ones, which can come from different pairs. A time stays zero if no date is credible. The
// candidate's time also stays zero if one new image has no credible date, because that image can be the youngest.
func NewBuildDates(images []ImageDates, now time.Time) *candorv1alpha1.BuildDates {
	var dates candorv1alpha1.BuildDates
	keepLatest := func(latest *metav1.Time, t time.Time) {
		if isCredible(t, now) && t.After(latest.Time) {
			*latest = metav1.NewTime(t).Rfc3339Copy()
		}
	}

	hasUndated := false
	for _, image := range images {
		isShared := image.Running.Equal(image.Offered) // a date that all builds share means nothing
		if !isShared {
			keepLatest(&dates.RunningTime, image.Running)
			keepLatest(&dates.CandidateTime, image.Offered)
		}
		if isShared || !isCredible(image.Offered, now) {
			hasUndated = true
		}
	}
	if hasUndated {
		dates.CandidateTime = metav1.Time{}
	}
	return &dates
}

// isCredible rejects the fixed dates of reproducible builds, such as 1970, 1980 or the start of another year.
func isCredible(t, now time.Time) bool {
	t = t.UTC()
	isStartOfYear := t.Sub(time.Date(t.Year(), time.January, 1, 0, 0, 0, 0, time.UTC)) <= time.Second
	return t.Year() >= firstImageYear && !isStartOfYear && t.Before(now.Add(maxClockError))
}

func datesOf(c *candorv1alpha1.Candidate) candorv1alpha1.BuildDates {
	return ptr.Deref(c.BuildDates, candorv1alpha1.BuildDates{})
}

// IsFarOlder reports whether c was built long before the running image, as a mistyped tag or one from an abandoned numbering scheme
// was. Such an image can lack a vulnerability merely because it predates it, so PlanScan rejects it without a scan. For an AdviceOnly
// build, any earlier date is too early. The result is false if either date is unknown.
func IsFarOlder(c candorv1alpha1.Candidate) bool {
	dates, maxLag := datesOf(&c), maxBuildLag
	if c.AdviceOnly {
		maxLag = 0
	}
	return !dates.CandidateTime.IsZero() && dates.RunningTime.Sub(dates.CandidateTime.Time) > maxLag
}

func rejectFarOlder(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	c = WithoutVerdict(c)
	c.Verdict = candorv1alpha1.VerdictRejected
	c.Message = fmt.Sprintf("%s is not an update, because it was built on %s, and the running image on %s.", nameCandidate(&c),
		c.BuildDates.CandidateTime.UTC().Format(time.DateOnly), c.BuildDates.RunningTime.UTC().Format(time.DateOnly))
	return c
}
