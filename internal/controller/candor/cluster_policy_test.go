// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/match"
	"github.com/candor-dev/candor/test/suite"
)

type clusterPolicySpec = candorv1alpha1.ClusterSignalPolicySpec

// platform is a ClusterSignalPolicy that selects only the namespaces of one spec.
type platform struct {
	*candorv1alpha1.ClusterSignalPolicy
	// admin is the cluster resource namespace.
	admin *team
}

func newPlatform(ctx context.Context, providers []string, change ...func(*clusterPolicySpec)) platform {
	GinkgoHelper()
	teams++
	p := platform{builder.ClusterPolicy(fmt.Sprint("platform-", teams), providers, change...), &team{name: options.ClusterResourceNamespace}}
	p.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"exceptions": p.Name}}
	DeferCleanup(func(ctx SpecContext) {
		for _, reportType := range provider.ReportTypes().ChildrenOf(providers) {
			cluster.DeleteAll(ctx, "", reportType.Kind)
		}
		settle(ctx)
		cluster.DeleteAll(ctx, p.admin.name, candorv1alpha1.GroupVersion.WithKind("Finding"))
	})
	createClusterScoped(ctx, p.ClusterSignalPolicy)
	return p
}

// addTeam creates a namespace that p selects. It has no SignalPolicy.
func (p platform) addTeam(ctx context.Context) *team {
	GinkgoHelper()
	teams++
	t := useTeam(ctx, fmt.Sprint("team-", teams))
	t.setTier(ctx, p.Name)
	return t
}

func (p platform) update(ctx context.Context, change func(*clusterPolicySpec)) {
	GinkgoHelper()
	before := p.DeepCopy()
	change(&p.Spec)
	Expect(cluster.Client.Patch(ctx, p.ClusterSignalPolicy, client.MergeFrom(before))).To(Succeed())
}

// waitForStatus advances the clock until p's status satisfies the matcher.
func (p platform) waitForStatus(ctx context.Context, matcher OmegaMatcher) {
	GinkgoHelper()
	Eventually(func() candorv1alpha1.ClusterSignalPolicyStatus {
		clock.Step(30 * time.Second)
		var current candorv1alpha1.ClusterSignalPolicy
		Expect(cluster.Client.Get(ctx, client.ObjectKey{Name: p.Name}, &current)).To(Succeed())
		return current.Status
	}).WithPolling(200 * time.Millisecond).Should(matcher)
}

func haveCondition(conditionType, reason string) OmegaMatcher {
	return HaveField("Conditions", ContainElement(And(HaveField("Type", conditionType), HaveField("Reason", reason))))
}

// newSink returns a sink whose URL and signing key are in a Secret in t's namespace. The Secret and the URL are named after path.
func (t *team) newSink(ctx context.Context, sinkType candorv1alpha1.SinkType, path string) candorv1alpha1.Sink {
	GinkgoHelper()
	object, url := metav1.ObjectMeta{Namespace: t.name, Name: path}, sinks.URL(sinkserver.Format(strings.ToLower(string(sinkType))), path)
	t.apply(ctx, &corev1.Secret{ObjectMeta: object, StringData: map[string]string{"url": url, "secret": sinkSigningKey}},
		&rbacv1.Role{ObjectMeta: object, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{path}, Verbs: []string{"get"}},
		}},
		&rbacv1.RoleBinding{
			ObjectMeta: object, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: path},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: "candor-system", Name: "candor-controller-manager"}},
		})
	ref := &candorv1alpha1.SecretKeyReference{Name: path}
	return candorv1alpha1.Sink{
		Name: "security-channel", Type: sinkType, URLSecretRef: ref, SigningKeySecretRef: ref,
		Events: []candorv1alpha1.EventType{candorv1alpha1.EventCreated, candorv1alpha1.EventNewEntries},
	}
}

var _ = Describe("ClusterSignalPolicies", func() {
	trivy := []string{"trivy"}
	critical, high := builder.Vulnerability("CVE-2034-0001", "curl", "CRITICAL"), builder.Vulnerability("CVE-2034-0002", "zlib", "HIGH")

	It("act as one more policy in the namespaces that they select, without copies", func(ctx SpecContext) {
		p := newPlatform(ctx, trivy, func(s *clusterPolicySpec) { s.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 7} })
		later, strict := p.addTeam(ctx), newTeam(ctx)
		strict.apply(ctx, builder.Policy(strict.name, "default", trivy, func(p *candorv1alpha1.SignalPolicy) { p.Spec.MinSeverity = "CRITICAL" }))
		later.scan(ctx, "web", []any{critical, high, builder.Vulnerability("CVE-2034-0003", "xz", "UNKNOWN")})
		strict.scan(ctx, "web", []any{critical, high})
		governed := And(Not(BeNil()), HaveField("Spec.Evidence.Total", int32(2)),
			HaveField("Status.ClusterPolicies", []string{p.Name}), HaveField("Status.DueTime", Not(BeZero())))
		Eventually(later.finding(ctx, "web")).Should(governed)
		Eventually(strict.finding(ctx, "web")).Should(And(Not(BeNil()), HaveField("Spec.Evidence.Total", int32(1))))

		strict.setTier(ctx, p.Name)
		Eventually(strict.finding(ctx, "web")).Should(governed)
		p.waitForStatus(ctx, And(haveCondition("Ready", "Active"), HaveField("Namespaces", int32(2)), HaveField("OpenFindings", int32(2)),
			HaveField("Omitted", ConsistOf(HaveField("Example", HavePrefix("Namespace "+later.name+": CVE-2034-0003"))))))
		var copies candorv1alpha1.SignalPolicyList
		Expect(cluster.Client.List(ctx, &copies, client.InNamespace(later.name))).To(Succeed())
		Expect(copies.Items).To(BeEmpty())
		Expect(later.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())

		By("removing and restoring the label, and deleting the policy")
		later.setTier(ctx, "other")
		Eventually(outcome(later.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeOutOfPolicy))
		later.setTier(ctx, p.Name)
		Eventually(outcome(later.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		later.delete(ctx, p.ClusterSignalPolicy)
		Eventually(outcome(later.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeOutOfPolicy))
		Eventually(strict.finding(ctx, "web")).Should(And(HaveField("Spec.Evidence.Total", int32(1)),
			HaveField("Status.ClusterPolicies", BeEmpty())))
	})

	It("report an invalid selector", func(ctx SpecContext) {
		p := newPlatform(ctx, trivy)
		p.update(ctx, func(s *clusterPolicySpec) {
			s.NamespaceSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "In"}}
		})
		p.waitForStatus(ctx, And(haveCondition("Ready", candorv1alpha1.ReasonInvalidSelector), HaveField("Namespaces", BeZero())))
	})

	It("explain Findings only if they opt in, and charge the namespace", func(ctx SpecContext) {
		startLLM(ctx)
		p := newPlatform(ctx, trivy)
		t := p.addTeam(ctx)
		t.scan(ctx, "web", []any{critical})
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("False/Disabled"))
		p.update(ctx, func(s *clusterPolicySpec) { s.Explanations = &candorv1alpha1.ExplanationPolicy{} })
		settleExplanations(ctx)
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(HavePrefix("True/"))
		Expect(listExplanations(ctx)).To(ConsistOf(HaveField("Status.Attempts", ConsistOf(HaveField("Namespace", t.name)))))
	})

	It("store the Findings about cluster-scoped resources in one namespace", func(ctx SpecContext) {
		p := newPlatform(ctx, []string{"trivy", "trivy/config", "trivy/rbac", "trivy/infra", "openreports", "policyreport"})
		t := p.addTeam(ctx)
		checks, results := []any{builder.Check("KSV041", "CRITICAL", false, "failed")}, []any{builder.Result("kyverno", "a", "b", "fail", "high")}
		components := func(hash string, entries ...any) *unstructured.Unstructured {
			report := builder.VulnerabilityReport("", "ClusterSbomReport", hash, "k8s-cluster", append([]any{}, entries...), builder.ClusterScoped, builder.Tag(hash))
			Expect(unstructured.SetNestedField(report.Object, "kubernetes", "report", "artifact", "repository")).To(Succeed())
			return report
		}
		t.apply(ctx, components("584b5cdcd5", critical),
			builder.CheckReport("ClusterConfigAuditReport", "", "PersistentVolume", "data", checks),
			builder.CheckReport("ClusterRbacAssessmentReport", "", "ClusterRole", "deployer", checks),
			builder.CheckReport("ClusterRbacAssessmentReport", "", "ClusterRole", "cluster-admin", checks),
			builder.CheckReport("ClusterInfraAssessmentReport", "", "Node", "node-1", checks),
			builder.OpenReport("", "a", results, builder.Scope("Node", "node-1"), builder.ClusterScoped),
			builder.PolicyReport("", "a", results, builder.Scope("ClusterRole", "deployer"), builder.ClusterScoped),
			builder.Pod(t.name, "kube-apiserver", nil, ""), builder.CheckReport("InfraAssessmentReport", t.name, "Pod", "kube-apiserver", checks))
		open := func() (sources []string) {
			for _, f := range p.admin.findings(ctx) {
				if s := f.Spec.Source; s.ClusterScoped && f.Status.VerificationOutcome == candorv1alpha1.OutcomeStillPresent {
					sources = append(sources, s.Provider+" "+s.Kind+"/"+s.Name)
				}
			}
			return sources
		}
		settle(ctx)
		Expect(t.findings(ctx)).To(ConsistOf(HaveField("Spec.Source.Provider", "trivy/infra")))
		Expect(p.admin.findings(ctx)).To(BeEmpty())

		p.update(ctx, func(s *clusterPolicySpec) { s.ClusterResources = true })
		Eventually(open).Should(ConsistOf("trivy/cluster Cluster/kubernetes", "trivy/cluster-config PersistentVolume/data",
			"trivy/cluster-rbac ClusterRole/deployer", "trivy/cluster-infra Node/node-1", "openreports/cluster Node/node-1",
			"policyreport/cluster ClusterRole/deployer"))
		p.waitForStatus(ctx, And(HaveField("ExcludedBuiltInRoles", int32(1)), HaveField("OpenFindings", int32(7)),
			HaveField("ClusterResourceNamespace", p.admin.name)))
		Expect(p.admin.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())

		By("including the built-in roles, and upgrading the cluster")
		p.update(ctx, func(s *clusterPolicySpec) { s.BuiltInRoles = true })
		t.delete(ctx, components("584b5cdcd5"))
		t.apply(ctx, components("6b5887445b"))
		Eventually(p.admin.findings).WithContext(ctx).Should(And(HaveLen(7), ContainElements(HaveField("Spec.Source.Name", "cluster-admin"),
			And(HaveField("Spec.Source.Name", "kubernetes"), HaveField("Status.VerificationOutcome", candorv1alpha1.OutcomeResolved)))))

		By("removing and installing a CRD")
		haveMessage := func(text string) OmegaMatcher {
			return HaveField("Conditions", ContainElement(And(HaveField("Reason", "Active"), HaveField("Message", ContainSubstring(text)))))
		}
		DeferCleanup(func(ctx SpecContext) {
			Expect(cluster.InstallTrivyCRDs(ctx, "clusterinfraassessmentreports")).To(Succeed())
		})
		Expect(cluster.RemoveTrivyCRDs(ctx, "clusterinfraassessmentreports")).To(Succeed())
		p.waitForStatus(ctx, haveMessage("optional ClusterInfraAssessmentReport"))
		Expect(cluster.InstallTrivyCRDs(ctx, "clusterinfraassessmentreports")).To(Succeed())
		t.apply(ctx, builder.CheckReport("ClusterInfraAssessmentReport", "", "Node", "node-2", checks))
		Eventually(open).Should(ContainElement("trivy/cluster-infra Node/node-2"))
	})

	It("send one message about all namespaces, and reveal nothing to a tenant", func(ctx SpecContext) {
		useManager(ctx, func(o *app.Options) { o.Notify.GroupingDelay = 10 * time.Minute })
		p := newPlatform(ctx, trivy)
		a, b, c, unselected := p.addTeam(ctx), p.addTeam(ctx), p.addTeam(ctx), newTeam(ctx)
		sink, messages := p.admin.newSink(ctx, candorv1alpha1.SinkSlack, p.Name), (&team{name: p.Name}).notifications(sinkserver.Slack)
		broken := sink
		broken.TokenKey = "missing"
		p.update(ctx, func(s *clusterPolicySpec) { s.Sinks = []candorv1alpha1.Sink{broken} })
		p.waitForStatus(ctx, haveCondition("Notifying", candorv1alpha1.ReasonSinkMisconfigured))
		p.update(ctx, func(s *clusterPolicySpec) { s.Sinks = []candorv1alpha1.Sink{sink} })
		p.waitForStatus(ctx, haveCondition("Notifying", candorv1alpha1.ReasonDelivering))
		for _, t := range []*team{a, b, c, unselected} {
			t.scan(ctx, "web", []any{critical})
		}
		stepClock(ctx, 11*time.Minute)
		Eventually(messages).Should(HaveLen(1))
		Expect(string(messages()[0].Body)).To(match.Substrings("CVE-2034-0001", "is new in 3 workloads", b.name+"/StatefulSet/web"))
		Eventually(a.finding(ctx, "web")).Should(HaveField("Status.NotifiedStates", ConsistOf(Not(BeEmpty()))))
		settle(ctx)
		restartManager(ctx)
		stepClock(ctx, 11*time.Minute)
		settle(ctx)
		Expect(messages()).To(HaveLen(1))

		By("acting as a user with the edit role in one namespace")
		a.grantEdit(ctx, "developer")
		config := rest.CopyConfig(cluster.Config)
		config.Impersonate.UserName = "developer"
		tenant, err := client.New(config, client.Options{Scheme: cluster.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		f := a.finding(ctx, "web")()
		Eventually(func() error { return tenant.Get(ctx, client.ObjectKeyFromObject(f), f) }).Should(Succeed())
		Expect([]error{
			tenant.Create(ctx, builder.ClusterPolicy("mine", trivy)),
			tenant.Update(ctx, p.DeepCopy()),
			tenant.Delete(ctx, p.DeepCopy()),
			tenant.Get(ctx, client.ObjectKey{Name: p.Name}, &candorv1alpha1.ClusterSignalPolicy{}),
			tenant.Get(ctx, client.ObjectKey{Namespace: p.admin.name, Name: p.Name}, &corev1.Secret{}),
			tenant.List(ctx, &candorv1alpha1.FindingList{}, client.InNamespace(p.admin.name)),
		}).To(HaveEach(Satisfy(apierrors.IsForbidden)))
		visible, err := json.Marshal([]any{f, cluster.Events(ctx, a.name)})
		Expect(err).NotTo(HaveOccurred())
		for _, command := range [][2]string{
			{"why " + f.Name, p.Name}, {"fix " + f.Name, "curl"}, {"top", f.Name}, {"cve CVE-2034-0001", "curl"},
		} {
			output, warnings := runPlugin(ctx, append(strings.Fields(command[0]), "--as=developer", "-n", a.name)...)
			Expect(output).To(ContainSubstring(command[1]), command[0])
			visible = append(visible, output+warnings...)
		}
		for _, hidden := range []string{b.name, c.name, p.admin.name, "security-channel", sinkToken} {
			Expect(string(visible)).NotTo(MatchRegexp(hidden + `\b`))
		}
		Expect(cluster.Events(ctx, metav1.NamespaceDefault)).NotTo(ContainElement(HaveField("Regarding.Kind", "ClusterSignalPolicy")))
		output, _ := runPlugin(ctx, "why", f.Name, "-n", a.name)
		Expect(output).To(MatchRegexp(`yes +ClusterSignalPolicy ` + p.Name + `/security-channel`))
	})

	It("leave the workers for the teams' sinks free while all of their own sinks hang", func(ctx SpecContext) {
		p := newPlatform(ctx, trivy)
		t := p.addTeam(ctx)
		t.apply(ctx, builder.Policy(t.name, "default", trivy, func(policy *candorv1alpha1.SignalPolicy) {
			policy.Spec.Sinks = []candorv1alpha1.Sink{t.newSink(ctx, candorv1alpha1.SinkWebhook, t.name)}
		}))
		workers, slow := options.Controllers["notification"].Workers, p.admin.newSink(ctx, candorv1alpha1.SinkWebhook, p.Name)
		p.update(ctx, func(s *clusterPolicySpec) {
			for i := range workers {
				slow.Name = fmt.Sprint("slow-", i)
				s.Sinks = append(s.Sinks, slow)
			}
		})
		t.waitForSinks(ctx, "True/Delivering")
		p.waitForStatus(ctx, And(haveCondition("Notifying", candorv1alpha1.ReasonDelivering), HaveField("Sinks", HaveLen(workers))))
		released := make(chan struct{})
		sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if strings.HasSuffix(r.Path, "/"+p.Name) {
				return sinkserver.Wait(released)
			}
			return nil
		})
		DeferCleanup(func() { close(released); sinks.Respond(nil) })

		busy := func(controller string) int {
			return int(suite.Sum(metrics.Registry, "controller_runtime_active_workers", "controller", controller))
		}
		t.scan(ctx, "first", []any{critical})
		Eventually(func() [2]int {
			clock.Step(time.Minute)
			return [2]int{busy("clusternotification"), busy("notification")}
		}).WithPolling(200 * time.Millisecond).Should(Equal([2]int{workers, 0}))
		t.scan(ctx, "second", []any{critical})
		Eventually(t.notificationKinds(sinkserver.Webhook)).Should(HaveExactElements("FindingCreated", "FindingCreated"))
	})
})
