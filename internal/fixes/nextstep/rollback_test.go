// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestNoStepRecommendsAVersionAfterItsRollback(t *testing.T) {
	const (
		wentBack = "Deployment/web went back from web 1.0.1 on 2026-11-30"
		rollback = "tag: 1.0.1, verdict: Better, " +
			"rollback: {workload: Deployment/web, time: '2026-11-30T10:00:00Z', from: {repository: web, tag: 1.0.1}}"
		merged     = "pullRequest: {state: Merged, url: URL, tag: 1.0.1}, conditions: [{type: PullRequest, reason: PullRequestMerged}], "
		manualSync = "origin: {kind: Application, obstacle: {kind: Application, namespace: argocd, name: web, cause: ManualSync}}, "
		reverted   = "pullRequest: {state: Reverted, url: URL, tag: 1.0.1, declinedTags: [1.0.1]}, "
	)
	for name, test := range map[string]struct {
		status string
		state  candorv1alpha1.ImageUpdateState
		step   string
	}{
		"in the mode Suggest":   {"proposal: {" + rollback + "}", "Declined", "^" + wentBack + ", so .* deploy it yourself.$"},
		"while Git has it":      {merged + manualSync + "proposal: {" + rollback + "}", "Declined", "^" + wentBack + ", so .* deploy it yourself.$"},
		"after a revert in Git": {reverted + "proposal: {" + rollback + "}", "Declined", "^" + wentBack + ", so .* apply URL again.$"},
		"with a later version":  {"proposal: {tag: 1.0.2}, candidates: [{" + rollback + "}]", "Proposed", "Review the update, because " + wentBack},
		"with a later version, while Git has it": {
			strings.Replace(merged, "PullRequestMerged", "ImageNotInGit", 1) + "proposal: {tag: 1.0.2}, candidates: [{" + rollback + "}]",
			"Proposed", "^Revert URL, because",
		},
		"without a rollback": {merged + "proposal: {tag: 1.0.1}", "Merged", "was merged"},
	} {
		u := parseUpdate(t, test.status)
		NewWithT(t).Expect(Of(u).Describe(noon)).To(MatchRegexp(test.step), name)
		NewWithT(t).Expect(SummarizeState(u, candorv1alpha1.ReasonProposed)).To(Equal(test.state), name)
	}
}
