// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheMemoHidesNoChange(t *testing.T) {
	for name, change := range map[string]func(*fakeCluster){
		"an edited label":                  func(c *fakeCluster) { c.finding.Labels[candorv1alpha1.LabelState] = "edited" },
		"an edited severity":               func(c *fakeCluster) { c.finding.Spec.Severity = "LOW" },
		"an edited entry":                  func(c *fakeCluster) { c.finding.Spec.Evidence.Top[0].ID = "CVE-0" },
		"a corrected clock":                func(c *fakeCluster) { c.now = start.Add(-day) },
		"an outdated record of exceptions": func(c *fakeCluster) { c.finding.Spec.History.ExceptionsDigest = "outdated" },
		"a new exploit":                    func(c *fakeCluster) { c.exploits = catalogOf(t, accepted) },
	} {
		g := NewWithT(t)
		c := newRunningSet(t, accepted)
		c.reconcile()
		change(c)

		for range 2 { // the first write can fail
			result, err := c.memo.Next(cached(c.finding), c.input())
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(IsUnchanged(cached(c.finding), result.Finding)).To(BeFalse(), name)
		}
	}
}

func TestTheMemoServesAnImageAgainAfterAnUnrelatedChange(t *testing.T) {
	for name, change := range map[string]func(*fakeCluster){
		"a new catalog": func(c *fakeCluster) { c.publishExploit(unrelated) },
		"another workload's Suppression": func(c *fakeCluster) {
			spec := candorv1alpha1.SuppressionSpec{Workload: &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "api"}}
			c.suppressions = []candorv1alpha1.Suppression{{Spec: spec}}
		},
	} {
		c := newRunningSet(t, accepted)
		c.reconcile()
		change(c)

		current := cached(c.finding)
		NewWithT(t).Expect(c.memo.Next(current, c.input())).To(HaveField("Finding", BeIdenticalTo(current)), name)
	}
}
