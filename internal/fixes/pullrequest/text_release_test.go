// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

func TestADescriptionStatesTheSizeAndTheSourceOfAnUpdate(t *testing.T) {
	g := NewWithT(t)
	d := Description{Update: newFacts("").Update}
	offer := d.Update.Status.Proposal
	offer.Source = "https://example.com/a>@team"
	g.Expect(Body(d)).To(And(ContainSubstring("Update type: patch"), Not(MatchRegexp("Source|skips|major|old tag"))))

	offer.Source = "https://github.com/chainguard-images/images"
	g.Expect(Body(d)).NotTo(ContainSubstring("chainguard"), "the source of the base image")

	d.Update.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "3.0.0", BeyondScope: true}}
	g.Expect(Body(d)).To(ContainSubstring("later release `3.0.0`"))

	offer.Tag = "1.4.0"
	offer.StatesOwnVersion = true
	g.Expect(Body(d)).To(ContainSubstring("<https://github.com/chainguard-images/images>"))

	offer.StatesOwnVersion = false
	offer.Source = "https://github.com/shop/web"
	d.Edit.Siblings = []manifest.Image{{Repository: "shop/worker", Tag: "1.0.0"}}
	g.Expect(Body(d)).To(And(
		ContainSubstring("Update type: minor"), ContainSubstring("(https://github.com/shop/web/releases)"),
		ContainSubstring("`web` between 1.0 and 1.4"), MatchRegexp("(?s)keep the old tag.*shop/worker:1.0.0"),
	))

	offer.Tag = "2.0.2"
	offer.Chart = &candorv1alpha1.ChartUpdate{
		Name: "store", CurrentVersion: "0.32.0", Version: "0.33.0", Images: imageupdate.Changes(d.Update.Spec.Image, *offer),
	}
	g.Expect(Body(d)).To(And(ContainSubstring("Update type: major"), ContainSubstring("major update of `web`"), Not(ContainSubstring("draft"))))
}
