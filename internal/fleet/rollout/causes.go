// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"iter"
	"slices"
	"sync"
	"time"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

// Causes records which pipeline causes each collector's error. It is keyed by collector ID and must not be modified.
type Causes map[string]cause

type cause struct {
	// message is the error without its position, which shifts whenever an earlier part of the collector's configuration changes.
	message string
	// pipelineID is empty if the cause is unknown.
	pipelineID string
	// proposedID replaces pipelineID if the collector still reports the error failureDelay after proposedAt.
	proposedID string
	proposedAt time.Time
}

func (causes Causes) isCausedBy(c *fleetclient.Collector, pipelineID string) bool {
	known := causes[c.ID]
	return known.pipelineID == pipelineID && known.message == errortext.WithoutPositions(c.State.ConfigError)
}

// Tracker attributes the errors of collectors to pipelines. A collector reports one error for all of its pipelines, and Alloy's errors
// rarely name a pipeline. The zero value is ready to use. A Tracker is safe for concurrent use.
type Tracker struct {
	mu     sync.Mutex
	listed time.Time
	causes Causes
}

// Causes returns the causes of the collectors' errors. The `listed` argument is the time when the collectors were listed. The causes are
// determined once for each list.
func (t *Tracker) Causes(listed time.Time, pipelines iter.Seq[fleetclient.Pipeline], collectors iter.Seq[fleetclient.Collector]) Causes {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !listed.After(t.listed) {
		return t.causes
	}
	var enabled []*suspect
	for p := range pipelines {
		if matchers, err := matcher.ParseAll(p.Matchers); err == nil && p.Enabled {
			enabled = append(enabled, &suspect{Pipeline: p, matchers: matchers})
		}
	}
	causes := Causes{}
	for c := range collectors {
		last, hadFailed := t.causes[c.ID]
		switch {
		case hasRejected(&c):
			received := filter(enabled, func(s *suspect) bool { return receives(&c, s.ConfigType, s.matchers) })
			if len(received) > 0 || hadFailed { // otherwise, the cause is a pipeline that another cluster has created since the last list
				causes[c.ID] = t.findCause(&c, received)
			}
		case hadFailed && c.State.Config == fleetclient.ConfigFailed: // a failed request hides the error for a while
			causes[c.ID] = last
		}
	}
	t.listed, t.causes = listed, causes
	return causes
}

// findCause attributes c's error to one of the pipelines that c receives.
func (t *Tracker) findCause(c *fleetclient.Collector, received []*suspect) cause {
	message := errortext.WithoutPositions(c.State.ConfigError)
	suspects := narrowByMessage(received, message)
	last, hadFailed := t.causes[c.ID]
	if !hadFailed || last.message != message {
		// A recent change is evidence only if the collector worked before it. Otherwise, a fix may have uncovered another pipeline's error.
		if len(suspects) > 1 && !hadFailed && !t.listed.IsZero() && !c.CreatedAt.After(t.listed) {
			suspects = filter(suspects, func(s *suspect) bool { return s.UpdatedAt.After(t.listed.Add(-failureDelay)) })
		}
		return cause{message: message, pipelineID: onlyID(suspects)}
	}
	// An error outlives the fix or deletion of its pipeline until the collector polls again. Until then, do not blame another pipeline.
	switch id := onlyID(suspects); {
	case id == "" || id == last.pipelineID:
		last.proposedID = ""
	case id != last.proposedID:
		last.proposedID, last.proposedAt = id, c.State.LastSeen
	case c.State.LastSeen.Sub(last.proposedAt) >= failureDelay:
		return cause{message: message, pipelineID: id}
	}
	return last
}

func onlyID(suspects []*suspect) string {
	if len(suspects) != 1 {
		return ""
	}
	return suspects[0].ID
}

func filter(all []*suspect, keep func(*suspect) bool) []*suspect {
	return slices.DeleteFunc(slices.Clone(all), func(s *suspect) bool { return !keep(s) })
}
