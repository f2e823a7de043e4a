// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// Update is the state of the search for a better version of a Finding's image, as `kubectl candor top` and `fix` show it. For the
// list of updates, see UpdateRow.
type Update struct {
	// Name is the name of the ImageUpdate.
	Name     string                          `json:"name"`
	State    candorv1alpha1.ImageUpdateState `json:"state,omitempty"`
	Proposal *candorv1alpha1.Candidate       `json:"proposal,omitempty"`
	Origin   *candorv1alpha1.Origin          `json:"origin,omitempty"`
	// TradeOff is set instead of Proposal if a user has to decide.
	TradeOff *candorv1alpha1.Candidate `json:"tradeOff,omitempty"`
	NextStep nextstep.Step             `json:"nextStep"`
	// Declined is the sentence that names the declined versions. It can be empty.
	Declined string `json:"-"`
}

// NewUpdate describes an item of a nextstep.Index. It returns nil for nil.
func NewUpdate(indexed *nextstep.Update) *Update {
	if indexed == nil {
		return nil
	}

	u, step := indexed.Resource, indexed.Step
	update := &Update{
		Name: u.Name, State: u.Status.State, Proposal: u.Status.Proposal, TradeOff: u.Status.TradeOff, Origin: u.Status.Origin,
		NextStep: step,
	}

	if pr := u.Status.PullRequest; step.Candidate != nil && pr != nil && len(pr.DeclinedTags) > 0 {
		update.Declined = "Candor does not propose " + strings.Join(pr.DeclinedTags, ", ") + " again, because a user closed or reverted the pull request."
	}
	return update
}

// AddUpdates sets the Update of each Problem whose image has a proposal or a trade-off. The reason mentions it, unless it has failed or was declined.
func AddUpdates(problems []Problem, index nextstep.Index) {
	for i := range problems {
		p := &problems[i]
		u := index.For(p.Resource())
		if u == nil || u.Candidate == nil {
			continue
		}

		p.Update = NewUpdate(u)
		if u.DescribeObjection() == "" {
			p.Reason += fmt.Sprintf("; %s %s", imageupdate.DescribeTarget(u.Candidate), imageupdate.DescribeEffect(u.Candidate))
			p.Reason += describeMerger(u.Step)
		}
	}
}

// describeMerger returns the end of a Problem's reason. The step has the time and the cause.
func describeMerger(step nextstep.Step) string {
	switch {
	case step.Merger == "", step.AwaitsRollout:
		return ""
	case step.Merger != candorv1alpha1.MergerCandor:
		return "; a person must merge it"
	case step.State == nextstep.Waiting:
		return "; Candor merges it"
	default:
		return "; it needs a person before Candor merges it"
	}
}
