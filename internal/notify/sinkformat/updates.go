// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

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
	Merger      candorv1alpha1.Merger              `json:"merger,omitempty"`
	// Step is only for chat.
	Step nextstep.Step `json:"-"`
	// LinkKey is set for chat if the Step names a pull request that removes a new exploit.
	LinkKey string `json:"-"`
	// Withdrawals is set for chat if the proposal replaces a version that a later scan has rejected.
	Withdrawals []Withdrawal `json:"-"`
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

// describeUpdates returns the sections for m's image updates. Its Steps are the updates whose version has failed or recovered
// elsewhere.
func (m Message) describeUpdates(maxItems int) []section {
	sections := m.describeWithdrawals()
	for _, review := range m.Steps {
		sections = append(sections, m.describeTodo(review, stepRoom))
	}

	causes := nextstep.Causes{}
	groups := m.groupUpdates()
	for _, group := range groups[:min(len(groups), maxItems)] {
		u := group[0]
		step := causes.Shorten(u.Step, path.Base(u.Image.Repository))

		lines, _ := describeStep(step, m.Time, stepRoom)                     // describeReach says where the rest is
		if step.Reason == candorv1alpha1.ReasonProposed && u.LinkKey == "" { // the first check in Git may be only seconds away
			rest, _ := step.Sentences(m.Time).Without(nextstep.RoleAction).Fit(stepRoom)
			lines = describeSentences(rest)
		}

		sections = append(sections, slices.Concat(describeText(step.Summary, maxChatSummary), section{describeReach(group)}, lines))
	}
	if omitted := len(groups) - maxItems; omitted > 0 {
		sections = append(sections, section{{plain("And %d more.", omitted)}})
	}
	return sections
}

func (m Message) describeWithdrawals() []section {
	var sections []section
	described := sets.New[Withdrawal]()
	for _, u := range m.Updates {
		for _, w := range u.Withdrawals {
			if !described.Has(w) {
				described.Insert(w)
				sections = append(sections, w.describe())
			}
		}
	}
	return sections
}

// groupUpdates combines the updates of one image that have the same effect and the same step, and keeps their order.
func (m Message) groupUpdates() [][]Update {
	var groups [][]Update
	positions := map[[4]string]int{}
	for _, u := range m.Updates {
		printable := u.Step.Sentences(m.Time).Without(nextstep.RoleBackground)
		key := [4]string{path.Join(u.Image.Registry, u.Image.Repository), u.Step.Summary, string(u.Step.State), printable.String()}
		if i, isKnown := positions[key]; isKnown {
			groups[i] = append(groups[i], u)
			continue
		}

		positions[key] = len(groups)
		groups = append(groups, []Update{u})
	}
	return groups
}

// describeReach says where equal updates apply. Its command names one namespace, because a team may not be allowed to read all.
func describeReach(group []Update) line {
	const maxNamed = 5
	containers := 0
	unique := sets.New[string]()
	for _, u := range group {
		containers += len(u.Containers)
		unique.Insert(u.Namespace)
	}
	namespaces := sets.List(unique)

	named := strings.Join(namespaces[:min(len(namespaces), maxNamed)], ", ")
	l := line{plain("Runs in %s in ", findings.FormatCount(containers, "container")), code(named, maxChatSummary)}
	if more := len(namespaces) - maxNamed; more > 0 {
		l = append(l, plain(" and %s", findings.FormatCount(more, "more namespace")))
	}
	return append(l, plain(". Details: "), code("kubectl candor updates -n "+namespaces[0], maxChatSummary))
}
