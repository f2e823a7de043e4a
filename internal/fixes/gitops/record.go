// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// These are the limits of the fields in status.pullRequest.
const maxDeclinedTags, maxDiff, maxURL = 32, 4096, 2048

// Record is an ImageUpdate's status.pullRequest. The functions that take one return a changed copy.
type Record = candorv1alpha1.PullRequestStatus

// Forget keeps only the fields that outlast a pull request.
func Forget(r Record) Record {
	return Record{DeclinedTags: r.DeclinedTags, Rendering: r.Rendering, Wait: r.Wait}
}

// Paused is for a record that Candor stops checking. It keeps an open pull request. Otherwise, Candor could later open a second one for the
// same place, or close one that a user has edited.
func Paused(r Record) Record {
	r.Wait = nil
	if r.State != candorv1alpha1.PullRequestOpen && r.State != candorv1alpha1.PullRequestPaused {
		return Forget(r)
	}
	r.State = candorv1alpha1.PullRequestPaused
	r.InputsHash = ""
	r.NextCheckTime = metav1.Time{}
	return r
}

// Diff returns the value for a record's diff.
func Diff(found manifest.Result) string {
	var diff string
	for _, e := range found.Edits {
		diff += e.Diff
	}
	return strings.ToValidUTF8(diff[:min(len(diff), maxDiff)], "")
}

// URL returns the address of a pull request for a record or a message.
func URL(pull *forge.PullRequest) string { return fault.OneLine(pull.URL, maxURL) }

func textHash(pull *forge.PullRequest) string { return Hash(pull.Title, strings.TrimSpace(pull.Body)) }

// IsAsRecorded reports whether an open pull request seems unchanged. A server can report a new commit late, so read the branch before a write.
func IsAsRecorded(r Record, pull *forge.PullRequest) bool {
	return r.State == candorv1alpha1.PullRequestOpen && r.Commit == pull.Commit && r.TextHash == textHash(pull)
}

// ObserveOpen records an open pull request, and whether a user has changed it. head is the latest commit of its branch.
func ObserveOpen(r Record, pull *forge.PullRequest, head forge.Commit, owner string) Record {
	// The owner is checked only once, because it changes if the OperatingPolicy is created again.
	isForeign := r.TextHash == "" && !IsOwnBody(pull.Body, owner)
	isReopened := IsClosedBody(pull.Body) || slices.Contains(r.DeclinedTags, r.Tag)
	r.Commit = cmp.Or(r.Commit, head.ID)
	r.TextHash = cmp.Or(r.TextHash, textHash(pull))
	hasOtherCommit := r.Commit != head.ID || !IsOwnCommit(head.Message, r.Branch)
	isEdited := r.TextHash != textHash(pull)
	r.LeftAlone = r.LeftAlone || isForeign || isReopened || hasOtherCommit || isEdited
	r.State = candorv1alpha1.PullRequestOpen
	r.DeclinedTags = withoutTag(r.DeclinedTags, r.Tag)
	return r
}

// ObserveEnded records a pull request that is merged or closed.
func ObserveEnded(r Record, pull *forge.PullRequest) Record {
	r.Caveat = ""
	wasOpenWithThisText := r.TextHash == textHash(pull) // Candor's closing note stays when a user reopens the pull request
	switch {
	case pull.State == forge.Merged:
		r.State = candorv1alpha1.PullRequestMerged
		r.DeclinedTags = withoutTag(r.DeclinedTags, r.Tag)
	case IsClosedBody(pull.Body) && !wasOpenWithThisText:
		r.State = candorv1alpha1.PullRequestClosed
	default:
		r.State = candorv1alpha1.PullRequestDeclined
		r.DeclinedTags = withTag(r.DeclinedTags, r.Tag)
	}
	return r
}

// Reverted records that the base branch has lost the change of a merged pull request.
func Reverted(r Record) Record {
	r.State = candorv1alpha1.PullRequestReverted
	r.DeclinedTags = withTag(r.DeclinedTags, r.Tag)
	return r
}

// WatchedTags returns the most recently declined tags, apart from the record's own. A user can reopen their pull requests.
func WatchedTags(r Record) []string {
	const maxWatched = 3
	tags := withoutTag(r.DeclinedTags, r.Tag)
	return tags[max(len(tags)-maxWatched, 0):]
}

func withoutTag(tags []string, tag string) []string {
	return slices.DeleteFunc(slices.Clone(tags), func(other string) bool { return other == tag })
}

func withTag(tags []string, tag string) []string {
	if slices.Contains(tags, tag) {
		return tags
	}
	return slices.Concat(tags[max(len(tags)+1-maxDeclinedTags, 0):], []string{tag})
}
