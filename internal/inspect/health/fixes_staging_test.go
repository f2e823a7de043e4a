// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheCheckNamesAStagingThatCannotWork(t *testing.T) {
	const (
		byLabel   = "namespaceSelector: {matchLabels: {environment: staging}}"
		byCluster = "clusters: [eu/staging]"
		works     = "Candor is set up"
	)
	type change = func(fixture)
	selectOnlyProduction := func(f fixture) {
		f.platform.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"environment": "production"}}
	}
	addJoiningPolicy := func(f fixture) { addItem(&f.ClusterPolicies).Name = "all" }
	moveToTeam := func(namespace string) change {
		return func(f fixture) {
			p := addItem(&f.Policies)
			p.Namespace = namespace
			p.Spec.Providers = []string{"trivy"}
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: f.platform.Spec.Fixes.Mode, After: f.platform.Spec.Fixes.After}
			p.Status.Conditions = f.platform.Status.Conditions
			f.platform.Spec.Fixes = nil
		}
	}
	setMode := func(mode candorv1alpha1.FixMode) change { return func(f fixture) { f.platform.Spec.Fixes.Mode = mode } }
	waitFor := func(clusterPolicy string) change {
		return func(f fixture) {
			f.Updates.Items[0].Spec.ClusterPolicy = clusterPolicy
			f.Updates.Items[0].Status.State = candorv1alpha1.UpdateStagingFirst
		}
	}
	wait := waitFor("platform")
	addOutcome := func(isOwn bool) change {
		return func(f fixture) {
			record := &candorv1alpha1.PullRequestStatus{OtherOutcomes: []candorv1alpha1.ClusterOutcome{{Cluster: "eu-staging"}}}
			if isOwn {
				record = &candorv1alpha1.PullRequestStatus{Outcomes: []candorv1alpha1.OwnOutcome{{Cluster: "eu-staging"}}}
			}
			addItem(&f.Updates).Status.PullRequest = record
		}
	}
	nameCluster := func(f fixture) {
		*addItem(&f.Settings) = corev1.ConfigMap{Data: map[string]string{"CANDOR_CLUSTER_NAME": "eu/staging\n"}}
	}
	forbidNamespaces := func(f fixture) { f.Namespaces = Listing[Resource]{Gap: "You may not list namespaces."} }
	forbidClusterPolicies := func(f fixture) {
		f.ClusterPolicies = Listing[candorv1alpha1.ClusterSignalPolicy]{Gap: "You may not list"}
	}

	for name, test := range map[string]struct {
		after   string
		changes []change
		status  Status
		message string
	}{
		"a matching selector":      {byLabel, nil, OK, works},
		"a misspelled label":       {"namespaceSelector: {matchLabels: {env: staging}}", nil, Warning, "(env=staging) matches no namespace"},
		"an invalid selector":      {"namespaceSelector: {matchExpressions: [{key: a, operator: Is}]}", nil, Warning, `"Is" is not a valid`},
		"an empty selector":        {"namespaceSelector: {}", nil, Warning, "no update waits"},
		"a disabled policy":        {"namespaceSelector: {}", []change{setMode(candorv1alpha1.FixModeDisabled)}, Unused, "No policy"},
		"staging is not selected":  {byLabel, []change{selectOnlyProduction}, Warning, "Namespace shop-production has no staging"},
		"another policy joins":     {byLabel, []change{selectOnlyProduction, addJoiningPolicy}, OK, works},
		"a team that is joined":    {byLabel, []change{moveToTeam("shop-production")}, OK, works},
		"a team that is not":       {byLabel, []change{selectOnlyProduction, moveToTeam("shop-production")}, Warning, "such as shop-staging"},
		"a team that is staging":   {byLabel, []change{selectOnlyProduction, moveToTeam("shop-staging")}, OK, works},
		"unreadable namespaces":    {byLabel, []change{forbidNamespaces}, Unknown, "may not list namespaces"},
		"unreadable policies":      {byLabel, []change{moveToTeam("shop-production"), forbidClusterPolicies}, Unknown, "may not list"},
		"a silent cluster":         {byCluster, nil, OK, "no rollout result from cluster eu/staging"},
		"a wait for that cluster":  {byCluster, []change{wait}, Warning, "no rollout result from cluster eu/staging"},
		"a wait in another policy": {byCluster, []change{waitFor("other")}, OK, "no update waits"},
		"a cluster with outcomes":  {byCluster, []change{wait, addOutcome(false)}, OK, works},
		"one of two is silent":     {"clusters: [eu/staging, qa]", []change{wait, addOutcome(false)}, Warning, "from cluster qa,"},
		"an outcome of its own":    {"clusters: [eu/staging, qa]", []change{addOutcome(true)}, OK, works},
		"the manager's own name":   {byCluster, []change{nameCluster}, OK, works},
		"clusters without Git":     {byCluster, []change{wait, setMode(candorv1alpha1.FixModeSuggest)}, Warning, "mode Suggest"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			f.platform.Name = "platform"
			for _, environment := range []string{"production", "staging"} {
				addItem(&f.Namespaces).ObjectMeta = metav1.ObjectMeta{Name: "shop-" + environment, Labels: map[string]string{"environment": environment}}
			}
			g.Expect(yaml.UnmarshalStrict([]byte(test.after), &f.platform.Spec.Fixes.After)).To(Succeed())
			for _, apply := range test.changes {
				apply(f)
			}

			g.Expect(runRule(f.Cluster, "Image updates", checkImageUpdates).Details).To(ConsistOf(
				And(HaveField("Status", test.status), HaveField("Message", ContainSubstring(test.message)))))
		})
	}
}
