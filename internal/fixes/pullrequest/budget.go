// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

const (
	// MaxWindow is the longest window of a namespace's budget.
	MaxWindow = candorv1alpha1.MaxPullRequestWindowSeconds * time.Second

	defaultWindow = 24 * time.Hour
	// maxAttempts is the number of attempts that an OperatingPolicy can store.
	maxAttempts          = 1000
	maxNamespaceAttempts = maxAttempts / 2
	// maxExemptAttempts is the number of pull requests for one release and namespace that the default limits skip, so a pull request that
	// keeps being replaced loses its exemption.
	maxExemptAttempts = 3
)

// defaultFactors multiplies the default limits, but never one that a user has set. All pull requests count against the same limits, so
// each priority has room that the lower ones cannot use up.
var defaultFactors = map[imageupdate.Priority]int{
	imageupdate.PriorityRoutine:    1,
	imageupdate.PriorityExploited:  2,
	imageupdate.PriorityNewExploit: 4,
}

// warnAboutDefault returns a sentence to follow the advice to raise a limit, because a value can be lower than the default for exploits.
func warnAboutDefault(isSet bool, defaultLimit int) string {
	if isSet {
		return ""
	}
	return fmt.Sprintf(" The default is %d, or %d for new exploits.",
		defaultLimit, defaultFactors[imageupdate.PriorityNewExploit]*defaultLimit)
}

// budget is a number of attempts within a rolling window.
type budget struct {
	limit  int
	window time.Duration
	// isDefault is true if no user has set the limit. The default limits protect people, so they skip the exempt attempts.
	isDefault bool
}

func newBudget(configured *candorv1alpha1.PullRequestBudget, defaultLimit int) budget {
	if configured == nil {
		return budget{defaultLimit, defaultWindow, true}
	}
	window := cmp.Or(time.Duration(configured.WindowSeconds)*time.Second, defaultWindow)
	return budget{cmp.Or(int(configured.MaxPullRequests), defaultLimit), window, !configured.HasLimit()}
}

// newNamespaceBudget has no default limit for a new exploit, because a flaw in a common library affects many images at once.
func newNamespaceBudget(configured *candorv1alpha1.PullRequestBudget, priority imageupdate.Priority) budget {
	defaultLimit := defaultFactors[priority] * candorv1alpha1.DefaultNamespacePullRequests
	if priority == imageupdate.PriorityNewExploit {
		defaultLimit = math.MaxInt
	}

	b := newBudget(configured, defaultLimit)
	b.window = min(b.window, MaxWindow)
	return b
}

// counts reports whether the budget applies to an attempt.
func (b budget) counts(a candorv1alpha1.PullRequestAttempt) bool { return !b.isDefault || !a.Exempt }

// resetTime returns the time when the budget has room for the next attempt. The earlier ones must be sorted by time.
func (b budget) resetTime(next candorv1alpha1.PullRequestAttempt, earlier []candorv1alpha1.PullRequestAttempt) time.Time {
	if !b.counts(next) || len(earlier) < b.limit {
		return time.Time{}
	}

	room := b.limit
	for _, a := range slices.Backward(earlier) {
		if b.counts(a) {
			room--
		}
		if room == 0 {
			return a.Time.Add(b.window)
		}
	}
	return time.Time{}
}

// isExempt reports whether u's offer is no routine work for a person.
func isExempt(u *candorv1alpha1.ImageUpdate) bool {
	return recordOf(u).MergePlan.IsByCandor() || imageupdate.StagingStateOf(u.Status.Offer()) == candorv1alpha1.StagingProven
}

// releaseOf is the same for the offers of all namespaces that set one version with the same images. It is empty without an offer.
func releaseOf(u *candorv1alpha1.ImageUpdate) string {
	switch offer := u.Status.Offer(); {
	case offer == nil || offer.Digest == "":
		return ""
	case offer.Chart != nil:
		return Hash(offer.Chart.Name, offer.Chart.Version)
	default:
		return Hash(path.Base(u.Spec.Image.Repository), slices.Sorted(slices.Values(rollout.ListDigests(u, offer))))
	}
}

// joinID returns the stored ID of an attempt, which ends with its release unless that is empty.
func joinID(id, release string) string { return strings.TrimSuffix(id+" "+release, " ") }

func idOf(a candorv1alpha1.PullRequestAttempt) string {
	id, _, _ := strings.Cut(a.ID, " ")
	return id
}

func releaseIn(a candorv1alpha1.PullRequestAttempt) string {
	_, release, _ := strings.Cut(a.ID, " ")
	return release
}

// Reserve records an attempt in the OperatingPolicy's status if all rolling budgets have room. An earlier attempt with the same ID is
// replaced, so that a retry counts once, at the time of the retry. Store the status even if a budget is exhausted, because Reserve also
// corrects the earlier attempts.
func Reserve(
	operating *candorv1alpha1.OperatingPolicy, settings *imageupdate.Settings, u *candorv1alpha1.ImageUpdate, id string, priority imageupdate.Priority, now time.Time,
) *Wait {
	current := newLedger(operating, now)
	operating.Status.PullRequestAttempts = current.all

	others := current.without(id)
	attempt, wait := others.check(newRequest(u, id, priority), settings)
	if wait == nil {
		others.add(attempt)
		operating.Status.PullRequestAttempts = others.all
	}
	return wait
}

// NeedsReserve reports whether only Reserve can decide about an attempt, because the budgets already count it, or need a correction.
func NeedsReserve(operating *candorv1alpha1.OperatingPolicy, id string, now time.Time) bool {
	return slices.ContainsFunc(operating.Status.PullRequestAttempts, func(a candorv1alpha1.PullRequestAttempt) bool {
		return idOf(a) == id || a.Time.After(now)
	})
}

// Release removes an attempt that certainly opened no pull request.
func Release(operating *candorv1alpha1.OperatingPolicy, id string) {
	operating.Status.PullRequestAttempts = slices.DeleteFunc(operating.Status.PullRequestAttempts,
		func(a candorv1alpha1.PullRequestAttempt) bool { return idOf(a) == id })
}

// ReservationID identifies the attempt that keeps the budget for u's next pull request while Candor closes the previous one.
func ReservationID(u *candorv1alpha1.ImageUpdate) string {
	return Hash(u.Namespace + "/" + u.Name)
}

// FindReservation returns a copy of the attempt that has u's ReservationID, or nil.
func FindReservation(operating *candorv1alpha1.OperatingPolicy, u *candorv1alpha1.ImageUpdate, now time.Time) *candorv1alpha1.PullRequestAttempt {
	for _, a := range operating.Status.PullRequestAttempts {
		if a.Namespace == u.Namespace && now.Before(a.ExpiryTime.Time) && idOf(a) == ReservationID(u) {
			return new(a)
		}
	}
	return nil
}

// KeepTurn makes an interrupted attempt u's reservation, so that its retry counts once, and does not queue again.
func KeepTurn(operating *candorv1alpha1.OperatingPolicy, u *candorv1alpha1.ImageUpdate, id string) {
	for i := range operating.Status.PullRequestAttempts {
		if a := &operating.Status.PullRequestAttempts[i]; idOf(*a) == id {
			a.ID = joinID(ReservationID(u), releaseIn(*a))
		}
	}
}
