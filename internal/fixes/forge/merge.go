// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"strings"
)

// Hold is the reason why a server's rules prevent a merge.
type Hold string

// The holds.
const (
	// HoldPending ends without a person, such as when the server has compared the branches, or when a required check has reported.
	HoldPending Hold = "Pending"
	// HoldApproval means that a required review is missing.
	HoldApproval Hold = "Approval"
	// HoldBehind means that a rule requires the branch to be up to date.
	HoldBehind Hold = "Behind"
	// HoldRule stands for any other rule, and for a conflict.
	HoldRule Hold = "Rule"
	// HoldQueue means that the base branch has a merge queue or a merge train.
	HoldQueue Hold = "Queue"
	// HoldPermission means that the credentials may not merge, or that no merge method is allowed.
	HoldPermission Hold = "Permission"
)

// MergeState is the result of a server's rules for a pull request.
type MergeState struct {
	// Hold is empty if the rules are met without any bypass.
	Hold Hold
	// Detail has whole sentences with the server's state and the remedy. It can be empty for HoldPending.
	Detail string
	// method is the server's name of the merge method. It is empty if there is a hold.
	method string
}

var remedies = map[Hold]string{
	HoldPending:    "Candor will retry.",
	HoldApproval:   "Approve the pull request.",
	HoldBehind:     "Update the pull request's branch.",
	HoldRule:       "Open the pull request to see the rule or the conflict.",
	HoldQueue:      "Add the pull request to the queue yourself, because Candor only merges directly.",
	HoldPermission: "Allow the credentials of Candor to merge into the base branch.",
}

// hold returns a state whose detail starts with a clause.
func hold(h Hold, format string, values ...any) MergeState {
	return MergeState{Hold: h, Detail: fmt.Sprintf(format, values...) + ". " + remedies[h]}
}

var noMethod = MergeState{
	Hold:   HoldPermission,
	Detail: "The repository and its rules allow no merge method that Candor can use. Allow squash merges, merge commits or rebasing.",
}

// awaitChecks returns the hold for required checks that have not passed.
func awaitChecks(names []string) MergeState {
	return MergeState{Hold: HoldPending, Detail: fmt.Sprintf("The base branch requires checks that have not passed: %.200s.", strings.Join(names, ", "))}
}

// isSameAs reports whether the server still has the pull request that the caller has read.
func (p *PullRequest) isSameAs(current *PullRequest) bool {
	return current.State == Open && current.Commit == p.Commit && current.Base == p.Base
}

// checkMerge prevents a request that could bypass a rule, or that any commit would satisfy.
func checkMerge(pull *PullRequest, state MergeState) error {
	if state.method == "" || state.Hold != "" || pull.Commit == "" {
		return errors.New("a merge needs a commit, and a result of GetMergeState without a hold")
	}
	return nil
}

// MayPassLater reports whether Merge has failed for a reason that can end without a person. Unless IsRefusal is true too, the server may
// have merged the pull request.
func MayPassLater(err error) bool { return HoldOf(err) == HoldPending || IsTemporary(err) }

// HoldOf returns the hold that an error of Merge shows, or "" if the server has not responded with an error.
func HoldOf(err error) Hold {
	if e, isResponse := errors.AsType[*Error](err); isResponse {
		return e.hold
	}
	return ""
}

// refusals has parts of the servers' messages in lowercase, because one status stands for most reasons. The first match applies.
var refusals = []struct {
	hold  Hold
	texts []string
}{
	{HoldQueue, []string{"merge queue", "merge train"}},
	{HoldPermission, []string{"not allowed to merge", "not authorized to push", "merges are not allowed", "commits are not allowed", "merge style"}},
	{HoldApproval, []string{"approving review", "enough approvals", "code owner review", "official review requests", "requested changes"}},
	{HoldBehind, []string{"behind the base branch"}},
	// GitHub and GitLab give no reason if they compare the branches again. The next GetMergeState shows a lasting one.
	{HoldPending, []string{"is not mergeable", "405 method not allowed", "branch cannot be merged"}},
	{HoldPending, []string{"branch was modified", "out of date", "sha does not match", "try again later", "required status check"}},
	{HoldPending, []string{"already in progress", "already merged"}},
}

func classifyRefusal(f failure) Hold {
	if f.IsRateLimit || !IsRefusal(f.Error) {
		return HoldPending
	}
	for _, refusal := range refusals {
		if f.mentions(refusal.texts...) {
			return refusal.hold
		}
	}

	hidesDenial := f.Status == http.StatusNotFound && f.Remedy != "" // GitHub's response to a user who can only read
	if f.Status == http.StatusUnauthorized || f.Status == http.StatusForbidden || hidesDenial {
		return HoldPermission
	}
	return HoldRule
}

// explainRefusal adds the hold and its remedy to an error response to a merge.
func explainRefusal(err error) error {
	if e, isResponse := errors.AsType[*Error](err); isResponse {
		e.hold = classifyRefusal(failure{Error: e})
		e.Remedy = cmp.Or(e.Remedy, remedies[e.hold])
	}
	return err
}

// notMerged is the error for a successful response that does not confirm the merge. It is no refusal, because the merge can
// still happen.
func notMerged(h Hold, message string) error {
	return &Error{Status: http.StatusAccepted, Message: message, Remedy: remedies[h], IsWrite: true, hold: h}
}
