// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
)

// Reasons of a step whose pull request Candor merges.
const (
	// ReasonAutomaticMerge means that the merge needs no person.
	ReasonAutomaticMerge = "AutomaticMerge"
	// ReasonServerRules means that a person must first meet a rule of the Git server, such as a required review.
	ReasonServerRules = "ServerRules"
)

// withMerger says who merges a pull request that is Ready. Any other step has its own reason why nobody should merge yet.
func (s Step) withMerger(pr *candorv1alpha1.PullRequestStatus) Step {
	plan := pr.MergePlan
	if plan == nil {
		return s
	}
	s.Merger = plan.Merger
	if s.State != Ready {
		return s
	}

	link, hold := linkTo(pr.URL), say(RoleAction, quote(merge.ExplainHold(pr)))
	name := []Part{link, own(" ("), quote(pr.Tag), own(")")}
	sentence := func(before, after string) Sentences {
		return say(RoleAction, slices.Concat([]Part{own(before)}, name, []Part{own(after)})...)
	}

	switch {
	case !plan.IsByCandor() && pr.External: // its lead says whose it is
	case !plan.IsByCandor():
		s.lead = sentence("Merge ", " yourself, because "+merge.Explain(plan)+".")
	case plan.Reason == candorv1alpha1.MergeRules && pr.Checks != nil && pr.Checks.Hold == candorv1alpha1.HoldApproval:
		s.State, s.Reason = NeedsPerson, ReasonServerRules
		s.lead = sentence("Review and approve ", ", which Candor then merges.")
	case plan.Reason == candorv1alpha1.MergeRules:
		s.State, s.Reason = NeedsPerson, ReasonServerRules
		s.lead = sentence("Make ", " meet the Git server's rules, so that Candor can merge it.")
	default:
		s.State, s.Reason, s.WaitUntil = Waiting, ReasonAutomaticMerge, plan.EarliestTime.UTC()
		s.lead = sentence("Candor merges ", " "+merge.Explain(plan)+describeEarliest(plan)+".")
	}

	s.body = slices.Concat(hold, s.body)
	return s
}

func describeEarliest(plan *candorv1alpha1.MergePlan) string {
	if plan.EarliestTime.IsZero() {
		return ""
	}
	return ", at the earliest at " + plan.EarliestTime.UTC().Format(imageupdate.MinuteLayout)
}

// describeRevert returns the way back from one of Candor's own merges, or nothing unless its pull request is open or merged.
func describeRevert(m *candorv1alpha1.AutomaticMerge) Sentences {
	switch {
	case m == nil:
		return nil
	case m.RevertState == candorv1alpha1.PullRequestOpen:
		return say(RoleAction, own("To go back, merge "), linkTo(m.RevertURL), own(", unless the new version has changed its data."))
	case m.RevertState == candorv1alpha1.PullRequestMerged:
		return say(RoleAction, own("Git has the previous version again, so check that "), linkTo(m.RevertURL), own(" is deployed."))
	default:
		return nil
	}
}

// describeAutomaticMerge tells a reader who has merged nothing where a failed version came from. m can be nil.
func describeAutomaticMerge(m *candorv1alpha1.AutomaticMerge) Sentences {
	if m == nil {
		return nil
	}
	return say(RoleAction, own("Candor merged "), linkTo(m.URL),
		own(" at "+m.Time.UTC().Format(imageupdate.MinuteLayout)+", and merges nothing else into the namespace until this has ended."))
}
