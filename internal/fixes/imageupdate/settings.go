// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// Settings are the settings for fixes that are in force in a namespace. They share memory with the policy.
type Settings struct {
	// Policy is the name of the SignalPolicy, and ClusterPolicy that of the ClusterSignalPolicy. One of them is empty.
	Policy, ClusterPolicy string
	// UID is the UID of the policy.
	UID types.UID
	// Namespace holds the policy's Secrets and scan Jobs. For a ClusterSignalPolicy, it is the manager's cluster resource namespace,
	// which can be empty.
	Namespace string
	// Provider reports the images and scans the candidates. It is empty if the policy selects no provider that can.
	Provider string
	// Mode is Suggest or PullRequest in a result of SettingsFor.
	Mode  candorv1alpha1.FixMode
	Scope candorv1alpha1.UpdateScope
	// RegistrySecret is the name of the Secret for registries. It can be empty.
	RegistrySecret    string
	PullRequestBudget *candorv1alpha1.PullRequestBudget
	// Rules, After and Merge can be nil.
	Rules *candorv1alpha1.FixRules
	After *candorv1alpha1.Staging
	Merge *candorv1alpha1.MergePolicy
	// GitOpsRepo is the repository that a SignalPolicy names, or nil.
	GitOpsRepo *candorv1alpha1.GitOpsRepo
	// Cluster is nil for a SignalPolicy.
	Cluster *candorv1alpha1.ClusterFixes
	// NetworkHash identifies the manager's allowed networks and mirrors. Only the controller that searches sets it.
	NetworkHash string

	// StagingVersion is the version that staging runs or is about to run. Only the controller that searches sets it.
	StagingVersion string
	// hasReports is true if the policy's status shows reports from the Provider.
	hasReports bool
}

// IsCluster reports whether the settings are those of a ClusterSignalPolicy.
func (s *Settings) IsCluster() bool { return s.Cluster != nil }

// ScansWithAPI reports whether the scanner takes requests, so that scans need no Jobs.
func (s *Settings) ScansWithAPI() bool { return provider.ScannerOf(s.Provider).API != nil }

// Describe returns the kind and name of the policy, such as "ClusterSignalPolicy platform".
func (s *Settings) Describe() string {
	if s.IsCluster() {
		return "ClusterSignalPolicy " + s.ClusterPolicy
	}
	return "SignalPolicy " + s.Policy
}

// SettingsFor returns the settings of the one policy that applies to a namespace, or nil if fixes are disabled there. If any
// SignalPolicy in the namespace sets spec.fixes, no ClusterSignalPolicy applies, even if that SignalPolicy disables fixes or selects no
// scanner. The exception is an enabled SignalPolicy whose scanner has no reports, and so could propose nothing. It yields to the
// preferred ClusterSignalPolicy if that one uses another scanner and has reports from it.
//
// Among several policies of one kind, a scanner with reports takes precedence, then the order of provider.Scanners (Trivy before
// RHACS), then PullRequest over Suggest, and then the first name.
func SettingsFor(policies policy.Set, namespace, clusterNamespace string) *Settings {
	var own []Settings
	for i := range policies.Namespaced {
		p := &policies.Namespaced[i]
		if p.Namespace != namespace || p.Spec.Fixes == nil || !p.DeletionTimestamp.IsZero() {
			continue
		}
		own = append(own, *SettingsOf(p))
	}
	var shared []Settings
	for i := range policies.Cluster {
		p := &policies.Cluster[i]
		fixes := p.Spec.Fixes
		if fixes == nil || !p.DeletionTimestamp.IsZero() || !policies.NamespaceFilter(p)(namespace) {
			continue
		}
		shared = append(shared, *ClusterSettingsOf(p, clusterNamespace))
	}

	// Either can be nil, and yieldsTo is false then. A SignalPolicy that disables fixes therefore keeps them disabled in its namespace.
	team, platform := firstEnabled(own), firstEnabled(shared)
	if len(own) == 0 || team.yieldsTo(platform) {
		return platform
	}
	return team
}

// SettingsOf returns the settings of one SignalPolicy, whether or not they are in force. Their mode can be Disabled or empty.
func SettingsOf(p *candorv1alpha1.SignalPolicy) *Settings {
	fixes := ptr.Deref(p.Spec.Fixes, candorv1alpha1.Fixes{})
	scanner, hasReports := chooseProvider(p.Spec.Providers, &p.Status)
	return &Settings{
		Policy: p.Name, UID: p.UID, Namespace: p.Namespace, Mode: fixes.Mode, Scope: fixes.Scope, Rules: fixes.Rules,
		RegistrySecret: secretName(fixes.RegistrySecretRef), PullRequestBudget: p.Spec.PullRequestBudget, GitOpsRepo: p.Spec.GitOpsRepo,
		After: fixes.After, Merge: fixes.Merge, Provider: scanner, hasReports: hasReports,
	}
}

// ClusterSettingsOf is like SettingsOf for a ClusterSignalPolicy.
func ClusterSettingsOf(p *candorv1alpha1.ClusterSignalPolicy, clusterNamespace string) *Settings {
	fixes := cmp.Or(p.Spec.Fixes, &candorv1alpha1.ClusterFixes{})
	scanner, hasReports := chooseProvider(p.Spec.Providers, &p.Status.SignalPolicyStatus)
	return &Settings{
		ClusterPolicy: p.Name, UID: p.UID, Namespace: clusterNamespace, Mode: fixes.Mode, Scope: fixes.Scope, Rules: fixes.Rules,
		RegistrySecret: secretName(fixes.RegistrySecretRef), PullRequestBudget: fixes.PullRequestBudget, Cluster: fixes,
		After: fixes.After, Merge: fixes.Merge, Provider: scanner, hasReports: hasReports,
	}
}

func secretName(reference *candorv1alpha1.SecretReference) string {
	return ptr.Deref(reference, candorv1alpha1.SecretReference{}).Name
}

// firstEnabled returns the settings that take precedence, or nil if none has both a scanner and the mode PullRequest or Suggest.
func firstEnabled(all []Settings) *Settings {
	slices.SortFunc(all, func(a, b Settings) int { return cmp.Compare(a.Describe(), b.Describe()) })
	for _, scanner := range rankScanners(all) {
		for _, mode := range []candorv1alpha1.FixMode{candorv1alpha1.FixModePullRequest, candorv1alpha1.FixModeSuggest} {
			if i := slices.IndexFunc(all, func(s Settings) bool { return s.Provider == scanner && s.Mode == mode }); i >= 0 {
				return &all[i]
			}
		}
	}
	return nil
}
