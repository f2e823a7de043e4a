// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// This file is for an image for which Candor has no version to propose. Renovate or a user can still open a pull request for it, such as
// for a major update, and the team then needs Candor's verdict on that version.

// searchesOthers reports whether such a pull request is worth a request to the Git server. Once the image has no Findings, Candor only
// follows the pull requests that it has warned about.
func (f Facts) searchesOthers() bool {
	kind := imageupdate.KindOf(f.Update)
	mayBeNamed := kind == candorv1alpha1.SearchTags || kind == candorv1alpha1.SearchChart || f.IsWoken || f.hasOthers()
	if f.IsObsolete() {
		return len(f.Record.Others) > 0
	}
	return f.WantsOthers() && mayBeNamed
}

// followsMerge reports whether the team has merged another tool's fix, while the old image still runs. If the team reverts that merge,
// Candor must notice, so that it does not recommend the version again.
func (f Facts) followsMerge() bool {
	return f.isExternal() && f.Record.State == candorv1alpha1.PullRequestMerged && f.own() != nil
}

// nextWithoutProposal recommends another tool's pull request if that fixes the image, and notices a revert. For both, Candor must first
// find the value in Git that sets the image. If the team has nothing to merge or revert, the next check can wait for hours.
func (f Facts) nextWithoutProposal() Decision {
	canLink := f.hasFix() && f.Record.State != candorv1alpha1.PullRequestPaused
	needsEdit := f.followsCompanions() || f.followsMerge() || canLink
	step := f.reportRecord()
	switch {
	case f.IsObsolete():
		return f.report(step.Result.Reason, step.Result.Message)
	case needsEdit && f.Edit == nil && !f.Base.IsUnchanged && f.Base.Refusal == nil && Subject(f.Update) != nil:
		return Decision{Action: FindEdit}
	case f.hasEdit() && f.followsMerge() && f.isReverted():
		return Decision{Action: Decline}
	case f.hasEdit() && canLink:
		return Decision{Action: Link}
	case f.awaitsCluster(): // NextPoll has the checks in between
		step.Result.Recheck = max(f.PollInterval, idleSearchInterval.Truncate(f.PollInterval))
		step.Result.KeepsSchedule = true
		return step
	case needsEdit, f.hasOthers():
		return f.report(step.Result.Reason, step.Result.Message)
	default:
		step.Result.Recheck = max(f.PollInterval, idleSearchInterval)
		return step
	}
}

// reportFinal schedules no further check. Nothing that the team does in Git would change the advice for this image.
func (f Facts) reportFinal() Decision {
	step := f.reportRecord()
	step.Result.Recheck = 0
	return step
}

// Fail returns the result of a check that a fault has ended. The team is asked to repair the access to Git only if a fix depends on it.
// If Candor was merely looking for other tools' pull requests, it keeps its last result and tries again later.
func Fail(f Facts, failure *fault.Fault) *Result {
	if f.IsPoll && f.canOnlyWait() { // an outage must not empty the queue, and the proposal reads the outcomes again before it opens
		return f.reportWait().Result
	}
	if f.Record.IsOpen() || f.proposal() != nil || f.followsCompanions() || f.awaitsCluster() {
		return ResultOf(failure)
	}
	result := f.reportRecord().Result
	result.IsProvisional = true
	result.Recheck = max(failure.After, f.PollInterval)
	if !f.hasOthers() && !f.followsMerge() {
		result.Recheck = max(result.Recheck, idleSearchInterval)
	}
	return result
}
