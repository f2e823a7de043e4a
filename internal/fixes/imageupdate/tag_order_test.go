// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// runningTag returns an ImageUpdate with unscanned candidates. Each digest equals its tag.
func runningTag(tag string, candidates ...string) *candorv1alpha1.ImageUpdate {
	u := &candorv1alpha1.ImageUpdate{}
	u.Spec.Policy = "team"
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "shop/web", Tag: tag, Digest: tag}
	for _, candidate := range candidates {
		u.Status.Candidates = append(u.Status.Candidates, candorv1alpha1.Candidate{Tag: candidate, Digest: candidate})
	}
	return u
}

func TestEachNewerReleaseIsACandidateOrLiesBeyondTheScope(t *testing.T) {
	const releases = "1.25.2 1.25.3 1.25.4 1.26.0 1.26.2 1.27.2 1.29.0 1.29.1"
	for _, test := range []struct {
		running, tags string
		scope         candorv1alpha1.UpdateScope
		within, later string
	}{
		{"1.25.2", releases, "Patch", "1.25.4 1.25.3", "1.26.2 1.29.1"},
		{"1.25.2", releases, "Minor", "1.25.4 1.26.2 1.29.1 1.29.0 1.27.2 1.26.0 1.25.3", ""},
		{"1.25.4", releases + " 2.3.0", "Patch", "", "1.26.2 1.29.1 2.3.0"},
		{"1.27.2", releases, "Minor", "1.29.1 1.29.0", ""},
		{"v0.16.0", "v0.17.0 v0.17.1 v1.0.0", "", "", "v0.17.1 v1.0.0"},
		{"4.17.1", "5.0.6 5.2.0 6.0.0 7.0.1 8.0.0-rc1 9.0.0-alpine", "Minor", "", "5.2.0 7.0.1"},
		{"2025.11.1", "2026.02.0", "Minor", "", "2026.02.0"},
		{"1-74", "1-80 2-3", "Minor", "1-80", "2-3"},
		{"latest", releases, "Minor", "", ""},
	} {
		g := NewWithT(t)
		u := runningTag(test.running)
		g.Expect(strings.Join(NewerTags(u.Spec.Image, strings.Fields(test.tags), test.scope), " ")).To(Equal(test.within), "%v", test)
		g.Expect(strings.Join(LaterTags(u, strings.Fields(test.tags), test.scope), " ")).To(Equal(test.later), "%v", test)
	}
}

func TestAStrayOldTagIsNotNamedAndHidesNoRelease(t *testing.T) {
	g := NewWithT(t)
	u := runningTag("1.0.0", "2021.12.16")
	u.Status.Candidates[0].BuildDates = &candorv1alpha1.BuildDates{CandidateTime: metav1.Unix(1.6e9, 0), RunningTime: metav1.Unix(1.7e9, 0)}
	ApplyScope(u, "Minor")

	g.Expect(LaterRelease(u)).To(BeNil())
	g.Expect(LaterTags(u, []string{"2.0.0", "3.0.0", "4.0.0", "2021.12.16"}, "Minor")).To(HaveExactElements("2.0.0", "2021.12.16", "4.0.0"))
}

func TestATagWithACommitBeforeItsNumbersIsABuild(t *testing.T) {
	for _, tag := range []string{"master-b6eac6c3-20260820.0955", "master-6beac6c3-20260820.0955", "b6eac6c3-20260820.0955"} {
		NewWithT(t).Expect(NamesOneBuild(runningTag(tag).Spec.Image)).To(BeTrue(), tag)
	}
}
