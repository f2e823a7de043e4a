// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"maps"
	"net/http"
	"slices"
)

// The states of a review, as GitHub spells them.
const (
	Approved         = "APPROVED"
	ChangesRequested = "CHANGES_REQUESTED"
	Commented        = "COMMENTED"
	Dismissed        = "DISMISSED"
)

// Review is a user's review. To dismiss a review, change its state, as GitHub does.
type Review struct {
	User  int64
	State string
}

// AddReview submits a review. A request for changes stands until the same user approves, also after new commits.
func (s *Server) AddReview(number, user int64, state string) {
	s.Edit(number, func(p *PullRequest) { p.Reviews = append(p.Reviews, Review{User: user, State: state}) })
}

// findVerdicts returns the state of each user's latest review that is more than a comment.
func (p *PullRequest) findVerdicts() map[int64]string {
	latest := map[int64]string{}
	for _, review := range p.Reviews {
		if review.State != Commented {
			latest[review.User] = review.State
		}
	}
	return latest
}

// HasRequestForChanges reports whether the latest verdict of a reviewer blocks the pull request.
func (p *PullRequest) HasRequestForChanges() bool {
	return slices.Contains(slices.Collect(maps.Values(p.findVerdicts())), ChangesRequested)
}

// listReviews starts with the oldest review, and includes those that a later one has replaced.
func (g gitHub) listReviews(r *http.Request) (int, any) {
	p := g.pull(r)
	if p == nil {
		return http.StatusNotFound, "Not Found"
	}

	list := []object{}
	for i, review := range p.Reviews {
		list = append(list, object{"id": i + 1, "user": object{"id": review.User}, "state": review.State})
	}
	return http.StatusOK, selectPage(r, list, 30)
}

// listReviewers has one entry for each user. Unlike the merge status, it shows a request for changes in all tiers.
func (g gitLab) listReviewers(r *http.Request, _ http.Header) (int, any) {
	p := g.pull(r)
	if p == nil {
		return http.StatusNotFound, "404 Not found"
	}

	states := map[string]string{Approved: "approved", ChangesRequested: "requested_changes", Dismissed: "unreviewed"}
	verdicts := p.findVerdicts()
	list := []object{}
	for _, user := range slices.Sorted(maps.Keys(verdicts)) {
		list = append(list, object{"user": object{"id": user}, "state": states[verdicts[user]]})
	}
	return http.StatusOK, selectPage(r, list, 20)
}
