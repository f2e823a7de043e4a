// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"fmt"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

// newReport returns a report about a StatefulSet. counts holds the number of vulnerabilities for each rank, starting with Unknown.
func newReport(namespace, workload, image string, counts ...int) *unstructured.Unstructured {
	entries := []any{}
	for rank, count := range counts {
		for i := range count {
			entries = append(entries, builder.Vulnerability(fmt.Sprintf("CVE-202%d-%05d", rank, i), image, findings.Rank(rank).String()))
		}
	}
	return builder.VulnerabilityReport(namespace, "StatefulSet", workload, "app", entries, builder.Tag(image))
}

func add(t *testing.T, p *Pool, report *unstructured.Unstructured) *Report {
	t.Helper()
	return p.Add(trivy.Vulnerabilities(), report)
}

func read(r *Report) findings.Report {
	subject := r.Subjects()[0]
	return r.Read(subject.Kind, subject.Name)[0]
}

func hasEntries(count int, isPartial bool) OmegaMatcher {
	return WithTransform(read, And(HaveField("Entries", HaveLen(count)), HaveField("IsPartial", isPartial)))
}

func TestImagesAndIDsAreStoredOnce(t *testing.T) {
	g, p := NewWithT(t), New(1<<30)
	for i := range 30 {
		report := newReport(fmt.Sprint("team-", i%7), fmt.Sprint("web", i), fmt.Sprint("image", i%3), 0, 0, 0, 100)
		want, err := reports.Read(trivy.Vulnerabilities(), report)
		g.Expect(err).NotTo(HaveOccurred())
		got := read(add(t, p, report))
		want[0].Content = got.Content
		g.Expect(got).To(Equal(want[0]))
	}
	g.Expect(p.contents.byHash).To(HaveLen(3))
	g.Expect(p.contents.texts).To(HaveLen(100+3), "the IDs, and one package for each image")
}

func TestANamespaceOverItsLimitLosesTheLeastSevereEntriesAndRecovers(t *testing.T) {
	g, p := NewWithT(t), New(namespaceShares*(256<<10))
	var notified []string
	p.AddHandler(func(namespace string) { notified = append(notified, namespace) })
	mixedReport := newReport("full", "mixed", "mixed", 1, 1, 1, 1, 1)
	mixed, other := add(t, p, mixedReport), add(t, p, newReport("other", "mixed", "mixed", 1, 1, 1, 1, 1))
	large := add(t, p, newReport("full", "large", "large", 0, 2000, 0, 1))
	critical := add(t, p, newReport("full", "critical", "critical", 0, 0, 0, 0, 5))

	g.Expect(mixed).To(hasEntries(3, true))
	g.Expect(mixed.Omitted()).To(And(HaveField("Reason", findings.DropNamespaceLimit), HaveField("Count", 2)))
	g.Expect(large).To(hasEntries(1, true))
	g.Expect(critical).To(hasEntries(5, false))
	g.Expect(other).To(hasEntries(5, false), "each namespace has its own limit")
	g.Expect(len(p.contents.texts)).To(BeNumerically("<", 20), "the omitted entries are freed")
	g.Expect(notified).To(ConsistOf("full"))
	g.Expect(p.Recover()).To(BeEmpty())

	p.Release(large)
	g.Expect(p.Recover()).To(ConsistOf(BeIdenticalTo(mixed)))
	newer := mixedReport.DeepCopy()
	newer.SetResourceVersion("2")
	g.Expect(p.Restore(trivy.Vulnerabilities(), mixed, newer)).To(BeFalse(), "the watch delivers the newer version")
	g.Expect(p.Restore(trivy.Vulnerabilities(), mixed, mixedReport)).To(BeTrue())
	g.Expect(mixed).To(hasEntries(5, false))
	g.Expect(p.Usage().Incomplete).To(HaveEach(0))
}

func TestAClusterOverItsLimitKeepsTheMostSevereEntries(t *testing.T) {
	g, p := NewWithT(t), New(1<<20)
	early := add(t, p, newReport("team-0", "early", "critical", 0, 0, 0, 1, 1))
	var high []*Report
	for i := range 300 {
		high = append(high, add(t, p, newReport(fmt.Sprint("team-", i%10), fmt.Sprint("web", i), "high", 0, 0, 0, 10)))
	}
	late := add(t, p, newReport("team-1", "late", "critical", 0, 0, 0, 1, 1))
	g.Expect([]*Report{early, late}).To(HaveEach(hasEntries(1, true)))
	g.Expect(high).To(HaveEach(hasEntries(0, true)))
	g.Expect(p.Usage().Incomplete).To(Equal(map[string]int{findings.DropClusterLimit: 302, findings.DropNamespaceLimit: 0}))
	g.Expect(p.Usage().Needed).To(BeNumerically(">", p.Usage().Limit))

	for _, r := range high[100:] {
		p.Release(r)
	}
	g.Expect(p.Recover()).To(HaveLen(102))
}

func TestAReportThatDoesNotFitAtAllIsPartialUntilThereIsRoom(t *testing.T) {
	g, p := NewWithT(t), New(namespaceShares*(256<<10))
	add(t, p, newReport("full", "first", "first", 0, 0, 0, 0, 800))
	secondReport := newReport("full", "second", "second", 0, 0, 0, 0, 800)
	second := add(t, p, secondReport)
	g.Expect(second).To(hasEntries(0, true))
	g.Expect(p.Recover()).To(BeEmpty())
	first := add(t, p, newReport("full", "first", "first", 0, 0, 0, 0, 800))
	g.Expect(first).To(hasEntries(800, false), "a rescan keeps its place")

	p.Release(first)
	g.Expect(p.Recover()).To(ConsistOf(BeIdenticalTo(second)))
	g.Expect(p.Restore(trivy.Vulnerabilities(), second, secondReport)).To(BeTrue())
	g.Expect(second).To(hasEntries(800, false))
}

func TestAReportWithTooManySubjectsCastsDoubtOnEveryResource(t *testing.T) {
	g, p := NewWithT(t), New(namespaceShares*(256<<10))
	result := builder.Result("kyverno", "limits", "", "fail", "critical")
	var resources []any
	for i := range 500 {
		resources = append(resources, map[string]any{"kind": "Service", "name": fmt.Sprint("web", i)})
	}
	result["resources"] = resources
	r := p.Add(openreports.PolicyReports(), builder.PolicyReport("full", "all", []any{result}))
	g.Expect(r.IsUnlisted()).To(BeTrue())
	g.Expect(r.Subjects()).To(BeEmpty())
	g.Expect(r.Read("Service", "web7")).To(ConsistOf(HaveField("IsPartial", true)))
}

func TestARecreatedReportReplacesTheUsageOfItsPredecessor(t *testing.T) {
	g, p := NewWithT(t), New(namespaceShares*(256<<10))
	var versions []*Report
	for i := range 5 {
		report := newReport("team", "web", fmt.Sprint("image", i), 0, 800)
		report.SetUID(types.UID(fmt.Sprint(i)))
		report.SetResourceVersion(fmt.Sprint(i))
		versions = append(versions, add(t, p, report))
		g.Expect(versions[i]).To(hasEntries(800, false))
	}
	needed := p.Usage().Needed
	p.Release(versions[3])
	g.Expect(p.Usage().Needed).To(Equal(needed), "a late delete event does not release the successor")
}

func TestRandomChangesKeepTheLimitsAndLeaveNothingBehind(t *testing.T) {
	g, p, random := NewWithT(t), New(200<<10), rand.New(rand.NewPCG(1, 1))
	p.IsSelected = func(namespace string) bool { return namespace != "team-0" || random.IntN(2) == 0 }
	stored, objects := map[int]*Report{}, map[*Report]*unstructured.Unstructured{}
	for range 3000 {
		switch i, image := random.IntN(60), random.IntN(12); {
		case random.IntN(20) == 0:
			for _, r := range p.Recover() {
				g.Expect(p.Restore(trivy.Vulnerabilities(), r, objects[r])).To(BeTrue())
			}
		case stored[i] != nil && random.IntN(3) > 0:
			p.Release(stored[i])
			delete(stored, i)
		default:
			report := newReport(fmt.Sprint("team-", i%5), fmt.Sprint("web", i), fmt.Sprint(image), image, 2*image, image%5, image%3, image/10*60)
			stored[i] = add(t, p, report)
			objects[stored[i]] = report
		}
		for _, r := range stored {
			all := objects[r].Object["report"].(map[string]any)["vulnerabilities"].([]any)
			floor, _ := r.namespace.effectiveFloor()
			if result := read(r); r.floor != nothing && result.IsPartial != (len(result.Entries) < len(all)) || r.countBelow(floor) > r.countBelow(r.floor) {
				t.Fatalf("%s has %d of %d entries at floor %d; partial: %t", r.name, len(result.Entries), len(all), floor, result.IsPartial)
			}
		}
	}
	p.ReleaseAll("trivy")
	g.Expect(p.cluster.need).To(BeZero())
	g.Expect([]any{p.namespaces, p.cluster.users, p.spare, p.contents.byHash, p.contents.texts}).To(HaveEach(BeEmpty()))
}
