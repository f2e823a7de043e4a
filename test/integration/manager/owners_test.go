// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// useOwnerLabel creates an OperatingPolicy whose ownerLabel is "team".
func useOwnerLabel(ctx context.Context) *candorv1alpha1.OperatingPolicy {
	GinkgoHelper()
	p := NewOperatingPolicy()
	p.Spec.OwnerLabel = "team"
	DeferCleanup(Settle)
	CreateClusterScoped(ctx, p)
	return p
}

// setTeam sets the label "team", or removes it if the value is nil.
func setTeam(ctx context.Context, o client.Object, value any) {
	GinkgoHelper()
	text, _ := json.Marshal(value)
	Expect(patchAs(ctx, Cluster.Client, o, fmt.Sprintf(`{"metadata": {"labels": {"team": %s}}}`, text))).To(Succeed())
}

func namespaceOf(t *Team) *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.Name}}
}

func haveOwner(owner string) OmegaMatcher { return And(Not(BeNil()), HaveField("Owner()", owner)) }

var _ = Describe("Owners", func() {
	severityLabel := func(severity string) OmegaMatcher {
		return HaveField("Labels", HaveKeyWithValue(candorv1alpha1.LabelSeverity, severity))
	}
	lackSeverity := HaveField("Labels", Not(HaveKey(candorv1alpha1.LabelSeverity)))

	It("cost one write for each open Finding, and follow the labels of workloads and namespaces", func(ctx SpecContext) {
		t := NewTeam(ctx)
		for _, name := range []string{"web", "db", "fixed"} {
			t.Scan(ctx, name, builder.Vulnerabilities(2, "HIGH"))
		}
		Settle(ctx)
		t.Fix(ctx, "fixed", []any{})
		web, db := t.Finding(ctx, "web"), t.Finding(ctx, "db")
		Expect(t.WritesDuring(ctx, func() {
			setTeam(ctx, namespaceOf(t), "shop")
			setTeam(ctx, builder.StatefulSet(t.Name, "db"), "storage")
		})).To(BeEmpty(), "nothing changes without spec.ownerLabel")
		Expect(patchAs(ctx, Cluster.Client, db(), `{"metadata": {"annotations": {"note": "mine"}}}`)).To(Succeed())
		before, events := db(), len(Cluster.Events(ctx, t.Name))

		var operatingPolicy *candorv1alpha1.OperatingPolicy
		Expect(t.WritesDuring(ctx, func() {
			operatingPolicy = useOwnerLabel(ctx)
			Eventually(web).Should(And(haveOwner("shop"), severityLabel("HIGH")))
			Eventually(db).Should(haveOwner("storage"))
		})).To(Equal([]string{"patch findings", "patch findings"}))
		Expect(Cluster.Events(ctx, t.Name)).To(HaveLen(events))
		Expect(db().Annotations).To(Equal(before.Annotations), "the first owner is not a change")
		Expect(t.WritesDuring(ctx, func() { RestartManager(ctx) })).To(BeEmpty())
		Expect(Metric("candor_owner_findings", "owner", "storage", "severity", "HIGH")()).To(BeEquivalentTo(1))

		By("filtering in the plugin")
		for _, args := range [][]string{{"top"}, {"cve", "package-0"}} {
			output, _ := RunPlugin(ctx, append(args, "-n", t.Name, "--owner=storage")...)
			Expect(output).To(And(ContainSubstring("StatefulSet/db"), Not(ContainSubstring("StatefulSet/web"))), args[0])
		}
		// An export has no rows once the suite's clock is ahead of the plugin's.
		export, _ := RunPlugin(ctx, "export", "-ocsv", "-n", t.Name, "--owner=storage")
		Expect(export).To(And(ContainSubstring("candor.dev/owner=storage"), Not(ContainSubstring("StatefulSet/web"))))
		_, warnings := RunPlugin(ctx, "export", "-ocsv", "-A", "--owner=Storage")
		Expect(warnings).To(And(ContainSubstring("has the owner Storage"), Not(ContainSubstring("No Findings exist"))))

		By("changing and removing labels")
		setTeam(ctx, builder.StatefulSet(t.Name, "db"), "data")
		Eventually(db).Should(And(haveOwner("data"), HaveField("Annotations", HaveKeyWithValue(candorv1alpha1.AnnotationPreviousOwner, "storage"))))
		setTeam(ctx, builder.StatefulSet(t.Name, "db"), nil)
		Eventually(db).Should(haveOwner("shop"))
		setTeam(ctx, namespaceOf(t), nil)
		Eventually(web).Should(haveOwner(""))
		Eventually(db).Should(haveOwner(""))
		Expect(db()).To(And(HaveField("Spec", before.Spec), HaveField("Status", before.Status)), "no deadline or fingerprint changes")

		By("reverting an edit")
		Expect(patchAs(ctx, Cluster.Client, web(), `{"metadata": {"labels": {"candor.dev/owner": "x", "candor.dev/severity": "LOW"}}}`)).To(Succeed())
		Eventually(web).Should(And(haveOwner(""), severityLabel("HIGH")))

		By("changing the severity in the write that changes the spec")
		Expect(t.WritesDuring(ctx, func() { t.Scan(ctx, "web", builder.Vulnerabilities(3, "CRITICAL")) })).
			To(Equal([]string{"patch findings", "update findings/status"}))
		Expect(web()).To(severityLabel("CRITICAL"))

		By("deleting the OperatingPolicy, and recreating it without the field")
		setTeam(ctx, namespaceOf(t), "shop")
		Eventually(db).Should(haveOwner("shop"))
		t.Delete(ctx, operatingPolicy)
		Eventually(db).Should(And(lackSeverity, haveOwner("shop")))
		Settle(ctx)
		Cluster.Create(ctx, NewOperatingPolicy())
		Eventually(db).Should(And(lackSeverity, HaveField("Annotations", before.Annotations), HaveField("Labels", before.Labels)))
	})

	It("are set at creation, and stay when the workload is deleted", func(ctx SpecContext) {
		t := NewTeam(ctx)
		setTeam(ctx, namespaceOf(t), "shop")
		deployment := builder.Deployment(t.Name, "api")
		deployment.Labels = map[string]string{"team": "payments"}
		t.Apply(ctx, deployment)
		// Settle does not wait for the events of the label's watch, so the Deployment must be in its first list.
		useOwnerLabel(ctx)
		revision := builder.ReplicaSet(deployment, t.Name, "api-1", 1)
		report := builder.VulnerabilityReport(t.Name, "ReplicaSet", "api-1", "nginx", builder.Vulnerabilities(1, "HIGH"))
		api := t.FindingFor(ctx, findings.Identity{Provider: "trivy", Kind: "Deployment", Name: "api", Container: "nginx"})
		Expect(t.WritesDuring(ctx, func() { t.Apply(ctx, revision, report) })).To(Equal([]string{"create findings", "update findings/status"}))
		Expect(api()).To(haveOwner("payments"))

		t.Delete(ctx, deployment)
		Settle(ctx)
		t.Delete(ctx, revision, report)
		Eventually(func() candorv1alpha1.Outcome {
			Clock.Step(time.Minute)
			return Outcome(api)()
		}).WithPolling(200 * time.Millisecond).Should(Equal(candorv1alpha1.OutcomeWorkloadGone))
		Expect(api()).To(And(haveOwner("payments"), lackSeverity, HaveField("Annotations", BeEmpty())))
	})

	It("come from the Pods before the namespace, and stay while there is no Pod", func(ctx SpecContext) {
		t := NewTeam(ctx)
		useOwnerLabel(ctx)
		setTeam(ctx, namespaceOf(t), "platform")
		revision := builder.ReplicaSet(nil, t.Name, "checkout-1", 1)
		revision.OwnerReferences = ControlledBy("Rollout", "checkout")
		t.Apply(ctx, revision, builder.VulnerabilityReport(t.Name, "ReplicaSet", revision.Name, "nginx", builder.Vulnerabilities(1, "HIGH")))
		checkout := t.FindingFor(ctx, findings.Identity{Provider: "trivy", Kind: "Rollout", Name: "checkout", Container: "nginx"})
		Eventually(checkout).Should(haveOwner("platform"))

		pod := builder.Pod(t.Name, "checkout-1-a", revision, "ReplicaSet")
		pod.Labels = map[string]string{"team": "payments"}
		t.Apply(ctx, pod)
		Eventually(checkout).Should(haveOwner("payments"))
		lists := t.CountPodLists()
		Expect(t.WritesDuring(ctx, func() { RestartManager(ctx) })).To(BeEmpty())
		Expect(t.CountPodLists()).To(Equal(lists), "the watch has the label")
		Expect(t.WritesDuring(ctx, func() {
			t.Delete(ctx, pod)
			Eventually(t.CountPodLists).Should(BeNumerically(">", lists))
		})).To(BeEmpty())

		pod = builder.Pod(t.Name, "checkout-1-b", revision, "ReplicaSet")
		pod.Labels = map[string]string{"team": "shipping"}
		t.Apply(ctx, pod)
		Eventually(checkout).Should(haveOwner("shipping"))
		setTeam(ctx, pod, nil)
		Eventually(checkout).Should(haveOwner("platform"))
		t.Delete(ctx, pod)
	})

	It("route to their own sinks, and hear of reassigned Findings in one message", func(ctx SpecContext) {
		p := NewPlatform(ctx, []string{"trivy"})
		t := p.AddTeam(ctx)
		p.Update(ctx, func(s *ClusterPolicySpec) {
			for _, owner := range []string{"red", "blue"} {
				sink := p.Admin.NewSink(ctx, candorv1alpha1.SinkWebhook, owner+"-"+t.Name)
				sink.Name, sink.Owners = owner, []string{owner}
				s.Sinks = append(s.Sinks, sink)
			}
		})
		messages := func(owner string) func() []*sinkserver.Request {
			return (&Team{Name: owner + "-" + t.Name}).Notifications(sinkserver.Webhook)
		}
		p.WaitForStatus(ctx, HaveField("Conditions", ContainElement(HaveField("Message", ContainSubstring("Set spec.ownerLabel")))))
		useOwnerLabel(ctx)
		setTeam(ctx, namespaceOf(t), "red")
		p.WaitForStatus(ctx, HaveCondition("Notifying", candorv1alpha1.ReasonOwnerNotFound))
		StepClock(ctx, time.Minute)
		t.Scan(ctx, "web", builder.Vulnerabilities(2, "HIGH"))
		t.Scan(ctx, "db", builder.Vulnerabilities(3, "HIGH"))
		states := func() (keys []string) {
			for _, f := range t.Findings(ctx) {
				for key, state := range f.Status.NotifiedStates {
					keys = append(keys, fmt.Sprint(key, " ", strings.HasPrefix(string(state), "HIGH")))
				}
			}
			return keys
		}
		delivered := And(HaveLen(2), HaveEach(HaveSuffix("true")))
		Eventually(states).Should(delivered)
		redStates, redMessages := states(), len(messages("red")())
		Expect(messages("blue")()).To(BeEmpty())

		setTeam(ctx, namespaceOf(t), "blue")
		Eventually(messages("blue")).Should(HaveExactElements(HaveField("Events", And(HaveLen(2), HaveEach(HaveField("Kind", "FindingCreated"))))))
		Expect(string(messages("blue")()[0].Body)).To(ContainSubstring(`"owner":"blue","reassigned":true,"previousOwner":"red"`))
		Eventually(states).Should(And(delivered, Not(ContainElement(redStates[0]))))
		Expect(t.WritesDuring(ctx, func() { RestartManager(ctx) })).To(BeEmpty())
		Expect(messages("red")()).To(HaveLen(redMessages))
		Expect(messages("blue")()).To(HaveLen(1))
	})

	It("can have 100 sinks in one policy, and need a valid label key", func(ctx SpecContext) {
		p := builder.ClusterPolicy("large", []string{"trivy"})
		for i := range 100 {
			name := fmt.Sprint("team-", i)
			p.Spec.Sinks = append(p.Spec.Sinks, candorv1alpha1.Sink{Name: name, Type: "Slack", URL: Sinks.URL(sinkserver.Slack, name), Owners: []string{name}})
		}
		Expect(Cluster.Client.Create(ctx, p, client.DryRunAll)).To(Succeed())
		for key, isValid := range map[string]bool{"example.com/team": true, "team=a": false, "a b": false, "/team": false} {
			operatingPolicy := NewOperatingPolicy()
			operatingPolicy.Spec.OwnerLabel = key
			Expect(Cluster.Client.Create(ctx, operatingPolicy, client.DryRunAll) == nil).To(Equal(isValid), key)
		}
	})
})
