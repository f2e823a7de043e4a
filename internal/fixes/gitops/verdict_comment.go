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
)

const notChecked = "Candor has not checked its other changes."

// VerdictComment is what Candor has to say on another tool's pull request.
type VerdictComment struct {
	Text string
	// Version and Hash are the values for an Other's CommentedVersion and CommentHash.
	Version, Hash string

	// scanMarkers identify a comment about the same images and verdict, from any namespace, cluster or version of Candor.
	scanMarkers []string
	// previous is the Hash of the comment that this one corrects. It can be empty.
	previous string
}

func verdictMarker(hash string) string { return "<!-- candor verdict " + hash + " -->" }

// IsAmong reports whether a pull request already has the comment. comments starts with the oldest.
func (v *VerdictComment) IsAmong(comments []string) bool {
	for _, comment := range slices.Backward(comments) {
		has := func(marker string) bool { return strings.Contains(comment, marker) }
		switch {
		case has(verdictMarker(v.Hash)), v.previous == "" && slices.ContainsFunc(v.scanMarkers, has):
			return true
		case v.previous != "" && has(verdictMarker(v.previous)): // a verdict can return, so an older comment does not count
			return false
		}
	}
	return false
}

// CommentFor returns the comment that another pull request lacks, or nil. d has the settings for the text.
func CommentFor(f Facts, other *Other, d Description) *VerdictComment {
	var v *VerdictComment
	switch c := imageupdate.VerdictOn(f.Update, other); {
	case c == nil && f.pinsUnscannedDigest(other):
		v = &VerdictComment{
			Text: fmt.Sprintf("**Warning: this pull request pins %s, but the tag %s refers to another image.** Candor has not scanned the "+
				"pinned image.\n\n", code(other.Digest), code(other.Version)),
			Version: other.Version + "@" + other.Digest, Hash: Hash("pinned", other.Version, other.Digest),
		}
	case c == nil && f.hasOutlivedComment(other):
		v = &VerdictComment{
			Text: "**This pull request no longer sets the image that Candor scanned.** Candor has no verdict on what it sets now.\n\n",
			Hash: Hash("retracted", other.CommentHash),
		}
	case c == nil:
		return nil
	case imageupdate.IsRefused(c):
		v = f.warn(c, d)
	case !isJudged(f.Update), f.Record.State == candorv1alpha1.PullRequestMerged: // the text depends on Candor's own proposal
		return nil
	default:
		v = f.recommend(other, c, d)
	}
	if v.Hash == other.CommentHash {
		return nil
	}
	v.previous = other.CommentHash
	if v.previous != "" {
		v.Text += "This comment replaces Candor's earlier comments about this image.\n\n"
	}
	if len(v.scanMarkers) > 0 {
		v.Text += v.scanMarkers[0] + "\n"
	}
	v.Text += verdictMarker(v.Hash)
	return v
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

// newVerdictComment returns a comment without a text. Its Hash changes with the images, their verdict, the serious vulnerabilities that
// they add, and the given facts.
func (f Facts) newVerdictComment(c *candorv1alpha1.Candidate, facts ...any) *VerdictComment {
	digests := sets.New[string]()
	for _, change := range imageupdate.Changes(f.Update.Spec.Image, *c) {
		digests.Insert(change.To.Digest)
	}
	scan := Hash(sets.List(digests), c.Verdict)
	if len(digests) == 0 || imageupdate.IsUnpublished(c) {
		scan = Hash(c.Version(), c.Verdict)
	}
	added := ptr.Deref(c.Added, candorv1alpha1.VulnerabilitySet{})
	return &VerdictComment{
		Version: c.Version() + "@" + c.Digest, scanMarkers: []string{"<!-- candor scan " + scan + " -->"},
		Hash: Hash(c.Version(), scan, added.Exploited, added.BySeverity.Critical, added.BySeverity.High, facts),
	}
}

// about returns a Description whose offer is c, whatever its verdict.
func (d Description) about(c *candorv1alpha1.Candidate) Description {
	u := *d.Update
	u.Status.SetOffer(c)
	d.Update = &u
	return d
}

func (f Facts) recommend(other *Other, c *candorv1alpha1.Candidate, d Description) *VerdictComment {
	standing, key := f.describeStanding(other, c)
	v := f.newVerdictComment(c, key)
	var b strings.Builder
	d = d.about(c)
	d.writeSummary(&b)
	fmt.Fprintf(&b, "This pull request sets that version. %s\n\n", notChecked)
	if standing != "" {
		b.WriteString(standing + "\n\n")
	}
	d.writeScanned(&b)
	d.writeNotCompared(&b)
	d.writeVulnerabilities(&b)
	d.writeLimits(&b)
	v.Text = b.String()
	return v
}

// describeStanding says how another pull request relates to Candor's own update. The key changes if the text must be corrected.
func (f Facts) describeStanding(other *Other, c *candorv1alpha1.Candidate) (text, key string) {
	proposal, isOwnSound := f.proposal(), f.hasSoundPullRequest()
	hasProposal := proposal != nil && !f.Record.Declines(proposal)
	var own string
	switch {
	case f.isExternal() && f.Record.IsOpen():
		own = "Pull request " + f.Record.URL
	case isOwnSound:
		own, key = "Candor's pull request "+f.Record.URL+" for "+code(f.Record.Tag), f.Record.Tag
	case hasProposal:
		own, key = "Candor's proposal "+code(proposal.Version()), proposal.Version()
	}
	isOtherMajor := imageupdate.IsOtherMajor(f.Update, c.Version())
	superseding, _ := f.findSupersedingFix()
	switch {
	case f.Vetoes.Has(other.URL):
		return "**Do not merge this pull request as it is**, because Candor has rejected its version of another image.", "veto"
	case f.Record.Declines(c):
		return "**A user has closed or reverted an earlier pull request for this version**, so Candor does not recommend it.", "declined"
	case imageupdate.ObjectionTo(f.Update, c) == imageupdate.ObjectionNeedsCRDs:
		return "**This version must be deployed together with its CRDs.** Check that the pull request updates them.", "CRDs"
	case isOtherMajor && own != "":
		return "It changes the major version. " + own + " stays within the running major version.", ""
	case isOtherMajor:
		return "It changes the major version, so read the release notes.", ""
	case isOwnSound && superseding != other:
		return "**Merge " + own + " instead**, which changes the same value. To choose this pull request, close that one.", key
	case f.isOutdone(c) && f.isTooNew(c):
		return "**" + own + " is old enough**, so Candor recommends that update instead.", key
	case f.isOutdone(c):
		return "**" + own + " " + describeAdvantage(proposal, c) + "**, so Candor recommends that update instead.", key
	}
	if smaller := f.findSmallerStep(c); smaller != nil {
		return code(smaller.Version()) + " is a smaller update that removes as many vulnerabilities.", ""
	}
	return "", ""
}

// hasSoundPullRequest reports whether Candor has opened a pull request that nothing speaks against.
func (f Facts) hasSoundPullRequest() bool {
	if f.Record.Ownership() == candorv1alpha1.FollowedPullRequest {
		return f.proposal() != nil && !f.Record.Caveat.IsDefect()
	}
	return f.Record.IsOpen() && !f.isExternal() && !f.Record.Caveat.IsDefect()
}

// findSmallerStep returns an earlier version that does as much as c, or nil.
func (f Facts) findSmallerStep(c *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	for _, smaller := range listCandidates(f.Update) {
		isUsable := smaller.Verdict == candorv1alpha1.VerdictBetter && !f.Record.Declines(smaller) && imageupdate.IsSmallerStep(smaller, c)
		if isUsable && !imageupdate.Supersedes(c, smaller) && smaller.Removed.Total >= c.Removed.Total {
			return smaller
		}
	}
	return nil
}

// warn leads with what a rejected version adds.
func (f Facts) warn(c *candorv1alpha1.Candidate, d Description) *VerdictComment {
	v := f.newVerdictComment(c)
	var b strings.Builder
	d = d.about(c)
	switch {
	case imageupdate.IsUnpublished(c):
		fmt.Fprintf(&b, "**Warning: %s is not in the registry.** Publishers sometimes delete a faulty or malicious release. "+
			"Do not merge this pull request.\n\n", d.nameOffer())
		v.Text = b.String()
		return v
	case !isEmpty(c.Added):
		fmt.Fprintf(&b, "**Warning: %s adds %s.** Candor has rejected this version, which removes %s.\n", d.nameOffer(), d.count(c.Added), d.count(c.Removed))
		d.writeSet(&b, "Added", c.Added)
		b.WriteString("\n### Change\n\n")
	case c.Removed != nil && c.Removed.Total == 0:
		fmt.Fprintf(&b, "**%s removes none of the open vulnerabilities, and adds none.** Candor does not count it as a fix.\n\n", d.nameOffer())
	default: // the message names no vulnerability, because there was no comparison
		fmt.Fprintf(&b, "**Warning: %s is rejected.** %s\n\n", d.nameOffer(), code(c.Message))
	}
	fmt.Fprintf(&b, "This pull request sets that version. %s\n\n", notChecked)
	d.writeScanned(&b)
	d.writeSet(&b, "Removed", c.Removed)
	if c.Removed != nil {
		d.writeLimits(&b)
	} else {
		b.WriteString("\n")
	}
	v.Text = b.String()
	v.scanMarkers = append(v.scanMarkers, caveatMarker(candorv1alpha1.CaveatRejected)) // from version 0.7.0
	return v
}

func (d Description) writeScanned(b *strings.Builder) {
	for _, change := range imageupdate.Changes(d.Update.Spec.Image, *d.Update.Status.Offer()) {
		running := imageupdate.DescribeImage(change.From)
		if change.From.Tag == change.To.Tag {
			running = imageupdate.Reference(change.From)
		}
		fmt.Fprintf(b, "- %s, compared with %s\n", code(imageupdate.Reference(change.To)), code(running))
	}
}

// writeOthers names the other pull requests that are an alternative.
func (d Description) writeOthers(b *strings.Builder) {
	for _, other := range d.Others {
		if c := imageupdate.VerdictOn(d.Update, &other); c != nil && c.Verdict.IsGain() {
			fmt.Fprintf(b, "\nPull request %s changes the same value. Merge only one of the two.\n", other.URL)
		}
	}
}
