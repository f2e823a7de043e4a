// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// scanCaveats lists the caveats that the Git server knows nothing of, so that it would allow the merge.
var scanCaveats = []candorv1alpha1.Caveat{
	candorv1alpha1.CaveatRejected, candorv1alpha1.CaveatWithdrawn, candorv1alpha1.CaveatSuperseded, candorv1alpha1.CaveatOutdated,
}

// SummarizeState returns u's status.state, given the reason of its Ready condition. Programs may merge on UpdatePullRequestOpen.
func SummarizeState(u *candorv1alpha1.ImageUpdate, reason string) candorv1alpha1.ImageUpdateState {
	c, objection := imageupdate.JudgeRecorded(u)
	hasGain := HasPullRequest(u) && c != nil && c.Verdict.IsGain()
	switch {
	case u.Status.TradeOff != nil, hasGain && objection == imageupdate.ObjectionTradeOff:
		return candorv1alpha1.UpdateTradeOff
	case hasGain && objection == imageupdate.NoObjection && !slices.Contains(scanCaveats, u.Status.PullRequest.Caveat):
		return candorv1alpha1.UpdatePullRequestOpen
	case u.Status.Proposal != nil:
		return candorv1alpha1.UpdateProposed
	case reason == candorv1alpha1.ReasonObsolete:
		return candorv1alpha1.UpdateObsolete
	case reason == candorv1alpha1.ReasonScanning:
		return candorv1alpha1.UpdateScanning
	case reason == candorv1alpha1.ReasonTooNew, hasGain && objection == imageupdate.ObjectionTooNew:
		return candorv1alpha1.UpdateTooNew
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
