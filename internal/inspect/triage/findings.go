// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// RankFindings returns a Problem for every Finding, in the order of CompareUrgency. Unlike RankProblems, it neither groups nor omits any.
func RankFindings(findings []candorv1alpha1.Finding, running coverage.Running, now time.Time) []*Problem {
	problems, groups := make([]*Problem, len(findings)), map[string][]*Problem{}
	for i := range findings {
		f := &findings[i]
		p := new(newProblem(f, now))
		if p.State() == candorv1alpha1.FindingOpen {
			p.urgency = urgency.OfFinding(f, now)
			p.IsIdle = running.IsIdle(f)
			p.urgency.IsIdle = p.IsIdle
			groups[contentKey(f)] = append(groups[contentKey(f)], p)
		}
		problems[i] = p
	}
	// Findings with the same entries form a group. The size of the group is part of the urgency of each, as in RankProblems.
	for _, group := range groups {
		for _, p := range group {
			p.urgency.Containers = len(group)
		}
	}
	slices.SortFunc(problems, CompareUrgency)
	return problems
}

// CompareUrgency puts the open, unsuppressed Problems first, in the order of urgency.Group.Compare: idle workloads come last among
// them, and otherwise the most urgent entry decides. Suppressed, stale and ended Problems follow together, starting with the one that
// changed last.
func CompareUrgency(a, b *Problem) int {
	isOpenA, isOpenB := a.State() == candorv1alpha1.FindingOpen, b.State() == candorv1alpha1.FindingOpen
	if isOpenA && isOpenB {
		return cmp.Or(a.urgency.Compare(b.urgency), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Finding, b.Finding))
	}
	return cmp.Or(
		trueFirst(isOpenA, isOpenB), b.finding.Status.LastChangeTime.Compare(a.finding.Status.LastChangeTime.Time),
		cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Finding, b.Finding),
	)
}

// Resource returns the Finding that represents the Problem.
func (p *Problem) Resource() *candorv1alpha1.Finding { return p.finding }

// State returns the state of the Problem's Finding, even if Candor has not written the status yet. It is Suppressed only if the
// Suppressed condition of an open Finding is true, which does depend on the status.
func (p *Problem) State() candorv1alpha1.FindingState {
	switch outcome := outcomeOf(p.finding); {
	case !verify.IsOpen(outcome):
		return candorv1alpha1.FindingState(outcome)
	case isSuppressed(p.finding):
		return candorv1alpha1.FindingSuppressed
	default:
		return candorv1alpha1.FindingOpen
	}
}

// ImageOf returns the name of a Finding's image, or an empty string.
func ImageOf(f *candorv1alpha1.Finding) string {
	if f.Spec.Evidence == nil {
		return ""
	}
	return formatImage(f.Spec.Evidence.Artifact)
}

func isSuppressed(f *candorv1alpha1.Finding) bool {
	return meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
}
