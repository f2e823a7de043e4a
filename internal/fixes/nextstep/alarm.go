// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file has the words for a person who was just woken: what is broken, since when, and the way back.

const helpRollout = "Help the rollout to finish."

// DescribeAlarm returns the state of an Alarm's workload, and then the step.
func DescribeAlarm(a rollout.Alarm) Sentences {
	step := stepOfProblem(a.Update, a.Rollout).withCorrection(a.Update)
	return slices.Concat(describeWorkload(a), step.body)
}

// endPredicates has what follows the workload, before and after the version.
var endPredicates = map[rollout.End][2]string{
	rollout.EndRecovered:    {" works with ", " now, so do not revert that version."},
	rollout.EndServing:      {" has a working Pod again, but the rollout of ", " is not complete."},
	rollout.EndReplaced:     {" no longer has ", "."},
	rollout.EndReverted:     {" is about to leave ", ", which was reverted in Git."},
	rollout.EndScaledToZero: {" is scaled to zero, and still has ", "."},
	rollout.EndDeleted:      {" has failed with ", ", and was deleted."},
	rollout.EndUnknown:      {" has failed with ", ", but Candor no longer follows that rollout. If the workload still exists, check its Pods."},
}

// DescribeEnd says why an earlier alarm has ended. An alarm without a name stands for the workloads that a sink has not received by name.
func DescribeEnd(a candorv1alpha1.Alarm, end rollout.End, updates []*candorv1alpha1.ImageUpdate) Sentences {
	if a.Name == "" {
		state := "has an alarm"
		if a.Down {
			state = "is down outside staging"
		}
		return say(RoleAction, own("None of the workloads that were only counted "+state+" with "), quote(cmp.Or(a.Version, "an update")), own(" any more."))
	}

	words := endPredicates[end]
	if end == rollout.EndReplaced && a.Down {
		words[1] = ", and its outage has ended."
	}
	ending := say(RoleAction, nameWorkload(a), own(words[0]), quote(a.Version), own(words[1]))

	m, u := findMergeOf(a, updates)
	if m == nil {
		return ending
	}

	switch {
	case end == rollout.EndRecovered && m.RevertState == candorv1alpha1.PullRequestMerged:
		ending = say(RoleAction, nameWorkload(a), own(" works with "), quote(a.Version),
			own(" now, but is about to leave it, because "), linkTo(m.RevertURL), own(" was merged."))
	case end == rollout.EndRecovered && m.RevertURL != "":
		ending = slices.Concat(ending, say(RoleAction, own("Do not merge "), linkTo(m.RevertURL), own(", which would go back.")))
	}

	if rollout.FindProblem(u) == nil {
		ending = slices.Concat(ending, say(RoleAction, own("This update no longer pauses Candor's merges.")))
	}
	return ending
}

func nameWorkload(a candorv1alpha1.Alarm) Part {
	return quote(a.Kind + " " + a.Namespace + "/" + a.Name)
}

// FindCause returns the address of the pull request that sets an Alarm's version, or an empty string.
func FindCause(a rollout.Alarm) string {
	if pr := a.Update.Status.PullRequest; pr != nil && pr.Tag == a.Rollout.Version() && pr.State != candorv1alpha1.PullRequestDeclined {
		return pr.URL
	}
	return ""
}

// describeWorkload says whether the workload is down, since when, with which version, and why.
func describeWorkload(a rollout.Alarm) Sentences {
	r := a.Rollout
	workload := nameWorkload(a.Alarm)
	since := a.StartTime.UTC().Format(imageupdate.MinuteLayout)
	cause := own(", because " + rollout.DescribeCause(r.Cause) + ".")
	if r.State == candorv1alpha1.RolloutStarting {
		cause = own(", whose Pods have not become ready yet.")
	}

	switch {
	case a.Down && !r.EndTime.IsZero():
		return say(RoleWarning, workload, own(" is down since "+since+". It has left "), quote(a.Version), own(", but no Pod works yet."))
	case a.Down:
		return say(RoleWarning, workload, own(" is down since "+since+" with "), quote(a.Version), cause)
	}

	failure := say(RoleWarning, workload, own(" has failed at "+since+" with "), quote(a.Version), cause)
	switch {
	case a.Kind == "CronJob": // it has no Pods between its runs
		return failure
	case r.ScaledToZero:
		return slices.Concat(failure, say(RoleAction, own("It is scaled to zero.")))
	case a.StuckPod != "":
		return slices.Concat(failure, say(RoleAction, own("Its other Pods still serve.")))
	default:
		return slices.Concat(failure, say(RoleAction, own("Its old Pods still serve.")))
	}
}

// describeWayBack advises a revert only if that can still help.
func describeWayBack(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) Sentences {
	url := FindCause(rollout.NewAlarm(u, r))
	isMergeKnown := url != "" && isMerged(u)
	automatic := merge.FindMerge(u, r)
	revert := describeRevert(automatic)

	switch {
	case r.StuckPod != "":
		return say(RoleAction, own("Kubernetes does not replace the Pod that still has that version, so run "),
			quote("kubectl delete pod "+r.StuckPod+" -n "+u.Namespace), own("."))
	case rollout.IsReverted(u, r) && r.EndTime.IsZero():
		return say(RoleAction, own("Git has the previous version again, so check that the revert of "), linkTo(u.Status.PullRequest.URL), own(" is deployed."))
	case rollout.IsDown(r) && !r.EndTime.IsZero():
		return nil
	case revert != nil:
		return revert
	case rollout.FailsWithBothVersions(r) && url != "":
		return say(RoleAction, own("The previous version fails too, so look for the cause before you revert "), linkTo(url), own("."))
	case rollout.FailsWithBothVersions(r):
		return say(RoleAction, own("The previous version fails too, so look for the cause before you go back."))
	case automatic != nil && automatic.RevertState == "":
		return say(RoleAction, own("Look for Candor's pull request that goes back. If none opens within a minute, revert "), linkTo(automatic.URL), own("."))
	case r.State != candorv1alpha1.RolloutFailed && isMergeKnown:
		return say(RoleAction, own(helpRollout+" If the cause lasts, revert "), linkTo(url), own("."))
	case r.State != candorv1alpha1.RolloutFailed:
		return say(RoleAction, own(helpRollout+" If the cause lasts, go back to the previous version."))
	case isMergeKnown:
		return say(RoleAction, own("Revert "), linkTo(url), own(", or deploy a later release."))
	case url != "" && HasPullRequest(u): // the next check in Git can still find the merge
		return say(RoleAction, own("Go back to the previous version. Do not merge "), linkTo(url), own(", and revert it if it is merged."))
	default:
		return say(RoleAction, own("Go back to the previous version, or deploy a later release."))
	}
}

// DescribeObjection returns a predicate such as "has failed" if the step's version must not read like a recommendation, and otherwise "".
func (s Step) DescribeObjection() string {
	staging := imageupdate.StagingStateOf(s.Candidate)
	isBad := imageupdate.HasBadRollout(s.Candidate)

	switch {
	case s.Failure != nil && s.Failure.State != candorv1alpha1.RolloutFailed:
		return "is blocked"
	case s.Failure != nil:
		return "has failed"
	case s.Candidate == nil:
		return ""
	case s.State == Declined:
		return "was declined"
	case staging == candorv1alpha1.StagingFailed:
		return "has failed in staging"
	case staging == candorv1alpha1.StagingTakenBack, staging == candorv1alpha1.StagingDeclined:
		return "was declined in staging"
	case isBad && s.Candidate.RolloutResult.State == candorv1alpha1.RolloutTakenBack:
		return "was taken back elsewhere"
	case isBad && s.Candidate.RolloutResult.OtherNamespace:
		return "has failed elsewhere"
	case isBad:
		return "has failed"
	default:
		return ""
	}
}
