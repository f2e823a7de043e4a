// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestTheIndexOmitsNoRuleThatMatches(t *testing.T) {
	f, long := newFinding(), findings.Entry{ID: strings.Repeat("policy/", 40)}
	f.Spec.Replaces = []candorv1alpha1.WorkloadReference{{Kind: "Deployment", Name: "former"}}
	f.Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{{ID: zlib.ID, FormerID: "GHSA-2222-3333-4444"}}
	entries := []findings.Entry{openssl, zlib, check, long}
	ids := []string{" cve-2026-1", "2026-0003", "ghsa-2222-3333-4444", "AVD-KSV-0014", long.ID, findings.TruncateEntry(long).ID, "CVE-2019-9"}
	fingerprints := []string{"", "", "", "other", " " + strings.ToUpper(findings.Fingerprints(f)[1])}
	workloads := []*candorv1alpha1.WorkloadReference{nil, nil, {Kind: "deployment", Name: "former "}, {Kind: "Deployment", Name: "db"}}

	random := rand.New(rand.NewPCG(1, 1))
	var suppressions []candorv1alpha1.Suppression
	for n := range 500 {
		suppressions = append(suppressions, newSuppression(fmt.Sprint("rule-", n), func(s *candorv1alpha1.SuppressionSpec) {
			for range random.IntN(3) {
				s.VulnerabilityIDs = append(s.VulnerabilityIDs, ids[random.IntN(len(ids))])
			}
			s.Fingerprint, s.Workload = fingerprints[random.IntN(len(fingerprints))], workloads[random.IntN(len(workloads))]
		}))
	}

	rules := rulesOf(suppressions...)
	var whole []*Rule
	var matches []Match
	for r := range rules.All() {
		if r.Selects(f) && r.SelectsWholeFindings() {
			whole = append(whole, r)
		} else if r.Selects(f) {
			for i, entry := range entries {
				if newEntrySelector(r.Spec, f.Spec.Tracking.RenamedIDs).matches(entry) {
					matches = append(matches, Match{Entry: i, Rule: r})
				}
			}
		}
	}

	g := NewWithT(t)
	g.Expect(rules.CoveringWhole(f, now)).To(And(Not(BeEmpty()), Equal(whole)))
	g.Expect(MatchEntries(rules, f, entries, now)).To(And(Not(BeEmpty()), Equal(matches)))
}

func TestUnrelatedRulesAreNotVisited(t *testing.T) {
	list := []Rule{{Name: "related", Spec: &candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{zlib.ID}}}}
	for _, spec := range []candorv1alpha1.SuppressionSpec{
		{VulnerabilityIDs: []string{"CVE-2019-9"}}, {Fingerprint: "other"}, {Workload: &candorv1alpha1.WorkloadReference{Name: "db"}},
	} {
		list = append(list, Rule{Name: "unrelated", Spec: &spec})
	}

	var visited []string
	rules := RulesOf(list...).Where(func(r *Rule) bool {
		visited = append(visited, r.Name)
		return true
	})
	ForEntries(rules, newFinding(), []findings.Entry{openssl, zlib}, now)
	NewWithT(t).Expect(visited).To(Equal([]string{"related"}))
}
