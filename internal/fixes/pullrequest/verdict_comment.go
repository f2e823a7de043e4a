// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// VerdictComment is Candor's comment on another tool's pull request. All ImageUpdates that list the pull request arrive at the same one.
type VerdictComment struct {
	Text string
	// Version and Hash are the values for an Other's CommentedVersion and CommentHash.
	Version, Hash string

	// previous is the Hash of the comment that this one corrects. It can be empty.
	previous string
}

func verdictMarker(hash string) string { return "<!-- candor verdict " + hash + " -->" }

func retractionHash(retracted string) string { return Hash("retracted", retracted) }

// IsAmong reports whether a pull request already has the comment, from any namespace or cluster. comments starts with the oldest.
func (v *VerdictComment) IsAmong(comments []string) bool {
	for _, comment := range slices.Backward(comments) {
		has := func(hash string) bool { return strings.Contains(comment, verdictMarker(hash)) }

		switch {
		case has(v.Hash):
			return true
		case has(v.previous), has(retractionHash(v.Hash)):
			return false // a verdict can return, so an older comment does not count
		}
	}
	return false
}

// CommentFor returns the comment that one of the Record's other pull requests lacks, or nil.
func CommentFor(f Facts, pull *forge.PullRequest, omitVulnerabilities bool) *VerdictComment {
	other := FindOther(f.Record.Others, pull.Number)
	j := f.Judge(other.URL)
	rows := f.listRows(j)
	v := f.chooseComment(other, rows, omitVulnerabilities)
	if v == nil || v.Hash == other.CommentHash || f.awaitsMore(j, pull) {
		return nil
	}

	isRetraction := v.Hash == retractionHash(other.CommentHash)
	if own := j.RowOf(f.Update); own != nil && f.isListed(own) && !isRetraction {
		v.Version = commentedVersion(own)
	}
	if !isRetraction && slices.ContainsFunc(j, func(r *judgment.Row) bool { return r.Other.CommentHash != "" }) {
		v.Text += "This comment replaces Candor's earlier comments about the same images and cluster.\n\n"
	}
	v.Text += verdictMarker(v.Hash)
	v.previous = other.CommentHash
	return v
}

func commentedVersion(r *judgment.Row) string {
	return r.Other.Version + "@" + cmp.Or(r.Other.Digest, ptr.Deref(r.Candidate, candorv1alpha1.Candidate{}).Digest)
}

// isListed reports whether a comment shows a row. Of an outdated comparison, only an objection remains.
func (f Facts) isListed(r *judgment.Row) bool {
	isWorthStating := r.Effect != judgment.Allow || !f.factsOf(r).isComparisonOutdated()
	return r.IsInFiles && isWorthStating
}

// listRows returns the rows of a comment. The namespaces that run an image share its gravest row, as do the images of one release.
func (f Facts) listRows(j judgment.Judgment) []*judgment.Row {
	var rows []*judgment.Row
	for _, r := range j {
		isRepeated := slices.ContainsFunc(rows, func(listed *judgment.Row) bool {
			isSamePlace := r.Other.IsConfirmed() && listed.Other.PlaceHash == r.Other.PlaceHash
			isSameUpdate := isSamePlace || listed.String() == r.String()
			return isSameUpdate && runningVersion(listed.Update) == runningVersion(r.Update)
		})
		if !isRepeated && f.isListed(r) {
			rows = append(rows, r)
		}
	}
	return rows
}

func (f Facts) chooseComment(other *Other, rows []*judgment.Row, omitVulnerabilities bool) *VerdictComment {
	switch {
	case !slices.ContainsFunc(rows, f.hasResult):
		return f.retract(other, rows)
	case len(rows) > 1:
		return &VerdictComment{Text: describeGroup(rows, omitVulnerabilities) + describeExtent(rows, f.Cluster), Hash: hashReview(rows, hashGroup(rows))}
	case rows[0].IsGain() && !imageupdate.IsJudged(rows[0].Update), HasNewJudgments(f.factsOf(rows[0])): // the update to merge instead can still change
		return nil
	default:
		single := f.newImageComment(rows[0], omitVulnerabilities)
		return &VerdictComment{Text: single.describe() + describeExtent(rows, f.Cluster), Hash: hashReview(rows, single.hash())}
	}
}

// hasResult reports whether a row is worth a comment. A rejection stays true after the running image has changed.
func (f Facts) hasResult(r *judgment.Row) bool {
	isCurrent := r.Effect == judgment.Reject || !f.factsOf(r).isComparisonOutdated()
	return r.HasResult() && isCurrent
}

// awaitsMore reports whether a comment would soon need a correction. A new objection does not wait.
func (f Facts) awaitsMore(j judgment.Judgment, pull *forge.PullRequest) bool {
	own := j.RowOf(f.Update)
	objects := own != nil && own.IsScanned && own.Effect != judgment.Allow && !j[0].IsGraverThan(own)
	if objects && (recordOf(f.Update).NeedsComment || own.Objection != judgment.Stored(f.Update, own.Other.URL).Objection) {
		return false
	}

	isRecent := func(r *judgment.Row) bool { return f.Now.Sub(r.Other.FirstSeenTime.Time) < scanTime }
	awaitsReading := func(r *judgment.Row) bool { return isRecent(r) && !r.Other.IsConfirmed() && !r.IsObsolete() }
	awaitsSibling := slices.ContainsFunc(j, isRecent) && len(ListUnaware(f, pull)) > 0
	return awaitsSibling || slices.ContainsFunc(j, (*judgment.Row).AwaitsScan) || slices.ContainsFunc(j, awaitsReading)
}

// isComparisonOutdated reports whether the image that the candidates were compared with is gone, or is about to be replaced.
func (f Facts) isComparisonOutdated() bool {
	isInGit := Condition(f.Update).Reason == candorv1alpha1.ReasonRolloutPending
	if f.Edit != nil {
		isInGit = f.Edit.Outcome == manifest.AlreadyUpdated
	}
	return isInGit || f.Record.State == candorv1alpha1.PullRequestMerged || f.IsObsolete()
}

// retract withdraws the last comment if no row has a result, and repeats any objection. It returns nil if that comment is still true.
func (f Facts) retract(other *Other, rows []*judgment.Row) *VerdictComment {
	const next = ".** Candor compares the update again if the next version that runs has Findings."
	text := "Candor's comparison with " + code(nameOf(f.Update, Subject(f.Update))+" "+runningVersion(f.Update)) + " is outdated, because "

	switch {
	case other.CommentedVersion == "", f.isComparisonOutdated() && other.Number == f.Record.Number:
		return nil
	case f.Record.State == candorv1alpha1.PullRequestMerged:
		text += fmt.Sprintf("%s (%s) was merged", f.Record.URL, code(f.Record.Tag)) + next
	case f.IsObsolete():
		text += "that version has no open Findings in namespace " + code(f.Update.Namespace) + " now" + next
	case f.isComparisonOutdated():
		text += "the base branch sets a newer version" + next
	case slices.ContainsFunc(rows, func(r *judgment.Row) bool { return commentedVersion(r) == other.CommentedVersion }): // a rescan has failed
		return nil
	default:
		text = "This pull request no longer sets the image that Candor scanned.** Candor has no verdict on what it sets now."
	}

	if len(rows) > 0 && rows[0].Effect != judgment.Allow {
		text = describeJudgment(rows) + " " + text
	}
	return &VerdictComment{Text: "**" + text + "\n\n", Hash: retractionHash(other.CommentHash)}
}
