// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// UpdateStep is a row about an update of a Finding's image. Its Result is "yes" if Candor has not recorded the time.
type UpdateStep struct {
	WhyRow
	// URL is the address of the pull request that the row is about. It can be empty.
	URL string `json:"url,omitempty"`
}

// happening is something that has happened to an update of a Finding's image. Its time is zero if Candor has not recorded one.
type happening struct {
	time            time.Time
	name, text, url string
}

// pullRequestRows has the name of the row for each state of a pull request, and its text, which takes the version.
var pullRequestRows = map[candorv1alpha1.PullRequestState]struct{ name, format string }{
	candorv1alpha1.PullRequestOpen:     {"Proposed", "A pull request proposed %s."},
	candorv1alpha1.PullRequestMerged:   {"Merged", "Candor noticed that a user or another tool merged the pull request for %s."}, // perhaps after the deployment
	candorv1alpha1.PullRequestReverted: {"Reverted", "A user reverted the pull request for %s."},
	candorv1alpha1.PullRequestDeclined: {"Declined", "A user closed the pull request for %s."},
	candorv1alpha1.PullRequestClosed:   {"Closed", "Candor closed the pull request for %s, because it was obsolete."},
}

// ListUpdateSteps returns the pull requests, rollouts and rollbacks of f's container, oldest first. Only the rollbacks outlast the
// ImageUpdate. updates can include those of other Findings.
func ListUpdateSteps(f *candorv1alpha1.Finding, updates []candorv1alpha1.ImageUpdate, now time.Time) []UpdateStep {
	var all []happening
	automatic := nextstep.ListMergedURLs(updates)
	for i := range updates {
		if u := &updates[i]; isUpdateOf(u, f) {
			all = slices.Concat(all, listPullRequests(u, automatic), listRollouts(u, f), listBadResults(u, updates))
		}
	}

	for _, r := range f.Spec.Tracking.Rollbacks {
		workload := f.Spec.Source.Kind + "/" + f.Spec.Source.Name
		text := imageupdate.DescribeRollback(&candorv1alpha1.WorkloadRollback{Workload: workload, Rollback: r})
		all = append(all, happening{time: r.Time.Time, name: "Rolled back", text: text + "."})
	}
	slices.SortStableFunc(all, func(a, b happening) int { return a.time.Compare(b.time) })

	steps := []UpdateStep{}
	for _, e := range all {
		result := yes
		if !e.time.IsZero() {
			result = FormatAge(e.time, now)
		}
		steps = append(steps, UpdateStep{WhyRow{e.name, result, e.text}, e.url})
	}
	return steps
}

// FindUpdateWait returns the row for a better version of f's image that waits, as for staging or its minimum age. If the policy has
// fixes.merge, an open pull request has such a row too, which says who merges it.
func FindUpdateWait(f *candorv1alpha1.Finding, updates []candorv1alpha1.ImageUpdate, now time.Time) (_ UpdateStep, isWaiting bool) {
	u := nextstep.NewIndex(updates, now).For(f)
	if u == nil || EndingOf(f) != nil { // an ImageUpdate can still list a Finding that has just ended
		return UpdateStep{}, false
	}

	// A merge and its rollout have their own rows.
	if (u.State != nextstep.Waiting && u.Merger == "") || u.Candidate == nil || u.AwaitsRollout {
		return UpdateStep{}, false
	}

	return UpdateStep{WhyRow: WhyRow{u.State.Label(), yes, u.Summary + " " + u.Describe(now)}}, true
}

// isUpdateOf also reads the rollouts, because the spec loses a container once that runs another image.
func isUpdateOf(u *candorv1alpha1.ImageUpdate, f *candorv1alpha1.Finding) bool {
	isListed := slices.ContainsFunc(u.Spec.Containers, func(c candorv1alpha1.AffectedContainer) bool { return c.Finding == f.Name })
	wasListed := slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return r.Container.Finding == f.Name })
	hasContainer := isListed || wasListed
	return hasContainer && u.Namespace == f.Namespace
}

// listPullRequests returns u's history, and the states that it lacks, such as the declines that u has inherited. automatic has the
// addresses of Candor's own merges.
func listPullRequests(u *candorv1alpha1.ImageUpdate, automatic sets.Set[string]) []happening {
	events := slices.Clone(u.Status.PullRequestHistory)
	addUndated := func(state candorv1alpha1.PullRequestState, url, version string) {
		isSame := func(e candorv1alpha1.PullRequestEvent) bool { return e.State == state && e.URL == url }
		if url != "" && !slices.ContainsFunc(events, isSame) {
			events = append(events, candorv1alpha1.PullRequestEvent{State: state, URL: url, Version: version})
		}
	}

	pr := cmp.Or(u.Status.PullRequest, &candorv1alpha1.PullRequestStatus{})
	for _, d := range pr.DeclinedPullRequests {
		state := candorv1alpha1.PullRequestDeclined
		if d.Reverted {
			state = candorv1alpha1.PullRequestReverted
		}
		addUndated(state, d.URL, d.Version)
	}
	addUndated(pr.State, pr.URL, pr.Tag)

	var list []happening
	for _, e := range events {
		row, isKnown := pullRequestRows[e.State]
		if e.State == candorv1alpha1.PullRequestMerged && automatic.Has(e.URL) {
			row.format = "Candor merged the pull request for %s."
		}
		if isKnown {
			list = append(list, happening{e.Time.Time, row.name, fmt.Sprintf(row.format, e.Version), e.URL})
		}
	}
	return list
}

func listRollouts(u *candorv1alpha1.ImageUpdate, f *candorv1alpha1.Finding) []happening {
	var list []happening
	add := func(t metav1.Time, name, text string) {
		if !t.IsZero() {
			list = append(list, happening{time: t.Time, name: name, text: text})
		}
	}

	for _, r := range u.Status.Rollouts {
		if r.Container.Finding == f.Name {
			if r.State == candorv1alpha1.RolloutBlocked { // the cause is no longer that of an earlier failure
				add(r.StartTime, "Blocked", fmt.Sprintf("The rollout of %s began, and is blocked, because %s.", r.Version(), rollout.DescribeCause(r.Cause)))
				continue
			}
			add(r.FailureTime, "Failed", fmt.Sprintf("The rollout of %s failed, because %s.", r.Version(), rollout.DescribeCause(r.Cause)))
			add(r.ReadyTime, "Deployed", fmt.Sprintf("All Pods were ready with %s.", r.Version()))
		}
	}
	return list
}

// listBadResults returns the versions that another namespace has failed with, or has taken back.
func listBadResults(u *candorv1alpha1.ImageUpdate, updates []candorv1alpha1.ImageUpdate) []happening {
	var list []happening
	for i := range u.Status.Candidates {
		if c := &u.Status.Candidates[i]; imageupdate.HasBadRollout(c) && c.RolloutResult.OtherNamespace {
			effect := "needs a review"
			if imageupdate.IsHeldByStaging(c) {
				effect = "is held back"
			}
			text := fmt.Sprintf("The update to %s %s, because %s.", c.Version(), effect, imageupdate.DescribeBadResult(c.RolloutResult))
			list = append(list, happening{time: c.RolloutResult.Time.Time, name: "Objection", text: strings.TrimSpace(text + " " + rollout.DescribeWitness(u, c, updates))})
		}
	}
	return list
}
