// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/slow"
)

const day = 24 * time.Hour

// addImage creates a file and an ImageUpdate for an image.
func (f *fixture) addImage(namespace, image string) *candorv1alpha1.ImageUpdate {
	f.git.Commit("main", map[string]string{image + ".yaml": deployment(image, image+":1.0.0")})
	return f.addUpdate(namespace, image)
}

// storeAttempts stores attempts of the namespace shop that expire in 60 years.
func (f *fixture) storeAttempts(count int, age time.Duration) {
	f.attempts()
	for i := range count {
		f.operating.Status.PullRequestAttempts = append(f.operating.Status.PullRequestAttempts, candorv1alpha1.PullRequestAttempt{
			Namespace: "shop", ID: fmt.Sprint(i), Time: metav1.NewTime(f.clock.Now().Add(-age)), ExpiryTime: metav1.NewTime(f.clock.Now().AddDate(60, 0, 0)),
		})
	}
	f.Expect(f.Status().Update(f.ctx, f.operating)).To(Succeed())
}

func (f *fixture) setBudget(limit, windowSeconds int32) {
	f.edit(f.policy, func() {
		f.policy.Spec.PullRequestBudget = &candorv1alpha1.PullRequestBudget{MaxPullRequests: limit, WindowSeconds: windowSeconds}
	})
}

func TestANamespaceGetsHalfOfTheClustersPullRequests(t *testing.T) {
	slow.Scenario(t)
	f := newFixture(t)
	f.setBudget(50, 60)
	for _, image := range []string{"cart", "search", "mail"} {
		f.expect(f.addImage("shop", image), time.Hour, "PullRequestOpen")
	}
	waiting := f.addImage("shop", "ads")
	f.Expect(f.expect(waiting, 0, "PullRequestLimitReached")).To(And(ContainSubstring("half"), ContainSubstring("until 2026-03-02T13:00")))
	f.addNamespace("other")
	f.expect(f.addImage("other", "ledger"), 0, "PullRequestOpen")
	f.expect(waiting, 22*time.Hour, "PullRequestOpen")
}

func TestANamespacesWindowIsAtMost31Days(t *testing.T) {
	slow.Scenario(t)
	f := newFixture(t)
	f.setBudget(1, math.MaxInt32)
	f.expect(f.addUpdate("shop", "web"), 0, "PullRequestOpen")
	f.Expect(f.attempts()).To(ConsistOf(HaveField("ExpiryTime.Time", BeTemporally("==", f.clock.Now().Add(31*day)))))
	db := f.addUpdate("shop", "db")
	f.expect(db, 30*day, "PullRequestLimitReached")
	f.expect(db, day, "PullRequestOpen")
}

func TestTheAdministratorsWindowCanBeLonger(t *testing.T) {
	f := newFixture(t)
	f.edit(f.operating, func() {
		f.operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 1, WindowSeconds: 90 * 86400}
	})
	f.expect(f.addUpdate("shop", "web"), 0, "PullRequestOpen")
	db := f.addUpdate("shop", "db")
	f.expect(db, 89*day, "PullRequestLimitReached")
	f.expect(db, day, "PullRequestOpen")
}

func TestTheStoredAttemptsOfOneNamespaceBlockNoOther(t *testing.T) {
	f := newFixture(t)
	f.setBudget(5000, math.MaxInt32)
	f.storeAttempts(1000, 2*day)
	web := f.addUpdate("shop", "web")
	f.expect(web, 0, "PullRequestLimitReached")
	f.addNamespace("other")
	f.expect(f.addUpdate("other", "db"), 0, "PullRequestOpen")
	f.expect(web, 29*day, "PullRequestOpen")
	f.Expect(f.attempts()).To(HaveLen(1))
}

func TestAttemptsInTheFutureCountFromNow(t *testing.T) {
	f := newFixture(t)
	f.storeAttempts(5, -400*day)
	f.addNamespace("other")
	db := f.addUpdate("other", "db")
	f.expect(db, 0, "PullRequestLimitReached")
	f.expect(db, day, "PullRequestOpen")
}

func TestACheckThatIsStoredFarInTheFutureIsDue(t *testing.T) {
	f := newFixture(t)
	f.storeAttempts(1, 0)
	web := f.addUpdate("shop", "web")
	f.expect(web, 0, "PullRequestLimitReached")
	f.editStatus(web, func() { web.Status.PullRequest.NextCheckTime = metav1.NewTime(f.clock.Now().AddDate(60, 0, 0)) })
	f.expect(web, day, "PullRequestOpen")
}

func TestTheMostUrgentProposalOpensFirstAcrossRestarts(t *testing.T) {
	edits := newEdits()
	for seed := range uint64(6) {
		f, random := newCrashFixture(t, edits), rand.New(rand.NewPCG(seed, 0))
		updates := []*candorv1alpha1.ImageUpdate{f.addImage("shop", "search"), f.addUpdate("shop", "web"), f.addUpdate("shop", "db")}
		for i, u := range updates {
			f.editStatus(u, func() { u.Status.Proposal.Urgency = candorv1alpha1.Urgency{Count: int32(9 - i), Severity: "HIGH"} })
		}
		for today, next := range updates {
			for _, i := range random.Perm(len(updates)) {
				f.reconcile(updates[i], 0)
			}
			f.Expect(f.git.PullRequests()).To(HaveLen(today + 1))
			f.Expect(next.Status.PullRequest.IsOpen()).To(BeTrue(), "seed %d, day %d", seed, today)
			f.clock.Step(day)
		}
	}
}

func TestWaitingCostsNoRequestAndNoWrite(t *testing.T) {
	f := newFixture(t)
	web, db := f.addUpdate("shop", "web"), f.addUpdate("shop", "db")
	f.editStatus(web, func() { web.Status.Proposal.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: "CRITICAL"} })
	f.Expect(f.expect(db, 0, "PullRequestLimitReached")).To(ContainSubstring("more urgent"))
	version := db.ResourceVersion
	f.expect(db, queueRecheck, "PullRequestLimitReached")
	f.Expect(db.ResourceVersion).To(Equal(version))
	f.expect(web, 0, "PullRequestOpen")
	reset := f.clock.Now().Add(day)
	f.Expect(f.countCheck(db, "PullRequestLimitReached")).To(BeZero())
	f.Expect(db.Status.PullRequest.Wait.ResetTime.Time).To(BeTemporally("==", reset))
}

func TestAReplacementHasItsBudgetBeforeThePreviousPullRequestCloses(t *testing.T) {
	slow.Scenario(t)
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		f := newCrashFixture(t, edits)
		web := f.openFor(better("1.0.5", 0))
		f.git.Commit("main", withNeighbor("web", "1.0.0", 1))
		f.steps = steps
		f.reconcile(web, day)
		hasCrashed, f.steps = f.steps == 0, -1
		f.reconcile(f.addUpdate("shop", "db"), 0) // a more urgent image competes for the only pull request of the day
		f.expect(web, poll, "PullRequestOpen")
		f.Expect(f.git.PullRequests()[web.Status.PullRequest.Number-1].State).To(Equal("open"))
		f.Expect(len(f.attempts())).To(BeNumerically("<=", 1))
	}
}
