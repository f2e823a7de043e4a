// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/golden"
)

func systemEntry(id, name, fixed string) findings.Entry {
	return findings.Entry{ID: id, Rank: findings.High, Package: name, Installed: "1.0-1", Fixed: fixed, Ecosystem: findings.EcosystemDeb}
}

func libraryEntry(id, name, files string) findings.Entry {
	return findings.Entry{
		ID: id, Rank: findings.Critical, Package: name, Installed: "7.0.3", Fixed: "7.0.5, 6.0.6", Ecosystem: findings.EcosystemNPM,
		Part: findings.PartApplication, File: files,
	}
}

func expectShortAdvice(g *WithT, advice *candorv1alpha1.Advice) {
	g.Expect(strings.Count(advice.Message, ". ")).To(BeNumerically("<", 3), "more than three sentences: %s", advice.Message)
}

func TestAdviceWithoutAnOfferNamesWhatTheImageNeeds(t *testing.T) {
	ssl, unfixed := systemEntry("CVE-1", "libssl3", "1.0-2"), systemEntry("CVE-2", "zlib1g", "")
	spawn := libraryEntry("CVE-3", "cross-spawn", "usr/lib/npm/cross-spawn/package.json")
	uncomparable := findings.Entry{ID: "CVE-4", Package: "rack", Installed: "2.0.7", Fixed: "~> 2.1.3"}
	needs := func(entries ...findings.Entry) *Needs { return &Needs{Entries: entries} }
	atEndOfLife := func(entries ...findings.Entry) *Needs { return &Needs{Entries: entries, EndOfLifeOS: "debian 10.13"} }
	olm := func(s Subscription) *Owner {
		return &Owner{Name: "till.v1.0.0", Namespace: "till", IsOLM: true, Subscription: &s}
	}
	for name, test := range map[string]struct {
		situation Situation
		check     candorv1alpha1.RegistryCheck
	}{
		"a system package":         {situation: Situation{Needs: needs(ssl, unfixed), IsSearched: true}},
		"a library":                {situation: Situation{Needs: needs(spawn), IsSearched: true}},
		"a library without a file": {situation: Situation{Needs: needs(libraryEntry("CVE-3", "ws", ""), uncomparable), IsSearched: true}},
		"many packages": {situation: Situation{IsSearched: true, Needs: needs(
			libraryEntry("CVE-3", "a", "app/a, usr/a"), libraryEntry("CVE-4", "b", "bin/tool"), libraryEntry("CVE-5", "c", "bin/tool"),
			ssl, systemEntry("CVE-1", "openssl", "1.0-2"),
		)}},
		"two copies of a library": {situation: Situation{IsSearched: true, Needs: needs(spawn, findings.Entry{
			ID: "CVE-3", Package: "cross-spawn", Installed: "6.0.5", Fixed: "6.0.6", Ecosystem: findings.EcosystemNPM, File: "app/spawn.json",
		})}},
		"no fix":                       {situation: Situation{Needs: needs(unfixed), IsSearched: true}},
		"the end of life":              {situation: Situation{Needs: atEndOfLife(unfixed), IsSearched: true}},
		"the end of life and upgrades": {situation: Situation{Needs: atEndOfLife(ssl, spawn), IsSearched: true}},
		"a failed search":              {situation: Situation{Needs: needs(ssl)}, check: candorv1alpha1.RegistryCheck{VariantTag: "1-alpine3.21"}},
		"a newer variant":              {Situation{Needs: needs(ssl), IsSearched: true}, candorv1alpha1.RegistryCheck{VariantTag: "1-alpine3.21"}},
		"a cache":                      {Situation{Needs: needs(ssl), IsSearched: true}, candorv1alpha1.RegistryCheck{PartialList: true}},
		"a chart":                      {Situation{Needs: needs(ssl), IsSearched: true}, candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart}},
		"an operator":                  {situation: Situation{Needs: atEndOfLife(spawn), Owner: &Owner{Kind: "Store", Name: "main"}}},
		"OLM":                          {situation: Situation{Needs: needs(ssl), Owner: olm(Subscription{Name: "till", IsLatest: true})}},
		"an InstallPlan": {situation: Situation{
			Needs: needs(ssl), Owner: olm(Subscription{Name: "till", InstallPlan: "install-x", Installs: []string{"till.v1.0.1"}}),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g, u := NewWithT(t), runningTag("1.0.0")
			u.Status.RegistryCheck = &test.check
			advice := AdviseWithoutOffer(u, test.situation)
			g.Expect(fmt.Sprintf("%s: %s\nneeds: %s", advice.Action, advice.Message, advice.Needs)).To(golden.Message(t))
			expectShortAdvice(g, advice)

			u.Status.Advice, test.situation.Needs = advice, nil
			g.Expect(AdviseWithoutOffer(u, test.situation)).To(Equal(advice), "during a rescan")
		})
	}
}

func TestARebuildIsTheAdviceUnlessACandidateShowsAnotherStep(t *testing.T) {
	const rejected, later = "candidates: [{verdict: Rejected, companions: [{}], ", "{tag: 1.1.0, beyondScope: true, "
	rebuild := Equal("Rebuild the image with zlib 1.0-2.")
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) string { return adviseAfterSearch(u).Message }, []example{
		{ContainSubstring("together with worker"), hasWorker + rejected + "}]"},
		{rebuild, hasWorker + rejected + "removed: {}}]"},
		{rebuild, rejected + "}]"},
		{rebuild, "candidates: [{tag: 1.0.1}, " + later + "}]"},
		{rebuild, "candidates: [" + later + builtLongAgo + "verdict: Rejected}]"},
		{rebuild, "candidates: [{adviceOnly: true, verdict: Unknown}]"},
		{ContainSubstring("later release is refused"), "candidates: [" + later + "reason: Unavailable, message: is refused}]"},
		{ContainSubstring("could not compare"), "candidates: [" + later + "verdict: Unknown}]"},
		{ContainSubstring("new CRDs"), hasCRDs + "candidates: [" + later + "}]"},
	})
}

func TestTheAdviceSaysWhyANewerTagCanHaveBeenMissed(t *testing.T) {
	const cache, later = "registryCheck: {partialList: true", "}, candidates: [{tag: 1.1.0, beyondScope: true, "
	mirrors, unordered := ContainSubstring("--registry-mirrors"), ContainSubstring("can order only tags that are versions")

	for _, test := range []struct {
		tag, status string
		want        OmegaMatcher
	}{
		{"nightly-b1742", "", unordered},
		{"77c0de1", "", unordered},
		{"", "", unordered},
		{"1.0.0", cache + "}", mirrors},
		{"1.0.0", cache + ", variantTag: 1.0.1-slim}", And(mirrors, ContainSubstring("1.0.1-slim"))},
		{"1.0.0", cache + later + "}]", And(mirrors, ContainSubstring("Try the tag 1.1.0"))},
		{"1.0.0", cache + later + "reason: Unavailable, message: is refused.}]", And(mirrors, ContainSubstring("is refused"))},
	} {
		u := updateWith(test.status)
		u.Spec.Image.Tag = test.tag
		NewWithT(t).Expect(adviseAfterSearch(u).Message).To(test.want, "%s %s", test.tag, test.status)
	}
}

func TestNoTagIsNewerThanLatest(t *testing.T) {
	NewWithT(t).Expect(adviseAfterSearch(runningTag("latest")).Message).To(Equal("Rebuild the image with zlib 1.0-2."))
}

func TestWithoutAFixedPackageAnUnscannedTagIsNotWorthTrying(t *testing.T) {
	const later = "candidates: [{tag: 2.0.0, beyondScope: true, "
	unfixed := Situation{IsSearched: true, Needs: &Needs{Entries: []findings.Entry{systemEntry("B", "zlib", "")}}}
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) candorv1alpha1.AdviceAction {
		return AdviseWithoutOffer(u, unfixed).Action
	}, []example{
		{candorv1alpha1.AdviceAwaitFix, later + "}]"},
		{candorv1alpha1.AdviceChangeTag, later + removesOne + "}]"},
		{candorv1alpha1.AdviceChangeRelease, later + "chart: {version: v2}}]"},
	})
	NewWithT(t).Expect(AdviseWithoutOffer(updateWith(""), Situation{Needs: &Needs{}})).To(BeNil(), "the Findings are about to end")
}

func TestAPackageWithTwoInstalledVersionsIsNamedOnce(t *testing.T) {
	other := systemEntry("B", "zlib", "2.0-2")
	other.Installed = "2.0-1"
	needs := Needs{Entries: []findings.Entry{systemEntry("A", "zlib", "1.0-2"), other}}
	NewWithT(t).Expect(strings.Count(needs.String(), "zlib")).To(Equal(1))
}

func TestALaterReleaseMustPromiseMoreThanTheOffer(t *testing.T) {
	const offer, later = "proposal: {" + removesOne + "}, ", "{tag: 2.0.0, beyondScope: true, "
	checkStatuses(t, LaterRelease, []example{
		{haveTag("2.0.0"), offer + "candidates: [" + later + "verdict: Better, removed: {total: 2}}]"},
		{haveTag("2.0.0"), "candidates: [{tag: 1.1.0, beyondScope: true}, " + later + removesOne + "}]"},
		{haveTag("1.0.0"), "candidates: [{tag: 1.0.0, digest: rebuilt, beyondScope: true, chart: {}}]"},
		{BeNil(), offer + "candidates: [" + later + removesOne + "}]"},
		{BeNil(), offer + "candidates: [{chart: {}, verdict: Better, removed: {total: 2}}]"},
		{BeNil(), "candidates: [{verdict: Unknown}]"},
		{BeNil(), "candidates: [{verdict: Unknown, chart: {images: [{}]}}]"},
	})
}

func TestAnExploitWithoutAFixMustBeMitigated(t *testing.T) {
	entries := []findings.Entry{{ID: "CVE-1", Package: "zlib"}, {ID: "CVE-2", Package: "xz", Exploit: &candorv1alpha1.ExploitedVulnerability{}}}
	NewWithT(t).Expect(adviseAwaitFix(entries)).To(And(HaveField("Action", candorv1alpha1.AdviceMitigate), HaveField("Message", ContainSubstring("for xz"))))
}
