// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestEntriesStayWhilePodsRunTheOldDigestOfATag(t *testing.T) {
	for name, test := range map[string]struct {
		remaining []string
		want      string
	}{
		"a clean image": {nil, "Resolved"},
		"a partial fix": {[]string{"CVE-2"}, "StillPresent CVE-2"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newWorkload(t, "StatefulSet")
			c.runPod(0, "old")
			c.runPod(1, "old")
			c.report(0, latest("old", "CVE-1", "CVE-2"))
			c.report(0, latest("rebuilt", "CVE-1", "CVE-2"))
			g.Expect(c.finding.Spec.Evidence.Artifact.Digest).To(Equal("sha256:old"))
			c.report(0, latest("fixed", test.remaining...))
			c.runPod(1, "fixed")
			c.advance(grace + time.Minute)
			g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
			g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("Pod web-0 still runs the image sha256:old"))
			g.Expect(c.last.NextCheck).To(BeTemporally("~", c.now, 15*time.Minute), "the Pods are read again")
			c.runPod(0, "fixed")
			g.Expect(c.outcome()).To(Equal(test.want))
		})
	}
}

func TestEvidenceNamesTheRunningImageWhileARolloutIsStuck(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "1.0")
	c.report(0, image("1.0", "CVE-1"))
	before := c.finding.Spec.Evidence
	next := image("1.1", "CVE-1")
	next.Entries[0].Installed = "1.1"
	next.Content[0]++
	c.report(0, next)
	NewWithT(t).Expect(c.finding.Spec.Evidence).To(Equal(before))
}

func TestNewRatingResolvesNothingUntilThePodsAreReplaced(t *testing.T) {
	for _, severity := range []string{"MEDIUM", "UNKNOWN"} {
		t.Run(severity, func(t *testing.T) {
			g := NewWithT(t)
			c := newWorkload(t, "StatefulSet")
			c.runPod(0, "old")
			c.report(0, image("old", "CVE-1", "CVE-9:LOW"))
			c.report(0, image("old", "CVE-1:"+severity, "CVE-9:LOW"))
			g.Expect(c.outcome()).To(Equal("OutOfPolicy"))
			c.report(0, image("new", "CVE-9:LOW"))
			g.Expect(c.outcome()).To(Equal("OutOfPolicy"), "the Pod still runs the old image")
			g.Expect(c.last.NextCheck).To(BeTemporally("~", c.now, time.Minute), "the Pods are read again")
			c.runPod(0, "new")
			g.Expect(c.outcome()).To(Equal("Resolved"))
		})
	}
}

// newPodSet returns a custom resource with one Pod for each of the builds "old" and "new".
func newPodSet(t *testing.T) *fakeCluster {
	c := newWorkload(t, podSet)
	c.runPod(0, "old")
	c.runPod(1, "new")
	return c
}

func TestContainerOfACustomResourceHasNoReport(t *testing.T) {
	for name, test := range map[string]struct {
		hasContainer bool
		want         string
	}{
		"ends if no Pod has the container":      {false, "WorkloadGone"},
		"stays open if a Pod has the container": {true, "StillPresent CVE-1"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newPodSet(t)
			c.pods["web-0"].Spec.Containers[0].Name = "other"
			other := image("old")
			other.Subject.Container = "other"
			c.report(0, other)
			c.report(1, image("new", "CVE-1"))
			if !test.hasContainer {
				c.deletePod(1)
			}
			c.deleteReport(1)
			c.advance(grace + time.Minute)
			NewWithT(t).Expect(c.outcome()).To(Equal(test.want))
		})
	}
}

func TestUnlistedIDStaysOpenWhileItsPodIsRescanned(t *testing.T) {
	g := NewWithT(t)
	c := newPodSet(t)
	common := manyIDs(30, "CVE-2024-1%03d")
	openIDs := func() []history.Item {
		c.advance(RolloutTime)
		return history.OpenEntries(c.finding.Spec.History)
	}
	c.report(0, image("old", common...))
	g.Expect(openIDs()).To(HaveLen(30))
	c.deleteReport(0)
	c.report(1, image("new", "CVE-2025-1"))
	g.Expect(openIDs()).To(HaveLen(31))

	c.deleteReport(1)
	c.report(0, image("old", common...))
	g.Expect(openIDs()).To(HaveLen(31))
	c.deletePod(1)
	g.Expect(openIDs()).To(HaveLen(30))
}

func TestScansOfOtherPodsDoNotPostponeANewEntry(t *testing.T) {
	c := newPodSet(t)
	c.report(0, image("old", "CVE-1"))
	c.report(1, image("new"))
	c.advance(time.Minute)
	c.report(1, image("new", "CVE-2"))
	for range 3 {
		c.advance(RolloutTime / 2)
		c.report(0, image("old", "CVE-1"))
	}
	NewWithT(t).Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
}

func TestSuppressionOfOneImageDoesNotHideTheEntriesOfAnother(t *testing.T) {
	g := NewWithT(t)
	c := newPodSet(t)
	c.suppress(candorv1alpha1.SuppressionSpec{ImageRepositories: []string{"shop/web"}})
	c.report(0, image("old", "CVE-1:CRITICAL"))
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(1))
	other := image("new", "CVE-2")
	other.Artifact.Repository = "shop/worker"
	c.report(1, other)
	c.advance(RolloutTime)
	g.Expect(c.outcome()).To(Equal("StillPresent CVE-1 CVE-2"))
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeZero())
}
