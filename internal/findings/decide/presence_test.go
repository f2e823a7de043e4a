// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestPresenceNamesTheEndOfAWorkload(t *testing.T) {
	const exists = reader.WorkloadExists
	for name, test := range map[string]struct {
		presence
		want    candorv1alpha1.EndReason
		recheck time.Duration
	}{
		"deleted":                {presence{state: reader.WorkloadGone}, "Deleted", 0},
		"terminating":            {presence{state: reader.WorkloadTerminating}, "", shortRecheck},
		"finished":               {presence{state: exists, isOver: true, hasReport: true}, "Finished", 0},
		"a missing report":       {presence{state: exists, isAboutPods: true, unprovenFor: day}, "", 0},
		"a changed template":     {presence{state: exists, isContainerRemoved: true}, "ContainerRemoved", 0},
		"a Pod is replaced":      {presence{isAboutPods: true, hasReportedPods: true, unprovenFor: RolloutTime}, "", 0},
		"only other containers":  {presence{isAboutPods: true, hasReportedPods: true, unprovenFor: grace}, "ContainerRemoved", 0},
		"an unusable report":     {presence{isAboutPods: true, hasReportedPods: true, hasReport: true, unprovenFor: day}, "", 0},
		"a run between its Pods": {presence{isAboutPods: true, unprovenFor: time.Minute}, "", 9 * time.Minute},
		"a deleted run":          {presence{isAboutPods: true, unprovenFor: RolloutTime}, "NoPods", 0},
		"a Service":              {presence{unprovenFor: day}, "", 0},
		"an idle Rollout":        {presence{isAboutPods: true, hasRevisions: true, unprovenFor: day}, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			test.grace = grace
			g.Expect(test.end()).To(Equal(test.want))
			g.Expect(test.untilCheck()).To(Equal(test.recheck))
		})
	}
}

func TestFailedChecksEndWithThePodsThatFailedThem(t *testing.T) {
	onItself := func(kind, name, results string) *unstructured.Unstructured {
		report := builder.KyvernoReport("", kind, "web", results)
		report.SetName(name)
		return report
	}
	type reports = []*unstructured.Unstructured
	onPod := onRevision("Pod", "a=fail")

	for name, test := range map[string]struct {
		kind     string
		reports  reports
		keepsPod bool
		want     string
	}{
		"a deleted run":             {"TaskRun", reports{onPod}, false, "WorkloadGone"},
		"a run that passes itself":  {"TaskRun", reports{onPod, onItself("TaskRun", "uid", "b=pass")}, false, "WorkloadGone"},
		"a Knative Service":         {"Service", reports{onPod}, false, "WorkloadGone"},
		"a running Pod":             {"TaskRun", reports{onPod}, true, "Stale"},
		"a resource without Pods":   {"Route", reports{onItself("Route", "uid", "a=fail")}, false, "Stale"},
		"a report of the same name": {"Route", reports{onItself("Route", "web", "a=fail")}, false, "Stale"},
		"a Service":                 {"Service", reports{onItself("Service", "web", "a=fail")}, false, "Stale"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newKyvernoWorkload(t)
			c.kind = test.kind
			c.state = reader.WorkloadUnknown
			clear(c.revisions)
			c.runPod(1, "1")
			c.write(test.reports...)

			if !test.keepsPod {
				clear(c.pods)
			}
			c.write()
			c.advance(day)
			NewWithT(t).Expect(c.outcome()).To(Equal(test.want))
		})
	}
}

func TestARunThatAnEarlierVersionLeftStaleEndsInThePast(t *testing.T) {
	c := newKyvernoWorkload(t)
	c.kind = "TaskRun"
	c.state = reader.WorkloadUnknown
	clear(c.revisions)
	c.runPod(1, "1")
	c.write(onRevision("Pod", "a=fail"))

	staleSince := c.now.Add(grace)
	verify.SetObserved(c.finding, candorv1alpha1.OutcomeStale)
	c.finding.Status.Conditions = []metav1.Condition{{Type: "Verified", Status: "False", LastTransitionTime: metav1.NewTime(staleSince)}}
	c.now = c.now.Add(90 * day)
	clear(c.pods)
	c.write()
	c.advance(RolloutTime)

	g := NewWithT(t)
	g.Expect(c.states()).To(Equal("WorkloadGone a=WorkloadGone"))
	g.Expect(c.item("a").ClosedTime.Time).To(BeTemporally("==", staleSince))
}

func (c *fakeCluster) finishPod(name string) {
	pod := c.pods[name]
	pod.Status.Phase = corev1.PodFailed
	pod.Status.ContainerStatuses[0].State.Terminated = &corev1.ContainerStateTerminated{FinishedAt: metav1.NewTime(c.now)}
	c.pods[name] = pod
}

func TestWorkEndsAWeekAfterItHasFinished(t *testing.T) {
	job := reader.Ref{Kind: "Job", Name: "web"}
	for name, test := range map[string]struct {
		kind              string
		scanned           reader.Ref
		hasOtherPod, ends bool
	}{
		"a Job":                        {"Job", job, false, true},
		"a Pod":                        {"Pod", reader.Ref{Kind: "Pod", Name: "web"}, false, true},
		"a TaskRun":                    {"TaskRun", reader.Ref{Kind: "Pod", Name: "web-0"}, false, true},
		"a Workflow with a later step": {"Workflow", reader.Ref{Kind: "Pod", Name: "web-0"}, true, false},
		"a JobSet":                     {"JobSet", job, false, true},
		"a database with a setup Job":  {"Cluster", job, true, false},
		"a CronJob":                    {"CronJob", job, false, false},
		"an AdvancedCronJob":           {"AdvancedCronJob", job, false, false},
		"a ScaledJob":                  {"ScaledJob", job, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := newWorkload(t, test.kind)
			c.runPod(0, "1")
			if test.hasOtherPod {
				c.runPod(1, "1")
			}
			c.finishPod("web-0")
			c.pods["web"] = corev1.Pod{Status: c.pods["web-0"].Status}
			c.finished = c.now
			if test.scanned == job && test.kind != job.Kind {
				c.revisions[job] = reader.Object{Ref: job, Owner: reader.Ref{Kind: c.kind, Name: c.name}, Finished: c.now}
			}
			c.reports[test.scanned] = latest("1", "CVE-1")
			c.reconcile()

			g := NewWithT(t)
			c.advance(7*day - time.Second)
			g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
			c.advance(time.Second)
			if !test.ends {
				c.restart()
				g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"))
				return
			}
			g.Expect(c.states()).To(Equal("WorkloadGone CVE-1=WorkloadGone"))
			g.Expect(c.finding.Spec.Tracking.End.Late).To(BeTrue())

			c.lookups = 0
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
			c.finding = nil
			c.restart()
			g.Expect(c.finding).To(BeNil(), "the report does not bring a deleted Finding back")
			g.Expect(c.lookups).To(BeZero())
		})
	}
}

func TestAnOwnerThatStartsAnotherJobKeepsItsDeadline(t *testing.T) {
	c := newWorkload(t, "HelmChart")
	runJob := func(name string, finished time.Time) {
		job := reader.Ref{Kind: "Job", Name: name}
		c.revisions[job] = reader.Object{Ref: job, Owner: reader.Ref{Kind: c.kind, Name: c.name}, Created: c.now, Finished: finished}
		c.reports[job] = latest("1", "CVE-1")
		c.reconcile()
	}

	g := NewWithT(t)
	runJob("install", c.now)
	firstSeen := c.item("CVE-1").FirstSeenTime
	c.advance(30 * day)
	g.Expect(c.states()).To(Equal("WorkloadGone CVE-1=WorkloadGone"))

	runJob("upgrade", time.Time{})
	c.advance(30 * day)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1"), "one of the Jobs has not finished")
	g.Expect(c.item("CVE-1").FirstSeenTime).To(Equal(firstSeen))
}

func TestTheAgeOfTheWorkloadDecidesWhetherItWasARun(t *testing.T) {
	for name, test := range map[string]struct {
		kind, name string
		podAges    []time.Duration
		isRun      bool
	}{
		"a TaskRun":                  {"TaskRun", "build-7", []time.Duration{time.Minute}, true},
		"an old Pod with a new flaw": {"TaskRun", "build-7", []time.Duration{400 * day}, false},
		"an old and a new Pod":       {"Workflow", "build-7", []time.Duration{time.Minute, 9 * day}, false},
		"a chosen name":              {"TaskRun", "build", []time.Duration{time.Minute}, false},
		"a database with a new Pod":  {"Cluster", "pg-16", []time.Duration{time.Minute}, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := newWorkload(t, test.kind)
			c.name = test.name
			c.state = reader.WorkloadUnknown
			for i, age := range test.podAges {
				c.runPod(i, "1")
				name := fmt.Sprint(c.name, "-", i)
				pod := c.pods[name]
				pod.CreationTimestamp = metav1.NewTime(c.now.Add(-age))
				c.pods[name] = pod
				c.reports[reader.Ref{Kind: reader.PodKind, Name: name}] = latest("1")
			}
			c.reports[reader.Ref{Kind: reader.PodKind, Name: c.name + "-0"}] = latest("1", "CVE-1")
			c.reconcile()

			g := NewWithT(t)
			g.Expect(c.writesDuring(c.restart)).To(BeZero())

			clear(c.pods)
			clear(c.reports)
			c.reconcile()
			c.advance(day)
			g.Expect(c.outcome()).To(Equal("WorkloadGone"))
			g.Expect(history.IsRun(&c.finding.Spec)).To(Equal(test.isRun))
		})
	}
}
