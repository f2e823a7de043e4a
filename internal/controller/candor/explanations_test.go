// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"fmt"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

func newOperatingPolicy() *candorv1alpha1.OperatingPolicy {
	return &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
}

// startLLM starts a fake LLM and configures it in the OperatingPolicy.
func startLLM(ctx context.Context, change ...func(*candorv1alpha1.OperatingPolicySpec)) *llmserver.Server {
	GinkgoHelper()
	server := llmserver.Start(llmserver.Options{})
	p := newOperatingPolicy()
	p.Spec.Model = &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderOpenAI, Name: "llama4", BaseURL: server.OpenAIURL()}
	for _, c := range change {
		c(&p.Spec)
	}
	Expect(cluster.Client.Create(ctx, p)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) {
		group := candorv1alpha1.GroupVersion
		cluster.DeleteAll(ctx, "", group.WithKind("OperatingPolicy"), group.WithKind("Explanation"))
		server.Close()
	})
	return server
}

// settleExplanations waits until the controller has sent all requests that are currently allowed.
func settleExplanations(ctx context.Context) {
	GinkgoHelper()
	stepClock(ctx, 30*time.Second) // changes are collected for up to 30 seconds
	settle(ctx)
}

func pollExplainedCondition(ctx context.Context, t *team, workload string) func() string {
	return func() string {
		if f := t.finding(ctx, workload)(); f != nil {
			return formatCondition(f, candorv1alpha1.ConditionExplained)
		}
		return ""
	}
}

func listExplanations(ctx context.Context) []candorv1alpha1.Explanation {
	GinkgoHelper()
	var list candorv1alpha1.ExplanationList
	Expect(cluster.Client.List(ctx, &list)).To(Succeed())
	return list.Items
}

var _ = Describe("Explanation controller", func() {
	It("shares one Explanation between identical Findings, across namespaces, restarts, rescans and rollbacks", func(ctx SpecContext) {
		server := startLLM(ctx)
		teams := []*team{newTeam(ctx), newTeam(ctx), newTeam(ctx)}
		for i, t := range teams {
			t.scan(ctx, fmt.Sprint("web-", i), builder.Vulnerabilities(3, "HIGH"))
		}
		for i, t := range teams {
			Eventually(pollExplainedCondition(ctx, t, fmt.Sprint("web-", i))).Should(Equal("True/Explained"))
		}
		Expect(server.Stats().Calls).To(Equal(1))
		settleExplanations(ctx)
		explanations := listExplanations(ctx)
		Expect(explanations).To(HaveLen(1))
		Expect(explanations[0].Spec.Subject).To(Equal("library/nginx: 3 high"))
		Expect(explanations[0].Status.Findings).To(BeEquivalentTo(3))
		Expect(explanations[0].Status.Tokens).To(BeNumerically(">", 0))

		Expect(teams[0].writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		for i := range 6 {
			teams[0].scan(ctx, "web-0", builder.Vulnerabilities(3+i%2, "HIGH")) // alternate between rollout and rollback
			settleExplanations(ctx)
			Eventually(pollExplainedCondition(ctx, teams[0], "web-0")).Should(Equal("True/Explained"))
		}
		Expect(server.Stats().ByKey).To(HaveLen(2))
		Expect(server.Stats().Calls).To(Equal(2))
	})

	It("marks Explanations as unused after a rollback and after the Finding is deleted", func(ctx SpecContext) {
		startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Budget = &candorv1alpha1.Budget{MaxCalls: new(int32(1))}
		})
		usage := func() map[string]int32 {
			settleExplanations(ctx)
			findings := map[string]int32{}
			for _, e := range listExplanations(ctx) {
				if e.Status.Findings > 0 {
					findings[e.Spec.Subject] = e.Status.Findings
				}
			}
			return findings
		}
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		t.scan(ctx, "web", builder.Vulnerabilities(4, "HIGH"))
		Eventually(usage).Should(Equal(map[string]int32{"library/nginx: 4 high": 1}))
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(usage).Should(Equal(map[string]int32{"library/nginx: 3 high": 1}))

		t.fix(ctx, "web", []any{})
		settleExplanations(ctx)
		t.delete(ctx, t.finding(ctx, "web")())
		Eventually(usage).Should(BeEmpty())
	})

	It("shows the same request in Audit mode that it sends in Active mode", func(ctx SpecContext) {
		server := startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) { s.Mode = candorv1alpha1.ModeAudit })
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("False/Pending"))
		settleExplanations(ctx)
		Expect(server.Stats().Calls).To(BeZero())
		audited := listExplanations(ctx)[0]
		Expect(formatCondition(&audited, candorv1alpha1.ConditionReady)).To(Equal("Unknown/Pending"), "the CRD sets this condition by default")

		p := newOperatingPolicy()
		Eventually(condition(ctx, p, candorv1alpha1.ConditionReady)).Should(Equal("True/Audit"))
		Expect(cluster.Client.Patch(ctx, p, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"mode":"Active"}}`)))).To(Succeed())
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		Expect(server.Journal()).To(HaveLen(1))
		Expect(string(server.Journal()[0].Body)).To(Equal(audited.Spec.Request))
	})

	It("stays in Audit mode if the OperatingPolicy is deleted and flags configure the model", func(ctx SpecContext) {
		server, original := llmserver.Start(llmserver.Options{}), options
		DeferCleanup(func(ctx SpecContext) {
			options = original
			restartManager(ctx)
			group := candorv1alpha1.GroupVersion
			cluster.DeleteAll(ctx, "", group.WithKind("OperatingPolicy"), group.WithKind("Explanation"))
			server.Close()
		})
		options.LeaderElectionNamespace = "candor-system"
		options.Models.Provider, options.Models.Model, options.Models.BaseURL = "openai", "llama4", server.OpenAIURL()
		restartManager(ctx)
		t := newTeam(ctx)
		t.scan(ctx, "db", builder.Vulnerabilities(2, "HIGH"))
		Eventually(pollExplainedCondition(ctx, t, "db")).Should(Equal("True/Explained"), "no OperatingPolicy is required")
		calls := server.Stats().Calls

		p := newOperatingPolicy()
		p.Spec.Mode = candorv1alpha1.ModeAudit
		Expect(cluster.Client.Create(ctx, p)).To(Succeed())
		Eventually(condition(ctx, p, candorv1alpha1.ConditionReady)).Should(Equal("True/Audit"))
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("False/Pending"))
		Expect(cluster.Client.Delete(ctx, p)).To(Succeed())
		Eventually(func() []metav1.Condition { return t.finding(ctx, "web")().Status.Conditions }).
			Should(ContainElement(HaveField("Message", ContainSubstring("deleted in Audit mode"))))
		settleExplanations(ctx)
		restartManager(ctx)
		settleExplanations(ctx)
		Expect(server.Stats().Calls).To(Equal(calls))

		Expect(cluster.Client.Create(ctx, newOperatingPolicy())).To(Succeed())
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
	})

	It("reports repeated rejections on the OperatingPolicy and resumes with a new base URL", func(ctx SpecContext) {
		gateway, server := startLLM(ctx), llmserver.Start(llmserver.Options{})
		DeferCleanup(server.Close)
		gateway.Script(func(*llmserver.Call) llmserver.Behavior {
			return llmserver.Failure(http.StatusBadRequest, "invalid_request_error", "", "no route for this tenant")
		})
		t, p := newTeam(ctx), newOperatingPolicy()
		for i := range 4 {
			t.scan(ctx, fmt.Sprint("web-", i), builder.Vulnerabilities(i+1, "HIGH"))
		}
		Eventually(condition(ctx, p, candorv1alpha1.ConditionLLMPaused)).Should(Equal("True/ConfigInvalid"))
		Eventually(condition(ctx, p, candorv1alpha1.ConditionReady)).Should(Equal("False/ModelInvalid"))
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		Expect(p.Status.Conditions).To(ContainElement(And(
			HaveField("Type", candorv1alpha1.ConditionReady), HaveField("Message", ContainSubstring("no route for this tenant")))))

		patch := fmt.Appendf(nil, `{"spec":{"model":{"baseURL":%q}}}`, server.OpenAIURL())
		Expect(cluster.Client.Patch(ctx, p, client.RawPatch(types.MergePatchType, patch))).To(Succeed())
		for i := range 4 {
			Eventually(pollExplainedCondition(ctx, t, fmt.Sprint("web-", i))).Should(Equal("True/Explained"))
		}
		Eventually(condition(ctx, p, candorv1alpha1.ConditionReady)).Should(Equal("True/Active"))
	})

	It("completes an in-flight request during shutdown", func(ctx SpecContext) {
		server, gate := startLLM(ctx), llmserver.NewGate()
		server.Queue(gate.Then(llmserver.Good()))
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(gate.Arrived()).Should(Receive())
		manager.Cancel()
		gate.Open()
		restartManager(ctx)
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		Expect(server.Stats().Calls).To(Equal(1))
	})

	It("reports an exhausted budget on the OperatingPolicy and the SignalPolicy until the budget resets", func(ctx SpecContext) {
		server := startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Budget = &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](1)}
			s.Mode = candorv1alpha1.ModeAudit // until both Findings exist
		})
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		t.scan(ctx, "db", builder.Vulnerabilities(4, "CRITICAL"))
		settle(ctx)
		Expect(cluster.Client.Patch(ctx, newOperatingPolicy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"mode":"Active"}}`)))).To(Succeed())
		Eventually(pollExplainedCondition(ctx, t, "db")).Should(Equal("True/Explained"), "the most severe Finding is explained first")
		settleExplanations(ctx)
		exhausted := "True/" + candorv1alpha1.ReasonLimitReached
		Eventually(condition(ctx, newOperatingPolicy(), candorv1alpha1.ConditionBudgetExhausted)).Should(Equal(exhausted))
		Eventually(condition(ctx, builder.Policy(t.name, "default", nil), candorv1alpha1.ConditionBudgetExhausted)).Should(Equal(exhausted))
		Expect(pollExplainedCondition(ctx, t, "web")()).To(Equal("False/Pending"))
		Expect(server.Stats().Calls).To(Equal(1))

		stepClock(ctx, 24*time.Hour)
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		settleExplanations(ctx)
		Eventually(condition(ctx, newOperatingPolicy(), candorv1alpha1.ConditionBudgetExhausted)).Should(Equal("False/" + candorv1alpha1.ReasonWithinBudget))
	})

	It("does not report an exhausted budget for Findings in Audit mode", func(ctx SpecContext) {
		startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Budget = &candorv1alpha1.Budget{MaxCalls: new(int32(0))}
		})
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		policy := builder.Policy(t.name, "default", nil)
		expectBudgets := func(want string) {
			GinkgoHelper()
			Eventually(func() []string {
				settleExplanations(ctx)
				return []string{
					condition(ctx, newOperatingPolicy(), candorv1alpha1.ConditionBudgetExhausted)(), condition(ctx, policy, candorv1alpha1.ConditionBudgetExhausted)(),
				}
			}).Should(HaveEach(want))
		}
		expectBudgets("True/" + candorv1alpha1.ReasonLimitReached)

		Expect(cluster.Client.Patch(ctx, policy, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"explanations":{"mode":"Audit"}}}`)))).To(Succeed())
		expectBudgets("False/" + candorv1alpha1.ReasonWithinBudget)
	})

	It("stops reporting the cluster's budget as exhausted if only a namespace's budget is exhausted", func(ctx SpecContext) {
		startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Budget = &candorv1alpha1.Budget{MaxCalls: new(int32(0))}
			s.DefaultNamespaceBudget = s.Budget
		})
		newTeam(ctx).scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		clusterBudget := func() string {
			settleExplanations(ctx)
			return condition(ctx, newOperatingPolicy(), candorv1alpha1.ConditionBudgetExhausted)()
		}
		Eventually(clusterBudget).Should(Equal("True/" + candorv1alpha1.ReasonLimitReached))

		Expect(cluster.Client.Patch(ctx, newOperatingPolicy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"budget":{"maxCalls":10}}}`)))).To(Succeed())
		Eventually(clusterBudget).Should(Equal("False/" + candorv1alpha1.ReasonWithinBudget))
	})

	It("shows a SignalPolicy's budget on the other policies in the namespace", func(ctx SpecContext) {
		startLLM(ctx)
		t := newTeam(ctx)
		callsLeft := func(g Gomega) int64 {
			policy := builder.Policy(t.name, "default", nil)
			g.Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(policy), policy)).To(Succeed())
			g.Expect(policy.Status.Budget).NotTo(BeNil())
			return policy.Status.Budget.CallsLeft
		}
		settleExplanations(ctx)
		Eventually(callsLeft).Should(BeEquivalentTo(50))

		t.apply(ctx, builder.Policy(t.name, "strict", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Budget = &candorv1alpha1.Budget{MaxCalls: new(int32(3))}
		}))
		Eventually(callsLeft).Should(BeEquivalentTo(3))
	})

	It("sends one request for identical Findings in 50 namespaces, even if the leader changes during the request", Label("long"), func(ctx SpecContext) {
		manager.Stop()
		replica := options
		replica.LeaderElect, replica.LeaderElectionNamespace, replica.RetryPeriod = true, "candor-system", 100*time.Millisecond
		leader := cluster.StartManager(ctx, replica, app.Dependencies{Clock: clock})
		server, gate := startLLM(ctx), llmserver.NewGate()
		server.Queue(gate.Then(llmserver.Good()))
		var teams []*team
		scanInNewNamespaces := func() {
			for range 25 {
				t := newTeam(ctx)
				t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
				teams = append(teams, t)
			}
		}
		scanInNewNamespaces()
		Eventually(gate.Arrived()).Should(Receive())

		standby := cluster.StartManager(ctx, replica, app.Dependencies{Clock: clock})
		leader.Cancel()
		manager = standby
		scanInNewNamespaces()
		gate.Open()
		for _, t := range teams {
			Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		}
		Expect(server.Stats().Calls).To(Equal(1))
		leader.Stop()
		restartManager(ctx)
	})

	It("makes at most 164 requests for 164 Findings that are rescanned 72 times", Label("long"), func(ctx SpecContext) {
		server := startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Budget = &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](100_000), MaxTokens: ptr.To[int64](1 << 40)}
			s.DefaultNamespaceBudget = s.Budget
			s.Model.MaxConcurrent = 8
		})
		t := newTeam(ctx, "trivy/config")
		workload := func(i int) string { return fmt.Sprint("web-", i) }
		report := func(i int, message string) *unstructured.Unstructured {
			check := builder.Check(fmt.Sprintf("KSV%05d", i), "HIGH", false, message)
			return builder.CheckReport("ConfigAuditReport", t.name, "StatefulSet", workload(i), []any{check}, builder.UpdatedAt(clock.Now()))
		}
		for i := range 164 {
			t.apply(ctx, builder.StatefulSet(t.name, workload(i)), report(i, "One text"))
		}
		for scan := range 72 {
			clock.Step(time.Hour)
			for i := range 164 {
				t.apply(ctx, report(i, []string{"Another text", "One text"}[scan%2]))
			}
			settle(ctx)
		}
		for i := range 164 {
			id := findings.Identity{Provider: "trivy/config", Kind: "StatefulSet", Name: workload(i)}
			Eventually(func() string { return formatCondition(t.findingFor(ctx, id)(), candorv1alpha1.ConditionExplained) }).
				WithTimeout(2 * time.Minute).Should(Equal("True/Explained"))
		}
		Expect(server.Stats().Calls).To(BeNumerically("<=", 164))
	})
})
