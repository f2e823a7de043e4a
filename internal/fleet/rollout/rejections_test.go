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
	"github.com/candor-dev/candor/test/support/golden"
)

const failedPoll = "unavailable: 502 Bad Gateway"

// countAt counts the collectors of the first of two pipelines, which no error message can tell apart.
func countAt(tracker *Tracker, after time.Duration, stored *fleetmanagementv1alpha1.PipelineCollectors, collectors ...fleetclient.Collector,
) *fleetmanagementv1alpha1.PipelineCollectors {
	pipelines := []fleetclient.Pipeline{newSuspect("1", validFile), newSuspect("2", validFile)}
	listed := changedAt.Add(after)
	causes := tracker.Causes(listedAt(listed), slices.Values(pipelines), slices.Values(collectors))
	return Count(pipelines[0], slices.Values(collectors), listed, causes, stored)
}

func TestAStoredRejectionEndsOnlyWithEvidence(t *testing.T) {
	type all = []fleetclient.Collector
	runs := func(id string) fleetclient.Collector { return newCollector(id, "APPLIED", "", time.Hour) }
	fails := func(id, message string) fleetclient.Collector { return newCollector(id, "FAILED", message, time.Hour) }
	stopped := func(c fleetclient.Collector) fleetclient.Collector {
		c.MarkedInactiveAt = changedAt.Add(time.Hour)
		return c
	}
	registered := func(c fleetclient.Collector, after time.Duration) fleetclient.Collector {
		c.CreatedAt = changedAt.Add(after)
		return c
	}
	longAgo := stopped(newCollector("b", "FAILED", vagueError, -time.Hour))

	for name, test := range map[string]struct {
		collectors all
		reason     string
		failed     int32
	}{
		"the error continues":                 {all{fails("a", vagueError), runs("b")}, "CollectorsFailed", 1},
		"a poll fails":                        {all{fails("a", failedPoll), runs("b")}, "CollectorsFailed", 1},
		"a poll of the second one fails":      {all{runs("a"), fails("b", failedPoll)}, "CollectorsFailed", 1},
		"the only collector stops":            {all{stopped(fails("a", vagueError))}, "CollectorsFailed", 0},
		"the only collector is deleted":       {nil, "CollectorsFailed", 0},
		"it stops, and another one runs":      {all{stopped(fails("a", vagueError)), runs("b")}, "CollectorsFailed", 0},
		"it stops without a state":            {all{stopped(fleetclient.Collector{ID: "a"}), runs("b")}, "CollectorsFailed", 0},
		"the second one stops":                {all{runs("a"), stopped(fails("b", vagueError))}, "CollectorsFailed", 0},
		"it is starting":                      {all{newCollector("a", "", "", time.Hour), runs("b")}, "CollectorsFailed", 0},
		"it recovers":                         {all{runs("a")}, "Applied", 0},
		"it recovers and stops":               {all{stopped(runs("a")), runs("b")}, "Applied", 0},
		"another one stopped before a change": {all{runs("a"), longAgo}, "Applied", 0},
		"it is deleted, and another one runs": {all{runs("b")}, "Applied", 0},
		"a new collector replaces it":         {all{stopped(fails("a", vagueError)), registered(runs("b"), 59*time.Minute)}, "Applied", 0},
		"an old collector does not":           {all{stopped(fails("a", vagueError)), registered(runs("b"), time.Minute)}, "CollectorsFailed", 0},
		"it reports another error":            {all{fails("a", "out of memory")}, "ErrorsUnattributed", 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			stored := newCounts(0, 0, 1, 0)
			stored.Errors = []fleetmanagementv1alpha1.PipelineError{{Message: vagueError, Collectors: 1, ExampleCollectorID: "a"}}

			counts := countAt(new(Tracker), time.Hour, &stored, test.collectors...)
			condition := Condition(counts)
			g.Expect(condition.Reason).To(Equal(test.reason))
			if counts.Failed != nil {
				g.Expect(*counts.Failed).To(Equal(test.failed))
			}
			if test.reason == "CollectorsFailed" {
				g.Expect(condition.Message).To(HaveSuffix(vagueError))
			}
			g.Expect(countAt(new(Tracker), time.Hour, counts, test.collectors...)).To(Equal(counts), "after another restart")
		})
	}
}

func TestAnErrorThatAFailedPollReplacesEarlyIsStillReported(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	only := newSuspect("only", validFile)
	g.Expect(observe(tracker, time.Minute, vagueError, only)).To(BeEmpty())
	g.Expect(observe(tracker, 3*time.Minute, failedPoll, only)).To(ConsistOf("only"))
	g.Expect(observe(tracker, 9*time.Minute, failedPoll, editedAfter(only, 4*time.Minute))).To(BeEmpty(), "the error is older than the fix")
}

func TestAFailedPollIsARejectionOnlyIfItOutlastsLaterPolls(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	report := func(after time.Duration) fleetclient.Collector { return newCollector("a", "FAILED", failedPoll, after) }

	g.Expect(HasErrors(countAt(tracker, time.Hour, nil, report(time.Hour)))).To(BeFalse())
	g.Expect(HasErrors(countAt(tracker, 74*time.Minute, nil, report(74*time.Minute)))).To(BeFalse())

	counts := countAt(tracker, 75*time.Minute, nil, report(75*time.Minute))
	g.Expect(Condition(counts).Reason).To(Equal("ErrorsUnattributed"))
	g.Expect(countAt(new(Tracker), 76*time.Minute, counts, report(76*time.Minute))).To(Equal(counts), "after a restart")
}

func TestTheUsualFailedPollsOfALargeFleetDoNotKeepAnUnattributedError(t *testing.T) {
	g := NewWithT(t)
	stored := newCounts(199, 0, 0, 1)
	stored.UnattributedErrors = []fleetmanagementv1alpha1.PipelineError{{Message: vagueError, Collectors: 1, ExampleCollectorID: "0"}}
	countWithFailedPoll := func(failing int) *fleetmanagementv1alpha1.PipelineCollectors {
		var collectors []fleetclient.Collector
		for i := range 200 {
			collectors = append(collectors, newCollector(fmt.Sprint(i), "APPLIED", "", time.Hour))
		}
		collectors[failing].State.Config = "FAILED"
		collectors[failing].State.ConfigError = failedPoll
		return countAt(new(Tracker), time.Hour, &stored, collectors...)
	}

	g.Expect(countWithFailedPoll(0)).To(Equal(&stored), "the collector with the error")
	g.Expect(countWithFailedPoll(1).UnattributedErrors).To(BeEmpty(), "another collector")
}

func TestAFailedPollAtStartupIsNoRejectionOfAPipelineWithoutATimestamp(t *testing.T) {
	pipeline := newPipeline()
	pipeline.UpdatedAt = time.Time{}
	collectors := slices.Values([]fleetclient.Collector{newCollector("a", "FAILED", failedPoll, 0)})

	causes := new(Tracker).Causes(listedAt(changedAt), slices.Values([]fleetclient.Pipeline{pipeline}), collectors)
	NewWithT(t).Expect(Count(pipeline, collectors, changedAt, causes, nil)).To(HaveValue(Equal(newCounts(0, 1, 0, 0))))
}

func TestATenantDoesNotReadAnErrorWithSeveralSuspects(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	rejecting := newCollector("a", "FAILED", "open /hunter2: permission denied", 3*time.Minute)
	countAt(tracker, 0, nil, newCollector("a", "APPLIED", "", 0))
	counts := countAt(tracker, 3*time.Minute, nil, rejecting)
	condition := Condition(counts)
	g.Expect(condition.Message).To(golden.Message(t, "visible"))

	HideErrors(counts, &condition, true)
	g.Expect(fmt.Sprint(counts, condition)).NotTo(ContainSubstring("hunter2"))
	g.Expect(condition.Message).To(golden.Message(t, "hidden"))

	afterRestart := countAt(restarted("1", counts), 3*time.Minute, counts, rejecting)
	HideErrors(afterRestart, nil, true)
	g.Expect(afterRestart).To(Equal(counts))
}

func TestASuspectIsClearedOnceTheOtherSuspectIsCorrected(t *testing.T) {
	const portInUse = "9:1: Failed to build component: address already in use"
	runs := func(after time.Duration) fleetclient.Collector { return newCollector("a", "APPLIED", "", after) }
	fails := func(message string, after time.Duration) fleetclient.Collector {
		return newCollector("a", "FAILED", message, after)
	}
	rejected := fails(vagueError, 3*time.Minute)
	rejectedEarly := fails(vagueError, time.Minute)

	// Each case has the states of one host before the bad commit, during the incident, and after the correction.
	for name, host := range map[string]struct{ before, during, after fleetclient.Collector }{
		"the host recovers":                      {runs(0), rejected, runs(time.Hour)},
		"it has stopped":                         {runs(0), rejected, markedInactive(rejected)},
		"it has vanished":                        {runs(0), rejected, rejected},
		"it has vanished right after the commit": {runs(0), rejectedEarly, rejectedEarly},
		"it always has an error of its own":      {fails(portInUse, 0), fails(portInUse, 3*time.Minute), fails(portInUse, time.Hour)},
		"its own error returns":                  {fails(portInUse, 0), rejected, fails(portInUse, time.Hour)},
	} {
		for _, mode := range []struct{ isHidden, restarts bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
			t.Run(fmt.Sprintf("%s, %+v", name, mode), func(t *testing.T) {
				tracker := new(Tracker)
				pipelines := []fleetclient.Pipeline{newSuspect("innocent", validFile), newSuspect("guilty", validFile)}
				var stored *fleetmanagementv1alpha1.PipelineCollectors
				list := func(after time.Duration, host fleetclient.Collector, config, message string) {
					all := []fleetclient.Collector{host}
					for i := range 20 {
						all = append(all, newCollector(fmt.Sprint("b", i), config, message, after))
					}
					listed := changedAt.Add(after)
					causes := tracker.Causes(listedAt(listed), slices.Values(pipelines), slices.Values(all))
					stored = Count(pipelines[0], slices.Values(all), listed, causes, stored)
					if mode.isHidden {
						HideErrors(stored, nil, true)
					}
				}

				g := NewWithT(t)
				list(0, host.before, "APPLIED", "")
				list(3*time.Minute, host.during, "FAILED", vagueError)
				if mode.restarts {
					tracker = restarted("innocent", stored)
				}
				list(5*time.Minute, host.during, "FAILED", vagueError)
				g.Expect(stored.Errors).To(ConsistOf(HaveField("Suspects", int32(2))))
				g.Expect(stored.Failed).To(HaveValue(BeNumerically(">=", 20)))

				pipelines[1] = editedAfter(pipelines[1], 30*time.Minute)
				list(time.Hour, host.after, "APPLIED", "")
				g.Expect(stored.Errors).To(BeEmpty())
				g.Expect(HasErrors(stored)).To(Equal(host.after.State.ConfigError == portInUse))
				g.Expect(stored.Applying).To(HaveValue(BeZero()))
			})
		}
	}
}

func TestTheErrorOfASilentCollectorOutlastsAChangeToAnotherPipeline(t *testing.T) {
	tracker := new(Tracker)
	guilty := newSuspect("guilty", `local.fiel "a" { }`)
	other := newSuspect("other", validFile)
	var stored *fleetmanagementv1alpha1.PipelineCollectors
	for _, after := range []time.Duration{time.Hour, 2 * time.Hour, 3 * time.Hour} {
		listed := changedAt.Add(after)
		pipelines := slices.Values([]fleetclient.Pipeline{guilty, editedAfter(other, after-10*time.Minute)})
		collectors := slices.Values([]fleetclient.Collector{
			newCollector("silent", "FAILED", unknownComponent, time.Hour), newCollector("healthy", "APPLIED", "", after),
		})
		stored = Count(guilty, collectors, listed, tracker.Causes(listedAt(listed), pipelines, collectors), stored)
		NewWithT(t).Expect(Condition(stored).Reason).To(Equal("CollectorsFailed"), "after %s", after)
	}
}
