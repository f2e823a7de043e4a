// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// storedFalcoFinding has the spec that both released commits wrote for a Falco event. Its placeholder is spec.observed.
const storedFalcoFinding = `{apiVersion: candor.dev/v1alpha1, kind: Finding, spec: {observed: %s, severity: CRITICAL,
	source: {provider: policyreport, kind: Pod, name: debug, refKind: PolicyReport, refName: falco},
	summary: "1 CRITICAL failed rule: syscall/Escape [evidence 5c124b428c852444]",
	evidence: {digest: 5c124b428c8524447e16220e7e146b3e5e13c2b78f2cb2e8a331484216c72584, total: 1, bySeverity: {critical: 1},
	top: [{id: syscall/Escape, severity: CRITICAL, message: login --password=one}]}}}`

var storedHypotheses = []candorv1alpha1.Hypothesis{
	{Cause: "A login.", Confidence: 80, Rationale: "The command.", RecommendedAction: "Notify"},
}

// storeFalcoFinding stores an explained Finding as the given commit did, together with its report and, for 068a5459, its Explanation.
func storeFalcoFinding(ctx context.Context, t *Team, commit, retry string) *candorv1alpha1.Finding {
	GinkgoHelper()
	id, now := findings.Identity{Provider: "policyreport", Namespace: t.Name, Kind: "Pod", Name: "debug"}, metav1.NewTime(Clock.Now())
	name, observed := id.FindingName(), "StillPresent"
	if commit == "fa67a2f" {
		name, observed = id.LegacyFindingName(), "Present"
	}
	f := &candorv1alpha1.Finding{}
	manifest := ParseManifest(fmt.Sprintf(storedFalcoFinding, observed))
	Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(manifest.Object, f)).To(Succeed())
	f.Namespace, f.Name, f.Annotations = t.Name, name, map[string]string{candorv1alpha1.AnnotationRetry: retry}
	var events []any
	for _, password := range []string{"one", "two"} {
		event := builder.Result("Falco", "syscall", "Escape", "fail", "critical", builder.Object(t.Name, "Pod", "debug"))
		event["message"] = "login --password=" + password
		events = append(events, event)
	}
	Cluster.Create(ctx, builder.Pod(t.Name, "debug", nil, ""), builder.PolicyReport(t.Name, "falco", events), f)

	fingerprint := findings.Fingerprint(findings.Of(f))
	f.Status = candorv1alpha1.FindingStatus{
		VerificationOutcome: candorv1alpha1.OutcomeStillPresent, Fingerprint: fingerprint, EnrichedFingerprint: fingerprint,
		Hypotheses: storedHypotheses,
	}
	f.Status.Conditions = []metav1.Condition{
		{Type: candorv1alpha1.ConditionVerified, Status: metav1.ConditionTrue, Reason: "StillPresent", LastTransitionTime: now},
	}
	if commit == "fa67a2f" {
		f.Status.FirstSeen = &now
	} else {
		p := NewOperatingPolicy()
		Expect(Cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		e := explanation.New(f, candorv1alpha1.SharingCluster, p.Spec.Model, []byte(`{"evidence":"login --password=one"}`))
		Cluster.Create(ctx, e)
		e.Status.Hypotheses, e.Status.Findings, e.Status.Conditions = storedHypotheses, 1, []metav1.Condition{
			{Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonExplained, LastTransitionTime: now},
		}
		Expect(Cluster.Client.Status().Update(ctx, e)).To(Succeed())
		f.Status.FirstSeenTime, f.Status.LastChangeTime, f.Status.Severity = now, now, f.Spec.Severity
		f.Status.Explanation = &candorv1alpha1.FindingExplanation{
			Name: e.Name, InputsHash: explanation.InputsHash(f, candorv1alpha1.SharingCluster, p.Spec.Model),
		}
	}
	Expect(Cluster.Client.Status().Update(ctx, f)).To(Succeed())
	return f
}

// storeLedger stores a Ledger of commit fa67a2f with the given scopes.
func storeLedger(ctx context.Context, scopes string) {
	GinkgoHelper()
	crd := ParseManifest(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ledgers.candor.dev},
		spec: {group: candor.dev, scope: Cluster, names: {kind: Ledger, plural: ledgers}, versions: [{name: v1alpha1, served: true, storage: true,
		schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`)
	Expect(client.IgnoreAlreadyExists(Cluster.Client.Create(ctx, crd))).To(Succeed())
	ledger := ParseManifest(`{apiVersion: candor.dev/v1alpha1, kind: Ledger, metadata: {name: default}, status: {scopes: [` + scopes + `]}}`)
	Eventually(func() error { return Cluster.Client.Create(ctx, ledger) }).Should(Succeed())
	DeferCleanup(func(ctx SpecContext) {
		Expect(Cluster.Client.Delete(ctx, ledger)).To(Succeed())
		RestartManager(ctx)
	})
}

var _ = Describe("An upgrade with an LLM", Label("scenario"), func() {
	DescribeTable("keeps the explanation of a Falco event, and removes the event's message", func(ctx SpecContext, commit, retry string) {
		Manager.Stop()
		server, t := StartLLM(ctx), NewTeam(ctx, "policyreport")
		stored := storeFalcoFinding(ctx, t, commit, retry)
		StartManager(ctx)
		Eventually(func() []candorv1alpha1.Finding { return t.Findings(ctx) }).Should(ConsistOf(HaveField("Spec.Evidence.Top",
			ConsistOf(candorv1alpha1.Entry{ID: "syscall/Escape", Severity: "CRITICAL", Event: true}))))
		SettleExplanations(ctx)
		f := t.Findings(ctx)[0]
		Expect(f.UID).To(Equal(stored.UID))
		Expect(f.Status.Fingerprint).To(Equal(stored.Status.Fingerprint))
		Expect(f.Status.Explanation).To(Equal(stored.Status.Explanation))
		Expect(f.Status.Hypotheses).To(Equal(storedHypotheses))
		Expect(FormatCondition(&f, candorv1alpha1.ConditionExplained)).To(Equal("True/Explained"))
		Expect(server.Stats().Calls).To(BeZero())
		Expect(Cluster.Events(ctx, t.Name)).NotTo(ContainElement(HaveField("Regarding.Kind", "Finding")))
	},
		Entry("of fa67a2f", "fa67a2f", ""),
		Entry("of 068a5459", "068a5459", ""),
		Entry("of 068a5459 that was retried", "068a5459", "1"),
	)

	It("does not send a stored request that contains the message of a Falco event", func(ctx SpecContext) {
		Manager.Stop()
		server, t := StartLLM(ctx), NewTeam(ctx, "policyreport")
		stored := storeFalcoFinding(ctx, t, "068a5459", "1")
		StartManager(ctx)
		Eventually(func() []candorv1alpha1.Finding { return t.Findings(ctx) }).Should(ConsistOf(HaveField("Spec.Evidence.Events", int32(1))))
		SettleExplanations(ctx)
		e := &candorv1alpha1.Explanation{ObjectMeta: metav1.ObjectMeta{Name: stored.Status.Explanation.Name}}
		Expect(Cluster.Client.Patch(ctx, e, client.RawPatch(client.Merge.Type(),
			[]byte(`{"metadata":{"annotations":{"candor.dev/retry":"1"}}}`)))).To(Succeed())
		Eventually(func() []candorv1alpha1.Finding {
			SettleExplanations(ctx)
			return t.Findings(ctx)
		}).ShouldNot(ConsistOf(HaveField("Status.Hypotheses", storedHypotheses)))
		Expect(server.Stats().Calls).To(Equal(1))
		Expect(ListExplanations(ctx)).To(ConsistOf(
			And(HaveField("Name", e.Name), HaveField("Status.Attempts", BeEmpty())),
			HaveField("Spec.Request", Not(ContainSubstring("password="))),
		))
	})

	// In the stored resources, the Finding "capped" is waiting for the budget, and its SignalPolicy has the BudgetExhausted condition.
	DescribeTable("keeps a budget exhausted that fa67a2f spent", func(ctx SpecContext, scope string, limit map[string]any) {
		Manager.Stop()
		server := llmserver.Start(llmserver.Options{})
		DeferCleanup(server.Close)
		t := UseTeam(ctx, "spent-"+strings.ToLower(scope))
		DeferCleanup(func(ctx SpecContext) {
			Cluster.DeleteAll(ctx, "", candorv1alpha1.GroupVersion.WithKind("OperatingPolicy"), candorv1alpha1.GroupVersion.WithKind("Explanation"))
		})
		t.Apply(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: "hook"},
			StringData: map[string]string{"url": Sinks.URL(sinkserver.Webhook, t.Name)},
		})
		t.AllowSecrets(ctx, "hook")
		now := Clock.Now().Truncate(time.Second)
		since := now.Add(-25 * time.Hour).UTC().Format(time.RFC3339)
		exhausted := []any{map[string]any{
			"type": "BudgetExhausted", "status": "True", "reason": "LimitReached", "message": "The budget is spent.", "lastTransitionTime": since,
		}}
		set := func(o *unstructured.Unstructured, value any, path ...string) {
			Expect(unstructured.SetNestedField(o.Object, value, path...)).To(Succeed())
		}
		for _, o := range ReadReleased("fa67a2f-stored.yaml") {
			if o.GetKind() != "OperatingPolicy" && o.GetNamespace() != "capped-fa67a2f" {
				continue
			}
			switch o.GetKind() {
			case "OperatingPolicy":
				set(o, server.OpenAIURL(), "spec", "model", "baseURL")
				unstructured.RemoveNestedField(o.Object, "spec", "namespaceBudget")
				set(o, limit, "spec", scope)
				if scope == "budget" {
					set(o, exhausted, "status", "conditions")
				}
			case "SignalPolicy":
				set(o, []any{map[string]any{"name": "hook", "type": "Webhook", "urlFrom": map[string]any{"name": "hook"}}}, "spec", "sinks")
				set(o, []any{map[string]any{"name": "hook", "summarisedAt": now.UTC().Format(time.RFC3339)}}, "status", "sinks")
				set(o, exhausted, "status", "conditions")
			case "VulnerabilityReport":
				Cluster.Create(ctx, builder.StatefulSet(t.Name, o.GetName()))
				set(o, t.Name, "metadata", "labels", "trivy-operator.resource.namespace")
			case "Finding":
				id := findings.Identity{Provider: "trivy", Namespace: t.Name, Kind: "StatefulSet", Name: "capped", Container: "app"}
				o.SetName(id.LegacyFindingName())
			}
			if o.GetNamespace() != "" {
				o.SetNamespace(t.Name)
			}
			CreateWithStatus(ctx, o)
		}
		// The first bucket has left the window of 24 hours, and the second one leaves it in an hour.
		buckets := fmt.Sprintf(`[{end: %d, calls: 9}, {end: %d, calls: 2, tokens: 9000, costMicros: 500000}]`,
			now.Add(-24*time.Hour).Unix(), now.Add(-23*time.Hour).Unix())
		storeLedger(ctx, fmt.Sprintf(`{name: cluster, buckets: %s}, {name: ns/other, buckets: %[1]s}, {name: ns/%s, buckets: %[1]s}`,
			buckets, t.Name))

		StartManager(ctx)
		SettleExplanations(ctx)
		RestartManager(ctx)
		SettleExplanations(ctx)
		Expect(server.Stats().Calls).To(BeZero())
		operatingPolicy, policy := NewOperatingPolicy(), &candorv1alpha1.SignalPolicy{}
		Expect(Cluster.Client.Get(ctx, client.ObjectKeyFromObject(operatingPolicy), operatingPolicy)).To(Succeed())
		Expect(Cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.Name, Name: "default"}, policy)).To(Succeed())
		Expect([]*candorv1alpha1.BudgetStatus{operatingPolicy.Status.Budget, policy.Status.Budget}).To(HaveEach(And(
			HaveField("Calls", int64(2)), HaveField("Tokens", int64(9000)), HaveField("Cost", candorv1alpha1.Amount("0.5")),
			HaveField("ResetTime.Time", BeTemporally("==", now.Add(time.Hour))))))
		conditions := [][]metav1.Condition{policy.Status.Conditions}
		if scope == "budget" {
			conditions = append(conditions, operatingPolicy.Status.Conditions)
		}
		for _, c := range conditions {
			Expect(meta.FindStatusCondition(c, candorv1alpha1.ConditionBudgetExhausted)).To(And(
				HaveField("Status", metav1.ConditionTrue), HaveField("LastTransitionTime.Time", BeTemporally("==", now.Add(-25*time.Hour)))))
		}
		Expect(Cluster.Events(ctx, t.Name)).NotTo(ContainElement(HaveField("Reason", candorv1alpha1.ConditionBudgetExhausted)))
		Expect(t.Notifications(sinkserver.Webhook)()).To(BeEmpty())

		Advance(ctx, time.Hour)
		Eventually(func() int { return server.Stats().Calls }).Should(Equal(1))
	},
		Entry("for the namespace's requests", "namespaceBudget", map[string]any{"maxCalls": int64(2)}),
		Entry("for the cluster's cost", "budget", map[string]any{"maxCostMicros": int64(500000)}),
	)
})
