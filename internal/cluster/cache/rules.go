// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// +kubebuilder:rbac:groups=candor.dev,resources=clustersuppressions;vexsources,verbs=get;list;watch

// ListRules returns the rules that apply in a namespace, including expired ones. The caller must not modify the resources in the rules.
func ListRules(ctx context.Context, reader client.Reader, namespace string) (suppression.Rules, error) {
	operatingPolicy, err := GetOperatingPolicy(ctx, reader)
	if err != nil {
		return nil, err
	}
	var own candorv1alpha1.SuppressionList
	var shared candorv1alpha1.ClusterSuppressionList
	var sources candorv1alpha1.VEXSourceList
	if err := errors.Join(
		reader.List(ctx, &own, client.InNamespace(namespace), client.UnsafeDisableDeepCopy),
		reader.List(ctx, &shared, client.UnsafeDisableDeepCopy),
		reader.List(ctx, &sources, client.UnsafeDisableDeepCopy),
	); err != nil {
		return nil, fmt.Errorf("listing the Suppressions for namespace %s: %w", namespace, err)
	}
	resources := suppression.Resources{Suppressions: own.Items, ClusterSuppressions: shared.Items, VEXSources: sources.Items}
	rules := suppression.NewRules(resources, suppression.MaxAge(operatingPolicy))
	if len(own.Items) > 0 {
		policies, err := LoadPolicies(ctx, reader, namespace)
		if err != nil {
			return nil, err
		}
		rules.SetIgnoredProviders(policies.IgnoredProviders(namespace))
	}
	if !rules.NeedLabels() {
		return rules, nil
	}
	labels, err := GetNamespaceLabels(ctx, reader, namespace)
	if err != nil {
		return nil, err
	}
	return rules.In(namespace, labels), nil
}

// ListSelectedFindings returns the cached Findings that a rule may affect. The result ignores the namespace selector. The caller must not
// modify the Findings.
func ListSelectedFindings(ctx context.Context, cache client.Reader, rule suppression.Rule) []*candorv1alpha1.Finding {
	findings := ListCachedFindings(ctx, cache, rule.Namespace)
	return slices.DeleteFunc(findings, func(f *candorv1alpha1.Finding) bool { return !rule.Selects(f) })
}

// RuleChanged reports whether an update can change the effect of a Suppression or ClusterSuppression.
func RuleChanged(before, after client.Object) bool {
	return before.GetGeneration() != after.GetGeneration() || !suppression.CreationTime(before).Equal(suppression.CreationTime(after))
}

// ListSuppressedFindings returns the cached Findings that a rule suppresses fully or partially. The caller must not modify them.
func ListSuppressedFindings(ctx context.Context, c client.Reader, rule suppression.Rule) ([]*candorv1alpha1.Finding, error) {
	options := []client.ListOption{client.DisableReadYourWritesConsistency}
	if !rule.SelectsWholeFindings() {
		options = append(options, client.MatchingFields{IndexSuppressedBy: rule.Reference()})
	}
	candidates, err := ListFindings(ctx, c, rule.Namespace, options...)
	if err != nil {
		return nil, err
	}
	var findings []*candorv1alpha1.Finding
	for _, f := range candidates {
		if !rule.Selects(f) {
			continue
		}
		if rule.NamespaceSelector != nil {
			labels, err := GetNamespaceLabels(ctx, c, f.Namespace)
			if client.IgnoreNotFound(err) != nil {
				return nil, err
			} else if err != nil || !rule.AppliesIn(f.Namespace, labels) {
				continue
			}
		}
		findings = append(findings, f)
	}
	return findings, nil
}

// RequestsForNamedRules returns a request for each rule of the given kind in a Finding's evidence. namespace is empty for a cluster-scoped
// kind.
func RequestsForNamedRules(f *candorv1alpha1.Finding, kind, namespace string) []reconcile.Request {
	if f.Spec.Evidence == nil {
		return nil
	}
	var requests []reconcile.Request
	for _, reference := range f.Spec.Evidence.SuppressedBy {
		if namedKind, name := suppression.ParseReference(reference); namedKind == kind {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: namespace, Name: name}})
		}
	}
	return requests
}
