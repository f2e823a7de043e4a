// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"time"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// rejection is an error in a Pipeline's status, together with the collectors that have reported it and have no new result.
type rejection struct {
	fleetmanagementv1alpha1.PipelineError
	// isExampleAwaited is true if the example collector is active but has no new result.
	isExampleAwaited bool
	// stopped counts the collectors that stopped with the error.
	stopped int32
	// stoppedID is one of them. A collector that was registered after replaceableAfter takes its place.
	stoppedID        string
	replaceableAfter time.Time
}

type rejections []*rejection

func newRejections(stored []fleetmanagementv1alpha1.PipelineError) rejections {
	var all rejections
	for _, e := range stored {
		all = append(all, &rejection{PipelineError: e})
	}
	return all
}

func (all rejections) observe(c *fleetclient.Collector, s state, changed time.Time) {
	for _, r := range all {
		r.observe(c, s, changed)
	}
}

// observe records whether c still owes a result. changed is the time of the last change to c's pipelines.
func (r *rejection) observe(c *fleetclient.Collector, s state, changed time.Time) {
	if s == rejecting || c.State.Config == fleetclient.ConfigApplied {
		return
	}

	isExample := c.ID == r.ExampleCollectorID
	switch {
	case s != inactive:
		r.isExampleAwaited = r.isExampleAwaited || isExample
	case isExample, c.State.LastSeen.After(changed) && hasMessage(r.PipelineError, c.State.ConfigError):
		r.addStopped(c)
	}
}

// addStopped keeps the stopped collector that is the last to be replaced.
func (r *rejection) addStopped(c *fleetclient.Collector) {
	r.stopped++

	// In a rolling update, the new Pod starts before the old one stops.
	after := later(c.CreatedAt, stopTime(c).Add(-silence))

	if r.stoppedID == "" || cmp.Or(after.Compare(r.replaceableAfter), cmp.Compare(r.stoppedID, c.ID)) > 0 {
		r.stoppedID = c.ID
		r.replaceableAfter = after
	}
}

func stopTime(c *fleetclient.Collector) time.Time {
	return cmp.Or(c.State.LastSeen, c.MarkedInactiveAt)
}

// awaitsCollector reports whether a collector with the error has neither a new result nor a replacement. newest is the latest time at
// which a collector that runs the pipeline was registered.
func (r *rejection) awaitsCollector(newest time.Time) bool {
	isUnreplaced := r.stoppedID != "" && !newest.After(r.replaceableAfter)
	return r.isExampleAwaited || isUnreplaced
}

// withAwaitedExample returns the error with an example collector that still owes a result, if one is known.
func (r *rejection) withAwaitedExample() fleetmanagementv1alpha1.PipelineError {
	e := r.PipelineError
	if !r.isExampleAwaited && r.stoppedID != "" {
		e.ExampleCollectorID = r.stoppedID
	}
	return e
}

// find returns the rejection that has c's error, or nil.
func (all rejections) find(c *fleetclient.Collector) *rejection {
	for _, r := range all {
		if isAbout(r.PipelineError, c) {
			return r
		}
	}
	return nil
}

// isContinuedBy reports whether a current error takes the place of r.
func (r *rejection) isContinuedBy(e fleetmanagementv1alpha1.PipelineError) bool {
	areBothShared := r.Suspects > 0 && e.Suspects > 0
	return areBothShared || hasMessage(r.PipelineError, e.Message)
}
