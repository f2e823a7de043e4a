// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnAlarmLinksToTheRunbookOnlyIfTheBuildHasAnAddress(t *testing.T) {
	g, m := NewWithT(t), Message{Alarms: []Alarm{{}}}
	g.Expect(m.alarmAlerts()).To(HaveExactElements(HaveField("Annotations", Not(HaveKey("runbook_url")))))

	m.Runbooks = "https://git.example.com/runbooks"
	g.Expect(m.alarmAlerts()).To(HaveExactElements(
		HaveField("Annotations", HaveKeyWithValue("runbook_url", "https://git.example.com/runbooks/CandorRolloutFailed.md"))))
}
