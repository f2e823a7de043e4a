// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

// newRunningSet returns a StatefulSet with one Pod and a report on that Pod's image.
func newRunningSet(t *testing.T, entries ...string) *fakeCluster {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "old")
	c.report(0, latest("old", entries...))
	return c
}

func TestAFullListOfImageIDsForgetsThoseThatNoLongerRun(t *testing.T) {
	for rebuilds, want := range map[int]int{1: 2, maxImageIDs - 1: maxImageIDs, maxImageIDs: 2} {
		c := newRunningSet(t, "CVE-1")
		for i := 1; i <= rebuilds; i++ {
			c.runPod(1, fmt.Sprint(i))
			c.report(0, latest(fmt.Sprint(i), "CVE-1"))
		}

		g := NewWithT(t)
		recorded := c.finding.Spec.Tracking.ImageIDs
		g.Expect(recorded).To(HaveLen(want), "%d rebuilds", rebuilds)
		g.Expect(recorded).To(ContainElements(HaveField("ID", "sha256:old"), HaveField("ID", fmt.Sprint("sha256:", rebuilds))))
	}
}

func TestARebuildIsNotRecordedAsTheOnlyImageOfAStoredFinding(t *testing.T) {
	c := newRunningSet(t, "CVE-1")
	c.finding.Spec.Tracking.ImageIDs = nil
	c.runPod(1, "new")
	c.report(0, latest("new", "CVE-1"))

	NewWithT(t).Expect(c.finding.Spec.Tracking.ImageIDs).To(BeEmpty())
}

func TestANewFindingReadsPodsOnlyForTheVulnerabilitiesOfATag(t *testing.T) {
	for _, test := range []struct {
		class findings.Class
		tag   string
		reads int
	}{
		{findings.ClassVulnerability, "latest", 1},
		{findings.ClassVulnerability, "", 0},
		{findings.ClassCheck, "latest", 0},
	} {
		c := newWorkload(t, "StatefulSet")
		c.reportType.Class = test.class
		c.report(0, image(test.tag, "A"))

		NewWithT(t).Expect(c.podReads).To(HaveLen(test.reads), "%+v", test)
	}
}
