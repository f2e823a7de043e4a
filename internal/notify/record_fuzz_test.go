// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Any stored text settles, because a record that changed whenever it was read would cause endless writes or messages. That can take two
// writes, because a time zone can put a time beyond the year 9999, and the next read drops it.
func FuzzRecords(f *testing.F) {
	for _, stored := range []string{
		"", "Suppressed", "HIGH/0/2030-03-01T12:00:00Z/2030-02-27/2030-03-08!/2030-03-02T00:00:00Z",
		"Resolved/2;entries=2030-03-01T12:00:00Z;deferred=2030-03-02T12:00:00+02:00/2030-03-01T12:00:00.5Z", "LOW/0;deferred=soon",
		"HIGH/0;entries=9999-12-31T23:00:00-02:00",
		"2030-03-01T12:00:00Z/2030-03-02T12:00:00Z", "0a1b2c3d:4e5f6 0a1b2c3d:? 1a1b2c3d:" + reviewPrefix + "1234 broken",
	} {
		f.Add(stored)
	}
	f.Fuzz(func(t *testing.T, stored string) {
		g := NewWithT(t)
		for _, rewrite := range []func(candorv1alpha1.NotifiedState) candorv1alpha1.NotifiedState{
			func(s candorv1alpha1.NotifiedState) candorv1alpha1.NotifiedState { return parseRecord(s).format() },
			func(s candorv1alpha1.NotifiedState) candorv1alpha1.NotifiedState {
				return parseSuppressedPosition(s).format()
			},
		} {
			settled := rewrite(rewrite(candorv1alpha1.NotifiedState(stored)))
			g.Expect(rewrite(settled)).To(Equal(settled))
		}

		sent := stepRecord{subject: "0a1b2c3d", state: reviewPrefix + "0000"}
		m := Message{stepRecords: stepRecords{sent}}
		steps := m.recordSteps(stored)
		g.Expect(m.recordSteps(steps)).To(Equal(steps))
		g.Expect(parseStepRecords(steps).stateOf(sent.subject)).To(Equal(sent.state))
		g.Expect(len(strings.Fields(steps))).To(BeNumerically("<=", maxStepRecords))
	})
}
