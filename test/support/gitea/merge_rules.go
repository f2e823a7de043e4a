// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"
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

// ChangeBase changes the base branch of a pull request.
func (r *Repository) ChangeBase(number int64, base string) {
	r.t.Helper()
	r.send(http.MethodPatch, fmt.Sprint("/pulls/", number), map[string]string{"base": base})
}

// AddReview submits a review and returns its ID. The event is "APPROVED", "REQUEST_CHANGES" or "COMMENT".
func (r *Repository) AddReview(number int64, event string) int64 {
	r.t.Helper()
	var review struct{ ID int64 }
	body := r.send(http.MethodPost, fmt.Sprintf("/pulls/%d/reviews", number), map[string]string{"event": event, "body": "Review"})
	check(r.t, json.Unmarshal(body, &review))
	return review.ID
}

// UpdateBranch merges the base branch into a pull request's branch.
func (r *Repository) UpdateBranch(number int64) {
	r.t.Helper()
	r.send(http.MethodPost, fmt.Sprintf("/pulls/%d/update", number), nil)
}

// WaitUntilBehind waits until only an outdated branch blocks a pull request. Gitea compares the branches in the background.
func (r *Repository) WaitUntilBehind(number int64) {
	r.t.Helper()
	r.waitForRefusal(number, "behind the base branch")
}

// WaitUntilMergeable waits until no rule blocks a pull request.
func (r *Repository) WaitUntilMergeable(number int64) {
	r.t.Helper()
	r.waitForRefusal(number, "head out of date")
}

// waitForRefusal requests the merge of a commit that does not exist, because Gitea names a blocking rule only in a refusal.
func (r *Repository) waitForRefusal(number int64, cause string) {
	r.t.Helper()
	request := map[string]string{"Do": "squash", "head_commit_id": strings.Repeat("1", 40)}
	for {
		status, body := r.try(http.MethodPost, fmt.Sprintf("/pulls/%d/merge", number), request)
		if strings.Contains(string(body), cause) {
			return
		}
		if status != http.StatusMethodNotAllowed && status != http.StatusConflict {
			r.t.Fatalf("checking pull request %d: status %d: %s", number, status, body)
		}
		time.Sleep(100 * time.Millisecond)
	}
}
