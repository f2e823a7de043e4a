// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/suite"
)

// All specs share an API server. Each spec has its own namespace, manager and fake Fleet Management server.
var (
	cluster *suite.Cluster
	written writeLog
	startup startupLog
)

var _ = BeforeSuite(func(ctx SpecContext) {
	previous := runtime.GOMAXPROCS(1) // required by the scheduler type
	DeferCleanup(func() { runtime.GOMAXPROCS(previous) })
	GinkgoWriter.TeeTo(&startup)
	cluster = suite.Start(ctx)
	written.reset()
	cluster.Config.Wrap(written.wrap)
	config := rest.CopyConfig(cluster.Config)
	config.ContentType = "application/json" // writeLog cannot read protobuf
	var err error
	cluster.Client, err = client.New(config, client.Options{Scheme: cluster.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
})

var _ = BeforeEach(written.reset)

const (
	username = "123"
	password = "glc_secret"
	// pollInterval is long enough that specs do not trigger a poll by accident when they advance the clock.
	pollInterval = 24 * time.Hour
	// timeout is long enough to avoid flakes on busy machines.
	timeout = 5 * time.Minute
	// maxSteps is the number of seconds by which `eventually` can advance the clock. It exceeds the longest backoff.
	maxSteps = 600
)

// environment holds one spec's manager and fake Fleet Management server. The clock is frozen until the spec advances it.
type environment struct {
	namespace string
	clock     *clocktesting.FakeClock
	fleet     *fleetserver.Server
	// username identifies the manager to Fleet Management.
	username string
	options  app.Options
	// requests counts the manager's requests to the API server.
	requests *kube.Counter
	// wrapTransport, if set, can modify the manager's requests to the API server.
	wrapTransport func(http.RoundTripper) http.RoundTripper
	// missingPermission, if set, is the resource for which the spec expects "forbidden" errors.
	missingPermission string
	// manager is nil while the manager is stopped.
	manager *suite.Manager
	// fleetTracer and scheduler observe the current manager for waitUntilIdle.
	fleetTracer *requestTracer
	scheduler   *scheduler
	// processed holds the inputs at the time when the manager was last found idle.
	processed inputs
}

var environments int

// newEnvironment returns an environment with the pipeline controller enabled. It does not start the manager.
func newEnvironment(ctx context.Context, change ...func(*fleetserver.Options)) *environment {
	GinkgoHelper()
	environments++
	env := &environment{
		namespace: fmt.Sprintf("fleet-%d", environments), username: username, clock: suite.NewClock(), requests: kube.NewCounter(), options: suite.NewOptions(),
	}
	env.enableControllers("pipeline")
	options := fleetserver.Options{Username: username, Password: password, Clock: env.clock}
	for _, c := range change {
		c(&options)
	}
	env.fleet = fleetserver.New(options)
	dir := GinkgoT().TempDir()
	env.options.Fleet.CredentialsDir, env.options.Fleet.CAFile = filepath.Join(dir, "credentials"), filepath.Join(dir, "ca.pem")
	env.options.Fleet.RPS, env.options.Fleet.Burst = 1000, 1000
	env.options.Fleet.CollectorPollInterval = pollInterval
	Expect(os.WriteFile(env.options.Fleet.CAFile, env.fleet.CA(), 0o600)).To(Succeed())
	env.writeCredentials()
	cluster.CreateNamespace(ctx, env.namespace)
	forbidden := cluster.Forbidden()
	DeferCleanup(func(ctx SpecContext) {
		env.stopManager()
		cluster.DeleteAll(ctx, env.namespace, writtenKinds()...)
		env.fleet.Close()
		Expect(slices.DeleteFunc(forbidden(), env.isExpectedInLog)).To(BeEmpty(), "the manager lacks a permission")
	})
	return env
}

// isExpectedInLog reports whether a log line that contains "forbidden" is expected. Denials by Fleet Management, TenantPolicies and
// admission webhooks are expected, as are lines that mention env.missingPermission.
func (env *environment) isExpectedInLog(line string) bool {
	return strings.Contains(line, "403 Forbidden") ||
		strings.Contains(line, fleetmanagementv1alpha1.ReasonTenantForbidden) || strings.HasPrefix(line, "wrote response webhookGroup") ||
		env.missingPermission != "" && strings.Contains(line, env.missingPermission)
}

// fleetKinds returns the kinds in fleetmanagement.grafana.com.
var fleetKinds = sync.OnceValue(func() []schema.GroupVersionKind {
	var all []schema.GroupVersionKind
	for name, goType := range cluster.Client.Scheme().KnownTypes(fleetmanagementv1alpha1.GroupVersion) {
		if _, hasMetadata := goType.FieldByName("ObjectMeta"); hasMetadata {
			all = append(all, fleetmanagementv1alpha1.GroupVersion.WithKind(name))
		}
	}
	slices.SortFunc(all, func(a, b schema.GroupVersionKind) int { return strings.Compare(a.Kind, b.Kind) })
	return all
})

// enableControllers selects the controllers to run the next time the manager starts.
func (env *environment) enableControllers(names ...string) {
	GinkgoHelper()
	suite.EnableOnly(env.options, names...)
}

// startManager starts the manager, and waits until it has listed the pipelines or collectors and has reconciled all existing resources.
func (env *environment) startManager(ctx context.Context) {
	GinkgoHelper()
	env.fleetTracer = &requestTracer{}
	env.scheduler = newScheduler()
	env.processed = inputs{}
	startup.starting.Store(0)
	deps := app.Dependencies{Clock: env.clock, Tracer: env.fleetTracer}
	env.manager = cluster.StartManager(ctx, env.options, deps, written.wrap, env.requests.Wrap, env.wrapTransport)
	Eventually(startup.starting.Load).WithTimeout(timeout).Should(BeZero(), "controllers that have not started")
	env.waitUntilIdle()
}

// stopManager stops the manager and waits for it to exit.
func (env *environment) stopManager() {
	GinkgoHelper()
	env.manager.Stop()
	env.manager = nil
}

// restartManager replaces the manager with a new one, discarding all in-memory state.
func (env *environment) restartManager(ctx context.Context) {
	GinkgoHelper()
	env.stopManager()
	env.startManager(ctx)
}

// countReconciliations returns the number of finished reconciliations of a kind across all managers in this process.
func countReconciliations(kind string) float64 {
	controller := strings.ToLower(kind)
	if kind == "ExternalAttributeSync" {
		controller = "external-sync"
	}
	return suite.Sum(metrics.Registry, "controller_runtime_reconcile_total", "controller", controller)
}

// advanceClock advances the clock and waits until the manager is idle again.
func (env *environment) advanceClock(d time.Duration) {
	GinkgoHelper()
	env.waitUntilIdle() // a timer that starts after the step would fire too late
	env.clock.Step(d)
	env.waitUntilIdle()
}

// steppable is an environment, or a type that embeds one.
type steppable interface {
	waitUntilIdle()
	advanceClock(time.Duration)
}

// eventually calls the `get` function until the assertion passes, advancing the clock by one second between calls. The manager is idle
// during each call.
func eventually[T any](env steppable, get func() T) AsyncAssertion {
	steps := 0
	return Eventually(func() T {
		if steps > maxSteps {
			StopTrying(fmt.Sprintf("The clock has advanced by %d seconds. The last value is %v.", maxSteps, get())).Now()
		}
		if steps == 0 {
			env.waitUntilIdle()
		} else {
			env.advanceClock(time.Second)
		}
		steps++
		return get()
	}).WithTimeout(timeout).WithPolling(0)
}

// triggerReconciliation changes o's candor.dev/retry annotation. It does nothing if o does not exist. Unlike the
// fleetmanagement.grafana.com retry annotation, candor.dev/retry does not make Candor repeat fetches or resend rejected changes.
func triggerReconciliation(o client.Object) {
	GinkgoHelper()
	body := fmt.Sprintf(`{"metadata": {"annotations": {"candor.dev/retry": %q}}}`, uuid.NewUUID())
	Expect(client.IgnoreNotFound(cluster.Client.Patch(context.Background(), o.DeepCopyObject().(client.Object), mergePatch(body)))).To(Succeed())
}

// reconcile triggers a reconciliation of each resource, one at a time, and waits until the manager is idle.
func (env *environment) reconcile(objects ...client.Object) {
	GinkgoHelper()
	for _, o := range objects {
		kind, err := apiutil.GVKForObject(o, cluster.Client.Scheme())
		Expect(err).NotTo(HaveOccurred())
		env.waitUntilIdle()
		before := countReconciliations(kind.Kind)
		triggerReconciliation(o)
		env.waitUntilIdle()
		Expect(countReconciliations(kind.Kind)).To(BeNumerically(">", before), "reconciliations")
	}
}

// writeCredentials writes the Fleet Management credentials to the directory that the manager reads.
func (env *environment) writeCredentials() {
	GinkgoHelper()
	dir := env.options.Fleet.CredentialsDir
	Expect(os.MkdirAll(dir, 0o700)).To(Succeed())
	for name, content := range map[string]string{"base-url": env.fleet.URL(), "username": env.username, "password": password} {
		Expect(os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)).To(Succeed())
	}
}

func (env *environment) removeCredentials() {
	GinkgoHelper()
	Expect(os.RemoveAll(env.options.Fleet.CredentialsDir)).To(Succeed())
}

// metric returns a function that reads one of the manager's metrics. The labels argument holds name-value pairs.
func (env *environment) metric(name string, labels ...string) func() float64 {
	return func() float64 {
		env.waitUntilIdle()
		return suite.Sum(env.manager.Registry, name, labels...)
	}
}

// writes returns the number of write requests that the manager sent to the API server, excluding events and leases.
func (env *environment) writes() kube.Counts {
	GinkgoHelper()
	env.waitUntilIdle()
	return env.requests.Writes().Without("events", "leases")
}

// fleetRequests returns the requests sent to Fleet Management, excluding GetLimits calls.
func (env *environment) fleetRequests() []fleetserver.Call {
	GinkgoHelper()
	env.waitUntilIdle()
	return slices.DeleteFunc(env.fleet.Calls(), func(c fleetserver.Call) bool { return c.Procedure == "GetLimits" })
}

// expectNoRequests calls the given function and asserts that the manager neither writes to the API server nor sends requests to Fleet
// Management.
func (env *environment) expectNoRequests(do func()) {
	GinkgoHelper()
	writes, requests := env.writes(), len(env.fleetRequests())
	do()
	Expect(env.writes().Since(writes)).To(BeEmpty(), "writes to the API server")
	Expect(env.fleetRequests()[requests:]).To(BeEmpty(), "requests to Fleet Management")
}

// events returns a function that reads the type and reason of each event in the namespace.
func (env *environment) events(ctx context.Context) func() []string {
	return func() []string {
		env.waitUntilIdle()
		var all []string
		for _, e := range cluster.Events(ctx, env.namespace) {
			all = append(all, e.Type+" "+e.Reason)
		}
		return all
	}
}

// eventNotes is like env.events, but reads the note of each event that has the given reason.
func (env *environment) eventNotes(ctx context.Context, reason string) func() []string {
	return func() []string {
		env.waitUntilIdle()
		return cluster.EventNotes(ctx, env.namespace, reason)
	}
}

func (*environment) create(ctx context.Context, objects ...client.Object) {
	GinkgoHelper()
	cluster.Create(ctx, objects...)
}

// patch applies a JSON merge patch to a resource.
func patch(ctx context.Context, o client.Object, body string) {
	GinkgoHelper()
	Expect(cluster.Client.Patch(ctx, o, mergePatch(body))).To(Succeed())
}

func mergePatch(body string) client.Patch {
	return client.RawPatch("application/merge-patch+json", []byte(body))
}

// conditionState formats the given condition as STATUS/REASON. It returns an empty string if the condition is missing.
func conditionState(conditions []metav1.Condition, conditionType string) string {
	if c := meta.FindStatusCondition(conditions, conditionType); c != nil {
		return string(c.Status) + "/" + c.Reason
	}
	return ""
}

// conditionMessage returns the given condition's message, or an empty string if the condition is missing.
func conditionMessage(conditions []metav1.Condition, conditionType string) string {
	if c := meta.FindStatusCondition(conditions, conditionType); c != nil {
		return c.Message
	}
	return ""
}
