// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// +kubebuilder:rbac:groups=candor.dev,resources=clustersuppressions;vexsources,verbs=get;list;watch

// ListRules returns the rules that apply in a namespace, including expired ones. The caller must not modify them.
func ListRules(ctx context.Context, reader client.Reader, namespace string) (suppression.Rules, error) {
	operatingPolicy, err := GetOperatingPolicy(ctx, reader)
	if err != nil {
		return suppression.Rules{}, err
	}

	maxAge := suppression.MaxAge(operatingPolicy)
	own, ownErr := listOwnRules(ctx, reader, namespace, maxAge)
	shared, sharedErr := ruleQuery{kind: suppression.KindClusterSuppression, maxAge: maxAge}.run(ctx, reader)
	sources, sourcesErr := ruleQuery{kind: suppression.KindVEXSource}.run(ctx, reader)
	if err := errors.Join(ownErr, sharedErr, sourcesErr); err != nil {
		return suppression.Rules{}, fmt.Errorf("listing the Suppressions for namespace %s: %w", namespace, err)
	}

	rules := suppression.Join(own, shared, sources)
	if !rules.NeedLabels() {
		return rules, nil
	}
	labels, err := GetNamespaceLabels(ctx, reader, namespace)
	if err != nil {
		return suppression.Rules{}, err
	}
	return rules.In(namespace, labels), nil
}

// listOwnRules returns the rules of a namespace's Suppressions. It takes the ignored providers from the policies, because the status of a
// Suppression can be behind them.
func listOwnRules(ctx context.Context, reader client.Reader, namespace string, maxAge time.Duration) (suppression.Rules, error) {
	query := ruleQuery{kind: suppression.KindSuppression, namespace: namespace, maxAge: maxAge}
	rules, err := query.run(ctx, reader)
	if err != nil || rules.IsEmpty() {
		return rules, err
	}

	policies, err := LoadPolicies(ctx, reader, namespace)
	if err != nil {
		return rules, err
	}
	query.ignoredProviders = strings.Join(policies.IgnoredProviders(namespace), " ")
	return query.run(ctx, reader)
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

// AfterInitialList skips the events for an informer's initial list. It suits a controller that enqueues all of its objects at startup anyway.
var AfterInitialList = predicate.Funcs{CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList }}

// ListSuppressedFindings returns the cached Findings that a rule suppresses fully or partially. The caller must not modify them.
func ListSuppressedFindings(ctx context.Context, c client.Reader, rule suppression.Rule) ([]*candorv1alpha1.Finding, error) {
	candidates, err := listCandidates(ctx, c, &rule)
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

// listCandidates returns the Findings that a rule suppresses if it selects them.
func listCandidates(ctx context.Context, c client.Reader, rule *suppression.Rule) ([]*candorv1alpha1.Finding, error) {
	noWait := client.DisableReadYourWritesConsistency
	if rule.SelectsWholeFindings() {
		return ListFindings(ctx, c, rule.Namespace, noWait)
	}

	naming, err := ListFindings(ctx, c, rule.Namespace, noWait, client.MatchingFields{IndexSuppressedBy: rule.Reference()})
	if err != nil {
		return nil, err
	}
	full, err := ListFindings(ctx, c, rule.Namespace, noWait, client.MatchingFields{IndexSuppressedBy: unnamedRules})
	for _, f := range full {
		if hiding := history.HidingOf(f); !slices.Contains(hiding.References, rule.Reference()) && hiding.MayBelongTo(rule) {
			naming = append(naming, f)
		}
	}
	return naming, err
}

// RequestsForRules returns a request for each rule of the given kind that may suppress a Finding or some of its entries.
func RequestsForRules(ctx context.Context, cache client.Reader, f *candorv1alpha1.Finding, kind string) []reconcile.Request {
	query := ruleQuery{kind: kind}
	if kind == suppression.KindSuppression {
		query.namespace = f.Namespace
	}
	rules, err := query.run(ctx, cache, client.DisableReadYourWritesConsistency)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list rules", "kind", kind)
	}

	var requests []reconcile.Request
	for _, r := range history.ListSuppressing(rules, f, time.Time{}) { // An expired rule has a count too.
		if r.Kind == kind { // An exception in RHACS has no resource.
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: r.Namespace, Name: r.Name}})
		}
	}
	return requests
}
