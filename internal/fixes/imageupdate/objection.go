// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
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
	// ObjectionRejected means that the verdict speaks against the version.
	ObjectionRejected
	// ObjectionUnpublished means that the registry does not have the tag.
	ObjectionUnpublished
)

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
	case IsTradeOff(c):
		return ObjectionTradeOff
	default:
		return NoObjection
	}
}

func changesNothing(c *candorv1alpha1.Candidate) bool {
	removesNothing := c.Removed != nil && c.Removed.Total == 0
	addsNothing := c.Added == nil || c.Added.Total == 0
	return removesNothing && addsNothing
}
