// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheStepFollowsWhatTheClusterHasShown(t *testing.T) {
	const (
		crash  = "rollouts: [{container: {kind: StatefulSet, name: db}, tag: 1.0.1, digest: a, state: Failed, cause: Crash}], "
		outage = "outageTime: '2026-11-30T10:00:00Z'"
		later  = "candidates: [{tag: 1.0.2, verdict: Better, removed: {total: 2}, added: {total: 0}}], "

		merged = "pullRequest: {state: Merged, url: URL, tag: 1.0.1, digest: a}, conditions: [{type: PullRequest, reason: PullRequestMerged}], "
		open   = "pullRequest: {state: Open, url: URL, tag: 1.0.1, digest: a}, "
		flux   = "origin: {kind: HelmRelease, name: db, obstacle: {kind: HelmRelease, name: db, cause: RolledBack}}, "
	)
	proposal := func(result string) string {
		return "proposal: {tag: 1.0.1, digest: a, verdict: Better, rolloutResult: " + result + "}"
	}
	blocked := strings.Replace(crash, "Failed, cause: Crash", "Blocked, cause: NoNode", 1)
	with := func(rollouts, field string) string { return strings.Replace(rollouts, "}]", ", "+field+"}]", 1) }
	reverted := "pullRequest: {state: Reverted, url: URL, tag: 1.0.1, digest: a, declinedTags: [1.0.1]}, "
	failed, failedElsewhere := proposal("{state: Failed}"), proposal("{state: Failed, otherNamespace: true}")

	for name, test := range map[string]struct {
		status string
		state  State
		step   string
	}{
		"a crash":                            {crash + merged + failed, NeedsPerson, "^StatefulSet /db has failed .* crashing. Its old Pods still serve. Revert URL, or deploy"},
		"a crash with a correction":          {crash + merged + later + failed, NeedsPerson, "Revert URL.* The later release 1.0.2 removes 2"},
		"a crash without a merge":            {crash + failed, NeedsPerson, "Go back to the previous version"},
		"a crash without a Finding":          {crash + merged, NeedsPerson, "Revert URL"},
		"an outage":                          {with(crash, outage) + merged + failed, NeedsPerson, "^StatefulSet /db is down since 2026-11-30 10:00 UTC with .*1.0.1, .* Revert URL"},
		"an outage before the merge is seen": {with(crash, outage) + open + failed, NeedsPerson, "^StatefulSet /db is down .* Do not merge URL, and revert it if"},
		"an outage after the revert":         {with(crash, outage) + reverted + failed, NeedsPerson, "is down .* check that the revert of URL is deployed"},
		"an outage beside another pull request": {
			with(crash, outage) + strings.Replace(open, "1.0.1, digest: a", "1.0.2, digest: b", 1) + "proposal: {tag: 1.0.2, digest: b, verdict: Better}",
			Ready, "^StatefulSet /db is down .* Merge URL",
		},
		"a failing deployer": {
			strings.Replace(crash, "Crash", "Deployer", 1) + flux + merged + failed, NeedsPerson, "Revert URL.* Flux rolled it back",
		},
		"a reverted crash":               {crash + reverted + failed, Declined, "^A user reverted"},
		"a Pod that outlasts the revert": {with(crash, "stuckPod: db-1") + reverted + failed, NeedsPerson, "^StatefulSet .* does not replace the Pod.*kubectl delete pod db-1 "},
		"a crash while Git fails": {
			crash + open + "conditions: [{type: PullRequest, status: 'False', reason: GitUnavailable}], " + failed, NeedsPerson, "crashing.* Go back ",
		},
		"a full node":                  {blocked + merged + proposal("null"), NeedsPerson, `^Help .* is blocked, because no node has room[^R]*\.$`},
		"a full node without old Pods": {with(blocked, outage) + merged + proposal("null"), NeedsPerson, "is down .* If the cause lasts, revert URL"},
		"a stronger version that has failed": {
			"candidates: [{tag: 1.0.2, verdict: Better, removed: {total: 2}, rolloutResult: {state: Failed, otherNamespace: true}}], " + proposal("null"),
			NeedsPerson, "The release 1.0.2 removes more, but this version has failed in another namespace.$",
		},
		"a version that is starting": {
			strings.Replace(crash, "Failed", "Starting", 1) + open + proposal("null"), Waiting, "^Wait for the rollout of URL",
		},
		"a crash elsewhere":                   {open + failedElsewhere, NeedsPerson, "^Review URL .* has failed in another namespace.$"},
		"a crash elsewhere with a correction": {open + later + failedElsewhere, NeedsPerson, "1.0.2 removes 2 .* close this one.$"},
		"a crash elsewhere without Git":       {failedElsewhere, NeedsPerson, "Review the update, because this version has failed in another namespace"},
		"a revert elsewhere":                  {open + proposal("{state: TakenBack, otherNamespace: true}"), NeedsPerson, "another namespace has reverted"},
		"a success elsewhere": {
			open + proposal("{state: Running, otherNamespace: true, time: '2026-11-30T10:00:00Z'}"), Ready, "^Merge URL .* at 2026-11-30 10:00 UTC.$",
		},
	} {
		u := parseUpdate(t, test.status)
		u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: "StatefulSet", Name: "db"}}

		step := Of(u)
		NewWithT(t).Expect(step.Describe(noon)).To(MatchRegexp(test.step), name)
		NewWithT(t).Expect(step.State).To(Equal(test.state), name)
	}
}

func TestAShortStepKeepsWhatTheClusterHasShown(t *testing.T) {
	u := parseUpdate(t, "pullRequest: {state: Open, url: URL, tag: 1.0.1, digest: a}, "+
		"proposal: {tag: 1.0.1, digest: a, verdict: Better, rolloutResult: {state: Running, otherNamespace: true}}")

	short, _ := Of(u).Sentences(noon).Fit(0)
	NewWithT(t).Expect(short.String()).To(ContainSubstring("In another namespace, all Pods were ready"))
}

func TestAFailureElsewhereIsNamedBeforeTheNextCheckInGit(t *testing.T) {
	const open = "proposal: {tag: 1.0.1, digest: a, verdict: Better, rolloutResult: {state: Failed, otherNamespace: true}}, " +
		"pullRequest: {state: Open, url: URL, tag: 1.0.1, digest: a, judgments: "

	for judgments, want := range map[string]string{
		"[{url: URL, version: 1.0.1, objection: None}]}": "^Review URL .* has failed in another namespace",
		"[]}": "^Do not merge URL .*, because this version has failed in another namespace",
	} {
		step := Of(parseUpdate(t, open+judgments))
		NewWithT(t).Expect(step.Describe(noon)).To(MatchRegexp(want))
		NewWithT(t).Expect(step.DescribeObjection()).To(Equal("has failed elsewhere"))
	}
}
