// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

const maxErrors = 3

// Count returns the number of active collectors that receive a pipeline, broken down by the state they report. It returns nil if the
// pipeline is disabled or its matchers are invalid. listed is the time when the collectors were listed.
//
// stored is an earlier result, or nil if the pipeline has changed since. Its errors remain until a collector's report disproves them.
func Count(pipeline fleetclient.Pipeline, collectors iter.Seq[fleetclient.Collector], listed time.Time, causes Causes,
	stored *fleetmanagementv1alpha1.PipelineCollectors,
) *fleetmanagementv1alpha1.PipelineCollectors {
	matchers, err := matcher.ParseAll(pipeline.Matchers)
	if err != nil || !pipeline.Enabled {
		return nil
	}

	last := ptr.Deref(stored, fleetmanagementv1alpha1.PipelineCollectors{})
	t := tally{
		pipeline: pipeline, causes: causes, rejections: newRejections(last.Errors), otherRejections: newRejections(last.UnattributedErrors),
		own: errorCounts{}, others: errorCounts{}, stuckErrors: errorCounts{},
	}

	for c := range collectors {
		if !isSelected(&c, pipeline.ConfigType, matchers) {
			continue
		}
		changed := lastChange(&c, matchers, pipeline.UpdatedAt)
		c.State.ConfigError = causes.errorSince(&c, changed)
		state := stateOf(&c, changed, listed)
		if t.isSuperseded(&c) {
			t.addSuperseded(&c, state)
			continue
		}
		t.rejections.observe(&c, state, changed)
		t.otherRejections.observe(&c, state, changed)
		t.add(&c, state)
	}

	t.keepOwnErrors()
	t.keepObscuredErrors(last)
	t.reportStuck()
	t.keepAwaitedErrors()
	return t.result()
}

// tally counts the collectors of one pipeline.
type tally struct {
	pipeline fleetclient.Pipeline
	causes   Causes
	// rejections has the stored errors of the pipeline, and otherRejections the unattributed ones.
	rejections, otherRejections rejections

	matched, applied, applying, failed, unattributed, unhealthy, silent int32
	// stopped counts the collectors that fell silent soon after the pipeline's last change, and started those registered since that change.
	stopped, started int32
	// newest is the latest time at which a running collector was registered.
	newest      time.Time
	own, others errorCounts
	// lastSuperseded is the latest heartbeat with an error that a change has ended.
	lastSuperseded time.Time

	// obscured counts the collectors that report a failed poll, and stuck counts those of them that never recover.
	obscured, stuck int32
	obscuredIDs     []string
	stuckErrors     errorCounts
}

// isSuperseded reports whether a change has ended c's error. An error of this pipeline alone ends only when this pipeline changes, which
// discards the stored errors.
func (t *tally) isSuperseded(c *fleetclient.Collector) bool {
	if !t.causes.superseded[c.ID] {
		return false
	}
	stored := t.rejections.find(c)
	return stored == nil || stored.Suspects > 0
}

// addSuperseded counts a stopped or silent collector whose configuration has changed since its last result. That change may have been the
// fix, so c keeps no error.
func (t *tally) addSuperseded(c *fleetclient.Collector, s state) {
	if s == rejecting {
		t.lastSuperseded = later(t.lastSuperseded, c.State.LastSeen)
	}

	if s != inactive && hasRejected(c) {
		s = silent
	}
	t.add(c, s)
}

func (t *tally) add(c *fleetclient.Collector, s state) {
	if s != inactive {
		t.matched++
	}
	switch s {
	case running:
		t.addRunning(c)
	case rejecting:
		t.addRejecting(c)
	case loading:
		t.applying++
	case obscured:
		t.obscured++
		t.obscuredIDs = append(t.obscuredIDs, c.ID)
		if t.causes.isStuck(c) {
			t.stuck++
			t.stuckErrors.add(c, 0, fleetmanagementv1alpha1.ErrorAttribution{})
		}
	case silent:
		t.silent++
		// Laptops and autoscaled nodes disappear every day, so a later silence is no evidence against the change.
		if survived := c.State.LastSeen.Sub(t.pipeline.UpdatedAt); survived >= 0 && survived < silence {
			t.stopped++
		}
	case inactive, notReported:
	}
}

func (t *tally) addRunning(c *fleetclient.Collector) {
	t.applied++
	t.newest = later(t.newest, c.CreatedAt)
	if c.CreatedAt.After(t.pipeline.UpdatedAt) {
		t.started++
	}
	if c.State.Health == "error" {
		t.unhealthy++
	}
}

func (t *tally) addRejecting(c *fleetclient.Collector) {
	attribution := t.causes.attributionOf(c)
	suspects := int32(len(attribution.PipelineIDs))
	stored := t.rejections.find(c)
	switch {
	case slices.Contains(attribution.PipelineIDs, t.pipeline.ID):
		t.failed++
		t.own.add(c, suspects, attribution)
	case stored != nil && suspects == 0:
		// The reports of this collector show no cause, but the same error has been attributed to this pipeline.
		if stored.Attribution != nil {
			attribution = *stored.Attribution
		}
		t.failed++
		t.own.add(c, stored.Suspects, attribution)
	default:
		t.unattributed++
		t.others.add(c, 0, attribution)
	}
}

// keepOwnErrors keeps the stored errors of the pipeline that no report has disproved.
func (t *tally) keepOwnErrors() {
	hasResult := t.applied+t.failed+t.unattributed > 0
	isConclusive := hasResult && isTolerated(t.obscured, t.matched)
	reported := t.own.mostFrequent()

	var expected int32
	for _, r := range t.rejections {
		isReported := slices.ContainsFunc(reported, r.isContinuedBy)
		if !isReported && isConclusive && !r.awaitsCollector(t.newest) {
			continue
		}
		expected += r.Collectors
		if !isReported {
			t.own[errortext.WithoutPositions(r.Message)+r.Checksum] = r.withAwaitedExample()
		}
	}
	t.failed += t.takeObscured(expected - t.failed)
}

// keepObscuredErrors keeps the stored unattributed errors that failed polls have replaced.
func (t *tally) keepObscuredErrors(stored fleetmanagementv1alpha1.PipelineCollectors) {
	// In a large fleet, some polls have always just failed. They must not keep an error forever.
	hasObscuredExample := slices.ContainsFunc(stored.UnattributedErrors, func(e fleetmanagementv1alpha1.PipelineError) bool {
		return slices.Contains(t.obscuredIDs, e.ExampleCollectorID)
	})
	if !hasObscuredExample && isTolerated(t.obscured, t.matched) {
		return
	}

	kept := t.takeObscured(ptr.Deref(stored.Unattributed, 0) - t.unattributed)
	t.unattributed += kept
	if kept == 0 || len(t.others) > 0 {
		return
	}
	for _, e := range stored.UnattributedErrors {
		t.others[errortext.WithoutPositions(e.Message)+e.Checksum] = e
	}
}

// keepAwaitedErrors keeps the stored unattributed errors whose collectors have stopped or are starting.
func (t *tally) keepAwaitedErrors() {
	reported := t.others.mostFrequent()
	for _, r := range t.otherRejections {
		kept := r.withAwaitedExample()
		isReported := slices.ContainsFunc(reported, func(e fleetmanagementv1alpha1.PipelineError) bool {
			return r.isContinuedBy(e) || e.ExampleCollectorID == kept.ExampleCollectorID
		})
		if isReported || !r.awaitsCollector(t.newest) {
			continue
		}

		kept.Collectors = max(r.stopped, 1)
		t.others[kept.ExampleCollectorID] = kept // all hidden errors have the same message
	}
}

// reportStuck reports the rejections whose error was replaced before Candor could read it.
func (t *tally) reportStuck() {
	if t.stuck > 0 {
		t.unattributed += t.takeObscured(t.stuck)
		maps.Copy(t.others, t.stuckErrors)
	}
}

// takeObscured removes up to limit obscured collectors, the stuck ones first, and returns their number.
func (t *tally) takeObscured(limit int32) int32 {
	taken := min(max(limit, 0), t.obscured)
	t.obscured -= taken
	t.stuck = max(t.stuck-taken, 0)
	return taken
}

func (t *tally) result() *fleetmanagementv1alpha1.PipelineCollectors {
	counts := &fleetmanagementv1alpha1.PipelineCollectors{
		Matched: t.matched, Silent: t.silent, Lost: max(t.stopped-t.started, 0),
		Errors: t.own.mostFrequent(), UnattributedErrors: t.others.mostFrequent(),
	}
	if !t.lastSuperseded.IsZero() {
		counts.SupersededTime = new(metav1.NewTime(t.lastSuperseded.Truncate(time.Second)))
	}
	if applying := t.applying + t.obscured; t.applied+applying+t.failed+t.unattributed > 0 {
		counts.Applied = new(t.applied)
		counts.Applying = &applying
		counts.Unhealthy = new(t.unhealthy)
		counts.Failed = new(t.failed)
		counts.Unattributed = new(t.unattributed)
	}
	return counts
}

// errorCounts groups the errors of collectors by their message without positions.
type errorCounts map[string]fleetmanagementv1alpha1.PipelineError

// add counts c's error, which the given number of pipelines might cause. If one collector has only one suspect, the error has too.
func (e errorCounts) add(c *fleetclient.Collector, suspects int32, attribution fleetmanagementv1alpha1.ErrorAttribution) {
	if suspects == 1 {
		suspects = 0
	}

	key := errortext.WithoutPositions(c.State.ConfigError)
	group := e[key]
	if group.Collectors == 0 || c.ID < group.ExampleCollectorID {
		group.Message = c.State.ConfigError
		group.ExampleCollectorID = c.ID
	}
	if group.Collectors == 0 || suspects < group.Suspects {
		group.Suspects = suspects
	}
	if isBetter(&attribution, group.Attribution) {
		group.Attribution = attribution.DeepCopy()
	}
	group.Collectors++
	e[key] = group
}

func (e errorCounts) mostFrequent() []fleetmanagementv1alpha1.PipelineError {
	all := slices.SortedFunc(maps.Values(e), func(a, b fleetmanagementv1alpha1.PipelineError) int {
		return cmp.Or(cmp.Compare(b.Collectors, a.Collectors),
			cmp.Compare(errortext.WithoutPositions(a.Message), errortext.WithoutPositions(b.Message)),
			cmp.Compare(a.ExampleCollectorID, b.ExampleCollectorID))
	})
	return all[:min(len(all), maxErrors)]
}
