// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/support/builder"
)

func readBasis(t *testing.T, resources ...any) Basis {
	t.Helper()
	s := NewSearch()
	basis, err := s.Basis(t.Context(), BasisInput{Findings: fill(s, resources), Now: scanTime})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return basis
}

func TestAReportDescribesEveryContainerWithItsDigest(t *testing.T) {
	g := NewWithT(t)
	pod := withSidecar(newPod("web-1-a", "ReplicaSet/web-1", "a"))
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: "proxy", ImageID: "mirror.example/mesh@sha256:2"}}
	gateway := builder.VulnerabilityReport("mesh", "StatefulSet", "gateway", "envoy",
		[]any{builder.Vulnerability(xz, "xz", "CRITICAL")}, builder.Tag("2"))
	own := []any{newRevision("ReplicaSet", "web-1", "Deployment/web", 1), pod, newReport("ReplicaSet", "web-1")}

	found, warnings := search(t, xz, append(own, gateway)...)
	g.Expect(found).To(ConsistOf(HavePrefix("StatefulSet/gateway envoy"), HavePrefix("Deployment/web proxy")))
	g.Expect(warnings).To(BeEmpty())
	g.Expect(readBasis(t, append(own, gateway)...).String()).To(Equal("2 of 2 containers are scanned."))

	g.Expect(readBasis(t, own...).Unscanned()).To(ConsistOf(HaveField("Cause", coverage.Injected)), "the other namespace is not readable")
	outdated := scannedAt(gateway, scanTime.Add(-coverage.MaxAge-time.Hour))
	g.Expect(readBasis(t, append(own, outdated)...).Unscanned()).To(ConsistOf(HaveField("Cause", coverage.ReportOutdated)))
}

func TestAnUnknownDigestIsMatchedByTagUnlessItWasScannedBefore(t *testing.T) {
	g := NewWithT(t)
	resources := []any{
		newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newPod("web-1-a", "ReplicaSet/web-1", "b"), newReport("ReplicaSet", "web-1"),
	}
	basis := readBasis(t, resources...)
	g.Expect(basis.String()).To(Equal("1 of 1 container is scanned. For 1 container, Candor could match the report only by the image's tag."))
	g.Expect(basis.IsComplete()).To(BeTrue())

	earlier := newFindingWithEntry("trivy", 1, xz, func(f *candorv1alpha1.Finding) {
		f.Spec.Source.Container, f.Spec.Evidence.Artifact.Digest = "app", "sha256:"+strings.Repeat("b", 64)
	})
	basis = readBasis(t, append(resources, earlier)...)
	g.Expect(basis.Unscanned()).To(ConsistOf(HaveField("Cause", coverage.OtherImage)))
	g.Expect(basis.MatchedByTag()).To(BeEmpty())
}
