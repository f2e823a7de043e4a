// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// reminderIntervals is the number of digest intervals since its last summary or digest after which a chat sink receives a digest without
// changes. That needs a concern or a step that waits for a person. Without either, the sink receives no digest until something changes.
const reminderIntervals = 7

// digestFacts is what decides whether a chat sink receives a digest.
type digestFacts struct {
	// hasChanges is true if a Finding, an entry or the state of a step has changed since the last digest.
	hasChanges bool
	// concernsHash identifies what is overdue, exploited, Stale or unscanned, the outages of exploit data, and the warnings about rejected
	// pull requests. It is empty if there is none of these.
	concernsHash string
	followUps    []followUp
}

// isDigestNeeded is false on a day on which a digest would only repeat the last one, unless a reminder is due. The end of a concern counts
// as a change. setProgress calls it only when a chat sink's digest is due.
func (c chatPlanner) isDigestNeeded(facts digestFacts) bool {
	hasOtherConcerns := facts.concernsHash != c.status.ConcernsHash && !c.predatesReminders()
	// An urgent follow-up is the fix for a new exploit that waits for a person, which each digest repeats for up to 7 days.
	isUrgent := slices.ContainsFunc(facts.followUps, func(f followUp) bool { return f.isUrgent })
	if facts.hasChanges || hasOtherConcerns || isUrgent {
		return true
	}

	awaitsPerson := slices.ContainsFunc(facts.followUps, func(f followUp) bool { return f.awaitsPerson })
	needsReminder := awaitsPerson || facts.concernsHash != ""
	return needsReminder && timeRemaining(c.lastOverviewTime().Time, reminderIntervals*c.DigestInterval, c.now) == 0
}

// predatesReminders reports whether a version without reminders has handled the sink's last digest, which shows in a digest after the
// summary without a lastOverviewTime. That version sent the concerns and the waiting steps every day, so they count as received.
func (c chatPlanner) predatesReminders() bool {
	return c.status.LastOverviewTime.IsZero() && c.status.LastDigestTime.After(c.status.SummaryTime.Time)
}

// lastOverviewTime returns the time when the sink last received a summary or a digest. LastDigestTime also advances when a digest is
// skipped, so it is only the substitute for a status from before reminders.
func (c chatPlanner) lastOverviewTime() metav1.Time {
	if c.status.LastOverviewTime.IsZero() {
		return c.status.LastDigestTime
	}
	return c.status.LastOverviewTime
}

func hashConcerns(concerns []string) string {
	if len(concerns) == 0 {
		return ""
	}
	return hash(concerns...)[:16]
}
