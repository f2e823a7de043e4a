// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/suite"
)

// twoClusters adds a second API server and manager to an environment. Both managers share the clock and the Fleet Management server.
type twoClusters struct {
	*environment
	second         *suite.Cluster
	secondManager  *suite.Manager
	secondRequests *kube.Counter
}

func startTwoClusters(ctx context.Context) *twoClusters {
	GinkgoHelper()
	env := &twoClusters{environment: newEnvironment(ctx), second: suite.Start(ctx), secondRequests: kube.NewCounter()}
	env.options.Fleet.CollectorPollInterval = 2 * time.Minute
	env.fleet.PutCollector(&collectorv1.Collector{Id: "edge-1", LocalAttributes: map[string]string{"env": "prod"}})
	env.second.CreateNamespace(ctx, env.namespace)
	env.startManager(ctx)
	deps := app.Dependencies{Clock: env.clock, Tracer: env.fleetTracer}
	env.secondManager = env.second.StartManager(ctx, env.options, deps, env.secondRequests.Wrap)
	DeferCleanup(env.secondManager.Stop)
	Eventually(startup.starting.Load).WithTimeout(timeout).Should(BeZero(), "controllers that have not started")
	return env
}

func (env *twoClusters) waitUntilIdle() {
	GinkgoHelper()
	Eventually(func() bool {
		_, isCurrent := env.secondManager.CachedVersions(context.Background(), &fleetmanagementv1alpha1.PipelineList{})
		env.processed = inputs{} // the second cluster is not among the inputs
		env.environment.waitUntilIdle()
		_, isStillCurrent := env.secondManager.CachedVersions(context.Background(), &fleetmanagementv1alpha1.PipelineList{})
		return isCurrent && isStillCurrent && env.secondRequests.Active() == 0 && !suite.HasBusyWorkers()
	}).WithTimeout(timeout).WithPolling(2*time.Millisecond).Should(BeTrue(), "a manager is still busy")
}

func (env *twoClusters) advanceClock(d time.Duration) {
	GinkgoHelper()
	env.waitUntilIdle()
	env.clock.Step(d)
	env.waitUntilIdle()
}

var _ = Describe("One Pipeline in two clusters", Label("scenario"), func() {
	It("is changed, rejected and deleted without a false error", func(ctx SpecContext) {
		env := startTwoClusters(ctx)
		first, second := cluster.Client, env.second.Client
		condition := func(c client.Client, conditionType string) string {
			env.waitUntilIdle()
			p := env.newPipeline("logs")
			Expect(c.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
			return conditionState(p.Status.Conditions, conditionType)
		}
		// expectAfter lets some minutes pass, in which neither cluster may report an error, and then checks Applied in both.
		expectAfter := func(minutes int, applied string) {
			GinkgoHelper()
			for range minutes {
				Expect([]string{condition(first, "Ready"), condition(second, "Ready")}).NotTo(ContainElement(HavePrefix("False")))
				env.advanceClock(time.Minute)
			}
			eventually(env, func() []string { return []string{condition(first, "Applied"), condition(second, "Applied")} }).Should(HaveEach(applied))
		}
		commit := func(c client.Client, spec string) {
			GinkgoHelper()
			Expect(c.Patch(ctx, env.newPipeline("logs"), mergePatch(`{"spec": `+spec+`}`))).To(Succeed())
			env.waitUntilIdle()
		}
		env.createSyncedPipelines(ctx, env.newPipeline("logs"))
		env.second.Create(ctx, env.newPipeline("logs"))
		expectAfter(2, "True/Applied")

		By("listing only as often as a single cluster in an idle hour")
		requests, writes := len(env.fleetRequests()), env.secondRequests.Writes().Without("events", "leases")
		expectAfter(60, "True/Applied")
		Expect(env.fleetRequests()[requests:]).To(HaveEach(HaveField("Procedure", BeElementOf("ListPipelines", listCollectors))))
		Expect(len(env.fleetRequests()[requests:])).To(BeNumerically("<=", 2*(12+15)))
		Expect(env.secondRequests.Writes().Without("events", "leases").Since(writes)).To(BeEmpty())

		By("changing the managing cluster first")
		commit(first, `{"contents": "one { }"}`)
		commit(second, `{"contents": "one { }"}`)
		eventually(env, func() string { return condition(second, "Ready") }).Should(Equal("True/ManagedElsewhere"))
		expectAfter(4, "True/Applied")

		By("changing the other cluster first")
		commit(second, `{"contents": "local.fiel \"a\" { }"}`)
		Expect(condition(second, "Applied")).To(Equal("Unknown/ManagedElsewhere"))
		commit(first, `{"contents": "local.fiel \"a\" { }"}`)
		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{
			Config: "FAILED", ConfigError: `2:1: cannot find the definition of component name "local.fiel"`,
		})
		expectAfter(6, "False/CollectorsFailed")

		By("rolling back, ten minutes apart")
		commit(first, `{"contents": "one { }"}`)
		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{})
		for range 10 {
			env.advanceClock(time.Minute)
		}
		Expect(condition(second, "Ready")).To(Equal("Unknown/ManagedElsewhere"))
		commit(second, `{"contents": "one { }"}`)
		expectAfter(4, "True/Applied")

		By("removing the managing cluster's Pipeline with deletionPolicy Orphan")
		id := env.fleet.Pipeline("logs").GetId()
		commit(first, `{"deletionPolicy": "Orphan"}`)
		Expect(first.Delete(ctx, env.newPipeline("logs"))).To(Succeed())
		env.advanceClock(env.options.Fleet.DriftInterval)
		eventually(env, func() string { return condition(second, "Ready") }).Should(Equal("True/Synced"))
		Expect(env.fleet.Pipeline("logs").GetId()).To(Equal(id))
		Expect(env.fleet.Count("DeletePipeline")).To(BeZero())

		By("deleting the Pipeline in both clusters")
		env.create(ctx, env.newPipeline("logs", func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = "one { }" }))
		eventually(env, func() string { return condition(first, "Ready") }).Should(Equal("True/ManagedElsewhere"))
		commit(second, `{"deletionPolicy": "Delete"}`)
		Expect(second.Delete(ctx, env.newPipeline("logs"))).To(Succeed())
		Expect(first.Delete(ctx, env.newPipeline("logs"))).To(Succeed())
		env.advanceClock(env.options.Fleet.DriftInterval)
		eventually(env, env.fleet.Pipelines).Should(BeEmpty())
	})
})
