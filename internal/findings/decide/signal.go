// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/receiver"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Signal is what is known about the problem that another tool sends signals for.
type Signal struct {
	// Policy is the SignalPolicy that receives the signals, or nil if there is none.
	Policy *candorv1alpha1.SignalPolicy
	// Received is the signal that has just arrived. It is nil for a check between two signals.
	Received *receiver.Signal
	// LastTime is the time of the latest signal.
	LastTime time.Time
}

// judgeSignal decides about a Finding of the webhook provider. Its only ID is that of the signal.
func (s *step) judgeSignal() verdict {
	s.IsGoverned, s.Filter = true, policy.Filter{MinRank: findings.Low}
	p, rank := s.Signal.Policy, findings.RankOf(string(s.spec.Severity))
	withEntry := func(action action, outcome candorv1alpha1.Outcome, recheck time.Duration) verdict {
		v := closeAll(candorv1alpha1.OutcomeResolved, "")
		v.action, v.outcome, v.entries, v.recheck = action, outcome, findings.WebhookEvidence(s.ID, rank), recheck
		return v
	}
	if received := s.Signal.Received; received != nil {
		rank = findings.RankOf(string(received.Severity))
		if received.Resolved || rank < policy.MinRank(p) {
			return closeAll(candorv1alpha1.OutcomeResolved, "")
		}
		return withEntry(replaceEvidence, candorv1alpha1.OutcomeStillPresent, 0)
	}
	switch {
	case s.current == nil:
		return verdict{}
	case verify.HasEnded(s.observed()):
		return closeAll(s.observed(), "")
	case p == nil || rank < policy.MinRank(p):
		return closeAll(candorv1alpha1.OutcomeOutOfPolicy, "")
	}
	if remaining := s.Signal.LastTime.Add(policy.StaleAfter(p)).Sub(s.Now); remaining > 0 {
		return withEntry(keepEvidence, candorv1alpha1.OutcomeStillPresent, remaining)
	}
	switch s.workloadState() {
	case reader.WorkloadGone:
		return closeAll(candorv1alpha1.OutcomeWorkloadGone, "")
	case reader.WorkloadTerminating:
		return withEntry(keepEvidence, candorv1alpha1.OutcomeStale, shortRecheck)
	default:
		return withEntry(keepEvidence, candorv1alpha1.OutcomeStale, policy.StaleAfter(p))
	}
}
