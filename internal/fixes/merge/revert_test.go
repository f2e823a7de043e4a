// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// mergedWithAPI is for a pull request that has also changed the image api.
func mergedWithAPI(u *candorv1alpha1.ImageUpdate) {
	mergedByCandor(time.Hour)(u)
	m := u.Status.PullRequest.AutomaticMerge
	m.Digests = append(m.Digests, digestOf("api", fixed))
}

func inOtherRelease(u *candorv1alpha1.ImageUpdate) { u.Status.Origin.Name = "other" }

func inOtherNamespace(u *candorv1alpha1.ImageUpdate) { u.Namespace = "mail-production" }

func TestOnlyAFailureOfTheOwnMergeNeedsARevert(t *testing.T) {
	merged, crashed := mergedByCandor(time.Hour), deployed(time.Hour, crashes)
	failsAsBefore := func(r *candorv1alpha1.Rollout) {
		r.State, r.Cause = candorv1alpha1.RolloutBlocked, candorv1alpha1.FailureCrash
	}
	hasOtherChart := func(r *candorv1alpha1.Rollout) { r.ChartVersion = "2.0.2" }

	for want, cases := range map[bool]map[string]change{
		true: {
			"the version crashes":                 own(merged, crashed),
			"the workload is down without a node": own(merged, deployed(time.Hour, findsNoNode, isDown)),
			"the deployer has undone the version": own(merged, deployed(time.Hour, crashes, ends)),
			"another image of the release fails":  all(own(mergedWithAPI), neighbor(crashed)),
		},
		false: {
			"a user has merged":                    own(mergedByUser(time.Hour), crashed),
			"the server has not shown the merge":   own(requested, crashed),
			"the workload has recovered":           own(merged, deployed(time.Hour, crashes, runs)),
			"the old Pods still serve":             own(merged, deployed(time.Hour, findsNoNode)),
			"the previous version fails too":       own(merged, deployed(time.Hour, failsAsBefore, isDown)),
			"a user has reverted the merge":        own(merged, crashed, reverted),
			"another version fails":                own(merged, deployed(time.Hour, withTag("1.0.2"), crashes)),
			"a later chart has the same image":     own(merged, deployed(time.Hour, hasOtherChart, crashes)),
			"an image outside the merge fails":     all(own(merged), neighbor(crashed)),
			"another release has the same image":   all(own(mergedWithAPI), neighbor(crashed, inOtherRelease)),
			"another namespace has the same image": all(own(mergedWithAPI), neighbor(crashed, inOtherNamespace)),
		},
	} {
		for name, change := range cases {
			t.Run(name, func(t *testing.T) {
				f := newFixture(change)
				NewWithT(t).Expect(NeedsRevert(f.Update, f.Others)).To(Equal(want))
			})
		}
	}
}

func TestAFailedImageFindsTheMergeOfItsRelease(t *testing.T) {
	g, crashed := NewWithT(t), deployed(time.Hour, crashes)
	failed, holder := newUpdate(production, "api", crashed), newUpdate(production, "web", mergedWithAPI)

	others := []*candorv1alpha1.ImageUpdate{
		newUpdate(production, "web"),
		newUpdate(production, "web", mergedByCandor(time.Hour)),
		newUpdate(production, "web", mergedWithAPI, inOtherRelease),
		newUpdate(production, "web", mergedWithAPI, inOtherNamespace),
		newUpdate(production, "web", mergedWithAPI, func(u *candorv1alpha1.ImageUpdate) { u.Status.PullRequest.AutomaticMerge.Confirmed = false }),
		newUpdate(production, "web", mergedWithAPI, func(u *candorv1alpha1.ImageUpdate) { u.Status.PullRequest.AutomaticMerge.Version = "1.0.2" }),
	}
	g.Expect(FindHolder(failed, others)).To(BeNil())

	others = append(others, holder)
	g.Expect(FindHolder(failed, others)).To(BeIdenticalTo(holder))
	g.Expect(FindHolder(newUpdate(production, "api", deployed(time.Hour, runs)), others)).To(BeNil())
	g.Expect(FindHolder(newUpdate(production, "api", mergedByCandor(time.Hour), crashed), others)).To(BeNil(), "it has the merge itself")
}
