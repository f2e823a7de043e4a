// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// harmReasons lists the reasons of the steps that state the harm themselves.
var harmReasons = []string{string(candorv1alpha1.ObjectionDataLoss), string(candorv1alpha1.ObjectionImmutableField)}

// stepOfHarm is for a harmful offer if Candor opens no pull requests.
func stepOfHarm(c *candorv1alpha1.Candidate) Step {
	reason := candorv1alpha1.ObjectionImmutableField
	if imageupdate.LosesData(c) {
		reason = candorv1alpha1.ObjectionDataLoss
	}

	return newStep(NeedsPerson, string(reason), own("Review the new version before you deploy it, because it "),
		quote(imageupdate.DescribeHarms(c.Chart)), own(". "+imageupdate.AdviseOnHarm(c)))
}

// stepOfHarmfulEdit is for a harmful offer that a user must set in Git. The harm leads, because no review of a pull request follows.
func stepOfHarmfulEdit(c *candorv1alpha1.Candidate, refusal metav1.Condition) Step {
	step := stepOfHarm(c)
	step.cause = say(RoleDetail, quote(refusal.Message))
	if imageupdate.ChangesImmutableField(c) { // the refusal would repeat that field
		step.cause = say(RoleDetail, own("Candor opens no pull request for this version."))
	}
	return step
}

// listHarms returns a warning for each version that the step names and that can do harm, unless the step states that already.
func listHarms(u *candorv1alpha1.ImageUpdate, s Step) Sentences {
	switch {
	case s.Candidate == nil:
		return slices.Concat(describeHarm(s.proven), describeHarm(imageupdate.LaterRelease(u)))
	case s.State == Declined, slices.Contains(harmReasons, s.Reason), s.Reason == string(candorv1alpha1.ObjectionUnknownVersion):
		return nil
	case imageupdate.CanBeAnyVersion(u, s.Candidate) && !s.AwaitsRollout:
		return say(RoleWarning, own("Check the new image's version"), own(", because its tag can move to any version, even an older one."))
	default:
		return describeHarm(s.Candidate)
	}
}

// describeHarm returns nothing if c is nil or harmless.
func describeHarm(c *candorv1alpha1.Candidate) Sentences {
	if !imageupdate.IsHarmful(c) {
		return nil
	}
	return say(RoleWarning, own("Chart version "), quote(c.Version()+" "+imageupdate.DescribeHarms(c.Chart)), own(". "+imageupdate.AdviseOnHarm(c)))
}
