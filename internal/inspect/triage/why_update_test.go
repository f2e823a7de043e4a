// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheStepsTellWhatBecameOfAnUpdate(t *testing.T) {
	const listed = "spec: {containers: [{finding: web}]}, "
	ago := func(hours time.Duration) string { return "'" + noon.Add(-hours*time.Hour).Format(time.RFC3339) + "'" }
	event := func(state string, hours time.Duration) string {
		return fmt.Sprintf("{state: %s, url: pull/1, version: 1.0.1, time: %s}", state, ago(hours))
	}
	rollout := func(finding, field string) string {
		return fmt.Sprintf("{container: {finding: %s}, tag: 1.0.1, cause: Crash, %s: %s}", finding, field, ago(12))
	}
	merged := event("Open", 14) + ", " + event("Merged", 13)

	for name, test := range map[string]struct {
		namespace, update, tracking string
		want                        []string
	}{
		"a failure and its revert": {
			update: listed + "status: {pullRequest: {state: Reverted, url: pull/1, declinedPullRequests: [{url: pull/1, reverted: true}]}, " +
				"pullRequestHistory: [" + merged + ", " + event("Reverted", 11) + "], " +
				"rollouts: [" + rollout("web", "failureTime") + ", " + rollout("api", "readyTime") + "]}",
			want: []string{"Proposed 14h ago pull/1", "Merged 13h ago pull/1", "Failed 12h ago", "Reverted 11h ago pull/1"},
		},
		"an image that no longer runs": {
			update: "status: {pullRequestHistory: [" + merged + "], rollouts: [" + rollout("web", "readyTime") + "]}",
			want:   []string{"Proposed 14h ago pull/1", "Merged 13h ago pull/1", "Deployed 12h ago"},
		},
		"a failure elsewhere": {
			update: listed + "status: {pullRequestHistory: [" + event("Open", 14) + "], candidates: [" +
				"{tag: 1.0.1, rolloutResult: {state: Failed, otherNamespace: true, time: " + ago(12) + "}}, " +
				"{tag: 1.0.2, rolloutResult: {state: Running, otherNamespace: true}}, {tag: 1.0.3, rolloutResult: {state: Failed}}]}",
			want: []string{"Proposed 14h ago pull/1", "Objection 12h ago"},
		},
		"a status without a history": {
			update: listed + "status: {pullRequest: {state: Open, url: pull/2, declinedPullRequests: [{url: pull/1}]}}",
			want:   []string{"Declined yes pull/1", "Proposed yes pull/2"},
		},
		"a rollback":        {tracking: "rollbacks: [{from: {tag: 1.0.1}, time: " + ago(10) + "}]", want: []string{"Rolled back 10h ago"}},
		"another container": {update: "spec: {containers: [{finding: api}]}, status: {pullRequestHistory: [" + merged + "]}"},
		"another namespace": {namespace: "-staging", update: listed + "status: {pullRequestHistory: [" + merged + "]}"},
	} {
		f, u := newFinding("web", "HIGH"), fromYAML[candorv1alpha1.ImageUpdate](test.update)
		f.Spec.Tracking = fromYAML[candorv1alpha1.Tracking](test.tracking)
		u.Namespace = f.Namespace + test.namespace

		var rows []string
		for _, step := range ListUpdateSteps(&f, []candorv1alpha1.ImageUpdate{u}, noon) {
			rows = append(rows, strings.TrimSpace(step.Name+" "+step.Result+" "+step.URL))
		}
		NewWithT(t).Expect(rows).To(Equal(test.want), name)
	}
}

func TestAWaitingVersionHasARowWithItsCause(t *testing.T) {
	waiting := func(finding, reason, fields string) string {
		return fmt.Sprintf("spec: {image: {tag: 1.0.0}, containers: [{finding: %s}]}, status: {conditions: [{type: Ready, reason: %s}], "+
			"candidates: [{tag: 1.0.1, verdict: Better, %s}]}", finding, reason, fields)
	}
	const pending = "stagingResult: {state: Pending, url: pull/1}"

	for name, test := range map[string]struct{ update, keyword string }{
		"staging":           {waiting("web", "StagingFirst", pending), "has run in staging. See pull/1"},
		"the minimum age":   {waiting("web", "TooNew", "minimumAgeTime: '2026-12-03T12:00:00Z'"), "until 2026-12-03 12:00 UTC"},
		"another container": {update: waiting("api", "StagingFirst", pending)},
		"no version yet":    {update: "spec: {containers: [{finding: web}]}, status: {conditions: [{type: Ready, reason: Scanning}]}"},
		"a proposal":        {update: "spec: {containers: [{finding: web}]}, status: {proposal: {tag: 1.0.1, verdict: Better}}"},
		"a merge": {
			update: "spec: {containers: [{finding: web}]}, status: {proposal: {tag: 1.0.1, verdict: Better}, " +
				"pullRequest: {state: Merged, tag: 1.0.1}, conditions: [{type: PullRequest, reason: RolloutPending}]}",
		},
	} {
		g, f, u := NewWithT(t), newFinding("web", "HIGH"), fromYAML[candorv1alpha1.ImageUpdate](test.update)
		u.Namespace = f.Namespace

		row, isWaiting := FindUpdateWait(&f, []candorv1alpha1.ImageUpdate{u}, noon)
		g.Expect(isWaiting).To(Equal(test.keyword != ""), name)
		if isWaiting {
			g.Expect(row.Reason).To(And(ContainSubstring("1.0.1"), ContainSubstring(test.keyword)), name)
		}
	}
}
