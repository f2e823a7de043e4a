// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestANamespacesOwnSettingsWin(t *testing.T) {
	own := func(namespace, name string, fixes *candorv1alpha1.Fixes) candorv1alpha1.SignalPolicy {
		return candorv1alpha1.SignalPolicy{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
			Spec:       candorv1alpha1.SignalPolicySpec{Providers: []string{"trivy"}, Fixes: fixes},
		}
	}
	shared := func(name, provider string, mode candorv1alpha1.FixMode, selector map[string]string) candorv1alpha1.ClusterSignalPolicy {
		return candorv1alpha1.ClusterSignalPolicy{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: candorv1alpha1.ClusterSignalPolicySpec{
			Providers: []string{provider}, Fixes: &candorv1alpha1.ClusterFixes{Mode: mode}, NamespaceSelector: &metav1.LabelSelector{MatchLabels: selector},
		}}
	}
	gitOps := labels.Set{"gitops": "true"}
	policies := policy.Set{
		Namespaced: []candorv1alpha1.SignalPolicy{
			own("suggests", "b", &candorv1alpha1.Fixes{Mode: "Suggest"}), own("suggests", "a", &candorv1alpha1.Fixes{Mode: "Disabled"}),
			own("declines", "a", &candorv1alpha1.Fixes{Mode: "Disabled"}), own("filters", "a", nil),
		},
		Cluster: []candorv1alpha1.ClusterSignalPolicy{
			shared("second", "trivy", "Suggest", nil), shared("first", "trivy", "Suggest", nil),
			shared("with-git", "trivy", "PullRequest", gitOps), shared("checks", "trivy/config", "PullRequest", nil),
			shared("central", "rhacs", "PullRequest", nil),
		},
		Labels: map[string]labels.Set{"suggests": gitOps, "declines": gitOps, "filters": gitOps, "other": nil},
	}
	for namespace, want := range map[string]string{
		"suggests": "SignalPolicy b in suggests", "filters": "ClusterSignalPolicy with-git in admin", "other": "ClusterSignalPolicy first in admin",
		"declines": "", "unknown": "",
	} {
		var got string
		if settings := SettingsFor(policies, namespace, "admin"); settings != nil {
			got = settings.Describe() + " in " + settings.Namespace
		}
		NewWithT(t).Expect(got).To(Equal(want), namespace)
	}
}

func TestATeamsPolicyAppliesUntilItIsDeleted(t *testing.T) {
	const (
		fixes     = "spec: {providers: [trivy], fixes: {mode: Suggest}}, "
		deleted   = "[{" + fixes + "metadata: {deletionTimestamp: '2027-01-01T00:00:00Z'}}]"
		unscanned = "Namespaced: [{" + fixes + "status: {reports: [{provider: trivy, state: None}]}}], "
	)
	checkExamples(t, fromYAML[policy.Set], func(policies policy.Set) *Settings {
		for i := range policies.Namespaced {
			policies.Namespaced[i].Namespace = "a"
		}
		return SettingsFor(policies, "a", "system")
	}, []example{
		{HaveField("Namespace", "a"), unscanned},
		{HaveField("Namespace", "a"), unscanned + "Cluster: [{" + fixes + "status: {reports: [{provider: trivy, state: Current}]}}]"},
		{HaveField("Namespace", "system"), "Namespaced: " + deleted + ", Cluster: [{" + fixes + "}]"},
		{BeNil(), "Cluster: " + deleted},
	})
}
