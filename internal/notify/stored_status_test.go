// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyUndeliveredEventsAreDueAfterMigration(t *testing.T) {
	for _, test := range []struct {
		outcome, stored string
		recurrences     int
		want            candorv1alpha1.EventType
	}{
		{"StillPresent", "Created", 0, candorv1alpha1.EventCreated},
		{"StillPresent", "Escalated", 0, candorv1alpha1.EventEscalated},
		{"Resolved", "Resolved", 0, candorv1alpha1.EventResolved},
		{"Recurred", "Recurred", 1, candorv1alpha1.EventRecurred},
		{"StillPresent", "SuppressionEnded", 0, candorv1alpha1.EventSuppressionEnded},
	} {
		t.Run(test.stored, func(t *testing.T) {
			g := NewWithT(t)
			var f candorv1alpha1.Finding
			g.Expect(json.Unmarshal(fmt.Appendf(nil, `{"firstSeen": "2026-03-01T12:00:00Z", "shownSeverity": "CRITICAL",
				"verificationOutcome": %q, "timesRecurred": %d, "notified": [
				{"sink": "default/failing", "event": %[3]q, "state": "Pending", "before": "HIGH"},
				{"sink": "default/working", "event": %[3]q, "state": "Sent", "before": "HIGH"}]}`,
				test.outcome, test.recurrences, test.stored), &f.Status)).To(Succeed())
			MigrateFindingStatus(&f)
			due := func(sink string) candorv1alpha1.EventType {
				g.Expect(f.Status.NotifiedStates).To(HaveKey(sink))
				return eventBetween(parseState(f.Status.NotifiedStates[sink]), stateOf(&f.Status), allEvents)
			}
			g.Expect(due("default/failing")).To(Equal(test.want))
			g.Expect(due("default/working")).To(BeEmpty())
		})
	}
}
