// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package staging decides whether staging has run a version for long enough, so that an update elsewhere can continue.
//
//	Facts.Apply  gives each candidate its stagingResult, from staging's ImageUpdates, Pods and pull requests
//	DueOutcomes  returns what a named cluster has yet to write into its merged pull requests
//
// Package imageupdate withdraws an offer that must wait, and package pullrequest writes and reads the outcomes in Git.
package staging

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

const (
	defaultHours = 24
	// maxUnknown is how long an update waits for a version of which staging shows no sign.
	maxUnknown = 7 * 24 * time.Hour
)

// Selector returns the selector for the staging namespaces. An invalid one selects nothing, which kubectl candor check reports.
func Selector(after *candorv1alpha1.Staging) labels.Selector {
	selector, err := metav1.LabelSelectorAsSelector(after.NamespaceSelector)
	if err != nil {
		return labels.Nothing()
	}
	return selector
}

var unsafeInName = regexp.MustCompile(`[^\w.-]`)

// NameOf returns a cluster's name as pull requests and outcomes have it.
func NameOf(cluster string) string { return unsafeInName.ReplaceAllString(cluster, "-") }

// ListsCluster reports whether a cluster is staging.
func ListsCluster(after *candorv1alpha1.Staging, cluster string) bool {
	return cluster != "" && slices.ContainsFunc(after.Clusters, func(listed string) bool { return NameOf(listed) == NameOf(cluster) })
}

// Facts is what is known about the staging of one ImageUpdate.
type Facts struct {
	After *candorv1alpha1.Staging
	Now   time.Time
	// Witnesses has the ImageUpdates of the staging namespaces for the same images.
	Witnesses []*candorv1alpha1.ImageUpdate
	// Survey covers the Pods of those namespaces. It is nil until NeedsSurvey is true.
	Survey *rollout.Survey
}

// NeedsSurvey reports whether u lacks a candidate that the witnesses have proven.
func (f Facts) NeedsSurvey(u *candorv1alpha1.ImageUpdate) bool {
	return f.After.NamespaceSelector != nil && !slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return isUsable(u, &c) && f.findBest(u, &c).State == candorv1alpha1.StagingProven
	})
}

func isUsable(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	return c.Verdict.IsGain() && !c.BeyondScope && !u.Status.PullRequest.Declines(c)
}

// FindVersion returns a newer version of u's image or chart that staging runs or is about to run, or an empty string.
func (f Facts) FindVersion(u *candorv1alpha1.ImageUpdate) string {
	var ran, pinned string
	for _, witness := range f.Witnesses {
		for _, r := range witness.Status.Rollouts {
			if r.State == candorv1alpha1.RolloutRunning && r.EndTime.IsZero() {
				ran = cmp.Or(ran, imageupdate.ParseNewer(u, r.Version()))
			}
		}
		pinned = cmp.Or(pinned, imageupdate.ParseNewer(u, imageupdate.PinnedTag(&witness.Status)))
	}
	if f.Survey != nil {
		ran = cmp.Or(ran, imageupdate.ParseNewer(u, f.Survey.FindNewestTag(u.Spec.Image)))
	}
	return cmp.Or(ran, pinned)
}

// Apply sets the stagingResult of u's candidates and its offer, and returns the time when the first wait ends, or zero.
func (f Facts) Apply(u *candorv1alpha1.ImageUpdate) time.Time {
	candidates := listCandidates(u)
	results := make([]candorv1alpha1.StagingResult, len(candidates))
	var isTryingOne bool
	for i, c := range candidates {
		results[i] = f.judge(u, c)
		isTryingOne = isTryingOne || (isUsable(u, c) && slices.Contains(promising, results[i].State))
	}

	var next time.Time
	for i, c := range candidates {
		result := results[i]
		if result.State == candorv1alpha1.StagingUnknown {
			result = f.countDown(result, ptr.Deref(c.StagingResult, candorv1alpha1.StagingResult{}), isTryingOne)
		}
		if end := cmp.Or(result.Time, result.ReviewTime).Time; end.After(f.Now) && (next.IsZero() || end.Before(next)) {
			next = end
		}
		c.StagingResult = &result
	}
	return next
}

// Mark sets the stagingResult of an update that waits for no staging. isAwaited reports whether another environment waits for a candidate.
func Mark(u *candorv1alpha1.ImageUpdate, isAwaited func(*candorv1alpha1.Candidate) bool) {
	for _, c := range listCandidates(u) {
		if c.StagingResult = nil; imageupdate.IsSame(c, u.Status.Offer()) && isAwaited(c) {
			c.StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingAwaited}
		}
	}
}

// Awaits reports whether an ImageUpdate waits until staging has taken the candidate c of the witness.
func Awaits(u, witness *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	return len(u.Spec.Containers) > 0 && slices.ContainsFunc(u.Status.Candidates, func(own candorv1alpha1.Candidate) bool {
		return own.Verdict.IsGain() && imageupdate.AwaitsStaging(&own) && isSameRelease(u, &own, witness, c)
	})
}

func listCandidates(u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.Candidate {
	var list []*candorv1alpha1.Candidate
	for i := range u.Status.Candidates {
		if !u.Status.Candidates[i].AdviceOnly {
			list = append(list, &u.Status.Candidates[i])
		}
	}
	if offer := u.Status.Offer(); offer != nil {
		list = append(list, offer)
	}
	return list
}

// byPrecedence lists the states that staging can show. The first one that any witness shows decides.
var byPrecedence = []candorv1alpha1.StagingState{
	candorv1alpha1.StagingFailed, candorv1alpha1.StagingTakenBack, candorv1alpha1.StagingShared, candorv1alpha1.StagingDown,
	candorv1alpha1.StagingProven, candorv1alpha1.StagingRunning, candorv1alpha1.StagingOnTrial, candorv1alpha1.StagingMayBeShared, candorv1alpha1.StagingPending, candorv1alpha1.StagingDeclined, candorv1alpha1.StagingUnknown,
}

// CompareResults puts first the result that decides. Of two in the same state, that is the earlier one, and then one with a link.
func CompareResults(a, b candorv1alpha1.StagingResult) int {
	return cmp.Or(
		cmp.Compare(slices.Index(byPrecedence, a.State), slices.Index(byPrecedence, b.State)),
		a.Trial.StartTime.Compare(b.Trial.StartTime.Time), a.ReviewTime.Compare(b.ReviewTime.Time), cmp.Compare(b.URL, a.URL), cmp.Compare(a.Cluster, b.Cluster),
	)
}

// promising lists the states of a version that staging has run, or is about to.
var promising = []candorv1alpha1.StagingState{
	candorv1alpha1.StagingShared, candorv1alpha1.StagingDown, candorv1alpha1.StagingProven, candorv1alpha1.StagingOnTrial, candorv1alpha1.StagingMayBeShared, candorv1alpha1.StagingPending,
}

// judge returns the state Unknown with a time only if staging has left the version too early.
func (f Facts) judge(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) candorv1alpha1.StagingResult {
	previous := ptr.Deref(c.StagingResult, candorv1alpha1.StagingResult{})
	best := f.findBest(u, c)
	if best.State == candorv1alpha1.StagingUnknown && f.Survey != nil {
		best = cmp.Or(f.readSurvey(u, c, previous), best)
	}

	isBad := best.State == candorv1alpha1.StagingFailed || best.State == candorv1alpha1.StagingTakenBack
	isAbsent := len(f.After.Clusters) == 0 && len(f.Witnesses) == 0 && f.Survey != nil && !f.Survey.HasImage(u)
	switch {
	case isBad, best.State == candorv1alpha1.StagingProven, best.State == candorv1alpha1.StagingShared:
		return best
	case previous.State == candorv1alpha1.StagingProven && best.State != candorv1alpha1.StagingDown:
		return previous // it stays true after staging has moved on
	case previous.State == candorv1alpha1.StagingUrgent, imageupdate.RemovesNewExploit(c, f.Now): // its pull request can outlast the exploit's week
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUrgent}
	case isAbsent:
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingAbsent}
	default:
		return best
	}
}

// findBest returns what the ImageUpdates and the pull requests of staging show.
func (f Facts) findBest(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) candorv1alpha1.StagingResult {
	byNamespace := map[string][]candorv1alpha1.StagingResult{}
	for _, witness := range f.Witnesses {
		byNamespace[witness.Namespace] = append(byNamespace[witness.Namespace], f.listShown(u, c, witness)...)
	}
	var results []candorv1alpha1.StagingResult
	for _, shown := range byNamespace {
		results = append(results, awaitUnfinished(shown)...)
	}

	for _, outcome := range rollout.ListOutcomes(u, c) {
		if ListsCluster(f.After, outcome.Cluster) && slices.Contains(byPrecedence, outcome.State) {
			results = append(results, f.applyHours(resultOf(outcome), time.Time{}))
		}
	}

	for i, result := range results {
		isOpen := result.State == candorv1alpha1.StagingMayBeShared || result.State == candorv1alpha1.StagingPending
		if comparison := FindComparison(u.Status.PullRequest, c, result.URL); isOpen && comparison != nil {
			results[i].State = candorv1alpha1.StagingPending
			if comparison.Shared {
				results[i].State = candorv1alpha1.StagingShared
			}
		}
	}

	if len(results) == 0 {
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnknown}
	}
	return slices.MinFunc(results, CompareResults)
}

// applyHours turns the state Running into Proven or OnTrial. end is the time when staging left the version, or zero.
func (f Facts) applyHours(result candorv1alpha1.StagingResult, end time.Time) candorv1alpha1.StagingResult {
	proof := result.Trial.StartTime.Add(f.duration())
	switch {
	case result.State != candorv1alpha1.StagingRunning:
	case !end.IsZero() && end.Before(proof):
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnknown, ReviewTime: metav1.NewTime(end.Add(maxUnknown))}
	case f.Now.Before(proof):
		result.State = candorv1alpha1.StagingOnTrial
		result.Time = metav1.NewTime(proof)
	default:
		result.State = candorv1alpha1.StagingProven
	}
	return result
}

func (f Facts) duration() time.Duration {
	return time.Duration(ptr.Deref(f.After.Hours, defaultHours)) * time.Hour
}

// readSurvey counts from the first time that Candor saw the Pods ready, so that a restart does not begin the trial again. The result
// is zero if no Pod has the version.
func (f Facts) readSurvey(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, previous candorv1alpha1.StagingResult) candorv1alpha1.StagingResult {
	found := ptr.Deref(f.Survey.Find(u, c), candorv1alpha1.StagingResult{})
	isAlive := found.State == candorv1alpha1.StagingRunning || found.State == candorv1alpha1.StagingPending
	if isAlive && previous.State == candorv1alpha1.StagingOnTrial && !previous.Trial.StartTime.IsZero() {
		found = candorv1alpha1.StagingResult{State: candorv1alpha1.StagingRunning, Trial: previous.Trial}
	}
	return f.applyHours(found, time.Time{})
}

// countDown completes a result in the state Unknown. The time does not pass while staging tries another version, or a newer release would
// overtake that one. It does for a version that staging has left too early, or frequent releases would never end the wait.
func (f Facts) countDown(result, previous candorv1alpha1.StagingResult, isTryingOne bool) candorv1alpha1.StagingResult {
	isCounting := !previous.ReviewTime.IsZero() && (previous.State == candorv1alpha1.StagingUnknown || previous.State == candorv1alpha1.StagingUnproven)
	switch {
	case !result.ReviewTime.IsZero():
	case isTryingOne:
		return result
	case isCounting:
		result.ReviewTime = previous.ReviewTime
	default:
		result.ReviewTime = metav1.NewTime(f.Now.Add(maxUnknown)).Rfc3339Copy()
	}

	if !f.Now.Before(result.ReviewTime.Time) {
		result.State = candorv1alpha1.StagingUnproven
	}
	return result
}
