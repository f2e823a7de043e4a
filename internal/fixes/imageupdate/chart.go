// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxMessage is the maximum length of a candidate's message.
const maxMessage = 512

// limitPrefix starts the last sentence of a candidate's message if its verdict does not cover the whole release.
const limitPrefix = "Not compared: "

// LimitOf returns a phrase for what the verdict on a chart does not cover, or an empty string.
func LimitOf(c *candorv1alpha1.Candidate) string {
	_, limit, _ := strings.Cut(c.Message, limitPrefix)
	return strings.TrimSuffix(limit, ".")
}

// WithLimit returns a message that ends with the given result of LimitOf instead of its earlier one.
func WithLimit(message, limit string) string {
	message, _, _ = strings.Cut(message, limitPrefix)
	if limit == "" {
		return strings.TrimSpace(message)
	}
	sentence := " " + limitPrefix + findings.Clean(limit, maxMessage/2) + "."
	return strings.TrimSpace(findings.Clean(message, maxMessage-len(sentence)) + sentence)
}

// Comparison has the reports for one image that a chart changes.
type Comparison struct {
	Baseline Baseline
	// Report is about the new image. It is nil if that image was not scanned. Its entries must have exploit data.
	Report *findings.Report
}

// JudgeChart returns c with the verdict on the whole release. comparisons corresponds to c.Chart.Images. The release must lose a
// vulnerability, and no image may add one that would reject it as a single update.
func JudgeChart(c candorv1alpha1.Candidate, comparisons []Comparison) candorv1alpha1.Candidate {
	c.Removed, c.Remaining, c.Added = nil, nil, nil
	limit := LimitOf(&c)
	subject, rejection := "Chart version "+c.Chart.Version, ""
	var removed, remaining, added []findings.Entry
	for i, comparison := range comparisons {
		image := c.Chart.Images[i].To
		name := fmt.Sprintf("%.60s %.60s", path.Base(image.Repository), cmp.Or(image.Tag, image.Digest))
		if cause := comparison.Baseline.explainUnknown(name+" of chart version "+c.Chart.Version, comparison.Report); cause != "" {
			c.Verdict, c.Message = candorv1alpha1.VerdictUnknown, WithLimit(findings.Clean(cause, maxMessage), limit)
			return c
		}
		gone, kept, gained, serious := comparison.Baseline.compare(comparison.Report)
		removed, remaining, added = append(removed, gone...), append(remaining, kept...), append(added, gained...)
		if serious != nil && rejection == "" {
			rejection = fmt.Sprintf("%s adds %s to %s.", subject, describeVulnerability(toVulnerability(*serious)), name)
		}
	}
	c.Removed, c.Remaining, c.Added = summarizeDistinct(removed), summarizeDistinct(remaining), summarizeDistinct(added)
	switch c.Verdict = candorv1alpha1.VerdictRejected; {
	case len(removed) == 0:
		c.Message = subject + " removes no vulnerabilities."
	case rejection != "":
		c.Message = rejection
	default:
		c.Verdict, c.Message = candorv1alpha1.VerdictBetter, subject+" "+describeChartEffect(&c)+"."
	}
	c.Message = WithLimit(c.Message, limit)
	return c
}

// summarizeDistinct counts an ID once, even if several images have it.
func summarizeDistinct(entries []findings.Entry) *candorv1alpha1.VulnerabilitySet {
	sortByUrgency(entries)
	seen := map[string]bool{}
	return summarize(slices.DeleteFunc(entries, func(e findings.Entry) bool {
		isRepeated := seen[e.ID]
		seen[e.ID] = true
		return isRepeated
	}))
}

// describeChart returns a sentence such as "ingress-nginx 4.11.2 → 4.11.8 changes 2 images, removes 23 vulnerabilities and adds none."
func describeChart(c *candorv1alpha1.Candidate) string {
	return WithLimit(fmt.Sprintf("%s %s → %s %s.", c.Chart.Name, c.Chart.CurrentVersion, c.Chart.Version, describeChartEffect(c)), LimitOf(c))
}

func describeChartEffect(c *candorv1alpha1.Candidate) string {
	return fmt.Sprintf("changes %s, %s", findings.FormatCount(len(c.Chart.Images), "image"), DescribeEffect(c))
}

// DescribeTarget returns a phrase such as "image 1.27.5" or "chart ingress-nginx 4.11.8".
func DescribeTarget(c *candorv1alpha1.Candidate) string {
	if c.Chart != nil {
		return "chart " + c.Chart.Name + " " + c.Chart.Version
	}
	return "image " + c.Tag
}

// DescribeImage returns a reference for messages, with the tag if there is one.
func DescribeImage(image candorv1alpha1.Artifact) string {
	switch {
	case image.Repository == "":
		return fmt.Sprintf("the invalid image %q", image.Tag)
	case image.Tag != "":
		image.Digest = ""
	}
	return findings.Clean(Reference(image), 200)
}

// ReleaseOf returns the chart of u's first candidate, or nil if u's candidates are tags.
func ReleaseOf(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ChartUpdate {
	if len(u.Status.Candidates) == 0 {
		return nil
	}
	return u.Status.Candidates[0].Chart
}

// PullRequestURL returns the URL of u's open pull request, which another ImageUpdate of the release can manage, or an empty string.
func PullRequestURL(u *candorv1alpha1.ImageUpdate) string {
	pr, condition := u.Status.PullRequest, meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionPullRequest)
	isShared := pr != nil && pr.State == "" && condition != nil && condition.Reason == candorv1alpha1.ReasonPullRequestOpen
	if pr.IsOpen() || isShared {
		return pr.URL
	}
	return ""
}

// ChooseChart is like Choose for the candidates of a chart. others holds the other ImageUpdates of the release, which share their pull
// request with u. The result is nil if the best version for the release does not change u's image.
func ChooseChart(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	shared := candorv1alpha1.ImageUpdateStatus{Candidates: u.Status.Candidates, PullRequest: &candorv1alpha1.PullRequestStatus{}}
	for _, member := range append([]*candorv1alpha1.ImageUpdate{u}, others...) {
		status := &member.Status
		if status.PullRequest == nil {
			continue
		}
		shared.PullRequest.DeclinedTags = append(shared.PullRequest.DeclinedTags, status.PullRequest.DeclinedTags...)
		if PinnedTag(status) != "" && status.Proposal.Chart != nil && shared.Proposal == nil {
			shared.Proposal, shared.PullRequest.State = status.Proposal, status.PullRequest.State
		}
	}
	// Choose recognizes the pinned candidate by its digest, which differs between the ImageUpdates of a release.
	for _, c := range u.Status.Candidates {
		if p := shared.Proposal; p != nil && c.Version() == p.Version() && slices.Equal(c.Chart.Images, p.Chart.Images) {
			shared.Proposal = p.DeepCopy()
			shared.Proposal.Digest = c.Digest
		}
	}
	best := Choose(&shared)
	if best != nil && best == shared.Proposal { // a scan has failed, and the pull request stays
		best = u.Status.Proposal
	}
	if best == nil || best.Chart == nil {
		return nil
	}
	if !slices.ContainsFunc(best.Chart.Images, func(change candorv1alpha1.ImageChange) bool { return change.From == u.Spec.Image }) {
		return nil
	}
	return best
}
