// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

const untilNoon = "TooNew, endTime: '2026-12-01T12:00:00Z'"

func TestAStepPrintsTheStoredJudgment(t *testing.T) {
	const avoid = "Do not merge URL (v2)"
	for _, test := range []struct{ objection, record, states, message string }{
		{"None", "", "ReadyToMerge PullRequestOpen PullRequestOpen", "Merge URL (v2)."},
		{"None", "draft: true", "NeedsPerson PullRequestOpen PullRequestOpen", "Mark the draft URL"},
		{"None", "caveat: ChecksUnreadable", "NeedsPerson ChecksUnreadable PullRequestOpen", "Look at the checks of URL"},
		{"None", "caveat: Conflicting", "NeedsPerson Conflicting PullRequestOpen", "Resolve the conflicts of URL"},
		{"None", "caveat: Superseded", "NeedsPerson Superseded Proposed", avoid + ", because another version supersedes it."},
		{"None", "caveat: Withdrawn", "NeedsPerson Withdrawn Proposed", avoid + ", whose version may no longer"},
		{"None", "caveat: Later", "NeedsPerson Later Proposed", avoid + ", for the reason in"},
		{"TradeOff", "draft: true", "NeedsPerson TradeOff TradeOff", "If you accept the added vulnerabilities, mark the draft"},
		{"TradeOff", "caveat: ChecksFailed, checks: {failed: lint}", "NeedsPerson ChecksFailed TradeOff", "failed checks of URL (v2): lint."},
		{"OtherUpdate", "", "Waiting OtherUpdate Proposed", avoid + ", because another update in it"},
		{"OtherUpdate", "wait: {reason: OpenLimit}", "Blocked OpenLimit Proposed", avoid},
		{untilNoon, "wait: {reason: OpenLimit}", "Waiting TooNew Proposed", avoid + " before 2026-12-01 12:00 UTC"},
		{untilNoon, "caveat: Conflicting", "NeedsPerson Conflicting Proposed", avoid + " before"},
		{"Rejected, cause: db v7", "", "NeedsPerson OtherUpdate Proposed", avoid + ", in which db v7 is rejected."},
		{"TradeOff, cause: db v7", "", "NeedsPerson OtherUpdate Proposed", avoid + " without a review, because db v7 is a trade-off."},
		{"ScanPending, cause: db v7", "", "Waiting OtherUpdate Proposed", avoid + ", in which db v7 awaits its scan."},
	} {
		u := parseUpdate(t, "proposal: {tag: v2, verdict: Better}, conditions: [{type: PullRequest, status: 'True', reason: PullRequestOpen}], "+
			"pullRequest: {state: Open, url: URL, tag: v2, judgments: [{url: URL, version: v2, objection: "+test.objection+"}], "+test.record+"}")
		step := Of(u)

		g := NewWithT(t)
		g.Expect(join(string(step.State), step.Reason, string(SummarizeState(u, "")))).To(Equal(test.states), "%v", test)
		g.Expect(step.Message).To(ContainSubstring(test.message))
		g.Expect(step.Sentences(noon)[0].IsWarning()).To(Equal(strings.HasPrefix(test.message, avoid)), "%v", test)
		g.Expect(step.WaitUntil.Equal(noon)).To(Equal(step.Reason == "TooNew"), "%v", test)
	}
}

func TestAnOpenUpdateThatNeedsOnlyAReviewOrAWaitReplacesTheAdvice(t *testing.T) {
	for _, test := range []struct{ running, objection, want string }{
		{"1.0.0", "MajorUpdate, cause: db v7", "NeedsPerson OtherUpdate URL"},
		{"1.0.0", untilNoon + ", cause: db v7", "Waiting OtherUpdate URL"},
		{"1.0.0", "Rejected, cause: db v7", "NeedsPerson Rebuild"},
		{"1.0.0", "TradeOff", "NeedsPerson Rebuild"},
		{"0.9.0", "TradeOff", "NeedsPerson MajorUpdate URL"},
		{"0.9.0", untilNoon, "Waiting TooNew URL"},
	} {
		u := parseUpdate(t, "advice: {action: Rebuild}, conditions: [{type: Ready, reason: NoCandidates}], candidates: [{tag: 1.2.0, verdict: Better}], "+
			"pullRequest: {others: [{number: 1, url: URL, version: 1.2.0, placeHash: p}], judgments: [{url: URL, version: 1.2.0, objection: "+test.objection+"}]}")
		u.Spec.Image.Tag = test.running
		step := Of(u)

		g := NewWithT(t)
		g.Expect(join(string(step.State), step.Reason, step.PullRequest)).To(Equal(test.want), "%v", test)
		g.Expect(strings.Contains(step.Message, "It is a major update")).To(Equal(test.running == "0.9.0"), "%v", test)
	}
}

func TestTheGravestOtherPullRequestComesFirst(t *testing.T) {
	step := Of(parseUpdate(t, "candidates: [{tag: a, verdict: Better}, {tag: b, verdict: Rejected, message: Why.}], pullRequest: {others: ["+
		"{url: FINE, version: a, placeHash: p}, {url: BAD, version: b, placeHash: p}, {url: GROUP, version: a, placeHash: p}], "+
		"judgments: [{url: FINE, version: a, objection: None}, {url: GROUP, version: a, objection: Unpublished, cause: db v7}]}"))

	g := NewWithT(t)
	g.Expect(step.Describe(noon)).To(MatchRegexp(`Do not merge GROUP .* BAD .* rejected\. Why\. Pull request FINE \(a\) is open too`))
	g.Expect(step.Others).To(HaveExactElements(HaveField("IsRejected()", false), HaveField("IsRejected()", true), HaveField("IsRejected()", false)))
}

func TestAWarningStaysDuringARescan(t *testing.T) {
	step := Of(parseUpdate(t, "candidates: [{tag: a}, {tag: b}], pullRequest: {"+
		"judgments: [{url: FINE, version: a, objection: None}, {url: BAD, version: b, objection: Rejected}], "+
		"others: [{url: FINE, version: a, placeHash: p}, {url: BAD, version: b, placeHash: p}]}"))
	NewWithT(t).Expect(step.Others).To(ConsistOf(And(HaveField("URL", "BAD"), HaveField("IsWarning", true))))
}

func TestAWarningHasNoStepForAfterTheMerge(t *testing.T) {
	step := Of(parseUpdate(t, "proposal: {tag: v2}, origin: {kind: Application, obstacle: {kind: Application, cause: ManualSync}}, "+
		"pullRequest: {state: Open, url: URL, tag: v2, judgments: [{url: URL, version: v2, objection: OtherUpdate}]}"))
	NewWithT(t).Expect(step.Message).To(And(HavePrefix("Do not merge"), Not(ContainSubstring("After the merge"))))
}

func TestAFailedRescanComesBeforeTheMinimumAge(t *testing.T) {
	step := Of(parseUpdate(t, "candidates: [{tag: v2, verdict: Unknown}], conditions: [{type: Ready, status: 'False', reason: ScanIncomplete}], "+
		"pullRequest: {state: Open, url: URL, tag: v2, judgments: [{url: URL, version: v2, scanObjection: None, objection: "+untilNoon+"}]}"))

	NewWithT(t).Expect(step).To(And(HaveField("State", Blocked), HaveField("Reason", "ScanIncomplete")))
}
