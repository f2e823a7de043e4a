// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

func manyIDs(n int, format string) (ids []string) {
	for i := range n {
		ids = append(ids, fmt.Sprintf(format, i))
	}
	return ids
}

func TestUnchangedImageIsNeverFixed(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("a", "CVE-1", "CVE-2"))
	c.scan(day, image("a", "CVE-2"))
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0 Stale@1", "CVE-2 0 New@0"}))
	c.scan(day, image("a"))
	g.Expect(c.record()).To(Equal([]string{"Stale", "CVE-1 0 New@0 Stale@1", "CVE-2 0 New@0 Stale@2"}))
	c.scan(day, image("a", "CVE-1", "CVE-2"))
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0", "CVE-2 0 New@0"}))
	g.Expect(c.finding.Spec.History.ReopenedAsNew).To(BeFalse())

	c.scan(day, image("a"))
	c.scan(day, image("b"))
	g.Expect(c.finding.Spec.Observed).To(Equal(resolved))
}

func TestIDsOfACanaryFollowItsImage(t *testing.T) {
	g, c, stable := NewWithT(t), newCluster(t), image("a", "CVE-1")
	c.scan(0, stable)
	c.scan(day, stable, image("b", "CVE-1", "CVE-2", "CVE-3"))
	c.scan(day, stable, image("b", "CVE-1", "CVE-3"))
	c.scan(day, stable)
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0", "CVE-2 1 New@1 Stale@2", "CVE-3 1 New@1 Resolved@3"}))
	g.Expect(c.finding.Spec.Tracking.Digests).To(BeZero())
}

func TestFindingRemembersItsRepositoryDuringACanaryFromAnother(t *testing.T) {
	g, c, stable := NewWithT(t), newCluster(t), image("a", "CVE-1")
	c.scan(0, stable)
	for _, canary := range []findings.Report{image("b", "CVE-2:CRITICAL"), image("c", "CVE-3:CRITICAL")} {
		canary.Artifact.Repository = "mirror/web"
		c.scan(day, stable, canary)
		g.Expect(cmp.Or(findings.RepositoryOf(c.finding.Spec.Evidence), c.finding.Spec.Tracking.Repository)).To(Equal("shop/web"))
	}
	c.scan(day, stable)
	g.Expect(c.finding.Spec.Tracking.Repository).To(BeEmpty())
}

func TestOutcomeDoesNotDependOnTheTopEntries(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("a", append(manyIDs(25, "CVE-1%02d"), "CVE-9")...))
	c.scan(day, image("b", "CVE-9:MEDIUM"))
	g.Expect(c.record()).To(ContainElements("OutOfPolicy", "CVE-9 0 New@0 OutOfPolicy@1", "CVE-100 0 New@0 Resolved@1"))
	c.scan(day, image("b"))
	g.Expect(c.finding.Spec.Observed).To(Equal(isStale), "the ID was last reported in this image")
}

func TestBlinkingRatingIsNoNews(t *testing.T) {
	c := newCluster(t)
	for _, severity := range []string{"HIGH", "MEDIUM", "HIGH"} {
		c.scan(day, image("a", "CVE-1:"+severity))
	}
	NewWithT(t).Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 1 New@1"}))
}

func TestRatingThatReturnsIsNoEscalation(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	for _, severity := range []string{"HIGH", "CRITICAL", "HIGH", "CRITICAL", "HIGH"} {
		c.scan(day, image("a", "CVE-1:"+severity))
	}
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 1 Escalated@2"}))
	c.scan(8*day, image("a", "CVE-1:CRITICAL"))
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 1 Escalated@13"}))
}

func TestRecreatedWorkloadInheritsToo(t *testing.T) {
	c := newCluster(t)
	c.scan(0, image("a", "CVE-1"))
	c.rename("green")
	c.scan(day, image("a", "CVE-1"))
	green := c.finding
	c.name, c.finding, c.others, c.state = "web", c.others[0], nil, reader.WorkloadGone
	c.scan(time.Minute)
	blue := c.finding
	c.name, c.finding, c.state = "green", green, reader.WorkloadExists
	c.scan(day, image("a", "CVE-1", "CVE-2"))
	c.name, c.finding, c.others = "web", blue, []*candorv1alpha1.Finding{c.finding}
	c.scan(10*day, image("a", "CVE-1", "CVE-2"))
	NewWithT(t).Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0", "CVE-2 2"}))
}

func TestMemoTellsFindingsApartUnderASuppressionThatExpiresInTheYear10000(t *testing.T) {
	c, never := newCluster(t), metav1.Date(10000, time.January, 1, 0, 0, 0, 0, time.UTC)
	c.suppressions = []candorv1alpha1.Suppression{{Spec: candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-9"}, ExpiresAt: &never}}}
	c.scan(0, image("a", "CVE-1"))
	c.scan(day, image("a", "CVE-1"))
	c.scan(day, image("a", "CVE-1", "CVE-2"))
	NewWithT(t).Expect(c.record()).To(ContainElement("CVE-2 2 New@2"))
}

func TestBlinkingFixKeepsItsDates(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	withFix, withoutFix := image("a", "CVE-1:HIGH:zlib:2"), image("a", "CVE-1:HIGH:zlib:-")
	c.scan(0, withoutFix)
	c.scan(day, withFix)
	before := c.item("CVE-1")
	c.scan(day, withoutFix)
	g.Expect(c.item("CVE-1").FixDeadlineStart()).To(BeZero())
	c.scan(day, withFix)
	after := c.item("CVE-1")
	g.Expect(after.EarlierStates).To(HavePrefix(before.EarlierStates + " "))
	after.EarlierStates = before.EarlierStates
	g.Expect(after).To(BeComparableTo(before))

	c.scan(day, withoutFix)
	c.scan(8*day, withFix)
	g.Expect(c.item("CVE-1").FixAvailableTime.Time).To(BeTemporally("==", c.now), "the first fix was withdrawn")
}

func TestAdvisoryKeepsItsDatesUnderItsCVE(t *testing.T) {
	const advisory, cve = "GHSA-aaaa-bbbb-cccc:HIGH:jinja", "CVE-2026-7:HIGH:jinja"
	for name, test := range map[string]struct {
		before, after []string
		build         string
		isPaired      bool
	}{
		"with the same package and versions": {[]string{advisory}, []string{cve}, "a", true},
		"with a higher rating":               {[]string{advisory}, []string{"CVE-2026-7:CRITICAL:jinja"}, "a", false},
		"beyond the top entries":             {append(manyIDs(30, "CVE-1%02d:CRITICAL"), advisory), append(manyIDs(31, "CVE-1%02d:CRITICAL"), cve), "a", true},
		"in another image":                   {[]string{advisory}, []string{cve}, "b", true},
		"with another fixed version":         {[]string{advisory}, []string{cve + ":3"}, "a", false},
		"with two candidates":                {[]string{advisory}, []string{cve, "CVE-2026-8:HIGH:jinja"}, "a", false},
		"with two advisories":                {[]string{advisory, "GHSA-dddd:HIGH:jinja"}, []string{cve}, "a", false},
		"next to the advisory":               {[]string{advisory}, []string{advisory, cve}, "a", false},
		"after another CVE":                  {[]string{"CVE-2026-1:HIGH:jinja"}, []string{cve}, "a", false},
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newCluster(t)
			c.scan(0, image("a", test.before...))
			c.scan(day, image(test.build, test.after...))
			g.Expect(c.item("CVE-2026-7").FirstSeenTime.Time.Equal(start)).To(Equal(test.isPaired))
			if test.isPaired {
				g.Expect(c.finding.Spec.History.Closed).To(BeEmpty())
				c.scan(day, image("a", test.before...))
				g.Expect(c.record()).To(ContainElement(HavePrefix("GHSA-aaaa-bbbb-cccc 0")), "the scanner returns to the advisory")
			}
		})
	}
}

func TestKnownImageUnderANewNameInheritsItsDates(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	end := func() {
		c.state = reader.WorkloadGone
		c.scan(time.Minute)
		c.state = reader.WorkloadExists
	}
	c.scan(0, image("a", "CVE-1"))
	for run := range 30 {
		end()
		c.rename(fmt.Sprint("run-", run))
		c.scan(day-time.Minute, image("a", "CVE-1"))
		g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0"}))
		g.Expect(c.finding.Spec.Tracking.InheritedFrom).To(Equal(c.others[run].Name))
	}

	c.rename("green")
	c.scan(day, image("b", "CVE-1", "CVE-2"))
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0", "CVE-2 31 New@31"}))
	g.Expect(c.finding.Spec.Tracking.InheritedFrom).To(BeEmpty())

	end()
	c.rename("late")
	c.scan(8*day, image("b", "CVE-1", "CVE-2"))
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0", "CVE-2 39 New@39"}), "only the open Finding counts")

	c.rename("other")
	other := image("b", "CVE-1")
	other.Artifact.Repository = "shop/api"
	c.scan(day, other)
	g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 40 New@40"}))
}

func TestWorkloadsOfOneMessageInheritNothing(t *testing.T) {
	c := newCluster(t)
	c.scan(0, image("a", "CVE-1"))
	c.rename("worker")
	c.scan(10*time.Second, image("a", "CVE-1"))
	NewWithT(t).Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0"}))
}

func TestIDThatAppearsWhileAPolicyIsRecreatedIsNews(t *testing.T) {
	narrow := candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{Providers: []string{"trivy"}, MinSeverity: "CRITICAL"}}
	for name, remaining := range map[string][]candorv1alpha1.SignalPolicy{"alone": nil, "next to a narrower one": {narrow}} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			policies := c.policies
			c.scan(0, image("a", "CVE-1:CRITICAL", "CVE-2"))
			c.policies = remaining
			c.scan(day, image("a", "CVE-1:CRITICAL", "CVE-2"))
			c.scan(time.Minute, image("a", "CVE-1:CRITICAL", "CVE-2", "CVE-3"))
			c.policies = policies
			c.scan(time.Minute, c.images...)
			NewWithT(t).Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0", "CVE-2 0 New@0", "CVE-3 1 New@1"}))
		})
	}
}

func TestFastClockMovesNoDeadline(t *testing.T) {
	c := newCluster(t)
	c.scan(0, image("a", "CVE-1"))
	c.scan(400*day, image("a", "CVE-1", "CVE-2"))
	c.scan(time.Hour-399*day, c.images...)
	c.scan(day, image("a", "CVE-1", "CVE-2", "CVE-3"))
	NewWithT(t).Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0", "CVE-2 1 New@1", "CVE-3 2 New@2"}))
}

func TestClosedIDKeepsItsDueTime(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("a", "CVE-1:CRITICAL"))
	c.scan(10*day, image("b"))
	g.Expect(c.item("CVE-1").DueTime.Time).To(BeTemporally("==", start.Add(7*day)))
	c.scan(day, image("a", "CVE-1:CRITICAL"))
	g.Expect(c.item("CVE-1").DueTime).To(BeZero())
}

func TestSuppressedIDRemembersThatItWasExploited(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("a", "CVE-1", "CVE-2"))
	c.finding.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-1", DateAdded: "2021-12-10"}}
	c.suppressions = []candorv1alpha1.Suppression{{Spec: candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-1"}}}}
	c.scan(day, image("a", "CVE-1", "CVE-2"))
	g.Expect(c.item("CVE-1").Suppressed).To(BeTrue())
	before, _ := history.StateAt(c.item("CVE-1").EntryDates, start)
	g.Expect(before).To(And(HaveField("Suppressed", false), HaveField("Exploited", true), HaveField("ExploitedDate", "2021-12-10")))
}

func TestWorkloadThatCannotBeReadEndsWithItsPods(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("a", "CVE-1"))
	c.state = reader.WorkloadUnknown
	c.scan(time.Minute)
	g.Expect(c.finding.Spec.Observed).To(Equal(stillPresent))
	c.unprovenFor = RolloutTime
	c.scan(RolloutTime)
	g.Expect(c.finding.Spec.Observed).To(Equal(workloadGone))
}

func TestMemoEvaluatesAnImageOnce(t *testing.T) {
	g, web, api := NewWithT(t), newCluster(t), newCluster(t)
	api.name, api.memo = "api", web.memo
	report := image("a", manyIDs(40, "CVE-1%02d")...)
	web.scan(0, report)
	api.scan(day, report)
	web.scan(0, report)

	// If the entries were read, their absence would change the Finding.
	withoutEntries := report
	withoutEntries.Entries = nil
	api.images, api.lookups = []findings.Report{withoutEntries}, 0
	current := cached(api.finding)
	result, err := api.memo.Next(current, api.input())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Finding).To(BeIdenticalTo(current))
	g.Expect(api.lookups).To(BeZero())

	api.finding.Spec.Severity = candorv1alpha1.SeverityLow
	api.scan(0, report)
	g.Expect(api.finding.Spec.Severity).To(Equal(candorv1alpha1.SeverityHigh), "an edit is reverted")

	for suppressed := range 3 {
		api.suppressions = []candorv1alpha1.Suppression{{Spec: candorv1alpha1.SuppressionSpec{VulnerabilityIDs: manyIDs(suppressed+1, "CVE-1%02d")}}}
		api.scan(0, report)
		api.scan(0, report)
		g.Expect(api.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(suppressed + 1))
	}
}
