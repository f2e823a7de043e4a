// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

// getStatus has the state "pending" because no commit has statuses.
func (g gitHub) getStatus(*http.Request) (int, any) {
	if g.HidesChecks {
		return http.StatusForbidden, notAccessible
	}

	return http.StatusOK, object{"state": "pending", "total_count": 0, "statuses": []object{}}
}

// listCheckRuns starts with the newest run, and includes those that a later one has replaced.
func (g gitHub) listCheckRuns(r *http.Request) (int, any) {
	isFineGrained := r.Header.Get("Authorization") == "Bearer "+FineGrainedToken
	if g.HidesChecks || (isFineGrained && g.isPrivate()) {
		return http.StatusForbidden, notAccessible
	}

	list := []object{}
	for i, run := range slices.Backward(g.findRuns(r.PathValue("id"))) {
		out := formatRun(i+1, run)
		out["app"], out["started_at"] = object{"id": 1}, time.Unix(run.Start, 0)
		if run.Conclusion != "" {
			out["completed_at"] = time.Unix(run.End, 0)
		}
		list = append(list, out)
	}
	return http.StatusOK, object{"total_count": len(list), "check_runs": selectPage(r, list, 30)}
}

// listWorkflowRuns is like listCheckRuns, but has only the runs of GitHub Actions.
func (g gitHub) listWorkflowRuns(r *http.Request) (int, any) {
	if g.HidesChecks {
		return http.StatusForbidden, notAccessible
	}

	list := []object{}
	for i, run := range slices.Backward(g.findRuns(r.URL.Query().Get("head_sha"))) {
		out := formatRun(i+1, run)
		out["workflow_id"], out["event"] = run.Workflow, "pull_request"
		list = append(list, out)
	}
	return http.StatusOK, object{"total_count": len(list), "workflow_runs": selectPage(r, list, 30)}
}

// findRuns returns the runs of all pull requests whose latest commit has the given ID.
func (s *Server) findRuns(id string) (found []Run) {
	for _, p := range s.pulls {
		if p.Commit == id {
			found = slices.Concat(found, p.Runs, newRuns("test", p.Check))
		}
	}
	return found
}

// newRuns returns no run for an empty state, and otherwise one.
func newRuns(job, state string) []Run {
	if state == "" {
		return nil
	}
	return []Run{{Job: job, Conclusion: strings.TrimPrefix(state, "pending")}}
}

// formatRun returns the fields that a check run and a workflow run share.
func formatRun(id int, run Run) object {
	if run.Conclusion == "" {
		return object{"id": id, "name": run.Job, "status": "in_progress", "conclusion": nil}
	}
	return object{"id": id, "name": run.Job, "status": "completed", "conclusion": run.Conclusion}
}

// mergedResultPrefix starts the ID of a commit that GitLab has created by merging the commit with the rest of the ID.
const mergedResultPrefix = "merged-"

// formatPipeline returns nil without a pipeline. Until a commit has one, GitLab shows that of the previous commit.
func (g gitLab) formatPipeline(p *PullRequest) object {
	id, state := p.Commit, p.Check
	if state == "" {
		id, state = p.previousCommit, p.previousCheck
	}
	if state == "" {
		return nil
	}

	out := object{"sha": id, "ref": p.Branch, "status": strings.Replace(state, "failure", "failed", 1)}
	if g.TestsMergedResults {
		out["sha"], out["ref"] = mergedResultPrefix+id, fmt.Sprintf("refs/merge-requests/%d/merge", p.Number)
	}
	return out
}

func (g gitLab) getMergedResult(r *http.Request, _ http.Header) (int, any) {
	if head, exists := strings.CutPrefix(r.PathValue("id"), mergedResultPrefix); exists {
		return http.StatusOK, object{"id": r.PathValue("id"), "parent_ids": []string{g.branches["main"], head}}
	}
	return http.StatusNotFound, "404 Commit Not Found"
}
