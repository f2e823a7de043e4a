// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

type translatable[T any] interface {
	*T
	TranslateDeprecated() []string
}

// expectTranslation checks that the spec is translated to want with the given number of warnings, and that a second call changes nothing.
func expectTranslation[T any, P translatable[T]](t *testing.T, spec, want string, warnings int) {
	t.Helper()
	g := NewWithT(t)
	var object, wanted T
	g.Expect(yaml.UnmarshalStrict([]byte("spec: {"+spec+"}"), &object)).To(Succeed())
	g.Expect(yaml.UnmarshalStrict([]byte("spec: {"+want+"}"), &wanted)).To(Succeed())
	g.Expect(P(&object).TranslateDeprecated()).To(HaveLen(warnings), spec)
	g.Expect(P(&object).TranslateDeprecated()).To(BeEmpty(), spec)
	g.Expect(object).To(Equal(wanted), spec)
}

func TestDeprecatedSignalPolicyNamesAreTranslated(t *testing.T) {
	expect := expectTranslation[SignalPolicy]
	expect(t, "onlyFixable: true, unknownSeverity: Low", "ignoreUnfixed: true, unknownSeverity: LOW", 2)
	expect(t, "enrichment: {enabled: false, sharing: Cluster}", "explanations: {mode: Disabled, sharing: Cluster}", 1)
	expect(t, "sinks: [{urlFrom: {name: a}, signingKeyFrom: {name: b}}]", "sinks: [{urlSecretRef: {name: a}, signingKeySecretRef: {name: b}}]", 2)
	expect(t, "webhookReceiver: {staleAfter: 720h, staleAfterHours: 168}", "webhookReceiver: {staleAfterHours: 720}", 1)
	expect(t, "webhookReceiver: {staleAfter: 90m, staleAfterHours: 168}", "webhookReceiver: {staleAfterHours: 2}", 1)
	expect(t, "webhookReceiver: {staleAfter: 0s, staleAfterHours: 168}", "webhookReceiver: {staleAfterHours: 168}", 1)
}

func TestAClusterSignalPolicysUnknownSeverityIsTranslated(t *testing.T) {
	expectTranslation[ClusterSignalPolicy](t, "unknownSeverity: High", "unknownSeverity: HIGH", 1)
}

func TestDeprecatedOperatingPolicyNamesAreTranslated(t *testing.T) {
	expect := expectTranslation[OperatingPolicy]
	expect(t, "budget: {maxCostMicros: 2500000}, namespaceBudget: {maxCalls: 2, maxCostMicros: 0}",
		`budget: {maxCost: "2.5"}, defaultNamespaceBudget: {maxCalls: 2, maxCost: "0"}`, 3)
	expect(t, "model: {tokenLimit: MaxTokens, tokenLimitParameter: MaxCompletionTokens, prices: {inputMicros: 150000, outputMicros: 0}}",
		`model: {tokenLimitParameter: MaxTokens, prices: {inputPerMillionTokens: "0.15", outputPerMillionTokens: "0"}}`, 3)
}

func TestTheMoreRestrictiveNameWins(t *testing.T) {
	policy, operating := expectTranslation[SignalPolicy], expectTranslation[OperatingPolicy]
	policy(t, "enrichment: {enabled: false, sharing: None}, explanations: {mode: Active, sharing: Namespace}", "explanations: {mode: Disabled, sharing: None}", 1)
	policy(t, "enrichment: {enabled: true, sharing: Cluster}, explanations: {mode: Audit, sharing: Namespace}", "explanations: {mode: Audit, sharing: Namespace}", 1)
	policy(t, "webhookReceiver: {staleAfter: 24h, staleAfterHours: 48}", "webhookReceiver: {staleAfterHours: 24}", 1)
	policy(t, "webhookReceiver: {staleAfter: 72h, staleAfterHours: 48}", "webhookReceiver: {staleAfterHours: 48}", 1)
	policy(t, "webhookReceiver: {staleAfter: 168h, staleAfterHours: 400}", "webhookReceiver: {staleAfterHours: 400}", 1)
	operating(t, `budget: {maxCostMicros: 3000000, maxCost: "10"}`, `budget: {maxCost: "3"}`, 1)
	operating(t, `budget: {maxCostMicros: 3000000, maxCost: "0.5"}`, `budget: {maxCost: "0.5"}`, 1)
	operating(t, "namespaceBudget: {maxCalls: 2, maxTokens: 900, windowSeconds: 3600}, defaultNamespaceBudget: {maxCalls: 5, maxTokens: 100}",
		"defaultNamespaceBudget: {maxCalls: 2, maxTokens: 100, windowSeconds: 86400}", 1)
	operating(t, `model: {prices: {inputMicros: 2000000, inputPerMillionTokens: "1", outputMicros: 1, outputPerMillionTokens: "5"}}`,
		`model: {prices: {inputPerMillionTokens: "2", outputPerMillionTokens: "5"}}`, 2)
}

func TestASuppressionsStateBecomesItsCategory(t *testing.T) {
	expectTranslation[Suppression](t, "state: AcceptedRisk", "category: AcceptedRisk", 1)
	expectTranslation[Suppression](t, "state: FalsePositive, category: NotAffected", "category: NotAffected", 1)
}
