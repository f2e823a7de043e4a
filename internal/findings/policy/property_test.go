// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

var someProviders = []string{"trivy", "trivy/config", "openreports", "policyreport"}

func pick[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }

func randomPolicies(random *rand.Rand, kind string) []candorv1alpha1.SignalPolicy {
	severities := []candorv1alpha1.Severity{"", "LOW", "MEDIUM", "HIGH", "CRITICAL"}
	policies := make([]candorv1alpha1.SignalPolicy, 1+random.IntN(2))
	for i := range policies {
		policies[i].Kind = kind
		policies[i].Spec = candorv1alpha1.SignalPolicySpec{
			Providers:   slices.DeleteFunc(slices.Clone(someProviders), func(string) bool { return pick(random, true, false) }),
			MinSeverity: pick(random, severities...), ExploitedMinSeverity: pick(random, severities...),
			UnknownSeverity: candorv1alpha1.UnknownSeverity(pick(random, severities...)), IgnoreUnfixed: pick(random, true, false),
		}
	}
	return policies
}

func TestFilterFor_TeamsHideNothingFromClusterPolicies(t *testing.T) {
	g := NewWithT(t)
	for seed := range uint64(20000) {
		random := rand.New(rand.NewPCG(seed, 0))
		cluster, teams := randomPolicies(random, clusterKind), randomPolicies(random, "SignalPolicy")
		name := pick(random, someProviders...)
		alone, isSelected := FilterFor(cluster, name)
		if !isSelected {
			continue
		}
		merged, isSelected := FilterFor(slices.Concat(teams, cluster), name)
		g.Expect(isSelected).To(BeTrue(), "seed %d", seed)
		entry := findings.Entry{
			ID: "CVE-2031-0001", Package: "tar", Fixed: pick(random, "", "2"),
			Rank:    pick(random, findings.Unknown, findings.Unknown, findings.Low, findings.Medium, findings.High, findings.Critical),
			Source:  pick(random, "kyverno", "Trivy Vulnerability", "Trivy ConfigAudit"),
			Exploit: pick(random, nil, &candorv1alpha1.ExploitedVulnerability{}),
		}
		if alone.Matches(entry) {
			g.Expect(merged.Matches(entry)).To(BeTrue(), "seed %d: the entry stays selected", seed)
			g.Expect(merged.Rank(entry)).To(BeNumerically(">=", alone.Rank(entry)), "seed %d: the severity does not fall", seed)
		}
		entry.Fixed, entry.Source = "2", "kyverno" // only the missing rating can exclude the entry
		if report := []findings.Entry{entry}; alone.IsInconclusive(report) && !merged.Matches(entry) {
			g.Expect(merged.IsInconclusive(report)).To(BeTrue(), "seed %d: a report without ratings closes no Finding", seed)
		}
	}
}
