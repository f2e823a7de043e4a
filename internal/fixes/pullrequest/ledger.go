// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// request asks the budgets for one pull request.
type request struct {
	namespace, id string
	// release is the result of releaseOf.
	release  string
	priority imageupdate.Priority
	isExempt bool
}

func newRequest(u *candorv1alpha1.ImageUpdate, id string, priority imageupdate.Priority) request {
	return request{namespace: u.Namespace, id: id, release: releaseOf(u), priority: priority, isExempt: isExempt(u)}
}

// ledger has the attempts that count at one time. It indexes them, because the queue asks it for hundreds of proposals. All lists are
// sorted by time.
type ledger struct {
	rateLimit   *candorv1alpha1.PullRequestBudget
	now         time.Time
	all         []candorv1alpha1.PullRequestAttempt
	byNamespace map[string][]candorv1alpha1.PullRequestAttempt
	// charged has the attempts that the cluster's limit counts.
	charged []candorv1alpha1.PullRequestAttempt
	// repeats has the number of a namespace's attempts for a release within that limit, and mostRepeats the highest one for each release.
	repeats     map[namespacedRelease]int
	mostRepeats map[string]int
}

type namespacedRelease struct{ namespace, release string }

func newLedger(operating *candorv1alpha1.OperatingPolicy, now time.Time) *ledger {
	l := &ledger{rateLimit: operating.Spec.PullRequestRateLimit, now: now}
	maxAge := max(l.clusterBudget(imageupdate.PriorityRoutine).window, MaxWindow)
	return l.withOnly(currentAttempts(operating.Status.PullRequestAttempts, maxAge, now))
}

// withOnly returns a new ledger for the same time and limit.
func (l *ledger) withOnly(attempts []candorv1alpha1.PullRequestAttempt) *ledger {
	result := &ledger{
		rateLimit: l.rateLimit, now: l.now, all: slices.Grow(attempts[:0:0], len(attempts)),
		byNamespace: make(map[string][]candorv1alpha1.PullRequestAttempt, len(attempts)),
		repeats:     make(map[namespacedRelease]int, len(attempts)), mostRepeats: map[string]int{},
	}
	for _, a := range attempts {
		result.add(a)
	}
	return result
}

// without returns a new ledger that lacks the attempts with an ID.
func (l *ledger) without(id string) *ledger {
	return l.withOnly(slices.DeleteFunc(slices.Clone(l.all), func(a candorv1alpha1.PullRequestAttempt) bool { return idOf(a) == id }))
}

// withoutReservation returns l itself unless the namespace has an attempt with the request's ID.
func (l *ledger) withoutReservation(r request) *ledger {
	if slices.ContainsFunc(l.byNamespace[r.namespace], func(a candorv1alpha1.PullRequestAttempt) bool { return idOf(a) == r.id }) {
		return l.without(r.id)
	}
	return l
}

func (l *ledger) clusterBudget(priority imageupdate.Priority) budget {
	return newBudget(l.rateLimit, defaultFactors[priority]*candorv1alpha1.DefaultClusterPullRequests)
}

// add counts an attempt that is not older than the others.
func (l *ledger) add(a candorv1alpha1.PullRequestAttempt) {
	l.all = append(l.all, a)
	l.byNamespace[a.Namespace] = append(l.byNamespace[a.Namespace], a)

	cluster := l.clusterBudget(imageupdate.PriorityRoutine) // the priority changes only its limit
	if !cluster.counts(a) || l.now.Sub(a.Time.Time) >= cluster.window {
		return
	}

	key := namespacedRelease{a.Namespace, releaseIn(a)}
	if !l.isShared(key) {
		l.charged = append(l.charged, a)
		l.mostRepeats[key.release]++
	}
	l.repeats[key]++
}

// isShared reports whether the cluster's limit has counted the next attempt already, for another namespace that takes the same release.
// A second attempt of one namespace counts again, so a pull request that keeps being replaced still exhausts the budget.
func (l *ledger) isShared(next namespacedRelease) bool {
	return next.release != "" && l.repeats[next] < l.mostRepeats[next.release]
}

// check returns the attempt to add if all budgets have room, and otherwise the wait. It changes nothing.
func (l *ledger) check(r request, settings *imageupdate.Settings) (candorv1alpha1.PullRequestAttempt, *Wait) {
	cluster := l.clusterBudget(r.priority)
	share := budget{(cluster.limit + 1) / 2, cluster.window, cluster.isDefault}
	namespace := newNamespaceBudget(settings.PullRequestBudget, r.priority)

	own := l.byNamespace[r.namespace]
	next := candorv1alpha1.PullRequestAttempt{
		Namespace: r.namespace, ID: joinID(r.id, r.release), Time: metav1.NewTime(l.now),
		ExpiryTime: metav1.NewTime(l.now.Add(max(cluster.window, namespace.window, time.Hour))), // the pace counts an hour
		Exempt:     r.isExempt && countRelease(own, r.release) < maxExemptAttempts,
	}
	charged := l.charged
	if l.isShared(namespacedRelease{r.namespace, r.release}) {
		charged = nil
	}

	field := "The SignalPolicy's pullRequestBudget"
	if settings.IsCluster() {
		field = "The ClusterSignalPolicy's fixes.pullRequestBudget"
	}
	var namespaceWarning string
	if !settings.PullRequestBudget.HasLimit() {
		namespaceWarning = " Unlike the default, a limit that you set also applies to new exploits."
	}
	clusterWarning := warnAboutDefault(l.rateLimit.HasLimit(), candorv1alpha1.DefaultClusterPullRequests)

	type limit struct {
		field     string
		resetTime time.Time
		warning   string
	}
	last := slices.MaxFunc([]limit{
		{field, namespace.resetTime(next, own), namespaceWarning},
		{"The OperatingPolicy's pullRequestRateLimit", cluster.resetTime(next, charged), clusterWarning},
		{"The OperatingPolicy's pullRequestRateLimit, of which one namespace can use half,", share.resetTime(next, own), clusterWarning},
		{"The limit of 1000 recorded attempts", firstExpiryIfFull(l.all, maxAttempts), ""},
		{"The limit of 500 recorded attempts for one namespace", firstExpiryIfFull(own, maxNamespaceAttempts), ""},
	}, func(a, b limit) int { return a.resetTime.Compare(b.resetTime) })
	if !l.now.Before(last.resetTime) {
		return next, nil
	}
	return next, &Wait{Reason: candorv1alpha1.WaitBudget, ResetTime: last.resetTime, limit: last.field, warning: last.warning, Message: fmt.Sprintf(
		"%s allows no pull request until %s. Wait, or raise maxPullRequests.%s", last.field, last.resetTime.UTC().Format(time.RFC3339), last.warning)}
}

func countRelease(attempts []candorv1alpha1.PullRequestAttempt, release string) (count int) {
	for _, a := range attempts {
		if releaseIn(a) == release {
			count++
		}
	}
	return count
}

// currentAttempts returns the stored attempts that still count, sorted by time. It limits the attempts of each namespace, and corrects
// the times that a fast clock has put into the future.
func currentAttempts(stored []candorv1alpha1.PullRequestAttempt, maxAge time.Duration, now time.Time) []candorv1alpha1.PullRequestAttempt {
	var current []candorv1alpha1.PullRequestAttempt
	counts := map[string]int{}
	for _, a := range slices.Backward(stored) {
		age := min(a.ExpiryTime.Sub(a.Time.Time), maxAge)
		if a.Time.After(now) {
			a.Time = metav1.NewTime(now)
		}
		a.ExpiryTime = metav1.NewTime(a.Time.Add(age))
		if now.Before(a.ExpiryTime.Time) && counts[a.Namespace] < maxNamespaceAttempts {
			counts[a.Namespace]++
			current = append(current, a)
		}
	}
	slices.Reverse(current)
	slices.SortStableFunc(current, func(a, b candorv1alpha1.PullRequestAttempt) int { return a.Time.Compare(b.Time.Time) })
	return current
}

func firstExpiryIfFull(attempts []candorv1alpha1.PullRequestAttempt, limit int) time.Time {
	if len(attempts) < limit {
		return time.Time{}
	}
	return slices.MinFunc(attempts, func(a, b candorv1alpha1.PullRequestAttempt) int { return a.ExpiryTime.Compare(b.ExpiryTime.Time) }).ExpiryTime.Time
}
