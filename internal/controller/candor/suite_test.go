// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"fmt"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/retry"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/suite"
)

// All specs share an API server and a manager, but each spec has its own namespace. The manager has only the permissions of its
// ServiceAccount. The clock runs at normal speed, but specs can also move it forward.
var (
	cluster *suite.Cluster
	clock   *clocktesting.FakeClock
	// requests counts the shared manager's requests.
	requests *kube.Counter
	manager  *suite.Manager
	options  app.Options
	// reportMemory is the ReportMemory of the next manager that is started.
	reportMemory int
)

func TestControllers(t *testing.T) {
	// The specs and the manager take turns, so a second thread would only add scheduler overhead.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	SetDefaultEventuallyPollingInterval(50 * time.Millisecond) // most polls send a request
	suite.Run(t, "candor.dev controllers")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	cluster = suite.Start(ctx)
	Expect(cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	Expect(cluster.InstallOpenReportsCRDs(ctx)).To(Succeed())
	Expect(cluster.InstallComplianceCRDs(ctx)).To(Succeed())
	running, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	clock, requests, options = suite.NewRunningClock(running), kube.NewCounter(), suite.NewOptions()
	// Many specs restart the manager, and each controller adds watches. The other controllers have their own suites.
	suite.EnableOnly(options, "report", "finding", "explanation", "notification", "signalpolicy", "suppression", "operatingpolicy")
	options.ClusterResourceNamespace = "cluster-resources"
	cluster.CreateNamespace(ctx, options.ClusterResourceNamespace)
	startSinks(&options.Notify)
	options.ExploitData.Dir = GinkgoT().TempDir()
	startManager(ctx)
	DeferCleanup(func() { manager.Stop() })
})

func startManager(ctx context.Context) {
	GinkgoHelper()
	startManagerWith(ctx, nil)
}

// startManagerWith starts the shared manager. If wrap is not nil, it intercepts the manager's requests.
func startManagerWith(ctx context.Context, wrap func(http.RoundTripper) http.RoundTripper) {
	GinkgoHelper()
	deps := app.Dependencies{Clock: suite.RealMetricsClock{WithTicker: clock}, ReportMemory: reportMemory, ReleaseFilesDir: releaseFilesDir}
	manager = cluster.StartManager(ctx, options, deps, requests.Wrap, recordConflicts, wrap)
	for _, name := range provider.ReportTypes().Watched().Providers() {
		Eventually(metric("candor_provider_up", "provider", name)).Should(BeEquivalentTo(1), "the reports of %s are watched", name)
	}
}

// restartManager replaces the shared manager with a new one, discarding all in-memory state.
func restartManager(ctx context.Context) {
	GinkgoHelper()
	manager.Stop()
	startManager(ctx)
}

// metric returns a function that reads a metric from the shared manager. The labels argument holds name-value pairs.
func metric(name string, labels ...string) func() float64 {
	return func() float64 { return suite.Sum(manager.Registry, name, labels...) }
}

// team represents a spec's namespace.
type team struct {
	name  string
	scans int
}

var teams int

// newTeam creates a namespace with a SignalPolicy that selects the given providers. If no providers are given, the SignalPolicy selects
// "trivy".
func newTeam(ctx context.Context, providers ...string) *team {
	GinkgoHelper()
	teams++
	t := useTeam(ctx, fmt.Sprintf("team-%d", teams))
	if len(providers) == 0 {
		providers = []string{"trivy"}
	}
	t.apply(ctx, builder.Policy(t.name, "default", providers))
	return t
}

// useTeam creates an empty namespace, and deletes its contents after the spec.
func useTeam(ctx context.Context, name string) *team {
	GinkgoHelper()
	t := &team{name: name}
	cluster.CreateNamespace(ctx, t.name)
	DeferCleanup(func(ctx SpecContext) {
		group := candorv1alpha1.GroupVersion
		cluster.DeleteAll(ctx, t.name, group.WithKind("SignalPolicy"), group.WithKind("Suppression"), appsv1.SchemeGroupVersion.WithKind("StatefulSet"),
			appsv1.SchemeGroupVersion.WithKind("Deployment"), appsv1.SchemeGroupVersion.WithKind("ReplicaSet"),
			findings.WorkloadKinds["ReplicationController"], findings.WorkloadKinds["Job"])
		for _, reportType := range provider.ReportTypes().Watched() {
			cluster.DeleteAll(ctx, t.name, reportType.Kind)
		}
		settle(ctx)
		cluster.DeleteAll(ctx, t.name, group.WithKind("Finding"))
	})
	return t
}

// apply creates resources or updates existing ones.
func (t *team) apply(ctx context.Context, objects ...client.Object) {
	GinkgoHelper()
	for _, o := range objects {
		desired := o.DeepCopyObject().(client.Object)
		err := cluster.Client.Create(ctx, o)
		if apierrors.IsAlreadyExists(err) {
			err = retry.RetryOnConflict(retry.DefaultBackoff, func() error {
				current := o.DeepCopyObject().(client.Object)
				if err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), current); err != nil {
					return err
				}
				desired.SetResourceVersion(current.GetResourceVersion())
				return cluster.Client.Update(ctx, desired)
			})
		}
		Expect(err).NotTo(HaveOccurred())
	}
}

func (t *team) delete(ctx context.Context, objects ...client.Object) {
	GinkgoHelper()
	for _, o := range objects {
		Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, o))).To(Succeed())
	}
}

// scan simulates a scan of a StatefulSet's app container: it deletes the VulnerabilityReport and creates a new one.
func (t *team) scan(ctx context.Context, workload string, entries []any) {
	GinkgoHelper()
	t.scanImage(ctx, workload, entries)
}

// fix is like scan for a new image.
func (t *team) fix(ctx context.Context, workload string, entries []any) {
	GinkgoHelper()
	t.scans++
	t.scanImage(ctx, workload, entries, builder.Tag(fmt.Sprint("1.28.", t.scans)))
}

func (t *team) scanImage(ctx context.Context, workload string, entries []any, change ...func(*unstructured.Unstructured)) {
	GinkgoHelper()
	t.apply(ctx, builder.StatefulSet(t.name, workload))
	report := builder.VulnerabilityReport(t.name, "StatefulSet", workload, "app", entries, append(change, builder.UpdatedAt(clock.Now()))...)
	t.delete(ctx, report.DeepCopy())
	t.apply(ctx, report)
}

// finding returns a function that reads the Finding for a StatefulSet's app container. If there is no such Finding, the function returns
// nil.
func (t *team) finding(ctx context.Context, workload string) func() *candorv1alpha1.Finding {
	return t.findingFor(ctx, findings.Identity{Provider: "trivy", Kind: "StatefulSet", Name: workload, Container: "app"})
}

func (t *team) findingFor(ctx context.Context, id findings.Identity) func() *candorv1alpha1.Finding {
	id.Namespace = t.name
	return func() *candorv1alpha1.Finding {
		var f candorv1alpha1.Finding
		if err := cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: id.FindingName()}, &f); isNotFound(err) {
			return nil
		}
		return &f
	}
}

// isNotFound reports whether err is a NotFound error. Any other error fails the spec.
func isNotFound(err error) bool {
	GinkgoHelper()
	Expect(client.IgnoreNotFound(err)).To(Succeed())
	return err != nil
}

func (t *team) findings(ctx context.Context) []candorv1alpha1.Finding {
	GinkgoHelper()
	var list candorv1alpha1.FindingList
	Expect(cluster.Client.List(ctx, &list, client.InNamespace(t.name))).To(Succeed())
	return list.Items
}

// outcome returns a function that reads status.verificationOutcome.
func outcome(finding func() *candorv1alpha1.Finding) func() candorv1alpha1.Outcome {
	return func() candorv1alpha1.Outcome {
		if f := finding(); f != nil {
			return f.Status.VerificationOutcome
		}
		return ""
	}
}

// condition returns a function that reads a condition from the given object and formats it as STATUS/REASON.
func condition(ctx context.Context, object client.Object, conditionType string) func() string {
	return func() string {
		if err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(object), object); isNotFound(err) {
			return ""
		}
		return formatCondition(object, conditionType)
	}
}

func formatCondition(object client.Object, conditionType string) string {
	withConditions, ok := object.(interface{ StatusConditions() *[]metav1.Condition })
	if !ok {
		return ""
	}
	c := meta.FindStatusCondition(*withConditions.StatusConditions(), conditionType)
	if c == nil {
		return ""
	}
	return string(c.Status) + "/" + c.Reason
}

// writes returns the manager's write requests in t's namespace, oldest first. It excludes events, and the attempts that lost a race with
// another write.
func (t *team) writes() []string {
	var all []string
	for _, r := range requests.Requests() {
		isWrite := !r.Reads() && r.Status != http.StatusConflict
		if isWrite && r.Namespace == t.name && !strings.HasPrefix(r.Resource, "events") {
			all = append(all, r.Key())
		}
	}
	return all
}

// writesDuring calls the change function and returns the resulting write requests that the manager sends for Findings.
func (t *team) writesDuring(ctx context.Context, change func()) []string {
	GinkgoHelper()
	settle(ctx)
	before := len(t.writes())
	change()
	settle(ctx)
	after := slices.DeleteFunc(t.writes()[before:], func(request string) bool { return !strings.Contains(request, "findings") })
	slices.Sort(after)
	return after
}

// settle waits until the manager has processed all earlier changes. A write that has lost a race is retried after a delay, so settle
// moves the clock past that delay.
func settle(ctx context.Context) {
	GinkgoHelper()
	manager.Settle(ctx)
	for hadConflict.Swap(false) {
		clock.Step(100 * time.Millisecond) // the delay in the lifecycle package
		manager.Settle(ctx)
	}
}

// hadConflict is true if one of the shared manager's requests has had a conflict since the last call to settle.
var hadConflict atomic.Bool

func recordConflicts(next http.RoundTripper) http.RoundTripper {
	return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
		response, err := next.RoundTrip(r)
		if err == nil && response.StatusCode == http.StatusConflict {
			hadConflict.Store(true)
		}
		return response, err
	})
}

// stepClock lets time pass once the manager has processed all earlier changes. A controller schedules its next check after its writes, so
// a spec that has only seen a write would otherwise move the clock too early.
func stepClock(ctx context.Context, d time.Duration) {
	GinkgoHelper()
	settle(ctx)
	clock.Step(d)
}

func withoutExplanations(p *candorv1alpha1.SignalPolicy) {
	p.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeDisabled}
}
