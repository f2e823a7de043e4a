// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
)

// coverageInterval is longer than the time between two checks of a namespace.
const coverageInterval = 6 * time.Minute

// runScanned starts a StatefulSet with one Pod, and scans it.
func (t *team) runScanned(ctx context.Context, name string) workload {
	GinkgoHelper()
	w := t.runUnscanned(ctx, name)
	w.scanClean(ctx)
	return w
}

func (t *team) runUnscanned(ctx context.Context, name string) workload {
	GinkgoHelper()
	set := builder.StatefulSet(t.name, name)
	set.Spec.Template.Spec.Containers[0].Name = "app"
	t.apply(ctx, set)
	w := workload{t, "StatefulSet", name}
	w.runTag(ctx, 0, "1", w.build())
	return w
}

func (w workload) scanClean(ctx context.Context) {
	GinkgoHelper()
	report := w.report(0, w.build())
	Expect(unstructured.SetNestedField(report.Object, "1", "report", "artifact", "tag")).To(Succeed())
	w.apply(ctx, report)
}

// build gives each workload an image of its own, because a report covers all containers with its digest.
func (w workload) build() string { return w.name + "-" + w.workloadName }

// coverage waits for the manager, and returns the outcome and the cause in the workload's coverage Finding.
func (w workload) coverage(ctx context.Context) string {
	GinkgoHelper()
	settle(ctx)
	return formatState(w.read(ctx, "coverage", "app"))
}

func (t *team) selectProviders(ctx context.Context, providers ...string) {
	GinkgoHelper()
	settle(ctx)
	t.apply(ctx, builder.Policy(t.name, "default", providers))
	Eventually(condition(ctx, builder.Policy(t.name, "default", nil), "Ready")).ShouldNot(BeElementOf("", "Unknown/ProviderStarting"))
}

func (t *team) coverageStatus(ctx context.Context) func() *candorv1alpha1.Coverage {
	return func() *candorv1alpha1.Coverage {
		p := builder.Policy(t.name, "default", nil)
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		return p.Status.Coverage
	}
}

func haveCoverage(covered, containers int32) OmegaMatcher {
	return Equal(&candorv1alpha1.Coverage{Containers: containers, CoveredContainers: covered})
}

func (t *team) countPodLists() int {
	return len(slices.DeleteFunc(requests.Requests(), func(r kube.Request) bool { return r.Namespace != t.name || r.Key() != "list pods" }))
}

// useCoverageTeam returns an empty namespace whose Pods are deleted after the spec.
func useCoverageTeam(ctx context.Context, name string) *team {
	GinkgoHelper()
	t := useTeam(ctx, name)
	DeferCleanup(func(ctx SpecContext) { cluster.DeleteAll(ctx, t.name, corev1.SchemeGroupVersion.WithKind("Pod")) })
	return t
}

var _ = Describe("The coverage provider", func() {
	It("creates a Finding after the grace period, keeps it across a restart, and resolves it with the first scan", func(ctx SpecContext) {
		t := useCoverageTeam(ctx, "coverage-lifecycle")
		startLLM(ctx)
		t.runScanned(ctx, "web")
		db := t.runUnscanned(ctx, "db")
		t.selectProviders(ctx, "trivy")
		advance(ctx, coverageInterval)
		Expect(t.countPodLists()).To(BeZero(), "no policy selects the provider")
		Expect(t.coverageStatus(ctx)()).To(BeNil())

		t.selectProviders(ctx, "trivy", "coverage")
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(1, 2))
		Expect([]float64{metric("candor_coverage_covered_containers")(), metric("candor_coverage_containers")()}).To(Equal([]float64{1, 2}))
		advance(ctx, options.EvidenceGrace-coverageInterval)
		Expect(t.findings(ctx)).To(BeEmpty())
		advance(ctx, coverageInterval)
		Eventually(db.coverage).WithContext(ctx).Should(Equal("StillPresent NeverScanned"))
		f := db.read(ctx, "coverage", "app")
		Expect(f.Spec.Severity).To(Equal(candorv1alpha1.SeverityHigh))
		Expect(f.Spec.Evidence.Artifact).To(Equal(candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/nginx"}))
		Expect(formatCondition(f, candorv1alpha1.ConditionExplained)).To(Equal("False/Disabled"))
		Expect(f.Status.Explanation).To(BeNil())

		By("restarting")
		advance(ctx, coverageInterval)
		writes := len(t.writes())
		restartManager(ctx)
		Eventually(metric("candor_provider_up", "provider", "coverage")).Should(BeEquivalentTo(1))
		advance(ctx, options.EvidenceGrace+coverageInterval)
		Expect(t.writes()[writes:]).To(BeEmpty())

		By("scanning just after a check")
		db.runTag(ctx, 1, "1", db.build())
		settle(ctx) // the first change can be checked at once
		db.runTag(ctx, 2, "1", db.build())
		lists := t.countPodLists()
		advance(ctx, coverageInterval)
		Eventually(t.countPodLists).Should(BeNumerically(">", lists))
		db.scanClean(ctx)
		Eventually(db.coverage).WithContext(ctx).Should(Equal("Resolved"))
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(2, 2))
	})

	It("writes nothing for rescans and short-lived Pods, and limits its requests", func(ctx SpecContext) {
		t := useCoverageTeam(ctx, "coverage-rescan")
		web, db, old := t.runScanned(ctx, "web"), t.runUnscanned(ctx, "db"), t.runScanned(ctx, "old")
		t.delete(ctx, builder.Pod(t.name, "old-0", nil, ""))
		old.runTag(ctx, 0, "0", "0")
		t.selectProviders(ctx, "trivy", "coverage")
		advance(ctx, options.EvidenceGrace+coverageInterval)
		Eventually(old.coverage).WithContext(ctx).Should(Equal("StillPresent OtherImageRunning"))
		db.scanClean(ctx)
		Eventually(db.coverage).WithContext(ctx).Should(Equal("Resolved"))
		advance(ctx, coverageInterval)
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(2, 3))
		writes := len(t.writes())

		all, short := []workload{web, db, old}, builder.Pod(t.name, "short", nil, "")
		t.apply(ctx, short)
		for _, w := range all {
			t.delete(ctx, w.report(0, "1"))
		}
		advance(ctx, coverageInterval)
		advance(ctx, coverageInterval)
		t.delete(ctx, short)
		for _, w := range all {
			w.scanClean(ctx)
		}
		advance(ctx, coverageInterval)
		advance(ctx, options.EvidenceGrace+coverageInterval)
		Expect(t.writes()[writes:]).To(BeEmpty())

		lists := t.countPodLists()
		advance(ctx, 24*time.Hour)
		Expect(t.countPodLists()).To(Equal(lists), "nothing has changed")
		for ordinal := 1; ordinal <= 4; ordinal++ {
			web.runTag(ctx, ordinal, "1", web.build())
			advance(ctx, 10*time.Second)
		}
		Expect(t.countPodLists()).To(Equal(lists + 1))

		By("deleting a workload")
		t.delete(ctx, builder.Pod(t.name, "old-0", nil, ""), builder.StatefulSet(t.name, "old"))
		advance(ctx, coverageInterval)
		Eventually(old.coverage).WithContext(ctx).Should(Equal("WorkloadGone"))
	})

	It("continues the grace period after a restart", func(ctx SpecContext) {
		advance(ctx, max(-clock.Since(time.Now()), 0)) // the API server's clock sets the Pod's creation time
		t := useCoverageTeam(ctx, "coverage-restart")
		db := t.runUnscanned(ctx, "db")
		t.selectProviders(ctx, "trivy", "coverage")
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(0, 1))
		advance(ctx, options.EvidenceGrace-2*coverageInterval)
		restartManager(ctx)
		Eventually(metric("candor_provider_up", "provider", "coverage")).Should(BeEquivalentTo(1))
		Expect(t.findings(ctx)).To(BeEmpty())
		advance(ctx, 3*coverageInterval)
		Eventually(db.coverage).WithContext(ctx).Should(Equal("StillPresent NeverScanned"))
	})

	It("follows a report about the same digest in another namespace", func(ctx SpecContext) {
		t, other := useCoverageTeam(ctx, "coverage-digest"), useCoverageTeam(ctx, "coverage-gateway")
		proxy, gateway := t.runUnscanned(ctx, "proxy"), other.runUnscanned(ctx, "gateway")
		proxy.runTag(ctx, 0, "1", gateway.build())
		t.selectProviders(ctx, "trivy", "coverage")
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(0, 1))
		gateway.scanClean(ctx)
		advance(ctx, coverageInterval)
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(1, 1))
	})

	It("creates a Finding for a new CronJob that has no Pod", func(ctx SpecContext) {
		t := useCoverageTeam(ctx, "coverage-cronjob")
		t.selectProviders(ctx, "trivy", "coverage")
		cronJob := builder.CronJob(t.name, "nightly")
		cronJob.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Name = "app"
		t.apply(ctx, cronJob)
		DeferCleanup(func(ctx SpecContext) { t.delete(ctx, cronJob) })
		advance(ctx, coverageInterval)
		advance(ctx, options.EvidenceGrace+coverageInterval)
		nightly := workload{t, "CronJob", "nightly"}
		Eventually(nightly.coverage).WithContext(ctx).Should(Equal("StillPresent NeverScanned"))
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(0, 1))

		By("accepting the gap")
		advance(ctx, coverageInterval)
		t.apply(ctx, builder.Suppression(t.name, "accepted", "", func(s *candorv1alpha1.Suppression) {
			s.Spec.VulnerabilityIDs = []string{"NeverScanned"}
		}))
		Eventually(func() float64 {
			advance(ctx, coverageInterval)
			return metric("candor_coverage_suppressed_containers")()
		}).Should(BeEquivalentTo(1))
		Eventually(t.coverageStatus(ctx)).Should(HaveField("SuppressedContainers", BeEquivalentTo(1)))
	})

	It("sends one message if the reports of a stopped scanner become outdated one by one", func(ctx SpecContext) {
		t := useCoverageTeam(ctx, "coverage-outage")
		var all []workload
		for _, name := range []string{"a", "b", "c"} {
			all = append(all, t.runScanned(ctx, name))
			advance(ctx, 8*time.Hour)
		}
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.allowSecrets(ctx, "webhook-sink")
		p := t.waitForSinks(ctx, "True/Delivering")
		patch := client.MergeFrom(p.DeepCopy())
		p.Spec.Providers = append(p.Spec.Providers, "coverage")
		p.Spec.Sinks[0].Events = []candorv1alpha1.EventType{candorv1alpha1.EventCreated}
		Expect(cluster.Client.Patch(ctx, p, patch)).To(Succeed())
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(3, 3))

		advance(ctx, 6*24*time.Hour)
		for range 2 {
			advance(ctx, 8*time.Hour)
			Expect(t.findings(ctx)).To(BeEmpty())
		}
		advance(ctx, options.EvidenceGrace+coverageInterval)
		for _, w := range all {
			Eventually(w.coverage).WithContext(ctx).Should(Equal("StillPresent ReportOutdated"))
		}
		Eventually(t.notifications(sinkserver.Webhook)).Should(HaveExactElements(HaveField("Events", HaveLen(3))))
		Eventually(t.coverageStatus(ctx)).Should(haveCoverage(0, 3))
	})

	It("skips a namespace of the platform until the scanner reports there", func(ctx SpecContext) {
		t := useCoverageTeam(ctx, "openshift-coverage")
		t.delete(ctx, builder.Policy(t.name, "default", nil))
		t.runUnscanned(ctx, "router")
		c := builder.ClusterPolicy("coverage-platform", []string{"trivy", "coverage"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
			s.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: t.name}}
		})
		t.apply(ctx, c)
		DeferCleanup(func(ctx SpecContext) { t.delete(ctx, c) })
		status := func() *candorv1alpha1.Coverage {
			condition(ctx, c, "Ready")()
			return c.Status.Coverage
		}
		Eventually(status).Should(Equal(&candorv1alpha1.Coverage{SkippedNamespaces: 1}))
		advance(ctx, options.EvidenceGrace+coverageInterval)
		Expect(t.findings(ctx)).To(BeEmpty())

		t.runScanned(ctx, "console")
		advance(ctx, coverageInterval)
		advance(ctx, options.EvidenceGrace+coverageInterval)
		Eventually(workload{t, "StatefulSet", "router"}.coverage).WithContext(ctx).Should(Equal("StillPresent NeverScanned"))
		advance(ctx, coverageInterval)
		Eventually(status).Should(haveCoverage(1, 2))
	})

	It("reports a missing vulnerability provider in the policy, and adds up the namespaces of a ClusterSignalPolicy", func(ctx SpecContext) {
		t, other := useCoverageTeam(ctx, "coverage-alone"), useCoverageTeam(ctx, "coverage-other")
		t.runUnscanned(ctx, "web")
		other.runScanned(ctx, "web")
		t.selectProviders(ctx, "coverage")
		p := builder.Policy(t.name, "default", nil)
		Eventually(condition(ctx, p, "Ready")).Should(Equal("False/ProviderUnavailable"))
		Expect(p.Status.Conditions).To(ContainElement(HaveField("Message", ContainSubstring("no vulnerability provider"))))
		advance(ctx, 2*options.EvidenceGrace)
		Expect(t.findings(ctx)).To(BeEmpty())
		Expect(t.countPodLists()).To(BeZero())
		Expect(p.Status.Coverage).To(BeNil())

		c := builder.ClusterPolicy("coverage", []string{"trivy", "coverage"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
			s.NamespaceSelector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
				{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpIn, Values: []string{t.name, other.name}},
			}}
		})
		t.apply(ctx, c)
		DeferCleanup(func(ctx SpecContext) { t.delete(ctx, c) })
		Eventually(func() *candorv1alpha1.Coverage {
			condition(ctx, c, "Ready")()
			return c.Status.Coverage
		}).Should(haveCoverage(1, 2))
		Eventually(condition(ctx, p, "Ready")).Should(Equal("True/Active"))
	})
})
