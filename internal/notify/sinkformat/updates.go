// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"path"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// Update is a proposed image update. Its JSON encoding is part of the Webhook and CloudEvents formats.
type Update struct {
	Namespace string `json:"namespace"`
	// Name is the name of the ImageUpdate.
	Name        string                             `json:"name"`
	UID         types.UID                          `json:"uid"`
	Summary     string                             `json:"summary"`
	Image       candorv1alpha1.Artifact            `json:"image"`
	Proposal    *candorv1alpha1.Candidate          `json:"proposal"`
	Containers  []candorv1alpha1.AffectedContainer `json:"containers"`
	PullRequest string                             `json:"pullRequest,omitempty"`
	// Step is only for chat.
	Step nextstep.Step `json:"-"`
}

// HighestRank returns the highest severity that has a count.
func HighestRank(counts candorv1alpha1.SeverityCounts) findings.Rank {
	highest := findings.Unknown
	for rank, count := range []int32{counts.Unknown, counts.Low, counts.Medium, counts.High, counts.Critical} {
		if count > 0 {
			highest = findings.Rank(rank)
		}
	}
	return highest
}

// describeUpdates returns the sections for m's image updates.
func (m Message) describeUpdates(maxItems int) []section {
	var sections []section
	causes := nextstep.Causes{}
	for _, u := range m.Updates[:min(len(m.Updates), maxItems)] {
		s := section{
			{code(cleanText(u.Step.Summary), maxChatSummary)},
			{
				plain("Runs in %s. Details: ", findings.FormatCount(len(u.Containers), "container")),
				code(fmt.Sprintf("kubectl -n %s describe imageupdate %s", u.Namespace, u.Name), maxChatSummary),
			},
		}
		step := causes.Shorten(u.Step, path.Base(u.Image.Repository))
		if step.Reason == candorv1alpha1.ReasonProposed { // the first check in Git may be only seconds away
			step.Message = ""
		}
		sections = append(sections, slices.Concat(s, describeText(step.DescribeLeft()), describeUpdateStep(step, m.Time, maxChatSummary)))
	}
	if omitted := len(m.Updates) - maxItems; omitted > 0 {
		sections = append(sections, section{{plain("And %d more.", omitted)}})
	}
	return sections
}
