// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// The reviewer reads the pull request instead of the plugin, so Candor's own one states each reason for a review.

// describedObjections lists the objections that other paragraphs of a description state, together with their evidence.
var describedObjections = []candorv1alpha1.Objection{
	candorv1alpha1.ObjectionRolledBack, candorv1alpha1.ObjectionTradeOff, candorv1alpha1.ObjectionUnconfirmedRemovals,
	candorv1alpha1.ObjectionMajorUpdate,
}

// objectionLine cannot match text from a report, which never starts a line.
var objectionLine = regexp.MustCompile(`(?m)^<!-- candor objections \S* -->`)

const runningMarker = "<!-- candor running elsewhere -->"

// listObjections returns a sentence for each reason to review c, or to wait for staging. c can be nil.
func listObjections(u *candorv1alpha1.ImageUpdate, r *Record, c *candorv1alpha1.Candidate) []string {
	if c == nil {
		return nil
	}

	var sentences []string
	if imageupdate.AwaitsStaging(c) { // the version can lose its proof while the pull request is open
		sentences = append(sentences, "Do not merge this pull request yet, because staging has not proven this version.")
	}
	for _, row := range judgment.ListReviews(u, c) {
		if !slices.Contains(describedObjections, row.Objection) {
			sentences = append(sentences, row.Format(row.Comment, code(row.String())))
		}
	}
	if earlier := describeEarlierDecline(u, r, c.Version()); earlier != "" {
		sentences = append(sentences, earlier)
	}
	return sentences
}

// describeEarlierDecline returns a sentence if a user has taken back or closed another update of the value, and otherwise an empty string.
func describeEarlierDecline(u *candorv1alpha1.ImageUpdate, r *Record, version string) string {
	const review = "Review this update, because "
	rollback := imageupdate.FindLatestRollback(u)
	d, isDeclined := imageupdate.FindObjectingDecline(u, r, version)

	switch {
	case rollback != nil:
		return review + "a workload went back from " + code(cmp.Or(rollback.From.Tag, rollback.From.Digest)) + "."
	case !isDeclined:
		return ""
	case d.Reverted:
		return review + "a user reverted the update to " + code(d.Version) + "."
	default:
		return review + "a user declined the update to " + code(d.Version) + "."
	}
}

// objectionMarker is empty if there are no sentences.
func objectionMarker(sentences []string) string {
	if len(sentences) == 0 {
		return ""
	}
	return "<!-- candor objections " + Hash(sentences) + " -->"
}

func formatObjections(sentences []string) string {
	return "**" + strings.Join(sentences, "**\n\n**") + "**\n\n" + objectionMarker(sentences)
}

// writeObjections starts a description.
func (d Description) writeObjections(b *strings.Builder) {
	record := recordOf(d.Update)
	if sentences := listObjections(d.Update, &record, d.Update.Status.Offer()); len(sentences) > 0 {
		b.WriteString(formatObjections(sentences) + "\n\n")
	}
	if text := describeCorrection(d.Update, d.Update.Status.Offer()); text != "" {
		b.WriteString(text + "\n\n")
	}
}

// describeCorrection names the release to take instead of one that has failed or was taken back. c can be nil. The text claims no verdict,
// so that it can stay while that release's scan is repeated.
func describeCorrection(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) string {
	if !imageupdate.HasBadRollout(c) {
		return ""
	}

	switch later := rollout.FindLaterRelease(u, c); {
	case later == nil:
		return ""
	case len(imageupdate.ListDoubts(u, later)) > 0: // a name without the warnings would read as a recommendation
		return "To get a pull request for a later release, close this one."
	default:
		return "To get a pull request for a later release, such as " + code(later.Version()) + ", close this one."
	}
}

func lacksCorrection(u *candorv1alpha1.ImageUpdate, r *Record, own string) bool {
	return !strings.Contains(own, describeCorrection(u, imageupdate.FindVersion(u, r.Tag)))
}

// writeRunning states what staging or another namespace has shown.
func (d Description) writeRunning(b *strings.Builder) {
	if text := staging.DescribeRunning(d.Update.Status.Offer()); text != "" {
		fmt.Fprintf(b, "\n%s\n\n%s\n", text, runningMarker)
	}
}

// hasOutdatedObjections reports whether Candor's part of a description states other objections than those that apply now.
func hasOutdatedObjections(u *candorv1alpha1.ImageUpdate, r *Record, own string) bool {
	c := imageupdate.FindVersion(u, r.Tag)
	return c != nil && objectionLine.FindString(own) != objectionMarker(listObjections(u, r, c))
}

// lacksRunning ignores a change to the sentence, and its end, so that the good news costs at most one edit.
func lacksRunning(u *candorv1alpha1.ImageUpdate, r *Record, own string) bool {
	return staging.DescribeRunning(imageupdate.FindVersion(u, r.Tag)) != "" && !strings.Contains(own, runningMarker)
}

// ObjectionComment returns the comment that a pull request needs because Candor must not edit its description, and the value for the
// record's commentedObjection. The text is empty if no comment is due, and otherwise ends with the marker.
func ObjectionComment(f Facts) (text, marker string) {
	if f.Pull == nil || f.Record.Ownership() != candorv1alpha1.TouchedPullRequest || f.own() == nil {
		return "", ""
	}

	sentences := listObjections(f.Update, &f.Record, f.own())
	stated := cmp.Or(f.Record.CommentedObjection, objectionLine.FindString(f.Pull.Body))
	hasWithdrawn := stated == withdrawalMarker

	switch {
	case stated == objectionMarker(sentences), len(sentences) == 0 && hasWithdrawn:
		return "", ""
	case len(sentences) == 0:
		return "The earlier reasons for a review no longer apply.\n\n" + withdrawalMarker, withdrawalMarker
	default:
		return listHarms(f.own()) + formatObjections(sentences), objectionMarker(sentences)
	}
}

const withdrawalMarker = "<!-- candor objections none -->"

// IsLatestObjection reports whether the latest comment about objections has a marker. comments starts with the oldest.
func IsLatestObjection(comments []string, marker string) bool {
	for _, comment := range slices.Backward(comments) {
		if found := objectionLine.FindString(comment); found != "" {
			return found == marker
		}
	}
	return false
}
