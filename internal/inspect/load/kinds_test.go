// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package load

import (
	"encoding/json/jsontext"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestADeprecatedNameIsReadLikeItsReplacement(t *testing.T) {
	for _, test := range []struct {
		kind                *Kind
		deprecated, current string
	}{
		{Policies, `"onlyFixable": true`, `"ignoreUnfixed": true`},
		{Policies, `"unknownSeverity": "Low"`, `"unknownSeverity": "LOW"`},
		{Policies, `"sinks": [{"urlFrom": {"name": "a"}}]`, `"sinks": [{"urlSecretRef": {"name": "a"}}]`},
		{Policies, `"sinks": [{"signingKeyFrom": {"name": "a"}}]`, `"sinks": [{"signingKeySecretRef": {"name": "a"}}]`},
		{Policies, `"enrichment": {"enabled": false}`, `"explanations": {"mode": "Disabled", "sharing": "Cluster"}`},
		{Policies, `"webhookReceiver": {"staleAfter": "2h"}`, `"webhookReceiver": {"staleAfterHours": 2}`},
		{Policies, `"budget": {"maxCostMicros": 2000000}`, `"budget": {"maxCost": "2"}`},
		{ClusterPolicies, `"unknownSeverity": "High"`, `"unknownSeverity": "HIGH"`},
		{OperatingPolicies, `"namespaceBudget": {"maxCalls": 2}`, `"defaultNamespaceBudget": {"maxCalls": 2}`},
		{OperatingPolicies, `"model": {"tokenLimit": "MaxTokens"}`, `"model": {"tokenLimitParameter": "MaxTokens"}`},
		{OperatingPolicies, `"model": {"prices": {"inputMicros": 2000000}}`, `"model": {"prices": {"inputPerMillionTokens": "2"}}`},
		{OperatingPolicies, `"model": {"prices": {"outputMicros": 2000000}}`, `"model": {"prices": {"outputPerMillionTokens": "2"}}`},
		{Suppressions, `"state": "AcceptedRisk"`, `"category": "AcceptedRisk"`},
		{Pipelines, `"adoptionPolicy": "Always"`, `"adoptionPolicy": "IfUnmanaged"`},
	} {
		g := NewWithT(t)
		read := func(spec string) any {
			_, value, err := test.kind.Read(jsontext.NewDecoder(strings.NewReader(`{"spec": {` + spec + `}}`)))
			g.Expect(err).NotTo(HaveOccurred())
			return value
		}

		g.Expect(read(test.deprecated)).To(And(Equal(read(test.current)), Not(Equal(read("")))), test.deprecated)
	}
}
