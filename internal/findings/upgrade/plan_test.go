// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// newEntries returns one entry for each fixed version. The IDs are A, B and so on.
func newEntries(purlType, name, installed string, fixed ...string) []findings.Entry {
	entries := make([]findings.Entry, len(fixed))
	for i := range fixed {
		entries[i] = findings.Entry{
			Rank: findings.High, ID: string(rune('A' + i)), Package: name, Installed: installed, Fixed: fixed[i],
			Ecosystem: findings.EcosystemOf("pkg:" + purlType + "/" + name),
		}
	}
	return entries
}

func TestEachEcosystemHasItsOwnVersionOrder(t *testing.T) {
	tested := map[string]bool{}
	for _, test := range []struct{ purlType, installed, lower, target string }{
		{"apk", "1.9.16_p2-r1", "1.9.17_rc1-r9", "1.9.17-r0"},
		{"apk", "1.1.1k-r0", "1.1.1l-r9", "1.1.1l-r10"},
		{"deb", "1.1.0k-1~deb9u1", "1.1.0l-1~deb9u1", "1.1.0l-1"},
		{"deb", "5.6.0-0.2", "9.0-1", "1:1.0+really0.9-1"},
		{"deb", "2023c-5", "2024a-0+deb12u1", "2024b-0+deb12u1"},
		{"rpm", "1:1.1.1k-5.el8_5", "1:1.1.1k-9.el8_7", "1:1.1.1k-12.el8_9"},
		{"bitnami", "7.0.1-2", "7.0.9", "7.0.12"},
		{"cargo", "0.10.1", "0.10.9", "0.10.48"},
		{"composer", "v5.4.1", "5.4.20-RC1", "5.4.20"},
		{"gem", "6.0.2", "6.0.3", "6.0.3.1"},
		{"golang", "v0.0.0-20210226172049-e18ecbb05110", "0.0.0-20220906165146-f3363e06e74c", "0.7.0"},
		{"golang", "v20.10.7+incompatible", "20.10.9+incompatible", "20.10.24+incompatible"},
		{"hex", "1.6.0", "1.6.9", "1.6.14"},
		{"maven", "4.1.42.Final", "4.1.100.CR1", "4.1.100.Final"},
		{"maven", "2.9.1", "2.9.10", "2.9.10.4"},
		{"npm", "4.17.4", "4.17.21-rc.1", "4.17.21"},
		{"nuget", "4.3.0", "4.3.1", "4.3.1.2"},
		{"pub", "0.13.0", "0.13.3", "0.13.10"},
		{"pypi", "2.0rc1", "2.0", "2.0.post1"},
		{"swift", "2.41.0", "2.41.9", "2.41.10"},
	} {
		tested[test.purlType] = true
		steps := Compute(newEntries(test.purlType, "p", test.installed, test.target, test.lower)).Steps
		NewWithT(t).Expect(steps).To(ConsistOf(And(HaveField("TargetVersion", test.target), HaveField("IDs", HaveLen(2)))), "%v", test)
	}
	for e := findings.EcosystemUnknown + 1; e <= findings.EcosystemSwift; e++ {
		NewWithT(t).Expect(tested).To(HaveKey(e.String()))
	}
}

func TestFixesForSeveralReleaseLines(t *testing.T) {
	for name, test := range map[string]struct {
		entries []findings.Entry
		want    string
	}{
		"the installed line has a fix": {
			newEntries("golang", "stdlib", "v1.25.3", "1.24.14, 1.25.9, 1.26.4, 1.27.1"),
			"Upgrade stdlib from v1.25.3 to 1.25.9 to remove 1 vulnerability.",
		},
		"descending with four parts": {
			newEntries("gem", "rails", "5.2.3", "6.0.3.1, 5.2.4.3"), "Upgrade rails from 5.2.3 to 5.2.4.3 to remove 1 vulnerability.",
		},
		"the highest of the nearest fixes is still vulnerable": {
			newEntries("npm", "p", "2.6.0", "2.6.9, 3.1.0", "3.0.2"),
			"Upgrade p from 2.6.0 to 3.1.0 to remove 2 vulnerabilities, or to 2.6.9 to remove 1.",
		},
		"no fix in the installed major version": {
			newEntries("npm", "p", "2.6.0", "1.9.1, 3.0.2"), "Upgrade p from 2.6.0 to 3.0.2 to remove 1 vulnerability.",
		},
		"a listed version that the scanner still reports": {
			newEntries("npm", "p", "1.2.5", "1.2.4, 1.3.1", "1.2.9"), "Upgrade p from 1.2.5 to 1.3.1 to remove 2 vulnerabilities.",
		},
	} {
		steps := Compute(test.entries).Steps
		NewWithT(t).Expect(steps).To(HaveLen(1), name)
		NewWithT(t).Expect(Describe(steps[0].Truncate())).To(Equal(test.want), name)
	}
}

func TestVersionsThatCannotBeComparedAreShownAsTheyAre(t *testing.T) {
	g := NewWithT(t)
	for _, fixed := range []string{
		">= 3.1.0, >= 2.1.3, < 3.0.0", "~> 2.1.3", "^2.1.3", "3.1.0, =2.1.3", "[2.1.3,)", "2.1.3 || 3.0.1", "2.1.3 - 2.2.0", "2.x", "2.1.*",
		"2.1.3,", "latest", "9e1f2a3b", "1.0.0", "2.0.0", "2.1." + strings.Repeat("9", maxVersionBytes),
	} {
		steps := Compute(newEntries("npm", "p", "2.0.0", fixed, "2.0.1")).Steps
		g.Expect(steps).To(HaveExactElements(
			And(HaveField("TargetVersion", "2.0.1"), HaveField("IDs", []string{"B"})),
			And(HaveField("TargetVersion", ""), HaveField("IDs", []string{"A"}), HaveField("ReportedVersions", []string{fixed})),
		), fixed)
	}
	for _, entries := range [][]findings.Entry{
		newEntries("conda", "p", "1.0.0", "1.0.2", "1.0.1", "1.0.1"), newEntries("golang", "p", "(devel)", "1.0.2", "1.0.1", "1.0.1"),
	} {
		steps := Compute(entries).Steps
		g.Expect(steps).To(HaveLen(1))
		g.Expect(Describe(steps[0].Truncate())).To(HaveSuffix("to remove 3 vulnerabilities; the scanner reports fixes in: 1.0.1; 1.0.2."))
	}
}

func TestOnlyOSPackagesWithTheSameVersionsAndIDsShareAStep(t *testing.T) {
	g := NewWithT(t)
	plan := Compute(slices.Concat(
		newEntries("apk", "libssl3", "3.5.0-r0", "3.5.1-r0", ""), newEntries("apk", "libcrypto3", "3.5.0-r0", "3.5.1-r0", ""),
		newEntries("apk", "other-fix", "3.5.0-r0", "3.5.2-r0"), newEntries("apk", "other-id", "3.5.0-r0", "3.5.1-r0", "3.5.1-r0"),
		newEntries("npm", "a", "1.0.0", "1.0.1"), newEntries("npm", "b", "1.0.0", "1.0.1"), newEntries("npm", "b", "0.9.0", "1.0.1"),
	))
	var names []string
	for _, step := range plan.Steps {
		names = append(names, DescribePackages(step.Truncate()))
	}
	g.Expect(names).To(Equal([]string{"other-id", "a", "b", "b", "libcrypto3 and libssl3", "other-fix"}))
	g.Expect(plan.Unfixed).To(ConsistOf(And(HaveField("Packages", []string{"libcrypto3", "libssl3"}), HaveField("IDs", []string{"B"}))))
}

func TestLessUrgentEntriesAndEPSSDoNotPromoteAStep(t *testing.T) {
	many, worse := newEntries("npm", "a", "1.0.0", "1.0.1", "1.0.1", "1.0.1"), newEntries("npm", "b", "1.0.0", "1.0.1", "1.0.1")
	many[0].Rank, many[0].EPSSPercentile = findings.Critical, 99
	worse[0].Rank, worse[1].Rank = findings.Critical, findings.Critical
	NewWithT(t).Expect(Compute(slices.Concat(many, worse)).Steps[0].Packages).To(ConsistOf("b"))
}

func TestStepsAreSortedByExploitsSeverityAndCount(t *testing.T) {
	exploited, critical := newEntries("npm", "d", "1.0.0", "1.0.1"), newEntries("npm", "c", "1.0.0", "1.0.1")
	exploited[0].Rank, exploited[0].Exploit, critical[0].Rank = findings.Low, &candorv1alpha1.ExploitedVulnerability{ID: "A"}, findings.Critical
	steps := Compute(slices.Concat(
		newEntries("npm", "a", "1.0.0", "1.0.1"), newEntries("npm", "b", "1.0.0", "1.0.1", "1.0.2"), critical, exploited)).Steps
	g := NewWithT(t)
	g.Expect(steps).To(HaveLen(4))
	for i, name := range []string{"d", "c", "b", "a"} {
		g.Expect(steps[i].Packages).To(ConsistOf(name))
	}
	g.Expect(Describe(steps[0].Truncate())).To(Equal("Upgrade d from 1.0.0 to 1.0.1 to remove 1 vulnerability (1 exploited)."))
}

type triple [3]int

func (v triple) String() string { return fmt.Sprintf("%d.%d.%d", v[0], v[1], v[2]) }

func compareTriples(a, b triple) int { return slices.Compare(a[:], b[:]) }

// findBest tries every listed version that isAllowed accepts against every entry. fixes holds the versions above the installed one.
func findBest(fixes map[string][]triple, isAllowed func(triple) bool) (best string, bestIDs []string) {
	var all []triple
	for _, listed := range fixes {
		all = append(all, listed...)
	}
	slices.SortFunc(all, compareTriples)
	for _, candidate := range all {
		var ids []string
		for id, listed := range fixes {
			if compareTriples(candidate, slices.MaxFunc(listed, compareTriples)) >= 0 || slices.ContainsFunc(listed, func(v triple) bool {
				return v[0] == candidate[0] && v[1] == candidate[1] && v[2] <= candidate[2]
			}) {
				ids = append(ids, id)
			}
		}
		if isAllowed(candidate) && len(ids) > len(bestIDs) {
			slices.Sort(ids)
			best, bestIDs = candidate.String(), ids
		}
	}
	return best, bestIDs
}

func TestRandomPlansMatchAnExhaustiveSearch(t *testing.T) {
	g, alternatives := NewWithT(t), 0
	for seed := range uint64(3000) {
		random := rand.New(rand.NewPCG(seed, 0))
		next := func() triple { return triple{random.IntN(3), 8 + random.IntN(3), 7 + random.IntN(5)} }
		installed, fixes, texts := next(), map[string][]triple{}, make([]string, 1+random.IntN(8))
		for i := range texts {
			var parts []string
			for range random.IntN(5) {
				v, id := next(), string(rune('A'+i))
				if parts = append(parts, v.String()); compareTriples(v, installed) > 0 {
					fixes[id] = append(fixes[id], v)
				}
			}
			texts[i] = strings.Join(parts, ", ")
		}
		var want, got PackageUpgrade
		want.TargetVersion, want.IDs = findBest(fixes, func(triple) bool { return true })
		if !strings.HasPrefix(want.TargetVersion, fmt.Sprint(installed[0], ".")) {
			want.SameMajorVersion, want.SameMajorIDs = findBest(fixes, func(v triple) bool { return v[0] == installed[0] })
		}
		alternatives += min(len(want.SameMajorIDs), 1)

		entries := newEntries(findings.Ecosystem(1+seed%uint64(len(formats))).String(), "p", installed.String(), texts...)
		plan, listed := Compute(entries), 0
		for _, step := range plan.Steps {
			if listed += len(step.IDs); step.TargetVersion != "" {
				got.TargetVersion, got.IDs = step.TargetVersion, step.IDs
				got.SameMajorVersion, got.SameMajorIDs = step.SameMajorVersion, step.SameMajorIDs
			}
		}
		for _, group := range plan.Unfixed {
			listed += len(group.IDs)
		}
		g.Expect(got).To(Equal(want), "seed %d: %s %q", seed, installed, texts)
		g.Expect(listed).To(Equal(len(entries)), "seed %d", seed)
		random.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
		g.Expect(Compute(entries)).To(Equal(plan), "seed %d in another order", seed)
	}
	g.Expect(alternatives).To(BeNumerically(">", 100))
}

// newLargeImage returns 3,000 entries: 2,000 for the kernel headers, each with its own fix, and 10 for each of 100 libraries.
func newLargeImage() []findings.Entry {
	entries := make([]findings.Entry, 3000)
	for i := range entries {
		entries[i] = newEntries("deb", "linux-libc-dev", "6.1.0-1", fmt.Sprintf("6.1.%d-1", i+1))[0]
		if i >= 2000 {
			entries[i] = newEntries("npm", fmt.Sprint("lib-", i%100), "1.0.0", fmt.Sprintf("2.0.%d, 1.0.%d", i, i))[0]
		}
		entries[i].ID = fmt.Sprintf("CVE-2026-%05d", i)
	}
	return entries
}

func TestThousandsOfEntries(t *testing.T) {
	g, steps := NewWithT(t), Compute(newLargeImage()).Steps
	g.Expect(steps).To(HaveLen(101))
	g.Expect(Describe(steps[0].Truncate())).To(Equal("Upgrade linux-libc-dev from 6.1.0-1 to 6.1.2000-1 to remove 2000 vulnerabilities."))
	g.Expect(Describe(steps[1].Truncate())).To(Equal("Upgrade lib-0 from 1.0.0 to 1.0.2900 to remove 10 vulnerabilities."))
}

func FuzzCompute(f *testing.F) {
	for ecosystem := range formats {
		f.Add(uint8(ecosystem), "1.0", "1:2.0~rc1-1, 1.0.post1", "1!2.0a-_+., 01.0.0_p1-r")
	}
	f.Fuzz(func(t *testing.T, ecosystem uint8, installed, a, b string) {
		plan, listed := Compute(newEntries(findings.Ecosystem(int(ecosystem)%(len(formats)+1)).String(), "p", installed, a, b)), 0
		for _, step := range plan.Steps {
			listed += len(step.IDs)
			NewWithT(t).Expect(a + "," + b).To(ContainSubstring(step.TargetVersion))
		}
		for _, group := range plan.Unfixed {
			listed += len(group.IDs)
		}
		NewWithT(t).Expect(listed).To(Equal(2))
	})
}
