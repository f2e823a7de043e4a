// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"regexp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// This file recognizes the comments of earlier versions, so that an upgrade repeats none that is still true. Those versions wrote a comment
// for each image. The markers of 0.7.0 and 0.8.0 omit some facts, which only their sentences have. Never change the literals in this file.

// listParts returns the comments that an earlier version would have written. rows starts with the gravest.
func (f Facts) listParts(rows []*judgment.Row, omitVulnerabilities bool) []imageComment {
	if needsReview(rows) { // earlier versions advised the merge
		return nil
	}

	var parts []imageComment
	for _, r := range rows {
		if f.hasResult(r) {
			parts = append(parts, f.newImageComment(r, rows[0], omitVulnerabilities))
		}
	}
	return parts
}

// hasEarlierComments reports whether the last comment of each row, and that of the ImageUpdate, is one from 0.9.0 that is still true.
func (f Facts) hasEarlierComments(j judgment.Judgment, rows []*judgment.Row, other *Other) bool {
	if needsReview(rows) {
		return false
	}

	isStillTrue := func(r *judgment.Row) bool {
		return r != nil && f.hasResult(r) && r.Other.CommentHash == f.newImageComment(r, j[0], false).hash()
	}
	if other.CommentedVersion != "" && !isStillTrue(j.RowOf(f.Update)) {
		return false
	}
	return !slices.ContainsFunc(rows, func(r *judgment.Row) bool { return f.hasResult(r) && !isStillTrue(r) })
}

func (e imageComment) isAboutSameScan(comment postedComment) bool {
	if !e.row.IsScanned {
		return false
	}

	// A warning of version 0.7.0 names no image.
	isSameVersion := e.row.Other.CommentedVersion == "" || e.row.Other.CommentedVersion == commentedVersion(e.row)
	isWarning := isSameVersion && !e.row.IsGain() && comment.has("<!-- candor caveat Rejected -->")
	return isWarning || comment.has("<!-- candor scan "+e.hashScan()+" -->")
}

// earlierAlternative matches the pull request that a comment has recommended.
var earlierAlternative = regexp.MustCompile(`(?:Candor's pull request|Pull request) (\S+)`)

func (e imageComment) isStillTrue(comment postedComment) bool {
	if named := earlierAlternative.FindStringSubmatch(string(comment)); named != nil && (e.alternative == nil || e.alternative.url != named[1]) {
		return false
	}

	namesProposal := e.alternative != nil && comment.has("Candor's proposal "+code(e.alternative.candidate.Version()))
	hasOtherProposal := comment.has("Candor's proposal ") && !namesProposal
	hasOtherDate := comment.has("Do not merge before") && !comment.has("Do not merge before "+e.cause.End.Format(time.DateOnly))
	if hasOtherProposal || hasOtherDate {
		return false
	}
	if e.namesOtherUpdate() {
		return e.cause.Effect == judgment.Reject && comment.has("Candor has rejected its version of another image") && e.hasSameScan(comment)
	}
	for sentence, applies := range map[string]bool{
		"Candor has rejected its version of another image": false,
		"Do not merge before":                              e.cause.Objection == candorv1alpha1.ObjectionTooNew,
		"must be deployed together with its CRDs":          e.cause.Objection == candorv1alpha1.ObjectionNeedsCRDs && !e.isDeclined(),
		"closed or reverted an earlier pull request":       e.isDeclined(),
	} {
		if comment.has(sentence) != applies {
			return false
		}
	}
	return e.hasSameScan(comment)
}

// hasSameScan reports whether a comment states no other running image and no other additions than today's.
func (e imageComment) hasSameScan(comment postedComment) bool {
	running := e.Update.Spec.Image
	if e.row.Candidate.Chart != nil && len(e.row.Candidate.Chart.Images) > 0 {
		running = e.row.Candidate.Chart.Images[0].From
	}
	namesRunning := comment.has("compared with "+code(imageupdate.DescribeImage(running))) ||
		comment.has("compared with "+code(imageupdate.Reference(running)))
	statesAdditions := comment.has("### Added vulnerabilities")
	switch {
	case comment.has("compared with `") && !namesRunning:
		return false
	case isEmpty(e.row.Candidate.Added):
		return !statesAdditions
	case statesAdditions:
		return comment.has("adds " + e.count(e.row.Candidate.Added) + ".")
	default:
		return !comment.has("no added vulnerabilities") && !comment.has("adds none") && !comment.has("adds only suppressed")
	}
}
