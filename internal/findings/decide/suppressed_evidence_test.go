// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestWhatTheEvidenceSaysAboutSuppressedEntries(t *testing.T) {
	type rules = []candorv1alpha1.SuppressionSpec

	for name, test := range map[string]struct {
		rules     rules
		remaining candorv1alpha1.Severity
		exploits  *int32
	}{
		"no Suppression":     {nil, "", nil},
		"the exploit":        {rules{byID}, "HIGH", new(int32(1))},
		"the exploit, twice": {rules{byID, byPackage}, "HIGH", new(int32(1))},
		"the other entry":    {rules{{VulnerabilityIDs: []string{unrelated}}}, "CRITICAL", new(int32(0))},
		"both entries":       {rules{{VulnerabilityIDs: []string{accepted, unrelated}}}, "", new(int32(1))},
		"the workload":       {rules{byWorkload}, "", new(int32(1))},
	} {
		c := newRunningSet(t, accepted+":CRITICAL", unrelated)
		c.publishExploit(accepted)
		c.suppress(test.rules...)

		g := NewWithT(t)
		g.Expect(c.finding.Spec.Evidence.UnsuppressedSeverity).To(Equal(test.remaining), name)
		g.Expect(c.finding.Spec.Evidence.SuppressedExploited).NotTo(ContainElement(HaveField("SuppressedBy", "rule-1")), "the first rule is named")
		g.Expect(c.finding.Spec.Evidence.SuppressedExploitedTotal).To(Equal(test.exploits), name)

		c.runPod(0, "new")
		c.report(0, latest("new"))
		g.Expect(c.finding.Spec.Evidence.SuppressedExploitedTotal).To(Equal(test.exploits), "%s, after the fix", name)
		g.Expect(c.item(accepted).ExploitedDate).To(Equal("2026-03-01"), name)
	}
}

func TestAnUnlistedExploitStaysSuppressedDuringAGap(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*fakeCluster)
		want   int
	}{
		"while its Suppression lasts": {func(c *fakeCluster) { c.advance(time.Minute) }, 1},
		"not after its deletion":      {func(c *fakeCluster) { c.suppress() }, 0},
		"not after its expiration":    {func(c *fakeCluster) { c.advance(time.Hour) }, 0},
		"not after the rollout":       {func(c *fakeCluster) { c.scaleToZero(1) }, 0},
	} {
		c := newDeployment(t, append(manyIDs(30, "CVE-1%02d:CRITICAL"), accepted)...)
		c.exploits = catalogOf(t, accepted)
		rule := byID
		rule.ExpiresAt = new(metav1.NewTime(start.Add(2 * time.Minute)))
		c.suppress(rule)
		c.openGap(image("new", "CVE-101:CRITICAL"))

		test.change(c)
		NewWithT(t).Expect(c.finding.Spec.Evidence.SuppressedExploited).To(HaveLen(test.want), name)
	}
}

func TestAnExploitThatAFullListMayHaveOmittedIsNoNews(t *testing.T) {
	listed := candorv1alpha1.ExploitedVulnerability{ID: unrelated, DateAdded: "2026-02-01"}

	for name, test := range map[string]struct {
		total int32
		added string
		want  bool
	}{
		"a complete list":            {1, "2026-01-01", false},
		"older than the listed ones": {2, "2026-01-01", true},
		"newer than the listed ones": {2, "2026-03-01", false},
	} {
		for _, evidence := range []*candorv1alpha1.Evidence{
			{Exploited: []candorv1alpha1.ExploitedVulnerability{listed}, ExploitedTotal: test.total},
			{SuppressedExploited: []candorv1alpha1.SuppressedExploit{{ExploitedVulnerability: listed}}, SuppressedExploitedTotal: &test.total},
		} {
			exploit := candorv1alpha1.ExploitedVulnerability{ID: accepted, DateAdded: test.added}
			NewWithT(t).Expect(mayHaveBeenKnown(exploit, evidence)).To(Equal(test.want), name)
		}
	}
}

func TestASuppressionOfTheWorkloadEndsDuringAGap(t *testing.T) {
	for name, remaining := range map[string][]candorv1alpha1.SuppressionSpec{"the only Suppression": nil, "another one remains": {byID}} {
		c := newDeployment(t, accepted, unrelated)
		c.suppress(append(remaining, candorv1alpha1.SuppressionSpec{Workload: &candorv1alpha1.WorkloadReference{Kind: c.kind, Name: c.name}})...)
		c.openGap(image("new"))
		c.suppress(remaining...)

		NewWithT(t).Expect(c.item(unrelated).Suppressed).To(BeFalse(), name)
	}
}

func TestAnUnlistedIDIsNoLongerSuppressedOnceNoEntryIs(t *testing.T) {
	ids := manyIDs(40, "CVE-2024-1%03d")
	c := newStuckRollout(t, ids, ids)
	c.suppress()

	NewWithT(t).Expect(history.OpenEntries(c.finding.Spec.History)).To(HaveEach(HaveField("Suppressed", false)))
}
