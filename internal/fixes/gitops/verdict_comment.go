// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// VerdictComment is Candor's comment on another tool's pull request.
type VerdictComment struct {
	Text string
	// Version and Hash are the values for an Other's CommentedVersion and CommentHash.
	Version, Hash string

	// previous is the Hash of the comment that this one corrects. It can be empty.
	previous string
	// earlier is nil if versions before 0.9.0 used the same Hash.
	earlier *earlierComment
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
		case v.earlier != nil && v.earlier.isAboutSameScan(comment):
			return v.earlier.isStillTrue(comment)
		case has(v.previous), has(retractionHash(v.Hash)): // a verdict can return, so an older comment does not count
			return false
		}
	}
	return false
}

// CommentFor returns the comment that another pull request lacks, or nil. d has the settings for the text.
func CommentFor(f Facts, other *Other, d Description) *VerdictComment {
	v := f.chooseComment(other, d)
	if v == nil || v.Hash == other.CommentHash {
		return nil
	}
	v.previous = other.CommentHash
	if v.previous != "" && v.Version != "" {
		v.Text += "This comment replaces Candor's earlier comments about this image.\n\n"
	}
	v.Text += verdictMarker(v.Hash)
	return v
}

func (f Facts) chooseComment(other *Other, d Description) *VerdictComment {
	c := imageupdate.VerdictOn(f.Update, other)
	isRejected := imageupdate.ObjectionTo(f.Update, c).IsRejection()
	switch {
	case f.isComparisonOutdated() && !isRejected:
		return f.retractComparison(other, c, d)
	case len(f.Update.Spec.Containers) == 0:
		return nil
	case c == nil && f.pinsUnscannedDigest(other):
		return &VerdictComment{
			Text: fmt.Sprintf("**Do not merge this pull request: it pins %s, but the tag %s refers to another image.** Candor has not "+
				"scanned the pinned image.\n\n", code(other.Digest), code(other.Version)),
			Version: other.Version + "@" + other.Digest, Hash: Hash("pinned", other.Version, other.Digest),
		}
	case c == nil && f.hasOutlivedComment(other):
		return &VerdictComment{
			Text: "**This pull request no longer sets the image that Candor scanned.** Candor has no verdict on what it sets now.\n\n",
			Hash: retractionHash(other.CommentHash),
		}
	case c == nil:
		return nil
	case !c.Verdict.IsGain(): // a warning waits for nothing
		return f.newVerdictComment(other, c, standing{objection: newVeto(f.Update, c)}, d)
	case !isJudged(f.Update), f.Vetoes[other.URL].awaitsVerdict(): // the standing depends on the other verdicts
		return nil
	default:
		return f.newVerdictComment(other, c, f.findStanding(other, c), d)
	}
}

// isComparisonOutdated reports whether the image that the candidates were compared with is gone, or is about to be replaced.
func (f Facts) isComparisonOutdated() bool {
	isInGit := Condition(f.Update).Reason == candorv1alpha1.ReasonRolloutPending
	if f.Edit != nil {
		isInGit = f.Edit.Outcome == manifest.AlreadyUpdated
	}
	return isInGit || f.Record.State == candorv1alpha1.PullRequestMerged || len(f.Update.Spec.Containers) == 0
}

// retractComparison withdraws a recommendation, but no warning. c can be nil.
func (f Facts) retractComparison(other *Other, c *candorv1alpha1.Candidate, d Description) *VerdictComment {
	hasWarning := other.Harmful && (c == nil || len(f.Update.Spec.Containers) == 0) // Candor cannot state its cause again
	if other.CommentedVersion == "" || hasWarning || other.Number == f.Record.Number {
		return nil
	}
	var cause string
	switch {
	case f.Record.State == candorv1alpha1.PullRequestMerged:
		cause = fmt.Sprintf("%s (%s) was merged", f.Record.URL, code(f.Record.Tag))
	case len(f.Update.Spec.Containers) == 0:
		cause = "that version has no open Findings in namespace " + code(f.Update.Namespace) + " now"
	default:
		cause = "the base branch sets a newer version"
	}
	step := fmt.Sprintf("Candor's comparison with %s is outdated, because %s.", code(nameOf(f.Update, c)+" "+runningVersion(f.Update)), cause)
	if c != nil {
		if s := f.findStanding(other, c); s.objection.Objection.ForbidsMerge() {
			step = strings.TrimSpace(d.describeOwnStep(c, s) + " " + step)
		}
	}
	return &VerdictComment{
		Text: "**" + step + "** Candor compares the update again if the next version that runs has Findings.\n\n",
		Hash: retractionHash(other.CommentHash),
	}
}

// pinsUnscannedDigest reports whether a pull request still pins another image than its tag's, after Candor had time to resolve the tag again.
func (f Facts) pinsUnscannedDigest(other *Other) bool {
	c := imageupdate.FindVersion(f.Update, other.Version)
	return other.IsConfirmed() && c != nil && imageupdate.PinsOtherImage(other, c) && f.timeForVerdict(other) == 0
}

// hasOutlivedComment reports whether a pull request has moved on from the image in Candor's comment, and no new verdict is about to follow.
func (f Facts) hasOutlivedComment(other *Other) bool {
	version, digest, _ := strings.Cut(other.CommentedVersion, "@")
	c := imageupdate.FindVersion(f.Update, other.Version)
	switch {
	case other.CommentedVersion == "" || f.timeForVerdict(other) > 0:
		return false
	case other.Version != version:
		return true
	case c == nil || c.Verdict == "":
		return false
	default:
		return c.Digest != digest && !imageupdate.PinsOtherImage(other, c)
	}
}

// newVerdictComment returns a comment whose Hash changes with each fact that a person decides on. The text dates the other numbers, which
// can change with every scan.
func (f Facts) newVerdictComment(other *Other, c *candorv1alpha1.Candidate, s standing, d Description) *VerdictComment {
	digests := sets.New[string]()
	for _, change := range imageupdate.Changes(f.Update.Spec.Image, *c) {
		digests.Insert(change.To.Digest)
	}
	scan := Hash(sets.List(digests), c.Verdict)
	if len(digests) == 0 || imageupdate.IsUnpublished(c) {
		scan = Hash(c.Version(), c.Verdict)
	}
	added := ptr.Deref(c.Added, candorv1alpha1.VulnerabilitySet{})
	additions := []any{added.Total > 0, added.Exploited, added.BySeverity.Critical, added.BySeverity.High}
	v := &VerdictComment{
		Text: d.describeVerdict(c, s), Version: c.Version() + "@" + c.Digest,
		Hash: Hash(c.Version(), scan, runningVersion(f.Update), additions, s.identify()),
	}
	isSameVersion := other.CommentedVersion == "" || other.CommentedVersion == v.Version
	v.earlier = &earlierComment{Description: d, candidate: c, standing: s, scan: scan, mayLackScan: isSameVersion && imageupdate.IsRefused(c)}
	return v
}
