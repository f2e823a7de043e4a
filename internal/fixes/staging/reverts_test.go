// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

func TestOnlyAnEarlierVersionInGitIsARevert(t *testing.T) {
	for inGit, want := range map[manifest.Image]bool{
		{Tag: "1.0.5"}:                      false,
		{Tag: "1.0.5", Digest: "sha256:b"}:  false,
		{Tag: "1.0.5", Digest: "sha256:a"}:  true,
		{Digest: "sha256:a"}:                true,
		{Tag: "1.0.0"}:                      true,
		{Tag: "0.9.12", Digest: "sha256:a"}: true,
		{Tag: "1.0.10"}:                     false,
		{Tag: "${TAG}"}:                     false,
		{}:                                  false,
	} {
		NewWithT(t).Expect(IsReverted(manifest.Image{Tag: "1.0.5", Digest: "sha256:b"}, []manifest.Image{inGit})).To(Equal(want), "%v", inGit)
	}
}

func TestEachWorkloadThatHasReachedTheVersionIsCheckedForARevert(t *testing.T) {
	image := func(tag, digest string) candorv1alpha1.Artifact {
		return candorv1alpha1.Artifact{Repository: "shop/web", Tag: tag, Digest: digest}
	}
	u, c := &candorv1alpha1.ImageUpdate{}, &candorv1alpha1.Candidate{Tag: "1.0.5", Digest: "sha256:b"}
	u.Spec.Owner, u.Spec.Image = "shop", image("1.0.0", "sha256:a")

	surveys := map[string]*rollout.Survey{"own": rollout.NewSurvey(time.Time{}, "team", "shop"), "other": rollout.NewSurvey(time.Time{}, "team", "bank")}
	for name, running := range map[string]candorv1alpha1.Artifact{
		"behind": u.Spec.Image, "proven": image("1.0.5", "sha256:b"), "untagged": image("", "sha256:b"), "ahead": image("1.0.6", "sha256:c"),
	} {
		for _, survey := range surveys {
			survey.AddImage(running, candorv1alpha1.AffectedContainer{Name: name})
		}
	}
	witness := u.DeepCopy()
	witness.Namespace = "own"
	witness.Status.Rollouts = []candorv1alpha1.Rollout{{Container: candorv1alpha1.AffectedContainer{Name: "asleep"}, Tag: "1.0.5", Digest: "sha256:b"}}

	var names []string
	for _, user := range (Facts{Surveys: surveys, Witnesses: []*candorv1alpha1.ImageUpdate{witness}}).ListUsers(u, c) {
		names = append(names, user.Namespace+"/"+user.Container.Name)
		NewWithT(t).Expect(user.Proven).To(Equal(manifest.Image{Tag: "1.0.5", Digest: "sha256:b"}), user.Container.Name)
	}
	NewWithT(t).Expect(names).To(ConsistOf("own/proven", "own/untagged", "own/ahead", "own/asleep"))
}
