// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAStoredRecordIsReadAndWrittenExactly(t *testing.T) {
	high, morning := state{status: "HIGH", recurrences: "0"}, noon.Add(-4*time.Hour)
	for stored, want := range map[candorv1alpha1.NotifiedState]record{
		"":                    {},
		"HIGH":                {state: state{status: "HIGH"}},
		"Resolved":            {state: unconfirmedRecurrence},
		"Suppressed":          {state: suppressedState},
		"HIGH/0///2026-03-08": {state: state{status: "HIGH", recurrences: "0", deadline: dueDate{date: "2026-03-08"}}},
		"LOW/2/2026-03-01T12:00:00Z/2026-02-27/2026-03-08!/2026-03-02T12:00:00Z": {
			state: state{"LOW", "2", "2026-03-01T12:00:00Z", "2026-02-27", dueDate{"2026-03-08", true}, "2026-03-02T12:00:00Z"},
		},
		";entries=2026-03-01T12:00:00Z":        {entriesTime: noon},
		"HIGH/0;deferred=2026-03-01T12:00:00Z": {state: high, deferral: deferral{position{isNew: true}, noon}},
		"HIGH/0;entries=2026-03-01T12:00:00Z;deferred=2026-03-01T12:00:00Z/2026-03-01T08:00:00Z": {
			high, noon, deferral{position{time: morning}, noon},
		},
	} {
		NewWithT(t).Expect(parseRecord(stored)).To(Equal(want), string(stored))
		NewWithT(t).Expect(want.format()).To(Equal(stored))
	}
}

func TestAStoredSuppressedPositionIsReadAndWrittenExactly(t *testing.T) {
	const stored candorv1alpha1.NotifiedState = "2026-03-01T12:00:00Z/2026-03-01T11:00:00Z"
	g, want := NewWithT(t), suppressedPosition{entries: noon, rules: noon.Add(-time.Hour)}
	g.Expect(parseSuppressedPosition(stored)).To(Equal(want))
	g.Expect(want.format()).To(Equal(stored))
}
