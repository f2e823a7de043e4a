// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"time"

	"connectrpc.com/connect"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/match"
)

// untilNextDiscovery is long enough for the next poll to become due with the default spec.pollInterval.
const untilNextDiscovery = 6 * time.Minute

// discoveryEnvironment is an environment with a PipelineDiscovery or a CollectorDiscovery.
type discoveryEnvironment struct {
	*environment
	// discovery identifies the discovery under test. Only its namespace and name are set.
	discovery client.Object
	// status returns a discovery's status.
	status func(client.Object) discoveryStatus
	// listProcedure is the name of the API procedure that lists the pipelines or collectors in Fleet Management.
	listProcedure string
	// resources is an empty list of the kind that the discovery creates. staleAnnotation marks resources whose pipeline or collector no
	// longer exists.
	resources       client.ObjectList
	staleAnnotation string
}

// discoveryStatus holds the fields common to both discovery kinds.
type discoveryStatus struct {
	conditions                                           []metav1.Condition
	observed, managed, staleTotal, outOfScope, conflicts int32
	stale, conflictIDs                                   []string
	reasons                                              []fleetmanagementv1alpha1.ConflictReason
	lastSync                                             *metav1.Time
}

func (env *discoveryEnvironment) getStatus(ctx context.Context) discoveryStatus {
	GinkgoHelper()
	env.waitUntilIdle()
	o := env.discovery.DeepCopyObject().(client.Object)
	Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
	return env.status(o)
}

func (env *discoveryEnvironment) discoveryCondition(ctx context.Context, condition string) func() string {
	return func() string { return conditionState(env.getStatus(ctx).conditions, condition) }
}

func (env *discoveryEnvironment) discoveryReady(ctx context.Context) func() string {
	return env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionReady)
}

func (env *discoveryEnvironment) discoveryMessage(ctx context.Context) string {
	return conditionMessage(env.getStatus(ctx).conditions, fleetmanagementv1alpha1.ConditionReady)
}

func (env *discoveryEnvironment) reconcileDiscovery() {
	GinkgoHelper()
	env.reconcile(env.discovery)
}

// discoverAgain advances the clock until the discovery's next poll, and waits for the results.
func (env *discoveryEnvironment) discoverAgain() {
	GinkgoHelper()
	env.waitUntilIdle()
	before := env.fleet.Count(env.listProcedure)
	env.advanceClock(untilNextDiscovery)
	env.reconcileDiscovery()
	Expect(env.fleet.Count(env.listProcedure)).To(BeNumerically(">", before))
}

func (env *discoveryEnvironment) patchDiscovery(ctx context.Context, body string) {
	GinkgoHelper()
	patch(ctx, env.discovery.DeepCopyObject().(client.Object), body)
}

// approveRemoval copies the approval token from the RemovalSuspended condition to the approve-removal annotation.
func (env *discoveryEnvironment) approveRemoval(ctx context.Context) {
	GinkgoHelper()
	token := approvalToken(conditionMessage(env.getStatus(ctx).conditions, fleetmanagementv1alpha1.ConditionRemovalSuspended))
	env.patchDiscovery(ctx, fmt.Sprintf(`{"metadata": {"annotations": {%q: %q}}}`, fleetmanagementv1alpha1.AnnotationApproveRemoval, token))
}

// approvalToken extracts the approval token from a condition's message.
func approvalToken(message string) string {
	GinkgoHelper()
	found := regexp.MustCompile(`to "([0-9a-f]{8})"`).FindStringSubmatch(message)
	Expect(found).To(HaveLen(2), message)
	return found[1]
}

func (env *discoveryEnvironment) listResources(ctx context.Context) []lifecycle.Object {
	GinkgoHelper()
	env.waitUntilIdle()
	list := env.resources.DeepCopyObject().(client.ObjectList)
	Expect(cluster.Client.List(ctx, list, client.InNamespace(env.namespace))).To(Succeed())
	var all []lifecycle.Object
	Expect(meta.EachListItem(list, func(o runtime.Object) error {
		all = append(all, o.(lifecycle.Object))
		return nil
	})).To(Succeed())
	return all
}

// resourceNames returns a function that reads the sorted names of the Pipelines or Collectors in the namespace. Stale resources are marked
// with the suffix " (stale)".
func (env *discoveryEnvironment) resourceNames(ctx context.Context) func() []string {
	return func() []string {
		names := []string{}
		for _, o := range env.listResources(ctx) {
			name := o.GetName()
			if o.GetAnnotations()[env.staleAnnotation] == "true" {
				name += " (stale)"
			}
			names = append(names, name)
		}
		slices.Sort(names)
		return names
	}
}

// countByReady returns a function that counts the Pipelines or Collectors in the namespace by their Ready condition.
func (env *discoveryEnvironment) countByReady(ctx context.Context) func() map[string]int {
	return func() map[string]int {
		counts := map[string]int{}
		for _, o := range env.listResources(ctx) {
			counts[conditionState(*o.StatusConditions(), fleetmanagementv1alpha1.ConditionReady)]++
		}
		return counts
	}
}

type pipelineDiscoveryEnvironment struct{ *discoveryEnvironment }

// newPipelineDiscoveryEnvironment returns an environment in which only a PipelineDiscovery triggers list requests. The PipelineDiscovery
// does not exist yet.
func newPipelineDiscoveryEnvironment(ctx context.Context) *pipelineDiscoveryEnvironment {
	GinkgoHelper()
	env := newEnvironment(ctx)
	env.enableControllers("pipeline", "pipeline-discovery")
	env.options.Fleet.DriftInterval = pollInterval
	return &pipelineDiscoveryEnvironment{&discoveryEnvironment{
		environment: env, listProcedure: "ListPipelines",
		discovery: &fleetmanagementv1alpha1.PipelineDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: "all"}},
		resources: &fleetmanagementv1alpha1.PipelineList{}, staleAnnotation: fleetmanagementv1alpha1.AnnotationPipelineStale,
		status: func(o client.Object) discoveryStatus {
			s := o.(*fleetmanagementv1alpha1.PipelineDiscovery).Status
			status := discoveryStatus{
				s.Conditions, s.PipelinesObserved, s.PipelinesManaged, s.StaleTotal, s.OutOfScope, s.ConflictsTotal, s.StalePipelines, nil, nil, s.LastSyncTime,
			}
			for _, c := range s.Conflicts {
				status.conflictIDs, status.reasons = append(status.conflictIDs, c.PipelineID), append(status.reasons, c.Reason)
			}
			return status
		},
	}}
}

func (env *pipelineDiscoveryEnvironment) createDiscovery(ctx context.Context, change ...func(*fleetmanagementv1alpha1.PipelineDiscovery)) {
	GinkgoHelper()
	o := env.discovery.DeepCopyObject().(*fleetmanagementv1alpha1.PipelineDiscovery)
	for _, c := range change {
		c(o)
	}
	env.create(ctx, o)
}

func withImportModeAdopt(d *fleetmanagementv1alpha1.PipelineDiscovery) {
	d.Spec.ImportMode = fleetmanagementv1alpha1.ImportAdopt
}

func withPipelineRemoval(d *fleetmanagementv1alpha1.PipelineDiscovery) {
	d.Spec.Policy.OnPipelineRemoved = fleetmanagementv1alpha1.RemovalDelete
}

// addRemotePipelines creates the pipelines p00, p01, … in Fleet Management, and returns their names.
func (env *pipelineDiscoveryEnvironment) addRemotePipelines(n int) []string {
	var names []string
	for i := range n {
		name := fmt.Sprintf("p%02d", i)
		env.addRemotePipeline(name)
		names = append(names, name)
	}
	return names
}

type collectorDiscoveryEnvironment struct{ *discoveryEnvironment }

// newCollectorDiscoveryEnvironment returns an environment in which only a CollectorDiscovery triggers list requests. The CollectorDiscovery
// does not exist yet.
func newCollectorDiscoveryEnvironment(ctx context.Context) *collectorDiscoveryEnvironment {
	GinkgoHelper()
	env := newEnvironment(ctx)
	env.enableControllers("collector", "collector-discovery")
	return &collectorDiscoveryEnvironment{&discoveryEnvironment{
		environment: env, listProcedure: listCollectors,
		discovery: &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: "all"}},
		resources: &fleetmanagementv1alpha1.CollectorList{}, staleAnnotation: fleetmanagementv1alpha1.AnnotationCollectorStale,
		status: func(o client.Object) discoveryStatus {
			s := o.(*fleetmanagementv1alpha1.CollectorDiscovery).Status
			status := discoveryStatus{
				s.Conditions, s.CollectorsObserved, s.CollectorsManaged, s.StaleTotal, s.OutOfScope, s.ConflictsTotal, s.StaleCollectors, nil, nil, s.LastSyncTime,
			}
			for _, c := range s.Conflicts {
				status.conflictIDs, status.reasons = append(status.conflictIDs, c.CollectorID), append(status.reasons, c.Reason)
			}
			return status
		},
	}}
}

func (env *collectorDiscoveryEnvironment) createDiscovery(ctx context.Context, change ...func(*fleetmanagementv1alpha1.CollectorDiscovery)) {
	GinkgoHelper()
	o := env.discovery.DeepCopyObject().(*fleetmanagementv1alpha1.CollectorDiscovery)
	for _, c := range change {
		c(o)
	}
	env.create(ctx, o)
}

func withCollectorRemoval(d *fleetmanagementv1alpha1.CollectorDiscovery) {
	d.Spec.Policy.OnCollectorRemoved = fleetmanagementv1alpha1.RemovalDelete
}

func withSelector(matchers ...string) func(*fleetmanagementv1alpha1.CollectorDiscovery) {
	return func(d *fleetmanagementv1alpha1.CollectorDiscovery) { d.Spec.Selector.Matchers = matchers }
}

// addRemoteCollectors registers collectors in Fleet Management. Each one has the local attribute env=prod.
func (env *collectorDiscoveryEnvironment) addRemoteCollectors(ids ...string) {
	for _, id := range ids {
		env.addRemoteCollector(id, map[string]string{"env": "prod"}, nil)
	}
}

var _ = Describe("A discovery", func() {
	pipelines := func(ctx context.Context) *discoveryEnvironment {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.addRemotePipelines(2)
		env.createDiscovery(ctx, withPipelineRemoval)
		return env.discoveryEnvironment
	}
	collectors := func(ctx context.Context) *discoveryEnvironment {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.addRemoteCollectors(collectorNames(2)...)
		env.createDiscovery(ctx, withCollectorRemoval)
		return env.discoveryEnvironment
	}

	internalError, tooManyRequests, unauthenticated := fleetserver.ConnectError(connect.CodeInternal, "internal error"),
		fleetserver.PlainText(http.StatusTooManyRequests, "too many requests", map[string]string{"Retry-After": "60"}),
		fleetserver.ConnectError(connect.CodeUnauthenticated, "invalid token")
	DescribeTable("reports a failed list request once, and keeps all resources",
		func(ctx context.Context, newEnvironment func(context.Context) *discoveryEnvironment, response fleetserver.Response, condition string) {
			env := newEnvironment(ctx)
			env.startManager(ctx)
			eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
			names := env.resourceNames(ctx)()
			Expect(names).To(HaveLen(2))
			lists := env.fleet.Count(env.listProcedure)
			env.fleet.Fail(fleetserver.Rule{Procedure: env.listProcedure, Respond: response})
			env.advanceClock(untilNextDiscovery)
			env.reconcileDiscovery() // the message changes once requests are paused
			Expect(env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionSynced)()).To(Equal(condition))
			writes := env.writes()
			for range 2 {
				env.reconcileDiscovery()
			}
			Expect(env.fleet.Count(env.listProcedure)).To(Equal(lists + 1))
			Expect(env.writes().Since(writes)).NotTo(Or(HaveKey("update pipelinediscoveries/status"), HaveKey("update collectordiscoveries/status")))
			Expect(env.resourceNames(ctx)()).To(Equal(names))

			env.fleet.ClearFaults()
			env.advanceClock(untilNextDiscovery)
			eventually(env, env.discoveryCondition(ctx, fleetmanagementv1alpha1.ConditionSynced)).Should(Equal("True/Synced"))
			Expect(env.resourceNames(ctx)()).To(Equal(names))
		},
		Entry("500 for pipelines", pipelines, internalError, "False/ListPipelinesFailed"),
		Entry("500 for collectors", collectors, internalError, "False/ListCollectorsFailed"),
		Entry("429 for pipelines", pipelines, tooManyRequests, "Unknown/RateLimited"),
		Entry("401 for collectors", collectors, unauthenticated, "False/AuthFailed"),
	)

	DescribeTable("waits for credentials", func(ctx context.Context, newEnvironment func(context.Context) *discoveryEnvironment) {
		env := newEnvironment(ctx)
		env.removeCredentials()
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/NoCredentials"))
		Expect(env.fleetRequests()).To(BeEmpty())
		env.writeCredentials()
		triggerReconciliation(env.discovery)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
	},
		Entry("for pipelines", pipelines),
		Entry("for collectors", collectors),
	)

	DescribeTable("sends one list request after a restart, and writes nothing",
		func(ctx context.Context, newEnvironment func(context.Context) *discoveryEnvironment, condition string) {
			env := newEnvironment(ctx)
			env.startManager(ctx)
			eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
			eventually(env, env.countByReady(ctx)).Should(Equal(map[string]int{condition: 2}))
			writes, lists := env.writes(), env.fleet.Count(env.listProcedure)
			env.restartManager(ctx)
			env.reconcileDiscovery()
			env.reconcileDiscovery()
			Expect(env.fleet.Count(env.listProcedure)).To(Equal(lists + 1))
			Expect(env.writes().Since(writes)).To(BeEmpty())
		},
		Entry("for pipelines", pipelines, "True/ReadOnly"),
		Entry("for collectors", collectors, "True/Synced"),
	)

	It("reports an invalid matcher", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.createDiscovery(ctx, withSelector("env"))
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("False/InvalidConfig"))
		Expect(env.discoveryMessage(ctx)).To(match.Substrings("spec.selector", `"env"`))
	})
})
