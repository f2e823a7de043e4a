// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestAnotherWorkloadsReportDoesNotReplaceAContainersOwn(t *testing.T) {
	invalid := newReport("StatefulSet", "production")
	invalid.Object["report"] = "invalid"

	for want, own := range map[coverage.Cause][]any{
		coverage.NeverScanned:   nil,
		coverage.ReportInvalid:  {invalid},
		coverage.ReportOutdated: {scannedAt(newReport("StatefulSet", "production"), noon.Add(-coverage.MaxAge-time.Second))},
	} {
		g, s, pod := NewWithT(t), NewSearch(), newPod("production-0", "StatefulSet/production", "a")
		fill(s, append(own, pod, scannedAt(newReport("StatefulSet", "staging"), noon)))

		checker := coverage.Checker{Cluster: s.inventory, Types: SearchedReportTypes()[:1], Now: noon}
		g.Expect(checker.Add(t.Context(), []corev1.Pod{*pod})).To(Succeed())
		g.Expect(checker.Containers()).To(HaveExactElements(And(HaveField("Cause", want), HaveField("SharedDigests", HaveLen(1)))))
	}
}
