// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// backlog plays ImageUpdates that ask for slots in a random order, once a minute, while the manager restarts now and then.
type backlog struct {
	random  *rand.Rand
	now     time.Time
	updates []candorv1alpha1.ImageUpdate
	queue   *Queue
}

func newBacklog(seed uint64) *backlog {
	return &backlog{random: rand.New(rand.NewPCG(seed, 0)), now: time.Unix(1e9, 0), queue: NewQueue(nil, time.Time{})}
}

func (b *backlog) add(namespace int, severity string, isExploited bool) *candorv1alpha1.ImageUpdate {
	u := candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: fmt.Sprint(namespace), Name: fmt.Sprint(len(b.updates))}}
	u.CreationTimestamp, u.Status.ScanRequestTime = metav1.NewTime(b.now), metav1.NewTime(b.now)
	u.Spec.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: severity, Exploited: isExploited}
	b.updates = append(b.updates, u)
	b.queue.Join(&u, b.now)
	return &b.updates[len(b.updates)-1]
}

func (b *backlog) list(matches func(*candorv1alpha1.ImageUpdate) bool) (updates []candorv1alpha1.ImageUpdate) {
	for i := range b.updates {
		if matches(&b.updates[i]) {
			updates = append(updates, b.updates[i])
		}
	}
	return updates
}

func isUnscanned(u *candorv1alpha1.ImageUpdate) bool { return u.Status.Scan == nil }

// step returns the scans that run after another minute.
func (b *backlog) step() []candorv1alpha1.ImageUpdate {
	b.now = b.now.Add(time.Minute)
	for i := range b.updates {
		if u := &b.updates[i]; imageupdate.IsScanRunning(u) && b.random.IntN(2) == 0 {
			u.Status.Scan.EndTime, u.Status.ScanRequestTime = metav1.NewTime(b.now), metav1.Time{}
		}
		if !isUnscanned(&b.updates[i]) {
			b.queue.Leave(&b.updates[i])
		}
	}
	if b.random.IntN(4) == 0 {
		b.queue = NewQueue(b.updates, b.now)
	}
	cached := b.list(imageupdate.IsScanRunning)
	for _, i := range b.random.Perm(len(b.updates)) {
		if u := &b.updates[i]; isUnscanned(u) && b.queue.Admit(u, cached, b.now) {
			u.Status.Scan = &candorv1alpha1.CandidateScan{StartTime: metav1.NewTime(b.now)}
		}
	}
	return b.list(imageupdate.IsScanRunning)
}

func TestTheMostUrgentImageIsScannedFirstInAnyOrderOfArrivalAndAcrossRestarts(t *testing.T) {
	g := NewWithT(t)
	for seed := range uint64(20) {
		b := newBacklog(seed)
		for minute := range 55 {
			for range max(10-2*minute, 0) {
				b.add(b.random.IntN(8), []string{"MEDIUM", "HIGH", "CRITICAL"}[b.random.IntN(3)], b.random.IntN(6) == 0)
			}
			running, busy := b.step(), sets.New[string]()
			for _, u := range running {
				busy.Insert(u.Namespace)
			}
			g.Expect(len(running)).To(And(Equal(busy.Len()), BeNumerically("<=", maxScans)), "seed %d", seed)
			for _, waiting := range b.list(isUnscanned) {
				g.Expect(busy.Has(waiting.Namespace) || len(running) == maxScans).To(BeTrue(), "seed %d leaves a slot free", seed)
				for _, u := range running {
					competes := u.Namespace == waiting.Namespace || !busy.Has(waiting.Namespace)
					if competes && u.Status.Scan.StartTime.Time.Equal(b.now) {
						g.Expect(imageupdate.ScanUrgency(&u).Compare(imageupdate.ScanUrgency(&waiting))).To(BeNumerically("<=", 0), "seed %d", seed)
					}
				}
			}
		}
		g.Expect(b.list(isUnscanned)).To(BeEmpty(), "seed %d", seed)
	}
}

func TestEndlessUrgentImagesLeaveOneSlotToStarvedNamespaces(t *testing.T) {
	g := NewWithT(t)
	for seed := range uint64(5) {
		b := newBacklog(seed)
		for namespace := range 5 {
			b.add(100+namespace, "HIGH", false)
		}
		for range 120 {
			for namespace := range 6 {
				if b.list(func(u *candorv1alpha1.ImageUpdate) bool {
					return isUnscanned(u) && u.Namespace == fmt.Sprint(namespace)
				}) == nil {
					b.add(namespace, "CRITICAL", true)
				}
			}
			others := slices.DeleteFunc(b.step(), func(u candorv1alpha1.ImageUpdate) bool { return u.Spec.Urgency.Exploited })
			g.Expect(len(others)).To(BeNumerically("<=", 1), "seed %d", seed)
		}
		g.Expect(b.updates[:5]).To(HaveEach(HaveField("Status.Scan", Not(BeNil()))), "seed %d", seed)
	}
}

func TestARecheckComesFirstUnlessItsRequestExpires(t *testing.T) {
	g, b := NewWithT(t), newBacklog(0)
	urgent, recheck := b.add(0, "CRITICAL", true), b.add(0, "HIGH", false)
	recheck.Status.PullRequest = &candorv1alpha1.PullRequestStatus{Wait: &candorv1alpha1.PullRequestWait{Reason: candorv1alpha1.WaitScan}}
	b.queue.Join(recheck, b.now)
	g.Expect(b.queue.Admit(urgent, nil, b.now.Add(requestLifetime))).To(BeFalse())
	g.Expect(b.queue.Admit(urgent, nil, b.now.Add(requestLifetime+time.Second))).To(BeTrue())
}

func TestOnlyNamespacesThatShareResultsWaitForTheScanOfTheSameImage(t *testing.T) {
	for name, test := range map[string]struct {
		clusterPolicy string
		isAdmitted    bool
	}{
		"a namespace with its own policy scans at once":        {isAdmitted: true},
		"a namespace under a cluster policy awaits the result": {clusterPolicy: "platform"},
	} {
		t.Run(name, func(t *testing.T) {
			g, u, q := NewWithT(t), newUpdate(), NewQueue(nil, start)
			u.Spec.ClusterPolicy = test.clusterPolicy
			scanning := *u
			scanning.Namespace = "other"

			isAdmitted := q.Admit(u, []candorv1alpha1.ImageUpdate{scanning}, start)

			g.Expect(isAdmitted).To(Equal(test.isAdmitted), "whether the scan starts while another namespace scans the same image")
			g.Expect(q.IsEmpty()).To(Equal(test.isAdmitted), "whether the queue is empty: only a request that waits stays in it")
		})
	}
}

func TestANamespaceUsesItsScanOutOfTurnForItsMostUrgentImage(t *testing.T) {
	b := newBacklog(1)
	b.add(1, "LOW", false)
	b.now = b.now.Add(time.Hour)
	b.add(2, "CRITICAL", false)
	urgent := b.add(1, "HIGH", false)
	NewWithT(t).Expect(NewQueue(b.updates, b.now).Next(nil, b.now)[0]).To(Equal(keyOf(urgent)))
}

func TestANewExploitIsScannedBeforeAnOldOne(t *testing.T) {
	b := newBacklog(0)
	b.add(0, "CRITICAL", true)
	u := b.add(0, "LOW", true)
	u.Spec.Urgency.ExploitedDate = b.now.Format(time.DateOnly)

	NewWithT(t).Expect(b.queue.Admit(u, nil, b.now)).To(BeTrue())
}

func TestARequestThatLeavesGivesUpItsPlace(t *testing.T) {
	b := newBacklog(0)
	urgent := b.add(0, "CRITICAL", false)
	routine := b.add(0, "LOW", false)

	b.queue.Leave(urgent)
	NewWithT(t).Expect(b.queue.Next(nil, b.now)).To(ConsistOf(keyOf(routine)))
}
