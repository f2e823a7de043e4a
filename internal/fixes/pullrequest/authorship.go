// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// MayBeUpdated reports whether the only news about Candor's own pull request is a commit, which the server may have made to bring the branch
// up to date. head is as for ObserveOpen.
func MayBeUpdated(r Record, pull *forge.PullRequest, head forge.Commit) bool {
	isOwn := r.Ownership() == candorv1alpha1.OwnPullRequest && r.State == candorv1alpha1.PullRequestOpen
	hasNewCommit := head.ID != "" && head.ID != r.Commit
	isBeingRevised := r.TextHash == "" && r.Commit != ""
	hasOwnText := isBeingRevised || hasRecordedText(r, pull)
	return isOwn && hasNewCommit && hasOwnText
}

// ObserveUpdate accepts a new commit as Candor's own if the pull request still changes only the recorded lines. Closing such a pull request
// loses no user's work. lines is the result of ListChangedLines.
func ObserveUpdate(r Record, commit string, lines []string) Record {
	var recorded []string
	for line := range strings.SplitSeq(r.Diff, "\n") {
		isHeader := strings.HasPrefix(line, "--- a/") || strings.HasPrefix(line, "+++ b/") || strings.HasPrefix(line, "@@")
		if line != "" && !isHeader {
			recorded = append(recorded, line)
		}
	}
	slices.Sort(recorded)

	if len(lines) > 0 && slices.Equal(slices.Sorted(slices.Values(lines)), recorded) {
		r.Commit = commit
		r.JudgedCommit = commit
	}
	return r
}

// readTitle returns the title that Candor gave a pull request, or an empty string if the latest commit does not show it. The current title
// proves nothing, because a user may have edited it before Candor first saw the pull request.
func readTitle(pull *forge.PullRequest, head forge.Commit, branch string) string {
	if !IsOwnCommit(head.Message, branch) {
		return ""
	}

	subject, _, _ := strings.Cut(head.Message, "\n")
	if subject == subjectOf(TitleOf(pull)) { // a long title is cut off there
		return TitleOf(pull)
	}
	return fault.OneLine(subject, maxTitle)
}

// TitleOf returns a pull request's title as a record stores it.
func TitleOf(pull *forge.PullRequest) string { return fault.OneLine(pull.ReadyTitle(), maxTitle) }

// NeedsTitle reports whether only the latest commit can show the title that Candor gave an open pull request.
func NeedsTitle(r Record, pull *forge.PullRequest) bool {
	return r.Title == "" && !hasRecordedText(r, pull)
}

// ObserveTarget records the base branch that Candor judges, and the title of an unedited open pull request. A user who has chosen another
// base branch or title has taken the pull request over.
func ObserveTarget(r Record, pull *forge.PullRequest, base string) Record {
	if r.Title == "" && hasRecordedText(r, pull) {
		r.Title = TitleOf(pull)
	}

	r.JudgedBranch = fault.OneLine(base, maxBranch)
	r.LeftAlone = r.LeftAlone || isRetargeted(pull, base) || r.Title != TitleOf(pull)
	return r
}

func isRetargeted(pull *forge.PullRequest, base string) bool {
	return pull.Base != "" && pull.Base != base
}

// IsHeldAsDraft reports whether a user has turned a pull request into a draft.
func IsHeldAsDraft(pull *forge.PullRequest) bool {
	hasDraftMark := pull.IsDraft || pull.Title != pull.ReadyTitle()
	return hasDraftMark && !isTradeOffBody(pull.Body)
}
