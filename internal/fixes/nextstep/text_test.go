// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAListStatesALongCauseOnce(t *testing.T) {
	const reference = "The cause is the same as for web."
	cause := strings.Repeat("The cause. ", 10) + "Its remedy."
	long := say(RoleAction, quote(cause))

	for name, test := range map[string]struct {
		step Step
		want string
	}{
		"waiting":        {Step{State: Waiting, body: long}, reference},
		"blocked":        {Step{State: Blocked, body: long}, reference},
		"an instruction": {Step{State: NeedsPerson, body: long}, cause},
		"a pull request": {Step{State: Waiting, body: long, lead: say(RoleAction, own("Wait."))}, "Wait. " + cause},
		"a link":         {newStep(Waiting, "", quote(cause), linkTo("https://git.test/1")), cause + "https://git.test/1"},
		"a declined fix": {Step{State: Waiting, body: long, declinedFix: say(RoleFix, own("Reopen."))}, reference + " Reopen."},
		"a short cause":  {newStep(Blocked, "", quote("The cause. Its remedy.")), "The cause. Its remedy."},
	} {
		g := NewWithT(t)
		causes := Causes{}
		g.Expect(causes.Shorten(test.step, "web")).To(Equal(test.step), name)
		g.Expect(causes.Shorten(test.step, "api").Describe(noon)).To(Equal(test.want), name)
	}
}

func TestEachSentenceHasItsRole(t *testing.T) {
	const (
		later    = "candidates: [{tag: '9.0', beyondScope: true, "
		operator = "advice: {action: ChangeResource, message: Operator.}, "
		limited  = "conditions: [{type: Ready, reason: RegistryRateLimited}], candidates: [{tag: v3}, {tag: v2, verdict: Better, removed: {total: 2}}"
	)
	const rival = "candidates: [{tag: v3, verdict: Better}], " + openRecord + "others: [{number: 2, url: RIVAL, version: v3, placeHash: p}]}"
	const harmful = "candidates: [{tag: v3, verdict: Rejected}, {tag: v4, verdict: Rejected}], " + openRecord +
		"others: [{number: 2, url: FIRST, version: v3, placeHash: p}, {number: 3, url: SECOND, version: v4, placeHash: p}]}"
	leaving := func(severity string) string {
		return "proposal: {tag: v2, remaining: {total: 1, bySeverity: {" + severity + ": 1}, top: [{id: CVE-2}]}}"
	}
	git := func(status string) string {
		return "conditions: [{type: PullRequest, status: '" + status + "', reason: GitRefused, message: One. Two.}], "
	}

	for name, test := range map[string]struct {
		status, text string
		role         Role
	}{
		"a CRITICAL vulnerability remains": {leaving("critical"), "leaves CVE-2", RoleWarning},
		"another pull request helps too":   {removingOffer + rival, "RIVAL", RoleDetail},
		"a second harmful pull request":    {removingOffer + harmful, "Do not merge SECOND", RoleWarning},
		"the details of a conflict":        {removingOffer + git("True") + openRecord + "caveat: Conflicting}", "One.", RoleBackground},
		"an error besides a conflict":      {removingOffer + git("False") + openRecord + "caveat: Conflicting}", "One. Two.", RoleAction},
		"a team's own choice of tags":      {"advice: {action: Rebuild}, " + unversioned, "No version.", RoleBackground},
		"an image that was not compared":   {"proposal: {tag: v2, chart: {notCompared: hook}}", "Not compared: hook.", RoleWarning},
		"an unscanned release":             {removingOffer + later + "}]", "tag 9.0", RoleDetail},
		"a release without the exploit":    {removingOffer + later + "verdict: Better, removed: {total: 9, exploited: 1}}]", "tag 9.0", RoleFix},
		"an operator besides an error":     {removingOffer + operator + git("False"), "Operator.", RoleAction},
		"an operator besides a wait":       {removingOffer + operator + "pullRequest: {wait: {reason: Budget}}", "Operator.", RoleDetail},
		"a patch before a rate limit":      {limited + "]", "image v2 removes 2", RoleFix},
	} {
		sentences := Of(parseUpdate(t, test.status)).Sentences(noon)
		NewWithT(t).Expect(sentences).To(ContainElement(And(HaveField("Role", test.role), HaveField("String()", ContainSubstring(test.text)))), name)
	}

	for name, test := range map[string]struct{ status, text string }{
		"a HIGH vulnerability remains": {leaving("high"), "CVE-2"},
		"the patch is declined":        {limited + "], pullRequest: {declinedTags: [v2]}", "v2"},
		"the release is out of scope":  {limited + ", {tag: v9, beyondScope: true, verdict: Better, removed: {total: 9}}]", "v9"},
	} {
		NewWithT(t).Expect(Of(parseUpdate(t, test.status)).Describe(noon)).NotTo(ContainSubstring(test.text), name)
	}
}

func TestFitOmitsOnlyDetailsAndBackground(t *testing.T) {
	const roleOfALaterVersion = RoleBackground + 1
	all := slices.Concat(
		say(RoleAction, own("Act.")), say(RoleDetail, own("A long detail.")), say(RoleWarning, own("Warn.")), say(RoleBackground, own("More.")),
		say(RoleDetail, own("Short.")), say(RoleFix, own("Fix.")), say(roleOfALaterVersion, own("New.")),
	)

	g := NewWithT(t)
	for room, want := range map[int]string{
		0:  "Act. Warn. Fix. New.",
		26: "Act. Warn. Fix. New.",
		27: "Act. Warn. Short. Fix. New.",
		41: "Act. A long detail. Warn. Fix. New.",
		42: "Act. A long detail. Warn. Short. Fix. New.",
		99: "Act. A long detail. Warn. Short. Fix. New.",
	} {
		kept, isCut := all.Fit(room)
		g.Expect(kept.String()).To(Equal(want), "room %d", room)
		g.Expect(isCut).To(BeTrue())
	}

	_, isCut := all.Without(RoleBackground).Fit(42)
	g.Expect(isCut).To(BeFalse())
}

func TestOnlyTheRecordedAddressesOfPullRequestsAreLinks(t *testing.T) {
	const first, second = "https://git.test/pull/1", "https://git.test/pull/2"
	const record = "pullRequest: {url: '" + first + "', others: [{number: 2, url: '" + second + "'}, {number: 3, url: 'https://git.test/a|b'}]}, "

	for message, want := range map[string][]string{
		first + " waits for " + second + ".":        {first, second},
		"See " + first + "2 or x" + first + ".":     nil,
		"The server says: https://lure.test/pull/1": nil,
		"Pull request https://git.test/a|b waits.":  nil,
	} {
		step := Of(parseUpdate(t, removingOffer+record+"conditions: [{type: PullRequest, reason: GitRateLimited, message: '"+message+"'}]"))

		var links []string
		for _, part := range step.Sentences(noon)[0].Parts {
			if part.IsLink() {
				links = append(links, part.Text)
			}
		}

		g := NewWithT(t)
		g.Expect(links).To(Equal(want), message)
		g.Expect(step.Message).To(Equal(message))
	}
}

func TestTheAdviceIsStatedOnceWhereItApplies(t *testing.T) {
	for name, test := range map[string]struct {
		status string
		want   int
	}{
		"as the step":                {removingOffer, 1},
		"not next to a pull request": {removingOffer + openRecord + "}", 0},
		"while the search runs":      {"conditions: [{type: Ready, reason: Scanning}]", 1},
		"not for an awaited version": {youngCandidate + "conditions: [{type: Ready, reason: TooNew}]", 0},
	} {
		g := NewWithT(t)
		step := Of(parseUpdate(t, "advice: {action: ChangeResource, message: Advice.}, "+test.status))
		g.Expect(strings.Count(step.Summary+step.Describe(noon), "Advice.")).To(Equal(test.want), name)
		g.Expect(step.IsTradeOff).To(BeFalse(), name)
	}
}
