// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file has staging's side: what a witness does for the ImageUpdates that follow it.

// retention is how long a witness outlasts its trial, so that a later revert or crash still reaches the other environments.
const retention = 14 * 24 * time.Hour

// Mark sets the stagingResult of an update that waits for no staging. isAwaited reports whether another environment waits for a candidate.
func Mark(witness *candorv1alpha1.ImageUpdate, isAwaited func(*candorv1alpha1.Candidate) bool) {
	for _, c := range listCandidates(witness) {
		c.StagingResult = nil
		if imageupdate.IsSame(c, witness.Status.Offer()) && isAwaited(c) {
			c.StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingAwaited}
		}
	}
}

// Awaits reports whether u waits until staging has taken the witness's candidate.
func Awaits(u, witness *candorv1alpha1.ImageUpdate, theirs *candorv1alpha1.Candidate) bool {
	return mayFollow(u, witness) && slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return c.Verdict.IsGain() && imageupdate.AwaitsStaging(&c) && compare(u, &c, IdentityOf(witness, theirs)) != different
	})
}

// mayFollow reports whether u still needs an update, and would take the witness for its own staging.
func mayFollow(u, witness *candorv1alpha1.ImageUpdate) bool {
	return len(u.Spec.Containers) > 0 && isOwn(u.Spec.Owner, witness.Spec.Owner)
}

// RenewalFor returns when a witness must renew its trials. A named cluster cannot see who waits for it, so it goes by the hours of its own
// policy. after can be nil.
func RenewalFor(
	witness *candorv1alpha1.ImageUpdate, followers []*candorv1alpha1.ImageUpdate, after *candorv1alpha1.Staging,
) rollout.Renewal {
	renewal := rollout.Renewal{IsAwaited: IsCited(witness, followers)}
	for _, u := range followers {
		if cites(u, witness) {
			renewal.Ends = append(renewal.Ends, listEnds(u)...)
		}
	}

	outcomes := recordOf(witness).Outcomes
	if len(outcomes) == 0 {
		return renewal
	}

	// A cluster that waits for another is probably production, so its trials need no more than its own hours.
	isLast := after != nil && len(after.Clusters) > 0 && !ListsCluster(after, outcomes[0].Cluster)
	for _, r := range witness.Status.Rollouts {
		end := r.Trial.StartTime.Add(LengthOf(after))
		renewal.Ends = append(renewal.Ends, end)
		renewal.IsAwaited = renewal.IsAwaited || !isLast || r.Trial.SeenTime.Time.Before(end)
	}
	return renewal
}

// IsCited reports whether one of the followers depends on a rollout of the witness.
func IsCited(witness *candorv1alpha1.ImageUpdate, followers []*candorv1alpha1.ImageUpdate) bool {
	return slices.ContainsFunc(followers, func(u *candorv1alpha1.ImageUpdate) bool { return cites(u, witness) })
}

func cites(u, witness *candorv1alpha1.ImageUpdate) bool {
	return mayFollow(u, witness) && slices.ContainsFunc(listCandidates(u), func(c *candorv1alpha1.Candidate) bool {
		return len(readRollouts(witness, func(theirs candorv1alpha1.ReleaseIdentity) likeness { return compare(u, c, theirs) })) > 0
	})
}

// listEnds returns the earliest ends of the trials that u waits for.
func listEnds(u *candorv1alpha1.ImageUpdate) []time.Time {
	var ends []time.Time
	for _, c := range listCandidates(u) {
		if end := resultOf(c).Time; !end.IsZero() {
			ends = append(ends, end.Time)
		}
	}
	return ends
}

// MayOweOutcome reports whether a witness that has been obsolete for some time may still have to correct a merged pull request. after can
// be nil.
func MayOweOutcome(witness *candorv1alpha1.ImageUpdate, obsoleteFor time.Duration, after *candorv1alpha1.Staging) bool {
	// A failure ends a week after its workload, and the other clusters must learn that.
	isEnding := slices.ContainsFunc(witness.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return !r.DeletionTime.IsZero() })
	return len(recordOf(witness).Outcomes) > 0 && (obsoleteFor < LengthOf(after)+retention || isEnding)
}
