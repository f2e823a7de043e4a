// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// mention returns the sink's mention if m is worth interrupting people for, and otherwise "".
func (m Message) mention() string {
	if m.Kind == KindSummary || m.Kind == KindDigest { // They repeat what is open, and have the changes that could wait.
		return ""
	}

	hasFailure := slices.ContainsFunc(m.Alarms, Alarm.isWorthMentioning)
	hasExploitedEvent := slices.ContainsFunc(m.Events, func(e Event) bool { return e.Type == candorv1alpha1.EventExploited && !e.IsInNews })
	if hasFailure || hasExploitedEvent || slices.ContainsFunc(m.News, NewsLine.isAboutNewExploit) {
		return m.Sink.Mention
	}
	return ""
}

// isWorthMentioning is false in staging, for an outage that has eased or ended, and if only the way back is new.
func (a Alarm) isWorthMentioning() bool {
	hasEased := a.Previous != nil && a.Previous.Down && !a.Down
	isKnown := a.Previous != nil && a.Record.RevertNotified && a.Previous.Version == a.Version && a.Previous.Down == a.Down
	return a.End == "" && !a.Staging && !hasEased && !isKnown
}

// isAboutNewExploit reports whether the line has an exploit that the sink does not know to be present in any workload.
func (l NewsLine) isAboutNewExploit() bool {
	if l.Change == NewsNew || l.Change == NewsReturned {
		return slices.ContainsFunc(l.IDs, func(id NewsID) bool { return id.IsExploited })
	}
	return l.Change.isAboutExploit()
}
