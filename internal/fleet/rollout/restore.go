// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

// maxStoredSuspects is the maximum length of ErrorAttribution.PipelineIDs. After a restart, an error with more suspects keeps only their
// number, and a change to any of its collectors' pipelines supersedes it.
const maxStoredSuspects = 100

// storedCounts is what the status of one Pipeline has recorded before a restart.
type storedCounts struct {
	pipelineID     string
	errors         []fleetmanagementv1alpha1.PipelineError
	supersededTime time.Time
}

// Restore gives the tracker the counts, which can be nil, that were stored for a pipeline before a restart. Call it before the first call
// to Causes.
func (t *Tracker) Restore(pipelineID string, counts *fleetmanagementv1alpha1.PipelineCollectors) {
	if !HasErrors(counts) && supersededTime(counts).IsZero() {
		return
	}
	counts = counts.DeepCopy()

	t.mu.Lock()
	defer t.mu.Unlock()
	t.stored = append(t.stored, storedCounts{
		pipelineID: pipelineID, errors: slices.Concat(counts.Errors, counts.UnattributedErrors), supersededTime: supersededTime(counts),
	})
}

// restoreCause returns the cause that c's error had before the restart, and reports whether a status has recorded that error. pipelines
// has the current pipelines by their IDs.
func restoreCause(c *fleetclient.Collector, stored []storedCounts, pipelines map[string]*suspect) (cause, bool) {
	if c.State.Config == fleetclient.ConfigApplied {
		return cause{}, false
	}
	selects := func(id string) bool { return pipelines[id] != nil && pipelines[id].selects(c) }

	var records []fleetmanagementv1alpha1.PipelineError
	wasSuperseded := false
	for _, counts := range stored {
		if !selects(counts.pipelineID) {
			continue
		}
		for _, e := range counts.errors {
			if isAbout(e, c) {
				records = append(records, e)
			}
		}

		// This status would have the error unless a change had ended it.
		wasCounted := hasRejected(c) && c.State.Covers(pipelines[counts.pipelineID].UpdatedAt)
		isOlder := !c.State.LastSeen.Truncate(time.Second).After(counts.supersededTime)
		if wasCounted && isOlder {
			wasSuperseded = true
		}
	}
	if len(records) == 0 && !wasSuperseded {
		return cause{}, false
	}

	restored := cause{since: c.State.LastSeen, listed: c.State.LastSeen}
	if hasRejected(c) {
		restored.reported = c.State.ConfigError
		restored.message = errortext.WithoutPositions(c.State.ConfigError)
	}
	if len(records) == 0 {
		restored.wasSuperseded = true
		return restored, true
	}

	record := selectRecord(records, c.ID, selects)
	if !hasRejected(c) && !isHidden(record) {
		restored.message = errortext.WithoutPositions(record.Message)
	}
	if attribution := record.Attribution; attribution != nil {
		restored.suspectIDs = attribution.PipelineIDs
		restored.since = attribution.StartTime.Time
		restored.listed = attribution.StartTime.Time
		restored.isAssumed = attribution.CollectorID != c.ID
	}
	return restored, true
}

// isAbout reports whether a stored error is the last one that c has reported.
func isAbout(e fleetmanagementv1alpha1.PipelineError, c *fleetclient.Collector) bool {
	isNamed := e.ExampleCollectorID == c.ID || witnessOf(e) == c.ID
	switch {
	case !hasRejected(c): // a failed poll or a stop has replaced the text
		return isNamed
	case isHidden(e) && e.Checksum == "":
		return isNamed
	default:
		return hasMessage(e, c.State.ConfigError)
	}
}

// selectRecord returns the stored error that fits a collector best. Collectors with different pipelines can report the same text.
func selectRecord(records []fleetmanagementv1alpha1.PipelineError, collectorID string, selects func(pipelineID string) bool,
) fleetmanagementv1alpha1.PipelineError {
	rank := func(e fleetmanagementv1alpha1.PipelineError) int {
		switch {
		case witnessOf(e) == collectorID:
			return 0
		case e.Attribution == nil:
			return 3
		case slices.ContainsFunc(e.Attribution.PipelineIDs, func(id string) bool { return !selects(id) }):
			return 2
		default:
			return 1
		}
	}
	return slices.MinFunc(records, func(a, b fleetmanagementv1alpha1.PipelineError) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), slices.Compare(suspectIDs(a), suspectIDs(b)))
	})
}

// attributionOf returns the attribution to store for c's error. It has no pipelines if the cause is unknown.
func (causes Causes) attributionOf(c *fleetclient.Collector) fleetmanagementv1alpha1.ErrorAttribution {
	known := causes.byCollector[c.ID]
	attribution := fleetmanagementv1alpha1.ErrorAttribution{
		PipelineIDs: causes.suspectsOf(c), StartTime: metav1.NewTime(known.since.Truncate(time.Second)),
	}
	if !known.isAssumed {
		attribution.CollectorID = c.ID
	}
	return attribution
}

// isBetter reports whether an error should store the candidate instead of its current attribution, which can be nil. The most precise
// attribution wins, and then one that names a collector.
func isBetter(candidate, current *fleetmanagementv1alpha1.ErrorAttribution) bool {
	switch {
	case len(candidate.PipelineIDs) == 0, len(candidate.PipelineIDs) > maxStoredSuspects:
		return false
	case current == nil:
		return true
	case len(candidate.PipelineIDs) != len(current.PipelineIDs):
		return len(candidate.PipelineIDs) < len(current.PipelineIDs)
	case (candidate.CollectorID == "") != (current.CollectorID == ""):
		return current.CollectorID == ""
	default:
		// Collectors come in any order, which must not cause a write.
		return cmp.Or(slices.Compare(candidate.PipelineIDs, current.PipelineIDs), cmp.Compare(candidate.CollectorID, current.CollectorID)) < 0
	}
}

func suspectIDs(e fleetmanagementv1alpha1.PipelineError) []string {
	return ptr.Deref(e.Attribution, fleetmanagementv1alpha1.ErrorAttribution{}).PipelineIDs
}

// witnessOf returns the ID of the collector whose reports have led to e's attribution, or an empty string.
func witnessOf(e fleetmanagementv1alpha1.PipelineError) string {
	return ptr.Deref(e.Attribution, fleetmanagementv1alpha1.ErrorAttribution{}).CollectorID
}

// supersededTime returns the zero time if c is nil or has no superseded collector.
func supersededTime(c *fleetmanagementv1alpha1.PipelineCollectors) time.Time {
	if c == nil || c.SupersededTime == nil {
		return time.Time{}
	}
	return c.SupersededTime.Time
}
