// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestAnImageIsDescribedByTheCurrentReportsOfAllNamespaces(t *testing.T) {
	g, p := NewWithT(t), New(1<<30)
	first, second := "sha256:"+strings.Repeat("a", 64), "sha256:"+strings.Repeat("b", 64)
	scan := func(namespace, digest string) *Report {
		report := newReport(namespace, "gateway", "proxy", 0, 0, 0, 1)
		g.Expect(unstructured.SetNestedField(report.Object, digest, "report", "artifact", "digest")).To(Succeed())
		return add(t, p, report)
	}
	from := func(namespace string) OmegaMatcher { return HaveField("Subject.Namespace", namespace) }

	edge := scan("edge", first)
	scan("mesh", first)
	g.Expect(p.DescribeImage("trivy", first)).To(ConsistOf(from("edge"), from("mesh")))
	g.Expect(p.DescribeImage("rhacs", first)).To(BeEmpty())

	mesh := scan("mesh", second)
	g.Expect(p.DescribeImage("trivy", first)).To(ConsistOf(from("edge")))
	g.Expect(p.DescribeImage("trivy", second)).To(ConsistOf(from("mesh")))

	p.Release(edge)
	p.Release(mesh)
	g.Expect(p.images).To(BeEmpty())
}
