// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"encoding/json"
	"fmt"
	"net/http"
)

// RequireUpToDate lets a pull request be merged into "main" only if its branch is up to date, and the named check has passed. The owner
// can still commit to "main".
func (r *Repository) RequireUpToDate(check string) {
	r.t.Helper()
	r.send(http.MethodPost, "/branch_protections", map[string]any{
		"rule_name": "main", "block_on_outdated_branch": true,
		"enable_status_check": true, "status_check_contexts": []string{check},
		"enable_push": true, "enable_push_whitelist": true, "push_whitelist_usernames": []string{Owner},
	})
}

// RequireSquash forbids all other merge methods.
func (r *Repository) RequireSquash() {
	r.t.Helper()
	r.send(http.MethodPatch, "", map[string]any{
		"has_pull_requests": true, "allow_squash_merge": true, "default_merge_style": "squash",
		"allow_merge_commits": false, "allow_rebase": false, "allow_rebase_explicit": false, "allow_fast_forward_only_merge": false,
	})
}

// ChangeBase changes the base branch of a pull request.
func (r *Repository) ChangeBase(number int64, base string) {
	r.t.Helper()
	r.send(http.MethodPatch, fmt.Sprint("/pulls/", number), map[string]string{"base": base})
}

// AddWriter creates a user who can write to the repository, and returns the repository as that user sees it.
func (r *Repository) AddWriter(name string) *Repository {
	r.t.Helper()
	r.server.administer(r.t, "admin user create --username "+name+" --email "+name+"@example.com --random-password --must-change-password=false")
	r.send(http.MethodPut, "/collaborators/"+name, map[string]any{"permission": "write"})
	return &Repository{server: r.server, t: r.t, path: r.path, Token: r.server.createToken(r.t, name, "write:repository")}
}

// AddReview submits a review and returns its ID. The event is "APPROVED", "REQUEST_CHANGES" or "COMMENT".
func (r *Repository) AddReview(number int64, event string) int64 {
	r.t.Helper()
	var review struct{ ID int64 }
	body := r.send(http.MethodPost, fmt.Sprintf("/pulls/%d/reviews", number), map[string]string{"event": event, "body": "Review"})
	check(r.t, json.Unmarshal(body, &review))
	return review.ID
}

// DismissReview dismisses a review.
func (r *Repository) DismissReview(number, id int64) {
	r.t.Helper()
	r.send(http.MethodPost, fmt.Sprintf("/pulls/%d/reviews/%d/dismissals", number, id), map[string]string{"message": "Resolved"})
}

// WaitForQueues waits until Gitea has processed all commits, which it does in the background.
func (r *Repository) WaitForQueues() {
	r.t.Helper()
	r.server.administer(r.t, "manager flush-queues")
}
