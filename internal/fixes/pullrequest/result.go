// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Result is the PullRequest condition with which a check ends.
type Result struct {
	Reason, Message string
	// Recheck is the time until the next check. If it is zero, only a change to the inputs causes a check.
	Recheck time.Duration
	// KeepsSchedule is true if a poll must leave the stored time of the next check as it is.
	KeepsSchedule bool
	// IsProvisional is true if the next check must look for the edit even if the base branch is unchanged.
	IsProvisional bool
	// Wait is set if the proposal keeps its position in the Queue.
	Wait *Wait
}

// ResultOf returns the result of a check that a fault has ended.
func ResultOf(f *fault.Fault) *Result {
	return &Result{Reason: f.Reason, Message: f.Error(), Recheck: f.After, IsProvisional: true}
}

// Condition returns u's PullRequest condition, which is empty before the first check.
func Condition(u *candorv1alpha1.ImageUpdate) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionPullRequest), metav1.Condition{})
}

func postpone(f *fault.Fault) Decision { return Decision{Action: Report, Result: ResultOf(f)} }

func (f Facts) report(reason, message string) Decision {
	return Decision{Action: Report, Result: &Result{Reason: reason, Message: message, Recheck: f.interval(reason)}}
}

// interval returns the time until the next check. Declined proposals accumulate, and a late reopening is rare, so they get one check a day
// after a week. Another proposal still causes a check at once.
func (f Facts) interval(reason string) time.Duration {
	const day, week = 24 * time.Hour, 7 * 24 * time.Hour
	last := Condition(f.Update)
	staysDeclined := reason == candorv1alpha1.ReasonPullRequestDeclined && last.Reason == reason
	if staysDeclined && f.Now.Sub(last.LastTransitionTime.Time) >= week {
		return max(f.PollInterval, day)
	}
	return f.PollInterval
}

// endings has the reason and the end of the message for each way in which a pull request can end.
var endings = map[candorv1alpha1.PullRequestState]struct{ reason, text string }{
	candorv1alpha1.PullRequestMerged:   {candorv1alpha1.ReasonPullRequestMerged, "was merged."},
	candorv1alpha1.PullRequestReverted: {candorv1alpha1.ReasonPullRequestDeclined, "was reverted."},
	candorv1alpha1.PullRequestDeclined: {candorv1alpha1.ReasonPullRequestDeclined, "was closed by a user."},
	candorv1alpha1.PullRequestClosed:   {candorv1alpha1.ReasonPullRequestClosed, "was obsolete, so Candor closed it."},
}

// reportRecord is for a record without an open pull request.
func (f Facts) reportRecord() Decision {
	ending, hasEnded := endings[f.Record.State]
	if !hasEnded {
		return Decision{Action: Pause, Result: &Result{
			Reason: candorv1alpha1.ReasonNoProposal, Message: "Candor proposes no image. The Ready condition has the cause.",
		}}
	}

	if f.Record.State == candorv1alpha1.PullRequestMerged {
		ending.text = merge.DescribeMerger(&f.Record)
	}
	if verdict := f.describeLostSupport(); f.Record.State == candorv1alpha1.PullRequestClosed && verdict != "" {
		ending.text = "was closed, because a scan no longer supports the update. " + verdict
	}

	step := f.report(ending.reason, "Pull request "+f.Record.URL+" "+ending.text)
	step.Result.IsProvisional = true
	return step
}

func (f Facts) reportOpen() Decision {
	step := f.report(candorv1alpha1.ReasonPullRequestOpen, "Pull request "+f.Record.URL+" is open.")
	if f.Record.Draft {
		step.Result.Message = "Pull request " + f.Record.URL + " is a draft."
	}
	step.Action, step.Caveat = Keep, f.caveat()
	if step.Caveat != "" {
		summary, verdict := f.describeCaveat(step.Caveat)
		step.Result.Message += " " + strings.TrimSpace(summary+" "+verdict)
		needsReplacement := f.scanCaveat() != "" || f.failsRules()
		awaitsReplacement := f.isOwn() && needsReplacement
		step.Result.IsProvisional = awaitsReplacement || f.branchCaveat() != ""
	}
	switch f.Record.Ownership() {
	case candorv1alpha1.ExternalPullRequest:
		step.Result.Message += " A user or another tool opened it, and it sets the scanned version."
		if judgment.JudgedCommit(&f.Record) == "" {
			step.Result.Message += " Candor has not checked its other changes."
		}
	case candorv1alpha1.SharedPullRequest:
		step.Result.Message += " Candor opened it for other workloads that use the same value in Git."
	case candorv1alpha1.TouchedPullRequest:
		step.Result.Reason = candorv1alpha1.ReasonPullRequestLeftAlone
		step.Result.Message += " Candor will not close it, because a user changed or reopened it, " +
			"or it was opened for another namespace or cluster or before a restore."
	}
	return step
}

func (f Facts) reportUnreplaced(obstacle string) Decision {
	step := f.reportOpen()
	step.Result.Message += " Candor cannot replace it yet. " + obstacle
	if f.Edit.Outcome == manifest.Found {
		step.Result.Wait = f.Wait
	}
	return step
}

func (f Facts) reportWait() Decision {
	result := &Result{
		Reason: candorv1alpha1.ReasonPullRequestLimitReached, Message: f.Wait.Message, Recheck: f.PollInterval, IsProvisional: true, Wait: f.Wait,
	}
	result.KeepsSchedule = f.Record.Wait != nil && f.Wait.matches(f.Record.Wait)

	switch f.Wait.Reason {
	case candorv1alpha1.WaitBudget:
		result.Recheck = min(max(f.Wait.ResetTime.Sub(f.Now), time.Second), MaxWindow)
	case candorv1alpha1.WaitOpenLimit, candorv1alpha1.WaitPace: // IsDue notices a free place without a check, which would write the status
		result.Recheck = searchInterval
	case candorv1alpha1.WaitScan:
		result.Reason = candorv1alpha1.ReasonNoProposal
	}
	if len(WatchedTags(f.Record)) > 0 || f.hasOthers() {
		result.Recheck = min(result.Recheck, f.PollInterval)
	}
	nextSearch := lastSearchTime(f.Update, f.Now).Add(searchInterval)
	result.Recheck = min(result.Recheck, nextSearch.Sub(f.Now))
	return Decision{Action: Report, Result: result}
}

func (f Facts) reportRefusedEdit() Decision {
	if f.proposal().Chart != nil && f.Edit.Outcome == manifest.NotEditable {
		return f.report(candorv1alpha1.ReasonChartVersionNotEditable, f.Edit.Message)
	}
	return f.report(cmp.Or(reasonsByOutcome[f.Edit.Outcome], candorv1alpha1.ReasonImageNotInGit), f.Edit.Message)
}

func (f Facts) preview() Decision {
	step := f.report(candorv1alpha1.ReasonAuditOnly, fmt.Sprintf("The OperatingPolicy is in Audit mode, so Candor did not change %s. "+
		"The change is in status.pullRequest.diff. %s", fault.OneLine(f.Edit.Places[0].String(), 400), f.Disclosure.Describe()))
	step.Action = Preview
	return step
}
