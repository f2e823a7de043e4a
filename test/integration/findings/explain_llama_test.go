// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"context"
	"net/http"
	"os"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
	"github.com/candor-dev/candor/test/support/llama"
)

// The model is too small to follow Candor's instructions reliably, so these chat templates replace the prompt. Each template makes the
// model do one of three things: repeat an example, repeat a greeting in plain text, or write a story until it reaches the token limit.
const (
	hypothesesTemplate = `Example: {"hypotheses":[{"cause":"An old package","confidence":80,"rationale":"It is old","recommendedAction":"Notify"}]}` + "\nExample: "
	greetingTemplate   = "{% for i in range(4) %}<|im_start|>assistant\nHello<|im_end|>\n{% endfor %}<|im_start|>assistant\n"
	storyTemplate      = "<|im_start|>user\nWrite a long story<|im_end|>\n<|im_start|>assistant\n"
)

var _ = Describe("Explanation controller with llama.cpp", Label("long"), Ordered, ContinueOnFailure, func() {
	const responseTimeout = 3 * time.Minute
	var program string

	BeforeAll(func() {
		var err error
		if program, err = llama.Install("../../.."); err != nil && os.Getenv("CI") == "" {
			Skip("llama.cpp cannot be installed: " + err.Error())
		}
		Expect(err).NotTo(HaveOccurred())
	})

	start := func(contextSize int, chatTemplate string) *llama.Server {
		GinkgoHelper()
		server, err := llama.Start(program, contextSize, chatTemplate)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(server.Kill)
		return server
	}
	// startCountingProxy starts a proxy that counts requests and forwards them to llama.cpp.
	startCountingProxy := func(ctx context.Context, server *llama.Server, change func(*candorv1alpha1.OperatingPolicySpec)) *llmserver.Server {
		GinkgoHelper()
		proxy := StartLLM(ctx, change)
		proxy.Script(func(*llmserver.Call) llmserver.Behavior { return llmserver.Forward(server.URL) })
		return proxy
	}
	outcomes := func(ctx context.Context) (all []string) {
		for _, e := range ListExplanations(ctx) {
			for _, attempt := range e.Status.Attempts {
				all = append(all, attempt.Outcome)
			}
		}
		return all
	}

	It("shares one Explanation between identical Findings, sends two requests at a time, and stays within the budget", func(ctx SpecContext) {
		server := start(512, hypothesesTemplate)
		Expect(server.Suspend()).To(Succeed())
		proxy := startCountingProxy(ctx, server, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Budget = &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](2)}
			s.Model.TimeoutSeconds = 240
		})
		teams := []*Team{NewTeam(ctx), NewTeam(ctx)}
		for _, t := range teams {
			t.Scan(ctx, "db", builder.Vulnerabilities(2, "CRITICAL"))
			t.Scan(ctx, "web", builder.Vulnerabilities(3, "CRITICAL"))
		}
		Eventually(func() int { return proxy.Stats().MaxConcurrent }).Should(Equal(2))
		teams[0].Scan(ctx, "cache", builder.Vulnerabilities(1, "CRITICAL"))
		Expect(server.Resume()).To(Succeed())
		for _, t := range teams {
			Eventually(PollExplainedCondition(ctx, t, "db")).WithTimeout(responseTimeout).Should(Equal("True/Explained"))
			Eventually(PollExplainedCondition(ctx, t, "web")).WithTimeout(responseTimeout).Should(Equal("True/Explained"))
		}
		SettleExplanations(ctx)
		Expect(PollExplainedCondition(ctx, teams[0], "cache")()).To(Equal("False/Pending"), "the budget is exhausted")
		Expect(proxy.Stats().ByKey).To(HaveLen(2))
		Expect(proxy.Stats().Calls).To(Equal(2))

		p := NewOperatingPolicy()
		Eventually(Condition(ctx, p, candorv1alpha1.ConditionBudgetExhausted)).Should(Equal("True/" + candorv1alpha1.ReasonLimitReached))
		var tokens int64
		for _, e := range ListExplanations(ctx) {
			tokens += e.Status.Tokens
		}
		Expect(p.Status.Budget.Tokens).To(And(Equal(tokens), BeNumerically(">", 0), BeNumerically("<", 2*512)), "the reported usage replaces the reservation")
	})

	DescribeTable("reports a failure after", func(ctx SpecContext, contextSize int, chatTemplate string, format candorv1alpha1.StructuredOutput, calls int, message string) {
		proxy := startCountingProxy(ctx, start(contextSize, chatTemplate), func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Model.StructuredOutput, s.Model.MaxOutputTokens, s.Model.TimeoutSeconds = format, 128, 240
		})
		t := NewTeam(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(PollExplainedCondition(ctx, t, "web")).WithTimeout(responseTimeout).Should(Equal("False/Failed"))
		Expect(t.Finding(ctx, "web")().Status.Conditions).To(ContainElement(HaveField("Message", ContainSubstring(message))))
		Expect(proxy.Stats().Calls).To(Equal(calls))
	},
		Entry("a response in the wrong format", 512, greetingTemplate, candorv1alpha1.StructuredOutputNone, 2, "InvalidOutput: "),
		Entry("a response that reaches the token limit", 512, storyTemplate, candorv1alpha1.StructuredOutputNone, 1, "128 tokens"),
	)

	It("delays a request that exceeds the context size", func(ctx SpecContext) {
		proxy := startCountingProxy(ctx, start(256, ""), func(s *candorv1alpha1.OperatingPolicySpec) { s.Model.MaxOutputTokens = 128 })
		t := NewTeam(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(ListExplanations).WithContext(ctx).WithTimeout(responseTimeout).Should(ConsistOf(
			HaveField("Status.Conditions", ContainElement(HaveField("Message", ContainSubstring("exceeds the available context size"))))))
		SettleExplanations(ctx)
		Expect(PollExplainedCondition(ctx, t, "web")()).To(Equal("False/Pending"))
		Expect(proxy.Stats().Calls).To(Equal(1))
	})

	It("recovers from a timeout and a server crash", func(ctx SpecContext) {
		server := start(512, hypothesesTemplate)
		proxy := startCountingProxy(ctx, server, func(s *candorv1alpha1.OperatingPolicySpec) { s.Model.TimeoutSeconds = 5 })
		Expect(server.Suspend()).To(Succeed())
		t := NewTeam(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(Condition(ctx, NewOperatingPolicy(), candorv1alpha1.ConditionLLMPaused)).Should(Equal("True/Timeout"))

		proxy.Queue(func(w http.ResponseWriter, r *http.Request, call *llmserver.Call) {
			time.AfterFunc(100*time.Millisecond, server.Kill)
			llmserver.Forward(server.URL)(w, r, call)
		})
		Clock.Step(5 * time.Minute)
		Eventually(Condition(ctx, NewOperatingPolicy(), candorv1alpha1.ConditionLLMPaused)).Should(Equal("True/Unavailable"))

		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"model":{"timeoutSeconds":240}}}`))
		Expect(Cluster.Client.Patch(ctx, NewOperatingPolicy(), patch)).To(Succeed())
		server = start(512, hypothesesTemplate)
		proxy.Script(func(*llmserver.Call) llmserver.Behavior { return llmserver.Forward(server.URL) })
		Clock.Step(time.Hour)
		Eventually(PollExplainedCondition(ctx, t, "web")).WithTimeout(responseTimeout).Should(Equal("True/Explained"))
		Expect(outcomes(ctx)).To(Equal([]string{"Timeout", "Unavailable", "Succeeded"}))
		Expect(Condition(ctx, NewOperatingPolicy(), candorv1alpha1.ConditionLLMPaused)()).To(BeEmpty())
	})
})
