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
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/test/support/ready"
)

// objectionCase is another tool's pull request for the tag "next".
type objectionCase struct {
	// candidate, judgment and status have further fields of the candidate, the stored judgment and the status.
	candidate, judgment, status string
	// step is in each output for people, and comment starts the comment. It is empty if the objection is to another image.
	step, comment string
	state         candorv1alpha1.ImageUpdateState
	event         string
}

const (
	removesOne = "digest: new, removed: " + exploitedSet + ", "
	addsOne    = "added: {total: 1, top: [{id: CVE-9, severity: CRITICAL}]}"
)

var objectionCases = map[candorv1alpha1.Objection]objectionCase{
	candorv1alpha1.ObjectionNone: {
		candidate: removesOne + "verdict: Better", step: "Review and merge LINK (next)", comment: "Review and merge this pull request",
		state: candorv1alpha1.UpdatePullRequestOpen, event: "PullRequestOpen",
	},
	candorv1alpha1.ObjectionTradeOff: {
		candidate: removesOne + "verdict: TradeOff, " + addsOne, step: "Review LINK (next), which adds CVE-9 (CRITICAL).",
		comment: "Merge this pull request only if you accept", state: candorv1alpha1.UpdateTradeOff, event: "TradeOff",
	},
	candorv1alpha1.ObjectionTooNew: {
		candidate: "digest: new, removed: {total: 1, top: [{id: CVE-1}]}, verdict: Better, minimumAgeTime: '2026-12-04T12:00:00Z'",
		step:      "Do not merge LINK (next) before 2026-12-04 12:00 UTC", comment: "Do not merge before 2026-12-04 12:00 UTC",
		state: candorv1alpha1.UpdateTooNew, event: "TooNew",
	},
	candorv1alpha1.ObjectionNeedsCRDs: {
		candidate: removesOne + "verdict: Better", status: "coupling: {crds: widgets.example.com}, ",
		step: "Do not merge LINK (next) unless it also updates the CRDs.", comment: "Do not merge this pull request unless it also updates the CRDs",
		state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	candorv1alpha1.ObjectionOtherUpdate: {
		candidate: removesOne + "verdict: Better", judgment: "objection: OtherUpdate", step: "Do not merge LINK (next), because another update in it",
		state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	candorv1alpha1.ObjectionMajorUpdate: {
		candidate: removesOne + "verdict: Better", judgment: "objection: MajorUpdate, cause: db v7",
		step:  "Do not merge LINK (next) without a review, because db v7 is a major update.",
		state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	candorv1alpha1.ObjectionRejected: {
		candidate: removesOne + "verdict: Rejected, " + addsOne, step: "Do not merge LINK (next), which adds CVE-9 (CRITICAL).",
		comment: "Do not merge this pull request: Candor has rejected", state: candorv1alpha1.UpdateNoCandidates, event: "PullRequestLeftAlone",
	},
	candorv1alpha1.ObjectionUnpublished: {
		candidate: "digest: none, verdict: Rejected", step: "Do not merge LINK (next), whose tag is not in the registry.",
		comment: "Do not merge this pull request: `web next` is not in the registry.", state: candorv1alpha1.UpdateNoCandidates,
		event: "PullRequestLeftAlone",
	},
}

// describe returns a status whose recorded pull request has the given fields.
func (c objectionCase) describe(recorded string) string {
	other := fmt.Sprintf("{number: 7, url: '%s', version: next, placeHash: p, commit: c, singleUpdate: true}", pullRequestURL)
	if c.judgment != "" {
		recorded += fmt.Sprintf(", judgments: [{url: 'https://git.test/pull/4', version: v1, objection: None}, {url: '%s', version: next, %s}]",
			pullRequestURL, c.judgment)
	}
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
	for objection, c := range objectionCases {
		g := NewWithT(t)
		mayMerge := objection == candorv1alpha1.ObjectionNone
		status := c.describe("number: 7, external: true, tag: next, url: '" + pullRequestURL + "'")
		u := &candorv1alpha1.ImageUpdate{}
		u.Spec.Image, u.Spec.Containers = candorv1alpha1.Artifact{Repository: "web", Tag: "v1"}, make([]candorv1alpha1.AffectedContainer, 1)
		g.Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
		addJudgments(u)

		found := judgment.ReadRecorded(u)
		g.Expect(found.Objection).To(Equal(objection), status)
		g.Expect(nextstep.SummarizeState(u, candorv1alpha1.ReasonNoCandidates)).To(Equal(c.state), status)
		g.Expect(pullrequest.EventReason(u, candorv1alpha1.ReasonPullRequestOpen)).To(Equal(c.event), status)
		isReady := nextstep.Of(u).State == nextstep.Ready
		g.Expect(isReady).To(Equal(mayMerge), status)
		for name, output := range printEverywhere(t, status, "web") {
			g.Expect(plainText(output)).To(ContainSubstring(c.step), name)
		}

		if c.comment != "" {
			f := pullrequest.Facts{Update: u, Settings: &imageupdate.Settings{}, Record: *u.Status.PullRequest, Now: noon}
			f.Record = pullrequest.NoteJudgments(f)
			g.Expect(pullrequest.CommentFor(f, &forge.PullRequest{Number: 7}, false).Text).To(HavePrefix("**" + c.comment))
		}

		u.Status.SetOffer(found.Candidate)
		g.Expect(pullrequest.NeedsDraft(u)).To(Equal(objection == candorv1alpha1.ObjectionTradeOff), status)
	}
}

func TestEachOutputNamesTheStepBeforeThePullRequestToAvoid(t *testing.T) {
	for objection, c := range objectionCases {
		if objection == candorv1alpha1.ObjectionNone {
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

// addJudgments acts as the pullrequest controller, unless the status has judgments, and then confirms a pull request that could be ready.
func addJudgments(u *candorv1alpha1.ImageUpdate) {
	if pr := u.Status.PullRequest; pr != nil && pr.Judgments == nil {
		pr.Judgments = judgment.Note(u, []*candorv1alpha1.ImageUpdate{u}, noon).Judgments
	}
	ready.Confirm(u, noon)
}
