// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// unlistedID is not among the entries in the evidence of a Finding from newUnscannedSet. It is in two packages.
const unlistedID = "CVE-2026-9000"

// newUnscannedSet returns a running StatefulSet with 32 entries, whose rescan has failed for a day.
func newUnscannedSet(t *testing.T, suppressions ...candorv1alpha1.SuppressionSpec) *fakeCluster {
	c := newRunningSet(t, append(manyIDs(30, "CVE-2025-%03d:CRITICAL:kernel"), unlistedID+":HIGH:zlib", unlistedID+":HIGH:zlib-dev")...)
	c.suppress(suppressions...)
	c.deleteReport(0)
	c.advance(day)
	return c
}

func (c *fakeCluster) openIDs() []string {
	return selectIDs(history.OpenEntries(c.finding.Spec.History), func(item history.Item) bool { return !item.Suppressed })
}

func TestAFindingWithoutAReportStaysOpenWhileAPodRunsItsImage(t *testing.T) {
	for name, test := range map[string]struct {
		// atScan and later are the builds that the Pod runs. An empty one stands for no Pod.
		atScan, later string
		want          candorv1alpha1.Outcome
	}{
		"the scanned digest":                       {"old", "old", stillPresent},
		"the node's digest for the scanned image":  {"old-amd64", "old-amd64", stillPresent},
		"the scanned tag, first seen after a scan": {"", "old-amd64", stillPresent},
		"another build":                            {"old", "rebuilt", isStale},
		"no Pod":                                   {"old", "", isStale},
	} {
		for _, isExpired := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				g, c := NewWithT(t), newWorkload(t, "StatefulSet")
				run := func(build string) {
					if c.deletePod(0); build != "" {
						c.runPod(0, build)
					}
				}
				report := latest("old", "CVE-1")
				report.Lifetime = day
				run(test.atScan)
				c.report(0, report)
				fingerprint := findings.Fingerprint(findings.Of(c.finding))
				run(test.later)
				if !isExpired {
					c.deleteReport(0)
				}

				g.Expect(c.writesDuring(func() { c.advance(9 * day) })).To(Equal(1))
				g.Expect(c.finding.Spec.Observed).To(Equal(test.want))
				g.Expect(c.finding.Spec.Tracking.Unscanned).To(Equal(test.want == stillPresent))
				g.Expect(findings.Fingerprint(findings.Of(c.finding))).To(Equal(fingerprint))
				g.Expect(c.writesDuring(func() {
					c.restart()
					c.advance(day)
				})).To(BeZero())

				c.report(0, report)
				g.Expect(c.record()).To(Equal([]string{"StillPresent", "CVE-1 0 New@0"}))
				g.Expect(c.finding.Spec.ObservedReason).To(BeEmpty())
				g.Expect(c.finding.Spec.Tracking.Unscanned).To(BeFalse())
			})
		}
	}
}

func TestARescanWritesNothingAndReadsNoPodsUnlessItIsSlow(t *testing.T) {
	g := NewWithT(t)
	c := newUnscannedSet(t, candorv1alpha1.SuppressionSpec{Packages: []string{"zlib", "zlib-dev"}})
	c.report(0, latest("old", append(manyIDs(30, "CVE-2025-%03d:CRITICAL:kernel"), unlistedID+":HIGH:zlib", unlistedID+":HIGH:zlib-dev")...))

	c.lookups = 0
	g.Expect(c.writesDuring(func() {
		c.deleteReport(0)
		c.advance(RolloutTime - time.Second)
		g.Expect(c.lookups).To(BeZero())
		c.advance(grace - RolloutTime)
	})).To(BeZero())
}

func TestAFindingWithoutAReportIsStaleOneGracePeriodAfterItsLastPod(t *testing.T) {
	g, c := NewWithT(t), newUnscannedSet(t)
	g.Expect(c.writesDuring(func() {
		c.deletePod(0)
		c.advance(grace - time.Minute)
		c.runPod(0, "old")
	})).To(BeZero(), "a Pod is replaced")

	clear(c.pods)
	c.advance(2 * grace)
	g.Expect(c.outcome()).To(Equal("Stale"))

	c.runPod(0, "old")
	g.Expect(c.finding.Spec.Observed).To(Equal(stillPresent))
}

func TestANewExploitIsRecordedWithoutAReport(t *testing.T) {
	for name, newCase := range map[string]func(*testing.T) *fakeCluster{
		"the rescan has failed for a day": func(t *testing.T) *fakeCluster { return newUnscannedSet(t) },
		"the grace period still runs": func(t *testing.T) *fakeCluster {
			c := newRunningSet(t, unlistedID)
			c.deleteReport(0)
			return c
		},
		"the old revision of a stuck rollout has no report": func(t *testing.T) *fakeCluster {
			return newStuckRollout(t, append(manyIDs(30, "CVE-2025-%03d:CRITICAL"), unlistedID), []string{"CVE-2025-000"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newCase(t)
			c.publishExploit(unlistedID)

			g.Expect(c.finding.Spec.Evidence.Exploited).To(ConsistOf(HaveField("ID", unlistedID)))
			g.Expect(c.item(unlistedID).ExploitedTime.Time).To(BeTemporally("==", c.now))

			c.exploits.KEV = nil
			g.Expect(c.writesDuring(c.restart)).To(BeZero(), "the catalog has not been read yet")
		})
	}
}

func TestSuppressionsStartAndEndWithoutAReport(t *testing.T) {
	g, c := NewWithT(t), newUnscannedSet(t)
	c.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{unlistedID}, ExpiresAt: new(metav1.NewTime(c.now.Add(day)))})
	g.Expect(c.item(unlistedID).Suppressed).To(BeTrue())
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(2))

	c.publishExploit(unlistedID)
	g.Expect(c.finding.Spec.Evidence.Exploited).To(BeEmpty())
	g.Expect(c.finding.Spec.Evidence.SuppressedExploited).To(ConsistOf(HaveField("ID", unlistedID)))

	c.advance(day)
	g.Expect(c.openIDs()).To(HaveLen(31))
	g.Expect(c.finding.Spec.Evidence.Exploited).To(HaveLen(1))

	c.suppress(candorv1alpha1.SuppressionSpec{Packages: []string{"kernel"}})
	g.Expect(c.openIDs()).To(ConsistOf(unlistedID), "the listed entries name the package of the others")

	c.suppress(candorv1alpha1.SuppressionSpec{ImageRepositories: []string{"shop/web"}})
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(Equal(c.finding.Spec.Evidence.Total))
}

func TestASuppressionOfAnUnlistedPackageLastsWithoutAReport(t *testing.T) {
	g := NewWithT(t)
	byPackage := candorv1alpha1.SuppressionSpec{Packages: []string{"zlib", "zlib-dev"}}
	c := newUnscannedSet(t, byPackage)
	c.suppress(byPackage, candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-2025-029"}})
	g.Expect(c.openIDs()).To(HaveLen(29))

	c.suppress()
	g.Expect(c.openIDs()).To(HaveLen(31))
}

func TestAPolicyThatReturnsReopensTheLastKnownIDs(t *testing.T) {
	changes := map[string]func(*fakeCluster){
		"deleted":  func(c *fakeCluster) { c.policies = nil },
		"narrowed": func(c *fakeCluster) { c.policies[0].Spec.MinSeverity = "CRITICAL" },
	}
	for name, change := range changes {
		for hasPod, want := range map[bool]string{true: "StillPresent", false: "Stale"} {
			t.Run(name, func(t *testing.T) {
				g, c := NewWithT(t), newRunningSet(t, manyIDs(30, "CVE-2025-%03d")...)
				before := c.record()[1:]
				c.deleteReport(0)
				c.advance(day)
				change(c)
				c.reconcile()
				g.Expect(c.outcome()).To(Equal("OutOfPolicy"))

				if !hasPod {
					clear(c.pods)
				}
				c.policies = newCluster(t).policies
				c.reconcile()
				c.advance(grace)
				g.Expect(c.record()).To(Equal(append([]string{want}, before...)))
			})
		}
	}
}

func TestAMissingReportReopensNothingThatTheScannerHasClosed(t *testing.T) {
	for name, entries := range map[string][]string{"rated lower": {"CVE-1:LOW"}, "withdrawn": nil} {
		t.Run(name, func(t *testing.T) {
			c := newRunningSet(t, "CVE-1")
			c.report(0, latest("old", entries...))
			c.deleteReport(0)
			c.advance(day)
			policies := c.policies
			c.policies = nil
			c.reconcile()
			c.policies = policies
			c.reconcile()
			c.advance(day)

			NewWithT(t).Expect(c.openIDs()).To(BeEmpty())
		})
	}
}

func TestARollbackToARevisionWithoutAReportStaysOpen(t *testing.T) {
	c := newDeployment(t, "CVE-1")
	c.runTag(1, "old", "old")
	c.deploy(2)
	c.report(2, image("new"))
	c.deleteReport(1)
	c.deploy(1)
	c.advance(day)

	NewWithT(t).Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
}

func TestAFixRecursWithoutAReportUnderTheNodesDigest(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	c.runTag(0, "old", "old-amd64")
	c.report(0, image("old", "CVE-1"))
	c.runTag(0, "new", "new-amd64")
	c.report(0, image("new"))
	g.Expect(ReturningDigests(&c.finding.Spec)).To(ConsistOf("sha256:old", "sha256:old-amd64"))

	c.deleteReport(0)
	c.runTag(0, "old", "old-amd64")
	c.advance(day)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
}
