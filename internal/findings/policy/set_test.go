// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
)

type clusterSpec = candorv1alpha1.ClusterSignalPolicySpec

func TestSetReturnsThePoliciesThatGovernAResource(t *testing.T) {
	notDev := func(operator metav1.LabelSelectorOperator) *metav1.LabelSelector {
		return &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: "tier", Operator: operator, Values: []string{"dev"}},
		}}
	}
	rbac := []string{"trivy/rbac"}
	set := Set{
		Namespaced: []candorv1alpha1.SignalPolicy{*builder.Policy("prod", "team", []string{"trivy/rbac", "trivy/cluster-rbac"})},
		Cluster: []candorv1alpha1.ClusterSignalPolicy{
			*builder.ClusterPolicy("all", []string{"trivy/rbac", "trivy/cluster-rbac"}),
			*builder.ClusterPolicy("not-dev", rbac, func(s *clusterSpec) { s.NamespaceSelector, s.ClusterResources = notDev("NotIn"), true }),
			*builder.ClusterPolicy("invalid", rbac, func(s *clusterSpec) { s.NamespaceSelector = notDev("Unlike") }),
			*builder.ClusterPolicy("built-in", rbac, func(s *clusterSpec) { s.ClusterResources, s.BuiltInRoles = true, true }),
		},
		Labels: map[string]labels.Set{"prod": nil, "kube-system": nil, "dev": {"tier": "dev"}},
	}
	for name, test := range map[string]struct {
		provider, namespace, kind, name string
		want                            []string
	}{
		"a selected namespace":            {"trivy/rbac", "prod", "Role", "app", []string{"team", "all", "not-dev", "built-in"}},
		"another namespace":               {"trivy/rbac", "dev", "Role", "app", []string{"all", "built-in"}},
		"a namespace with unknown labels": {"trivy/rbac", "new", "Role", "app", []string{"all", "built-in"}},
		"a tenant's role named system:":   {"trivy/rbac", "dev", "Role", "system:app", []string{"all", "built-in"}},
		"a built-in Role":                 {"trivy/rbac", "kube-system", "Role", "system:controller:token-cleaner", []string{"built-in"}},
		"a ClusterRole":                   {"trivy/cluster-rbac", "dev", "ClusterRole", "app", []string{"not-dev", "built-in"}},
		"a ClusterRole next to a policy":  {"trivy/cluster-rbac", "prod", "ClusterRole", "app", []string{"not-dev", "built-in"}},
		"cluster-admin":                   {"trivy/cluster-rbac", "dev", "ClusterRole", "cluster-admin", []string{"built-in"}},
		"a built-in ClusterRoleBinding":   {"trivy/cluster-rbac", "dev", "ClusterRoleBinding", "kubeadm:cluster-admins", []string{"built-in"}},
		"an unselected cluster provider":  {"trivy/cluster-infra", "dev", "Node", "a", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var names []string
			for _, p := range set.For(findings.Identity{Provider: test.provider, Namespace: test.namespace, Kind: test.kind, Name: test.name}) {
				names = append(names, p.Name)
			}
			NewWithT(t).Expect(names).To(Equal(test.want))
		})
	}
}

func TestClusterPoliciesUseTheLLMOnlyIfTheyOptInAndTeamsAgree(t *testing.T) {
	const active, audit = candorv1alpha1.ExplanationModeActive, candorv1alpha1.ExplanationModeAudit
	const disabled = candorv1alpha1.ExplanationModeDisabled
	settings := func(mode candorv1alpha1.ExplanationMode) *candorv1alpha1.ExplanationPolicy {
		if mode == "" {
			return nil
		}
		return &candorv1alpha1.ExplanationPolicy{Mode: mode}
	}
	for name, test := range map[string]struct {
		teamProvider        string
		team, cluster, want candorv1alpha1.ExplanationMode
	}{
		"not opted in":                         {"", "", "", disabled},
		"not opted in, next to another policy": {"fleet", active, "", disabled},
		"not opted in, but the team is":        {"trivy", "", "", active},
		"opted in":                             {"", "", active, active},
		"the team disables":                    {"trivy", disabled, active, disabled},
		"the team disables another provider":   {"fleet", disabled, active, disabled},
		"the cluster policy is stricter":       {"trivy", active, audit, audit},
	} {
		t.Run(name, func(t *testing.T) {
			policies := []candorv1alpha1.SignalPolicy{
				FromCluster(builder.ClusterPolicy("platform", []string{"trivy"}, func(s *clusterSpec) { s.Explanations = settings(test.cluster) })),
			}
			if test.teamProvider != "" {
				team := newPolicy(func(s *candorv1alpha1.SignalPolicySpec) { s.Explanations = settings(test.team) }, test.teamProvider)
				policies = append(policies, team)
			}
			mode, _ := ExplanationSettings(policies, "trivy")
			NewWithT(t).Expect(mode).To(Equal(test.want))
		})
	}
}

func TestExcludesDoesNotAllocateForEachFinding(t *testing.T) {
	g, prod := NewWithT(t), map[string]string{"tier": "prod"}
	p := builder.ClusterPolicy("prod", []string{"trivy"}, func(s *clusterSpec) {
		s.NamespaceSelector = &metav1.LabelSelector{MatchLabels: prod}
	})
	set, findings := Set{Labels: map[string]labels.Set{"a": prod}}, make([]*candorv1alpha1.Finding, 1000)
	for i := range findings {
		findings[i] = &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "a"}}
	}
	g.Expect(testing.AllocsPerRun(5, func() { findings = slices.DeleteFunc(findings, set.Excludes(p)) })).To(BeNumerically("<", 100))
	g.Expect(findings).To(HaveLen(1000))
}

func TestOnlyAClusterSignalPolicyThatSelectsBothJoinsNamespaces(t *testing.T) {
	g := NewWithT(t)
	set := Set{Labels: map[string]labels.Set{"a": {"team": "web"}, "b": {"team": "web"}, "c": {"team": "db"}}}
	g.Expect(set.JoinedTo("a")("b")).To(BeFalse())

	for _, team := range []string{"web", "db"} {
		var p candorv1alpha1.ClusterSignalPolicy
		p.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"team": team}}
		set.Cluster = append(set.Cluster, p)
	}
	g.Expect(set.JoinedTo("a")("b")).To(BeTrue())
	g.Expect(set.JoinedTo("a")("c")).To(BeFalse())
}
