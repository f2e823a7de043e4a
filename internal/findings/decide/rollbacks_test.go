// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

var rollingKinds = []string{reader.DeploymentKind, "StatefulSet"}

// releases is a workload whose versions are numbers. Version N has the tag vN, and in a Deployment the ReplicaSet and the Pod N.
type releases struct {
	*fakeCluster
	entries [][]string
	current int
}

// newReleases runs version 0. Each argument lists the entries of one version.
func newReleases(t *testing.T, kind string, entries ...string) *releases {
	r := &releases{fakeCluster: newWorkload(t, kind)}
	r.renamesImageLater = kind == "StatefulSet"
	for _, text := range entries {
		r.entries = append(r.entries, strings.Fields(text))
	}
	r.start(0)
	r.scanVersion(0)
	return r
}

func tagOfVersion(version int) string { return fmt.Sprint("v", version) }

func (r *releases) imageOf(version int) findings.Report {
	report := image(tagOfVersion(version), r.entries[version]...)
	report.Artifact.Registry = "registry.example"
	return report
}

// start runs a version beside the current one.
func (r *releases) start(version int) {
	r.t.Helper()
	if r.kind == reader.DeploymentKind {
		r.deploy(version)
	}
	r.runTag(version, tagOfVersion(version), tagOfVersion(version))
}

func (r *releases) stop(version int) {
	r.t.Helper()
	r.deletePod(version)
	if r.kind == reader.DeploymentKind {
		r.scaleToZero(version)
		r.deleteReport(version)
	} else {
		r.reconcile() // The StatefulSet's status changes.
	}
}

func (r *releases) scanVersion(version int) {
	r.t.Helper()
	r.report(version, r.imageOf(version))
}

// rollOut replaces the current version. The scan comes while both run.
func (r *releases) rollOut(versions ...int) {
	r.t.Helper()
	for _, version := range versions {
		r.advance(time.Hour)
		r.start(version)
		r.scanVersion(version)
		r.stop(r.current)
		r.current = version
	}
}

// rollOutUnscanned replaces the current version before the scanner has noticed.
func (r *releases) rollOutUnscanned(version int) {
	r.t.Helper()
	r.advance(time.Hour)
	r.start(version)
	r.stop(r.current)
	r.current = version
}

func (r *releases) takenBack() []string {
	var tags []string
	for _, rollback := range r.finding.Spec.Tracking.Rollbacks {
		tags = append(tags, rollback.From.Tag)
	}
	return tags
}

func forEachKindAndGain(t *testing.T, test func(g *WithT, r *releases)) {
	for _, kind := range rollingKinds {
		for gain, left := range map[string]string{"all": "", "part": "CVE-1", "nothing": "CVE-1 CVE-2"} {
			t.Run(kind+" whose update fixes "+gain, func(t *testing.T) {
				test(NewWithT(t), newReleases(t, kind, "CVE-1 CVE-2", left, left))
			})
		}
	}
}

func TestARollbackRecordsTheImageThatWasLeft(t *testing.T) {
	forEachKindAndGain(t, func(g *WithT, r *releases) {
		r.rollOut(1)
		g.Expect(r.takenBack()).To(BeEmpty())

		r.restart()
		r.rollOut(0)
		want := HaveExactElements(And(HaveField("From", r.imageOf(1).Artifact), HaveField("Time.Time", BeTemporally("==", r.now))))
		g.Expect(r.finding.Spec.Tracking.Rollbacks).To(want)

		r.advance(day)
		r.lookups = 0
		g.Expect(r.writesDuring(r.restart)).To(BeZero())
		g.Expect(r.lookups).To(BeZero())

		r.start(1)
		r.scanVersion(1)
		g.Expect(r.takenBack()).To(ContainElement("v1"), "a second attempt is still under way")
		r.stop(0)
		g.Expect(r.takenBack()).NotTo(ContainElement("v1"))
	})
}

func TestAPodShowsARollbackBeforeItsScan(t *testing.T) {
	forEachKindAndGain(t, func(g *WithT, r *releases) {
		r.rollOut(1)
		r.rollOutUnscanned(0)

		g.Expect(r.takenBack()).To(ConsistOf("v1"))
		g.Expect(r.finding.Spec.ObservedReason).To(And(ContainSubstring("shop/web:v0"), Not(ContainSubstring("digest"))))
		g.Expect(r.writesDuring(r.restart)).To(BeZero())

		r.scanVersion(0)
		g.Expect(r.takenBack()).To(ConsistOf("v1"))
		g.Expect(r.finding.Spec.ObservedReason).To(BeEmpty())
	})
}

func TestAReportShowsARollbackWithoutPods(t *testing.T) {
	r := newReleases(t, "StatefulSet", "CVE-1", "")
	r.deletePod(0)
	r.scanVersion(1)
	r.scanVersion(0)

	NewWithT(t).Expect(r.takenBack()).To(ConsistOf("v1"))
}

func TestARollbackTakesBackAllLaterImages(t *testing.T) {
	forEachKindAndGain(t, func(g *WithT, r *releases) {
		r.rollOut(1, 2)
		r.restart()
		r.rollOut(0)

		g.Expect(r.takenBack()).To(HaveExactElements("v2", "v1"))
	})
}

func TestARollbackToARebuiltTagCounts(t *testing.T) {
	r := newReleases(t, "StatefulSet", "CVE-1", "")
	r.rollOut(1)

	rebuilt := r.imageOf(0)
	rebuilt.Artifact.Digest = "sha256:rebuilt"
	r.runTag(1, "v0", "rebuilt")
	r.report(0, rebuilt)

	NewWithT(t).Expect(r.takenBack()).To(ConsistOf("v1"))
}

func TestACanaryOrAnUnfinishedRolloutIsNoRollback(t *testing.T) {
	for _, kind := range rollingKinds {
		for _, entries := range []string{"", "CVE-1", "CVE-1 CVE-2:CRITICAL"} {
			r := newReleases(t, kind, "CVE-1", entries)
			for range 2 {
				r.start(1)
				r.scanVersion(1)
				r.advance(day)
				r.restart()
				r.stop(1)
				r.scanVersion(0)
			}
			r.rollOut(1)

			NewWithT(t).Expect(r.takenBack()).To(BeEmpty(), "%s with %q", kind, entries)
		}
	}
}

func TestAFlappingReportIsNoRollback(t *testing.T) {
	for _, entries := range []string{"", "CVE-1"} {
		r := newReleases(t, "StatefulSet", "CVE-1", entries)
		r.rollOut(1)
		for _, version := range []int{0, 1, 0, 1} {
			r.scanVersion(version)
			NewWithT(t).Expect(r.takenBack()).To(BeEmpty(), "with %q", entries)
		}
	}
}

func TestAFlappingReportAboutAMovingTagIsNoRollback(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, reader.DeploymentKind)
	for revision, build := range []string{"old", "new"} {
		c.deploy(revision)
		c.runPod(revision, build)
		c.report(revision, latest(build, "CVE-1"))
	}
	c.deletePod(0)
	c.scaleToZero(0)
	c.deleteReport(0)
	g.Expect(c.finding.Spec.Tracking.Images).To(HaveLen(2))

	c.report(1, latest("old", "CVE-1"))
	g.Expect(c.finding.Spec.Tracking.Rollbacks).To(BeEmpty())
}

func TestARollbackThatGoesFurtherDuringARestartIsNoticed(t *testing.T) {
	g, r := NewWithT(t), newReleases(t, "StatefulSet", "CVE-1", "CVE-1", "CVE-1")
	r.rollOut(1)
	first := r.pods[r.name+"-1"]
	r.rollOut(2)
	r.start(1)
	g.Expect(r.takenBack()).To(ConsistOf("v2"))

	first.Spec.Containers[0].Image, first.Status.ContainerStatuses[0].ImageID = "shop/web:v0", "shop/web@sha256:v0"
	r.pods[first.Name] = first
	r.restart()
	g.Expect(r.takenBack()).To(ConsistOf("v2", "v1"))
}

func TestARebuiltTagIsNoMoveWhileANodeRunsTheEarlierBuildUnderAnotherDigest(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	c.runTag(0, "v0", "v0")
	c.report(0, image("v0", "CVE-1"))
	c.runPod(0, "old-on-the-node")
	c.report(0, latest("old", "CVE-1"))

	c.report(0, latest("new", "CVE-1"))
	g.Expect(c.finding.Spec.Tracking.Images[0].Digest).To(Equal("sha256:old"))

	c.runPod(0, "new")
	c.report(0, latest("new", "CVE-1"))
	g.Expect(c.finding.Spec.Tracking.Images[0].Digest).To(Equal("sha256:new"))
}

func TestARecreatedWorkloadWithAnOldImageIsNoRollback(t *testing.T) {
	forEachKindAndGain(t, func(g *WithT, r *releases) {
		r.rollOut(1)
		r.stop(1)
		r.deleteReport(1)
		r.setState(reader.WorkloadGone)
		g.Expect(r.writesDuring(r.restart)).To(BeZero())

		r.setState(reader.WorkloadExists)
		r.start(0)
		r.scanVersion(0)
		g.Expect(r.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
		g.Expect(r.takenBack()).To(BeEmpty())
	})
}

func TestAMissingReportKeepsTheImagesOfAResolvedFinding(t *testing.T) {
	r := newReleases(t, "StatefulSet", "CVE-1", "")
	r.rollOut(1)
	r.deleteReport(1)

	NewWithT(t).Expect(r.finding.Spec.Tracking.Images).To(HaveLen(2))
}

// forgetImages turns the Finding into one that an earlier version has written.
func (r *releases) forgetImages() {
	r.finding.Spec.Tracking.Images, r.finding.Spec.Tracking.Rollbacks = nil, nil
}

func TestAnUpgradeRecordsNoRollbackAndCostsNoWrite(t *testing.T) {
	for name, history := range map[string]func(*releases){
		"after an update":  func(r *releases) { r.rollOut(1) },
		"after a rollback": func(r *releases) { r.rollOut(1, 0) },
		"during a rollout": func(r *releases) { r.start(1); r.scanVersion(1) },
	} {
		t.Run(name, func(t *testing.T) {
			forEachKindAndGain(t, func(g *WithT, r *releases) {
				history(r)
				r.forgetImages()

				g.Expect(r.writesDuring(r.restart)).To(BeZero())
				g.Expect(r.takenBack()).To(BeEmpty())
			})
		})
	}
}

func TestAFindingThatAnEarlierVersionResolvedNoticesARollback(t *testing.T) {
	for _, kind := range rollingKinds {
		r := newReleases(t, kind, "CVE-1", "")
		r.rollOut(1)
		r.forgetImages()
		r.rollOut(0)

		NewWithT(t).Expect(r.takenBack()).To(ConsistOf("v1"), kind)
	}
}

func TestRollingOutAnOpenDeploymentCostsOneWrite(t *testing.T) {
	for _, entries := range []string{"", "CVE-1", "CVE-1 CVE-2"} {
		r := newReleases(t, reader.DeploymentKind, "CVE-1 CVE-2", entries)
		NewWithT(t).Expect(r.writesDuring(func() { r.rollOut(1) })).To(Equal(1), "with %q", entries)
	}
}

func TestANodesOldCopyOfATagGetsTheAdviceToUseADigest(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "old")
	c.report(0, latest("old", "CVE-1"))
	c.runPod(0, "fixed")
	c.report(0, latest("fixed"))
	c.runPod(0, "old")

	NewWithT(t).Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("by digest"))
	NewWithT(t).Expect(c.finding.Spec.Tracking.Rollbacks).To(BeEmpty())
}

func TestRollbacksAreTheVersionsThatPeopleHaveTakenBack(t *testing.T) {
	const versions = 5
	total := 0
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		entries := []string{"CVE-1 CVE-2"}
		for range versions - 1 {
			entries = append(entries, []string{"", "CVE-1", "CVE-1 CVE-2", "CVE-3:CRITICAL"}[random.IntN(4)])
		}
		r := newReleases(t, rollingKinds[seed%2], entries...)

		// ran lists the versions that have run alone, in order. A version is taken back if people went from it to one that ran before it.
		ran, takenBack := []int{0}, sets.New[string]()
		for step := range 12 {
			version := random.IntN(versions)
			isKnown := slices.Contains(ran, version)
			switch action := random.IntN(4); {
			case version == r.current:
				r.deleteReport(version)
				r.restart()
				r.scanVersion(version)
			case action == 0 && !isKnown: // People try a canary, and remove it.
				r.start(version)
				r.scanVersion(version)
				r.advance(time.Hour)
				r.stop(version)
				r.scanVersion(r.current)
			default:
				if action == 1 {
					r.rollOutUnscanned(version)
					r.scanVersion(version)
				} else {
					r.rollOut(version)
				}
				for i := len(ran) - 1; isKnown && ran[i] != version; i-- {
					takenBack.Insert(tagOfVersion(ran[i]))
				}
				takenBack.Delete(tagOfVersion(version))
				ran = append(ran, version)
			}

			NewWithT(t).Expect(r.takenBack()).To(ConsistOf(sets.List(takenBack)), "seed %d, step %d, after the versions %v", seed, step, ran)
		}
		total += len(takenBack)
	}
	NewWithT(t).Expect(total).To(BeNumerically(">", 60), "the sequences have too few rollbacks")
}

func TestTheListsKeepTheirLimits(t *testing.T) {
	g, r := NewWithT(t), newReleases(t, "StatefulSet", slices.Repeat([]string{"CVE-1"}, 12)...)
	r.rollOut(1, 2, 3, 0, 4, 5, 6, 7, 8, 9, 4)

	g.Expect(r.finding.Spec.Tracking.Images).To(HaveLen(maxImages))
	g.Expect(r.takenBack()).To(HaveExactElements("v9", "v8", "v7", "v6", "v5"))
}

func TestOtherFindingsThanVulnerabilitiesRecordNoImages(t *testing.T) {
	c := newCluster(t)
	c.reportType.Class = findings.ClassSecret
	for _, build := range []string{"1", "2", "1"} {
		c.scan(day, image(build, "key"))
	}
	NewWithT(t).Expect(c.finding.Spec.Tracking).To(Equal(candorv1alpha1.Tracking{}))
}
