// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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

	// limit names the exhausted budget, and warning is its result of warnAboutDefault.
	limit, warning string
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

// Confirms reports whether w, which was computed earlier, is the stored wait and has not reached its ResetTime. w can be nil.
func (w *Wait) Confirms(stored *candorv1alpha1.PullRequestWait, now time.Time) bool {
	if !w.matches(stored) {
		return false
	}
	return w.ResetTime.IsZero() || now.Before(w.ResetTime)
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

// claim is an ImageUpdate's position in the queue.
type claim struct {
	update   *candorv1alpha1.ImageUpdate
	priority imageupdate.Priority
	urgency  urgency.Group
}

func (q Queue) claimOfProposal(u *candorv1alpha1.ImageUpdate) claim {
	return claim{u, imageupdate.ProposalPriority(u, q.Now), imageupdate.UrgencyOf(u)}
}

func (q Queue) claimOfScan(u *candorv1alpha1.ImageUpdate) claim {
	return claim{u, imageupdate.ScanPriority(u, q.Now), imageupdate.ScanUrgency(u)}
}

// claims has an ImageUpdate's claims for its proposal, and for what a scan may propose.
type claims struct{ proposed, scanned claim }

func (q Queue) claimsOf(u *candorv1alpha1.ImageUpdate) claims {
	return claims{q.claimOfProposal(u), q.claimOfScan(u)}
}

// findClaimAhead returns the one of another ImageUpdate's claims with which it comes before own, if there is one.
func (q Queue) findClaimAhead(theirs claims, own claim) (claim, bool) {
	other := theirs.proposed.update

	switch canHold := q.canHold(own.update); {
	case isSame(other, own.update):
	case !canHold && isOverdue(recordOf(other), q.Now):
	case q.isWaiting(other) && q.compare(theirs.proposed, own) < 0:
		return theirs.proposed, true
	case !canHold || !mayNeedBudget(other):
	case imageupdate.IsBeingScanned(other) && q.isWorthHolding(theirs.scanned, own):
		return theirs.scanned, true
	case awaitsEdit(other) && q.isWorthHolding(theirs.proposed, own):
		return theirs.proposed, true
	}
	return claim{}, false
}

// listClaims returns those that findClaimAhead can return.
func (q Queue) listClaims(both claims) []claim {
	var listed []claim
	u := both.proposed.update
	expectsEdit := mayNeedBudget(u) && awaitsEdit(u)
	if q.isWaiting(u) || expectsEdit {
		listed = append(listed, both.proposed)
	}
	if mayNeedBudget(u) && imageupdate.IsBeingScanned(u) {
		listed = append(listed, both.scanned)
	}
	return slices.Compact(listed)
}

func (q Queue) compare(a, b claim) int {
	return cmp.Or(
		cmp.Compare(q.penalty(a), q.penalty(b)),
		cmp.Compare(b.priority, a.priority),
		compareProof(a, b),
		a.urgency.Compare(b.urgency),
		cmp.Compare(a.update.Namespace, b.update.Namespace),
		cmp.Compare(a.update.Name, b.update.Name),
	)
}

// compareProof puts first the version that staging has proven.
func compareProof(a, b claim) int {
	rank := func(c claim) int {
		if imageupdate.StagingStateOf(c.update.Status.Offer()) == candorv1alpha1.StagingProven {
			return 0
		}
		return 1
	}
	return cmp.Compare(rank(a), rank(b))
}

// isWorthHolding is false for a claim that only wins a tie, because its proposal may never come.
func (q Queue) isWorthHolding(other, own claim) bool {
	other.urgency.Since = own.urgency.Since
	return cmp.Or(cmp.Compare(q.penalty(other), q.penalty(own)), cmp.Compare(own.priority, other.priority),
		compareProof(other, own), other.urgency.Compare(own.urgency)) < 0
}

// penalty makes namespaces take turns if the cluster's limit is 1. A namespace can use only half of any higher limit.
func (q Queue) penalty(c claim) int {
	limit := q.Operating.Spec.PullRequestRateLimit
	attempts := q.Operating.Status.PullRequestAttempts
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
	case candorv1alpha1.WaitScan, candorv1alpha1.WaitPace: // its turn has come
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
	case Proposal(u) == nil, record.Wait == nil:
		return false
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
	return imageupdate.ClassifyReason(Condition(u).Reason).MayOpen && !u.Status.PullRequest.IsOpen()
}

func awaitsEdit(u *candorv1alpha1.ImageUpdate) bool {
	record := recordOf(u)
	return Proposal(u) != nil && record.Wait == nil && !record.Declines(Proposal(u))
}

func isSame(a, b *candorv1alpha1.ImageUpdate) bool {
	return a.Namespace == b.Namespace && a.Name == b.Name
}

func recordOf(u *candorv1alpha1.ImageUpdate) Record { return ptr.Deref(u.Status.PullRequest, Record{}) }
