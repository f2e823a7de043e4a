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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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
	// maxExemptAttempts is the number of pull requests for one release and namespace that the default limits skip.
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

// listCharged returns the attempts that stand between the budget and the next one.
func (b budget) listCharged(next candorv1alpha1.PullRequestAttempt, attempts []candorv1alpha1.PullRequestAttempt) []candorv1alpha1.PullRequestAttempt {
	if !b.isDefault {
		return attempts
	}
	return slices.DeleteFunc(slices.Clone(attempts), func(a candorv1alpha1.PullRequestAttempt) bool { return a.Exempt || next.Exempt })
}

// isExempt reports whether u's offer is no routine work for a person. earlier has the attempts of u's namespace. A pull request that
// keeps being replaced loses the exemption.
func isExempt(u *candorv1alpha1.ImageUpdate, earlier []candorv1alpha1.PullRequestAttempt) bool {
	if !recordOf(u).MergePlan.IsByCandor() && imageupdate.StagingStateOf(u.Status.Offer()) != candorv1alpha1.StagingProven {
		return false
	}
	if len(earlier) < maxExemptAttempts { // the queue asks for each of its claims, and a hash takes time
		return true
	}

	release := releaseOf(u)
	repeats := slices.DeleteFunc(slices.Clone(earlier), func(a candorv1alpha1.PullRequestAttempt) bool { return releaseIn(a) != release })
	return len(repeats) < maxExemptAttempts
}

// resetTime returns the time when the budget has room again. The attempts must be sorted by time.
func (b budget) resetTime(attempts []candorv1alpha1.PullRequestAttempt) time.Time {
	if len(attempts) < b.limit {
		return time.Time{}
	}
	return attempts[len(attempts)-b.limit].Time.Add(b.window)
}

// resetTimeFor is like resetTime, but the namespaces that take the same release share its attempts. A second attempt of one namespace
// counts again, so a pull request that keeps being replaced still exhausts the budget.
func (b budget) resetTimeFor(next candorv1alpha1.PullRequestAttempt, attempts []candorv1alpha1.PullRequestAttempt) time.Time {
	counts, most := map[[2]string]int{}, map[string]int{}
	isCharged := func(a candorv1alpha1.PullRequestAttempt) bool {
		key := [2]string{releaseIn(a), a.Namespace}
		counts[key]++
		isFirst := counts[key] > most[releaseIn(a)]
		most[releaseIn(a)] = max(most[releaseIn(a)], counts[key])
		return isFirst || releaseIn(a) == ""
	}

	var charged []candorv1alpha1.PullRequestAttempt
	for _, a := range attempts {
		if next.Time.Sub(a.Time.Time) < b.window && isCharged(a) {
			charged = append(charged, a)
		}
	}
	if !isCharged(next) {
		return time.Time{}
	}
	return b.resetTime(charged)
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
	attempt := candorv1alpha1.PullRequestAttempt{Namespace: u.Namespace, ID: joinID(id, releaseOf(u)), Time: metav1.NewTime(now)}
	cluster := newBudget(operating.Spec.PullRequestRateLimit, defaultFactors[priority]*candorv1alpha1.DefaultClusterPullRequests)
	share := budget{(cluster.limit + 1) / 2, cluster.window, cluster.isDefault}
	namespace := newNamespaceBudget(settings.PullRequestBudget, priority)

	operating.Status.PullRequestAttempts = currentAttempts(operating.Status.PullRequestAttempts, max(cluster.window, MaxWindow), now)
	all := slices.DeleteFunc(slices.Clone(operating.Status.PullRequestAttempts), func(a candorv1alpha1.PullRequestAttempt) bool { return idOf(a) == id })
	own := slices.DeleteFunc(slices.Clone(all), func(a candorv1alpha1.PullRequestAttempt) bool { return a.Namespace != u.Namespace })
	attempt.Exempt = isExempt(u, own)

	field := "The SignalPolicy's pullRequestBudget"
	if settings.IsCluster() {
		field = "The ClusterSignalPolicy's fixes.pullRequestBudget"
	}
	type limit struct {
		field     string
		resetTime time.Time
		warning   string
	}
	var namespaceWarning string
	if !settings.PullRequestBudget.HasLimit() {
		namespaceWarning = " Unlike the default, a limit that you set also applies to new exploits."
	}
	clusterWarning := warnAboutDefault(operating.Spec.PullRequestRateLimit.HasLimit(), candorv1alpha1.DefaultClusterPullRequests)
	last := slices.MaxFunc([]limit{
		{field, namespace.resetTime(namespace.listCharged(attempt, own)), namespaceWarning},
		{"The OperatingPolicy's pullRequestRateLimit", cluster.resetTimeFor(attempt, cluster.listCharged(attempt, all)), clusterWarning},
		{"The OperatingPolicy's pullRequestRateLimit, of which one namespace can use half,", share.resetTime(share.listCharged(attempt, own)), clusterWarning},
		{"The limit of 1000 recorded attempts", firstExpiryIfFull(all, maxAttempts), ""},
		{"The limit of 500 recorded attempts for one namespace", firstExpiryIfFull(own, maxNamespaceAttempts), ""},
	}, func(a, b limit) int { return a.resetTime.Compare(b.resetTime) })
	if now.Before(last.resetTime) {
		return &Wait{Reason: candorv1alpha1.WaitBudget, ResetTime: last.resetTime, limit: last.field, warning: last.warning, Message: fmt.Sprintf(
			"%s allows no pull request until %s. Wait, or raise maxPullRequests.%s", last.field, last.resetTime.UTC().Format(time.RFC3339), last.warning)}
	}
	attempt.ExpiryTime = metav1.NewTime(now.Add(max(cluster.window, namespace.window, time.Hour))) // the pace counts an hour
	all = append(all, attempt)
	operating.Status.PullRequestAttempts = all
	return nil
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
