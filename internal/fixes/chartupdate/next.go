// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"slices"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// ReleaseState has the hashes of a release's origin. It is zero without an origin.
type ReleaseState struct {
	// Declared covers the specs of the resource and its source. Revision covers what the resource has deployed.
	Declared, Revision string
}

// SearchedRelease returns the state of the release at the time of a search for a chart.
func SearchedRelease(check *candorv1alpha1.RegistryCheck) ReleaseState {
	return ReleaseState{check.ReleaseHash, check.RevisionHash}
}

// Outcome is how a search for a chart has ended. The zero value means that no chart sets the image.
type Outcome struct {
	// IsListed is true if the chart sets the image, and Candidates has its newer versions.
	IsListed   bool
	Candidates []candorv1alpha1.Candidate
	// Unread lists the versions whose chart or images could not be read.
	Unread []string
	// Failure is the reason of the fault that ended the search, if any.
	Failure string
	// IsGitUnread is true if the search had to do without Git.
	IsGitUnread bool
	Release     ReleaseState
}

// State is the part of an ImageUpdate's status that a search for a chart decides.
type State struct {
	Chart      candorv1alpha1.ChartState
	Candidates []candorv1alpha1.Candidate
	// Proposal can also be a trade-off.
	Proposal *candorv1alpha1.Candidate
}

// IsSetByChart reports whether the candidates are versions of a chart. Otherwise, a search among tags must follow.
func (s State) IsSetByChart() bool {
	return s.Chart == candorv1alpha1.ChartReproduced || s.Chart == candorv1alpha1.ChartUnconfirmed
}

// Next returns the state after a search. Only a search that disproves a proposal withdraws it, because that closes its pull request.
func Next(status *candorv1alpha1.ImageUpdateStatus, o Outcome) State {
	check := ptr.Deref(status.RegistryCheck, candorv1alpha1.RegistryCheck{})
	last := State{check.ChartState, status.Candidates, status.Offer()}
	isNotReproduced := o.Failure == candorv1alpha1.ReasonChartNotReproduced
	isEdited := o.Release.Declared != check.ReleaseHash
	hasProposedTag := !last.IsSetByChart() && last.Proposal != nil
	switch {
	case o.IsListed:
		return last.withVersions(o, o.Release != SearchedRelease(&check))
	case isNotReproduced && last.Chart == candorv1alpha1.ChartReproduced: // during an upgrade, the chart yields another image
		return State{Chart: last.Chart}
	case isNotReproduced, o.Failure == "": // something else sets the tag
		return last.withTags(o.IsGitUnread && !wasGitRead(status))
	case hasProposedTag:
		return last.withTags(last.Chart == candorv1alpha1.ChartAwaitingGit && !wasGitRead(status))
	case !last.IsSetByChart():
		return State{Chart: candorv1alpha1.ChartUnconfirmed}
	case o.Failure == candorv1alpha1.ReasonChartNotFound && isEdited: // the release names another chart now
		return State{Chart: last.Chart}
	default:
		return last
	}
}

// withVersions keeps the proposal until the next verdicts, unless a changed release no longer gets the images that were scanned. A version
// that could not be read keeps the images that an earlier search has found.
func (s State) withVersions(o Outcome, hasReleaseChanged bool) State {
	next := State{Chart: candorv1alpha1.ChartReproduced, Candidates: slices.Clone(o.Candidates)}
	if !s.IsSetByChart() {
		return next
	}
	for i, c := range next.Candidates {
		wasRead := func(old candorv1alpha1.Candidate) bool {
			return old.Version() == c.Version() && len(old.Chart.Images) > 0
		}
		if old := slices.IndexFunc(s.Candidates, wasRead); old >= 0 && slices.Contains(o.Unread, c.Version()) {
			next.Candidates[i] = s.Candidates[old]
		}
	}
	isProposed := func(c candorv1alpha1.Candidate) bool { return imageupdate.IsSame(&c, s.Proposal) }
	switch i := slices.IndexFunc(next.Candidates, isProposed); {
	case i >= 0:
		next.Proposal = withHarms(*s.Proposal, next.Candidates[i].Chart)
	case !hasReleaseChanged:
		next.Proposal = s.Proposal
	}
	return next
}

// withHarms gives a proposal the harms that a search has found. They must not wait for the scans of the other candidates.
func withHarms(proposal candorv1alpha1.Candidate, found *candorv1alpha1.ChartUpdate) *candorv1alpha1.Candidate {
	chart := *proposal.Chart
	chart.ResourcesCompared, chart.Harms, chart.OmittedHarms = found.ResourcesCompared, found.Harms, found.OmittedHarms
	return new(imageupdate.KeepVerdict(proposal, &chart))
}

func (s State) withTags(awaitsGit bool) State {
	var next State
	if !s.IsSetByChart() {
		next.Candidates, next.Proposal = s.Candidates, s.Proposal
	}
	if awaitsGit {
		next.Chart = candorv1alpha1.ChartAwaitingGit
	}
	return next
}

// HasGitRecovered reports whether the latest search could not read Git, and the check for a pull request has read it since.
func HasGitRecovered(status *candorv1alpha1.ImageUpdateStatus) bool {
	return status.RegistryCheck != nil && status.RegistryCheck.ChartState == candorv1alpha1.ChartAwaitingGit && wasGitRead(status)
}

func wasGitRead(status *candorv1alpha1.ImageUpdateStatus) bool {
	return status.PullRequest != nil && status.PullRequest.BaseCommit != ""
}
