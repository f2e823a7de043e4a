// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestOneOfTwoUpdatesKeepsItsTurnForTheLastLook(t *testing.T) {
	confirming := planned(candorv1alpha1.MergeConfirming)
	for _, c := range []struct {
		namespace, image string
		want             candorv1alpha1.MergeReason
	}{
		{production, "api", candorv1alpha1.MergePrevious},
		{production, "worker", candorv1alpha1.MergeDue},
		{"mail-production", "web", candorv1alpha1.MergeCanary},
		{"video-production", "web", candorv1alpha1.MergeDue},
	} {
		f := newFixture(own(confirming), other(c.namespace, c.image, confirming))
		NewWithT(t).Expect(Decide(f.Facts).Reason).To(Equal(c.want), "%v", c)
	}

	f := newFixture(other(production, "worker", confirming))
	NewWithT(t).Expect(Decide(f.Facts).Reason).To(Equal(candorv1alpha1.MergePrevious), "the order of the names only breaks a tie")
}

func TestOnlyAChangeThatCanEndAWaitWakesTheWaitingUpdates(t *testing.T) {
	g := NewWithT(t)
	web := func(events ...event) *candorv1alpha1.ImageUpdate { return newUpdate(production, "web", events...) }
	merged, confirming := mergedByCandor(time.Hour), web(planned(candorv1alpha1.MergeConfirming))

	g.Expect(MayEndWait(web(merged), web(merged, deployed(time.Minute, runs)), tuesday)).To(BeTrue())
	g.Expect(MayEndWait(confirming, web(planned(candorv1alpha1.MergeNotReady)), tuesday)).To(BeTrue())
	g.Expect(MayEndWait(confirming, confirming, tuesday)).To(BeFalse())
	g.Expect(MayEndWait(web(), web(opened), tuesday)).To(BeFalse())

	for _, reason := range []candorv1alpha1.MergeReason{
		candorv1alpha1.MergePaused, candorv1alpha1.MergePrevious, candorv1alpha1.MergeCanary, candorv1alpha1.MergeNotDeployed,
	} {
		g.Expect(AwaitsOthers(web(planned(reason)))).To(BeTrue(), string(reason))
	}
	g.Expect(AwaitsOthers(confirming)).To(BeFalse())
	g.Expect(AwaitsOthers(web())).To(BeFalse())
}

func TestStagingIsReadOnlyForTheLastLook(t *testing.T) {
	g, u := NewWithT(t), newFixture(own(planned(candorv1alpha1.MergeConfirming))).Update
	g.Expect(NeedsConfirmation(u, tuesday)).To(BeFalse())
	g.Expect(NeedsConfirmation(u, tuesday.Add(ConfirmationLifetime))).To(BeTrue())
	g.Expect(NeedsConfirmation(newUpdate(production, "web", planned(candorv1alpha1.MergeConfirming)), tuesday)).To(BeTrue())
	g.Expect(NeedsConfirmation(newUpdate(production, "web", planned(candorv1alpha1.MergeCanary)), tuesday)).To(BeFalse())
}

func TestOnlyASignalPolicyMergesWithoutASelector(t *testing.T) {
	g, optedIn := NewWithT(t), labels.Set{"merge": "true"}
	fixes := &imageupdate.Settings{Merge: &candorv1alpha1.MergePolicy{}}
	g.Expect(SettingsFor(fixes, "", optedIn)).To(BeNil(), "merge requires after")

	fixes.After = &candorv1alpha1.Staging{Clusters: []string{"dev"}}
	g.Expect(SettingsFor(fixes, "live", nil)).To(Equal(&Settings{Policy: fixes.Merge, IsSelected: true, MinimumAge: 3 * day, Cluster: "live"}))
	g.Expect(SettingsFor(fixes, "dev", nil)).To(Equal(&Settings{Policy: fixes.Merge, IsSelected: true, IsStaging: true, MinimumAge: 3 * day, Cluster: "dev"}))

	fixes.Cluster, fixes.ClusterPolicy = &candorv1alpha1.ClusterFixes{}, "all"
	g.Expect(Selects(fixes, optedIn)).To(BeFalse())

	fixes.Merge.NamespaceSelector = &metav1.LabelSelector{MatchLabels: optedIn}
	g.Expect(Selects(fixes, optedIn)).To(BeTrue())
	g.Expect(Selects(fixes, nil)).To(BeFalse())

	fixes.Merge.NamespaceSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "merge", Operator: "Is"}}
	g.Expect(Selects(fixes, optedIn)).To(BeFalse())
}

func TestTheServerIsQuotedOnlyIfItDecidesThePlan(t *testing.T) {
	for reason, want := range map[candorv1alpha1.MergeReason]string{
		candorv1alpha1.MergeRefused: "quote", candorv1alpha1.MergeRules: "quote", candorv1alpha1.MergeServer: "quote", candorv1alpha1.MergeNoProbe: "",
	} {
		record := newUpdate(production, "web", planned(reason)).Status.PullRequest
		record.Checks.HoldMessage = "quote"
		NewWithT(t).Expect(ExplainHold(record)).To(Equal(want))
	}
}

func TestAnUnknownReasonStillHasAClause(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Explain(new(waitsFor("New")))).To(Equal("later"))
	g.Expect(Explain(new(handsOver("New")))).To(ContainSubstring("status.pullRequest.mergePlan"))
}
