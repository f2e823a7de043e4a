// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
)

func TestANamespaceOverItsLimitDoesNotUseTheMemoryOfOthers(t *testing.T) {
	g, p := NewWithT(t), New(1<<20)
	quiet := add(t, p, newReport("quiet", "web", "web", 1, 1))
	for i := range 10 {
		add(t, p, newReport("noisy", fmt.Sprint("batch", i), fmt.Sprint("batch", i), 0, 0, 0, 3000+i))
	}
	for i := range 25 { // these packages are in no other image
		report := newReport("noisy", fmt.Sprint("job", i), "job", 0, 0, 0, 400)
		for n, item := range report.Object["report"].(map[string]any)["vulnerabilities"].([]any) {
			item.(map[string]any)["resource"] = fmt.Sprint("package-", i, "-", n)
		}
		add(t, p, report)
	}
	g.Expect(quiet).To(hasEntries(2, false))
	g.Expect(p.Usage().Incomplete).To(Equal(map[string]int{findings.DropClusterLimit: 0, findings.DropNamespaceLimit: 35}))
}

func TestUnselectedNamespacesAreOmittedFirst(t *testing.T) {
	g, p := NewWithT(t), New(1<<20)
	selected := map[string]bool{"shop": true}
	p.IsSelected = func(namespace string) bool { return selected[namespace] }
	early := add(t, p, newReport("shop", "early", "web", 1, 1))
	var unselected []*Report
	for i := range 240 {
		unselected = append(unselected, add(t, p, newReport(fmt.Sprint("lab-", i%8), fmt.Sprint("web", i), "lab", 0, 0, 0, 0, 3)))
	}
	late := add(t, p, newReport("shop", "late", "web", 1, 1))
	g.Expect([]*Report{early, late}).To(HaveEach(hasEntries(2, false)))
	g.Expect(unselected).To(And(ContainElement(hasEntries(0, true)), ContainElement(hasEntries(3, false))), "only as many as necessary")
	g.Expect(p.Usage().Incomplete).To(HaveEach(0), "no Finding is affected")
	g.Expect(p.Recover()).To(BeEmpty())

	var omitted *Report
	for _, r := range unselected {
		if r.Omitted() != nil {
			omitted = r
		}
	}
	selected[omitted.GetNamespace()] = true
	for _, r := range unselected {
		if r.GetNamespace() != omitted.GetNamespace() {
			p.Release(r)
		}
	}
	g.Expect(p.Recover()).To(And(HaveLen(30), ContainElement(BeIdenticalTo(omitted))))
	g.Expect(p.Restore(trivy.Vulnerabilities(), omitted, newReport(omitted.GetNamespace(), omitted.Subjects()[0].Name, "lab", 0, 0, 0, 0, 3))).To(BeTrue())
	g.Expect(omitted).To(hasEntries(3, false))
}

func TestOldRevisionsCountAgainstTheLimit(t *testing.T) {
	g, p := NewWithT(t), New(1<<20)
	const revisions = 1<<20/revisionBytes - 8
	p.CountRevisions(revisions)
	r := add(t, p, newReport("shop", "web", "web", 0, 1))
	g.Expect(r.Omitted()).To(HaveField("Reason", findings.DropClusterLimit))
	p.CountRevisions(-revisions)
	g.Expect(p.Recover()).To(ConsistOf(BeIdenticalTo(r)))
}
