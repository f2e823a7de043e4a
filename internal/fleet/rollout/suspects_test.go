// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// incident follows three pipelines in a fleet of 200 collectors, in which the gate tolerates one unattributed error.
type incident struct {
	tracker   Tracker
	pipelines []fleetclient.Pipeline
	statuses  map[string]*fleetmanagementv1alpha1.PipelineCollectors
}

// newIncident commits a change to the pipelines a and b, but not to c. The canary rejects it, and last reports that after ten minutes.
func newIncident(t *testing.T) *incident {
	i := &incident{statuses: map[string]*fleetmanagementv1alpha1.PipelineCollectors{}}
	for _, id := range []string{"a", "b", "c"} {
		i.pipelines = append(i.pipelines, editedAfter(newSuspect(id, validFile), -time.Hour))
	}
	i.list(0, newCollector("canary", "APPLIED", "", 0))

	i.edit(time.Minute, "a", "b")
	i.list(4*time.Minute, rejectingCanary(vagueError, 4*time.Minute))
	NewWithT(t).Expect(i.list(10*time.Minute, rejectingCanary(vagueError, 10*time.Minute))).To(ConsistOf("a", "b"))
	return i
}

func rejectingCanary(message string, after time.Duration) fleetclient.Collector {
	return newCollector("canary", "FAILED", message, after)
}

func (i *incident) edit(after time.Duration, ids ...string) {
	for n, p := range i.pipelines {
		if slices.Contains(ids, p.ID) {
			i.pipelines[n] = editedAfter(p, after)
			delete(i.statuses, p.ID)
		}
	}
}

// list updates the statuses, and returns the IDs of the pipelines that are not Applied.
func (i *incident) list(after time.Duration, canary fleetclient.Collector) (held []string) {
	collectors := []fleetclient.Collector{canary}
	for n := range 199 {
		collectors = append(collectors, newCollector(fmt.Sprint(n), "APPLIED", "", after))
	}

	now := changedAt.Add(after)
	listed := ListTimes{Collectors: now, Pipelines: now.Truncate(5 * time.Minute)}
	causes := i.tracker.Causes(listed, slices.Values(i.pipelines), slices.Values(collectors))
	for _, p := range i.pipelines {
		i.statuses[p.ID] = Count(p, slices.Values(collectors), now, causes, i.statuses[p.ID])
		if Condition(i.statuses[p.ID]).Reason != fleetmanagementv1alpha1.ReasonApplied {
			held = append(held, p.ID)
		}
	}
	return held
}

func TestAnErrorThatAFixUncoversHoldsTheGateOfTheOtherSuspect(t *testing.T) {
	for name, test := range map[string]struct {
		edited  []string
		message string
		held    []string
	}{
		"the error has no clue":       {[]string{"a"}, "out of memory", []string{"a", "b"}},
		"the error names the other":   {[]string{"a"}, `pipeline "pipeline_b" is invalid`, []string{"b"}},
		"the error names the edit":    {[]string{"a"}, `pipeline "pipeline_a" is invalid`, []string{"a"}},
		"the whole commit is changed": {[]string{"a", "b"}, "out of memory", nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			i := newIncident(t)
			i.edit(11*time.Minute, test.edited...)
			for _, after := range []time.Duration{14 * time.Minute, 16 * time.Minute, time.Hour} {
				g.Expect(i.list(after, rejectingCanary(test.message, after))).To(Equal(test.held), "after %s", after)
			}
			g.Expect(i.list(2*time.Hour, newCollector("canary", "APPLIED", "", 2*time.Hour))).To(BeEmpty())
		})
	}
}

func TestATenantDoesNotReadAnErrorThatTheOtherSuspectsEditCanHaveCaused(t *testing.T) {
	i := newIncident(t)
	i.edit(11*time.Minute, "a")
	i.list(14*time.Minute, rejectingCanary("open /hunter2: permission denied", 14*time.Minute))
	HideErrors(i.statuses["b"], nil, true)
	NewWithT(t).Expect(i.statuses["b"].Errors).To(ConsistOf(HaveField("Message", HavePrefix(hiddenByPolicy))))
}

func TestOnlyAChangeToASuspectEndsTheErrorOfAStoppedOrSilentCollector(t *testing.T) {
	silent := rejectingCanary(vagueError, 10*time.Minute)
	for name, canary := range map[string]fleetclient.Collector{"silent": silent, "stopped": markedInactive(silent)} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			i := newIncident(t)
			i.edit(30*time.Minute, "c")
			g.Expect(i.list(40*time.Minute, canary)).To(ConsistOf("a", "b"))

			i.edit(50*time.Minute, "a")
			g.Expect(i.list(time.Hour, canary)).To(BeEmpty())
		})
	}
}
