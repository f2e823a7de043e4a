// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestASuspendedWorkloadStandsInForAGatewayWithAPlaceholderImage(t *testing.T) {
	g := NewWithT(t)
	gateway := newRevision("Deployment", "gateway", "", 1)
	containers := []any{map[string]any{"name": "app", "image": "auto"}}
	g.Expect(unstructured.SetNestedSlice(gateway.Object, containers, "spec", "template", "spec", "containers")).To(Succeed())
	resources := []any{gateway, newRevision("ReplicaSet", "gateway-1", "Deployment/gateway", 1), newPod("gateway-1-a", "ReplicaSet/gateway-1", "a")}
	g.Expect(readBasis(t, resources...).Unscanned()).To(ConsistOf(HaveField("Cause", coverage.Injected)))

	basis := readBasis(t, append(resources, scannedAt(newReport("CronJob", "proxy", xz), noon))...)
	g.Expect(basis.Unscanned()).To(BeEmpty())

	standIn := newFinding("proxy", "HIGH")
	standIn.Spec.Source.Container = "app"
	for digit, isIdle := range map[string]bool{"a": false, "b": true} {
		standIn.Spec.Evidence = &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Digest: "sha256:" + strings.Repeat(digit, 64)}}
		g.Expect(basis.Running().IsIdle(&standIn)).To(Equal(isIdle), digit)
	}
}
