// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// ProposalKey returns the value that status.notifiedDigests stores for a proposal. It is the same for all images of a Helm release.
func ProposalKey(p *candorv1alpha1.Candidate) string {
	if p.Chart != nil {
		return "chart:" + p.Chart.Release + ":" + p.Chart.Version
	}
	return p.Digest
}

// isNotified reports whether a sink has received u's proposal. For a chart, any ImageUpdate of the release can have the record.
func isNotified(u *candorv1alpha1.ImageUpdate, all []candorv1alpha1.ImageUpdate, stateKey string) bool {
	key := ProposalKey(u.Status.Proposal)
	if u.Status.Proposal.Chart == nil {
		return u.Status.NotifiedDigests[stateKey] == key
	}
	for i := range all {
		if all[i].Status.NotifiedDigests[stateKey] == key {
			return true
		}
	}
	return false
}

// addUpdate adds an update to a list. If the list has the same release, that item gets the containers and the pull request instead.
func addUpdate(updates []sinkformat.Update, next sinkformat.Update) []sinkformat.Update {
	if next.Proposal.Chart == nil {
		return append(updates, next)
	}
	i := slices.IndexFunc(updates, func(u sinkformat.Update) bool { return ProposalKey(u.Proposal) == ProposalKey(next.Proposal) })
	if i < 0 {
		return append(updates, next)
	}
	first, second := updates[i], next
	if second.Name < first.Name { // the cache lists in any order, but the message's ID must not change
		first, second = second, first
	}
	first.Containers = slices.Concat(first.Containers, second.Containers)
	if first.PullRequest == "" {
		first.PullRequest = second.PullRequest
	}
	updates[i] = first
	return updates
}
