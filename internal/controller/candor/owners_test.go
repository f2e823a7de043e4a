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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

// useOwnerLabel creates an OperatingPolicy whose ownerLabel is "team".
func useOwnerLabel(ctx context.Context) *candorv1alpha1.OperatingPolicy {
	GinkgoHelper()
	p := newOperatingPolicy()
	p.Spec.OwnerLabel = "team"
	DeferCleanup(settle)
	createClusterScoped(ctx, p)
	return p
}

// setTeam sets the label "team", or removes it if the value is nil.
func setTeam(ctx context.Context, o client.Object, value any) {
	GinkgoHelper()
	text, _ := json.Marshal(value)
	Expect(patchAs(ctx, cluster.Client, o, fmt.Sprintf(`{"metadata": {"labels": {"team": %s}}}`, text))).To(Succeed())
}

func (t *team) namespace() *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.name}}
}

func haveOwner(owner string) OmegaMatcher { return And(Not(BeNil()), HaveField("Owner()", owner)) }

var _ = Describe("Owners", func() {
	severityLabel := func(severity string) OmegaMatcher {
		return HaveField("Labels", HaveKeyWithValue(candorv1alpha1.LabelSeverity, severity))
	}
	lackSeverity := HaveField("Labels", Not(HaveKey(candorv1alpha1.LabelSeverity)))

	It("cost one write for each open Finding, and follow the labels of workloads and namespaces", func(ctx SpecContext) {
		t := newTeam(ctx)
		for _, name := range []string{"web", "db", "fixed"} {
			t.scan(ctx, name, builder.Vulnerabilities(2, "HIGH"))
		}
		settle(ctx)
		t.fix(ctx, "fixed", []any{})
		web, db := t.finding(ctx, "web"), t.finding(ctx, "db")
		Expect(t.writesDuring(ctx, func() {
			setTeam(ctx, t.namespace(), "shop")
			setTeam(ctx, builder.StatefulSet(t.name, "db"), "storage")
		})).To(BeEmpty(), "nothing changes without spec.ownerLabel")
		Expect(patchAs(ctx, cluster.Client, db(), `{"metadata": {"annotations": {"note": "mine"}}}`)).To(Succeed())
		before, events := db(), len(cluster.Events(ctx, t.name))

		var operatingPolicy *candorv1alpha1.OperatingPolicy
		Expect(t.writesDuring(ctx, func() {
			operatingPolicy = useOwnerLabel(ctx)
			Eventually(web).Should(And(haveOwner("shop"), severityLabel("HIGH")))
			Eventually(db).Should(haveOwner("storage"))
		})).To(Equal([]string{"patch findings", "patch findings"}))
		Expect(cluster.Events(ctx, t.name)).To(HaveLen(events))
		Expect(db().Annotations).To(Equal(before.Annotations), "the first owner is not a change")
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		Expect(metric("candor_owner_findings", "owner", "storage", "severity", "HIGH")()).To(BeEquivalentTo(1))

		By("filtering in the plugin")
		for _, args := range [][]string{{"top"}, {"cve", "package-0"}} {
			output, _ := runPlugin(ctx, append(args, "-n", t.name, "--owner=storage")...)
			Expect(output).To(And(ContainSubstring("StatefulSet/db"), Not(ContainSubstring("StatefulSet/web"))), args[0])
		}
		// An export has no rows once the suite's clock is ahead of the plugin's.
		export, _ := runPlugin(ctx, "export", "-ocsv", "-n", t.name, "--owner=storage")
		Expect(export).To(And(ContainSubstring("candor.dev/owner=storage"), Not(ContainSubstring("StatefulSet/web"))))
		_, warnings := runPlugin(ctx, "export", "-ocsv", "-A", "--owner=Storage")
		Expect(warnings).To(And(ContainSubstring("has the owner Storage"), Not(ContainSubstring("No Findings exist"))))

		By("changing and removing labels")
		setTeam(ctx, builder.StatefulSet(t.name, "db"), "data")
		Eventually(db).Should(And(haveOwner("data"), HaveField("Annotations", HaveKeyWithValue(candorv1alpha1.AnnotationPreviousOwner, "storage"))))
		setTeam(ctx, builder.StatefulSet(t.name, "db"), nil)
		Eventually(db).Should(haveOwner("shop"))
		setTeam(ctx, t.namespace(), nil)
		Eventually(web).Should(haveOwner(""))
		Eventually(db).Should(haveOwner(""))
		Expect(db()).To(And(HaveField("Spec", before.Spec), HaveField("Status", before.Status)), "no deadline or fingerprint changes")

		By("reverting an edit")
		Expect(patchAs(ctx, cluster.Client, web(), `{"metadata": {"labels": {"candor.dev/owner": "x", "candor.dev/severity": "LOW"}}}`)).To(Succeed())
		Eventually(web).Should(And(haveOwner(""), severityLabel("HIGH")))

		By("changing the severity in the write that changes the spec")
		Expect(t.writesDuring(ctx, func() { t.scan(ctx, "web", builder.Vulnerabilities(3, "CRITICAL")) })).
			To(Equal([]string{"patch findings", "update findings/status"}))
		Expect(web()).To(severityLabel("CRITICAL"))

		By("deleting the OperatingPolicy, and recreating it without the field")
		setTeam(ctx, t.namespace(), "shop")
		Eventually(db).Should(haveOwner("shop"))
		t.delete(ctx, operatingPolicy)
		Eventually(db).Should(And(lackSeverity, haveOwner("shop")))
		settle(ctx)
		cluster.Create(ctx, newOperatingPolicy())
		Eventually(db).Should(And(lackSeverity, HaveField("Annotations", before.Annotations), HaveField("Labels", before.Labels)))
	})

	It("are set at creation, and stay when the workload is deleted", func(ctx SpecContext) {
		t := newTeam(ctx)
		useOwnerLabel(ctx)
		setTeam(ctx, t.namespace(), "shop")
		deployment := builder.Deployment(t.name, "api")
		deployment.Labels = map[string]string{"team": "payments"}
		t.apply(ctx, deployment)
		revision := builder.ReplicaSet(deployment, t.name, "api-1", 1)
		report := builder.VulnerabilityReport(t.name, "ReplicaSet", "api-1", "nginx", builder.Vulnerabilities(1, "HIGH"))
		api := t.findingFor(ctx, findings.Identity{Provider: "trivy", Kind: "Deployment", Name: "api", Container: "nginx"})
		Expect(t.writesDuring(ctx, func() { t.apply(ctx, revision, report) })).To(Equal([]string{"create findings", "update findings/status"}))
		Expect(api()).To(haveOwner("payments"))

		t.delete(ctx, deployment)
		settle(ctx)
		t.delete(ctx, revision, report)
		Eventually(func() candorv1alpha1.Outcome {
			clock.Step(time.Minute)
			return outcome(api)()
		}).WithPolling(200 * time.Millisecond).Should(Equal(candorv1alpha1.OutcomeWorkloadGone))
		Expect(api()).To(And(haveOwner("payments"), lackSeverity, HaveField("Annotations", BeEmpty())))
	})

	It("come from the Pods before the namespace, and stay while there is no Pod", func(ctx SpecContext) {
		t := newTeam(ctx)
		useOwnerLabel(ctx)
		setTeam(ctx, t.namespace(), "platform")
		revision := builder.ReplicaSet(nil, t.name, "checkout-1", 1)
		revision.OwnerReferences = controlledBy("Rollout", "checkout")
		t.apply(ctx, revision, builder.VulnerabilityReport(t.name, "ReplicaSet", revision.Name, "nginx", builder.Vulnerabilities(1, "HIGH")))
		checkout := t.findingFor(ctx, findings.Identity{Provider: "trivy", Kind: "Rollout", Name: "checkout", Container: "nginx"})
		Eventually(checkout).Should(haveOwner("platform"))

		pod := builder.Pod(t.name, "checkout-1-a", revision, "ReplicaSet")
		pod.Labels = map[string]string{"team": "payments"}
		t.apply(ctx, pod)
		Eventually(checkout).Should(haveOwner("payments"))
		lists := t.countPodLists()
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		Expect(t.countPodLists()).To(Equal(lists), "the watch has the label")
		Expect(t.writesDuring(ctx, func() {
			t.delete(ctx, pod)
			Eventually(t.countPodLists).Should(BeNumerically(">", lists))
		})).To(BeEmpty())

		pod = builder.Pod(t.name, "checkout-1-b", revision, "ReplicaSet")
		pod.Labels = map[string]string{"team": "shipping"}
		t.apply(ctx, pod)
		Eventually(checkout).Should(haveOwner("shipping"))
		setTeam(ctx, pod, nil)
		Eventually(checkout).Should(haveOwner("platform"))
		t.delete(ctx, pod)
	})

	It("route to their own sinks, and hear of reassigned Findings in one message", func(ctx SpecContext) {
		p := newPlatform(ctx, []string{"trivy"})
		t := p.addTeam(ctx)
		p.update(ctx, func(s *clusterPolicySpec) {
			for _, owner := range []string{"red", "blue"} {
				sink := p.admin.newSink(ctx, candorv1alpha1.SinkWebhook, owner+"-"+t.name)
				sink.Name, sink.Owners = owner, []string{owner}
				s.Sinks = append(s.Sinks, sink)
			}
		})
		messages := func(owner string) func() []*sinkserver.Request {
			return (&team{name: owner + "-" + t.name}).notifications(sinkserver.Webhook)
		}
		p.waitForStatus(ctx, HaveField("Conditions", ContainElement(HaveField("Message", ContainSubstring("Set spec.ownerLabel")))))
		useOwnerLabel(ctx)
		setTeam(ctx, t.namespace(), "red")
		p.waitForStatus(ctx, haveCondition("Notifying", candorv1alpha1.ReasonOwnerNotFound))
		stepClock(ctx, time.Minute)
		t.scan(ctx, "web", builder.Vulnerabilities(2, "HIGH"))
		t.scan(ctx, "db", builder.Vulnerabilities(3, "HIGH"))
		states := func() (keys []string) {
			for _, f := range t.findings(ctx) {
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

		setTeam(ctx, t.namespace(), "blue")
		Eventually(messages("blue")).Should(HaveExactElements(HaveField("Events", And(HaveLen(2), HaveEach(HaveField("Kind", "FindingCreated"))))))
		Expect(string(messages("blue")()[0].Body)).To(ContainSubstring(`"owner":"blue","reassigned":true,"previousOwner":"red"`))
		Eventually(states).Should(And(delivered, Not(ContainElement(redStates[0]))))
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		Expect(messages("red")()).To(HaveLen(redMessages))
		Expect(messages("blue")()).To(HaveLen(1))
	})

	It("can have 100 sinks in one policy, and need a valid label key", func(ctx SpecContext) {
		p := builder.ClusterPolicy("large", []string{"trivy"})
		for i := range 100 {
			name := fmt.Sprint("team-", i)
			p.Spec.Sinks = append(p.Spec.Sinks, candorv1alpha1.Sink{Name: name, Type: "Slack", URL: sinks.URL(sinkserver.Slack, name), Owners: []string{name}})
		}
		Expect(cluster.Client.Create(ctx, p, client.DryRunAll)).To(Succeed())
		for key, isValid := range map[string]bool{"example.com/team": true, "team=a": false, "a b": false, "/team": false} {
			operatingPolicy := newOperatingPolicy()
			operatingPolicy.Spec.OwnerLabel = key
			Expect(cluster.Client.Create(ctx, operatingPolicy, client.DryRunAll) == nil).To(Equal(isValid), key)
		}
	})
})
