// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyThePlatformsOfTheNodesAreRequired(t *testing.T) {
	g := NewWithT(t)
	nodes, err := ParsePlatforms("linux/arm64, windows/amd64", "linux/amd64")
	g.Expect(err).NotTo(HaveOccurred())
	for _, test := range []struct{ running, offered, missing string }{
		{"linux/amd64 linux/mips64le", "linux/amd64 linux/riscv64", ""},
		{"linux/amd64 linux/arm64 linux/s390x", "linux/amd64", "linux/arm64"},
		{"linux/amd64 windows/amd64", "linux/amd64", "windows/amd64"},
		{"linux/s390x", "linux/amd64", "linux/s390x"},
	} {
		image := ImagePlatforms{sets.New(strings.Fields(test.running)...), sets.New(strings.Fields(test.offered)...)}
		c := nodes.Check(candorv1alpha1.Candidate{}, []ImagePlatforms{image})
		g.Expect(c.MissingPlatforms).To(Equal(test.missing))
		isRejected := c.Verdict == candorv1alpha1.VerdictRejected
		g.Expect(isRejected).To(Equal(test.missing != ""))
	}
	for _, invalid := range []string{"amd64", "linux/x86_64", "linux/arm/v7"} {
		g.Expect(ParsePlatforms(invalid, "linux/amd64")).Error().To(MatchError(ContainSubstring("such as linux/arm64")))
	}
}

func TestAVerdictForOtherPlatformsExpires(t *testing.T) {
	nodes, better := Platforms{"linux/amd64"}, candorv1alpha1.Candidate{Verdict: candorv1alpha1.VerdictBetter}
	candidates := []candorv1alpha1.Candidate{
		Platforms{"linux/mips64le"}.Check(better, []ImagePlatforms{{Running: sets.New("linux/mips64le")}}),
		Platforms{"linux/arm64"}.Check(better, nil),
		better,
		nodes.Check(better, []ImagePlatforms{{Running: sets.New("linux/amd64")}}),
	}
	kept := slices.Clone(candidates[2:])
	nodes.Expire(candidates)
	NewWithT(t).Expect(candidates[:2]).To(HaveEach(And(HaveField("Verdict", BeEmpty()), HaveField("MissingPlatforms", ""))))
	NewWithT(t).Expect(candidates[2:]).To(Equal(kept))
}
