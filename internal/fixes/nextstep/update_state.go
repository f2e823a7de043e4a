// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// SummarizeState returns u's status.state, given the reason of its Ready condition.
func SummarizeState(u *candorv1alpha1.ImageUpdate, reason string) candorv1alpha1.ImageUpdateState {
	state := judgment.ReadState(u)
	hasGain := HasPullRequest(u) && judgment.ReadRecorded(u).IsGain()
	isIdleOffer := u.Status.Offer() != nil && !HasPullRequest(u)

	// The cluster comes first, because a workload that needs a user matters more than any proposal.
	switch problem := findProblem(u); {
	case problem != nil && problem.State != candorv1alpha1.RolloutFailed:
		return candorv1alpha1.UpdateRolloutBlocked
	case problem != nil:
		return candorv1alpha1.UpdateRolloutFailed
	// An offer stays after its pull request has ended, but then asks for nothing.
	case isIdleOffer && AwaitsRollout(u):
		return candorv1alpha1.UpdateMerged
	case isIdleOffer && u.Status.PullRequest.Declines(u.Status.Offer()):
		return candorv1alpha1.UpdateDeclined
	// A trade-off needs a decision even if it has a pull request, so it precedes the open ones.
	case u.Status.TradeOff != nil, hasGain && state == candorv1alpha1.UpdateTradeOff:
		return candorv1alpha1.UpdateTradeOff
	case hasGain && state == candorv1alpha1.UpdatePullRequestOpen:
		return candorv1alpha1.UpdatePullRequestOpen
	case hasGain && state == candorv1alpha1.UpdateStagingFirst:
		return candorv1alpha1.UpdateStagingFirst
	case u.Status.Proposal != nil:
		return candorv1alpha1.UpdateProposed
	// Without an offer, the state says why there is none.
	case reason == candorv1alpha1.ReasonObsolete:
		return candorv1alpha1.UpdateObsolete
	case reason == candorv1alpha1.ReasonScanning:
		return candorv1alpha1.UpdateScanning
	case reason == candorv1alpha1.ReasonTooNew, hasGain && state == candorv1alpha1.UpdateTooNew:
		return candorv1alpha1.UpdateTooNew
	case reason == candorv1alpha1.ReasonStagingFirst:
		return candorv1alpha1.UpdateStagingFirst
	case reason == candorv1alpha1.ReasonNoBetterImage:
		return candorv1alpha1.UpdateNoBetterImage
	case reason == candorv1alpha1.ReasonNoCandidates:
		return candorv1alpha1.UpdateNoCandidates
	case reason == candorv1alpha1.ReasonImageIgnored:
		return candorv1alpha1.UpdateIgnored
	default:
		return candorv1alpha1.UpdateUnknown
	}
}
