// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestProposalsThatMustWaitShareTheirRequests(t *testing.T) {
	f := newFixture(t)
	f.running = f.newReconciler()
	f.storeAttempts(1, 0)
	var updates []*candorv1alpha1.ImageUpdate
	for i := range 3 {
		updates = append(updates, f.addImage("shop", fmt.Sprint("app", i)))
	}

	f.expect(updates[0], 0, "PullRequestLimitReached")
	requests := f.git.Requests()
	for _, u := range updates[1:] {
		f.expect(u, 0, "PullRequestLimitReached")
		f.Expect(u.Status.PullRequest.Diff).NotTo(BeEmpty())
	}
	f.Expect(f.git.Requests()).To(Equal(requests))
}

func TestWaitingForAPlaceCostsNoWrite(t *testing.T) {
	f := newFixture(t)
	f.setBudget(3, 0)
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.MaxOpenPullRequests = 1 })
	web := f.addUpdate("shop", "web")
	f.expect(web, 0, "PullRequestOpen")
	db := f.addUpdate("shop", "db")
	f.expect(db, 0, "PullRequestLimitReached")

	version := db.ResourceVersion
	for range 8 {
		f.expect(db, poll, "PullRequestLimitReached")
	}
	f.Expect(db.ResourceVersion).To(Equal(version))

	f.git.Merge(1)
	f.expect(web, poll, "PullRequestMerged")
	f.expect(db, poll, "PullRequestOpen")
}
