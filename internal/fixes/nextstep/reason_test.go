// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	youngCandidate = "candidates: [{tag: v2, verdict: Better, minimumAgeTime: '2026-12-04T12:00:00Z'}], "
	// openRecord lacks the closing brace, so that further fields can follow.
	openRecord = "pullRequest: {state: Open, url: URL, tag: v2, "
	manualSync = "origin: {kind: Application, obstacle: {kind: Application, namespace: argocd, name: web, cause: ManualSync}}, "
)

func gitReason(reason string) string {
	return "conditions: [{type: PullRequest, reason: " + reason + "}], "
}

func TestWhichReasonDecidesAStep(t *testing.T) {
	const (
		tooNew   = youngCandidate + "conditions: [{type: Ready, reason: TooNew}], "
		declined = "pullRequest: {declinedTags: [v2]}, "
		failed   = "conditions: [{type: Ready, status: 'False', reason: ScanForbidden}, {type: PullRequest, reason: NoProposal}], "
		limited  = "conditions: [{type: Ready, reason: RegistryRateLimited}, {type: RegistryAvailable, reason: RegistryRateLimited}]"
	)

	for _, test := range []struct {
		status string
		state  State
		reason string
	}{
		{tooNew, Waiting, "TooNew"},
		{tooNew + declined, Declined, "PullRequestDeclined"},
		{tooNew + "advice: {action: UpdateOperator}", NeedsPerson, "UpdateOperator"},
		{tooNew + openRecord + "}", Waiting, "TooNew"},
		{tooNew + openRecord + "caveat: Conflicting}", NeedsPerson, "Conflicting"},

		{removingOffer, NeedsPerson, "Proposed"},
		{"tradeOff: {tag: v2, verdict: TradeOff}", NeedsPerson, "TradeOff"},
		{removingOffer + declined, Declined, "PullRequestDeclined"},
		{removingOffer + declined + gitReason("RolloutPending"), Waiting, "RolloutPending"},
		{removingOffer + gitReason("PullRequestDeclined") + "advice: {action: Restart}", Declined, "PullRequestDeclined"},
		{removingOffer + gitReason("GitRefused") + "advice: {action: Restart}", NeedsPerson, "Restart"},
		{removingOffer + gitReason("GitRefused") + "advice: {action: ChangeResource}", Blocked, "GitRefused"},
		{removingOffer + gitReason("ImageNotInGit") + "advice: {action: ChangeResource}", NeedsPerson, "ChangeResource"},
		{removingOffer + gitReason("ImageNotInGit"), Blocked, "ImageNotInGit"},
		{removingOffer + "advice: {action: ChangeResource}", NeedsPerson, "ChangeResource"},
		{removingOffer + "pullRequest: {wait: {reason: Scan}}", Waiting, "Scan"},
		{removingOffer + failed, Blocked, "ScanForbidden"},
		{limited, Waiting, "RegistryRateLimited"},

		{removingOffer + openRecord + "wait: {reason: Budget}}", Waiting, "Budget"},
		{removingOffer + gitReason("GitRefused") + "pullRequest: {url: URL}", Blocked, "GitRefused"},
		{failed + openRecord + "}", Blocked, "ScanForbidden"},
		{openRecord + "leftAlone: true}", NeedsPerson, "PullRequestLeftAlone"},
		{openRecord + "leftAlone: true}, scanRequestTime: '2026-12-01T12:00:00Z'", Waiting, ""},
	} {
		step := Of(parseUpdate(t, test.status))
		NewWithT(t).Expect(step).To(And(HaveField("State", test.state), HaveField("Reason", test.reason)), test.status)
	}
}

func TestAPullRequestIsCandorsOwnOnlyForTheCurrentOffer(t *testing.T) {
	for fields, want := range map[string]string{"": "URL", "digest: new": "URL", "digest: old": "", "external: true": ""} {
		u := parseUpdate(t, "proposal: {tag: v2, digest: new}, "+openRecord+fields+"}")
		NewWithT(t).Expect(OwnPullRequest(u)).To(Equal(want), fields)
	}
}

func TestWhichUpdatesAwaitARolloutAndWhichOfThemAPerson(t *testing.T) {
	earlier := func(state string) string {
		return gitReason("ImageNotInGit") + "pullRequest: {url: URL, tag: v1, state: " + state + "}"
	}

	for _, test := range []struct {
		status         string
		awaits, hasKey bool
	}{
		{removingOffer + gitReason("PullRequestMerged"), true, false},
		{removingOffer + manualSync + gitReason("PullRequestMerged"), true, true},
		{removingOffer + manualSync + gitReason("RolloutPending") + openRecord + "}", false, false},
		{removingOffer + manualSync + earlier("Merged"), true, true},
		{removingOffer + manualSync + earlier("Closed"), false, false},
		{removingOffer + earlier("Merged"), false, false},
		{manualSync + earlier("Merged"), false, false},
	} {
		g := NewWithT(t)
		u := parseUpdate(t, test.status)
		g.Expect(AwaitsRollout(u)).To(Equal(test.awaits), test.status)
		hasKey := Of(u).RolloutKey() != ""
		g.Expect(hasKey).To(Equal(test.hasKey), test.status)
	}
}

func TestTheStateThatProgramsRead(t *testing.T) {
	for _, test := range []struct {
		status, reason string
		want           candorv1alpha1.ImageUpdateState
	}{
		{removingOffer, "Scanning", candorv1alpha1.UpdateProposed},
		{"tradeOff: {tag: v2}", "Scanning", candorv1alpha1.UpdateTradeOff},
		{"candidates: [{tag: v2, verdict: TradeOff}], " + openRecord + "}", "NoBetterImage", candorv1alpha1.UpdateTradeOff},
		{youngCandidate + openRecord + "}", "NoBetterImage", candorv1alpha1.UpdateTooNew},
		{"candidates: [{tag: v2, verdict: Better}], " + openRecord + "caveat: Outdated}", "NoBetterImage", candorv1alpha1.UpdateNoBetterImage},
		{"", "TooNew", candorv1alpha1.UpdateTooNew},
		{"", "Obsolete", candorv1alpha1.UpdateObsolete},
		{"", "NoCandidates", candorv1alpha1.UpdateNoCandidates},
		{"", "ImageIgnored", candorv1alpha1.UpdateIgnored},
		{"", "ScanForbidden", candorv1alpha1.UpdateUnknown},
	} {
		NewWithT(t).Expect(SummarizeState(parseUpdate(t, test.status), test.reason)).To(Equal(test.want), "%+v", test)
	}
}
