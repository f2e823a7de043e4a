// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file reads the evidence in an ImageUpdate of a staging namespace.

// readWitness returns what a witness shows about u's candidate. Its update counts until all its workloads have the version.
func readWitness(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, witness *candorv1alpha1.ImageUpdate) []evidence {
	list := readRollouts(witness, func(theirs candorv1alpha1.ReleaseIdentity) likeness { return compare(u, c, theirs) })

	pr := recordOf(witness)
	for i := range witness.Status.Candidates {
		theirs := &witness.Status.Candidates[i]
		likeness := compare(u, c, IdentityOf(witness, theirs))
		if likeness == different {
			continue
		}

		if pr.Tag == theirs.Version() {
			for j := range list {
				list[j].url = cmp.Or(list[j].url, pr.URL)
			}
		}

		if update := readUpdate(u, witness, theirs); update.state != "" && rollout.AwaitsDeployment(witness, theirs.Version()) {
			update.likeness = likeness
			list = append(list, update)
		}
	}

	for i := range list {
		list[i].hasOwner = witness.Spec.Owner != ""
	}
	return list
}

// readRollouts returns what a witness's workloads have shown about the releases that compare does not find different.
func readRollouts(witness *candorv1alpha1.ImageUpdate, compare func(candorv1alpha1.ReleaseIdentity) likeness) []evidence {
	var list []evidence
	for i := range witness.Status.Rollouts {
		r := &witness.Status.Rollouts[i]
		e := evidence{
			state: candorv1alpha1.StagingRunning, likeness: compare(identityOfRollout(witness, r)),
			deployTime: r.StartTime, trial: r.Trial, hasLeft: !r.EndTime.IsZero(), isCronJob: r.Container.Kind == "CronJob",
		}

		switch {
		case r.State == candorv1alpha1.RolloutFailed:
			e.state = candorv1alpha1.StagingFailed
			e.failureTime = r.FailureTime
		case e.hasLeft && rollout.HasGoneBack(witness, r):
			e.trial = candorv1alpha1.Trial{} // the rollback is about to be recorded
		case !r.OutageTime.IsZero():
			e.state = candorv1alpha1.StagingDown
		case r.State == candorv1alpha1.RolloutStarting:
			e.isIdle = r.ContainerStartTime.IsZero() || e.isCronJob
		}
		list = append(list, e)
	}

	for i := range witness.Status.Candidates {
		c := &witness.Status.Candidates[i]
		if when, isTakenBack := rollout.FindTakingBack(witness, c); isTakenBack {
			list = append(list, evidence{state: candorv1alpha1.StagingTakenBack, likeness: compare(IdentityOf(witness, c)), failureTime: when})
		}
	}
	return slices.DeleteFunc(list, func(e evidence) bool { return e.likeness == different })
}

// readUpdate returns the evidence in a witness's update to its candidate. The state is empty if no update can end in a rollout.
func readUpdate(u, witness *candorv1alpha1.ImageUpdate, theirs *candorv1alpha1.Candidate) evidence {
	pr, version := recordOf(witness), theirs.Version()
	other := slices.IndexFunc(pr.Others, func(o candorv1alpha1.OtherPullRequest) bool { return o.Version == version && o.IsConfirmed() })
	isNext := imageupdate.IsSame(theirs, cmp.Or(witness.Status.Offer(), imageupdate.Awaited(&witness.Status)))
	isBlocked := imageupdate.ClassifyReason(conditionReason(witness)).Progress != imageupdate.Continues

	switch {
	case pr.Declines(theirs):
		return evidence{state: candorv1alpha1.StagingDeclined, url: imageupdate.DeclineFor(&pr, theirs).URL}
	case other >= 0 && setsSamePlace(u, &pr.Others[other]):
		return evidence{state: candorv1alpha1.StagingShared, url: pr.Others[other].URL}
	case pr.IsOpen() && pr.Tag == version && !pr.External && mayShare(u, witness):
		return evidence{state: candorv1alpha1.StagingMayBeShared, url: pr.URL}
	case imageupdate.PinnedTag(&witness.Status) == version:
		return evidence{state: candorv1alpha1.StagingPending, url: pr.URL}
	case other >= 0:
		return evidence{state: candorv1alpha1.StagingPending, url: pr.Others[other].URL}
	case imageupdate.EffectOf(imageupdate.StagingStateOf(theirs)) == imageupdate.Refuses: // staging follows another environment in turn
		return evidence{state: theirs.StagingResult.State, url: theirs.StagingResult.URL}
	case isNext && !isBlocked:
		return evidence{state: candorv1alpha1.StagingPending}
	default:
		return evidence{}
	}
}

// setsSamePlace reports whether u has found the same value as staging in another tool's pull request. That can also set one for each.
func setsSamePlace(u *candorv1alpha1.ImageUpdate, theirs *candorv1alpha1.OtherPullRequest) bool {
	return slices.ContainsFunc(recordOf(u).Others, func(own candorv1alpha1.OtherPullRequest) bool {
		return own.URL == theirs.URL && own.PlaceHash == theirs.PlaceHash
	})
}

// mayShare reports whether the witness's open pull request can edit the value that sets u's image. Only a rendering would prove that.
func mayShare(u, witness *candorv1alpha1.ImageUpdate) bool {
	return ptr.Deref(witness.Status.PullRequest.OtherEnvironments, false) || SourceHash(u) == SourceHash(witness)
}

func conditionReason(u *candorv1alpha1.ImageUpdate) string {
	return ptr.Deref(meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionPullRequest), metav1.Condition{}).Reason
}

func recordOf(u *candorv1alpha1.ImageUpdate) candorv1alpha1.PullRequestStatus {
	return ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{})
}

// Summarize returns a text that changes with all that other ImageUpdates learn from u about staging.
func Summarize(u *candorv1alpha1.ImageUpdate) string {
	pr := recordOf(u)
	facts := []any{len(u.Spec.Containers) > 0, u.Spec.Owner, pr.State, pr.Tag, pr.URL, pr.DeclinedTags, len(pr.Others), conditionReason(u)}
	if next := cmp.Or(u.Status.Offer(), imageupdate.Awaited(&u.Status)); next != nil {
		facts = append(facts, next.Version(), next.Digest, imageupdate.AwaitsStaging(next), imageupdate.IsHeldByStaging(next), imageupdate.IsRolledBack(next))
	}
	for _, r := range u.Status.Rollouts {
		facts = append(facts, r.State, r.OutageTime.IsZero(), r.EndTime.IsZero(), r.Trial.StartTime.Unix(), r.Trial.SeenTime.Unix(), r.Trial.Interrupted)
	}
	for _, end := range listEnds(u) {
		facts = append(facts, end.Unix())
	}
	return fmt.Sprint(facts...)
}
