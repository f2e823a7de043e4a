// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAListStatesALongCauseOnce(t *testing.T) {
	const long, reference = "The cause. Its remedy.", "The cause is the same as for web."

	for name, test := range map[string]struct {
		step Step
		want string
	}{
		"waiting":        {Step{State: Waiting, Message: long}, reference},
		"blocked":        {Step{State: Blocked, Message: long}, reference},
		"an instruction": {Step{State: NeedsPerson, Message: long}, long},
		"a pull request": {Step{State: Waiting, Message: long, Lead: Sentence{URL: "URL"}}, long},
		"one sentence":   {Step{State: Blocked, Message: "The cause."}, "The cause."},
	} {
		g := NewWithT(t)
		causes := Causes{}
		g.Expect(causes.Shorten(test.step, "web")).To(Equal(test.step), name)
		g.Expect(causes.Shorten(test.step, "api").Message).To(Equal(test.want), name)
	}
}

func TestWhatARowAddsToItsStep(t *testing.T) {
	const rival = "candidates: [{tag: v3, verdict: Better}], " + openRecord + "others: [{number: 2, url: RIVAL, version: v3, placeHash: p}]}"
	leaving := func(severity string) string {
		return "proposal: {tag: v2, remaining: {total: 1, bySeverity: {" + severity + ": 1}, top: [{id: CVE-2}]}}"
	}
	git := func(status string) string {
		return "conditions: [{type: PullRequest, status: '" + status + "', reason: GitRefused, message: One. Two.}], "
	}

	for name, test := range map[string]struct {
		status, text string
		isStated     bool
	}{
		"a CRITICAL vulnerability remains": {leaving("critical"), "leaves CVE-2", true},
		"a HIGH vulnerability remains":     {leaving("high"), "leaves CVE-2", false},
		"another pull request helps too":   {removingOffer + rival, "RIVAL", true},
		"no room for a harmless rival":     {removingOffer + rival + ", " + strings.Replace(git("False"), " Two.", "", 1), "RIVAL", false},
		"the details of a conflict":        {removingOffer + git("True") + openRecord + "caveat: Conflicting}", "One.", false},
		"an error besides a conflict":      {removingOffer + git("False") + openRecord + "caveat: Conflicting}", "One. Two.", true},
		"a team's own choice of tags":      {"advice: {action: Rebuild}, " + unversioned, "No version.", false},
	} {
		g := NewWithT(t)
		row, isCut := Of(parseUpdate(t, test.status)).Brief(noon)
		g.Expect(strings.Contains(row, test.text)).To(Equal(test.isStated), "%s: %s", name, row)
		g.Expect(isCut).To(BeFalse(), name)
	}
}

func TestTheAdviceIsStatedOnceWhereItApplies(t *testing.T) {
	for name, test := range map[string]struct {
		status string
		want   int
	}{
		"as the step":                {removingOffer, 1},
		"next to a pull request":     {removingOffer + openRecord + "}", 1},
		"while the search runs":      {"conditions: [{type: Ready, reason: Scanning}]", 1},
		"not for an awaited version": {youngCandidate + "conditions: [{type: Ready, reason: TooNew}]", 0},
	} {
		g := NewWithT(t)
		step := Of(parseUpdate(t, "advice: {action: ChangeResource, message: Advice.}, "+test.status))
		g.Expect(strings.Count(step.Summary+step.Describe(noon), "Advice.")).To(Equal(test.want), name)
		g.Expect(step.IsTradeOff).To(BeFalse(), name)
	}
}
