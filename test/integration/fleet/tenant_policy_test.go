// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/suite"
)

const tenantForbidden = "False/TenantForbidden"

// newTenantEnvironment returns an environment that enforces TenantPolicies for Pipelines, Collectors and RemoteAttributePolicies.
func newTenantEnvironment(ctx context.Context) *environment {
	GinkgoHelper()
	env := newEnvironment(ctx)
	env.enableControllers("pipeline", "collector", "policy", "tenant-policy")
	env.enforceTenantPolicies(ctx)
	return env
}

// enforceTenantPolicies labels the test namespace so that policies from newTenantPolicy select it. The method also enables enforcement,
// which takes effect when the manager next starts.
func (env *environment) enforceTenantPolicies(ctx context.Context) {
	GinkgoHelper()
	env.options.Fleet.EnforceTenantPolicies = true
	setTeam(ctx, env.namespace, env.namespace)
}

// setTeam sets the namespace label that policies from newTenantPolicy use in their selector.
func setTeam(ctx context.Context, namespace, team string) {
	GinkgoHelper()
	patch(ctx, newNamespace(namespace), fmt.Sprintf(`{"metadata": {"labels": {"team": %q}}}`, team))
}

func newNamespace(name string) *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
}

// createOtherNamespace creates a namespace that policies from newTenantPolicy do not select. It returns the namespace's name.
func (env *environment) createOtherNamespace(ctx context.Context) string {
	GinkgoHelper()
	name := env.namespace + "-other"
	cluster.CreateNamespace(ctx, name)
	DeferCleanup(func(ctx SpecContext) {
		env.stopManager()
		cluster.DeleteAll(ctx, name, writtenKinds()...)
	})
	return name
}

type tenantPolicyOption = func(*fleetmanagementv1alpha1.TenantPolicySpec)

// newTenantPolicy returns a TenantPolicy that selects the test namespace and requires the matcher team="a".
func (env *environment) newTenantPolicy(name string, change ...tenantPolicyOption) *fleetmanagementv1alpha1.TenantPolicy {
	p := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: env.namespace + "-" + name}}
	p.Spec = fleetmanagementv1alpha1.TenantPolicySpec{
		Subjects:          []rbacv1.Subject{{Kind: rbacv1.GroupKind, Name: "team-a"}},
		RequiredMatchers:  []string{`team="a"`},
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": env.namespace}},
	}
	for _, c := range change {
		c(&p.Spec)
	}
	return p
}

func withAllowedAttribute(key, value string) tenantPolicyOption {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) {
		s.AllowedAttributes = append(s.AllowedAttributes, fleetmanagementv1alpha1.AllowedAttribute{Key: key, ValuePattern: value})
	}
}

func withCollectorMatchers(matchers ...string) tenantPolicyOption {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.CollectorMatchers = matchers }
}

func withRequiredMatchers(matchers ...string) tenantPolicyOption {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.RequiredMatchers = matchers }
}

func withNamespaceSelector(selector *metav1.LabelSelector) tenantPolicyOption {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.NamespaceSelector = selector }
}

func withMatchers(matchers ...string) pipelineOption {
	return func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Matchers = matchers }
}

func withNamespace(namespace string) pipelineOption {
	return func(p *fleetmanagementv1alpha1.Pipeline) { p.Namespace = namespace }
}

func setMatchers(matchers ...string) func(*pipelinev1.Pipeline) {
	return func(p *pipelinev1.Pipeline) { p.Matchers = matchers }
}

func readPipelineReady(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) string {
	GinkgoHelper()
	Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
	return conditionState(p.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
}

// tenantPolicyStatus returns a function that reads a TenantPolicy's Valid and Ready conditions, and its subject and namespace counts.
func (env *environment) tenantPolicyStatus(ctx context.Context, name string) func() string {
	return func() string {
		env.waitUntilIdle()
		var p fleetmanagementv1alpha1.TenantPolicy
		if err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(env.newTenantPolicy(name)), &p); err != nil {
			return err.Error()
		}
		conditions := p.Status.Conditions
		return fmt.Sprintf("%s %s %d subjects %d namespaces", conditionState(conditions, fleetmanagementv1alpha1.ConditionValid),
			conditionState(conditions, fleetmanagementv1alpha1.ConditionReady), p.Status.BoundSubjectCount, p.Status.MatchedNamespaces)
	}
}

// tenantPolicyMessage returns the message of a TenantPolicy's Ready condition.
func (env *environment) tenantPolicyMessage(ctx context.Context, name string) string {
	GinkgoHelper()
	env.waitUntilIdle()
	var p fleetmanagementv1alpha1.TenantPolicy
	Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(env.newTenantPolicy(name)), &p)).To(Succeed())
	return conditionMessage(p.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
}

// createFetchedSync creates an ExternalAttributeSync that has already fetched attributes for a collector.
func (env *environment) createFetchedSync(ctx context.Context, name string, matchers []string, id string, attributes map[string]string) {
	GinkgoHelper()
	s := &fleetmanagementv1alpha1.ExternalAttributeSync{ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: name}}
	s.Spec.Source = fleetmanagementv1alpha1.ExternalSource{
		Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: "https://inventory.example.com"},
	}
	s.Spec.Schedule, s.Spec.Selector.Matchers = "1h", matchers
	s.Spec.Mapping = fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "id", AttributeFields: map[string]string{"site": "site"}}
	env.create(ctx, s)
	s.Status.OwnedKeys = []fleetmanagementv1alpha1.OwnedKeys{{CollectorID: id, Attributes: attributes}}
	Expect(cluster.Client.Status().Update(ctx, s)).To(Succeed())
}

const validPolicy = "True/Valid True/Valid"

var _ = Describe("A TenantPolicy", func() {
	var env *environment
	BeforeEach(func(ctx SpecContext) {
		env = newTenantEnvironment(ctx)
		env.enableControllers("tenant-policy")
	})

	It("reports how many subjects and namespaces it covers", func(ctx SpecContext) {
		var all corev1.NamespaceList
		Expect(cluster.Client.List(ctx, &all)).To(Succeed())
		env.create(ctx, env.newTenantPolicy("one"), env.newTenantPolicy("all", withNamespaceSelector(nil)),
			env.newTenantPolicy("none", withNamespaceSelector(&metav1.LabelSelector{
				MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "team", Operator: metav1.LabelSelectorOpIn, Values: []string{"no-such-team"}}},
			})))
		env.startManager(ctx)
		eventually(env, env.tenantPolicyStatus(ctx, "one")).Should(Equal(validPolicy + " 1 subjects 1 namespaces"))
		eventually(env, env.tenantPolicyStatus(ctx, "all")).Should(Equal(fmt.Sprintf(validPolicy+" 1 subjects %d namespaces", len(all.Items))))
		eventually(env, env.tenantPolicyStatus(ctx, "none")).Should(Equal(validPolicy + " 1 subjects 0 namespaces"))
		Expect(env.tenantPolicyMessage(ctx, "one")).To(match.Substrings("1 subject", "1 namespace", "all existing resources"))
		Expect(env.tenantPolicyMessage(ctx, "none")).To(match.Substrings("0 namespaces", "spec.namespaceSelector"))
		Expect(env.tenantPolicyMessage(ctx, "all")).To(ContainSubstring("Without spec.namespaceSelector"))

		other := env.createOtherNamespace(ctx)
		eventually(env, env.tenantPolicyStatus(ctx, "all")).Should(HaveSuffix(fmt.Sprintf(" %d namespaces", len(all.Items)+1)))
		setTeam(ctx, other, env.namespace)
		eventually(env, env.tenantPolicyStatus(ctx, "one")).Should(HaveSuffix(" 2 namespaces"))
		setTeam(ctx, other, "")
		eventually(env, env.tenantPolicyStatus(ctx, "one")).Should(HaveSuffix(" 1 namespaces"))
		Expect(env.fleet.Calls()).To(BeEmpty(), "no requests to Fleet Management")
	})

	It("reports that it is not enforced", func(ctx SpecContext) {
		env.options.Fleet.EnforceTenantPolicies = false
		env.create(ctx, env.newTenantPolicy("p"))
		env.startManager(ctx)
		eventually(env, env.tenantPolicyStatus(ctx, "p")).Should(HavePrefix("True/NotEnforced True/NotEnforced"))
		Expect(env.tenantPolicyMessage(ctx, "p")).To(ContainSubstring("--enable-tenant-policy-enforcement"))
	})

	It("reports invalid fields until they are fixed", func(ctx SpecContext) {
		p := env.newTenantPolicy("p", withRequiredMatchers("team=="), withAllowedAttribute("tier", "("))
		env.create(ctx, p)
		env.startManager(ctx)
		eventually(env, env.tenantPolicyStatus(ctx, "p")).Should(Equal("False/ParseError False/ParseError 1 subjects 1 namespaces"))
		Expect(env.tenantPolicyMessage(ctx, "p")).To(And(ContainSubstring("spec.requiredMatchers[0]"), ContainSubstring("spec.allowedAttributes[0].valuePattern")))
		patch(ctx, p, `{"spec": {"requiredMatchers": ["team=a"], "allowedAttributes": null}}`)
		eventually(env, env.tenantPolicyStatus(ctx, "p")).Should(Equal(validPolicy + " 1 subjects 1 namespaces"))
	})

	It("updates its status once", func(ctx SpecContext) {
		env.create(ctx, env.newTenantPolicy("good"), env.newTenantPolicy("bad", withRequiredMatchers("team==")))
		env.startManager(ctx)
		eventually(env, env.tenantPolicyStatus(ctx, "good")).Should(HavePrefix(validPolicy))
		eventually(env, env.tenantPolicyStatus(ctx, "bad")).Should(HavePrefix("False/ParseError"))
		env.reconcile(env.newTenantPolicy("good"), env.newTenantPolicy("bad"))
		setTeam(ctx, env.createOtherNamespace(ctx), "another")
		env.reconcile(env.newTenantPolicy("good"), env.newTenantPolicy("bad"))
		Expect(env.writes()).To(Equal(kube.Counts{"update tenantpolicies/status": 2}))
	})

	It("is reconciled using only the metadata of namespaces", func(ctx SpecContext) {
		accepted := make(chan string, 100)
		env.wrapTransport = func(next http.RoundTripper) http.RoundTripper {
			return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
				if r.URL.Path == "/api/v1/namespaces" {
					accepted <- r.Header.Get("Accept")
				}
				return next.RoundTrip(r)
			})
		}
		env.create(ctx, env.newTenantPolicy("p"))
		env.startManager(ctx)
		eventually(env, env.tenantPolicyStatus(ctx, "p")).Should(HavePrefix(validPolicy))
		Expect(accepted).NotTo(BeEmpty())
		for len(accepted) > 0 {
			Expect(<-accepted).To(ContainSubstring("as=PartialObjectMetadata"))
		}
	})
})

var _ = Describe("A Pipeline in a namespace with a TenantPolicy", func() {
	var env *environment
	BeforeEach(func(ctx SpecContext) { env = newTenantEnvironment(ctx) })

	It("is applied only if the TenantPolicy allows it", func(ctx SpecContext) {
		env.create(ctx, env.newTenantPolicy("p"), env.newPipeline("allowed", withMatchers(`env="prod"`, "team = a")), env.newPipeline("denied", withMatchers(`team="b"`)))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "allowed")).Should(Equal("True/Synced"))
		eventually(env, env.pipelineReady(ctx, "denied")).Should(Equal(tenantForbidden))
		Expect(env.pipelineMessage(ctx, "denied")).To(match.Substrings("TenantPolicy "+env.newTenantPolicy("p").Name, `team="a"`))
		Expect(env.getPipeline(ctx, "denied").Finalizers).To(BeEmpty(), "the pipeline was not created")
		Expect(env.pipelineStatus(ctx, "denied").ObservedGeneration).To(Equal(int64(1)))
		Expect(env.remotePipelineNames()).To(Equal([]string{"allowed"}))
		env.expectNoRequests(func() { env.reconcile(env.newPipeline("denied"), env.newPipeline("allowed")) })

		env.patchPipeline(ctx, "denied", `{"spec": {"matchers": ["team=a"]}}`)
		eventually(env, env.pipelineReady(ctx, "denied")).Should(Equal("True/Synced"))
	})

	It("is not changed when it becomes forbidden, but can be deleted", func(ctx SpecContext) {
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("a"), env.newPipeline("b"))
		policy := env.newTenantPolicy("p")
		env.expectNoPipelineWrites(func() {
			env.create(ctx, policy)
			eventually(env, env.pipelineReady(ctx, "a")).Should(Equal(tenantForbidden))
			eventually(env, env.pipelineReady(ctx, "b")).Should(Equal(tenantForbidden))
			env.patchPipeline(ctx, "a", `{"spec": {"contents": "example { }"}}`)
			eventually(env, func() int64 { return env.pipelineStatus(ctx, "a").ObservedGeneration }).Should(Equal(int64(2)))
			env.pollPipelines()
		})
		Expect(env.remoteContents("a")()).To(Equal(contents))
		Expect(env.pipelineStatus(ctx, "a").ID).NotTo(BeEmpty(), "the pipeline is still known")

		env.deletePipelines(ctx, "b")
		eventually(env, env.isPipelineDeleted(ctx, "b")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(Equal([]string{"a"}))

		Expect(cluster.Client.Delete(ctx, policy)).To(Succeed())
		eventually(env, env.pipelineReady(ctx, "a")).Should(Equal("True/Synced"))
		Expect(env.remoteContents("a")()).To(Equal("example { }"))
	})

	It("is checked using the remote pipeline's matchers if the Pipeline is read-only", func(ctx SpecContext) {
		readOnly := func(id string) pipelineOption {
			return func(p *fleetmanagementv1alpha1.Pipeline) {
				withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)(p)
				withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)(p)
				p.Spec.Contents, p.Spec.Matchers = "// nothing\n", []string{"team=a"}
			}
		}
		env.create(ctx, env.newTenantPolicy("p"), env.newPipeline("denied", readOnly(env.addRemotePipeline("denied"))),
			env.newPipeline("allowed", readOnly(env.addRemotePipeline("allowed", setMatchers("team=a")))))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "allowed")).Should(Equal("True/ReadOnly"))
		eventually(env, env.pipelineReady(ctx, "denied")).Should(Equal("False/ReadOnly"))
		Expect(env.pipelineMessage(ctx, "denied")).To(ContainSubstring("TenantPolic"))
		Expect(env.getPipeline(ctx, "allowed").Spec.Contents).To(Equal(contents))
		Expect(env.getPipeline(ctx, "denied").Spec.Contents).To(Equal("// nothing\n"))
	})

	It("does not adopt the original of a forbidden copy if the import mode is removed", func(ctx SpecContext) {
		env.addRemotePipeline("one")
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/ReadOnly"))
		policy := env.newTenantPolicy("p")
		env.create(ctx, policy)
		eventually(env, env.pipelineReady(ctx, "one")).Should(HavePrefix("False/"))

		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", `{"metadata": {"annotations": null}}`)
			Expect(cluster.Client.Delete(ctx, policy)).To(Succeed())
			env.pollPipelines()
		})
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("False/MirrorEdited"))
	})
})

var _ = Describe("A Collector in a namespace with a TenantPolicy", Label("scenario"), func() {
	var env *environment
	BeforeEach(func(ctx SpecContext) {
		env = newTenantEnvironment(ctx)
		env.addRemoteCollector("edge-1", map[string]string{"os": "linux", "site": "berlin"}, map[string]string{"rack": "7"})
	})
	withRack := func(attributes map[string]string) map[string]string {
		attributes["rack"] = "7"
		return attributes
	}

	It("sets only allowed attributes", func(ctx SpecContext) {
		env.create(ctx,
			env.newTenantPolicy("p", withRequiredMatchers("os=linux"), withAllowedAttribute("tier", "gold|silver"), withAllowedAttribute("rack", ""), withAllowedAttribute("owner", "a.*")),
			env.newCollector("edge", "edge-1", withRemoteAttributes(map[string]string{"tier": "gold", "team": "payments"})),
			env.newPolicy("keys", []string{"os=linux"}, map[string]string{"owner": "anna", "env": "prod"}),
			env.newPolicy("values", []string{`os="linux"`}, map[string]string{"tier": "platinum", "owner": "bob"}),
		)
		env.createFetchedSync(ctx, "inventory", []string{"os = linux"}, "edge-1", map[string]string{"rack": "7", "cost": "42"})
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("False/ValidationError"))
		Expect(env.remoteAttributes("edge-1")()).To(Equal(withRack(map[string]string{"tier": "gold", "owner": "anna", "rack": "7"})))
		refusal := func(key, kind, name, allowed string) OmegaMatcher {
			return match.Substrings(key+`"`, kind+" "+env.namespace+"/"+name, "TenantPolicy "+env.newTenantPolicy("p").Name, allowed)
		}
		const keys = "owner, rack, tier"
		message := env.collectorMessage(ctx, "edge", fleetmanagementv1alpha1.ConditionAttributesInvalid)
		Expect(strings.Split(message, `, "`)).To(HaveExactElements( // each refusal starts with a quoted key
			refusal("cost", "ExternalAttributeSync", "inventory", keys),
			refusal("team", "Collector", "edge", keys),
			refusal("env", "RemoteAttributePolicy", "keys", keys),
			refusal("owner", "RemoteAttributePolicy", "values", "a.*"),
			refusal("tier", "RemoteAttributePolicy", "values", "gold|silver"),
		))
		eventually(env, env.policyStatus(ctx, "keys")).Should(Equal(oneFailure))
		eventually(env, env.policyStatus(ctx, "values")).Should(Equal(oneMatch))
		env.expectNoRequests(func() { env.reconcileCollectors("edge") })
	})

	It("ignores resources with a forbidden selector", func(ctx SpecContext) {
		env.create(ctx,
			env.newTenantPolicy("p", withRequiredMatchers("site=berlin")),
			env.newCollector("edge", "edge-1", withRemoteAttributes(map[string]string{"own": "yes"})),
			env.newPolicy("allowed", []string{`os="linux"`, `site="berlin"`}, map[string]string{"allowed": "yes"}),
			env.newPolicy("matchers", []string{"os=linux"}, map[string]string{"matchers": "yes"}),
			env.newPolicy("names", []string{"site=berlin"}, map[string]string{"names": "yes"}, func(p *fleetmanagementv1alpha1.RemoteAttributePolicy) {
				p.Spec.Selector.CollectorIDs = []string{"edge-1"}
			}),
		)
		env.createFetchedSync(ctx, "inventory", []string{"os=linux"}, "edge-1", map[string]string{"rack": "7"})
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		Expect(env.remoteAttributes("edge-1")()).To(Equal(withRack(map[string]string{"own": "yes", "allowed": "yes"})))
		eventually(env, env.policyStatus(ctx, "allowed")).Should(Equal(oneMatch))
		for _, name := range []string{"matchers", "names"} {
			eventually(env, env.policyStatus(ctx, name)).Should(Equal(tenantForbidden + " " + tenantForbidden + " 1"))
		}
		env.expectNoRequests(func() {
			env.reconcilePolicy("matchers")
			env.reconcilePolicy("names")
			env.reconcileCollectors("edge")
		})
	})

	It("restores the previous attributes if its collector becomes forbidden", func(ctx SpecContext) {
		env.addRemoteCollector("edge-2", map[string]string{"site": "rome"}, nil)
		env.create(ctx,
			env.newCollector("edge", "edge-1", withRemoteAttributes(map[string]string{"own": "yes"})), env.newCollector("other", "edge-2", withRemoteAttributes(map[string]string{"own": "yes"})),
			env.newPolicy("all", []string{`site!=""`}, map[string]string{"all": "yes"}))
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		eventually(env, env.collectorReady(ctx, "other")).Should(Equal("True/Synced"))

		env.create(ctx, env.newTenantPolicy("p", withRequiredMatchers(`site!=""`), withCollectorMatchers("site=berlin", `collector.ID=~"edge-.*"`)))
		eventually(env, env.collectorReady(ctx, "other")).Should(Equal(tenantForbidden))
		Expect(env.collectorMessage(ctx, "other", "Ready")).To(match.Substrings(
			"TenantPolicy "+env.newTenantPolicy("p").Name, `site="berlin"`, `collector.ID=~"edge-.*"`))
		Expect(env.remoteAttributes("edge-2")()).To(BeEmpty())
		Expect(env.remoteAttributes("edge-1")()).To(Equal(withRack(map[string]string{"own": "yes", "all": "yes"})))
		Expect(env.collectorReady(ctx, "edge")()).To(Equal("True/Synced"))

		patch(ctx, env.newCollector("other", ""), `{"spec": {"name": "The edge"}}`)
		eventually(env, func() int64 { return env.getCollector(ctx, "other").Status.ObservedGeneration }).Should(Equal(int64(2)))
		Expect(env.fleet.Collector("edge-2").GetName()).To(BeEmpty())
		env.expectNoRequests(func() { env.reconcileCollectors("other") })

		Expect(cluster.Client.Delete(ctx, env.newCollector("other", ""))).To(Succeed())
		eventually(env, env.isCollectorDeleted(ctx, "other")).Should(BeTrue())
	})

	It("cannot satisfy the TenantPolicy with attributes that Candor sets", func(ctx SpecContext) {
		env.create(ctx, env.newCollector("edge", "edge-1", withRemoteAttributes(map[string]string{"team": "a"})), env.newTenantPolicy("p", withCollectorMatchers("team=a")))
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal(tenantForbidden))
		Expect(env.remoteAttributes("edge-1")()).To(Equal(withRack(map[string]string{})))

		env.editRemoteAttributes("edge-1", func(remote map[string]string) { remote["team"] = "a" })
		env.pollCollectors()
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		env.expectNoRequests(func() { env.reconcileCollectors("edge") })
	})

	It("keeps its attributes while a TenantPolicy is invalid", func(ctx SpecContext) {
		env.create(ctx, env.newCollector("edge", "edge-1", withRemoteAttributes(map[string]string{"own": "yes"})))
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		bad := env.newTenantPolicy("bad", withRequiredMatchers("team=="))
		env.create(ctx, bad)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal(tenantForbidden))
		Expect(env.collectorMessage(ctx, "edge", "Ready")).To(match.Substrings("TenantPolicy "+bad.Name, "spec.requiredMatchers[0]: "))
		patch(ctx, env.newCollector("edge", ""), `{"spec": {"remoteAttributes": {"own": "no"}}}`)
		eventually(env, func() int64 { return env.getCollector(ctx, "edge").Status.ObservedGeneration }).Should(Equal(int64(2)))
		Expect(env.remoteAttributes("edge-1")()).To(Equal(withRack(map[string]string{"own": "yes"})))

		Expect(cluster.Client.Delete(ctx, env.newCollector("edge", ""))).To(Succeed())
		eventually(env, env.isCollectorDeleted(ctx, "edge")).Should(BeTrue())
		Expect(env.remoteAttributes("edge-1")()).To(Equal(withRack(map[string]string{})))
	})
})

var _ = Describe("In a namespace with a TenantPolicy,", Label("scenario"), func() {
	It("a PipelineDiscovery creates only allowed Pipelines", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.enforceTenantPolicies(ctx)
		env.enableControllers("pipeline", "pipeline-discovery", "tenant-policy")
		env.addRemotePipeline("denied", setMatchers(`team="b"`))
		env.addRemotePipeline("allowed", setMatchers(`team = a`, `env="prod"`))
		env.create(ctx, env.newTenantPolicy("a"))
		env.createDiscovery(ctx)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"allowed"}))
		eventually(env, env.pipelineReady(ctx, "allowed")).Should(Equal("True/ReadOnly"))
		Expect(env.getStatus(ctx).observed).To(BeEquivalentTo(1))
		Expect(cluster.Client.Delete(ctx, env.newTenantPolicy("a"))).To(Succeed())
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"allowed", "denied"}))
	})

	It("a CollectorDiscovery creates only allowed Collectors, and keeps existing ones", func(ctx SpecContext) {
		env := newCollectorDiscoveryEnvironment(ctx)
		env.enforceTenantPolicies(ctx)
		env.enableControllers("collector", "collector-discovery", "tenant-policy")
		env.addRemoteCollectors("allowed", "denied")
		env.fleet.EditCollector("allowed", func(c *collectorv1.Collector) { c.LocalAttributes["team"] = "a" })
		env.create(ctx, env.newTenantPolicy("a", withCollectorMatchers(`team="a"`)))
		env.createDiscovery(ctx, withCollectorRemoval)
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(Equal("True/Synced"))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"allowed"}))
		env.fleet.EditCollector("allowed", func(c *collectorv1.Collector) { c.LocalAttributes["team"] = "b" })
		env.discoverAgain()
		eventually(env, func() int32 { return env.getStatus(ctx).outOfScope }).Should(BeEquivalentTo(1))
		Expect(env.resourceNames(ctx)()).To(Equal([]string{"allowed"}))
		Expect(cluster.Client.Delete(ctx, env.newTenantPolicy("a"))).To(Succeed())
		eventually(env, env.resourceNames(ctx)).Should(Equal([]string{"allowed", "denied"}))
	})

	It("an ExternalAttributeSync with a forbidden selector fetches nothing", func(ctx SpecContext) {
		env := newSyncEnvironment(ctx)
		env.enforceTenantPolicies(ctx)
		env.inventory.respondWith(http.StatusOK, hostRecords(2, "anna"))
		env.createCollectors(ctx, 2)
		env.create(ctx, env.newSync("inventory"))
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(2))
		policy := env.newTenantPolicy("p")
		env.create(ctx, policy)
		eventually(env, env.syncStatus(ctx, "inventory")).Should(HavePrefix(tenantForbidden))
		eventually(env, env.countCollectorsWithTeam).Should(BeZero())
		fetches := env.countFetches()
		env.advanceClock(untilNextFetch)
		env.reconcileSync("inventory")
		Expect(env.countFetches()).To(Equal(fetches))

		Expect(cluster.Client.Delete(ctx, policy)).To(Succeed())
		eventually(env, env.countCollectorsWithTeam).Should(Equal(2))
	})
})

var _ = Describe("A tenant in a namespace with a TenantPolicy", Label("scenario"), func() {
	It("cannot adopt or delete forbidden pipelines", func(ctx SpecContext) {
		env := newTenantEnvironment(ctx)
		id := env.addRemotePipeline("denied", setMatchers("team=b"))
		env.addRemotePipeline("allowed", setMatchers("team=a"))
		env.create(ctx, env.newTenantPolicy("p"))
		env.startManager(ctx)
		env.expectNoPipelineWrites(func() {
			env.create(ctx,
				env.newPipeline("by-name", withName("denied"), withMatchers("team=a"), withAdoptionPolicy(fleetmanagementv1alpha1.AdoptIfUnmanaged), func(p *fleetmanagementv1alpha1.Pipeline) {
					p.Spec.DeletionPolicy = fleetmanagementv1alpha1.DeletionDelete
				}))
			eventually(env, env.pipelineReady(ctx, "by-name")).Should(Equal(tenantForbidden))
			Expect(env.pipelineMessage(ctx, "by-name")).To(match.Substrings("spec.name", `"denied"`, "TenantPolicy "+env.newTenantPolicy("p").Name))
			env.deletePipelines(ctx, "by-name")
			eventually(env, env.isPipelineDeleted(ctx, "by-name")).Should(BeTrue())

			env.create(ctx, env.newPipeline("by-id", withName("denied"), withMatchers("team=a"), withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id),
				func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = "example { }\n" }))
			eventually(env, env.pipelineReady(ctx, "by-id")).Should(Equal(tenantForbidden))
			env.deletePipelines(ctx, "by-id")
			eventually(env, env.isPipelineDeleted(ctx, "by-id")).Should(BeTrue())
		})
		Expect(env.remoteContents("denied")()).To(Equal(contents))

		env.create(ctx, env.newPipeline("allowed", withMatchers("team = a"), withAdoptionPolicy(fleetmanagementv1alpha1.AdoptIfUnmanaged)))
		eventually(env, env.pipelineReady(ctx, "allowed")).Should(Equal("True/Synced"))
	})

	It("cannot set attributes with a resource that is being deleted", func(ctx SpecContext) {
		env := newTenantEnvironment(ctx)
		env.addRemoteCollector("edge-1", map[string]string{"os": "linux"}, nil)
		policy := env.newPolicy("gold", []string{"os=linux"}, map[string]string{"tier": "gold"})
		policy.Finalizers = []string{"example.com/held"}
		env.create(ctx, env.newCollector("edge", "edge-1"), policy)
		env.startManager(ctx)
		eventually(env, env.remoteAttributes("edge-1")).Should(Equal(map[string]string{"tier": "gold"}))

		Expect(cluster.Client.Delete(ctx, policy)).To(Succeed())
		eventually(env, env.remoteAttributes("edge-1")).Should(BeEmpty())
		patch(ctx, policy, `{"spec": {"attributes": {"team": "b"}}}`)
		env.reconcileCollectors("edge")
		Expect(env.remoteAttributes("edge-1")()).To(BeEmpty())
		patch(ctx, policy, `{"metadata": {"finalizers": null}}`)
		Expect(client.IgnoreNotFound(cluster.Client.Get(ctx, client.ObjectKeyFromObject(policy), policy))).To(Succeed())
	})

	It("cannot remove attributes with a forged Collector", func(ctx SpecContext) {
		env := newTenantEnvironment(ctx)
		env.addRemoteCollector("edge-1", map[string]string{"site": "rome"}, map[string]string{"team": "b"})
		forged := env.newCollector("forged", "edge-1", withRemoteAttributes(map[string]string{"team": "b"}))
		forged.Finalizers = []string{fleetmanagementv1alpha1.CollectorFinalizer}
		env.create(ctx, env.newTenantPolicy("p", withCollectorMatchers("site=berlin")), forged)
		Expect(cluster.Client.Delete(ctx, forged)).To(Succeed())
		env.startManager(ctx)
		eventually(env, env.isCollectorDeleted(ctx, "forged")).Should(BeTrue())
		Expect(env.remoteAttributes("edge-1")()).To(Equal(map[string]string{"team": "b"}))
	})

	It("cannot stop other namespaces from managing a collector", func(ctx SpecContext) {
		env := newTenantEnvironment(ctx)
		env.addRemoteCollector("edge-1", map[string]string{"site": "rome"}, map[string]string{"rack": "7"})
		other := env.createOtherNamespace(ctx)
		first := env.newCollector("first", "edge-1", withRemoteAttributes(map[string]string{"team": "a"}))
		env.create(ctx, env.newTenantPolicy("p", withCollectorMatchers("site=berlin")), first)
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "first")).Should(Equal(tenantForbidden))
		second := env.newCollector("second", "edge-1", withRemoteAttributes(map[string]string{"team": "b"}))
		second.Namespace = other
		Eventually(time.Now).Should(BeTemporally(">=", first.CreationTimestamp.Add(time.Second)), "creationTimestamp has a resolution of one second")
		env.create(ctx, second)
		eventually(env, env.remoteAttributes("edge-1")).Should(Equal(map[string]string{"rack": "7", "team": "b"}))
		ready := func() string {
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(second), second)).To(Succeed())
			return conditionState(second.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
		}
		eventually(env, ready).Should(Equal("True/Synced"))
		env.reconcileCollectors("first") // updates status.otherRemoteAttributes
		env.expectNoRequests(func() {
			env.reconcileCollectors("first")
			env.reconcile(second)
		})

		Expect(cluster.Client.Delete(ctx, env.newCollector("first", ""))).To(Succeed())
		eventually(env, env.isCollectorDeleted(ctx, "first")).Should(BeTrue())
		Expect(env.remoteAttributes("edge-1")()).To(Equal(map[string]string{"rack": "7", "team": "b"}))
	})

	It("cannot import forbidden pipelines into another namespace", func(ctx SpecContext) {
		env := newPipelineDiscoveryEnvironment(ctx)
		env.enforceTenantPolicies(ctx)
		other := env.createOtherNamespace(ctx)
		env.addRemotePipeline("allowed", setMatchers("team=a"))
		env.addRemotePipeline("denied", setMatchers("team=b"))
		policy := env.newTenantPolicy("p")
		env.create(ctx, policy)
		env.createDiscovery(ctx, func(d *fleetmanagementv1alpha1.PipelineDiscovery) { d.Spec.TargetNamespace = other })
		env.startManager(ctx)
		eventually(env, env.discoveryReady(ctx)).Should(HavePrefix("True/"))
		created := func() (names []string) {
			var list fleetmanagementv1alpha1.PipelineList
			Expect(cluster.Client.List(ctx, &list, client.InNamespace(other))).To(Succeed())
			for _, p := range list.Items {
				names = append(names, p.Name)
			}
			return names
		}
		Expect(created()).To(Equal([]string{"allowed"}))

		Expect(cluster.Client.Delete(ctx, policy)).To(Succeed())
		eventually(env, created).Should(Equal([]string{"allowed", "denied"}))
	})
})

var _ = Describe("Changes to TenantPolicies and namespace labels", Label("scenario"), func() {
	var env *environment
	BeforeEach(func(ctx SpecContext) { env = newTenantEnvironment(ctx) })

	It("trigger reconciliation of only the affected resources", func(ctx SpecContext) {
		other := env.createOtherNamespace(ctx)
		env.addRemoteCollector("edge-1", nil, nil)
		env.addRemoteCollector("edge-2", nil, nil)
		collector := env.newCollector("edge", "edge-2")
		policy := env.newPolicy("attributes", []string{"team=b"}, map[string]string{"a": "b"})
		collector.Namespace, policy.Namespace = other, other
		env.create(ctx,
			env.newPipeline("selected"), env.newCollector("edge", "edge-1"), env.newPolicy("attributes", []string{"team=b"}, map[string]string{"a": "b"}),
			env.newPipeline("other", withNamespace(other)), env.newPipeline("another", withNamespace(other)), collector, policy)
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		for _, name := range []string{"other", "another"} {
			eventually(env, func() string { return readPipelineReady(ctx, env.newPipeline(name, withNamespace(other))) }).Should(Equal("True/Synced"))
		}
		eventually(env, env.pipelineReady(ctx, "selected")).Should(Equal("True/Synced"))
		eventually(env, env.policyStatus(ctx, "attributes")).Should(Equal(noMatch))

		// The metric has no namespace label, but the reason distinguishes the namespaces while the policy selects only one of them.
		count := func() map[string]float64 {
			env.advanceClock(5 * time.Second) // RemoteAttributePolicies are reconciled a second after a change to a Collector
			counts := map[string]float64{}
			for kind, allowed := range map[string]string{"Pipeline": "Synced", "Collector": "Synced", "RemoteAttributePolicy": "NoMatch"} {
				counts["allowed "+kind] = env.metric("fleet_resource_synced_total", "kind", kind, "reason", allowed)()
				counts["forbidden "+kind] = env.metric("fleet_resource_synced_total", "kind", kind, "reason", "TenantForbidden")()
			}
			return counts
		}
		// expectReconciliations asserts that each wanted group of resources is reconciled at least once, and that no other group is.
		expectReconciliations := func(want []string, change func()) {
			GinkgoHelper()
			before := count()
			change()
			var reconciled []string
			for group, n := range count() {
				if n > before[group] {
					reconciled = append(reconciled, group)
				}
			}
			Expect(reconciled).To(ConsistOf(want))
		}
		allowed := []string{"allowed Pipeline", "allowed Collector", "allowed RemoteAttributePolicy"}
		forbidden := []string{"forbidden Pipeline", "forbidden Collector", "forbidden RemoteAttributePolicy"}
		p := env.newTenantPolicy("p", withCollectorMatchers("os=windows"))
		By("creating a TenantPolicy")
		expectReconciliations(forbidden, func() { env.create(ctx, p) })
		Expect(env.pipelineReady(ctx, "selected")()).To(Equal(tenantForbidden))
		By("changing a TenantPolicy")
		expectReconciliations(forbidden, func() { patch(ctx, p, `{"spec": {"requiredMatchers": ["team=c"]}}`) })
		By("creating a TenantPolicy without namespaceSelector")
		expectReconciliations(nil, func() { env.create(ctx, env.newTenantPolicy("users", withNamespaceSelector(nil))) })
		By("adding the label to a namespace")
		expectReconciliations(forbidden, func() { setTeam(ctx, other, env.namespace) })
		Expect(readPipelineReady(ctx, env.newPipeline("other", withNamespace(other)))).To(Equal(tenantForbidden))
		By("changing an unrelated namespace label")
		expectReconciliations(nil, func() { patch(ctx, newNamespace(other), `{"metadata": {"labels": {"other": "label"}}}`) })
		By("removing the label from a namespace")
		expectReconciliations(allowed, func() { setTeam(ctx, other, "") })
		By("deleting a TenantPolicy")
		expectReconciliations(allowed, func() { Expect(cluster.Client.Delete(ctx, p)).To(Succeed()) })
		Expect(env.pipelineReady(ctx, "selected")()).To(Equal("True/Synced"))
	})

	It("have no effect if enforcement is disabled", func(ctx SpecContext) {
		env.options.Fleet.EnforceTenantPolicies = false
		env.enableControllers("pipeline", "collector", "policy")
		env.addRemoteCollector("edge-1", map[string]string{"os": "linux"}, nil)
		env.create(ctx, env.newTenantPolicy("p", withAllowedAttribute("none", ""), withCollectorMatchers("os=windows")), env.newTenantPolicy("bad", withRequiredMatchers("team==")),
			env.newPipeline("a"), env.newCollector("edge", "edge-1", withRemoteAttributes(map[string]string{"tier": "gold"})),
			env.newPolicy("attributes", []string{"os=linux"}, map[string]string{"a": "b"}))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "a")).Should(Equal("True/Synced"))
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		Expect(env.remoteAttributes("edge-1")()).To(Equal(map[string]string{"tier": "gold", "a": "b"}))
		eventually(env, env.policyStatus(ctx, "attributes")).Should(Equal(oneMatch))
		Expect(env.requests.Reads()).NotTo(Or(HaveKey("list namespaces"), HaveKey("list tenantpolicies")))
	})

	It("cause one status update for each resource", func(ctx SpecContext) {
		env.addRemoteCollector("edge-1", nil, nil)
		env.create(ctx, env.newTenantPolicy("p", withCollectorMatchers("os=windows")), env.newPipeline("a"), env.newCollector("edge", "edge-1"),
			env.newPolicy("attributes", []string{"os=linux"}, map[string]string{"a": "b"}))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "a")).Should(Equal(tenantForbidden))
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal(tenantForbidden))
		eventually(env, env.policyStatus(ctx, "attributes")).Should(HavePrefix(tenantForbidden))
		eventually(env, env.tenantPolicyStatus(ctx, "p")).Should(HavePrefix(validPolicy))
		for range 2 {
			env.reconcile(env.newPipeline("a"))
			env.reconcileCollectors("edge")
			env.reconcilePolicy("attributes")
			env.reconcile(env.newTenantPolicy("p"))
		}
		Expect(env.writes()).To(Equal(kube.Counts{
			"update pipelines/status": 1, "update collectors/status": 1, "update remoteattributepolicies/status": 1,
			"update tenantpolicies/status": 1,
		}))
		Expect(env.fleet.Count(append(pipelineWrites, bulkUpdate)...)).To(BeZero())
	})

	It("cause no writes after a restart", func(ctx SpecContext) {
		env.create(ctx, env.newTenantPolicy("p"), env.newPipeline("a"))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "a")).Should(Equal(tenantForbidden))
		eventually(env, env.tenantPolicyStatus(ctx, "p")).Should(HavePrefix(validPolicy))
		writes := env.writes()
		env.restartManager(ctx)
		env.reconcile(env.newPipeline("a"))
		env.reconcile(env.newTenantPolicy("p"))
		Expect(env.writes().Since(writes)).To(BeEmpty())
		Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, env.newPipeline("a")))).To(Succeed())
		eventually(env, env.isPipelineDeleted(ctx, "a")).Should(BeTrue())
	})
})
