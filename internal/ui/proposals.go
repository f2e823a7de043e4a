// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/triage"
)

// maxProposals is the number of proposals that an action names.
const maxProposals = 2

// listProposals describes the proposed images and charts that are known to remove one of an action's vulnerabilities.
func (v *view) listProposals(a triage.Action) []string {
	var proposals []string
	for _, d := range a.Details {
		u := v.indexOf(d.Record).updates[keyOf(d.Finding)]
		if u == nil || u.Status.Proposal == nil || u.Status.Proposal.Removed == nil {
			continue
		}
		isRemoved := slices.ContainsFunc(u.Status.Proposal.Removed.Top, func(removed candorv1alpha1.Vulnerability) bool { return removed.ID == d.ID })
		if isRemoved && len(proposals) < maxProposals && !slices.Contains(proposals, imageupdate.Describe(u)) {
			proposals = append(proposals, imageupdate.Describe(u))
		}
	}
	return proposals
}
