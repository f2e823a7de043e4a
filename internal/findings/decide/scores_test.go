// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// scored is like image. The ratings of CVE-9 come from a score.
func scored(entries ...string) findings.Report {
	report := image("1", entries...)
	for i, e := range report.Entries {
		report.Entries[i].IsScored = e.ID == "CVE-9" && e.Rank != findings.Unknown
	}
	report.Content[0]++
	return report
}

func TestARandomScoreEndsNoSuppression(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(1, 0))
	c := newWorkload(t, "StatefulSet")
	c.report(0, scored("CVE-1", "CVE-9:HIGH:a", "CVE-9:MEDIUM:b"))
	c.suppress(candorv1alpha1.SuppressionSpec{Fingerprint: findings.Fingerprint(findings.Of(c.finding))})
	draw := func() string { return []string{"UNKNOWN", "MEDIUM", "HIGH"}[random.IntN(3)] }
	c.lookups, c.writes = 0, 0
	for range 30 {
		c.advance(day)
		c.report(0, scored("CVE-1", "CVE-9:"+draw()+":a", "CVE-9:"+draw()+":b"))
		g.Expect(c.item("CVE-1").Suppressed).To(BeTrue())
	}
	g.Expect([]int{c.lookups, c.writes}).To(HaveEach(0))
}

func TestAHeldScoreHidesNoChange(t *testing.T) {
	for name, test := range map[string]struct {
		next findings.Report
		want string
	}{
		"a new ID":       {scored("CVE-1", "CVE-2", "CVE-9:MEDIUM"), "3 high"},
		"a higher score": {scored("CVE-1", "CVE-9:CRITICAL"), "1 critical, 1 high"},
		"a severity":     {image("1", "CVE-1", "CVE-9:MEDIUM"), "1 high"},
	} {
		c := newWorkload(t, "StatefulSet")
		c.report(0, scored("CVE-1", "CVE-9"))
		c.report(0, test.next)
		NewWithT(t).Expect(findings.Brief(c.finding.Spec.Evidence)).To(Equal(test.want), name)
	}
}

func TestAFindingWithoutHeldScoresKeepsItsFingerprint(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	entries := []string{"CVE-9:CRITICAL:a", "CVE-9:HIGH:b"}
	c.report(0, image("1", entries...)) // as earlier versions have read the report
	summary := c.finding.Spec.Summary
	c.report(0, scored(entries...))
	NewWithT(t).Expect(c.finding.Spec.Summary).To(Equal(summary))
}
