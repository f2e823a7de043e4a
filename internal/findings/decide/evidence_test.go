// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

func TestAFailedCheckIsFixedOnlyUnderTheChecksThatReportedIt(t *testing.T) {
	// A scan is the set of checks, followed by the failures.
	for name, test := range map[string]struct {
		scans []string
		want  candorv1alpha1.Outcome
	}{
		"the same checks":                    {[]string{"a KSV1", "a"}, resolved},
		"other checks":                       {[]string{"a KSV1", "b", "b"}, isStale},
		"other checks with another failure":  {[]string{"a KSV1 KSV2", "b KSV2", "b"}, isStale},
		"other checks that had confirmed it": {[]string{"a KSV1", "b KSV1", "b"}, resolved},
		"other checks that are undone":       {[]string{"a KSV1", "b", "a KSV1"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := newWorkload(t, "StatefulSet")
			c.reportType.Class = findings.ClassCheck
			for _, scan := range test.scans {
				words := strings.Fields(scan)
				report := image("", words[1:]...)
				report.Artifact, report.CheckSet = candorv1alpha1.Artifact{}, words[0]
				c.advance(time.Hour)
				c.report(0, report)
				c.restart()
			}
			NewWithT(t).Expect(c.item("KSV1").Outcome).To(Equal(test.want))
		})
	}
}

// onSystem is like image for a system such as "debian 12". All packages belong to the system, except for "library".
func onSystem(system, build string, entries ...string) findings.Report {
	report := image(build, entries...)
	report.OSFamily, report.OSMajor, _ = strings.Cut(system, " ")
	for i, e := range report.Entries {
		report.Entries[i].Part = findings.PartOS
		if e.Package == "library" {
			report.Entries[i].Part = findings.PartApplication
		}
	}
	return report
}

func TestAnUnconfirmedRemovalIsNoFix(t *testing.T) {
	const unfixed = "CVE-9:LOW:glibc:-"
	for name, test := range map[string]struct {
		before  []string
		system  string
		after   []string
		isFixed bool
	}{
		"an entry without a fix vanishes too": {[]string{unfixed}, "debian 12", nil, false},
		"the major release changes":           {nil, "debian 13", nil, false},
		"only a library is still reported":    {[]string{unfixed}, "debian 12", []string{"CVE-8:HIGH:library"}, false},
		"all entries had a fix":               {nil, "debian 12", nil, true},
		"a system entry remains":              {[]string{unfixed}, "debian 13", []string{unfixed}, true},
		"the distribution changes":            {[]string{unfixed}, "wolfi 20230201", nil, true},
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newWorkload(t, "StatefulSet")
			c.report(0, onSystem("debian 12", "old", append(test.before, "CVE-1", "CVE-2:HIGH:library")...))
			next := onSystem(test.system, "new", test.after...)
			for i := range next.Entries {
				next.Entries[i].Installed = "2"
			}
			c.report(0, next)
			c.restart()

			g.Expect(c.item("CVE-1").Outcome).To(Equal(map[bool]candorv1alpha1.Outcome{true: resolved, false: isStale}[test.isFixed]))
			g.Expect(c.item("CVE-2").IsFixed()).To(BeTrue(), "the scanner still reads libraries")
			hasEnded := c.finding.Spec.Observed == resolved
			g.Expect(hasEnded).To(Equal(c.finding.Spec.History.Total == 0))
			g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(Equal(!test.isFixed))
			g.Expect(c.item("CVE-1").Unconfirmed).To(Equal(!test.isFixed))
		})
	}
}

func TestALaterFixConfirmsNoRemoval(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	release := func(name string, entries ...string) {
		report := onSystem("debian 12", name, entries...)
		for i := range report.Entries {
			report.Entries[i].Installed = name
		}
		c.advance(day)
		c.report(0, report)
	}
	release("full", "CVE-1", "CVE-9:LOW:glibc:-", "CVE-2:HIGH:library")
	release("minimal", "CVE-2:HIGH:library")
	release("another flaw", "CVE-3:HIGH:library")
	release("fixed")
	g.Expect(c.finding.Spec.Observed).To(Equal(resolved))
	g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeTrue())
	g.Expect(c.writesDuring(c.restart)).To(BeZero())

	t.Log("a later problem has an end of its own")
	release("a later flaw", "CVE-4:HIGH:library")
	release("fixed again")
	g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeFalse())
	g.Expect(c.item("CVE-1").Unconfirmed).To(BeTrue())
}

func TestASystemEntryEndsTheDoubtAboutAnOpenFinding(t *testing.T) {
	const library = "CVE-2:HIGH:library"
	for name, entry := range map[string]string{"selected": "CVE-5:HIGH:tzdata", "below the minimum": "CVE-5:LOW:tzdata"} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newWorkload(t, "StatefulSet")
			c.report(0, onSystem("debian 12", "full", "CVE-1", "CVE-9:LOW:glibc:-", library))
			c.report(0, onSystem("debian 12", "minimal", library))
			g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeTrue())

			c.advance(day)
			c.report(0, onSystem("debian 12", "minimal", library, entry))
			g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeFalse())
			g.Expect(c.writesDuring(c.restart)).To(BeZero())

			c.advance(day)
			c.report(0, onSystem("debian 12", "fixed"))
			g.Expect(c.finding.Spec.Observed).To(Equal(resolved))
			g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeFalse())
			g.Expect(c.item("CVE-1").IsFixed()).To(BeFalse(), "the record of its removal stays")
		})
	}
}

func TestARollbackTakesBackARemovalBesideALibrary(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	old := onSystem("debian 12", "old", "CVE-1", "CVE-9:LOW:glibc:-", "CVE-2:HIGH:library", "CVE-3:HIGH:library")
	c.report(0, old)
	c.report(0, onSystem("debian 12", "new", "CVE-2:HIGH:library"))
	g.Expect(c.item("CVE-3")).To(And(HaveField("Outcome", isStale), HaveField("Unconfirmed", false)), "its package is unchanged")

	c.report(0, old)
	g.Expect(c.item("CVE-1")).To(And(HaveField("Change", candorv1alpha1.ChangeReturned), HaveField("Unconfirmed", false)))
	g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeFalse())
}

func TestOnlyAReplacedImageEndsAFindingWithoutAFix(t *testing.T) {
	unsupported := onSystem("debian 13", "new")
	unsupported.IsOSUnsupported = true
	for name, test := range map[string]struct {
		next findings.Report
		want candorv1alpha1.Outcome
	}{
		"a clean image":         {onSystem("debian 12", "new"), resolved},
		"an unchanged image":    {onSystem("debian 12", "old"), isStale},
		"an unsupported system": {unsupported, isStale},
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), newWorkload(t, "StatefulSet")
			c.report(0, onSystem("debian 12", "old", "CVE-1", "CVE-9:LOW:glibc:-"))
			c.report(0, test.next)

			g.Expect(c.finding.Spec.Observed).To(Equal(test.want))
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
		})
	}
}

func TestAnUnconfirmedRemovalLastsUntilTheEntriesReturn(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	old := onSystem("debian 12", "old", "CVE-1", "CVE-9:LOW:glibc:-")
	c.runTag(0, "old", "old")
	c.report(0, old)
	c.runTag(1, "new", "new")
	c.report(0, onSystem("debian 12", "new"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"), "the old image still runs")
	c.deletePod(0)
	c.advance(day)
	ended := c.finding.DeepCopy()
	g.Expect(ended.Spec.Tracking.UnconfirmedRemoval).To(BeTrue())

	t.Log("an earlier version has left the Finding stale")
	verify.SetObserved(c.finding, isStale)
	c.finding.Spec.Tracking.UnconfirmedRemoval, c.finding.Spec.ReplacedDigest = false, ""
	g.Expect(c.writesDuring(c.restart)).To(Equal(1))
	g.Expect(c.finding).To(Equal(ended))

	c.runTag(1, "old", "old")
	c.report(0, old)
	g.Expect(c.finding.Spec.Tracking.UnconfirmedRemoval).To(BeFalse())
	g.Expect(c.item("CVE-1").Change).To(Equal(candorv1alpha1.ChangeReturned))
}

func TestTheSystemOfAnEarlierFindingIsRecordedWithItsNextChange(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "StatefulSet")
	c.report(0, onSystem("debian 12", "old", "CVE-1"))
	c.finding.Spec.Tracking.System = candorv1alpha1.ScannedSystem{}
	g.Expect(c.writesDuring(c.restart)).To(BeZero())

	c.report(0, onSystem("debian 12", "old", "CVE-1", "CVE-2:HIGH:glibc:-"))
	g.Expect(c.finding.Spec.Tracking.System).To(Equal(candorv1alpha1.ScannedSystem{Family: "debian", Major: "12", Unfixed: true}))
}

func TestAnUnconfirmedRemovalIsNoFixInTheFirstChangeOfAnEarlierFinding(t *testing.T) {
	old, next := onSystem("debian 12", "old", "CVE-1"), onSystem("debian 13", "new")
	for kind, rollOut := range map[string]func(*fakeCluster){
		"Deployment": func(c *fakeCluster) {
			c.deploy(2)
			c.scaleToZero(1)
			c.report(2, next)
		},
		"StatefulSet": func(c *fakeCluster) {
			c.runTag(0, "new", "new")
			c.report(0, next)
		},
	} {
		t.Run(kind, func(t *testing.T) {
			c := newWorkload(t, kind)
			if kind == reader.DeploymentKind {
				c.deploy(1)
			}
			c.report(1, old)
			c.finding.Spec.Tracking.System = candorv1alpha1.ScannedSystem{}
			rollOut(c)

			NewWithT(t).Expect(c.item("CVE-1").Outcome).To(Equal(isStale))
		})
	}
}

func TestACronJobForAnInjectedImageFollowsTheSidecars(t *testing.T) {
	g, c := NewWithT(t), newWorkload(t, "CronJob")
	scan := func(report findings.Report) {
		c.reports[reader.Ref{Kind: c.kind, Name: c.name}] = report
		c.reconcile()
		c.advance(day)
	}
	c.injected = "sha256:old"
	scan(image("old", "CVE-1"))

	clear(c.reports)
	c.reconcile()
	c.advance(day)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"), "the rescan fails")

	scan(image("middle", "CVE-1"))
	scan(image("new"))
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("Injected containers"))

	c.injected = "sha256:new"
	c.advance(maxRecheck)
	g.Expect(c.outcome()).To(Equal("Resolved"))
}

func TestADigestThatDiffersFromTheScannersDeniesAFixOnlyIfItProvesAnotherBuild(t *testing.T) {
	for name, test := range map[string]struct {
		runtime    string
		pullPolicy corev1.PullPolicy
		tag        string
		isFixed    bool
	}{
		"containerd has another build of a new tag": {"containerd", corev1.PullIfNotPresent, "2", false},
		"containerd has pulled an unscanned build":  {"containerd", corev1.PullAlways, "latest", false},
		"CRI-O runs a new tag":                      {"cri-o", corev1.PullIfNotPresent, "2", true},
		"CRI-O has pulled the rebuilt tag":          {"cri-o", corev1.PullAlways, "latest", true},
		"CRI-O may have used its copy of the tag":   {"cri-o", corev1.PullIfNotPresent, "latest", false},
	} {
		for _, remaining := range [][]string{nil, {"CVE-2"}, {"CVE-2", "CVE-3"}} {
			t.Run(name, func(t *testing.T) {
				g, c := NewWithT(t), newWorkload(t, "StatefulSet")
				c.runtime, c.pullPolicy, c.renamesImageLater = test.runtime, test.pullPolicy, true
				c.runPod(0, "old")
				c.report(0, latest("old", "CVE-1", "CVE-2"))

				next := image("new", remaining...)
				next.Artifact.Tag = test.tag
				c.report(0, next)
				c.runTag(0, test.tag, "other")
				for range 2 { // The rescans are later than the pull.
					c.advance(day)
					g.Expect(c.item("CVE-1").IsFixed()).To(Equal(test.isFixed), "%v", remaining)
					if test.isFixed {
						g.Expect(c.finding.Spec.ObservedReason).To(BeEmpty())
					}
					c.report(0, next)
				}
			})
		}
	}
}

func TestARescanDescribesAnImageThatRunsUnderTheNodesDigest(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "old-amd64")
	c.report(0, latest("old", "CVE-1"))
	c.report(0, latest("old", "CVE-1:LOW"))

	NewWithT(t).Expect(c.finding.Spec).To(And(HaveField("Observed", outOfPolicy), HaveField("ObservedReason", BeEmpty())))
}

func TestARebuildOfTheFixedTagUndoesNoFix(t *testing.T) {
	c := newRunningSet(t, "CVE-1")
	c.runTag(0, "new", "new")
	c.report(0, image("new"))
	rebuilt := image("rebuilt")
	rebuilt.Artifact.Tag = "new"
	c.report(0, rebuilt)
	c.advance(day)

	NewWithT(t).Expect(c.outcome()).To(Equal("Resolved"))
}

func TestNothingIsFixedUntilAPodWithTheNewImageIsReady(t *testing.T) {
	for _, remaining := range [][]string{nil, {"CVE-2"}} {
		g, c := NewWithT(t), newRunningSet(t, "CVE-1", "CVE-2")
		for pod := range 2 {
			c.runTag(pod, "new", "new")
			c.pods[c.name+[]string{"-0", "-1"}[pod]].Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
		}
		c.report(0, image("new", remaining...))
		c.advance(day)
		g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
		g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("revert"))

		c.pods["web-1"].Status.ContainerStatuses[0].Ready = true
		c.advance(maxRecheck)
		g.Expect(c.item("CVE-1").IsFixed()).To(BeTrue(), "one broken node denies no fix")
	}
}
