// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"fmt"
	"hash/crc32"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

const notChecked = "Candor has not checked its other changes."

// ExternalCandidates returns the candidates for which a pull request from a user or another tool is the fix, the proposal first.
func ExternalCandidates(f Facts) []*candorv1alpha1.Candidate {
	record, candidates := f.Record, listCandidates(f.Update)
	if f.mayBeDuplicate() {
		record.DeclinedTags = otherDeclines(record)
		candidates = []*candorv1alpha1.Candidate{f.own()}
	}
	return slices.DeleteFunc(candidates, func(c *candorv1alpha1.Candidate) bool {
		isProven := c.Verdict.IsGain() && c.RunningIn == "" && !imageupdate.NeedsNewCRDs(f.Update, c.Tag)
		changesNothing := imageFor(*f.Edit, c.Version(), c.Digest).Version() == f.Edit.Places[0].Image.Version()
		return !isProven || changesNothing || record.Declines(c) || imageupdate.Supersedes(f.proposal(), c)
	})
}

// mayBeDuplicate reports whether a user has just closed the pull request, possibly in favor of another one for the same version.
func (f Facts) mayBeDuplicate() bool {
	isReported := Condition(f.Update).Reason == candorv1alpha1.ReasonPullRequestDeclined
	return f.Record.State == candorv1alpha1.PullRequestDeclined && !isReported && f.own() != nil
}

// searchInterval is the time between two searches for an external pull request while a proposal waits.
const searchInterval = 24 * time.Hour

// lastSearchTime returns the last scheduled search up to t. Each ImageUpdate has its own time of day, so a backlog causes no burst.
func (f Facts) lastSearchTime(t time.Time) time.Time {
	offset := time.Duration(crc32.ChecksumIEEE([]byte(f.Update.Namespace+"/"+f.Update.Name))) * time.Second % searchInterval
	return t.Add(-offset).Truncate(searchInterval).Add(offset)
}

// isSearchDue reports whether a waiting proposal has reached the check that was scheduled for its daily search.
func (f Facts) isSearchDue() bool {
	scheduled := f.Record.NextCheckTime.Time
	if f.Wait == nil || scheduled.IsZero() || f.Now.Before(scheduled) {
		return false
	}
	return scheduled.Sub(f.lastSearchTime(scheduled)) < time.Minute
}

// nextForDailySearch renders nothing unless a pull request mentions a candidate.
func (f Facts) nextForDailySearch() Step {
	if f.HasSearchedExternal {
		return f.reportWait()
	}
	return Step{Action: FindMention}
}

// MentionsGain reports whether a pull request that Candor did not open may propose a candidate that the scans support.
func MentionsGain(pull *forge.PullRequest, u *candorv1alpha1.ImageUpdate) bool {
	return slices.ContainsFunc(listCandidates(u), func(c *candorv1alpha1.Candidate) bool {
		return c.Verdict.IsGain() && MayPropose(pull, u.Spec.Image, c)
	})
}

var versionWord = regexp.MustCompile(`\w([\w.+-]*\w)?`)

// MayPropose reports whether a pull request that Candor did not open mentions a candidate's image or chart, and its version. It ignores a
// leading "v", which Renovate adds in titles.
func MayPropose(pull *forge.PullRequest, running candorv1alpha1.Artifact, c *candorv1alpha1.Candidate) bool {
	text, name := pull.Title+"\n"+pull.Body, path.Base(running.Repository)
	if c.Chart != nil {
		name = c.Chart.Name
	}
	if strings.Contains(pull.Body, ownerPrefix) || !strings.Contains(text, name) {
		return false
	}
	if _, hex, _ := strings.Cut(c.Digest, ":"); c.Chart == nil && c.Tag == running.Tag {
		return strings.Contains(text, fmt.Sprintf("%.7s", hex))
	}
	return slices.ContainsFunc(versionWord.FindAllString(text, -1), func(word string) bool {
		return strings.TrimPrefix(word, "v") == strings.TrimPrefix(c.Version(), "v")
	})
}

// ScannedImage returns the version and the digest that the edit's places must have to deploy a candidate.
func ScannedImage(f Facts, c *candorv1alpha1.Candidate) manifest.Image {
	if c.Chart != nil && c.Version() == f.proposal().Version() { // only the edit has the digest of the chart
		return f.Edit.Image
	}
	return manifest.Image{Tag: c.Version(), Digest: c.Digest}
}

// ObserveExternal records the state of an external pull request. A closing declines nothing, because tools close their own pull requests.
func ObserveExternal(r Record, pull *forge.PullRequest) Record {
	switch {
	case pull.State == forge.Open:
		r.State = candorv1alpha1.PullRequestOpen
		r.DeclinedTags = otherDeclines(r)
	case pull.State == forge.Merged && pull.Commit == r.Commit: // a later commit can have another version
		r.State = candorv1alpha1.PullRequestMerged
	default:
		return Forget(r)
	}
	return r
}

// nextForExternal recommends an external pull request for as long as it sets a version that the scans support.
func (f Facts) nextForExternal() Step {
	switch {
	case f.isIgnored(), len(f.Update.Spec.Containers) == 0:
		return Step{Action: Drop}
	case f.caveat() == candorv1alpha1.CaveatRejected:
		return Step{Action: Drop, Caveat: candorv1alpha1.CaveatRejected}
	case f.isUnjudged() && f.Pull.Commit == f.Record.Commit:
		return f.reportOpen()
	case f.proposal() == nil, !f.isSupported(), f.isSuperseded():
		return Step{Action: Drop}
	case f.Base.Refusal != nil:
		return postpone(f.Base.Refusal)
	case f.Base.IsUnchanged && f.Pull.Commit == f.Record.Commit:
		return f.reportOpen()
	case f.Edit == nil:
		return Step{Action: FindEdit}
	case f.Edit.Outcome == manifest.AlreadyUpdated:
		return f.unlessMerged(Step{Action: Drop})
	case f.Edit.Outcome != manifest.Found, f.Fit == Differs:
		return Step{Action: Drop}
	case f.Fit == NotCompared:
		return Step{Action: Compare}
	default:
		return f.reportOpen()
	}
}

// ScanComment returns the result of the scan as a comment for an external pull request. It ends with a marker that is the same in all
// namespaces and clusters, and for all images of a release.
func ScanComment(d Description) (text, marker string) {
	var b strings.Builder
	digests := sets.New[string]()
	d.writeSummary(&b)
	b.WriteString("This pull request sets that version. " + notChecked + "\n\n")
	for _, change := range imageupdate.Changes(d.Update.Spec.Image, *d.Update.Status.Offer()) {
		digests.Insert(change.To.Digest)
		fmt.Fprintf(&b, "- Scanned: %s\n", code(imageupdate.Reference(change.To)))
	}
	d.writeNotCompared(&b)
	d.writeVulnerabilities(&b)
	d.writeLimits(&b)
	marker = fmt.Sprintf("<!-- candor scan %s -->", Hash(sets.List(digests), d.Update.Status.Offer().Verdict))
	return b.String() + marker, marker
}
