// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// parsePlanned returns an ImageUpdate whose open pull request has a plan, and further fields.
func parsePlanned(t *testing.T, plan, record, status string) *candorv1alpha1.ImageUpdate {
	u := parseUpdate(t, status+"proposal: {tag: v2, verdict: Better}, conditions: [{type: PullRequest, status: 'True', reason: PullRequestOpen}], "+
		"pullRequest: {state: Open, url: URL, tag: v2, mergePlan: {"+plan+"}, "+record+"}")
	u.Namespace = "shop"
	return u
}

func TestAPersonLearnsWhyCandorDoesNotMerge(t *testing.T) {
	seen := map[string]bool{}
	for reason := range strings.FieldsSeq("NotSelected InvalidSchedule NotOwn Unverified OtherEnvironments OtherClusters BeyondScope TooNew " +
		"NeedsReview FailedBefore Obstacle Unproven NoProbe VolumeClaim Refused ChecksUnknown NotDeployed FromALaterVersion") {
		g, step := NewWithT(t), Of(parsePlanned(t, "merger: Person, reason: "+reason, "checks: {holdMessage: Remedy.}", ""))
		t.Log(step.Message)

		g.Expect(join(string(step.State), string(step.Merger), string(step.MergeReason))).To(Equal("ReadyToMerge Person " + reason))
		g.Expect(step.Message).To(HavePrefix("Merge URL (v2) yourself, because "))
		g.Expect(strings.HasSuffix(step.Message, "Remedy.")).To(Equal(reason == "Refused"), reason)
		g.Expect(seen).NotTo(HaveKey(step.Message))
		seen[step.Message] = true
	}
}

func TestNoWaitOfCandorAsksForAMerge(t *testing.T) {
	seen := map[string]bool{}
	for reason := range strings.FieldsSeq("Requested Audit Paused Checks NotReady Server Schedule Previous Canary Confirming Due FromALaterVersion") {
		g, step := NewWithT(t), Of(parsePlanned(t, "merger: Candor, reason: "+reason, "", ""))
		t.Log(step.Message)

		g.Expect(join(string(step.State), step.Reason, string(step.MergeReason))).To(Equal("Waiting AutomaticMerge " + reason))
		g.Expect(step.IsLeftToCandor()).To(BeTrue(), reason)
		g.Expect(step.Message).To(ContainSubstring("Candor merges URL (v2) "))
		g.Expect(seen).NotTo(HaveKey(step.Message))
		seen[step.Message] = true
	}
}

func TestEachStepOfAPullRequestSaysWhoMerges(t *testing.T) {
	const (
		notReady = "merger: Candor, reason: NotReady"
		rules    = "merger: Candor, reason: Rules"
		paused   = "merger: Candor, reason: Paused"
		later    = ` Once the pull request is ready, Candor merges it\.$`
		crash    = "rollouts: [{container: {kind: Deployment, name: web}, tag: v1, digest: a, state: Failed, cause: Crash}], "
	)
	judged := func(objection string) string {
		return "judgments: [{url: URL, version: v2, objection: " + objection + "}]"
	}

	for name, test := range map[string]struct{ plan, record, status, states, step string }{
		"a closed schedule": {
			plan: "merger: Candor, reason: Schedule, earliestTime: '2026-12-02T09:00:00Z'", states: "Waiting AutomaticMerge Candor",
			step: `^Candor merges URL \(v2\) [^.]*schedule, at the earliest at 2026-12-02 09:00 UTC\.$`,
		},
		"a required review": {
			plan: rules, record: "checks: {hold: Approval, holdMessage: It has 0 of 1 approvals.}",
			states: "NeedsPerson ApprovalRequired Candor", step: `^Review and approve URL \(v2\), which Candor then merges\. It has 0 of 1`,
		},
		"another rule": {
			plan: rules, record: "checks: {hold: Behind, holdMessage: Update the branch.}",
			states: "NeedsPerson ServerRules Candor", step: `^Make URL .* Update the branch\.$`,
		},
		"a neighbor's failure": {plan: paused, states: "Waiting AutomaticMerge Candor", step: "^Candor has paused its merges in namespace shop, because"},
		"the workload's own failure": {
			plan: paused, status: crash, record: "automaticMerge: {url: OLD, version: v1, confirmed: true, revertURL: BACK, revertState: Open}",
			states: "NeedsPerson MergesPaused Candor", step: "has failed .* If URL .* merge it yourself. To go back, merge BACK.* has paused",
		},
		"a request for changes": {
			plan: notReady, record: "caveat: ChangesRequested", states: "NeedsPerson ChangesRequested Candor", step: "^Settle the request .*" + later,
		},
		"a failed check": {
			plan: "merger: Candor, reason: Checks", record: "caveat: ChecksFailed, checks: {failed: lint}",
			states: "NeedsPerson ChecksFailed Candor", step: "lint.*" + later,
		},
		"a conflict":      {plan: notReady, record: "caveat: Conflicting", states: "NeedsPerson Conflicting Candor", step: "^Resolve .*" + later},
		"the minimum age": {plan: notReady, record: judged(untilNoon), states: "Waiting TooNew Candor", step: "^Do not merge .*" + later},
		"a draft": {
			plan: notReady, record: "draft: true", states: "NeedsPerson PullRequestOpen Candor",
			step: `^Mark the draft URL \(v2\) as ready, so that Candor merges it\.$`,
		},
		"a superseded version": {plan: notReady, record: "caveat: Superseded", states: "NeedsPerson Superseded", step: `supersedes it\.$`},
		"a request for changes that a person merges": {
			plan: "merger: Person, reason: NoProbe", record: "caveat: ChangesRequested",
			states: "NeedsPerson ChangesRequested Person", step: "^Settle .* Candor does not merge the pull request itself, because .*probe",
		},
		"a review": {
			plan: "merger: Person, reason: NeedsReview", record: judged("Unproven"), states: "NeedsPerson Unproven Person", step: `^Review [^.]*\.$`,
		},
		"another tool's pull request": {
			plan: "merger: Person, reason: NotOwn", record: "external: true", states: "NeedsPerson OtherChanges Person", step: `^Review [^.]* before you merge it\.$`,
		},
	} {
		g, step := NewWithT(t), Of(parsePlanned(t, test.plan, test.record, test.status))
		t.Log(step.Describe(noon))

		g.Expect(join(string(step.State), step.Reason, string(step.Merger))).To(Equal(test.states), name)
		g.Expect(step.Describe(noon)).To(MatchRegexp(test.step), name)
	}
}

func TestAnObjectionEndsCandorsPlanAtOnce(t *testing.T) {
	u := parsePlanned(t, "merger: Candor, reason: Schedule", "", "")
	u.Status.Proposal.RolloutResult = &candorv1alpha1.RolloutResult{State: candorv1alpha1.RolloutFailed, OtherNamespace: true}

	NewWithT(t).Expect(Of(u)).To(And(HaveField("Merger", candorv1alpha1.MergerPerson), HaveField("Message", Not(ContainSubstring("Candor merges")))))
}

func TestTheLimitOfOpenPullRequestsAsksForNoMergeOfCandors(t *testing.T) {
	waiting := parseUpdate(t, "proposal: {tag: v2}, pullRequest: {wait: {reason: OpenLimit}}")
	open := parsePlanned(t, "merger: Candor, reason: Schedule", "", "")
	describe := func() string {
		step := Of(waiting).WithNeighbors([]candorv1alpha1.ImageUpdate{*waiting, *open})
		return string(step.State) + ": " + step.Describe(noon)
	}

	g := NewWithT(t)
	g.Expect(describe()).To(HavePrefix("Blocked: Close or merge"), "the pull request is in another namespace")
	waiting.Namespace = open.Namespace
	g.Expect(describe()).To(HavePrefix("Waiting: The namespace has reached"))
	open.Status.PullRequest.MergePlan.Merger = candorv1alpha1.MergerPerson
	g.Expect(describe()).To(HavePrefix("Blocked: Close or merge"))
}
