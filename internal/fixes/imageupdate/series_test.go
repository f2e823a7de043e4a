// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var searchDay = time.Date(2026, time.August, 20, 0, 0, 0, 0, time.UTC)

// buildTimes maps the tags of a repository to the times of their builds.
type buildTimes map[string]metav1.Time

// parseBuildTimes reads words of the form TAG:AGE, with the age in days.
func parseBuildTimes(text string) buildTimes {
	times := buildTimes{}
	for word := range strings.FieldsSeq(text) {
		tag, age, _ := strings.Cut(word, ":")
		days, _ := strconv.Atoi(age)
		times[tag] = metav1.NewTime(searchDay.AddDate(0, 0, -days))
	}
	return times
}

func (b buildTimes) tags() []string { return slices.Collect(maps.Keys(b)) }

func (b buildTimes) date(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) {
	c.BuildDates = &candorv1alpha1.BuildDates{RunningTime: b[u.Spec.Image.Tag], CandidateTime: b[c.Tag]}
}

// search replaces the candidates, and keeps what is known about the earlier ones.
func (b buildTimes) search(u *candorv1alpha1.ImageUpdate, scope candorv1alpha1.UpdateScope) {
	within := NewerTags(u.Spec.Image, b.tags(), scope)
	found := runningTag("", slices.Concat(within[:min(len(within), MaxTags)], LaterTags(u, b.tags(), scope))...).Status.Candidates
	for i, c := range found {
		if known := FindVersion(u, c.Tag); known != nil {
			found[i] = *known
		}
	}

	u.Status.Candidates = found
	ApplyScope(u, scope)
	for i, c := range found {
		if !c.BeyondScope {
			b.date(u, &found[i])
		}
	}
}

// nameLaterRelease returns the tag that the advice names, and the number of dates that were read for it.
func (b buildTimes) nameLaterRelease(u *candorv1alpha1.ImageUpdate, scope candorv1alpha1.UpdateScope) (tag string, reads int) {
	for {
		DropEndedSeries(&u.Status)
		b.search(u, scope)
		next := NextToDate(u, searchDay)
		if next < 0 {
			return LaterRelease(u).Tag, reads
		}
		b.date(u, &u.Status.Candidates[next])
		reads++
	}
}

func TestTheNamedReleaseIsFromTheNearestMaintainedSeries(t *testing.T) {
	for name, test := range map[string]struct {
		// The first of the releases is running.
		releases, named string
		scope           candorv1alpha1.UpdateScope
		reads           int
	}{
		"all are maintained":        {"2.0.0:300 2.0.9:10 2.1.4:12 2.2.1:10", "2.1.4", "Patch", 1},
		"a lag of 45 days":          {"2.0.0:300 2.0.9:10 2.1.4:55 2.2.1:10", "2.1.4", "Patch", 2},
		"a lag of 46 days":          {"2.0.0:300 2.0.9:10 2.1.4:56 2.2.1:10 2.3.0:5", "2.2.1", "Patch", 2},
		"an odd major version":      {"4.1.0:300 4.6.0:10 5.0.0:500 5.1.0:450 5.2.0:400 6.3.0:10 8.0.0:5", "6.3.0", "Minor", 3},
		"long-term support":         {"12.04:10 12.10:900 13.04:800 13.10:700 14.04:10 14.10:400 16.04:10", "14.04", "Patch", 5},
		"too many ended series":     {"1.0.0:10 1.1.0:99 1.2.0:98 1.3.0:97 1.4.0:96 1.5.0:95 1.6.0:94 1.7.0:9 1.8.0:5", "1.8.0", "Patch", 6},
		"five ended and a major":    {"1.0.0:10 1.1.0:99 1.2.0:98 1.3.0:97 1.4.0:96 1.5.0:95 1.8.0:5 2.0.0:5", "1.8.0", "Patch", 6},
		"a backport is the last":    {"1.0.0:300 1.0.1:1 1.1.0:100", "1.1.0", "Patch", 1},
		"an unmaintained own one":   {"1.0.0:300 1.1.0:200 1.2.0:5", "1.2.0", "Patch", 2},
		"several after the own one": {"1.0.0:300 1.0.5:250 1.1.0:240 1.2.0:140 1.3.0:20 1.4.0:5", "1.3.0", "Patch", 4},
		"a dormant repository":      {"1.0.0:300 1.1.0:200 1.2.0:190", "1.1.0", "Patch", 2},
		"a stray highest tag":       {"1.0.0:300 1.1.0:200 1.2.0:5 9.0.0:900", "1.2.0", "Patch", 3},
	} {
		t.Run(name, func(t *testing.T) {
			times := parseBuildTimes(test.releases)
			running, _, _ := strings.Cut(test.releases, ":")
			u := runningTag(running)
			times.search(u, test.scope)
			leftovers := map[string]string{}
			for tag := range times {
				leftovers[tag] = withRoutine
			}
			scanReleases(u, leftovers)

			g := NewWithT(t)
			for _, wantReads := range []int{test.reads, 0} {
				named, reads := times.nameLaterRelease(u, test.scope)
				g.Expect(named).To(Equal(test.named))
				g.Expect(reads).To(Equal(wantReads))
			}
		})
	}
}

func TestAnExploitEarnsNoScanOfAnEndedSeries(t *testing.T) {
	times := parseBuildTimes("1.0.0:10 1.1.0:100 1.2.0:5")
	u := runningTag("1.0.0")
	u.Spec.Urgency.Exploited = true
	times.search(u, "Patch")
	times.date(u, FindVersion(u, "1.1.0"))

	NewWithT(t).Expect(scanReleases(u, nil)).To(HaveExactElements("1.2.0"))
}

func TestAReleaseThatAScanOrAPullRequestSupportsIsNotDropped(t *testing.T) {
	const (
		old  = "buildDates: {runningTime: '2026-06-01T00:00:00Z', candidateTime: '2026-03-01T00:00:00Z'}"
		both = "candidates: [{tag: 3.0.0, beyondScope: true}, {tag: 2.0.0, beyondScope: true, " + old
	)
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return DropEndedSeries(&u.Status) }, []example{
		{true, both + "}]"},
		{false, both + ", verdict: Better}]"},
		{false, both + "}], pullRequest: {others: [{version: 2.0.0}]}"},
	})
}

func TestTheSeriesBeforeTheNewestWinsATieUnlessItHasEnded(t *testing.T) {
	const others = "1.2.0:250 1.2.3:140 1.3.8:110 1.5.0:90 1.5.1:70 1.5.2:50 1.5.3:20 1.5.4:5 "
	for name, test := range map[string]struct{ stable, nextMinor, offer, scanned, proposed string }{
		"maintained":                {"1.4.4:10", withBoth, "", "1.2.3 1.3.8 1.5.4 1.4.4", "1.4.4"},
		"ended":                     {"1.4.4:100", withBoth, "", "1.2.3 1.3.8 1.5.4", "1.5.4"},
		"the next minor is as good": {"1.4.4:10", "", "", "1.2.3 1.3.8 1.5.4", "1.3.8"},
		"the newest is on offer":    {"1.4.4:10", withBoth, "1.5.4", "1.2.3 1.3.8 1.5.4", "1.5.4"},
	} {
		t.Run(name, func(t *testing.T) {
			u := runningTag("1.2.0")
			parseBuildTimes(others+test.stable).search(u, "Minor")
			u.Status.Proposal = FindVersion(u, test.offer)
			entries := map[string]string{"1.2.3": withBoth, "1.3.8": test.nextMinor}

			g := NewWithT(t)
			g.Expect(scanReleases(u, entries)).To(Equal(strings.Fields(test.scanned)))
			g.Expect(scanReleases(u, entries)).To(BeEmpty(), "the second search")
			g.Expect(u.Status.Proposal).To(HaveField("Tag", test.proposed))
		})
	}
}
