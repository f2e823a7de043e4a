// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestHowATeamAndTheClusterRateUnratedEntries(t *testing.T) {
	for _, test := range []struct{ team, cluster, want string }{
		{"unknownSeverity: HIGH", "", "min=HIGH&unknown=HIGH"},
		{"unknownSeverity: LOW", "", "min=HIGH"},
		{"unknownSeverity: LOW", "providers: [falco]", "min=HIGH&unknown=LOW"},
		{"", "minSeverity: CRITICAL", "min=HIGH&unratedExploit=CRITICAL"},
		{"minSeverity: CRITICAL", "minSeverity: CRITICAL", "min=CRITICAL"},
	} {
		cluster := parsePolicy(t, test.cluster)
		cluster.Kind = clusterKind

		filter, _ := FilterFor([]candorv1alpha1.SignalPolicy{parsePolicy(t, test.team), cluster}, "trivy")
		NewWithT(t).Expect(&filter).To(Equal(ParseSelection(test.want)), "%+v", test)
	}
}

func TestAClusterPolicyIgnoresSuppressionsOnlyWhereItApplies(t *testing.T) {
	prod := labels.Set{"tier": "prod"}

	for name, test := range map[string]struct {
		namespace string
		ignores   bool
		deleted   *metav1.Time
		want      []string
	}{
		"a selected namespace":           {"shop", true, nil, []string{"trivy", "webhook"}},
		"another namespace":              {"sandbox", true, nil, nil},
		"the default":                    {"shop", false, nil, nil},
		"a policy that is being deleted": {"shop", true, new(metav1.Unix(1, 0)), nil},
	} {
		p := builder.ClusterPolicy("platform", []string{"webhook", "misspelled", "trivy"})
		p.DeletionTimestamp = test.deleted
		p.Spec.IgnoreSuppressions = test.ignores
		p.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: prod}
		set := Set{Cluster: []candorv1alpha1.ClusterSignalPolicy{*p}, Labels: map[string]labels.Set{"shop": prod, "sandbox": nil}}

		g := NewWithT(t)
		g.Expect(set.NeedsLabels()).To(BeTrue())
		g.Expect(set.IgnoredProviders(test.namespace)).To(Equal(test.want), name)
	}
}

func TestAFindingNamesTheClusterPoliciesThatSelectItsProvider(t *testing.T) {
	g := NewWithT(t)
	policies := []candorv1alpha1.SignalPolicy{
		newPolicy(withDefaults, "trivy", "trivy/rbac"),
		FromCluster(builder.ClusterPolicy("roles", []string{"trivy/rbac"})),
		FromCluster(builder.ClusterPolicy("all-roles", []string{"trivy/rbac"}, func(s *clusterSpec) { s.ClusterResources = true })),
	}

	for provider, want := range map[string][]string{"trivy": nil, "trivy/rbac": {"all-roles", "roles"}, "trivy/cluster-rbac": {"all-roles"}} {
		g.Expect(ClusterNames(policies, provider)).To(Equal(want), provider)
	}
	g.Expect(Describe(&policies[0])).To(Equal("SignalPolicy team-a/default"))
	g.Expect(Describe(&policies[1])).To(Equal("ClusterSignalPolicy roles"))
}

func TestARoleIsBuiltInOnlyInTheNamespacesOfKubernetes(t *testing.T) {
	for namespace, want := range map[string]bool{"kube-system": true, "kube-public": true, "shop": false} {
		id := findings.Identity{Namespace: namespace, Kind: "Role", Name: "system:signer"}
		NewWithT(t).Expect(IsBuiltInRole(id)).To(Equal(want), namespace)
	}
}
