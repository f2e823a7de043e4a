// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// parseUpdate returns an ImageUpdate whose status has the given fields, in YAML's flow style.
func parseUpdate(t *testing.T, status string) *candorv1alpha1.ImageUpdate {
	var u candorv1alpha1.ImageUpdate
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
	addJudgments(&u)
	return &u
}

// addJudgments acts as the pullrequest controller, unless the status has judgments.
func addJudgments(u *candorv1alpha1.ImageUpdate) {
	if pr := u.Status.PullRequest; pr != nil && pr.Judgments == nil {
		pr.Judgments = judgment.Note(u, []*candorv1alpha1.ImageUpdate{u}, noon).Judgments
	}
}

func TestEachUpdateHasOneNextStep(t *testing.T) {
	const (
		proposal = "proposal: {tag: v2}, "
		open     = "pullRequest: {state: Open, url: URL, tag: v2}, "
		atNoon   = "'2026-12-01T12:00:00Z'"
		limited  = "conditions: [{type: Ready, reason: RegistryRateLimited}, {type: RegistryAvailable, reason: RegistryRateLimited}]"
		olm      = "advice: {action: ApproveInstallPlan, message: Approve.}, "
	)
	git := func(reason string) string {
		return "conditions: [{type: PullRequest, status: 'False', message: Remedy., reason: " + reason + "}]"
	}
	search := func(reason string) string {
		return "conditions: [{type: Ready, status: 'False', message: Remedy., reason: " + reason + "}]"
	}
	const upgrading = "conditions: [{type: Ready, status: 'False', reason: ChartNotReproduced}, {type: PullRequest, reason: PullRequestMerged}]"
	const suspendedSource = "origin: {kind: Kustomization, obstacle: {kind: GitRepository, namespace: flux-system, name: web, cause: Suspended}}, "
	obstacle := func(cause string) string {
		return "origin: {kind: Application, obstacle: {kind: Application, namespace: argocd, name: web, cause: " + cause + "}}, "
	}
	for _, test := range []struct {
		status  string
		state   State
		message string
		hasTime bool
	}{
		{proposal + open, Ready, "", false},
		{open, Waiting, "has changed", false},
		{"proposal: {tag: v3}, " + open, Waiting, "has changed", false},
		{proposal + open + git("GitUnauthorized"), Blocked, "Remedy.", false},
		{"pullRequest: {state: Open, url: URL, caveat: Rejected}, " + git("PullRequestLeftAlone"), NeedsPerson, "Remedy.", false},
		{proposal + "pullRequest: {wait: {reason: Budget, resetTime: " + atNoon + "}}", Waiting, "", true},
		{proposal + "pullRequest: {wait: {reason: OpenLimit}, nextCheckTime: " + atNoon + "}", Blocked, "", false},
		{proposal + "pullRequest: {nextCheckTime: " + atNoon + "}, " + git("GitRateLimited"), Waiting, "Remedy.", true},
		{"pullRequest: {state: Open, url: URL, caveat: Rejected}, " + git("GitUnavailable"), NeedsPerson, "has rejected. Remedy.", false},
		{
			proposal + "pullRequest: {url: URL, caveat: Conflicting}, conditions: [{type: PullRequest, status: 'True', reason: PullRequestOpen}]",
			NeedsPerson, "Resolve the conflicts of URL", false,
		},
		{proposal + git("PullRequestMerged"), Waiting, "not deployed", false},
		{proposal + "origin: {kind: Application}, " + git("RolloutPending"), Waiting, "not deployed", false},
		{proposal + "pullRequest: {state: Merged, url: URL, tag: v1}, " + obstacle("OutOfSync") + git("ImageNotInGit"), NeedsPerson, "URL was merged", false},
		{proposal + "pullRequest: {state: Merged, url: URL, tag: v2}, " + obstacle("ManualSync") + git("ImageNotInGit"), Blocked, "Remedy.", false},
		{upgrading, Waiting, "not deployed", false},
		{obstacle("Failed") + upgrading, NeedsPerson, "argocd/web failed", false},
		{obstacle("Failed") + search("ChartNotReproduced"), Blocked, "Remedy.", false},
		{proposal + git("RolloutPending"), Waiting, "Remedy.", false},
		{proposal + obstacle("ManualSync") + git("PullRequestMerged"), NeedsPerson, `run "argocd app sync argocd/web"`, false},
		{proposal + suspendedSource + git("RolloutPending"), NeedsPerson, `run "flux resume source git web -n flux-system". GitRepository`, false},
		{proposal + obstacle("OutOfSync") + git("RolloutPending"), NeedsPerson, `run "argocd app sync argocd/web"`, false},
		{proposal + obstacle("CauseOfALaterVersion") + git("PullRequestMerged"), NeedsPerson, "argocd/web does not deploy", false},
		{proposal + obstacle("Failed") + open, Ready, "sync of Application argocd/web failed", false},
		{proposal + obstacle("OutOfSync") + open, Ready, "other differences", false},
		{"tradeOff: {tag: v2, verdict: TradeOff}, " + obstacle("ManualSync") + open, NeedsPerson, "merge it. After the merge, run", false},
		{proposal + git("NoProposal"), Waiting, "checking the proposal", false},
		{proposal + "pullRequest: {wait: {reason: Scan}}, " + search("ScanForbidden"), Blocked, "Remedy.", false},
		{"proposal: {tag: v2, runningIn: api}, " + search("Proposed"), NeedsPerson, "Remedy.", false},
		{proposal + git("ImageNotEditable"), NeedsPerson, "Remedy.", false},
		{proposal + git("PullRequestDeclined"), Declined, "Remedy.", false},
		{proposal + git("AuditOnly"), NeedsPerson, "Remedy.", false},
		{proposal + git("GitHostNotAllowed"), Blocked, "Remedy.", false},
		{proposal + git("ReasonOfALaterVersion"), Blocked, "Remedy.", false},
		{proposal + olm + git("OriginNotSupported"), NeedsPerson, "Approve.", false},
		{proposal, NeedsPerson, "Deploy the new version.", false},
		{"", Waiting, "not checked", false},
		{search("Scanning"), Waiting, "Remedy.", false},
		{"registryCheck: {nextTime: " + atNoon + "}, " + search("RegistryRateLimited"), Waiting, "Remedy.", false},
		{"registryCheck: {nextTime: " + atNoon + "}, " + limited, Waiting, "", true},
		{search("ScanForbidden"), Blocked, "Remedy.", false},
		{search("NoCandidates"), NeedsPerson, "Remedy.", false},
		{"advice: {action: Rebuild, message: Rebuild.}, " + search("NoBetterImage"), NeedsPerson, "Rebuild.", false},
		{olm + search("RegistryUnauthorized"), NeedsPerson, "Approve.", false},
		{search("ImageIgnored"), Declined, "Remedy.", false},
	} {
		g, step := NewWithT(t), Of(parseUpdate(t, test.status))
		g.Expect(step).To(And(HaveField("State", test.state), HaveField("Message", ContainSubstring(test.message))), test.status)
		g.Expect(step.WaitUntil.Equal(noon)).To(Equal(test.hasTime), test.status)
	}
}

func TestAStepLinksTheOtherPullRequests(t *testing.T) {
	const candidates = "candidates: [{tag: v3, verdict: Better}, {tag: v4, verdict: Rejected, added: {total: 1, top: [{id: CVE-1, severity: HIGH}]}}], "
	g, u := NewWithT(t), parseUpdate(t, candidates+"pullRequest: {state: Open, external: true, url: FIX, tag: v3, others: ["+
		"{number: 1, url: FIX, version: v3, placeHash: p, commit: c, singleUpdate: true}, "+
		"{number: 2, url: BAD, version: v4, placeHash: p}, {number: 3, url: ELSEWHERE, version: v4}]}")
	u.Spec.Containers = make([]candorv1alpha1.AffectedContainer, 1)
	step := Of(u)
	g.Expect(step).To(And(HaveField("State", Ready), HaveField("Candidate.Tag", "v3")))
	g.Expect(step.Describe(noon)).To(And(HavePrefix("Review and merge FIX (v3)"), HaveSuffix(". Do not merge BAD (v4), which adds CVE-1 (HIGH).")))

	u.Status.PullRequest.Caveat = candorv1alpha1.CaveatChecksFailed
	g.Expect(Of(u).State).To(Equal(NeedsPerson))
}

func TestARowKeepsItsRemedyAndItsWarning(t *testing.T) {
	const (
		others    = "others: [{number: 2, url: BAD, version: v4, placeHash: p}]}, "
		rejected  = "candidates: [{tag: v4, verdict: Rejected}], "
		harmless  = "candidates: [{tag: v4, verdict: Rejected, removed: {total: 0}}], "
		open      = "proposal: {tag: v2}, pullRequest: {state: Open, url: FIX, tag: v2, "
		leaves    = "proposal: {tag: v2, remaining: {total: 1, exploited: 1, top: [{id: CVE-1, severity: HIGH}]}}, pullRequest: {state: Open, url: FIX}"
		blocked   = "conditions: [{type: PullRequest, status: 'False', reason: GitRefused, message: One. Two. Three. Four.}]"
		noneFound = "advice: {action: Rebuild, message: Rebuild. Or ask.}, conditions: [{type: Ready, reason: NoBetterImage, message: "
		warning   = "Do not merge BAD (v4), whose version Candor has rejected."
	)
	for status, want := range map[string]string{
		open + others + rejected:           "Merge FIX (v2). " + warning,
		open + others + harmless:           "Merge FIX (v2). (cut)",
		leaves:                             "Merge FIX. The update leaves CVE-1 (HIGH).",
		open + others + rejected + blocked: checkGit + " One. Two. Three. Four. Pull request FIX is open. " + warning,
		noneFound + "Nothing.}]":           "Rebuild. Or ask. Nothing.",
		noneFound + "Nothing. At all.}]":   "Rebuild. Or ask. (cut)",
	} {
		row, isCut := Of(parseUpdate(t, status)).Sentences(noon).Fit(30)
		text := row.String()
		if isCut {
			text += " (cut)"
		}
		NewWithT(t).Expect(text).To(Equal(want), status)
	}
}

func TestAStepThatAConditionHoldsUpStartsWithWhatToDo(t *testing.T) {
	const proposal, cause = "proposal: {tag: v2}, ", "The cause. Its remedy."
	for _, test := range []struct{ status, condition, reason, want string }{
		{proposal, "PullRequest", "GitNotFound", checkGit + " " + cause},
		{proposal, "PullRequest", "ImageNotEditable", updateYourself + " " + cause},
		{proposal, "PullRequest", "GitRateLimited", cause}, // no user has to act
		{"", "Ready", "ScanForbidden", allowScanRequests + " " + cause},
	} {
		g := NewWithT(t)
		step := Of(parseUpdate(t, test.status+
			"conditions: [{type: "+test.condition+", status: 'False', reason: "+test.reason+", message: "+cause+"}]"))
		row, _ := step.Sentences(noon).Fit(0)
		g.Expect([]string{row.String(), step.Describe(noon)}).To(HaveEach(test.want))
		g.Expect(step.Message).To(Equal(cause))
	}
}

func TestOnlyAnOpenMajorUpdateThatCanBeMergedReplacesTheAdvice(t *testing.T) {
	const advice = "advice: {action: Rebuild, message: Rebuild.}, conditions: [{type: Ready, reason: NoCandidates}], "
	for _, test := range []struct{ candidate, other, want string }{
		{"verdict: Better", "}]", "Review the major update URL (26.0.5)"},
		{"verdict: TradeOff", "}]", "Review URL (26.0.5), which adds a serious vulnerability. It is a major update"},
		{"verdict: Better, minimumAgeTime: '2026-12-04T12:00:00Z'", "}]", "Do not merge URL (26.0.5) before 2026-12-04"},
		{"verdict: Rejected", "}]", "Rebuild. Do not merge URL"},
		{"verdict: Better", "harmful: true}]", "Rebuild. Do not merge URL"},
		{"verdict: Better", "}], declinedTags: [26.0.5]", "Rebuild."},
	} {
		u := parseUpdate(t, advice+"candidates: [{tag: 26.0.5, "+test.candidate+"}], "+
			"pullRequest: {others: [{number: 1, url: URL, version: 26.0.5, placeHash: p, "+test.other+"}")
		u.Spec.Image.Tag = "24.0.1"
		u.Status.PullRequest.Judgments = nil
		if !u.Status.PullRequest.Others[0].Harmful { // the flag alone is from version 0.9.0
			addJudgments(u)
		}
		NewWithT(t).Expect(Of(u).Describe(noon)).To(HavePrefix(test.want), "%v", test)
	}
}

func TestOnlyAPullRequestThatAScanSupportsIsOpenForPrograms(t *testing.T) {
	for status, want := range map[string]candorv1alpha1.ImageUpdateState{
		"candidates: [{tag: v3}], pullRequest: {":                                        candorv1alpha1.UpdateScanning,
		"candidates: [{tag: v3, verdict: Better}], pullRequest: {caveat: Outdated, ":     candorv1alpha1.UpdateScanning,
		"candidates: [{tag: v3, verdict: Better}], pullRequest: {caveat: ChecksFailed, ": candorv1alpha1.UpdatePullRequestOpen,
	} {
		u := parseUpdate(t, status+"state: Open, url: URL, tag: v3}")
		NewWithT(t).Expect(SummarizeState(u, candorv1alpha1.ReasonScanning)).To(Equal(want), status)
	}
}
