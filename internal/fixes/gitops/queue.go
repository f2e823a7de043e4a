// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	// maxHold is how long a proposal leaves the budget to more urgent images that have no valid edit yet.
	maxHold = time.Hour
	// scanStartTime is how long a requested scan can take to start before it counts as blocked.
	scanStartTime = time.Minute
)

// Queue gives the pull request budgets to the most urgent proposals. It consists only of stored resources, so the order depends neither on
// the order of reconciliations nor on restarts. Its methods modify nothing.
type Queue struct {
	Operating *candorv1alpha1.OperatingPolicy
	// Updates holds the ImageUpdates of all namespaces.
	Updates []candorv1alpha1.ImageUpdate
	// SettingsFor returns nil if fixes are disabled in a namespace.
	SettingsFor func(namespace string) *imageupdate.Settings
	Now         time.Time
}

// Wait explains why a proposal cannot have its pull request yet. It names no other image, because that can belong to another team.
type Wait struct {
	Reason    candorv1alpha1.WaitReason
	ResetTime time.Time
	Message   string

	// limit names the exhausted budget.
	limit string
	// isBehind is true if more urgent proposals get the room at the ResetTime.
	isBehind bool
}

// turn returns the time when the budgets have room for this proposal, or zero if that is unknown.
func (w *Wait) turn() time.Time {
	if w.isBehind {
		return time.Time{}
	}
	return w.ResetTime
}

// matches reports whether a stored wait is still true. w can be nil.
func (w *Wait) matches(stored *candorv1alpha1.PullRequestWait) bool {
	return w != nil && w.Reason == stored.Reason && w.turn().Unix() == stored.ResetTime.Unix()
}

// Status returns the value for status.pullRequest.wait that follows the stored record. w can be nil.
func (w *Wait) Status(last Record, now time.Time) *candorv1alpha1.PullRequestWait {
	if w == nil {
		return nil
	}
	status := &candorv1alpha1.PullRequestWait{Reason: w.Reason, StartTime: metav1.NewTime(now), ResetTime: metav1.NewTime(w.turn())}
	if last.Wait != nil && last.Wait.Reason == w.Reason && !isOverdue(last, now) {
		status.StartTime = last.Wait.StartTime
	}
	return status
}

// WaitFor returns nil if u can open a pull request for a place now. That is the case if the limits still have room after each more urgent
// image has taken what its own limits allow.
func (q Queue) WaitFor(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, placeHash string) *Wait {
	room := q.newRoom(u)
	wait := room.clone().take(u, settings)
	switch {
	case wait != nil && wait.Reason == candorv1alpha1.WaitBudget:
		room.now = wait.ResetTime
		if q.isCrowdedOut(room, u, settings, placeHash) {
			wait.isBehind = true
			wait.Message = wait.limit + " is exhausted, and more urgent images are next. Wait, or raise maxPullRequests."
		}
		return wait
	case wait != nil:
		return wait
	case FindReservation(q.Operating, u, q.Now) == nil && q.isCrowdedOut(room, u, settings, placeHash):
		return &Wait{
			Reason:  candorv1alpha1.WaitMoreUrgent,
			Message: "The remaining pull requests are held for more urgent images. Candor waits up to an hour for their scans.",
		}
	}
	if imageupdate.NeedsRecheck(u, q.Now) {
		return &Wait{
			Reason:  candorv1alpha1.WaitScan,
			Message: "The pull request opens once another scan has confirmed the proposal. The Ready condition has the state of that scan.",
		}
	}
	return nil
}

// isCrowdedOut reports whether more urgent images leave u nothing of the given room.
func (q Queue) isCrowdedOut(available *room, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, placeHash string) bool {
	left := available.clone()
	served := sets.New(placeHash) // ImageUpdates with the same place share one pull request
	for _, other := range q.listAhead(u) {
		place := recordOf(other.update).PlaceHash
		if place != "" && served.Has(place) {
			continue
		}
		theirs := q.SettingsFor(other.update.Namespace)
		if theirs == nil || theirs.Mode != candorv1alpha1.FixModePullRequest || left.take(other.update, theirs) != nil {
			continue
		}
		served.Insert(place)
		if left.clone().take(u, settings) != nil {
			return true
		}
	}
	return false
}

// claim is an ImageUpdate's position in the queue.
type claim struct {
	update  *candorv1alpha1.ImageUpdate
	urgency urgency.Group
}

// listAhead returns the claims that come before u, in order.
func (q Queue) listAhead(u *candorv1alpha1.ImageUpdate) []claim {
	own, canHold := claim{u, imageupdate.UrgencyOf(u)}, q.canHold(u)
	var ahead []claim
	for i := range q.Updates {
		other := &q.Updates[i]
		if isSame(other, u) {
			continue
		}
		proposed, scanned := claim{other, imageupdate.UrgencyOf(other)}, claim{other, imageupdate.ScanUrgency(other)}
		switch {
		case !canHold && isOverdue(recordOf(other), q.Now):
		case q.isWaiting(other) && q.compare(proposed, own) < 0:
			ahead = append(ahead, proposed)
		case !canHold || !mayNeedBudget(other):
		case imageupdate.IsBeingScanned(other) && q.isWorthHolding(scanned, own):
			ahead = append(ahead, scanned)
		case awaitsEdit(other) && q.isWorthHolding(proposed, own):
			ahead = append(ahead, proposed)
		}
	}
	slices.SortFunc(ahead, q.compare)
	return ahead
}

func (q Queue) compare(a, b claim) int {
	return cmp.Or(
		cmp.Compare(q.penalty(a), q.penalty(b)),
		a.urgency.Compare(b.urgency),
		cmp.Compare(a.update.Namespace, b.update.Namespace),
		cmp.Compare(a.update.Name, b.update.Name),
	)
}

// isWorthHolding is false for a claim that only wins a tie, because its proposal may never come.
func (q Queue) isWorthHolding(other, own claim) bool {
	other.urgency.Since = own.urgency.Since
	return cmp.Or(cmp.Compare(q.penalty(other), q.penalty(own)), other.urgency.Compare(own.urgency)) < 0
}

// penalty makes namespaces take turns if the cluster's limit is 1. A namespace can use only half of any higher limit.
func (q Queue) penalty(c claim) int {
	limit, attempts := q.Operating.Spec.PullRequestRateLimit, q.Operating.Status.PullRequestAttempts
	isIndivisible := limit != nil && limit.MaxPullRequests == 1
	if isIndivisible && len(attempts) > 0 && attempts[len(attempts)-1].Namespace == c.update.Namespace {
		return 1
	}
	return 0
}

// canHold reports whether u still waits for images that have no valid edit yet.
func (q Queue) canHold(u *candorv1alpha1.ImageUpdate) bool {
	if isOverdue(recordOf(u), q.Now) { // the time without a manager does not count
		return true
	}
	switch wait := ptr.Deref(recordOf(u).Wait, candorv1alpha1.PullRequestWait{}); wait.Reason {
	case candorv1alpha1.WaitScan: // its turn has come
		return false
	case candorv1alpha1.WaitMoreUrgent:
		return q.Now.Sub(wait.StartTime.Time) < maxHold
	default:
		return true
	}
}

// isWaiting reports whether u has a valid edit, and would use its turn.
func (q Queue) isWaiting(u *candorv1alpha1.ImageUpdate) bool {
	record := recordOf(u)
	switch {
	case Proposal(u) == nil:
		return false
	case record.Wait == nil: // versions before 0.6.0 stored only the condition
		return !record.IsOpen() && Condition(u).Reason == candorv1alpha1.ReasonPullRequestLimitReached
	case record.Wait.Reason != candorv1alpha1.WaitScan || !imageupdate.NeedsRecheck(u, q.Now):
		return true
	case imageupdate.IsBeingScanned(u):
		return q.Now.Sub(record.Wait.StartTime.Time) < maxHold
	default:
		return q.Now.Sub(record.Wait.StartTime.Time) < scanStartTime
	}
}

// isOverdue reports whether a record's checks have stopped storing results.
func isOverdue(r Record, now time.Time) bool { return now.Sub(r.NextCheckTime.Time) > maxHold }

// mayNeedBudget is false if u has its pull request, or if its last proposal was blocked.
func mayNeedBudget(u *candorv1alpha1.ImageUpdate) bool {
	switch Condition(u).Reason {
	case "", candorv1alpha1.ReasonNoProposal, candorv1alpha1.ReasonAuditOnly, candorv1alpha1.ReasonPullRequestLimitReached,
		candorv1alpha1.ReasonPullRequestClosed, candorv1alpha1.ReasonPullRequestDeclined:
		return !u.Status.PullRequest.IsOpen()
	default:
		return false
	}
}

func awaitsEdit(u *candorv1alpha1.ImageUpdate) bool {
	proposal, record := Proposal(u), recordOf(u)
	return proposal != nil && record.Wait == nil && !record.Declines(proposal)
}

func isSame(a, b *candorv1alpha1.ImageUpdate) bool {
	return a.Namespace == b.Namespace && a.Name == b.Name
}

func recordOf(u *candorv1alpha1.ImageUpdate) Record { return ptr.Deref(u.Status.PullRequest, Record{}) }

// room is what the limits still allow, on a copy of the counts.
type room struct {
	operating candorv1alpha1.OperatingPolicy
	// open has the number of open pull requests in each namespace.
	open map[string]int32
	now  time.Time
}

func (q Queue) newRoom(own *candorv1alpha1.ImageUpdate) *room {
	r := &room{operating: *q.Operating, open: map[string]int32{}, now: q.Now}
	for i := range q.Updates {
		u := &q.Updates[i]
		if isSame(u, own) { // the list can have a later version
			u = own
		}
		if HoldsPlace(u.Status.PullRequest) {
			r.open[u.Namespace]++
		}
	}
	return r
}

func (r *room) clone() *room { return &room{r.operating, maps.Clone(r.open), r.now} }

// take counts a pull request for u, unless a limit forbids it.
func (r *room) take(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) *Wait {
	others := r.open[u.Namespace]
	if HoldsPlace(u.Status.PullRequest) { // the new one replaces it
		others--
	}
	if limit, remedy := maxOpen(settings); others >= limit {
		return &Wait{
			Reason:  candorv1alpha1.WaitOpenLimit,
			Message: fmt.Sprintf("The namespace has reached its limit of open pull requests (%d). %s", limit, remedy),
		}
	}
	if wait := Reserve(&r.operating, settings, u.Namespace, ReservationID(u), r.now); wait != nil {
		return wait
	}
	r.open[u.Namespace] = others + 1
	return nil
}

func maxOpen(settings *imageupdate.Settings) (limit int32, remedy string) {
	if settings.IsCluster() {
		return cmp.Or(settings.Cluster.MaxOpenPullRequests, defaultMaxOpen), "Merge or close one."
	}
	repo := ptr.Deref(settings.GitOpsRepo, candorv1alpha1.GitOpsRepo{})
	return cmp.Or(repo.MaxOpenPullRequests, defaultMaxOpen), "Merge or close one, or raise gitOpsRepo.maxOpenPullRequests."
}
