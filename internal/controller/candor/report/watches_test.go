// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestARescanIsReconciledOnlyIfItCanChangeAFinding(t *testing.T) {
	g, n := NewWithT(t), newLargeNamespace(t)
	n.Metrics = metrics.NewMetrics(n.cache)
	var last *pool.Report
	update := func(next *pool.Report) []findings.Identity {
		n.HandleReportChange(t.Context(), n.reportType, reportstore.ReportChange{Old: last, New: next})
		last = next
		return n.takeQueued()
	}
	rescan := func(outcome string, seconds int64) []findings.Identity {
		result := builder.Result("kyverno", "security", "", outcome, "high")
		result["timestamp"] = map[string]any{"seconds": seconds}
		return update(n.Cluster.Pool.Add(n.reportType, builder.PolicyReport("shop", "web0", []any{result}, builder.Scope("StatefulSet", "web0"))))
	}
	g.Expect(rescan("fail", 1)).To(ConsistOf(statefulSet(0)))
	g.Expect(rescan("fail", 2)).To(BeEmpty())
	g.Expect(rescan("pass", 3)).To(ConsistOf(statefulSet(0)))
	g.Expect(update(last)).To(ConsistOf(statefulSet(0)), "a resync")

	n.Cluster.Rejections.Record(&candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop"}}, apierrors.NewBadRequest("denied"))
	g.Expect(rescan("pass", 4)).To(ConsistOf(statefulSet(0)))
}

func TestANewTimeInATrivyReportIsAChange(t *testing.T) {
	g, n := NewWithT(t), newLargeNamespace(t)
	reportType, _ := provider.ReportTypes().ByProvider("trivy")
	scan := func(day string) *pool.Report {
		report := builder.VulnerabilityReport("shop", "StatefulSet", "web0", "app", builder.Vulnerabilities(1, "HIGH"))
		g.Expect(unstructured.SetNestedField(report.Object, day+"T00:00:00Z", "report", "updateTimestamp")).To(Succeed())
		return n.Cluster.Pool.Add(reportType, report)
	}
	g.Expect(n.isUnchangedRescan(reportType, reportstore.ReportChange{Old: scan("2026-03-01"), New: scan("2026-03-01")})).To(BeTrue())
	g.Expect(n.isUnchangedRescan(reportType, reportstore.ReportChange{Old: scan("2026-03-01"), New: scan("2026-03-09")})).To(BeFalse())
}
