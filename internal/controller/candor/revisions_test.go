// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
)

func verifiedMessage(f *candorv1alpha1.Finding) string {
	return meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionVerified).Message
}

var _ = Describe("A Finding", func() {
	It("stays open during a clean canary and after it is aborted", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "Rollout", "pay")
		w.scale(ctx, 1, 1, 5)
		w.apply(ctx, w.report(1, "old", "CVE-2021-44228"))
		Expect(w.writesDuring(ctx, func() {
			w.apply(ctx, w.report(2, "new")) // the report can arrive before its ReplicaSet
			w.scale(ctx, 2, 2, 1)
			settle(ctx)
			w.scale(ctx, 2, 2, 0)
		})).To(BeEmpty())
		Expect(w.state(ctx)).To(Equal("StillPresent CVE-2021-44228"))

		w.scale(ctx, 2, 2, 5)
		w.scale(ctx, 1, 1, 0)
		Expect(w.state(ctx)).To(Equal("Resolved"))
		w.scale(ctx, 1, 3, 1) // a rollback reuses the old ReplicaSet
		Expect(w.state(ctx)).To(Equal("Recurred CVE-2021-44228"))
	})

	It("becomes stale instead of resolved if a pod runs an image that was never scanned", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "StatefulSet", "db")
		w.runPod(ctx, 0, "other")
		w.apply(ctx, asLatest(w.report(1, "old", "CVE-1")))
		settle(ctx)
		w.apply(ctx, asLatest(w.report(1, "fixed")))
		Expect(w.state(ctx)).To(Equal("StillPresent CVE-1"))
		advance(ctx, options.EvidenceGrace+time.Minute)
		Eventually(w.state).WithContext(ctx).Should(Equal("Stale"))
		Expect(verifiedMessage(w.read(ctx, "trivy", "app"))).To(ContainSubstring("sha256:other"))
		Expect(w.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
	})

	It("recurs if a pod starts from a node's old copy of the tag", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "StatefulSet", "db")
		w.apply(ctx, asLatest(w.report(1, "old", "CVE-1")))
		settle(ctx)
		w.runPod(ctx, 0, "fixed")
		w.apply(ctx, asLatest(w.report(1, "fixed")))
		Expect(w.state(ctx)).To(Equal("Resolved"))
		w.runPod(ctx, 1, "old")
		Eventually(w.state).WithContext(ctx).Should(Equal("Recurred CVE-1"))
		advance(ctx, options.EvidenceGrace+time.Minute)
		Expect(w.state(ctx)).To(Equal("Recurred CVE-1"))
	})

	Describe("that is resolved", func() {
		var w workload
		BeforeEach(func(ctx SpecContext) {
			w = newTeam(ctx).workload(ctx, "Deployment", "web")
			w.addSinks(ctx, candorv1alpha1.SinkWebhook)
			w.allowSecrets(ctx, "webhook-sink")
			w.waitForSinks(ctx, "True/Delivering")
			for revision, entries := range [][]string{{"CVE-1"}, {"CVE-1"}, nil} {
				w.scale(ctx, revision+1, revision+1, 1)
				w.apply(ctx, w.report(revision+1, fmt.Sprint("v", revision+1), entries...))
				w.scale(ctx, revision, revision, 0)
				w.delete(ctx, w.report(revision, ""))
				advance(ctx, time.Minute)
				Eventually(w.notificationKinds(sinkserver.Webhook)).Should(HaveLen(max(revision, 1)))
			}
			Expect(w.state(ctx)).To(Equal("Resolved"))
		})
		laterNotifications := func(ctx SpecContext) []string {
			advance(ctx, time.Minute)
			return w.notificationKinds(sinkserver.Webhook)()[2:]
		}

		It("is stale as soon as a replaced revision has replicas, and recurs with its report", func(ctx SpecContext) {
			w.scale(ctx, 1, 4, 1)
			Expect(w.state(ctx)).To(Equal("Stale"))
			Expect(verifiedMessage(w.read(ctx, "trivy", "app"))).To(ContainSubstring("ReplicaSet web-1"))
			Expect(w.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
			Expect(laterNotifications(ctx)).To(BeEmpty())
			w.apply(ctx, w.report(1, "v1", "CVE-1"))
			Expect(w.state(ctx)).To(Equal("Recurred CVE-1"))
			Eventually(laterNotifications).WithArguments(ctx).Should(Equal([]string{"FindingRecurred"}))
		})

		It("recurs without a report once a pod runs the last affected image", func(ctx SpecContext) {
			w.scale(ctx, 2, 4, 1)
			Expect(w.state(ctx)).To(Equal("Stale"))
			pod := workload{w.team, "ReplicaSet", "web-2"}.runPod(ctx, 0, "v2")
			pod.Labels["app"] = "web"
			Expect(cluster.Client.Update(ctx, pod)).To(Succeed())
			Eventually(w.state).WithContext(ctx).Should(Equal("Recurred CVE-1"))
			Expect(w.read(ctx, "trivy", "app").Status.TimesRecurred).To(BeEquivalentTo(1))
		})

		It("is stale while a new revision keeps running without a report, and sends nothing", func(ctx SpecContext) {
			w.scale(ctx, 4, 4, 1)
			advance(ctx, options.EvidenceGrace+time.Minute)
			Eventually(w.state).WithContext(ctx).Should(Equal("Stale"))
			Expect(w.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
			w.delete(ctx, w.report(3, ""))
			w.apply(ctx, w.report(4, "v4"))
			Expect(w.state(ctx)).To(Equal("Stale"), "the fixed entries do not return while another revision has no report")
			w.scale(ctx, 3, 3, 0)
			Expect(w.state(ctx)).To(Equal("Resolved"))
			Expect(w.read(ctx, "trivy", "app").Status.TimesRecurred).To(BeZero())
			Expect(laterNotifications(ctx)).To(BeEmpty())
		})
	})

	It("recurs if a StatefulSet is recreated and adopts its old pods", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "StatefulSet", "db")
		pod := w.runPod(ctx, 0, "old")
		w.apply(ctx, w.report(1, "old", "CVE-1"))
		settle(ctx)
		w.delete(ctx, builder.StatefulSet(w.name, "db"), w.report(1, "old"))
		Expect(w.state(ctx)).To(Equal("WorkloadGone"))
		w.apply(ctx, builder.StatefulSet(w.name, "db"))
		pod.OwnerReferences[0].UID = "recreated"
		Expect(cluster.Client.Update(ctx, pod)).To(Succeed())
		Eventually(w.state).WithContext(ctx).Should(Equal("Recurred CVE-1"))
	})

	DescribeTable("ends at once if its workload is deleted after the report", func(ctx SpecContext, kind, apiVersion, spec string) {
		w := newTeam(ctx).workload(ctx, kind, "db")
		spec = strings.ReplaceAll(spec, "POD", "{metadata: {labels: {app: db}}, spec: {restartPolicy: RESTART, containers: [{name: app, image: app}]}}")
		spec = strings.ReplaceAll(spec, "RESTART", map[bool]string{true: "Never", false: "Always"}[kind == "CronJob"])
		object := parseManifest(fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: db}, spec: %s}", apiVersion, kind, w.name, spec))
		Expect(client.IgnoreAlreadyExists(cluster.Client.Create(ctx, object))).To(Succeed())
		report := builder.VulnerabilityReport(w.name, kind, "db", "app", newVulnerabilities("HIGH", "CVE-1"))
		w.apply(ctx, report)
		settle(ctx)
		w.delete(ctx, report)
		Expect(w.state(ctx)).To(Equal("StillPresent CVE-1"))
		w.delete(ctx, object)
		Eventually(w.state).WithContext(ctx).Should(Equal("WorkloadGone"))
	},
		Entry(nil, "StatefulSet", "apps/v1", "{selector: {matchLabels: {app: db}}, template: POD}"),
		Entry(nil, "DaemonSet", "apps/v1", "{selector: {matchLabels: {app: db}}, template: POD}"),
		Entry(nil, "CronJob", "batch/v1", "{schedule: '@daily', jobTemplate: {spec: {template: POD}}}"),
		Entry(nil, "Pod", "v1", "{containers: [{name: app, image: app}]}"),
	)

	It("ends if the pods and reports of a custom resource are gone for good", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "StrimziPodSet", "kafka")
		pod := w.runPod(ctx, 0, "old")
		w.apply(ctx, w.report(0, "old", "CVE-1"))
		settle(ctx)
		w.delete(ctx, pod, w.report(0, "old"))
		Expect(w.state(ctx)).To(Equal("StillPresent CVE-1"))
		advance(ctx, decide.RolloutTime)
		Eventually(w.state).WithContext(ctx).Should(Equal("WorkloadGone"))
	})

	It("reads the pods of a resolved workload only after they have changed", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "StatefulSet", "db")
		w.apply(ctx, w.report(1, "old", "CVE-1"))
		settle(ctx)
		w.runPod(ctx, 0, "fixed")
		w.apply(ctx, asLatest(w.report(1, "fixed")))
		Expect(w.state(ctx)).To(Equal("Resolved"))
		advance(ctx, decide.RolloutTime)
		before := len(requests.Requests())
		lists := func() []kube.Request {
			return slices.DeleteFunc(requests.Requests()[before:], func(r kube.Request) bool { return r.Namespace != w.name || r.Key() != "list pods" })
		}
		advance(ctx, 2*options.EvidenceGrace)
		Expect(lists()).To(BeEmpty())
		for ordinal := range 10 {
			w.runPod(ctx, ordinal, "fixed")
		}
		advance(ctx, decide.RolloutTime)
		Eventually(lists).Should(HaveLen(1))
	})

	It("covers the pods that a custom resource controls", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "StrimziPodSet", "kafka")
		first := w.runPod(ctx, 0, "old")
		w.runPod(ctx, 1, "new")
		w.apply(ctx, w.report(0, "old", "CVE-2021-44228:CRITICAL", "CVE-2"))
		settle(ctx)
		w.apply(ctx, w.report(1, "new", "CVE-2"))
		Expect(w.state(ctx)).To(Equal("StillPresent CVE-2 CVE-2021-44228"))
		Expect(w.findings(ctx)).To(HaveLen(1))

		Expect(w.writesDuring(ctx, func() {
			w.delete(ctx, w.report(0, "old"))
			settle(ctx)
			w.apply(ctx, w.report(0, "old", "CVE-2021-44228:CRITICAL", "CVE-2"))
		})).To(BeEmpty(), "a rescan of one pod")

		advance(ctx, time.Hour) // Candor caches the controllers of pods for a few minutes
		w.delete(ctx, first, w.report(0, "old"))
		Eventually(w.state).WithContext(ctx).Should(Equal("StillPresent CVE-2"))
	})

	It("covers pods that another pod controls", func(ctx SpecContext) {
		t := newTeam(ctx)
		application := t.workload(ctx, "SparkApplication", "etl")
		executor := t.workload(ctx, "Pod", application.runPod(ctx, 0, "spark").Name).runPod(ctx, 1, "spark")
		t.apply(ctx, builder.VulnerabilityReport(t.name, "Pod", executor.Name, "app", newVulnerabilities("HIGH", "CVE-1")))
		Expect(application.state(ctx)).To(Equal("StillPresent CVE-1"))
	})

	It("ends when its sidecar has been removed from all running revisions", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "Deployment", "web")
		sidecarReport := builder.VulnerabilityReport(w.name, "ReplicaSet", "web-1", "proxy", newVulnerabilities("HIGH", "CVE-1"))
		w.scale(ctx, 1, 1, 1, "proxy")
		w.apply(ctx, w.report(1, "old"), sidecarReport)
		settle(ctx)
		w.scale(ctx, 2, 2, 1)
		w.delete(ctx, sidecarReport)
		w.apply(ctx, w.report(2, "new"))
		settle(ctx)
		Expect(formatState(w.read(ctx, "trivy", "proxy"))).To(Equal("StillPresent CVE-1"))
		w.scale(ctx, 1, 1, 0, "proxy")
		settle(ctx)
		Expect(formatState(w.read(ctx, "trivy", "proxy"))).To(Equal("WorkloadGone"))
		Expect(verifiedMessage(w.read(ctx, "trivy", "proxy"))).To(Equal("Container proxy was removed from Deployment web."))
	})

	It("ends when the first report about a revision without its sidecar arrives after the rollout", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "Deployment", "web")
		w.scale(ctx, 1, 1, 1, "proxy")
		w.apply(ctx, builder.VulnerabilityReport(w.name, "ReplicaSet", "web-1", "proxy", newVulnerabilities("HIGH", "CVE-1")))
		settle(ctx)
		w.scale(ctx, 2, 2, 1)
		w.scale(ctx, 1, 1, 0, "proxy")
		settle(ctx)
		w.apply(ctx, w.report(2, "new"))
		advance(ctx, options.EvidenceGrace+time.Minute)
		Eventually(func() string { return formatState(w.read(ctx, "trivy", "proxy")) }).Should(Equal("WorkloadGone"))
	})

	It("belongs to a DeploymentConfig across its rollouts", func(ctx SpecContext) {
		w := newTeam(ctx).workload(ctx, "DeploymentConfig", "shop")
		w.scale(ctx, 9, 9, 1)
		w.apply(ctx, w.report(9, "old", "CVE-1"))
		Expect(w.writesDuring(ctx, func() {
			w.scale(ctx, 10, 10, 1)
			w.scale(ctx, 9, 9, 0)
			w.apply(ctx, w.report(10, "old", "CVE-1"))
		})).To(BeEmpty())
		w.scale(ctx, 11, 11, 1)
		w.scale(ctx, 10, 10, 0)
		w.apply(ctx, w.report(11, "new"))
		Expect(w.state(ctx)).To(Equal("Resolved"))
		Expect(w.findings(ctx)).To(HaveLen(1))
	})

	DescribeTable("belongs to a Knative Service across its Revisions", func(ctx SpecContext, names []string, hasLabels bool) {
		t := newTeam(ctx)
		service := t.workload(ctx, "Service", "hello")
		deploy := func(generation int, replicas int32, entries ...string) {
			deployment := builder.Deployment(t.name, names[generation-1]+"-deployment")
			deployment.OwnerReferences, deployment.Spec.Replicas = controlledBy("Revision", names[generation-1]), &replicas
			if hasLabels {
				deployment.Labels = map[string]string{"serving.knative.dev/service": "hello", "serving.knative.dev/configurationGeneration": fmt.Sprint(generation)}
			}
			t.apply(ctx, deployment)
			settle(ctx)
			revision := workload{t, "Deployment", deployment.Name}
			revision.scale(ctx, 1, 1, replicas)
			t.apply(ctx, revision.report(1, deployment.Name, entries...))
		}
		deploy(1, 1, "CVE-1")
		deploy(2, 0, "CVE-1", "CVE-2:CRITICAL")
		Expect(service.state(ctx)).To(Equal("StillPresent CVE-1 CVE-2"), "the newest Revision counts while it is scaled to zero")
		deploy(2, 0, "CVE-1")
		deploy(2, 0)
		Expect(service.state(ctx)).To(Equal("StillPresent CVE-1"))
		deploy(1, 0, "CVE-1")
		Expect(service.state(ctx)).To(Equal("Resolved"))
		Expect(t.findings(ctx)).To(HaveLen(1))
	}, Entry("with generated names", []string{"hello-00001", "hello-00002"}, false), Entry("with chosen names", []string{"hello-red", "hello-blue"}, true))

	It("is not resolved by a report about the core Service that Knative creates", func(ctx SpecContext) {
		t := newTeam(ctx, "trivy/config")
		deployment := builder.Deployment(t.name, "hello-00001-deployment")
		deployment.OwnerReferences = controlledBy("Revision", "hello-00001")
		t.apply(ctx, deployment)
		workload{t, "Deployment", deployment.Name}.scale(ctx, 1, 1, 1)
		failed := builder.CheckReport("ConfigAuditReport", t.name, "ReplicaSet", deployment.Name+"-1", []any{builder.Check("KSV014", "HIGH", false, "a")})
		t.apply(ctx, failed, builder.CheckReport("ConfigAuditReport", t.name, "Service", "hello", []any{}))
		settle(ctx)
		t.delete(ctx, failed)
		settle(ctx)
		Expect(formatState(workload{t, "Service", "hello"}.read(ctx, "trivy/config", ""))).To(Equal("StillPresent KSV014"))
	})

	It("continues the Findings that earlier versions created for a workload's revisions", func(ctx SpecContext) {
		llm := startLLM(ctx)
		t := newTeam(ctx)
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.allowSecrets(ctx, "webhook-sink")
		Expect(cluster.Client.Patch(ctx, builder.Policy(t.name, "default", nil), client.RawPatch("application/merge-patch+json", []byte(`{"spec":{"explanations":null}}`)))).To(Succeed())
		t.waitForSinks(ctx, "True/Delivering")
		w := t.workload(ctx, "DeploymentConfig", "shop")
		// A ReplicationController without an owner has its own Finding, as every ReplicationController had in earlier versions.
		manager.Stop()
		var former []*candorv1alpha1.Finding
		for revision := 1; revision <= 2; revision++ {
			w.scale(ctx, revision, revision, int32(revision-1))
			rc := parseManifest(fmt.Sprintf("{apiVersion: v1, kind: ReplicationController, metadata: {namespace: %s, name: shop-%d}}", t.name, revision))
			Expect(cluster.Client.Patch(ctx, rc, client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"ownerReferences":null}}`)))).To(Succeed())
		}
		startManager(ctx)
		for revision := 1; revision <= 2; revision++ {
			t.apply(ctx, w.report(revision, "old", "CVE-1"))
			finding := t.findingFor(ctx, findings.Identity{Provider: "trivy", Kind: "ReplicationController", Name: fmt.Sprint("shop-", revision), Container: "app"})
			Eventually(finding).Should(And(Not(BeNil()), HaveField("Status.Hypotheses", Not(BeEmpty()))))
			Eventually(t.notificationKinds(sinkserver.Webhook)).Should(HaveLen(revision))
			former = append(former, finding())
			advance(ctx, time.Hour)
		}
		manager.Stop()
		w.scale(ctx, 1, 1, 0)
		w.scale(ctx, 2, 2, 1)
		startManager(ctx)

		settleExplanations(ctx)
		f := w.read(ctx, "trivy", "app")
		Expect(formatState(f)).To(Equal("StillPresent CVE-1"))
		Expect(f.Status.FirstSeenTime).To(Equal(former[0].Status.FirstSeenTime))
		Expect(formatCondition(f, candorv1alpha1.ConditionExplained)).To(Equal("True/Explained"))
		for _, replaced := range former {
			Expect(condition(ctx, replaced.DeepCopy(), candorv1alpha1.ConditionVerified)()).To(Equal("False/Replaced"))
		}
		Expect(t.notificationKinds(sinkserver.Webhook)()).To(Equal([]string{"FindingCreated", "FindingCreated"}))
		Expect(cluster.Events(ctx, t.name)).NotTo(ContainElement(HaveField("Regarding.Kind", "Finding")))
		Expect(llm.Stats().Calls).To(Equal(1))

		t.apply(ctx, builder.Suppression(t.name, "earlier", former[1].Status.Fingerprint))
		Eventually(condition(ctx, f, candorv1alpha1.ConditionSuppressed)).Should(Equal("True/Suppressed"))
	})

	DescribeTable("keeps its fingerprint when the scanner changes a spelling", func(ctx SpecContext, provider string, report func(t *team, spelling string) client.Object, spellings []string) {
		t := newTeam(ctx, provider)
		t.apply(ctx, builder.StatefulSet(t.name, "db"), report(t, spellings[0]))
		Expect(t.writesDuring(ctx, func() {
			for _, spelling := range spellings[1:] {
				t.apply(ctx, report(t, spelling))
				settle(ctx)
			}
			restartManager(ctx)
		})).To(BeEmpty())
		Expect(t.findings(ctx)).To(HaveLen(1))
	},
		Entry("of fixed versions", "trivy", func(t *team, versions string) client.Object {
			entry := builder.Vulnerability("CVE-1", "log4j", "HIGH")
			entry["fixedVersion"] = versions
			return builder.VulnerabilityReport(t.name, "StatefulSet", "db", "app", []any{entry})
		}, []string{"2.3.1, 2.15.0, 2.12.2", "2.12.2, 2.15.0, 2.3.1", "2.15.0, 2.3.1, 2.12.2"}),
		Entry("of check IDs", "trivy/config", func(t *team, id string) client.Object {
			return builder.CheckReport("ConfigAuditReport", t.name, "StatefulSet", "db", []any{builder.Check(id, "HIGH", false, "a"), builder.Check("KSV003", "HIGH", false, "b")})
		}, []string{"KSV014", "AVD-KSV-0014", "KSV-0014"}),
	)
})

var _ = Describe("A Finding from a shared report format", func() {
	rule := func(policy, rule, outcome, severity string) any {
		return builder.Result("kyverno", policy, rule, outcome, severity)
	}
	scoped := func(t *team, kind, name string, results ...any) client.Object {
		return builder.PolicyReport(t.name, name, results, builder.Scope(kind, name))
	}
	state := func(ctx SpecContext, w workload) func() string {
		return func() string {
			settle(ctx)
			return formatState(w.read(ctx, "policyreport", ""))
		}
	}

	It("is not resolved while its rule cannot be evaluated", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "Deployment", "web")
		low := rule("team-label", "check", "fail", "low")
		w.apply(ctx, scoped(w.team, "Deployment", "web", low, rule("signed", "verify", "fail", "high")))
		settle(ctx)
		w.apply(ctx, scoped(w.team, "Deployment", "web", low, rule("signed", "evaluation", "error", "high")))
		Expect(state(ctx, w)()).To(Equal("StillPresent signed/verify"))
		advance(ctx, options.EvidenceGrace+time.Minute)
		Eventually(state(ctx, w)).Should(Equal("Stale"))
		Expect(verifiedMessage(w.read(ctx, "policyreport", ""))).To(ContainSubstring("signed could not be evaluated"))
		w.apply(ctx, scoped(w.team, "Deployment", "web", low, rule("signed", "verify", "fail", "high")))
		Expect(state(ctx, w)()).To(Equal("StillPresent signed/verify"))
	})

	It("is not resolved by one tool while another tool's report is missing", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "StatefulSet", "db")
		scan := func(results ...any) client.Object {
			return builder.PolicyReport(w.name, "scan", results, builder.Scope("StatefulSet", "db"))
		}
		failed := builder.Result("scanner", "CVE-1", "openssl", "fail", "high")
		w.apply(ctx, scoped(w.team, "StatefulSet", "db", rule("privileged", "check", "pass", "high")), scan(failed))
		Expect(state(ctx, w)()).To(Equal("StillPresent CVE-1/openssl"))
		w.delete(ctx, scan())
		Expect(state(ctx, w)()).To(Equal("StillPresent CVE-1/openssl"))
		advance(ctx, options.EvidenceGrace+time.Minute)
		Eventually(state(ctx, w)).Should(Equal("Stale"))
		Expect(w.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		w.apply(ctx, scan(failed))
		Expect(state(ctx, w)()).To(Equal("StillPresent CVE-1/openssl"))
		w.apply(ctx, scan(builder.Result("scanner", "CVE-1", "openssl", "pass", "high")))
		Expect(state(ctx, w)()).To(Equal("Resolved"))
	})

	It("is not resolved by a clean canary while the old revision has no report", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "Deployment", "web")
		old := scoped(w.team, "ReplicaSet", "web-1", rule("privileged", "check", "fail", "high"))
		w.scale(ctx, 1, 1, 5)
		w.apply(ctx, old)
		settle(ctx)
		manager.Stop()
		w.scale(ctx, 2, 2, 1)
		w.delete(ctx, old)
		w.apply(ctx, scoped(w.team, "ReplicaSet", "web-2", rule("privileged", "check", "pass", "high")))
		startManager(ctx)
		advance(ctx, options.EvidenceGrace+time.Minute)
		Expect(state(ctx, w)()).To(Equal("StillPresent privileged/check"))
		w.scale(ctx, 1, 1, 0)
		Expect(state(ctx, w)()).To(Equal("Resolved"))
	})

	It("attributes events to a Deployment after the pods' ReplicaSets were deleted", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "Deployment", "web")
		event := func(pod string) any {
			return builder.Result("Falco", "syscall", "Escape", "fail", "critical", builder.Object(w.name, "Pod", pod))
		}
		w.apply(ctx, builder.PolicyReport(w.name, "falco", []any{event("web-7d9f8c6b5-b2k9x"), event("web-5b4d87c9f6-g4nx2")}))
		Expect(state(ctx, w)()).To(Equal("StillPresent syscall/Escape"))
		Expect(w.findings(ctx)).To(HaveLen(1))
	})

	It("ignores the Jobs of a CronJob that are neither the newest nor running", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "CronJob", "backup")
		run := func(name, outcome string) *unstructured.Unstructured {
			job := parseManifest(`{apiVersion: batch/v1, kind: Job, spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}`)
			job.SetNamespace(w.name)
			job.SetName(name)
			job.SetOwnerReferences(controlledBy("CronJob", "backup"))
			w.apply(ctx, job, scoped(w.team, "Job", name, rule("privileged", "autogen-check", outcome, "high")))
			return job
		}
		setActive := func(job client.Object, pods int) {
			patch := fmt.Sprintf(`{"status":{"active":%d,"startTime":"2026-11-30T12:00:00Z"}}`, pods)
			Expect(cluster.Client.Status().Patch(ctx, job, client.RawPatch("application/merge-patch+json", []byte(patch)))).To(Succeed())
		}
		old := run("backup-29000000", "fail")
		setActive(old, 1)
		run("backup-29001440", "pass")
		Expect(state(ctx, w)()).To(Equal("StillPresent privileged/check"))
		setActive(old, 0)
		Expect(state(ctx, w)()).To(Equal("Resolved"))
	})

	It("is not kept open by a ReplicaSet without replicas", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "Deployment", "web")
		w.scale(ctx, 1, 1, 1)
		w.apply(ctx, scoped(w.team, "ReplicaSet", "web-1", rule("privileged", "autogen-check", "fail", "high")))
		Expect(state(ctx, w)()).To(Equal("StillPresent privileged/check"))
		w.scale(ctx, 2, 2, 1)
		w.scale(ctx, 1, 1, 0)
		advance(ctx, options.EvidenceGrace+time.Minute)
		Eventually(state(ctx, w)).Should(Equal("Stale"))
	})

	It("includes events about deleted pods, and becomes stale when the events rotate out", func(ctx SpecContext) {
		w := newTeam(ctx, "policyreport").workload(ctx, "Deployment", "web")
		w.scale(ctx, 1, 1, 0)
		w.scale(ctx, 2, 2, 1)
		event := func(name, pod, outcome, severity string) any {
			result := builder.Result("Falco", "syscall", name, outcome, severity, builder.Object(w.name, "Pod", pod))
			result["message"] = "command=dbcli --password=hunter2"
			return result
		}
		w.apply(ctx, scoped(w.team, "Deployment", "web", rule("privileged", "check", "pass", "high")),
			builder.PolicyReport(w.name, "falco", []any{event("Escape", "web-1-b2k9x", "fail", "critical"), event("Escape", "debug", "fail", "critical")}))
		Expect(state(ctx, w)()).To(Equal("StillPresent syscall/Escape"))
		Expect(state(ctx, workload{w.team, "Pod", "debug"})()).To(Equal("StillPresent syscall/Escape"))
		Expect(fmt.Sprint(w.read(ctx, "policyreport", "").Spec.Evidence)).NotTo(ContainSubstring("hunter2"))

		w.apply(ctx, builder.PolicyReport(w.name, "falco", []any{event("Shell", "web-2-g4nx2", "skip", "low")}))
		Expect(state(ctx, w)()).To(Equal("StillPresent syscall/Escape"))
		advance(ctx, options.EvidenceGrace+time.Minute)
		Eventually(state(ctx, w)).Should(Equal("Stale"))
		Expect(w.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
	})
})

var _ = Describe("A SignalPolicy", func() {
	DescribeTable("counts the entries of a Finding until the API server accepts it", func(ctx SpecContext, reason metav1.StatusReason) {
		w := newTeam(ctx).workload(ctx, "StatefulSet", "db")
		rule := parseManifest(fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: %s},
			spec: {validations: [{expression: "object.spec.severity != 'CRITICAL'", message: too severe, reason: %s}], matchConstraints: {
				resourceRules: [{apiGroups: [candor.dev], apiVersions: ["*"], resources: [findings], operations: [CREATE, UPDATE]}]}}}`,
			w.name, reason))
		binding := parseManifest(fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding,
			metadata: {name: %[1]s}, spec: {policyName: %[1]s, validationActions: [Deny],
				matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}}}}`, w.name))
		w.apply(ctx, rule, binding, w.report(1, "old", "CVE-1"))
		DeferCleanup(func(ctx SpecContext) { w.delete(ctx, binding, rule) })
		settle(ctx)
		Eventually(func() error {
			f := w.read(ctx, "trivy", "app")
			f.Spec.Severity = candorv1alpha1.SeverityCritical
			return cluster.Client.Update(ctx, f, client.DryRunAll)
		}).Should(MatchError(ContainSubstring("too severe")))
		omitted := func() []candorv1alpha1.Omission {
			advance(ctx, 6*time.Minute) // longer than the delay of a decrease
			return w.omitted(ctx)
		}

		w.apply(ctx, w.report(1, "old", "CVE-1", "CVE-2:CRITICAL"))
		rejected := ConsistOf(And(HaveField("Reason", "Rejected"), HaveField("Count", int32(2)),
			HaveField("Example", ContainSubstring("too severe"))))
		Eventually(omitted).Should(rejected)
		restartManager(ctx)
		advance(ctx, 6*time.Minute)
		Expect(omitted()).To(rejected)

		w.apply(ctx, w.report(1, "old", "CVE-1", "CVE-2"))
		Expect(w.state(ctx)).To(Equal("StillPresent CVE-1 CVE-2"))
		advance(ctx, time.Minute)
		Eventually(omitted).Should(BeEmpty())
	}, Entry(nil, metav1.StatusReasonInvalid), Entry(nil, metav1.StatusReasonForbidden))

	It("counts what it omits, keeps the counts during a rescan, and clears them later", func(ctx SpecContext) {
		w := newTeam(ctx, "trivy", "trivy/config").workload(ctx, "StatefulSet", "db")
		unrated := func() client.Object { return w.report(1, "old", "CVE-2:UNKNOWN", "CVE-1:UNKNOWN") }
		omitted := func() []candorv1alpha1.Omission {
			advance(ctx, 30*time.Second)
			return w.omitted(ctx)
		}
		settle(ctx)
		w.apply(ctx, unrated(), builder.CheckReport("ConfigAuditReport", w.name, "StatefulSet", "db",
			[]any{builder.Check("", "LOW", false, "a"), builder.Check("KSV014", "HIGH", false, "b")}))
		Eventually(omitted).Should(HaveExactElements(
			And(HaveField("Reason", "Malformed"), HaveField("Count", int32(1)), HaveField("Example", ContainSubstring("checkID"))),
			Equal(candorv1alpha1.Omission{
				Reason: "Unrated", Count: 2, Example: "CVE-1 in VulnerabilityReport statefulset-db-app", Remedy: "Set spec.unknownSeverity to include entries without a severity.",
			})))
		Expect(formatState(w.read(ctx, "trivy/config", ""))).To(Equal("StillPresent KSV014"))

		w.delete(ctx, unrated())
		Expect(omitted()).To(HaveLen(2))
		advance(ctx, 5*time.Minute)
		Eventually(omitted).Should(ConsistOf(HaveField("Reason", "Malformed")))
	})
})
