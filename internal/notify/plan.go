// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Plan is what is due for a sink at one time. Building it sends and writes nothing: the notification controller does both.
type Plan struct {
	// Messages has no empty message.
	Messages []Message
	// Status is the sink's status with the changes that need no message. Call Message.Record on it after each delivery.
	Status candorv1alpha1.SinkStatus
	// States holds the writes to Findings that need no message. Store them after the Messages, unless the sink is down.
	States []FindingState
	// Wait is the time until the next check, at most maxWait. After a failed delivery, the controller's retry delay replaces it.
	Wait time.Duration
	// LacksMessage is true if a message is due, but a Finding that it needs could not be read.
	LacksMessage bool

	// judged holds the Findings whose record the plan replaces, with or without a message. addDecreases must not overwrite those records.
	judged []types.UID
}

// add adds a message. If it has turned out to have no content, it is not sent, but Status and States record it as delivered.
func (p *Plan) add(m Message) {
	if m.IsEmpty() {
		m.Record(&p.Status)
		p.store(m.Time, m.pending...)
		return
	}
	p.Messages = append(p.Messages, m)
	p.markJudged(m.pending)
}

// store records events without sending them.
func (p *Plan) store(now time.Time, events ...pendingEvent) {
	for _, e := range events {
		p.States = append(p.States, e.stateAfter(now))
	}
	p.markJudged(events)
}

// markJudged omits the events about Suppressions, which are stored under a key of their own and leave the Finding's record as it is.
func (p *Plan) markJudged(events []pendingEvent) {
	for _, e := range events {
		if !e.isAboutSuppressions() {
			p.judged = append(p.judged, e.UID)
		}
	}
}

func (p *Plan) checkWithin(d time.Duration) { p.Wait = min(p.Wait, d) }

// waits reports whether a delay remains, and schedules a check for its end.
func (p *Plan) waits(delay time.Duration) bool {
	if delay > 0 {
		p.checkWithin(delay)
	}
	return delay > 0
}

// checkAfterDelivery schedules an early check if the plan sends or stores anything, because Findings can change in the meantime.
func (p *Plan) checkAfterDelivery() {
	if len(p.Messages) > 0 || len(p.States) > 0 {
		p.checkWithin(quietPeriod)
	}
}
