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

func (p *PullRequest) hasRequestForChanges() bool {
	latest := map[int64]string{}
	for _, review := range p.Reviews {
		if review.State != Commented {
			latest[review.User] = review.State
		}
	}
	return slices.Contains(slices.Collect(maps.Values(latest)), ChangesRequested)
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

// getMergeStatus returns the first cause that blocks a merge.
func (g gitLab) getMergeStatus(p *PullRequest) string {
	switch {
	case p.State != "open":
		return "not_open"
	case gitLabDraft.MatchString(p.Title):
		return "draft_status"
	case p.hasRequestForChanges():
		return "requested_changes"
	default:
		return "mergeable"
	}
}
