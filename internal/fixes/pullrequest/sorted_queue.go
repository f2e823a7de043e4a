// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// SortedQueue finds a proposal's turn from the head of a Queue, and stops when the budgets are used up. It is safe for concurrent use.
type SortedQueue struct {
	Queue

	// positions lists the most urgent claim first. Many checks need only the holders, so it sorts on its first call.
	positions func() []position
	// recentAttempts reads the settings only once for all proposals that wait for the pace.
	recentAttempts func() []recentAttempt
	// ledger has the attempts that count now. Nothing may add to it.
	ledger func() *ledger
	// open has the number of open pull requests in each namespace. holders and holdersByPlace have their ImageUpdates.
	open           map[string]int32
	holders        sets.Set[types.NamespacedName]
	holdersByPlace map[string][]*candorv1alpha1.ImageUpdate
}

// position is a claim with what each check needs to know about it.
type position struct {
	claim
	claims   claims
	settings func() *imageupdate.Settings
	request  func() request
	// isCounted is true if the limits already count the ImageUpdate, so it can have room where others have none.
	isCounted bool
}

// Sort prepares q for the checks of many proposals.
func (q Queue) Sort() *SortedQueue {
	s := &SortedQueue{
		Queue: q, open: map[string]int32{}, holders: sets.New[types.NamespacedName](), holdersByPlace: map[string][]*candorv1alpha1.ImageUpdate{},
		positions: sync.OnceValue(q.sortPositions), recentAttempts: sync.OnceValue(q.listRecentAttempts),
		ledger: sync.OnceValue(func() *ledger { return newLedger(q.Operating, q.Now) }),
	}
	for i := range q.Updates {
		u := &q.Updates[i]
		record := u.Status.PullRequest
		if HoldsPlace(record) {
			s.open[u.Namespace]++
			s.holders.Insert(keyOf(u))
			s.holdersByPlace[record.PlaceHash] = append(s.holdersByPlace[record.PlaceHash], u)
		}
	}
	return s
}

func (q Queue) sortPositions() []position {
	var positions []position
	for i := range q.Updates {
		u := &q.Updates[i]
		both := q.claimsOf(u)
		for _, c := range q.listClaims(both) {
			p := q.newPosition(c)
			p.claims = both
			positions = append(positions, p)
		}
	}
	slices.SortFunc(positions, func(a, b position) int { return q.compare(a.claim, b.claim) })
	return positions
}

func (q Queue) newPosition(c claim) position {
	u := c.update
	return position{
		claim:     c,
		settings:  sync.OnceValue(func() *imageupdate.Settings { return q.SettingsFor(u.Namespace) }),
		request:   sync.OnceValue(func() request { return newRequest(u, ReservationID(u), c.priority) }),
		isCounted: HoldsPlace(u.Status.PullRequest) || FindReservation(q.Operating, u, q.Now) != nil,
	}
}

// FindHolder returns another ImageUpdate whose open pull request changes a place, or nil.
func (q *SortedQueue) FindHolder(u *candorv1alpha1.ImageUpdate, placeHash string) *candorv1alpha1.ImageUpdate {
	for _, other := range q.holdersByPlace[placeHash] {
		if !isSame(other, u) {
			return other
		}
	}
	return nil
}

// WaitFor returns nil if u can open a pull request for a place now. That is the case if the limits still have room after each more urgent
// image has taken what its own limits allow.
func (q *SortedQueue) WaitFor(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, placeHash string) *Wait {
	own := q.newPosition(q.claimOfProposal(u))
	wait := q.newRoom(u, q.ledger()).check(own, settings)
	isReserved := FindReservation(q.Operating, u, q.Now) != nil

	switch {
	case wait != nil && wait.Reason == candorv1alpha1.WaitBudget:
		if q.isCrowdedOut(own, settings, placeHash, wait.ResetTime) {
			wait.isBehind = true
			wait.Message = wait.limit + " is exhausted, and more urgent images are next. Wait, or raise maxPullRequests." + wait.warning
		}
		return wait
	case wait != nil:
		return wait
	case !isReserved && awaitsPace(u) && q.exceedsPace(own.claim, settings, placeHash): // hundreds wait for hours, and the next case takes long
		return newPaceWait()
	case !isReserved && q.isCrowdedOut(own, settings, placeHash, q.Now):
		return &Wait{
			Reason:  candorv1alpha1.WaitMoreUrgent,
			Message: "The remaining pull requests are held for more urgent images. Candor waits up to an hour for their scans.",
		}
	case imageupdate.NeedsRecheck(u, q.Now):
		return &Wait{
			Reason:  candorv1alpha1.WaitScan,
			Message: "The pull request opens once another scan has confirmed the proposal. The Ready condition has the state of that scan.",
		}
	case !isReserved && q.exceedsPace(own.claim, settings, placeHash):
		return newPaceWait()
	default:
		return nil
	}
}

// isCrowdedOut reports whether more urgent images take all the room that own has at a time.
func (q *SortedQueue) isCrowdedOut(own position, settings *imageupdate.Settings, placeHash string, at time.Time) bool {
	left := q.newRoom(own.update, newLedger(q.Operating, at))
	served := sets.New(placeHash) // ImageUpdates with the same place share one pull request
	fullNamespaces := sets.New[string]()
	hasDefaultLimit := !q.Operating.Spec.PullRequestRateLimit.HasLimit()

	for _, other := range q.listAhead(own.claim) {
		// Only the cluster's limit connects two namespaces, and its default skips an exempt pull request.
		namespace := other.update.Namespace
		isEitherExempt := own.request().isExempt || other.request().isExempt
		if hasDefaultLimit && isEitherExempt && namespace != own.update.Namespace {
			continue
		}
		if fullNamespaces.Has(namespace) && !other.isCounted {
			continue
		}
		if ahead, isAhead := q.findClaimAhead(other.claims, own.claim); !isAhead || ahead != other.claim {
			continue
		}
		place := recordOf(other.update).PlaceHash
		if place != "" && served.Has(place) {
			continue
		}

		if theirs := other.settings(); theirs == nil || theirs.Mode != candorv1alpha1.FixModePullRequest || !left.take(other, theirs) {
			fullNamespaces.Insert(namespace)
			continue
		}
		served.Insert(place)
		if left.check(own, settings) != nil {
			return true
		}
	}
	return false
}

// listAhead returns the positions before a claim.
func (q *SortedQueue) listAhead(own claim) []position {
	end, _ := slices.BinarySearchFunc(q.positions(), own, func(p position, c claim) int { return q.compare(p.claim, c) })
	return q.positions()[:end]
}

// newRoom counts own instead of its version in the queue, which can be another one.
func (q *SortedQueue) newRoom(own *candorv1alpha1.ImageUpdate, attempts *ledger) *room {
	r := &room{ledger: attempts, open: q.open, added: map[string]int32{}}
	if q.holders.Has(keyOf(own)) {
		r.added[own.Namespace]--
	}
	if HoldsPlace(own.Status.PullRequest) {
		r.added[own.Namespace]++
	}
	return r
}

func keyOf(u *candorv1alpha1.ImageUpdate) types.NamespacedName {
	return types.NamespacedName{Namespace: u.Namespace, Name: u.Name}
}
