// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// backlog holds proposals that wait behind a more urgent image. It lists them without decoding, as the manager's cache does.
type backlog struct {
	client.Client
	fixture *fixture
	updates candorv1alpha1.ImageUpdateList
	lists   int
}

func newBacklog(t testing.TB, proposals int) *backlog {
	f := newFixture(t)
	web := f.addUpdate("shop", "web")
	f.editStatus(web, func() { web.Status.Proposal.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: "CRITICAL"} })
	db := f.addUpdate("shop", "db")
	f.expect(db, 0, "PullRequestLimitReached")
	for i := range proposals - 1 {
		u := f.addUpdate("shop", fmt.Sprint("db-", i))
		f.edit(u, func() { u.Spec = db.Spec })
		f.editStatus(u, func() { u.Status = db.Status })
	}
	b := &backlog{Client: f.Client, fixture: f}
	f.Expect(f.List(f.ctx, &b.updates)).To(Succeed())
	f.running = f.newReconciler()
	f.running.Client = b
	return b
}

func (b *backlog) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	updates, isUpdates := list.(*candorv1alpha1.ImageUpdateList)
	if !isUpdates {
		return b.Client.List(ctx, list, options...)
	}
	b.lists++
	updates.Items = append(updates.Items, b.updates.Items...)
	return nil
}

// recheck lets each waiting proposal check its position.
func (b *backlog) recheck() {
	f := b.fixture
	f.clock.Step(queueRecheck)
	for i := range b.updates.Items {
		if u := &b.updates.Items[i]; u.Status.PullRequest != nil {
			request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(u)}
			f.Expect(f.running.Reconcile(f.ctx, request)).To(Equal(ctrl.Result{RequeueAfter: queueRecheck}))
		}
	}
}

func TestWaitingProposalsReadTheQueueOnce(t *testing.T) {
	b := newBacklog(t, 10)
	for round := range 3 {
		b.recheck()
		b.fixture.Expect(b.lists).To(Equal(round + 1))
	}
	b.fixture.clock.Step(poll)
	b.recheck()
	b.fixture.Expect(b.lists).To(Equal(4), "also if their checks are due")
}

func TestAWaitingProposalNoticesThatTheQueueHasChanged(t *testing.T) {
	b := newBacklog(t, 1)
	b.recheck()
	b.updates.Items = b.updates.Items[:1]
	b.fixture.expect(b.updates.Items[0].DeepCopy(), queueRecheck, "PullRequestOpen")
}

func BenchmarkWaitingProposals(b *testing.B) {
	for _, proposals := range []int{100, 1000} {
		b.Run(fmt.Sprint(proposals), func(b *testing.B) {
			waiting := newBacklog(b, proposals)
			for b.Loop() {
				waiting.recheck()
			}
		})
	}
}
