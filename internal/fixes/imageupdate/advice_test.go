// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAdviceNamesTheOwner(t *testing.T) {
	operator := func(s *Subscription) Owner {
		return Owner{Namespace: "operators", Name: "till.v1", IsOLM: true, Subscription: s}
	}
	for _, c := range []struct {
		owner   Owner
		action  candorv1alpha1.AdviceAction
		pattern string
	}{
		{Owner{Kind: "Grafana", Name: "main"}, candorv1alpha1.AdviceChangeResource, "Grafana main.*operator's default"},
		{operator(nil), candorv1alpha1.AdviceUpdateOperator, "Subscription.*OLM.*till.v1"},
		{operator(&Subscription{Name: "till"}), candorv1alpha1.AdviceUpdateOperator, "status.*till from the default channel"},
		{operator(&Subscription{Name: "till", Channel: "fast", IsLatest: true}), candorv1alpha1.AdviceUpdateOperator, "fast, which has no newer"},
		{
			operator(&Subscription{Name: "till", InstallPlan: "install-x", Installs: []string{"till.v2", "other.v7"}}),
			candorv1alpha1.AdviceApproveInstallPlan, "till.v2 and other.v7.*kubectl -n operators patch installplan install-x ",
		},
	} {
		NewWithT(t).Expect(*AdviseOwner(c.owner)).To(And(HaveField("Action", c.action), HaveField("Message", MatchRegexp(c.pattern))))
	}
}

func TestIgnoreMatchesWholeNames(t *testing.T) {
	g := NewWithT(t)
	ignoring := func(entry string) *Settings {
		return &Settings{Rules: &candorv1alpha1.FixRules{Ignore: []string{entry}}}
	}
	postgres := candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/postgres"}
	web := candorv1alpha1.Artifact{Registry: "ghcr.io", Repository: "shop/team/web"}
	for entry, want := range map[string][2]bool{
		"postgres": {true, false}, "docker.io/postgres": {true, false}, "docker.io/library/*": {true, false}, "post": {}, "web": {},
		"ghcr.io/shop/*": {}, "ghcr.io/shop/**": {false, true}, "ghcr.io/shop/team/web": {false, true}, "ghcr.io/postgres": {},
		"shop/team/web": {false, true}, "shop/**": {false, true}, "team/web": {},
	} {
		g.Expect([2]bool{ignoring(entry).IgnoresImage(postgres), ignoring(entry).IgnoresImage(web)}).To(Equal(want), entry)
	}
	u := &candorv1alpha1.ImageUpdate{}
	u.Status.Candidates = []candorv1alpha1.Candidate{{Chart: &candorv1alpha1.ChartUpdate{Name: "store", Images: []candorv1alpha1.ImageChange{{From: postgres}}}}}
	g.Expect(ignoring("store").IgnoredInRelease(u)).To(ContainSubstring("chart store"))
	g.Expect(ignoring("postgres").IgnoredInRelease(u)).To(ContainSubstring("postgres"))
	g.Expect(ignoring("other").IgnoredInRelease(u)).To(BeEmpty())
	g.Expect((&Settings{}).IgnoredInRelease(u)).To(BeEmpty())
}

func TestTheAdviceNamesWhoChoosesTheImage(t *testing.T) {
	for _, test := range []struct {
		owner   Owner
		keyword string
	}{
		{Owner{IsProvider: true}, "add-on"},
		{Owner{IsInjector: true}, "injects"},
		{Owner{IsOLM: true, Kind: KindClusterExtension}, "spec.source.catalog"},
		{Owner{IsOLM: true, Subscription: &Subscription{InstallPlan: "plan"}}, "approve"},
		{Owner{IsOLM: true, Name: "unversioned", Subscription: &Subscription{IsLatest: true, Channels: []Channel{{Head: "next", Version: "2.0.0"}}}}, "Choose a newer channel"},
		{Owner{IsOLM: true, Name: "head", Subscription: &Subscription{Channels: []Channel{{Head: "head", Version: "2.0.0"}}}}, "no stable channel"},
	} {
		g := NewWithT(t)
		u := updateWith("")
		u.Status.Advice = AdviseOwner(test.owner)
		g.Expect(u.Status.Advice.Message).To(ContainSubstring(test.keyword))
		g.Expect(IsAddOn(u)).To(Equal(test.owner.IsProvider))
		g.Expect(IsManagedByOLM(u)).To(Equal(test.owner.IsOLM))
		g.Expect(u.Status.Advice.Needs).To(BeEmpty())
	}
}

func TestOnlyAConfirmedOriginIsADeployer(t *testing.T) {
	checkStatuses(t, HasDeployer, []example{{false, ""}, {false, "origin: {message: denied}"}, {true, "origin: {kind: Application}"}})
}

func TestOnlyASingleCronJobCanStandInForAnInjectedImage(t *testing.T) {
	for containers, want := range map[string]bool{"{kind: CronJob}": true, "{kind: Deployment}": false, "{kind: CronJob}, {}": false} {
		NewWithT(t).Expect(MayBeStandIn(new(fromYAML[candorv1alpha1.ImageUpdate]("spec: {containers: ["+containers+"]}")))).To(Equal(want), containers)
	}
}

func TestOnlyAMinorTagOfAControllerNeedsTheWholeInstallation(t *testing.T) {
	checkStatuses(t, AdviseInstallation, []example{
		{HaveField("Action", candorv1alpha1.AdviceUpdateInstallation), hasCRDs + "proposal: {tag: 1.1.0}"},
		{BeNil(), hasCRDs + "proposal: {tag: 1.0.1}"},
		{BeNil(), hasCRDs + "proposal: {tag: 1.0.0}"},
		{BeNil(), hasCRDs + "proposal: {tag: 1.1.0}, candidates: [{chart: {}}]"},
	})
}

func TestOnlyTheScannedReleaseThatTheAdviceNamesIsAdvised(t *testing.T) {
	const later = "advice: {digest: a}, candidates: [{tag: 2.0.0, beyondScope: true, "
	checkStatuses(t, Advised, []example{
		{haveTag("2.0.0"), later + "digest: a, verdict: Better}]"},
		{BeNil(), later + "digest: b, verdict: Better}]"},
		{BeNil(), later + "digest: a}]"},
	})
}
