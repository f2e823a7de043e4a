// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

// NewOperatingPolicy returns the OperatingPolicy with an empty spec.
func NewOperatingPolicy() *candorv1alpha1.OperatingPolicy {
	return &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
}

// StartLLM starts a fake LLM and configures it in the OperatingPolicy.
func StartLLM(ctx context.Context, change ...func(*candorv1alpha1.OperatingPolicySpec)) *llmserver.Server {
	GinkgoHelper()
	server := llmserver.Start(llmserver.Options{})
	p := NewOperatingPolicy()
	p.Spec.Model = &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderOpenAI, Name: "llama4", BaseURL: server.OpenAIURL()}
	for _, c := range change {
		c(&p.Spec)
	}
	Expect(Cluster.Client.Create(ctx, p)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) {
		group := candorv1alpha1.GroupVersion
		Cluster.DeleteAll(ctx, "", group.WithKind("OperatingPolicy"), group.WithKind("Explanation"))
		server.Close()
	})
	return server
}

// SettleExplanations waits until the controller has sent all requests that are currently allowed.
func SettleExplanations(ctx context.Context) {
	GinkgoHelper()
	StepClock(ctx, 30*time.Second) // changes are collected for up to 30 seconds
	Settle(ctx)
}

// PollExplainedCondition returns a function that reads the Explained condition of a workload's Finding.
func PollExplainedCondition(ctx context.Context, t *Team, workload string) func() string {
	return func() string {
		if f := t.Finding(ctx, workload)(); f != nil {
			return FormatCondition(f, candorv1alpha1.ConditionExplained)
		}
		return ""
	}
}

// ListExplanations returns all Explanations.
func ListExplanations(ctx context.Context) []candorv1alpha1.Explanation {
	GinkgoHelper()
	var list candorv1alpha1.ExplanationList
	Expect(Cluster.Client.List(ctx, &list)).To(Succeed())
	return list.Items
}
