// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func TestADescriptionAndACommentNameTheResourceAndTheLoss(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	chart := &candorv1alpha1.ChartUpdate{Name: "web", CurrentVersion: "1.0.0", Version: f.Record.Tag}
	f.Update.Status.Proposal.Chart = chart
	f.Pull = &forge.PullRequest{Body: describe(f)}

	chart.Harms = []candorv1alpha1.Harm{{Type: candorv1alpha1.HarmDeleted, Kind: "Namespace", Name: "jobs"}}
	statesOnlyTheLoss := And(
		ContainSubstring("can lose data"), ContainSubstring("deletes Namespace `jobs` with all its resources"), Not(ContainSubstring("immutable")))
	g.Expect(describe(f)).To(statesOnlyTheLoss)

	touched(&f)
	comment, marker := ObjectionComment(f)
	g.Expect(comment).To(And(statesOnlyTheLoss, HaveSuffix(marker)))
}
