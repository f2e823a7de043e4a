// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=tenantpolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch

// Tenancy provides the rules defined by TenantPolicies. A nil Tenancy allows everything. Tenancy is safe for concurrent use.
type Tenancy struct {
	// Client reads from a cache.
	Client client.Reader

	mu       sync.Mutex
	compiled map[types.UID]compiledPolicy
}

type compiledPolicy struct {
	generation int64
	policy     tenant.Policy
	err        error
}

// Rules returns the rules for existing resources in a namespace. If it returns an error, callers must not apply those resources. Every
// error is a *fault.Fault.
func (t *Tenancy) Rules(ctx context.Context, namespace string) (tenant.Rules, error) {
	return t.buildRules(ctx, namespace, func(tenant.Policy) bool { return true }, tenant.ForNamespace)
}

// RulesFor returns the rules that apply to a request made by the given user in the given namespace. If it returns an error, callers must
// reject the request. A missing namespace is an error only if a policy lists the user as a subject.
func (t *Tenancy) RulesFor(ctx context.Context, user tenant.User, namespace string) (tenant.Rules, error) {
	hasUser := func(p tenant.Policy) bool { return p.HasSubject(user) }
	return t.buildRules(ctx, namespace, hasUser, func(policies []tenant.Policy, labels map[string]string) tenant.Rules {
		return tenant.ForUser(policies, user, labels)
	})
}

// buildRules builds the rules for a namespace by passing all policies and the namespace's labels to newRules. If no policy satisfies
// isRelevant, the returned rules allow everything.
func (t *Tenancy) buildRules(ctx context.Context, namespace string, isRelevant func(tenant.Policy) bool,
	newRules func([]tenant.Policy, map[string]string) tenant.Rules,
) (tenant.Rules, error) {
	if t == nil {
		return tenant.Rules{}, nil
	}
	policies, err := t.listPolicies(ctx)
	if err != nil || !slices.ContainsFunc(policies, isRelevant) {
		return tenant.Rules{}, err
	}
	labels, err := t.getNamespaceLabels(ctx, namespace)
	if err != nil {
		return tenant.Rules{}, err
	}
	return newRules(policies, labels), nil
}

// listPolicies returns all policies. Each policy is compiled once per generation.
func (t *Tenancy) listPolicies(ctx context.Context) ([]tenant.Policy, error) {
	var list fleetmanagementv1alpha1.TenantPolicyList
	if err := t.Client.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		return nil, wrapReadError("listing the TenantPolicies", err)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	all := make([]tenant.Policy, 0, len(list.Items))
	compiled := make(map[types.UID]compiledPolicy, len(list.Items))
	for i := range list.Items {
		p := &list.Items[i]
		entry, exists := t.compiled[p.UID]
		if !exists || entry.generation != p.Generation {
			entry = compiledPolicy{generation: p.Generation}
			entry.policy, entry.err = tenant.Compile(p)
		}
		compiled[p.UID] = entry
		all = append(all, entry.policy)
	}
	t.compiled = compiled
	return all, nil
}

// getNamespaceLabels returns a namespace's labels. The returned map belongs to the cache and must not be modified.
func (t *Tenancy) getNamespaceLabels(ctx context.Context, name string) (map[string]string, error) {
	namespace := namespaceMetadata()
	err := t.Client.Get(ctx, client.ObjectKey{Name: name}, namespace, &client.GetOptions{
		UnsafeDisableDeepCopy: ptr.To(true), DisableReadYourWritesConsistency: true,
	})
	if err != nil {
		return nil, wrapReadError("reading the labels of namespace "+name, err)
	}
	return namespace.Labels, nil
}

// mayHaveTenants reports whether a policy selects the namespace or has no namespaceSelector, in which case its subjects can work in any
// namespace. It also returns true if the policies or the namespace cannot be read.
func (t *Tenancy) mayHaveTenants(ctx context.Context, namespace string) bool {
	if t == nil {
		return false
	}
	policies, err := t.listPolicies(ctx)
	if err != nil || len(policies) == 0 {
		return err != nil
	}
	labels, err := t.getNamespaceLabels(ctx, namespace)
	return err != nil || slices.ContainsFunc(policies, func(p tenant.Policy) bool { return p.AppliesIn(labels) })
}

// checkMatchers returns a fault if the namespace's rules forbid the given matchers.
func (t *Tenancy) checkMatchers(ctx context.Context, namespace string, matchers []string) error {
	rules, err := t.Rules(ctx, namespace)
	if err != nil {
		return err
	}
	return wrapForbidden(rules.CheckMatchers(matchers))
}

// checkAdoption returns a fault if Pipelines in the namespace are not allowed to adopt the given remote pipeline.
func (t *Tenancy) checkAdoption(ctx context.Context, namespace string, live fleetclient.Pipeline) error {
	rules, err := t.Rules(ctx, namespace)
	if err != nil {
		return err
	}
	if err := rules.CheckMatchers(live.Matchers); err != nil {
		return wrapForbidden(fmt.Errorf("cannot adopt existing pipeline %q with its current matchers: %w; choose a different spec.name", live.Name, err))
	}
	return nil
}

// wrapForbidden wraps err in a TenantForbidden fault. It returns nil if err is nil.
func wrapForbidden(err error) error {
	if err == nil {
		return nil
	}
	return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonTenantForbidden, Err: err}
}

func wrapReadError(action string, err error) error {
	return &fault.Fault{Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonListFailed, Unclear: true, Err: fmt.Errorf("%s: %w", action, err)}
}

// namespaceMetadata returns an empty object for reading a Namespace. Only Namespace metadata is cached.
func namespaceMetadata() *metav1.PartialObjectMetadata {
	namespace := &metav1.PartialObjectMetadata{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	return namespace
}
