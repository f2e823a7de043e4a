// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

func markedInactive(c fleetclient.Collector) fleetclient.Collector {
	c.MarkedInactiveAt = c.State.LastSeen
	return c
}

func TestAnUnattributedErrorEndsOnlyWithEvidence(t *testing.T) {
	type all = []fleetclient.Collector
	failing := newCollector("a", "FAILED", vagueError, time.Hour)
	stopped := markedInactive(failing)
	healthy := newCollector("b", "APPLIED", "", time.Hour)
	replacement := healthy
	replacement.CreatedAt = changedAt.Add(59 * time.Minute)

	largeFleet := all{stopped}
	for i := range 99 {
		largeFleet = append(largeFleet, newCollector(fmt.Sprint(i), "APPLIED", "", time.Hour))
	}

	for name, test := range map[string]struct {
		collectors all
		reason     string
		errors     int
	}{
		"the only collector stops":       {all{stopped}, "ErrorsUnattributed", 1},
		"it stops, and another one runs": {all{stopped, healthy}, "ErrorsUnattributed", 1},
		"it stops in a large fleet":      {largeFleet, "Applied", 1},
		"it is starting":                 {all{newCollector("a", "", "", time.Hour), healthy}, "ErrorsUnattributed", 1},
		"a poll fails":                   {all{newCollector("a", "FAILED", failedPoll, time.Hour)}, "ErrorsUnattributed", 1},
		"it recovers":                    {all{newCollector("a", "APPLIED", "", time.Hour)}, "Applied", 0},
		"a new collector replaces it":    {all{stopped, replacement}, "Applied", 0},
		"it is deleted":                  {nil, "NoMatch", 0},
	} {
		for _, isHidden := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", hidden: ", isHidden), func(t *testing.T) {
				stored := countAt(new(Tracker), time.Hour, nil, failing)
				if isHidden {
					HideErrors(stored, nil, true)
				}

				g := NewWithT(t)
				counts := countAt(new(Tracker), time.Hour, stored, test.collectors...)
				g.Expect(Condition(counts).Reason).To(Equal(test.reason))
				g.Expect(counts.UnattributedErrors).To(HaveLen(test.errors))
				g.Expect(countAt(new(Tracker), time.Hour, counts, test.collectors...)).To(Equal(counts), "after another restart")
			})
		}
	}
}

func TestTheErrorOfAStoppedOrSilentCollectorEndsWithAChangeToItsConfiguration(t *testing.T) {
	type all = []fleetclient.Pipeline
	innocent := newSuspect("innocent", validFile)
	broken := newSuspect("broken", `local.fiel "a" { }`)
	disabled := editedAfter(broken, 2*time.Hour)
	disabled.Enabled = false
	unrelated := editedAfter(newPipeline(`team="other"`), 2*time.Hour)

	for name, test := range map[string]struct {
		pipelines all
		isKept    bool
	}{
		"nothing changes":                      {all{innocent, broken}, true},
		"another collector's pipeline changes": {all{innocent, broken, unrelated}, true},
		"the cause is edited":                  {all{innocent, editedAfter(broken, 2*time.Hour)}, false},
		"its last poll fetches that edit":      {all{innocent, editedAfter(broken, time.Hour-time.Second)}, false},
		"it has rejected that edit too":        {all{innocent, editedAfter(broken, 55*time.Minute)}, true},
		"the cause is disabled":                {all{innocent, disabled}, false},
		"the cause is deleted":                 {all{innocent}, false},
	} {
		for _, unregisters := range []bool{true, false} {
			t.Run(fmt.Sprint(name, ", unregisters: ", unregisters), func(t *testing.T) {
				tracker := new(Tracker)
				list := []fleetclient.Collector{newCollector("a", "FAILED", unknownComponent, 50*time.Minute)}
				collectors := slices.Values(list)
				listed := changedAt.Add(50 * time.Minute)
				stored := Count(innocent, collectors, listed, tracker.Causes(listedAt(listed), slices.Values(all{innocent, broken}), collectors), nil)

				list[0].State.LastSeen = changedAt.Add(time.Hour)
				if unregisters {
					list[0] = markedInactive(list[0])
				}
				listed = changedAt.Add(3 * time.Hour)
				counts := Count(innocent, collectors, listed, tracker.Causes(listedAt(listed), slices.Values(test.pipelines), collectors), stored)
				NewWithT(t).Expect(HasErrors(counts)).To(Equal(test.isKept))
			})
		}
	}
}

func TestATenantLearnsWhichCollectorHasStoppedButNotItsError(t *testing.T) {
	failing := newCollector("a", "FAILED", "open /hunter2: permission denied", time.Hour)
	stored := countAt(new(Tracker), time.Hour, nil, failing)
	counts := countAt(new(Tracker), time.Hour, stored, markedInactive(failing))
	condition := Condition(counts)

	g := NewWithT(t)
	g.Expect(condition.Message).To(ContainSubstring("hunter2"))

	HideErrors(counts, &condition, true)
	g.Expect(condition.Message).To(HavePrefix(`Collector "a" has reported no new result`))
	g.Expect(fmt.Sprint(counts, condition)).NotTo(ContainSubstring("hunter2"))
}
