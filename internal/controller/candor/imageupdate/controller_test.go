// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnObsoleteImageUpdateOutlastsItsRetentionWhileItObjects(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
	start := metav1.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db"}}
	u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionReady, Reason: candorv1alpha1.ReasonObsolete, LastTransitionTime: start}}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		State:     candorv1alpha1.PullRequestMerged,
		Judgments: []candorv1alpha1.PullRequestJudgment{{URL: "https://git.test/1", Objection: candorv1alpha1.ObjectionRejected}},
	}

	r := &Reconciler{}
	r.Client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(u).Build()
	r.Clock = clocktesting.NewFakeClock(start.Add(30 * obsoleteRetention))
	r.assemble(nil)
	g.Expect(r.scans.slots.restore(t.Context())).To(Succeed())

	g.Expect(r.retire(t.Context(), u, nil)).To(HaveField("Gone", false))
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(u), u)).To(Succeed())

	t.Log("and is deleted once the pull request has ended")
	u.Status.PullRequest.Judgments = nil
	g.Expect(r.retire(t.Context(), u, nil)).To(HaveField("Gone", true))
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(u), u)).To(Satisfy(apierrors.IsNotFound))
}
