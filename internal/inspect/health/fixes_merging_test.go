// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheCheckNamesWhatPreventsEveryMerge(t *testing.T) {
	const working = `{after: {clusters: [qa]}, rules: {minimumAgeHours: 72}, merge: {namespaceSelector: {matchLabels: {merge: "true"}}}}`
	type change = func(fixture)
	set := func(fixes string) change {
		return func(f fixture) {
			NewWithT(t).Expect(yaml.Unmarshal([]byte(fixes), f.platform.Spec.Fixes)).To(Succeed())
		}
	}
	hold := func(state candorv1alpha1.PullRequestState, hold candorv1alpha1.MergeHold) change {
		return func(f fixture) {
			f.Updates.Items[0].Status.PullRequest = &candorv1alpha1.PullRequestStatus{
				State: state, MergePlan: &candorv1alpha1.MergePlan{Reason: candorv1alpha1.MergeRefused},
				Checks: &candorv1alpha1.PullRequestChecks{Hold: hold, HoldMessage: "The server's reason."},
			}
		}
	}
	moveToTeam := func(namespace string) change {
		return func(f fixture) {
			p, fixes := addItem(&f.Policies), f.platform.Spec.Fixes
			p.Namespace, p.Spec.Providers, p.Status.Conditions = namespace, []string{"trivy"}, f.platform.Status.Conditions
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: fixes.Mode, After: fixes.After, Rules: fixes.Rules, Merge: fixes.Merge}
			f.platform.Spec.Fixes = nil
		}
	}
	governOthers := func(f fixture) {
		f.platform.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"merge": "false"}}
	}
	audit := func(f fixture) { f.operating.Spec.Mode = candorv1alpha1.ModeAudit }
	forbidNamespaces := func(f fixture) { f.Namespaces = Listing[Resource]{Gap: "You may not list namespaces."} }
	const open = candorv1alpha1.PullRequestOpen

	for name, test := range map[string]struct {
		change  change
		status  Status
		message string
	}{
		"a working setup":            {set("{}"), OK, ""},
		"no merges and no age":       {set("{merge: null, rules: null}"), OK, ""},
		"a misspelled label":         {set("merge: {namespaceSelector: {matchLabels: {merge: always}}}"), Warning, "(merge=always) matches none"},
		"another policy's namespace": {governOthers, Warning, "matches none"},
		"a selected team":            {moveToTeam("shop"), OK, ""},
		"another team":               {moveToTeam("bank"), Warning, "matches none"},
		"unreadable namespaces":      {forbidNamespaces, Unknown, "may not list namespaces"},
		"an invalid selector":        {set("merge: {namespaceSelector: {matchExpressions: [{key: a, operator: Is}]}}"), Failed, "is invalid"},
		"an invalid schedule":        {set("merge: {schedule: daily}"), Failed, `spec.fixes.merge.schedule: "daily"`},
		"one minute a day":           {set("merge: {schedule: 0 9 * * *}"), Warning, "only one minute at a time"},
		"an invalid time zone":       {set("merge: {timeZone: Berlin}"), Failed, `spec.fixes.merge.timeZone: "Berlin"`},
		"the mode Suggest":           {set("mode: Suggest"), Warning, "Set spec.fixes.mode to PullRequest"},
		"disabled fixes":             {set("mode: Disabled"), Warning, "Set spec.fixes.mode to PullRequest"},
		"Audit mode":                 {audit, Warning, "Audit, so Candor merges nothing"},
		"no rules":                   {set("rules: null"), OK, ""},
		"no minimum age":             {set("rules: {minimumAgeHours: 0}"), Warning, "minimumAgeHours"},
		"a token that may not merge": {hold(open, candorv1alpha1.HoldPermission), Warning, "The server's reason."},
		"a merge queue":              {hold(open, candorv1alpha1.HoldQueue), Warning, "The server's reason."},
		"a refusal":                  {hold(open, candorv1alpha1.HoldRefused), Warning, "The server's reason."},
		"a required review":          {hold(open, candorv1alpha1.HoldApproval), OK, ""},
		"a merged pull request":      {hold(candorv1alpha1.PullRequestMerged, candorv1alpha1.HoldQueue), OK, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			addItem(&f.Namespaces).ObjectMeta = metav1.ObjectMeta{Name: "shop", Labels: map[string]string{"merge": "true"}}
			addItem(&f.Namespaces).ObjectMeta = metav1.ObjectMeta{Name: "bank", Labels: map[string]string{"merge": "false"}}
			set(working)(f)
			g.Expect(f.NeedsNamespaces()).To(BeTrue())
			test.change(f)

			check := runRule(f.Cluster, "Git", checkGit)
			g.Expect(check.Status).To(Equal(test.status), "%v", check.Details)
			g.Expect(check.Details).To(ContainElement(HaveField("Message", ContainSubstring(test.message))))
		})
	}
}
