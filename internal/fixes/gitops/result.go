// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// Result is the PullRequest condition with which a check ends.
type Result struct {
	Reason, Message string
	// Recheck is the time until the next check. If it is zero, only a change to the inputs causes a check.
	Recheck time.Duration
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

func postpone(f *fault.Fault) Step { return Step{Action: Report, Result: ResultOf(f)} }

func (f Facts) report(reason, message string) Step {
	return Step{Action: Report, Result: &Result{Reason: reason, Message: message, Recheck: f.PollInterval}}
}

func (f Facts) reportEnded(reason, message string) Step {
	return Step{Action: Report, Result: &Result{Reason: reason, Message: message, IsProvisional: true}}
}

func (f Facts) reportRecord() Step {
	subject := "Pull request " + f.Record.URL
	switch f.Record.State {
	case candorv1alpha1.PullRequestOpen:
		return f.reportOpen()
	case candorv1alpha1.PullRequestMerged:
		return f.reportEnded(candorv1alpha1.ReasonPullRequestMerged, subject+" was merged.")
	case candorv1alpha1.PullRequestDeclined:
		return f.reportEnded(candorv1alpha1.ReasonPullRequestDeclined, subject+" was closed by a user.")
	case candorv1alpha1.PullRequestClosed:
		return f.reportEnded(candorv1alpha1.ReasonPullRequestClosed, subject+" was obsolete, so Candor closed it.")
	default:
		return Step{Action: Pause, Result: &Result{
			Reason: candorv1alpha1.ReasonNoProposal, Message: "Candor proposes no image. The Ready condition has the cause.",
		}}
	}
}

func (f Facts) reportOpen() Step {
	message := "Pull request " + f.Record.URL + " is open."
	if f.Record.LeftAlone {
		return f.report(candorv1alpha1.ReasonPullRequestLeftAlone, message+
			" Candor will not close it, because a user changed it, or it was opened for another namespace or cluster or before a restore.")
	}
	return f.report(candorv1alpha1.ReasonPullRequestOpen, message)
}

func (f Facts) reportWait() Step {
	result := &Result{
		Reason: candorv1alpha1.ReasonPullRequestLimitReached, Message: f.Wait.Message, Recheck: f.PollInterval, IsProvisional: true, Wait: f.Wait,
	}
	switch f.Wait.Reason {
	case candorv1alpha1.WaitBudget:
		result.Recheck = min(max(f.Wait.ResetTime.Sub(f.Now), time.Second), MaxWindow)
	case candorv1alpha1.WaitScan:
		result.Reason = candorv1alpha1.ReasonNoProposal
	}
	return Step{Action: Report, Result: result}
}

func (f Facts) reportDeclined(version string) Step {
	return f.reportEnded(candorv1alpha1.ReasonPullRequestDeclined,
		fmt.Sprintf("A user closed the pull request for %s. Candor does not propose this version again.", version))
}

func (f Facts) reportRefusedEdit() Step {
	if f.proposal().Chart != nil && f.Edit.Outcome == manifest.NotEditable {
		return f.report(candorv1alpha1.ReasonChartVersionNotEditable, f.Edit.Message)
	}
	return f.report(Reason(f.Edit.Outcome), f.Edit.Message)
}

func (f Facts) preview() Step {
	step := f.report(candorv1alpha1.ReasonAuditOnly, fmt.Sprintf("The OperatingPolicy is in Audit mode, so Candor did not change %s. "+
		"The change is in status.pullRequest.diff.", fault.OneLine(f.Edit.Places[0].String(), 400)))
	step.Action = Preview
	return step
}
