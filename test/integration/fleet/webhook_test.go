// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"

	"connectrpc.com/connect"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
	fleetwebhook "github.com/candor-dev/candor/internal/webhook/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/suite"
)

// editorRole is a ClusterRole that allows all verbs in the fleetmanagement.grafana.com API group.
const editorRole = "fleet-editor"

// newEditor returns a client for a user with the editor role in the given namespaces. If no namespaces are given, the role applies to all
// namespaces.
func newEditor(ctx context.Context, name string, namespaces ...string) client.Client {
	GinkgoHelper()
	role := &rbacv1.ClusterRole{
		ObjectMeta: metav1.ObjectMeta{Name: editorRole},
		Rules:      []rbacv1.PolicyRule{{APIGroups: []string{fleetmanagementv1alpha1.GroupVersion.Group}, Resources: []string{"*"}, Verbs: []string{"*"}}},
	}
	Expect(cluster.Client.Create(ctx, role)).To(Or(Succeed(), MatchError(apierrors.IsAlreadyExists, "AlreadyExists")))
	if len(namespaces) == 0 {
		binding := &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: editorRole + "-" + name}}
		binding.Subjects, binding.RoleRef = editorBinding(name)
		cluster.Create(ctx, binding)
		DeferCleanup(func(ctx SpecContext) { Expect(cluster.Client.Delete(ctx, binding)).To(Succeed()) })
	}
	for _, namespace := range namespaces {
		grantEdit(ctx, name, namespace)
	}
	return clientFor(name)
}

func grantEdit(ctx context.Context, name, namespace string) {
	GinkgoHelper()
	binding := &rbacv1.RoleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: editorRole + "-" + name}}
	binding.Subjects, binding.RoleRef = editorBinding(name)
	cluster.Create(ctx, binding)
	DeferCleanup(func(ctx SpecContext) { Expect(cluster.Client.Delete(ctx, binding)).To(Succeed()) })
}

func editorBinding(name string) ([]rbacv1.Subject, rbacv1.RoleRef) {
	return []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: name}},
		rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: editorRole}
}

// clientFor returns a client that impersonates the named user and the given groups.
func clientFor(name string, groups ...string) client.Client {
	GinkgoHelper()
	config := rest.CopyConfig(cluster.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: name, Groups: groups}
	c, err := client.New(config, client.Options{Scheme: cluster.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}

// dryRunCreate returns a function that creates o in dry-run mode, so o goes through admission but is not stored.
func dryRunCreate(ctx context.Context, c client.Client, o client.Object) func() error {
	return func() error { return c.Create(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll) }
}

func exampleMeta(namespace string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: "example"}
}

func examplePolicy(namespace string, attributes map[string]string, matchers, ids []string) *fleetmanagementv1alpha1.RemoteAttributePolicy {
	p := &fleetmanagementv1alpha1.RemoteAttributePolicy{ObjectMeta: exampleMeta(namespace)}
	p.Spec.Attributes, p.Spec.Selector.Matchers, p.Spec.Selector.CollectorIDs = attributes, matchers, ids
	return p
}

func exampleSync(namespace, attribute string, matchers, ids []string) *fleetmanagementv1alpha1.ExternalAttributeSync {
	s := &fleetmanagementv1alpha1.ExternalAttributeSync{ObjectMeta: exampleMeta(namespace)}
	s.Spec.Source = fleetmanagementv1alpha1.ExternalSource{
		Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: "https://inventory.example.com"},
	}
	s.Spec.Schedule, s.Spec.Selector.Matchers, s.Spec.Selector.CollectorIDs = "1h", matchers, ids
	s.Spec.Mapping = fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "id", AttributeFields: map[string]string{attribute: "field"}}
	return s
}

func exampleCollector(namespace, id string, attributes map[string]string) *fleetmanagementv1alpha1.Collector {
	return &fleetmanagementv1alpha1.Collector{ObjectMeta: exampleMeta(namespace), Spec: fleetmanagementv1alpha1.CollectorSpec{ID: id, RemoteAttributes: attributes}}
}

func examplePipeline(namespace string, matchers ...string) *fleetmanagementv1alpha1.Pipeline {
	return &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: exampleMeta(namespace), Spec: fleetmanagementv1alpha1.PipelineSpec{Contents: "sample { }", Matchers: matchers},
	}
}

func exampleCollectorDiscovery(namespace, target string, matchers, ids []string) *fleetmanagementv1alpha1.CollectorDiscovery {
	d := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: exampleMeta(namespace)}
	d.Spec.TargetNamespace, d.Spec.Selector.Matchers, d.Spec.Selector.CollectorIDs = target, matchers, ids
	return d
}

func examplePipelineDiscovery(namespace, target string) *fleetmanagementv1alpha1.PipelineDiscovery {
	return &fleetmanagementv1alpha1.PipelineDiscovery{
		ObjectMeta: exampleMeta(namespace), Spec: fleetmanagementv1alpha1.PipelineDiscoverySpec{TargetNamespace: target},
	}
}

func exampleTenantPolicy(name string, subject rbacv1.Subject, matchers ...string) *fleetmanagementv1alpha1.TenantPolicy {
	p := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: name}}
	p.Spec.Subjects, p.Spec.RequiredMatchers = []rbacv1.Subject{subject}, matchers
	return p
}

var _ = Describe("The Fleet Management webhooks", Ordered, ContinueOnFailure, func() {
	existing := &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "existing", Finalizers: []string{"example.com/held"}},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: "invalid {{{", Matchers: []string{"a==b"}},
	}
	newPipeline := func(contents string) *fleetmanagementv1alpha1.Pipeline {
		return &fleetmanagementv1alpha1.Pipeline{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "example"},
			Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: contents},
		}
	}

	BeforeAll(func(ctx SpecContext) {
		Expect(cluster.Client.Create(ctx, existing)).To(Succeed(), "the webhooks are not installed yet")
		certs, host, port, err := cluster.InstallWebhooks(ctx, filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
		Expect(err).NotTo(HaveOccurred())
		serveWebhooks(webhook.Options{Host: host, Port: port, CertDir: certs})
		DeferCleanup(func(ctx SpecContext) {
			Expect(cluster.Client.DeleteAllOf(ctx, &admissionregistrationv1.ValidatingWebhookConfiguration{})).To(Succeed())
			Eventually(func() error { return cluster.Client.Create(ctx, newPipeline("invalid {{{"), client.DryRunAll) }).
				Should(Succeed(), "the webhooks are still called")
		})
		Eventually(dryRunCreate(ctx, cluster.Client, newPipeline("invalid {{{"))).
			Should(MatchError(apierrors.IsInvalid, "Invalid"), "the webhooks are not served")
	})

	It("reject invalid Alloy configuration, and report the error's position or suggest a fix", func(ctx SpecContext) {
		err := cluster.Client.Create(ctx, newPipeline("invalid {{{"))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(ContainSubstring("spec.contents: Invalid value: line 1, column 10")))
		Expect(cluster.Client.Create(ctx, newPipeline("other:\n  key: 1\n"))).To(MatchError(match.Substrings("spec.configType", "OpenTelemetryCollector")))
	})

	It("reject values that the CRDs cannot check", func(ctx SpecContext) {
		c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "example"}}
		c.Spec.ID, c.Spec.RemoteAttributes = "edge-1", map[string]string{"k": strings.Repeat("v", 151)}
		Expect(cluster.Client.Create(ctx, c)).To(MatchError(match.Substrings("spec.remoteAttributes[k]: Invalid value", "150 characters")))
		p := &fleetmanagementv1alpha1.RemoteAttributePolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "example"}}
		p.Spec.Selector.Matchers, p.Spec.Attributes = []string{"a==b"}, map[string]string{"k": "v"}
		Expect(cluster.Client.Create(ctx, p)).To(MatchError(ContainSubstring(`spec.selector.matchers[0]: Invalid value: "a==b"`)))
	})

	It("accept deletions, and updates that leave invalid fields unchanged", func(ctx SpecContext) {
		change := func(body string) error {
			return cluster.Client.Patch(ctx, existing.DeepCopy(), client.RawPatch("application/merge-patch+json", []byte(body)))
		}
		Expect(change(`{"metadata": {"annotations": {"example.com/touched": "yes"}}}`)).To(Succeed())
		Expect(change(`{"metadata": {"finalizers": ["example.com/held", "example.com/more"]}}`)).To(Succeed())
		Expect(change(`{"spec": {"paused": true}}`)).To(Succeed())
		Expect(change(`{"spec": {"matchers": ["a==b", "c=d"]}}`)).To(Succeed())
		Expect(change(`{"spec": {"matchers": ["c==d"]}}`)).To(MatchError(ContainSubstring("spec.matchers[0]")))
		Expect(change(`{"spec": {"contents": "invalid {{"}}`)).To(MatchError(ContainSubstring("spec.contents")))

		Expect(cluster.Client.Delete(ctx, existing.DeepCopy())).To(Succeed())
		Expect(change(`{"metadata": {"annotations": {"example.com/touched": "again"}}}`)).To(Succeed(), "the Pipeline is being deleted")
		Expect(change(`{"metadata": {"finalizers": null}}`)).To(Succeed())
		Expect(apierrors.IsNotFound(cluster.Client.Get(ctx, client.ObjectKeyFromObject(existing), existing.DeepCopy()))).To(BeTrue())
	})

	It("accept status updates, regardless of the spec", func(ctx SpecContext) {
		p := newPipeline("logging { }")
		Expect(cluster.Client.Create(ctx, p)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(cluster.Client.Delete(ctx, p)).To(Succeed()) })
		p.Status.Source = &fleetmanagementv1alpha1.ObservedSource{Type: "Grafana"}
		Expect(cluster.Client.Status().Update(ctx, p)).To(Succeed(), "the status comes from Fleet Management")
	})
})

// serveWebhooks starts a manager that serves webhooks but runs no controllers. The manager stops when the spec ends.
func serveWebhooks(o webhook.Options) {
	GinkgoHelper()
	mgr, err := ctrl.NewManager(cluster.Config, ctrl.Options{
		Scheme: cluster.Client.Scheme(), Metrics: server.Options{BindAddress: "0"}, WebhookServer: webhook.NewServer(o),
	})
	Expect(err).NotTo(HaveOccurred())
	options := fleetwebhook.Options{Options: validation.Options{MaxPipelineBytes: 512 << 10, AttributeValueMax: 150}}
	Expect(fleetwebhook.SetupPipelineWebhook(mgr, options)).To(Succeed())
	Expect(fleetwebhook.SetupCollectorWebhook(mgr, options)).To(Succeed())
	Expect(fleetwebhook.SetupRemoteAttributePolicyWebhook(mgr, options)).To(Succeed())
	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(ctx) }()
	DeferCleanup(func() {
		cancel()
		Eventually(stopped).WithTimeout(timeout).Should(Receive(Succeed()))
	})
}

var _ = Describe("The webhooks for discoveries, ExternalAttributeSyncs and TenantPolicies", func() {
	It("accept deletions, and updates that leave invalid fields unchanged", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		discovery := exampleCollectorDiscovery(env.namespace, "", []string{"a==b"}, nil)
		sync := exampleSync(env.namespace, "a", []string{"a=b"}, nil)
		sync.Spec.Schedule, sync.Spec.Source.HTTP.URL = "hourly", "https://10.0.0.1"
		policy := exampleTenantPolicy(env.namespace, rbacv1.Subject{Kind: rbacv1.UserKind, Name: "ann"}, "a==b")
		existing := []client.Object{discovery, sync, policy}
		cluster.Create(ctx, existing...)
		env.enableControllers()
		env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)

		for _, o := range existing {
			Expect(cluster.Client.Patch(ctx, o, mergePatch(`{"metadata": {"annotations": {"touched": "yes"}, "finalizers": ["example.com/held"]}}`))).To(Succeed(), "%T", o)
		}
		Expect(cluster.Client.Patch(ctx, discovery, mergePatch(`{"spec": {"selector": {"matchers": ["a==b", "c=d"]}}}`))).To(Succeed())
		Expect(cluster.Client.Patch(ctx, discovery, mergePatch(`{"spec": {"selector": {"matchers": ["c==d"]}}}`))).To(MatchError(ContainSubstring("spec.selector.matchers[0]: Invalid value")))
		Expect(cluster.Client.Patch(ctx, sync, mergePatch(`{"spec": {"paused": true}}`))).To(Succeed())
		Expect(cluster.Client.Patch(ctx, sync, mergePatch(`{"spec": {"schedule": "daily"}}`))).To(MatchError(ContainSubstring("spec.schedule: Invalid value")))
		Expect(cluster.Client.Patch(ctx, sync, mergePatch(`{"spec": {"source": {"http": {"url": "https://169.254.169.254"}}}}`))).To(MatchError(ContainSubstring("spec.source.http.url: Invalid value")))
		Expect(cluster.Client.Patch(ctx, policy, mergePatch(`{"spec": {"requiredMatchers": ["c=d", "a==b"]}}`))).To(Succeed())
		Expect(cluster.Client.Patch(ctx, policy, mergePatch(`{"spec": {"requiredMatchers": ["a=="]}}`))).To(MatchError(ContainSubstring("spec.requiredMatchers[0]: Invalid value")))
		for _, o := range existing {
			Expect(cluster.Client.Delete(ctx, o)).To(Succeed(), "%T", o)
			Expect(cluster.Client.Patch(ctx, o, mergePatch(`{"metadata": {"finalizers": null}}`))).To(Succeed(), "%T", o)
			Expect(apierrors.IsNotFound(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o))).To(BeTrue(), "%T", o)
		}
	})

	It("warn if the resource's controller or a controller that it depends on is disabled", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.enableControllers("pipeline-discovery", "collector-discovery", "external-sync")
		user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		for _, o := range []client.Object{
			examplePipelineDiscovery(env.namespace, ""), exampleCollectorDiscovery(env.namespace, "", []string{"a=b"}, nil), exampleSync(env.namespace, "a", []string{"a=b"}, nil),
			exampleTenantPolicy(env.namespace, rbacv1.Subject{Kind: rbacv1.UserKind, Name: "ann"}, "a=b"),
		} {
			Expect(dryRunCreate(ctx, user, o)()).To(Succeed(), "%T", o)
			Expect(user.NewWarnings()).To(ContainElement(MatchRegexp(`--enable-[a-z-]+-controller=false`)), "%T", o)
		}
	})
})

var _ = Describe("A discovery that targets another namespace", func() {
	// start runs a manager with webhooks and creates another namespace.
	start := func(ctx context.Context, change ...func(*environment)) (env *environment, target string) {
		GinkgoHelper()
		env = newEnvironment(ctx)
		env.enableControllers()
		for _, c := range change {
			c(env)
		}
		env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		target = env.namespace + "-target"
		cluster.CreateNamespace(ctx, target)
		return env, target
	}

	It("requires permission to create the discovered resources in that namespace", func(ctx SpecContext) {
		env, target := start(ctx)
		user := newEditor(ctx, "carl", env.namespace)
		Eventually(dryRunCreate(ctx, user, exampleCollectorDiscovery(env.namespace, "", nil, nil))).Should(Succeed(), "the discovery's own namespace")
		Expect(dryRunCreate(ctx, user, exampleCollectorDiscovery(env.namespace, env.namespace, nil, nil))()).To(Succeed(), "the discovery's own namespace, set explicitly")
		err := dryRunCreate(ctx, user, exampleCollectorDiscovery(env.namespace, target, nil, nil))()
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(match.Substrings("spec.targetNamespace: Forbidden: carl", "create collectors", target)))
		Expect(dryRunCreate(ctx, user, examplePipelineDiscovery(env.namespace, target))()).To(MatchError(match.Substrings("create pipelines", target)))
		grantEdit(ctx, "carl", target)
		Eventually(dryRunCreate(ctx, user, exampleCollectorDiscovery(env.namespace, target, nil, nil))).Should(Succeed())

		By("importing pipelines, which can be those of any namespace")
		pipelines := examplePipelineDiscovery(env.namespace, target)
		Expect(dryRunCreate(ctx, user, pipelines)()).To(MatchError(ContainSubstring("get pipelines in all namespaces")))
		Eventually(dryRunCreate(ctx, newEditor(ctx, "carl"), pipelines)).Should(Succeed())
	})

	It("is allowed if the check is disabled", func(ctx SpecContext) {
		env, target := start(ctx, func(env *environment) { env.options.Fleet.AuthorizeDiscoveries = false })
		user := newEditor(ctx, "carl", env.namespace)
		Eventually(dryRunCreate(ctx, user, exampleCollectorDiscovery(env.namespace, target, nil, nil))).Should(Succeed())
	})
})

var _ = It("admits a read-only copy or a sync only from a user who may read its original or its Secret", func(ctx SpecContext) {
	env := newEnvironment(ctx)
	env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
	original := examplePipeline(env.namespace)
	cluster.Create(ctx, original)
	eventually(env, func() string {
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(original), original)).To(Succeed())
		return original.Status.ID
	}).ShouldNot(BeEmpty())

	other := env.namespace + "-other"
	cluster.CreateNamespace(ctx, other)
	user := newEditor(ctx, "dora", other)
	mirror := examplePipeline(other)
	mirror.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	Eventually(dryRunCreate(ctx, user, mirror)).Should(MatchError(match.Substrings("spec: Forbidden: dora", "get pipelines/example", env.namespace)))

	By("removing the ownership metadata, which fleet-management-operator does not write")
	env.fleet.EditPipeline(original.Status.ID, func(p *pipelinev1.Pipeline) { p.Metadata = nil })
	Expect(dryRunCreate(ctx, user, mirror)()).To(MatchError(ContainSubstring("get pipelines/example")))

	grantEdit(ctx, "dora", env.namespace)
	Eventually(dryRunCreate(ctx, user, mirror)).Should(Succeed())
	mirror.Spec.Name = "missing"
	Expect(dryRunCreate(ctx, user, mirror)()).To(MatchError(ContainSubstring("does not exist")))
	Expect(dryRunCreate(ctx, cluster.Client, mirror)()).To(Succeed())

	sync := exampleSync(other, "region", []string{"team=a"}, nil)
	sync.Spec.Source.SecretRef = &fleetmanagementv1alpha1.SecretReference{Name: "cmdb"}
	Expect(dryRunCreate(ctx, user, sync)()).To(MatchError(ContainSubstring("get secrets/cmdb")))
	Expect(dryRunCreate(ctx, cluster.Client, sync)()).To(Succeed())
})

var _ = Describe("The webhooks with TenantPolicies", func() {
	ann := rbacv1.Subject{Kind: rbacv1.UserKind, Name: "ann"}
	// start runs a manager whose webhooks enforce TenantPolicies.
	start := func(ctx context.Context) *environment {
		GinkgoHelper()
		env := newEnvironment(ctx)
		env.enableControllers()
		env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		return env
	}

	It("reject forbidden resources from tenants, but accept them from other users", func(ctx SpecContext) {
		env := start(ctx)
		tenant, other := newEditor(ctx, "ann"), newEditor(ctx, "bob")
		policy := exampleTenantPolicy("team-a", ann, `team="a"`)
		policy.Spec.NamespaceSelector = &metav1.LabelSelector{}
		policy.Spec.AllowedAttributes = []fleetmanagementv1alpha1.AllowedAttribute{{Key: "region", ValuePattern: "eu|us"}}
		policy.Spec.CollectorMatchers = []string{`collector.ID=~"a-.*"`}
		cluster.Create(ctx, policy)
		Eventually(dryRunCreate(ctx, tenant, examplePipeline(env.namespace))).Should(MatchError(ContainSubstring("Forbidden")), "the TenantPolicy is not in the cache")
		Eventually(dryRunCreate(ctx, other, examplePipeline(env.namespace))).Should(Succeed(), "the permission is not granted yet")

		type attributes = map[string]string
		region, teamB, matchers, n := attributes{"region": "eu"}, attributes{"team": "b"}, []string{`team = a`}, env.namespace
		for _, test := range []struct {
			resource client.Object
			message  string
		}{
			{examplePipeline(n, "team=b"), "spec.matchers: Forbidden: TenantPolicy team-a"},
			{exampleCollector(n, "a-1", teamB), "spec.remoteAttributes[team]: Forbidden: TenantPolicy team-a"},
			{exampleCollector(n, "a-1", attributes{"region": "eu-north"}), "spec.remoteAttributes[region]: Forbidden: TenantPolicy team-a"},
			{exampleCollector(n, "b-1", region), "spec.id: Forbidden: TenantPolicy team-a"},
			{examplePolicy(n, teamB, matchers, nil), "spec.attributes[team]: Forbidden: TenantPolicy team-a"},
			{examplePolicy(n, region, []string{"team=~a"}, nil), "spec.selector.matchers: Forbidden: TenantPolicy team-a"},
			{examplePolicy(n, region, matchers, []string{"b-1"}), "spec.selector.collectorIDs: Forbidden: TenantPolicy team-a"},
			{exampleSync(n, "team", matchers, nil), "spec.mapping.attributeFields[team]: Forbidden: TenantPolicy team-a"},
			{exampleSync(n, "region", nil, []string{"b-1"}), "spec.selector.collectorIDs: Forbidden: TenantPolicy team-a"},
			{exampleCollectorDiscovery(n, "", nil, nil), "spec.selector.matchers: Forbidden: TenantPolicy team-a"},
			{exampleCollectorDiscovery(n, "", matchers, []string{"b-1"}), "spec.selector.collectorIDs: Forbidden: TenantPolicy team-a"},
			{examplePipelineDiscovery(n, ""), "spec: Forbidden: TenantPolicy team-a"},
		} {
			err := dryRunCreate(ctx, tenant, test.resource)()
			Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%T: %v", test.resource, err)
			Expect(err).To(MatchError(ContainSubstring(test.message)))
			Expect(dryRunCreate(ctx, other, test.resource)()).To(Succeed(), "%T", test.resource)
		}
		for _, o := range []client.Object{
			examplePipeline(n, "os=linux", "team=a"), exampleCollector(n, "a-1", region), examplePolicy(n, region, matchers, nil),
			exampleSync(n, "region", matchers, nil), exampleCollectorDiscovery(n, "", matchers, nil),
		} {
			Expect(dryRunCreate(ctx, tenant, o)()).To(Succeed(), "%T", o)
		}
	})

	It("accept metadata changes and deletions of existing resources", func(ctx SpecContext) {
		env := start(ctx)
		tenant := newEditor(ctx, "ann")
		existing := []client.Object{
			examplePipeline(env.namespace, "team=b"), exampleCollector(env.namespace, "b-1", nil), examplePolicy(env.namespace, map[string]string{"team": "b"}, []string{"team=b"}, nil),
			exampleSync(env.namespace, "team", nil, []string{"b-1"}), exampleCollectorDiscovery(env.namespace, "", nil, nil), examplePipelineDiscovery(env.namespace, ""),
		}
		cluster.Create(ctx, existing...)
		policy := exampleTenantPolicy("team-a", ann, `team="a"`)
		policy.Spec.CollectorMatchers = []string{"collector.ID=a"}
		cluster.Create(ctx, policy)
		Eventually(dryRunCreate(ctx, tenant, examplePipelineDiscovery(env.namespace, ""))).Should(MatchError(ContainSubstring("Forbidden")), "the TenantPolicy is not in the cache")
		for _, o := range existing {
			Expect(tenant.Patch(ctx, o, mergePatch(`{"metadata": {"annotations": {"touched": "yes"}, "finalizers": ["example.com/held"]}}`))).To(Succeed(), "%T", o)
		}
		Expect(tenant.Patch(ctx, existing[0], mergePatch(`{"spec": {"contents": "example { }\n"}}`))).To(MatchError(ContainSubstring("spec.matchers: Forbidden")))
		Expect(tenant.Patch(ctx, existing[5], mergePatch(`{"spec": {"pollInterval": "1h"}}`))).To(MatchError(ContainSubstring("spec: Forbidden")))
		for _, o := range existing {
			Expect(tenant.Delete(ctx, o)).To(Succeed(), "%T", o)
			Expect(tenant.Patch(ctx, o, mergePatch(`{"metadata": {"finalizers": null}}`))).To(Succeed(), "%T", o)
			Expect(apierrors.IsNotFound(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o))).To(BeTrue(), "%T", o)
		}
	})

	It("accept requests from the manager", func(ctx SpecContext) {
		env := newCollectorEnvironment(ctx)
		env.enableControllers("pipeline", "collector", "policy", "tenant-policy", "collector-discovery", "pipeline-discovery")
		env.addRemoteCollector("edge-1", nil, nil)
		env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		machines := rbacv1.Subject{Kind: rbacv1.GroupKind, Name: "system:serviceaccounts"}
		cluster.Create(ctx, exampleTenantPolicy("machines", machines, `team="a"`))
		other := clientFor("system:serviceaccount:default:another", "system:serviceaccounts", "system:masters")
		Eventually(dryRunCreate(ctx, other, examplePipeline(env.namespace))).Should(MatchError(ContainSubstring("Forbidden: TenantPolicy machines")))

		cluster.Create(ctx, exampleCollectorDiscovery(env.namespace, "", nil, nil), examplePipeline(env.namespace, "team=b"))
		var created fleetmanagementv1alpha1.CollectorList
		eventually(env, func() int {
			Expect(cluster.Client.List(ctx, &created, client.InNamespace(env.namespace))).To(Succeed())
			return len(created.Items)
		}).Should(Equal(1), "the discovery creates a Collector")
		pipeline := examplePipeline(env.namespace)
		eventually(env, func() []string {
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(pipeline), pipeline)).To(Succeed())
			return pipeline.Finalizers
		}).Should(ConsistOf(fleetmanagementv1alpha1.PipelineFinalizer), "the controller adds the finalizer")
		Expect(cluster.Client.Delete(ctx, pipeline)).To(Succeed())
		eventually(env, func() bool {
			return apierrors.IsNotFound(cluster.Client.Get(ctx, client.ObjectKeyFromObject(pipeline), pipeline))
		}).Should(BeTrue(), "the controller removes the finalizer")

		config, err := cluster.ManagerConfig(ctx)
		Expect(err).NotTo(HaveOccurred())
		manager, err := client.New(config, client.Options{Scheme: cluster.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		Expect(dryRunCreate(ctx, manager, examplePipeline(env.namespace))()).To(Succeed())
		Expect(dryRunCreate(ctx, manager, env.newInvalidPipeline())()).To(MatchError(ContainSubstring("spec.contents: Invalid value")))
	})

	It("reject all requests if the TenantPolicies cannot be listed", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.enableControllers()
		env.wrapTransport = failRequests("tenantpolicies")
		env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		err := dryRunCreate(ctx, cluster.Client, examplePipeline(env.namespace))()
		Expect(apierrors.IsInternalError(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(match.Substrings("TenantPolicies", env.namespace)))
	})

	It("reject all requests from the subjects of an invalid TenantPolicy", func(ctx SpecContext) {
		cluster.Create(ctx, exampleTenantPolicy("invalid", ann, "a==b"))
		DeferCleanup(func(ctx SpecContext) {
			Expect(cluster.Client.DeleteAllOf(ctx, &fleetmanagementv1alpha1.TenantPolicy{})).To(Succeed())
		})
		env := start(ctx)
		tenant := newEditor(ctx, "ann")
		Eventually(dryRunCreate(ctx, tenant, examplePipeline(env.namespace, "a=b"))).Should(MatchError(
			match.Substrings("spec: Forbidden: TenantPolicy invalid", "spec.requiredMatchers[0]")))
		Expect(dryRunCreate(ctx, cluster.Client, examplePipeline(env.namespace, "a=b"))()).To(Succeed(), "another user")
	})

	It("admit a request that only the last of 500 TenantPolicies allows", Label("long"), func(ctx SpecContext) {
		env := start(ctx)
		tenant := newEditor(ctx, "ann")
		for i := range 500 {
			cluster.Create(ctx, exampleTenantPolicy(fmt.Sprintf("team-%03d", i), ann, fmt.Sprintf(`team="%d"`, i), "a=b"))
		}
		create := dryRunCreate(ctx, tenant, examplePipeline(env.namespace, `team="499"`))
		Eventually(create).Should(Succeed(), "the last TenantPolicy is not in the cache")
		Expect(dryRunCreate(ctx, tenant, examplePipeline(env.namespace, `team="500"`))()).To(MatchError(ContainSubstring("Forbidden")))
	})
})

// failRequests returns a transport wrapper that responds with status 500 if the request path contains the given substring.
func failRequests(part string) func(http.RoundTripper) http.RoundTripper {
	return func(next http.RoundTripper) http.RoundTripper {
		return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
			if strings.Contains(r.URL.Path, part) {
				return &http.Response{
					StatusCode: http.StatusInternalServerError, Status: "500 Internal Server Error", Header: http.Header{}, Body: http.NoBody, Request: r,
				}, nil
			}
			return next.RoundTrip(r)
		})
	}
}

const (
	// validationProcedure is the procedure that Candor calls to validate a pipeline without storing it.
	validationProcedure = "UpsertPipeline"
	// notValidated is a substring of the warning returned when Fleet Management cannot validate a pipeline.
	notValidated = "could not validate"
)

var rejectPipelineRule = fleetserver.Rule{Procedure: validationProcedure, Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, "no such component")}

var _ = Describe("The Pipeline webhook with remote validation", func() {
	It("sends no requests by default", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.fleet.Fail(rejectPipelineRule)
		user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		Expect(user.Create(ctx, env.newPipeline("one"), client.DryRunAll)).To(Succeed())
		Expect(user.NewWarnings()).To(BeEmpty())
		Expect(env.fleet.Count(validationProcedure)).To(BeZero())
	})

	It("warns if Fleet Management rejects the pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.fleet.Fail(rejectPipelineRule)
		user := env.startManagerWithWebhooks(ctx, "warn")
		Expect(user.Create(ctx, env.newPipeline("one"), client.DryRunAll)).To(Succeed())
		Expect(user.NewWarnings()).To(ConsistOf(match.Substrings("spec.contents:", "rejected", "no such component")))
		Expect(env.fleet.Count(validationProcedure)).To(Equal(1))
		env.fleet.ClearFaults()
		Expect(user.Create(ctx, env.newPipeline("one"), client.DryRunAll)).To(Succeed())
		Expect(user.NewWarnings()).To(BeEmpty())
		Expect(env.fleet.Pipelines()).To(BeEmpty(), "the pipeline is only validated")
	})

	It("accepts the pipeline if the credentials are missing", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.removeCredentials()
		user := env.startManagerWithWebhooks(ctx, "enforce")
		Expect(user.Create(ctx, env.newPipeline("one"), client.DryRunAll)).To(Succeed())
		Expect(user.NewWarnings()).To(ConsistOf(match.Substrings("spec.contents:", notValidated)))
		Expect(env.fleet.Count()).To(BeZero())
	})

	It("sends another request only if the pipeline changes", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		user := env.startManagerWithWebhooks(ctx, "enforce")
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		Expect(env.fleet.Count(validationProcedure)).To(Equal(1), "the controller's updates are not validated")
		env.fleet.Fail(rejectPipelineRule)
		patch := func(body string) error { return user.Patch(ctx, env.newPipeline("one"), mergePatch(body)) }
		Expect(patch(`{"metadata": {"annotations": {"example.com/touched": "yes"}}}`)).To(Succeed())
		Expect(patch(`{"spec": {"paused": true}}`)).To(Succeed())
		Expect(patch(`{"metadata": {"labels": {"touched": "while-paused"}}}`)).To(Succeed())
		Expect(env.fleet.Count(validationProcedure)).To(Equal(1))
		eventually(env, env.pipelineCondition(ctx, "one", "Paused")).Should(Equal("True/Paused"))
		// Wait until the API server's cache is up to date. Otherwise, the API server calls the webhooks twice.
		Eventually(func(g Gomega) {
			cached := env.newPipeline("one")
			g.Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(cached), cached, &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}})).To(Succeed())
			g.Expect(cached.ResourceVersion).To(Equal(env.getPipeline(ctx, "one").ResourceVersion))
		}).Should(Succeed())
		Expect(patch(`{"spec": {"contents": "local.fiel { }"}}`)).To(MatchError(ContainSubstring("no such component")))
		Expect(env.fleet.Count(validationProcedure)).To(Equal(2))
		Expect(user.Delete(ctx, env.newPipeline("one"))).To(Succeed())
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		readOnly := env.newPipeline("two", withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly))
		Expect(user.Create(ctx, readOnly, client.DryRunAll)).To(Succeed())
		Expect(env.fleet.Count(validationProcedure)).To(Equal(2))
		Expect(user.NewWarnings()).To(BeEmpty())
	})
})

// startManagerWithWebhooks starts the manager with its webhooks and returns an admin client.
func (env *environment) startManagerWithWebhooks(ctx context.Context, mode string) *suite.WarningClient {
	GinkgoHelper()
	certs, _, port, err := cluster.InstallWebhooks(ctx, filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func(ctx SpecContext) {
		Expect(cluster.Client.DeleteAllOf(ctx, &admissionregistrationv1.ValidatingWebhookConfiguration{})).To(Succeed())
		Eventually(func() error { return cluster.Client.Create(ctx, env.newInvalidPipeline(), client.DryRunAll) }).Should(Succeed(), "the webhooks are still called")
	})
	env.options.WebhookCertPath, env.options.WebhookPort, env.options.Fleet.WebhookRemoteValidate = certs, port, mode
	env.startManager(ctx)
	Eventually(func() bool {
		return apierrors.IsInvalid(cluster.Client.Create(ctx, env.newInvalidPipeline(), client.DryRunAll))
	}).Should(BeTrue(), "the webhooks are not served")
	return cluster.NewWarningClient()
}

// newInvalidPipeline returns a Pipeline that the webhook rejects without calling Fleet Management.
func (env *environment) newInvalidPipeline() *fleetmanagementv1alpha1.Pipeline {
	return env.newPipeline("invalid", func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = "invalid {{{" })
}

var _ = Describe("While the Fleet Management webhooks are unavailable,", func() {
	It("finalizers can be removed from resources that are being deleted", func(ctx SpecContext) {
		const namespace = "default"
		objects := []client.Object{
			examplePipeline(namespace), exampleCollector(namespace, "edge-1", nil), examplePipelineDiscovery(namespace, ""),
			exampleCollectorDiscovery(namespace, "", nil, []string{"edge-1"}), examplePolicy(namespace, map[string]string{"k": "v"}, nil, []string{"edge-1"}),
			exampleSync(namespace, "k", nil, []string{"edge-1"}), exampleTenantPolicy("example", rbacv1.Subject{Kind: rbacv1.UserKind, Name: "jane"}, "a=b"),
		}
		for _, o := range objects {
			o.SetFinalizers([]string{"example.com/held"})
			cluster.Create(ctx, o)
		}
		_, _, _, err := cluster.InstallWebhooks(ctx, filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func(ctx SpecContext) {
			Expect(cluster.Client.DeleteAllOf(ctx, &admissionregistrationv1.ValidatingWebhookConfiguration{})).To(Succeed())
			Eventually(dryRunCreate(ctx, cluster.Client, examplePipeline(namespace))).Should(Succeed(), "the webhooks are still called")
		})
		annotate := mergePatch(`{"metadata": {"annotations": {"example.com/touched": "yes"}}}`)
		for _, o := range objects {
			Eventually(func() error { return cluster.Client.Patch(ctx, o, annotate, client.DryRunAll) }).
				Should(MatchError(ContainSubstring("failed calling webhook")), "%T", o)
			Expect(cluster.Client.Delete(ctx, o)).To(Succeed())
			Expect(cluster.Client.Patch(ctx, o, annotate)).To(Succeed(), "%T", o)
			Expect(cluster.Client.Patch(ctx, o, mergePatch(`{"metadata": {"finalizers": null}}`))).To(Succeed(), "%T", o)
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(MatchError(apierrors.IsNotFound, "NotFound"))
		}
	})

	It("an invalid Pipeline is stored but not sent to Fleet Management", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.create(ctx, env.newPipeline("one", func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = "invalid {{{" }))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
		Expect(env.pipelineMessage(ctx, "one")).To(ContainSubstring("line 1, column 10"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("a Pipeline that is larger than --max-pipeline-bytes is stored but not sent to Fleet Management", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.MaxPipelineBytes = 100
		env.create(ctx, env.newPipeline("one", func(p *fleetmanagementv1alpha1.Pipeline) {
			p.Spec.Contents = "// " + strings.Repeat("x", 100) + "\nlogging {}"
		}))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})
})
