// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"path"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Package staging sets a candidate's stagingResult. This file has what follows from it. Like the minimum age, staging delays the offer, but
// not a candidate's scan.

// StagingEffect is what a stagingResult does to an update. A greater one is nearer to a merge.
type StagingEffect int

// Effects of staging.
const (
	// Refuses means that the version gets no pull request.
	Refuses StagingEffect = iota - 5
	// AwaitsSign means that the update waits, although nothing shows that staging will try the version.
	AwaitsSign
	// NeedsReview means that the wait has ended without a proof.
	NeedsReview
	// AwaitsRollout means that the update waits until the version works in staging.
	AwaitsRollout
	// AwaitsProof means that the update waits for the end of a trial.
	AwaitsProof
	// Releases means that the update continues. It also applies without a stagingResult.
	Releases
)

var stagingEffects = map[candorv1alpha1.StagingState]StagingEffect{
	candorv1alpha1.StagingFailed:      Refuses,
	candorv1alpha1.StagingTakenBack:   Refuses,
	candorv1alpha1.StagingDeclined:    Refuses,
	candorv1alpha1.StagingUnknown:     AwaitsSign,
	candorv1alpha1.StagingUnproven:    NeedsReview,
	candorv1alpha1.StagingDown:        AwaitsRollout,
	candorv1alpha1.StagingPending:     AwaitsRollout,
	candorv1alpha1.StagingMayBeShared: AwaitsRollout,
	candorv1alpha1.StagingOnTrial:     AwaitsProof,
	candorv1alpha1.StagingProven:      Releases,
	candorv1alpha1.StagingShared:      Releases,
	candorv1alpha1.StagingAbsent:      Releases,
	candorv1alpha1.StagingUrgent:      Releases,
	candorv1alpha1.StagingAwaited:     Releases,
}

// EffectOf returns what a state does to an update.
func EffectOf(state candorv1alpha1.StagingState) StagingEffect { return stagingEffects[state] }

// IsWait reports whether an update is held back, and staging can still release it.
func (e StagingEffect) IsWait() bool {
	return e == AwaitsSign || e == AwaitsRollout || e == AwaitsProof
}

// StagingStateOf returns an empty string if no fixes.after applies to c. c can be nil.
func StagingStateOf(c *candorv1alpha1.Candidate) candorv1alpha1.StagingState {
	if c == nil || c.StagingResult == nil {
		return ""
	}
	return c.StagingResult.State
}

func effectOfStaging(c *candorv1alpha1.Candidate) StagingEffect {
	return EffectOf(StagingStateOf(c))
}

// IsHeldByStaging reports whether c must get no new pull request, for now or for good. c can be nil.
func IsHeldByStaging(c *candorv1alpha1.Candidate) bool {
	return effectOfStaging(c).IsWait() || effectOfStaging(c) == Refuses
}

// AwaitsStaging reports whether c is held back, and staging can still release it. c can be nil.
func AwaitsStaging(c *candorv1alpha1.Candidate) bool {
	return effectOfStaging(c).IsWait()
}

// lacksStaging omits a refusal that is a graver doubt already.
func lacksStaging(c *candorv1alpha1.Candidate) bool {
	return effectOfStaging(c) == NeedsReview || (effectOfStaging(c) == Refuses && !HasBadRollout(c))
}

// reviewTimeOf returns the time when c needs a review instead of a proof, or zero.
func reviewTimeOf(c *candorv1alpha1.Candidate) time.Time {
	if c.StagingResult == nil {
		return time.Time{}
	}
	return c.StagingResult.ReviewTime.Time
}

// outrunsInStaging reports whether staging has proven c, and has not released the other candidate.
func outrunsInStaging(c, other *candorv1alpha1.Candidate) bool {
	return StagingStateOf(c) == candorv1alpha1.StagingProven && effectOfStaging(other) != Releases
}

// FindMissingTag returns the tag that staging runs, if it is an update within the scope that the search has not found. Otherwise, it
// returns an empty string.
func FindMissingTag(u *candorv1alpha1.ImageUpdate, running string, scope candorv1alpha1.UpdateScope) string {
	// With a later candidate, the search may only have had no room for the tag.
	isFound := slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return c.Tag == running || (IsNewerTag(c.Tag, running) && !c.BeyondScope)
	})
	if isFound || KindOf(u) != candorv1alpha1.SearchTags || len(NewerTags(u.Spec.Image, []string{running}, scope)) == 0 {
		return ""
	}
	return running
}

func adviseCopy(u *candorv1alpha1.ImageUpdate, tag string) *candorv1alpha1.Advice {
	return newAdvice(candorv1alpha1.AdviceCopyTag, "Copy the tag %s to %s with all its platforms, so that it keeps its digest. "+
		"Staging runs that tag, but the last search did not find it here.", tag, path.Join(u.Spec.Image.Registry, u.Spec.Image.Repository))
}
