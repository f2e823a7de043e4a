// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// clusterKind marks the SignalPolicies that FromCluster returns.
const clusterKind = "ClusterSignalPolicy"

// Set holds the policies of both kinds, for one namespace or for all namespaces.
type Set struct {
	Namespaced []candorv1alpha1.SignalPolicy
	Cluster    []candorv1alpha1.ClusterSignalPolicy
	// Labels holds the labels of each namespace if NeedsLabels is true. No selector matches a namespace that is missing here.
	Labels map[string]labels.Set
}

// NeedsLabels reports whether any policy selects namespaces by their labels.
func (s Set) NeedsLabels() bool {
	return slices.ContainsFunc(s.Cluster, func(p candorv1alpha1.ClusterSignalPolicy) bool { return p.Spec.NamespaceSelector != nil })
}

// For returns the policies that govern a resource, with each ClusterSignalPolicy converted by FromCluster. The result can include policies
// that do not select id's provider. It shares memory with s.
func (s Set) For(id findings.Identity) []candorv1alpha1.SignalPolicy {
	var policies []candorv1alpha1.SignalPolicy
	reportType, _ := reportTypes.ByProvider(id.Provider)
	for i := range s.Namespaced {
		if s.Namespaced[i].Namespace == id.Namespace && !reportType.IsClusterScoped() {
			policies = append(policies, s.Namespaced[i])
		}
	}
	for i := range s.Cluster {
		if s.Governs(&s.Cluster[i], id) {
			policies = append(policies, FromCluster(&s.Cluster[i]))
		}
	}
	return policies
}

// All returns all policies in s, with each ClusterSignalPolicy converted by FromCluster.
func (s Set) All() []candorv1alpha1.SignalPolicy {
	policies := slices.Clone(s.Namespaced)
	for i := range s.Cluster {
		policies = append(policies, FromCluster(&s.Cluster[i]))
	}
	return policies
}

// Governs reports whether p applies to id's resource.
func (s Set) Governs(p *candorv1alpha1.ClusterSignalPolicy, id findings.Identity) bool {
	return governs(p, id, s.NamespaceFilter(p))
}

func governs(p *candorv1alpha1.ClusterSignalPolicy, id findings.Identity, selectsNamespace func(string) bool) bool {
	if !p.Spec.BuiltInRoles && IsBuiltInRole(id) {
		return false
	}
	if reportType, _ := reportTypes.ByProvider(id.Provider); reportType.IsClusterScoped() {
		return p.Spec.ClusterResources && slices.Contains(p.Spec.Providers, reportType.Parent)
	}
	return selectsNamespace(id.Namespace)
}

// Excludes returns a function that reports whether p does not govern a Finding.
func (s Set) Excludes(p *candorv1alpha1.ClusterSignalPolicy) func(*candorv1alpha1.Finding) bool {
	selectsNamespace := s.NamespaceFilter(p)
	return func(f *candorv1alpha1.Finding) bool { return !governs(p, findings.IdentityOf(f), selectsNamespace) }
}

// NamespaceFilter returns a function that reports whether p's selector matches a namespace. An invalid selector matches nothing.
func (s Set) NamespaceFilter(p *candorv1alpha1.ClusterSignalPolicy) func(namespace string) bool {
	if p.Spec.NamespaceSelector == nil {
		return func(string) bool { return true }
	}
	selector, err := metav1.LabelSelectorAsSelector(p.Spec.NamespaceSelector)
	return func(namespace string) bool {
		namespaceLabels, isKnown := s.Labels[namespace]
		return err == nil && isKnown && selector.Matches(namespaceLabels)
	}
}

// JoinedTo returns a function that reports whether one ClusterSignalPolicy selects both namespaces, so that each may learn what the
// other's rollouts have shown. It parses each selector only once.
func (s Set) JoinedTo(namespace string) func(other string) bool {
	var filters []func(string) bool
	for i := range s.Cluster {
		p := &s.Cluster[i]
		if selects := s.NamespaceFilter(p); p.DeletionTimestamp.IsZero() && selects(namespace) {
			filters = append(filters, selects)
		}
	}

	return func(other string) bool {
		return slices.ContainsFunc(filters, func(selects func(string) bool) bool { return selects(other) })
	}
}

// IgnoredProviders returns the known providers for which a ClusterSignalPolicy ignores the Suppressions in a namespace, in sorted order.
func (s Set) IgnoredProviders(namespace string) []string {
	var providers []string
	for i := range s.Cluster {
		p := &s.Cluster[i]
		if p.Spec.IgnoreSuppressions && p.DeletionTimestamp.IsZero() && s.NamespaceFilter(p)(namespace) {
			providers = append(providers, p.Spec.Providers...)
		}
	}
	providers = slices.DeleteFunc(providers, func(name string) bool {
		_, isKnown := reportTypes.ByProvider(name)
		return !isKnown && name != findings.ProviderWebhook
	})
	slices.Sort(providers)
	return slices.Compact(providers)
}

// IsBuiltInRole reports whether id names a role or a binding that Kubernetes creates. Reports do not include the label that marks these
// resources, so the name decides. Tenants choose the names in their own namespaces, so those never count.
func IsBuiltInRole(id findings.Identity) bool {
	isReserved := strings.HasPrefix(id.Name, "system:") || strings.HasPrefix(id.Name, "kubeadm:")
	switch id.Kind {
	case "ClusterRole", "ClusterRoleBinding":
		return isReserved || slices.Contains([]string{"cluster-admin", "admin", "edit", "view"}, id.Name)
	case "Role", "RoleBinding":
		return isReserved && (id.Namespace == metav1.NamespaceSystem || id.Namespace == metav1.NamespacePublic)
	default:
		return false
	}
}

// FromCluster returns the SignalPolicy that p acts as. The result has no namespace and shares memory with p. If p selects cluster-scoped
// resources, the providers include those of the cluster-scoped reports.
func FromCluster(p *candorv1alpha1.ClusterSignalPolicy) candorv1alpha1.SignalPolicy {
	spec, providers := &p.Spec, p.Spec.Providers
	if spec.ClusterResources {
		providers = slices.Concat(providers, reportTypes.ChildrenOf(providers).Providers())
	}
	return candorv1alpha1.SignalPolicy{
		TypeMeta: metav1.TypeMeta{Kind: clusterKind}, ObjectMeta: p.ObjectMeta, Status: p.Status.SignalPolicyStatus,
		Spec: candorv1alpha1.SignalPolicySpec{
			Providers: providers, MinSeverity: spec.MinSeverity, ExploitedMinSeverity: spec.ExploitedMinSeverity,
			UnknownSeverity: spec.UnknownSeverity, IgnoreUnfixed: spec.IgnoreUnfixed, Deadlines: spec.Deadlines,
			Explanations: spec.Explanations, Sinks: spec.Sinks,
		},
	}
}

// IsCluster reports whether p is a result of FromCluster.
func IsCluster(p *candorv1alpha1.SignalPolicy) bool { return p.Kind == clusterKind }

// Describe returns p's kind and name, such as "SignalPolicy team-a/default" or "ClusterSignalPolicy platform".
func Describe(p *candorv1alpha1.SignalPolicy) string {
	if IsCluster(p) {
		return clusterKind + " " + p.Name
	}
	return "SignalPolicy " + p.Namespace + "/" + p.Name
}

// maxClusterNames is the maximum length of a Finding's status.clusterPolicies.
const maxClusterNames = 16

// ClusterNames returns the value of status.clusterPolicies for a Finding of the named provider.
func ClusterNames(policies []candorv1alpha1.SignalPolicy, provider string) []string {
	var names []string
	for i := range policies {
		if IsCluster(&policies[i]) && selects(&policies[i], provider) {
			names = append(names, policies[i].Name)
		}
	}
	slices.Sort(names)
	return names[:min(len(names), maxClusterNames)]
}

// UnreadClusterNames returns the ClusterSignalPolicies that apply to f but are not among the policies. Tenants cannot read any of them.
func UnreadClusterNames(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding) []string {
	read := ClusterNames(policies, f.Spec.Source.Provider)
	return slices.DeleteFunc(slices.Clone(f.Status.ClusterPolicies), func(name string) bool { return slices.Contains(read, name) })
}
