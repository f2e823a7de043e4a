// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/fakes/fakecache"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestClusterPolicyReadsOnlyTheReportsOfChangedNamespaces(t *testing.T) {
	const list = 1000
	g, cached, reportType, reportPool := NewWithT(t), fakecache.New(), trivy.Vulnerabilities(), pool.New(1<<30)
	r := ClusterSignalPolicyReconciler{Cache: cached, SignalPolicyReconciler: &SignalPolicyReconciler{
		Client: cached.Client(), Clock: clocktesting.NewFakeClock(time.Time{}), Exploits: &exploits.Store{},
		Providers: &reportstore.Providers{ReportTypes: findings.ReportTypes{reportType}, Sources: map[string]reportstore.Source{
			"trivy": cached.Source(reportstore.EmptyReportObject(reportType), reportstore.ReportIndexers()),
		}},
	}}
	r.Exploits.Set(exploits.Data{ReadAttempted: true})
	scan := func(team string, workload, unrated int) {
		namespace := cache.NamespaceType()
		namespace.SetName(team)
		cached.Add(namespace, namespace)
		full := builder.VulnerabilityReport(team, "StatefulSet", fmt.Sprint("web", workload), "app", builder.Vulnerabilities(unrated, "UNKNOWN"))
		report := reportPool.Add(reportType, full)
		cached.Add(reportstore.EmptyReportObject(reportType), report)
	}
	for i := range list {
		scan("large", i, 1)
	}
	p := builder.ClusterPolicy("platform", []string{"trivy"})
	cached.Add(&candorv1alpha1.ClusterSignalPolicy{}, p)
	countUnrated := func() int32 {
		g.Expect(r.Sync(t.Context(), p)).Error().NotTo(HaveOccurred())
		g.Expect(p.Status.Omitted).To(ConsistOf(HaveField("Reason", "Unrated")))
		return p.Status.Omitted[0].Count
	}
	g.Expect(countUnrated()).To(BeEquivalentTo(list))

	unrated := 0
	allocations := testing.AllocsPerRun(3, func() {
		unrated++
		scan("small", 0, unrated)
		g.Expect(countUnrated()).To(BeEquivalentTo(list + unrated))
	})
	g.Expect(allocations).To(BeNumerically("<", list), "reading a report's entries needs at least one allocation")

	p.Generation, p.Spec.UnknownSeverity = 2, "HIGH"
	g.Expect(r.Sync(t.Context(), p)).Error().NotTo(HaveOccurred())
	g.Expect(p.Status.Omitted).To(BeEmpty(), "the policy has changed")
}
