// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// objectionCase is another tool's pull request for the tag "next".
type objectionCase struct {
	// candidate, other and status have further fields of the candidate, the pull request and the status.
	candidate, other, status string
	// veto is the objection of another image in the pull request.
	veto gitops.Veto
	// step is in each output for people, and comment starts the comment.
	step, comment string
	state         candorv1alpha1.ImageUpdateState
	event         string
}

const (
	removesOne = "digest: new, removed: " + exploitedSet + ", "
	addsOne    = "added: {total: 1, top: [{id: CVE-9, severity: CRITICAL}]}"
)

var objectionCases = map[imageupdate.Objection]objectionCase{
	imageupdate.NoObjection: {
		candidate: removesOne + "verdict: Better", step: "Review and merge LINK (next)", comment: "Review and merge this pull request",
		state: candorv1alpha1.UpdatePullRequestOpen, event: "PullRequestOpen",
	},
	imageupdate.ObjectionTradeOff: {
		candidate: removesOne + "verdict: TradeOff, " + addsOne, step: "Review LINK (next), which adds CVE-9 (CRITICAL).",
		comment: "Merge this pull request only if you accept", state: candorv1alpha1.UpdateTradeOff, event: "TradeOff",
	},
	imageupdate.ObjectionTooNew: {
		candidate: "digest: new, removed: {total: 1, top: [{id: CVE-1}]}, verdict: Better, minimumAgeTime: '2026-12-04T12:00:00Z'",
		step:      "Do not merge LINK (next) before 2026-12-04 12:00 UTC", comment: "Do not merge before 2026-12-04 12:00 UTC",
		state: candorv1alpha1.UpdateTooNew, event: "TooNew",
	},
	imageupdate.ObjectionNeedsCRDs: {
		candidate: removesOne + "verdict: Better", status: "coupling: {crds: widgets.example.com}, ",
		step: "Do not merge LINK (next) unless it also updates the CRDs.", comment: "Do not merge this pull request unless it also updates the CRDs",
		state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	imageupdate.ObjectionOtherUpdate: {
		candidate: removesOne + "verdict: Better", other: "harmful: true",
		veto: gitops.Veto{Objection: imageupdate.ObjectionTooNew, Name: "db", Version: "v7", Until: noon},
		step: "Do not merge LINK (next), because another update in it", comment: "Do not merge before " + noon.Format("2006-01-02 15:04") + " UTC, when `db v7`",
		state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	imageupdate.ObjectionRejected: {
		candidate: removesOne + "verdict: Rejected, " + addsOne, step: "Do not merge LINK (next), which adds CVE-9 (CRITICAL).",
		comment: "Do not merge this pull request: Candor has rejected", state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	imageupdate.ObjectionUnpublished: {
		candidate: "digest: none, verdict: Rejected", step: "Do not merge LINK (next), whose tag is not in the registry.",
		comment: "Do not merge this pull request: `web next` is not in the registry.", state: candorv1alpha1.UpdateNoCandidates,
		event: "PullRequestLeftAlone",
	},
}

// describe returns a status whose recorded pull request has the given fields.
func (c objectionCase) describe(recorded string) string {
	other := fmt.Sprintf("{number: 7, url: '%s', version: next, placeHash: p, %s}", pullRequestURL, c.other)
	return c.status + "candidates: [{tag: next, " + c.candidate + "}], pullRequest: {state: Open, " + recorded + ", others: [" + other + "]}, " +
		withCondition("PullRequest", "True", "PullRequestOpen")
}

var pageLink, markup = regexp.MustCompile(`<a href="([^"]*)">#\w+</a>`), regexp.MustCompile("<[^>]*>|`")

// plainText returns an output without its markup, and with LINK for the other tool's pull request.
func plainText(output string) string {
	text := markup.ReplaceAllString(pageLink.ReplaceAllString(output, "$1"), "")
	return strings.ReplaceAll(html.UnescapeString(text), pullRequestURL, "LINK")
}

func TestAllOutputsAgreeOnEachObjection(t *testing.T) {
	for objection := range imageupdate.ObjectionCount {
		g, c, mayMerge := NewWithT(t), objectionCases[objection], objection == imageupdate.NoObjection
		g.Expect(objectionCases).To(HaveKey(objection), "add a row for the new objection")
		status := c.describe("number: 7, external: true, tag: next, url: '" + pullRequestURL + "'")
		u := &candorv1alpha1.ImageUpdate{}
		u.Spec.Image, u.Spec.Containers = candorv1alpha1.Artifact{Repository: "web", Tag: "v1"}, make([]candorv1alpha1.AffectedContainer, 1)
		g.Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())

		candidate, found := imageupdate.JudgeRecorded(u)
		g.Expect(found).To(Equal(objection), status)
		g.Expect(nextstep.SummarizeState(u, candorv1alpha1.ReasonNoCandidates)).To(Equal(c.state), status)
		g.Expect(gitops.EventReason(u, candorv1alpha1.ReasonPullRequestOpen)).To(Equal(c.event), status)
		isReady := nextstep.Of(u).State == nextstep.Ready
		g.Expect(isReady).To(Equal(mayMerge), status)
		for name, output := range printEverywhere(t, status, "web") {
			g.Expect(plainText(output)).To(ContainSubstring(c.step), name)
		}

		f := gitops.Facts{Update: u, Settings: &imageupdate.Settings{}, Record: *u.Status.PullRequest, Vetoes: map[string]gitops.Veto{pullRequestURL: c.veto}}
		g.Expect(gitops.CommentFor(f, &f.Record.Others[0], gitops.Description{Update: u}).Text).To(HavePrefix("**" + c.comment))

		u.Status.SetOffer(candidate)
		g.Expect(gitops.NeedsDraft(u)).To(Equal(objection == imageupdate.ObjectionTradeOff), status)
	}
}

func TestEachOutputNamesTheStepBeforeThePullRequestToAvoid(t *testing.T) {
	for objection, c := range objectionCases {
		if !objection.ForbidsMerge() {
			continue
		}
		status := "proposal: {tag: v1, verdict: Better, " + removesOne + "}, " + c.describe("tag: v1, url: 'https://git.test/pull/4'")
		for name, output := range printEverywhere(t, status, "web") {
			NewWithT(t).Expect(plainText(output)).To(MatchRegexp(`Merge https://git.test/pull/4 \(v1\)\.\s*`+regexp.QuoteMeta(c.step)), name)
		}
	}
}

func TestEachOutputAsksForTheReviewOfTheOnlyFix(t *testing.T) {
	status := "advice: {action: Rebuild, message: Rebuild the image.}, candidates: [{tag: '2.0', verdict: Better, " + removesOne + "}], " +
		"pullRequest: {others: [{number: 7, url: '" + pullRequestURL + "', version: '2.0', placeHash: p}]}, " + withCondition("Ready", "True", "NoCandidates")
	outputs := printEverywhere(t, status, "web:1.0")
	for name, output := range outputs {
		NewWithT(t).Expect(plainText(output)).To(ContainSubstring("Review the major update LINK (2.0), which removes 1 exploited"), name)
	}
	NewWithT(t).Expect(outputs["updates"]).To(And(ContainSubstring("1.0 → 2.0"), Not(ContainSubstring("Rebuild"))))
}
