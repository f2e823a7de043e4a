// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"iter"
	"slices"
	"sync"
	"time"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

// Causes records what earlier lists have shown about the errors of collectors. It must not be modified.
type Causes struct {
	// byCollector has the last rejection of each collector that has not run its configuration since.
	byCollector map[string]cause
	// failingSince has the heartbeat since which each collector has reported only failed polls.
	failingSince map[string]time.Time
	// superseded has the stopped and silent collectors that would get another configuration than the one that they failed to confirm.
	superseded map[string]bool
	// pipelines has the pipelines at the time of this list of collectors, and previousPipelines those at the list before. Both lack contents.
	pipelines, previousPipelines []*suspect
}

type cause struct {
	// reported is the error. message omits its position, which shifts whenever an earlier part of the collector's configuration changes.
	reported, message string
	// since is the first heartbeat with the error, and listed is the time of the first list with it.
	since, listed time.Time
	// suspectIDs is empty if the cause is unknown. It has several pipelines if they all changed just before the error, or before the error
	// that it has replaced. It is sorted.
	suspectIDs []string
	// isAssumed is true if suspectIDs was stored for another collector with the same error.
	isAssumed bool
	// wasSuperseded is true if the report at since was superseded before a restart.
	wasSuperseded bool
	// proposedID replaces suspectIDs once the pipelines have been listed since the error began. If proposedAt is set, the collector must
	// also still report the error fleetclient.ReportDelay after that heartbeat.
	proposedID string
	proposedAt time.Time
}

func (c cause) hasSuspect(s *suspect) bool { return slices.Contains(c.suspectIDs, s.ID) }

func (s *suspect) selects(c *fleetclient.Collector) bool {
	return isSelected(c, s.ConfigType, s.matchers)
}

// mayHaveReached reports whether the pipeline can be part of the configuration that c's last report is about.
func (s *suspect) mayHaveReached(c *fleetclient.Collector) bool {
	mayHaveBeenEnabled := s.Enabled || !c.State.Covers(s.UpdatedAt)
	return mayHaveBeenEnabled && s.selects(c)
}

// suspectsOf returns the IDs of the pipelines to which c's error is attributed.
func (causes Causes) suspectsOf(c *fleetclient.Collector) []string {
	if known := causes.byCollector[c.ID]; known.message == errortext.WithoutPositions(c.State.ConfigError) {
		return known.suspectIDs
	}
	return nil
}

// errorSince returns c's error. If a failed poll has replaced an error that began after the given change, it returns that error, which
// Alloy never repeats.
func (causes Causes) errorSince(c *fleetclient.Collector, changed time.Time) string {
	known := causes.byCollector[c.ID]
	if known.reported != "" && !known.since.Before(changed) && hasFailedPoll(c) {
		return known.reported
	}
	return c.State.ConfigError
}

// isStuck reports whether c has kept the error of a failed poll while it continued to poll. Alloy does that if it rejects its configuration.
func (causes Causes) isStuck(c *fleetclient.Collector) bool {
	since, isFailing := causes.failingSince[c.ID]
	return isFailing && c.State.LastSeen.Sub(since) >= silence
}

// isSuperseded reports whether the stopped or silent collector c may have been fixed: a suspect has changed too late for its last report,
// or no longer selects it. If there is no suspect, a change to any of c's pipelines counts. pipelines includes the disabled ones.
func isSuperseded(c *fleetclient.Collector, known cause, pipelines []*suspect) bool {
	if known.wasSuperseded && c.State.LastSeen.Equal(known.since) {
		return true
	}

	selecting := filter(pipelines, func(s *suspect) bool { return s.selects(c) })
	if len(known.suspectIDs) > 0 {
		selecting = filter(selecting, known.hasSuspect)
	}

	isChanged := func(s *suspect) bool {
		// The poll that fetches a fix still reports the error, and can be the collector's last.
		isUnconfirmedFix := known.reported != "" && s.UpdatedAt.After(known.since) && !c.State.Covers(s.UpdatedAt)
		return isUnconfirmedFix || s.UpdatedAt.After(stopTime(c))
	}
	isWithdrawn := func(id string) bool {
		return !slices.ContainsFunc(selecting, func(s *suspect) bool { return s.ID == id })
	}
	return slices.ContainsFunc(selecting, isChanged) || slices.ContainsFunc(known.suspectIDs, isWithdrawn)
}

// Tracker attributes the errors of collectors to pipelines. A collector reports one error for all of its pipelines, and Alloy's errors
// rarely name a pipeline. The zero value is ready to use. A Tracker is safe for concurrent use.
type Tracker struct {
	mu     sync.Mutex
	listed time.Time
	causes Causes
	// appeared has the time of the last list without each pipeline. It is zero for the pipelines of the first list.
	appeared map[string]time.Time
	// stored has the counts from Restore until the first list.
	stored []storedCounts
}

// ListTimes has the times at which Candor last listed the collectors and the pipelines.
type ListTimes struct{ Collectors, Pipelines time.Time }

// Causes returns the causes of the collectors' errors. The causes are determined once for each list of collectors.
func (t *Tracker) Causes(listed ListTimes, pipelines iter.Seq[fleetclient.Pipeline], collectors iter.Seq[fleetclient.Collector]) Causes {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !listed.Collectors.After(t.listed) {
		return t.causes
	}

	var all []*suspect
	byID := map[string]*suspect{}
	for p := range pipelines {
		if matchers, err := matcher.ParseAll(p.Matchers); err == nil {
			byID[p.ID] = &suspect{Pipeline: p, matchers: matchers}
			all = append(all, byID[p.ID])
		}
	}
	t.recordAppearances(all)

	causes := Causes{byCollector: map[string]cause{}, failingSince: map[string]time.Time{}, superseded: map[string]bool{}}
	for c := range collectors {
		last, hadFailed := t.causes.byCollector[c.ID]
		if len(t.stored) > 0 {
			last, hadFailed = restoreCause(&c, t.stored, byID)
		}

		switch {
		case hasRejected(&c):
			received := t.findReceived(&c, all)
			if len(received) > 0 || hadFailed { // otherwise, the cause is a pipeline that another cluster has created since the last list
				causes.byCollector[c.ID] = t.findCause(&c, last, hadFailed, received, listed)
			}
		case hadFailed && c.State.Config != fleetclient.ConfigApplied:
			causes.byCollector[c.ID] = last
		case t.listed.IsZero() && hasFailedPoll(&c): // the failed poll can have replaced an error that is older than this process
			causes.byCollector[c.ID] = cause{}
		}
		if hasFailedPoll(&c) {
			causes.failingSince[c.ID] = cmp.Or(t.causes.failingSince[c.ID], c.State.LastSeen)
		}

		isGone := !c.MarkedInactiveAt.IsZero() || isSilent(&c, listed.Collectors)
		if isGone && c.State.Config != fleetclient.ConfigApplied && isSuperseded(&c, causes.byCollector[c.ID], all) {
			causes.superseded[c.ID] = true
		}
	}

	for _, s := range all {
		s.Contents = "" // otherwise, the causes would keep the contents of earlier lists in memory
	}
	causes.pipelines = all
	causes.previousPipelines = t.causes.pipelines

	t.listed = listed.Collectors
	t.causes = causes
	t.stored = nil
	return causes
}

// findReceived returns the pipelines that can have caused c's error.
func (t *Tracker) findReceived(c *fleetclient.Collector, pipelines []*suspect) []*suspect {
	if t.listed.IsZero() && c.MarkedInactiveAt.IsZero() {
		// An error in the first list can be older than the disabling of its cause. The remaining pipeline must not take the blame.
		return filter(pipelines, func(s *suspect) bool { return s.mayHaveReached(c) })
	}
	return filter(pipelines, func(s *suspect) bool { return s.Enabled && receives(c, s.ConfigType, s.matchers) })
}

func (t *Tracker) recordAppearances(pipelines []*suspect) {
	appeared := make(map[string]time.Time, len(pipelines))
	for _, p := range pipelines {
		appeared[p.ID] = t.listed
		if earlier, isKnown := t.appeared[p.ID]; isKnown {
			appeared[p.ID] = earlier
		}
	}
	t.appeared = appeared
}

// findCause attributes c's error to the pipelines that c receives. If c has not run its configuration since an earlier error, hadFailed is
// true, and last is the cause of that error.
func (t *Tracker) findCause(c *fleetclient.Collector, last cause, hadFailed bool, received []*suspect, listed ListTimes) cause {
	message := errortext.WithoutPositions(c.State.ConfigError)
	suspects := narrowByMessage(received, message)
	if hadFailed && last.message == message {
		last.reported = c.State.ConfigError
		if listed.Pipelines.Before(last.listed) { // the suspects may still lack the cause
			return last
		}
		return reconsider(last, suspects, c.State.LastSeen)
	}

	found := cause{reported: c.State.ConfigError, message: message, since: c.State.LastSeen, listed: listed.Collectors}
	recent := t.listed.Add(-fleetclient.ReportDelay)
	// A recent change is evidence only if the collector worked before it. Otherwise, a fix may have uncovered another pipeline's error.
	hadWorked := !hadFailed && !t.listed.IsZero() && !c.CreatedAt.After(t.listed)
	isUncorrected := func(s *suspect) bool { return last.hasSuspect(s) && !s.UpdatedAt.After(last.listed) }
	switch {
	case len(suspects) == 1:
		// Candor finds a pipeline of another cluster minutes after its creation, so its appearance counts as a change.
		only := suspects[0]
		changed := later(lastChange(c, only.matchers, only.UpdatedAt), t.appeared[only.ID])

		// Without a recent change, the cause can be a pipeline that was saved in Grafana after the pipelines were listed.
		if !changed.After(recent) && !last.hasSuspect(only) && listed.Pipelines.Before(listed.Collectors) {
			found.proposedID = only.ID
			return found
		}
	case hadWorked:
		suspects = filter(suspects, func(s *suspect) bool { return s.UpdatedAt.After(recent) })
	case last.isAssumed:
		// This collector can have failed before the suspects changed, and now report its own error again.
		suspects = nil
	case len(last.suspectIDs) > 1 && slices.ContainsFunc(suspects, isUncorrected):
		// An edit of one suspect can uncover the error of another. It can also be a second mistake, so the edited pipeline stays a suspect.
		suspects = filter(suspects, last.hasSuspect)
	default:
		suspects = nil
	}

	for _, s := range suspects {
		found.suspectIDs = append(found.suspectIDs, s.ID)
	}
	slices.Sort(found.suspectIDs)
	return found
}

// reconsider moves a known error to the only remaining suspect. An error outlives the fix or deletion of its pipeline until the collector
// polls again, so the move takes some time.
func reconsider(known cause, suspects []*suspect, heartbeat time.Time) cause {
	switch {
	case len(suspects) != 1, slices.Equal(known.suspectIDs, []string{suspects[0].ID}):
		known.proposedID = ""
	case suspects[0].ID != known.proposedID:
		known.proposedID = suspects[0].ID
		known.proposedAt = heartbeat
	case heartbeat.Sub(known.proposedAt) >= fleetclient.ReportDelay:
		known.suspectIDs = []string{known.proposedID}
		known.proposedID = ""
	}
	return known
}

func filter(all []*suspect, keep func(*suspect) bool) []*suspect {
	return slices.DeleteFunc(slices.Clone(all), func(s *suspect) bool { return !keep(s) })
}
