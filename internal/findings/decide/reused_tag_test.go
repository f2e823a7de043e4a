// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/test/support/slow"
)

// platform is how the nodes and the scanner handle images.
type platform struct {
	// suffixes holds what each node adds to the digest that the scanner reports.
	suffixes [3]string
	// isCRIO is true if the nodes add their suffix only to the digests of some builds.
	isCRIO bool
	// keepsImages is true if a node pulls a tag only if it has no copy.
	keepsImages bool
	// scansNodes is true if the scanner reads a running container's files, if there is one, and reports no digest.
	scansNodes bool
}

// reusedTag knows what Candor cannot see: the build in the registry, and the build on each node. Build n has all IDs from the n-th on.
type reusedTag struct {
	*fakeCluster
	platform
	random  *rand.Rand
	ids     []string
	ratings map[string]string
	pushed  int
	// copies and running map a node to a build.
	copies, running map[int]int
	log             []string
}

func (r *reusedTag) startPod(node int) {
	if _, hasCopy := r.copies[node]; !hasCopy || !r.keepsImages {
		r.copies[node] = r.pushed
	}
	r.running[node] = r.copies[node]
	r.log = append(r.log, fmt.Sprintf("node %d starts build %d", node, r.running[node]))

	suffix := r.suffixes[node]
	if r.isCRIO && r.running[node]%2 == 0 {
		suffix = ""
	}
	r.runPod(node, fmt.Sprint(r.running[node], suffix))
}

// scanTag reports on the tag. A scanner with a broken database finds nothing.
func (r *reusedTag) scanTag(isBroken bool) {
	build := r.pushed
	if nodes := slices.Sorted(maps.Keys(r.running)); r.scansNodes && len(nodes) > 0 {
		build = r.running[nodes[0]]
	}
	var entries []string
	for _, id := range r.ids[build:] {
		entries = append(entries, id+":"+r.ratings[id])
	}
	if isBroken {
		entries = nil
	}
	report := latest(fmt.Sprint(build), entries...)
	if r.scansNodes {
		report.Artifact.Digest = ""
	}
	r.log = append(r.log, fmt.Sprintf("the scan of build %d has %v", build, entries))
	r.report(0, report)
}

func (r *reusedTag) changeSomething() {
	node, id := r.random.IntN(len(r.suffixes)), r.ids[r.random.IntN(len(r.ids))]
	switch r.random.IntN(12) {
	case 0, 1:
		r.pushed = min(r.pushed+1, len(r.ids))
	case 2, 3, 4:
		r.startPod(node)
	case 5, 6, 7:
		r.scanTag(false)
	case 8:
		r.log = append(r.log, fmt.Sprintf("node %d stops", node))
		delete(r.running, node)
		r.deletePod(node)
	case 9:
		r.ratings[id] = []string{"MEDIUM", "HIGH", "CRITICAL"}[r.random.IntN(3)]
	case 10:
		r.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{id}})
	default:
		r.log = append(r.log, "the report expires, and the manager restarts")
		r.deleteReport(0)
		r.restart()
	}
	r.advance(time.Duration(1+r.random.IntN(90)) * time.Minute)
}

// listPresent returns the IDs in the running Pods, or else in the build that the next Pod pulls.
func (r *reusedTag) listPresent() []string {
	return r.ids[slices.Min(append(slices.Collect(maps.Values(r.running)), r.pushed)):]
}

func (r *reusedTag) listFixedSince(t time.Time) []string {
	var ids []string
	for _, item := range history.ClosedEntries(r.finding.Spec.History) {
		if item.IsFixed() && !item.ClosedTime.Time.Before(t) {
			ids = append(ids, item.ID)
		}
	}
	return ids
}

// The simulation stays within the documented limits of Findings: no build brings an ID back, and the scanner misses entries only
// in an image that it has scanned before.
func TestNoIDIsFixedWhileItRunsUnderAReusedTag(t *testing.T) {
	mixed := [3]string{"-amd64", "-amd64", "-arm64"}
	for name, p := range map[string]platform{
		"the scanner's digests":                     {},
		"the scanner's digests and old copies":      {keepsImages: true},
		"a digest for each platform":                {suffixes: mixed},
		"a digest for each platform and old copies": {suffixes: mixed, keepsImages: true},
		"either digest":                             {suffixes: mixed, isCRIO: true},
		"either digest and old copies":              {suffixes: mixed, isCRIO: true, keepsImages: true},
		"no digests":                                {scansNodes: true},
	} {
		t.Run(name, func(t *testing.T) {
			fixes := 0
			for seed := range slow.Seeds(15) {
				r := &reusedTag{
					fakeCluster: newWorkload(t, "StatefulSet"), platform: p, random: rand.New(rand.NewPCG(seed, 0)),
					ids: manyIDs(5, "CVE-2026-%d"), ratings: map[string]string{}, copies: map[int]int{}, running: map[int]int{},
				}
				fixes += r.simulate(seed)
			}
			NewWithT(t).Expect(fixes).To(BeNumerically(">", 0), "real fixes must still count")
		})
	}
}

// simulate returns the number of fixes.
func (r *reusedTag) simulate(seed uint64) int {
	if r.keepsImages {
		r.pullPolicy = corev1.PullIfNotPresent
	}
	if r.isCRIO {
		r.runtime = "cri-o"
	}
	for node := range r.random.IntN(3) { // without a Pod, the workload is like a CronJob between two runs
		r.startPod(node)
	}
	r.scanTag(false)
	if seed%4 == 0 {
		r.scanTag(true)
		r.advance(time.Hour)
		NewWithT(r.t).Expect(r.listFixedSince(start)).To(BeEmpty(), "seed %d: %q", seed, r.log)
		r.scanTag(false)
	}
	for range 30 {
		before := r.now
		r.changeSomething()
		for _, id := range r.listFixedSince(before) {
			NewWithT(r.t).Expect(r.listPresent()).NotTo(ContainElement(id), "seed %d: %q", seed, r.log)
		}
	}
	return len(r.listFixedSince(start))
}

func TestABuildThatWasNeverScannedFixesNothing(t *testing.T) {
	for suffix, want := range map[string]candorv1alpha1.Outcome{"": "", "-amd64": candorv1alpha1.OutcomeStale} {
		c := newWorkload(t, "StatefulSet")
		c.runPod(0, "old"+suffix)
		c.report(0, latest("old", "CVE-1", "CVE-2"))
		c.runPod(0, "middle"+suffix)
		c.report(0, latest("rebuilt", "CVE-2"))
		c.advance(2 * grace)
		NewWithT(t).Expect(c.item("CVE-1").Outcome).To(Equal(want))
	}
}

func TestTheOldImageOfAnotherPlatformIsNotMistakenForTheRebuild(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.runPod(0, "old-amd64")
	c.report(0, latest("old", "CVE-1", "CVE-2"))
	c.runPod(1, "old-arm64")
	c.report(0, latest("rebuilt", "CVE-2"))
	c.runPod(0, "rebuilt-amd64")
	NewWithT(t).Expect(c.item("CVE-1").IsFixed()).To(BeFalse())
	c.runPod(1, "rebuilt-arm64")
	NewWithT(t).Expect(c.item("CVE-1").IsFixed()).To(BeTrue())
}

func TestWithoutDigestsAndPodsOnlyAnotherTagProvesAFix(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.report(0, withoutDigest("CVE-1"))
	clean := withoutDigest()
	c.report(0, clean)
	NewWithT(t).Expect(c.outcome()).To(Equal("Stale"))
	clean.Artifact.Tag = "2"
	c.report(0, clean)
	NewWithT(t).Expect(c.outcome()).To(Equal("Resolved"))
}
