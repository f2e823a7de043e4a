// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package urgency

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestListHasEachIDOnceForAnyOrderAndEPSS(t *testing.T) {
	entries := []findings.Entry{
		{ID: "CVE-2020-1000", Rank: findings.Medium, Package: "webp", Title: "overflow"},
		{ID: "CVE-2030-10000", Rank: findings.High, Package: "libcrypto"},
		{ID: "CVE-2030-10000", Rank: findings.High, Package: "libssl", Fixed: "2"},
		{ID: "CVE-2030-10000", Rank: findings.High, Package: "openssl", Fixed: "2"},
		{ID: "CVE-2030-9999", Rank: findings.High, Package: "curl", Fixed: "2"},
		{ID: "GHSA-aaaa", Rank: findings.High, Package: "ws", Fixed: "2"},
	}
	for i := range 100 {
		entries = append(entries, findings.Entry{ID: fmt.Sprint("CVE-2021-", 1000+i), Rank: findings.Critical, Package: "zlib"})
	}
	g, random := NewWithT(t), rand.New(rand.NewPCG(1, 1))
	for range 20 {
		random.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
		entries[0].EPSSPercentile = 99
		list := List(entries, []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-2020-1000"}})
		g.Expect(list).To(HaveLen(maxListed))
		g.Expect(list[:5]).To(Equal([]candorv1alpha1.UrgentVulnerability{
			{ID: "CVE-2020-1000", Severity: "MEDIUM", Package: "webp", Title: "overflow", Exploited: true, NoFix: true},
			{ID: "CVE-2030-10000", Severity: "HIGH", Package: "libssl"},
			{ID: "CVE-2030-9999", Severity: "HIGH", Package: "curl"},
			{ID: "GHSA-aaaa", Severity: "HIGH", Package: "ws"},
			{ID: "CVE-2021-1099", Severity: "CRITICAL", Package: "zlib", NoFix: true},
		}))
	}
}

func TestListHasALimitedSize(t *testing.T) {
	var entries []findings.Entry
	for i := range 20 {
		long := strings.Repeat("<", 512)
		entries = append(entries, findings.Entry{ID: fmt.Sprint(i, long), Package: long, Title: long})
	}
	g, list := NewWithT(t), List(entries, nil)
	text, _ := json.Marshal(list)
	g.Expect(list).NotTo(BeEmpty())
	g.Expect(len(text)).To(BeNumerically("<=", maxListBytes))
}

func TestCachedListIsKeptUntilItsFactsChange(t *testing.T) {
	g := NewWithT(t)
	entries := []findings.Entry{{ID: "CVE-2030-1000", Rank: findings.High, Package: "webp", Installed: "1", Title: "overflow"}}
	cached := &candorv1alpha1.Evidence{Urgent: ShrinkList(ShrinkList(List(entries, nil)))}
	entries[0].Title, entries[0].Installed = "heap overflow", "1.1"
	g.Expect(UpdateList(cached, entries, nil)).To(Equal(cached.Urgent))
	entries[0].Fixed = "2"
	g.Expect(UpdateList(cached, entries, nil)).To(ConsistOf(HaveField("Title", "heap overflow")))
	g.Expect(UpdateList(cached, nil, nil)).To(BeNil())
}
