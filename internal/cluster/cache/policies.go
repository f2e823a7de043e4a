// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// +kubebuilder:rbac:groups=candor.dev,resources=signalpolicies;clustersignalpolicies,verbs=get;list;watch

// LoadPolicies returns the policies for one namespace, or for all namespaces if namespace is empty. If the labels of a missing Namespace
// are needed, it returns a NotFound error. The caller must not modify cached policies.
func LoadPolicies(ctx context.Context, reader client.Reader, namespace string, options ...client.ListOption) (policy.Set, error) {
	var namespaced candorv1alpha1.SignalPolicyList
	var cluster candorv1alpha1.ClusterSignalPolicyList
	options = append(options, client.UnsafeDisableDeepCopy)
	err := errors.Join(reader.List(ctx, &cluster, options...),
		reader.List(ctx, &namespaced, append(options, client.InNamespace(namespace))...))
	if err != nil {
		return policy.Set{}, fmt.Errorf("listing the SignalPolicies and ClusterSignalPolicies: %w", err)
	}
	set := policy.Set{Namespaced: namespaced.Items, Cluster: cluster.Items}
	switch {
	case !set.NeedsLabels():
	case namespace == "":
		set.Labels, err = ListNamespaceLabels(ctx, reader)
	default:
		var own labels.Set
		if own, err = GetNamespaceLabels(ctx, reader, namespace); err == nil {
			set.Labels = map[string]labels.Set{namespace: own}
		}
	}
	return set, err
}

// LoadCachedPolicies is like LoadPolicies for event handlers, which can neither wait for the cache nor return errors.
func LoadCachedPolicies(ctx context.Context, cache client.Reader, namespace string) policy.Set {
	set, err := LoadPolicies(ctx, cache, namespace, client.DisableReadYourWritesConsistency)
	if client.IgnoreNotFound(err) != nil {
		logf.FromContext(ctx).Error(err, "Failed to list policies", "namespace", namespace)
	}
	return set
}

// ListPolicies returns the policies that govern id's resource. The caller must not modify cached policies.
func ListPolicies(
	ctx context.Context, reader client.Reader, id findings.Identity, options ...client.ListOption,
) ([]candorv1alpha1.SignalPolicy, error) {
	set, err := LoadPolicies(ctx, reader, id.Namespace, options...)
	return set.For(id), err
}
