// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	clocktesting "k8s.io/utils/clock/testing"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/test/fakes/fakecache"
	"github.com/candor-dev/candor/test/support/builder"
)

// largeNamespace has 500 StatefulSets, each with a Finding, a pod and a report about that pod.
type largeNamespace struct {
	*Reconciler
	cache      *fakecache.Cache
	reportType findings.ReportType
}

func statefulSet(i int) findings.Identity {
	return findings.Identity{Provider: "policyreport", Namespace: "shop", Kind: "StatefulSet", Name: fmt.Sprint("web", i)}
}

func newLargeNamespace(t *testing.T) largeNamespace {
	n := largeNamespace{cache: fakecache.New(), reportType: openreports.PolicyReports()}
	providers := &reportstore.Providers{
		ReportTypes: findings.ReportTypes{n.reportType}, Pool: pool.New(1 << 30),
		Sources: map[string]reportstore.Source{"policyreport": n.cache.Source(reportstore.EmptyReportObject(n.reportType), reportstore.ReportIndexers())},
	}
	clock := clocktesting.NewFakeClock(time.Time{})
	n.Reconciler = &Reconciler{
		Client: n.cache.Client(), Cluster: reportstore.NewCluster(providers, n.cache, n.cache, clock), Clock: clock,
		queue: lifecycle.NewOptions(clock, 1, func(id findings.Identity) string { return id.Namespace }).
			NewQueue("", workqueue.DefaultTypedControllerRateLimiter[findings.Identity]()),
	}
	t.Cleanup(n.queue.ShutDown)
	NewWithT(t).Expect(cache.AddIndexes(t.Context(), n.cache)).To(Succeed())
	NewWithT(t).Expect(reportstore.AddObjectIndexes(t.Context(), n.cache)).To(Succeed())
	for i := range 500 {
		id := statefulSet(i)
		n.cache.Add(&candorv1alpha1.Finding{}, &candorv1alpha1.Finding{
			ObjectMeta: metav1.ObjectMeta{Namespace: id.Namespace, Name: id.FindingName()},
			Spec:       candorv1alpha1.FindingSpec{Source: candorv1alpha1.Source{Provider: id.Provider, Kind: id.Kind, Name: id.Name}},
		})
		n.addPod(t, id, id.Name+"-0")
	}
	n.cache.Reads = 0
	return n
}

// addPod adds a pod and a report with one failed rule, which has the pod's name.
func (n largeNamespace) addPod(t *testing.T, owner findings.Identity, name string) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "shop", Name: name, OwnerReferences: []metav1.OwnerReference{{Kind: owner.Kind, Name: owner.Name, Controller: new(true)}},
	}}
	n.cache.Add(pod, pod)
	full := builder.PolicyReport("shop", name, []any{builder.Result("kyverno", name, "", "fail", "high")}, builder.Scope("Pod", name))
	report := n.Cluster.Pool.Add(n.reportType, full)
	n.cache.Add(reportstore.EmptyReportObject(n.reportType), report)
	n.HandleReportChange(t.Context(), n.reportType, reportstore.ReportChange{New: report})
	n.takeQueued()
}

func (n largeNamespace) takeQueued() (ids []findings.Identity) {
	for n.queue.Len() > 0 {
		id, _ := n.queue.Get()
		n.queue.Done(id)
		ids = append(ids, id)
	}
	return ids
}

func TestAChangedRevisionReadsOnlyTheFindingsOfItsWorkload(t *testing.T) {
	g, n, id := NewWithT(t), newLargeNamespace(t), statefulSet(7)
	job := reader.Object{Ref: reader.Ref{Kind: "Job", Name: "backup"}, Owner: reader.Ref{Kind: id.Kind, Name: id.Name}}
	g.Expect(n.identitiesForObject(t.Context(), reportstore.NewCachedObject("shop", "1", job))).To(ConsistOf(id))
	g.Expect(n.cache.Reads).To(BeNumerically("<", 20))
}

func TestADeletedPodReadsOnlyTheFindingsThatItMayBeNamedAfter(t *testing.T) {
	g, n := NewWithT(t), newLargeNamespace(t)
	n.enqueueRelated(t.Context(), findings.Identity{Provider: "policyreport", Namespace: "shop", Kind: "Pod", Name: "web7-1"}, reader.View{})
	g.Expect(n.takeQueued()).To(ConsistOf(statefulSet(7)))
	g.Expect(n.cache.Reads).To(BeNumerically("<", 20))
}

func TestAWorkloadReadsOnlyTheReportsAboutItsOwnPods(t *testing.T) {
	g, n := NewWithT(t), newLargeNamespace(t)
	read := func(id findings.Identity) []findings.Entry {
		view, err := reader.Reader{Cluster: n.Cluster}.Read(t.Context(), n.reportType, id)
		g.Expect(err).NotTo(HaveOccurred())
		return view.Report.Entries
	}
	g.Expect(read(statefulSet(1))).To(ConsistOf(HaveField("ID", "web1-0")))

	n.cache.Reads = 0
	n.addPod(t, statefulSet(7), "unrelated-name")
	g.Expect(read(statefulSet(7))).To(ConsistOf(HaveField("ID", "web7-0"), HaveField("ID", "unrelated-name")))
	g.Expect(n.cache.Reads).To(BeNumerically("<", 20))
}

func TestAChangedReportOvertakesTheInitialList(t *testing.T) {
	g, n := NewWithT(t), newLargeNamespace(t)
	list, err := n.Cluster.ListAll(t.Context(), n.reportType)
	g.Expect(list, err).To(HaveLen(500))
	for _, report := range list {
		n.HandleReportChange(t.Context(), n.reportType, reportstore.ReportChange{New: report, IsInitial: true})
	}
	g.Expect(n.takeQueued()).To(BeEmpty(), "the list is not complete yet")
	n.enqueueProvider(t.Context(), n.reportType.Provider)
	n.HandleReportChange(t.Context(), n.reportType, reportstore.ReportChange{New: list[499]})
	queued := n.takeQueued()
	g.Expect(queued).To(HaveLen(501), "the Findings' workloads and the changed report's pod")
	g.Expect(queued[0].Name).To(Equal(list[499].GetName()))
}
