// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
)

// This file is the only code that reads this group's deprecated spec fields. Package migrate converts the remaining stored state.
// If a setting has a value under both names, the more restrictive value wins.

// deprecations collects one admission warning for each deprecated name.
type deprecations []string

func (d *deprecations) add(path, replacement string) {
	*d = append(*d, fmt.Sprintf("spec.%s: deprecated; use %s", path, replacement))
}

// TranslateDeprecated replaces the deprecated names in p's spec with the current ones, and returns a warning for each.
func (p *SignalPolicy) TranslateDeprecated() []string {
	var found deprecations
	spec := &p.Spec
	if spec.OnlyFixable {
		found.add("onlyFixable", "spec.ignoreUnfixed")
		spec.IgnoreUnfixed, spec.OnlyFixable = true, false
	}
	spec.UnknownSeverity.translate(&found)
	if spec.Enrichment != nil {
		found.add("enrichment", "spec.explanations")
		spec.Explanations, spec.Enrichment = spec.Enrichment.restrict(spec.Explanations), nil
	}
	spec.Budget.translate("budget", &found)
	for i := range spec.Sinks {
		sink := &spec.Sinks[i]
		if sink.URLFrom != nil {
			found.add(fmt.Sprintf("sinks[%d].urlFrom", i), "urlSecretRef")
			sink.URLSecretRef, sink.URLFrom = cmp.Or(sink.URLSecretRef, sink.URLFrom), nil
		}
		if sink.SigningKeyFrom != nil {
			found.add(fmt.Sprintf("sinks[%d].signingKeyFrom", i), "signingKeySecretRef")
			sink.SigningKeySecretRef, sink.SigningKeyFrom = cmp.Or(sink.SigningKeySecretRef, sink.SigningKeyFrom), nil
		}
	}
	if r := spec.WebhookReceiver; r != nil && r.StaleAfter != nil {
		found.add("webhookReceiver.staleAfter", "staleAfterHours")
		// The API server may have added the default to either field, so the default does not count as a choice.
		const defaultHours = 168
		hours := int32(math.Ceil(r.StaleAfter.Hours()))
		isUnset := func(hours int32) bool { return hours == 0 || hours == defaultHours }
		if isUnset(r.StaleAfterHours) || !isUnset(hours) && hours < r.StaleAfterHours {
			r.StaleAfterHours = cmp.Or(hours, defaultHours)
		}
		r.StaleAfter = nil
	}
	return found
}

// TranslateDeprecated replaces the deprecated names in p's spec with the current ones, and returns a warning for each. The CRD refuses the
// deprecated fields of a sink.
func (p *ClusterSignalPolicy) TranslateDeprecated() []string {
	var found deprecations
	p.Spec.UnknownSeverity.translate(&found)
	return found
}

func (s *UnknownSeverity) translate(found *deprecations) {
	if *s == "Low" || *s == "High" {
		*s = UnknownSeverity(strings.ToUpper(string(*s)))
		found.add("unknownSeverity", "the value "+string(*s))
	}
}

// restrict applies e's restrictions to current, which may be nil.
func (e *EnrichmentPolicy) restrict(current *ExplanationPolicy) *ExplanationPolicy {
	current = cmp.Or(current, &ExplanationPolicy{Mode: ExplanationModeActive, Sharing: SharingCluster})
	if e.Enabled != nil && !*e.Enabled {
		current.Mode = ExplanationModeDisabled
	}
	order := []Sharing{SharingCluster, SharingNamespace, SharingNone}
	if slices.Index(order, e.Sharing) > slices.Index(order, current.Sharing) {
		current.Sharing = e.Sharing
	}
	return current
}

// TranslateDeprecated replaces the deprecated names in p's spec with the current ones, and returns a warning for each. It also removes the
// BackendPaused condition, which no controller updates.
func (p *OperatingPolicy) TranslateDeprecated() []string {
	var found deprecations
	spec := &p.Spec
	spec.Budget.translate("budget", &found)
	spec.DefaultNamespaceBudget.translate("defaultNamespaceBudget", &found)
	if spec.NamespaceBudget != nil {
		found.add("namespaceBudget", "spec.defaultNamespaceBudget")
		spec.NamespaceBudget.translate("namespaceBudget", &found)
		spec.DefaultNamespaceBudget, spec.NamespaceBudget = spec.NamespaceBudget.restrict(spec.DefaultNamespaceBudget), nil
	}
	if model := spec.Model; model != nil {
		if model.TokenLimit != "" {
			found.add("model.tokenLimit", "tokenLimitParameter")
			if model.TokenLimit == TokenLimitMaxTokens { // the other value is the default of both fields
				model.TokenLimitParameter = TokenLimitMaxTokens
			}
			model.TokenLimit = ""
		}
		model.Prices.translate(&found)
	}
	meta.RemoveStatusCondition(&p.Status.Conditions, "BackendPaused")
	return found
}

// translate keeps the higher price, because a higher price exhausts a budget sooner. p may be nil.
func (p *Prices) translate(found *deprecations) {
	if p != nil && p.InputMicros != nil {
		found.add("model.prices.inputMicros", "inputPerMillionTokens")
		p.InputPerMillionTokens, p.InputMicros = AmountOf(max(*p.InputMicros, p.InputPerMillionTokens.Millionths())), nil
	}
	if p != nil && p.OutputMicros != nil {
		found.add("model.prices.outputMicros", "outputPerMillionTokens")
		p.OutputPerMillionTokens, p.OutputMicros = AmountOf(max(*p.OutputMicros, p.OutputPerMillionTokens.Millionths())), nil
	}
}

// translate replaces the deprecated names in b, which may be nil.
func (b *Budget) translate(path string, found *deprecations) {
	if b != nil && b.MaxCostMicros != nil {
		found.add(path+".maxCostMicros", "maxCost")
		b.MaxCost, b.MaxCostMicros = lowerCost(b.MaxCost, new(AmountOf(*b.MaxCostMicros))), nil
	}
}

// restrict returns the lower limits and the longer window of two budgets. other may be nil.
func (b *Budget) restrict(other *Budget) *Budget {
	if other == nil {
		return b
	}
	const defaultWindowSeconds = 86400
	return &Budget{
		MaxCalls: lowerLimit(b.MaxCalls, other.MaxCalls), MaxTokens: lowerLimit(b.MaxTokens, other.MaxTokens), MaxCost: lowerCost(b.MaxCost, other.MaxCost),
		WindowSeconds: max(cmp.Or(b.WindowSeconds, defaultWindowSeconds), cmp.Or(other.WindowSeconds, defaultWindowSeconds)),
	}
}

func lowerLimit[T int32 | int64](a, b *T) *T {
	if a == nil || b != nil && *b < *a {
		return b
	}
	return a
}

func lowerCost(a, b *Amount) *Amount {
	if a == nil || b != nil && b.Millionths() < a.Millionths() {
		return b
	}
	return a
}

// TranslateDeprecated replaces the deprecated names in s's spec with the current ones, and returns a warning for each.
func (s *Suppression) TranslateDeprecated() []string {
	var found deprecations
	if s.Spec.State != "" {
		found.add("state", "spec.category")
		s.Spec.Category, s.Spec.State = cmp.Or(s.Spec.Category, s.Spec.State), ""
	}
	return found
}
