// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Objection is the reason why a version should not be merged now. A greater value is graver. The state of an ImageUpdate, its Events, the
// draft flag, comments and the next step all read this value, so a new rule that withholds a version belongs in ObjectionTo.
type Objection int

// Objections, from the mildest to the gravest.
const (
	NoObjection Objection = iota
	// ObjectionTradeOff means that a person must accept the vulnerabilities that the version adds.
	ObjectionTradeOff
	// ObjectionTooNew means that the version waits for the minimum age, until WaitsUntil.
	ObjectionTooNew
	// ObjectionNeedsCRDs means that the version must be deployed together with its CRDs.
	ObjectionNeedsCRDs
	// ObjectionOtherUpdate means that another ImageUpdate has a graver objection to the same pull request, or awaits its verdict on it.
	// Only a pull request can have this objection.
	ObjectionOtherUpdate
	// ObjectionRejected means that the verdict speaks against the version.
	ObjectionRejected
	// ObjectionUnpublished means that the registry does not have the tag.
	ObjectionUnpublished

	// ObjectionCount is greater than all objections.
	ObjectionCount
)

// ForbidsMerge reports whether a pull request must not be merged now. A person can accept a trade-off.
func (o Objection) ForbidsMerge() bool { return o > ObjectionTradeOff }

// IsRejection reports whether the version itself is harmful, so that neither time nor a further change ends the objection.
func (o Objection) IsRejection() bool { return o >= ObjectionRejected }

// ObjectionTo returns the gravest objection to one of u's candidates. c can be nil. The absence of an objection does not make c a fix,
// because it may remove nothing or lack a verdict.
func ObjectionTo(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Objection {
	switch {
	case c == nil:
		return NoObjection
	case IsUnpublished(c):
		return ObjectionUnpublished
	case IsRefused(c) && !changesNothing(c):
		return ObjectionRejected
	case NeedsNewCRDs(u, c.Tag):
		return ObjectionNeedsCRDs
	case isWaiting(c):
		return ObjectionTooNew
	case IsTradeOff(c), c == u.Status.TradeOff:
		return ObjectionTradeOff
	default:
		return NoObjection
	}
}

// ObjectionToPullRequest returns the objection to the whole pull request at url, which sets c for u's image.
func ObjectionToPullRequest(u *candorv1alpha1.ImageUpdate, url string, c *candorv1alpha1.Candidate) Objection {
	isHarmful := func(other candorv1alpha1.OtherPullRequest) bool { return other.URL == url && other.Harmful }
	if slices.ContainsFunc(listOthers(&u.Status), isHarmful) {
		return max(ObjectionTo(u, c), ObjectionOtherUpdate)
	}
	return ObjectionTo(u, c)
}

// JudgeRecorded returns the candidate that the pull request in u's status sets, and the objection to that pull request. The candidate is nil
// if u has no such version.
func JudgeRecorded(u *candorv1alpha1.ImageUpdate) (*candorv1alpha1.Candidate, Objection) {
	pr, c := u.Status.PullRequest, u.Status.Offer()
	if pr == nil {
		return c, ObjectionTo(u, c)
	}
	if pr.Tag != "" {
		c = FindVersion(u, pr.Tag)
	}
	return c, ObjectionToPullRequest(u, pr.URL, c)
}

func changesNothing(c *candorv1alpha1.Candidate) bool {
	removesNothing := c.Removed != nil && c.Removed.Total == 0
	addsNothing := c.Added == nil || c.Added.Total == 0
	return removesNothing && addsNothing
}
