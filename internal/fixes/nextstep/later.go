// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// describeLater returns the value of Step.Later.
func describeLater(u *candorv1alpha1.ImageUpdate, step Step) string {
	u = imageupdate.WithLinkedOffer(u)
	switch {
	case imageupdate.IsManagedByOLM(u): // only the catalog's versions can be installed
		return ""
	case u.Status.Offer() != nil, step.advice == candorv1alpha1.AdviceChangeResource:
		return imageupdate.DescribeLaterRelease(u)
	default:
		return ""
	}
}

// LaterVersionWithout is like VersionWithout for the release that Step.Later names.
func (u *Update) LaterVersionWithout(id string) string {
	if u == nil || u.Later == "" {
		return ""
	}

	later := imageupdate.LaterRelease(imageupdate.WithLinkedOffer(u.Resource))
	if removals, _ := imageupdate.RemovalsOf(later); !removals.Has(id) {
		return ""
	}
	return later.Version()
}

// OfLaterRelease returns the step for a vulnerability for which LaterVersionWithout returns a version.
func OfLaterRelease(u *candorv1alpha1.ImageUpdate) Step {
	later := imageupdate.LaterRelease(imageupdate.WithLinkedOffer(u))
	return stepOfAdvice(imageupdate.AdviseLaterRelease(u, later, ""))
}
