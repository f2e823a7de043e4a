// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestANewerReleaseInAnotherSpellingIsNamed(t *testing.T) {
	for _, test := range []tagsTest{
		{"2.1.0-alpine3.9", "", "2.1.0-alpine3.12 2.1.4-alpine3.10 2.1.4-alpine3.11 2.1.5-ubi9 2.1.6-rc1-alpine3.11 latest", "2.1.4-alpine3.11"},
		{"2.1.0-alpine3.9", "", "2.1.1-alpine3.9 2.1.2-alpine3.8", ""},
		{"2.1.0-alpine3.9", "", "2.2.0-alpine3.11 2.1.1-alpine3.9", "2.2.0-alpine3.11"},
		{"2.1.3-alpine3.9", "", "2.1.2-alpine3.11", ""},
		{"2.1.0-alpine3.9", "Minor", "2.2.0-alpine3.11 3.0.0-alpine3.11", "2.2.0-alpine3.11"},
		{"2.1.0-debian-11-r9", "", "2.1.1-debian-12-r2 2.1.1-debian-12-r10", "2.1.1-debian-12-r10"},
		{"5.2.1-15", "", "5.2.0-15 5.2.2-16", "5.2.2-16"},
		{"1.2.3-1", "", "1.2.3-2", ""},
		{"2.1.0-arm32v7", "", "2.1.1-arm64v8", ""},
		{"latest", "", "stable", ""},
		{"v0.46.6", "", "v0.46.6.0 v0.46.6.1 v0.47.0", "v0.46.6.1"},
		{"v0.9.0.1", "", "v0.9.0 v0.9.1", "v0.9.1"},
		{"v0.9.0.1", "", "v0.9 v0.9.0", ""},
		{"v18.2.0", "", "18.2.0 18.2.1 18.2.2-rc1 18.2.3-slim", "18.2.1"},
		{"v18.2.0", "", "18.2.1 v18.2.1", ""},
		{"v18.2.0", "", "18.3 18.3.0 18.3.1 18.4.0", "18.3.1"},
		{"v18.2.0", "Minor", "19.0.0 2021.11.28", "19.0.0"},
		{"v18.2.0", "Minor", "2021.11.28", ""},
		{"v2.0.0-rc1", "", "2.0.0", "2.0.0"},
		{"okd-v1.2.0", "", "1.2.2 okd-1.2.1", "okd-1.2.1"},
		{"v1.16.5-debian-s3-1.2", "", "v1.16.5-debian-s3-1.0 v1.16.6-debian-s3-1.0 v1.16.6-debian-s3-1.1", "v1.16.6-debian-s3-1.1"},
		{"v1.16.5-debian-s3-1.2", "", "v1.16.5-debian-s3-1.0 v1.16.5-debian-s3-1.1", ""},
		{"1.0.0-alpine-3.19", "", "1.0.1-alpine-3.18", ""},
		{"1-74", "Minor", "1.1-130", ""},
	} {
		variant := NewerVariant(candorv1alpha1.Artifact{Tag: test.image}, strings.Fields(test.tags), candorv1alpha1.UpdateScope(test.scope))
		NewWithT(t).Expect(variant).To(Equal(test.want), "%+v", test)
	}
}

// spelledRelease is what a publisher means by a tag.
type spelledRelease struct {
	// order holds the major, minor and patch version, the hotfix, the security release, and 0 for a pre-release or 1 for a release.
	order  [6]int
	flavor string
}

func (r spelledRelease) isPreRelease() bool { return r.order[5] == 0 }

// spell returns one of the tags that a publisher could give r.
func (r spelledRelease) spell(random *rand.Rand) string {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }

	tag := fmt.Sprintf("%s%d.%d.%d", pick("", "v"), r.order[0], r.order[1], r.order[2])
	if r.order[3] > 0 || random.IntN(6) == 0 {
		tag += fmt.Sprint(".", r.order[3])
	}
	if r.order[4] > 0 {
		tag += fmt.Sprintf(pick("-security-%02d", ".post%d"), r.order[4])
	}
	if r.isPreRelease() {
		tag += pick("-rc1", "-beta.2", ".dev3", "-SNAPSHOT")
	}
	return tag + r.flavor
}

func TestNoSpellingLeadsToADowngradeAPreReleaseOrAnotherVariant(t *testing.T) {
	g := NewWithT(t)
	flavors := []string{"", "", "-ubuntu", "-arm32v7", "-arm64v8", "-fips-slim"}
	candidates, variants := 0, 0

	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0))
		rarely := func() int { return max(random.IntN(6)-3, 0) }
		releases := map[string]spelledRelease{}
		for range 30 {
			r := spelledRelease{flavor: flavors[random.IntN(len(flavors))]}
			r.order = [6]int{1 + random.IntN(2), 9 + random.IntN(2), random.IntN(3), rarely(), rarely(), min(random.IntN(6), 1)}
			releases[r.spell(random)] = r
		}

		tags := slices.Sorted(maps.Keys(releases))
		u := runningTag(tags[random.IntN(len(tags))])
		scope := []candorv1alpha1.UpdateScope{"Patch", "Minor"}[random.IntN(2)]
		isUpdate := func(tag string) bool {
			running, r := releases[u.Spec.Image.Tag], releases[tag]
			return r.flavor == running.flavor && !r.isPreRelease() && slices.Compare(r.order[:], running.order[:]) > 0
		}

		found := slices.Concat(NewerTags(u.Spec.Image, tags, scope), LaterTags(u, tags, scope))
		candidates += len(found)
		if variant := NewerVariant(u.Spec.Image, tags, scope); variant != "" {
			found = append(found, variant)
			variants++
		}

		for _, tag := range found {
			g.Expect(isUpdate(tag)).To(BeTrue(), "seed %d: %s for %s", seed, tag, u.Spec.Image.Tag)
		}
		hasFound := len(found) > 0
		g.Expect(hasFound).To(Equal(slices.ContainsFunc(tags, isUpdate)), "seed %d: %s among %s", seed, u.Spec.Image.Tag, tags)
	}
	g.Expect(min(candidates, variants)).To(BeNumerically(">", 300))
}

func TestTheAdviceNamesATagInAnotherSpelling(t *testing.T) {
	const later = "candidates: [{tag: 1.2.0, beyondScope: true}], "
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) string { return adviseAfterSearch(u).Message }, []example{
		{HavePrefix("Try the newer tag v1.0.1. It is spelled differently"), "registryCheck: {variantTag: v1.0.1}"},
		{HavePrefix("Read the release notes of the major update v2.0.0"), "registryCheck: {variantTag: v2.0.0}"},
		{MatchRegexp("^Try the tag 1.2.0.* 1.0.0.1 is a smaller step"), later + "registryCheck: {variantTag: 1.0.0.1}"},
		{Not(ContainSubstring("v1.3.0")), later + "registryCheck: {variantTag: v1.3.0}"},
	})
}
