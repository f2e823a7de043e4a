// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Package staging sets a candidate's stagingResult. This file has what follows from it. Like the minimum age, staging delays the offer, but
// not a candidate's scan.

// stagingEffect is what a stagingResult does to an update. A greater one is nearer to a merge.
type stagingEffect int

const (
	// isRefused means that the version gets no pull request.
	isRefused stagingEffect = iota - 5
	// awaitsSign means that the update waits, although nothing shows that staging will try the version.
	awaitsSign
	// needsReview means that the wait has ended without a proof.
	needsReview
	// awaitsRollout means that the update waits until the version works in staging.
	awaitsRollout
	// awaitsProof means that the update waits for the end of a trial.
	awaitsProof
	// continues also applies without a stagingResult.
	continues
)

var stagingEffects = map[candorv1alpha1.StagingState]stagingEffect{
	candorv1alpha1.StagingFailed:      isRefused,
	candorv1alpha1.StagingTakenBack:   isRefused,
	candorv1alpha1.StagingDeclined:    isRefused,
	candorv1alpha1.StagingUnknown:     awaitsSign,
	candorv1alpha1.StagingUnproven:    needsReview,
	candorv1alpha1.StagingDown:        awaitsRollout,
	candorv1alpha1.StagingPending:     awaitsRollout,
	candorv1alpha1.StagingMayBeShared: awaitsRollout,
	candorv1alpha1.StagingOnTrial:     awaitsProof,
	candorv1alpha1.StagingProven:      continues,
	candorv1alpha1.StagingShared:      continues,
	candorv1alpha1.StagingAbsent:      continues,
	candorv1alpha1.StagingUrgent:      continues,
	candorv1alpha1.StagingAwaited:     continues,
}

// StagingStateOf returns an empty string if no fixes.after applies to c. c can be nil.
func StagingStateOf(c *candorv1alpha1.Candidate) candorv1alpha1.StagingState {
	if c == nil || c.StagingResult == nil {
		return ""
	}
	return c.StagingResult.State
}

func effectOfStaging(c *candorv1alpha1.Candidate) stagingEffect {
	return stagingEffects[StagingStateOf(c)]
}

// IsHeldByStaging reports whether c must get no new pull request, for now or for good. c can be nil.
func IsHeldByStaging(c *candorv1alpha1.Candidate) bool {
	return effectOfStaging(c) != continues && effectOfStaging(c) != needsReview
}

// AwaitsStaging reports whether c is held back, and staging can still release it. c can be nil.
func AwaitsStaging(c *candorv1alpha1.Candidate) bool {
	return IsHeldByStaging(c) && effectOfStaging(c) != isRefused
}

func lacksStaging(c *candorv1alpha1.Candidate) bool {
	return effectOfStaging(c) == needsReview || StagingStateOf(c) == candorv1alpha1.StagingDeclined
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
	return StagingStateOf(c) == candorv1alpha1.StagingProven && effectOfStaging(other) != continues
}
