// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// fixPolicy is a policy of either kind, with its settings for fixes.
type fixPolicy struct {
	*imageupdate.Settings
	name string
	// cluster is nil for a SignalPolicy.
	cluster *candorv1alpha1.ClusterSignalPolicy
}

func (c *Cluster) listFixPolicies() []fixPolicy {
	var all []fixPolicy
	for _, p := range c.ClusterPolicies.Items {
		all = append(all, fixPolicy{imageupdate.ClusterSettingsOf(&p, ""), policy.Describe(new(policy.FromCluster(&p))), &p})
	}
	for _, p := range c.Policies.Items {
		all = append(all, fixPolicy{imageupdate.SettingsOf(&p), policy.Describe(&p), nil})
	}
	return all
}

// NeedsNamespaces reports whether a policy selects namespaces by their labels, as staging or for merges.
func (c *Cluster) NeedsNamespaces() bool {
	return slices.ContainsFunc(c.listFollowers(), func(p fixPolicy) bool {
		return p.After.NamespaceSelector != nil || (p.Merge != nil && p.Merge.NamespaceSelector != nil)
	})
}

// policySet returns the ClusterSignalPolicies with the labels of the Namespaces.
func (c *Cluster) policySet() policy.Set {
	policies := policy.Set{Cluster: c.ClusterPolicies.Items, Labels: map[string]labels.Set{}}
	for _, namespace := range c.Namespaces.Items {
		policies.Labels[namespace.Name] = namespace.Labels
	}
	return policies
}

// namespaceFilter returns a function that reports whether the policy applies to a namespace.
func (p fixPolicy) namespaceFilter(policies policy.Set) func(namespace string) bool {
	if p.cluster != nil {
		return policies.NamespaceFilter(p.cluster)
	}
	return func(namespace string) bool { return namespace == p.Namespace }
}
