// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"fmt"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/kube"
)

const (
	oneMatch, noMatch = "True/Matched True/Matched 1", "True/NoMatch True/NoMatch 0"
	oneFailure        = "False/CollectorsFailed False/CollectorsFailed 1"
)

var _ = Describe("A RemoteAttributePolicy", func() {
	var env *environment
	BeforeEach(func(ctx SpecContext) { env = newCollectorEnvironment(ctx) })

	ids := func(ctx SpecContext, name string) []string {
		var p fleetmanagementv1alpha1.RemoteAttributePolicy
		Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: env.namespace, Name: name}, &p)).To(Succeed())
		return p.Status.MatchedCollectorIDs
	}

	It("treats a missing attribute as empty when matching collectors", func(ctx SpecContext) {
		env.create(ctx,
			env.newPolicy("any", []string{`zone=~".*"`}, map[string]string{"any": "yes"}),
			env.newPolicy("absent", []string{`zone=""`}, map[string]string{"absent": "yes"}),
			env.newPolicy("not", []string{`zone!="a"`}, map[string]string{"not": "yes"}),
		)
		env.addRemoteCollector("edge-1", map[string]string{"os": "linux"}, nil)
		env.startManager(ctx)
		for _, name := range []string{"any", "absent", "not"} {
			eventually(env, env.policyStatus(ctx, name)).Should(Equal(noMatch), name)
		}
		env.create(ctx, env.newCollector("edge", "edge-1"))
		eventually(env, env.remoteAttributes("edge-1")).Should(Equal(map[string]string{"any": "yes", "absent": "yes", "not": "yes"}))
		for _, name := range []string{"any", "absent", "not"} {
			eventually(env, env.policyStatus(ctx, name)).Should(Equal(oneMatch), name)
		}
		env.fleet.EditCollector("edge-1", func(c *collectorv1.Collector) { c.LocalAttributes["zone"] = "a" })
		env.pollCollectors()
		eventually(env, env.remoteAttributes("edge-1")).Should(Equal(map[string]string{"any": "yes"}))
		eventually(env, env.policyStatus(ctx, "absent")).Should(Equal(noMatch))
		env.fleet.EditCollector("edge-1", func(c *collectorv1.Collector) { delete(c.LocalAttributes, "zone") })
		env.pollCollectors()
		eventually(env, env.remoteAttributes("edge-1")).Should(HaveLen(3))
		eventually(env, env.policyStatus(ctx, "absent")).Should(Equal(oneMatch))
	})

	It("lists the selected collectors in its status", func(ctx SpecContext) {
		env.addRemoteCollector("edge-1", map[string]string{"env": "prod"}, nil)
		env.addRemoteCollector("edge-2", map[string]string{"env": "dev"}, nil)
		env.addRemoteCollector("edge-3", map[string]string{"env": "dev"}, nil)
		env.create(ctx, env.newPolicy("some", []string{"env=prod"}, map[string]string{"some": "yes"}, func(p *fleetmanagementv1alpha1.RemoteAttributePolicy) {
			p.Spec.Selector.CollectorIDs = []string{"edge-3", "edge-4"}
		}))
		for i := 1; i <= 4; i++ {
			env.create(ctx, env.newCollector(fmt.Sprintf("c-%d", i), fmt.Sprintf("edge-%d", i)))
		}
		env.startManager(ctx)
		eventually(env, env.policyStatus(ctx, "some")).Should(Equal("True/Matched True/Matched 2"))
		Expect(ids(ctx, "some")).To(Equal([]string{"edge-1", "edge-3"}))
		Expect(cluster.Client.Delete(ctx, env.newCollector("c-3", ""))).To(Succeed())
		eventually(env, env.policyStatus(ctx, "some")).Should(Equal(oneMatch))
		Expect(ids(ctx, "some")).To(Equal([]string{"edge-1"}))
		eventually(env, env.eventNotes(ctx, "Matched")).Should(HaveLen(1))
	})

	It("updates its status only once if no collector matches", func(ctx SpecContext) {
		env.addRemoteCollector("edge-1", nil, nil)
		env.create(ctx, env.newCollector("edge", "edge-1"))
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		writes, calls := env.writes(), len(env.fleetRequests())
		env.create(ctx, env.newPolicy("none", []string{"env=prod"}, map[string]string{"a": "b"}))
		eventually(env, env.policyStatus(ctx, "none")).Should(Equal(noMatch))
		env.reconcilePolicy("none")
		env.reconcileCollectors("edge")
		Expect(env.writes().Since(writes)).To(Equal(kube.Counts{"update remoteattributepolicies/status": 1}))
		Expect(env.fleetRequests()).To(HaveLen(calls))
		eventually(env, env.eventNotes(ctx, "NoMatch")).Should(HaveLen(1))
	})

	It("keeps attributes while its selector is invalid, and reports the invalid matcher", func(ctx SpecContext) {
		env.addRemoteCollector("edge-1", map[string]string{"env": "prod"}, nil)
		team := env.newPolicy("team", []string{"env=prod"}, map[string]string{"team": "a"})
		env.create(ctx, team, env.newCollector("edge", "edge-1"))
		env.startManager(ctx)
		eventually(env, env.policyStatus(ctx, "team")).Should(Equal(oneMatch))
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		patch(ctx, team, `{"spec": {"selector": {"matchers": ["env=~\"(\""]}}}`)
		eventually(env, env.policyStatus(ctx, "team")).Should(HavePrefix("False/ValidationError False/ValidationError"))
		env.reconcileCollectors("edge")
		Expect(env.remoteAttributes("edge-1")()).To(Equal(map[string]string{"team": "a"}))
		var p fleetmanagementv1alpha1.RemoteAttributePolicy
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(team), &p)).To(Succeed())
		Expect(meta.FindStatusCondition(p.Status.Conditions, "Ready").Message).To(ContainSubstring("matchers[0]"))
		writes := env.writes()
		env.reconcilePolicy("team")
		Expect(env.writes().Since(writes)).To(BeEmpty())
	})
})
