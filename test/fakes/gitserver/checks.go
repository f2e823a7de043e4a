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

// getStatus has the state "pending" for a commit without statuses.
func (g gitHub) getStatus(r *http.Request) (int, any) {
	if g.HidesChecks {
		return http.StatusForbidden, notAccessible
	}

	states, list := g.findChecks(r.PathValue("id")).statuses, []object{}
	for i, state := range states {
		list = append(list, object{"context": fmt.Sprint("status-", i+1), "state": state})
	}
	return http.StatusOK, object{"state": combineStates(states), "total_count": len(list), "statuses": selectPage(r, list, 30)}
}

func combineStates(states []string) string {
	switch {
	case slices.Contains(states, "failure"), slices.Contains(states, "error"):
		return "failure"
	case len(states) == 0, slices.Contains(states, "pending"):
		return "pending"
	default:
		return "success"
	}
}

// listCheckRuns starts with the newest run, and includes those that a later one has replaced.
func (g gitHub) listCheckRuns(r *http.Request) (int, any) {
	isFineGrained := r.Header.Get("Authorization") == "Bearer "+FineGrainedToken
	if g.HidesChecks || (isFineGrained && g.IsPrivate) {
		return http.StatusForbidden, notAccessible
	}

	found := g.findChecks(r.PathValue("id"))
	list := []object{}
	for i, run := range slices.Backward(slices.Concat(found.actionsRuns, found.appRuns)) {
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
	for i, run := range slices.Backward(g.findChecks(r.URL.Query().Get("head_sha")).actionsRuns) {
		out := formatRun(i+1, run)
		out["workflow_id"], out["event"] = run.Workflow, "pull_request"
		list = append(list, out)
	}
	return http.StatusOK, object{"total_count": len(list), "workflow_runs": selectPage(r, list, 30)}
}

// findChecks returns the checks of all pull requests whose latest commit has the given ID.
func (s *Server) findChecks(id string) (found checks) {
	for _, p := range s.pulls {
		if p.Commit == id {
			found.statuses = append(found.statuses, p.Statuses...)
			found.actionsRuns = slices.Concat(found.actionsRuns, p.Runs, newRuns("test", p.Check))
			found.appRuns = append(found.appRuns, newRuns("app", p.AppCheck)...)
		}
	}
	return found
}

type checks struct {
	statuses             []string
	actionsRuns, appRuns []Run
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
