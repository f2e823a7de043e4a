// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Reasons of the Steps for another tool's pull request.
const (
	// ReasonMajorUpdate means that only a major update removes the vulnerabilities.
	ReasonMajorUpdate = "MajorUpdate"
	// ReasonOtherUpdate means that another update in the pull request is not ready to merge.
	ReasonOtherUpdate = "OtherUpdate"
)

// OtherPullRequest is an open pull request from a user or another tool that is not the step to take.
type OtherPullRequest struct {
	URL     string                 `json:"url"`
	Version string                 `json:"version"`
	Verdict candorv1alpha1.Verdict `json:"verdict"`
	// IsWarning is true if the pull request should not be merged now.
	IsWarning bool `json:"warning,omitempty"`
	// Message explains the Verdict.
	Message string `json:"message"`

	Objection imageupdate.Objection `json:"-"`
	// Sentence states the Objection, or else the effect.
	Sentence Sentence `json:"-"`

	candidate *candorv1alpha1.Candidate
}

// listOthers returns the other pull requests that have a verdict, the gravest objection first. It omits the one at stepURL.
func listOthers(u *candorv1alpha1.ImageUpdate, stepURL string) []OtherPullRequest {
	if u.Status.PullRequest == nil {
		return nil
	}
	var others []OtherPullRequest
	for _, other := range u.Status.PullRequest.Others {
		c := imageupdate.VerdictOn(u, &other)
		if c == nil || other.URL == stepURL {
			continue
		}
		objection := imageupdate.ObjectionToPullRequest(u, other.URL, c)
		others = append(others, OtherPullRequest{
			URL: other.URL, Version: other.Version, Verdict: c.Verdict, IsWarning: objection.ForbidsMerge(), Message: c.Message,
			Objection: objection, Sentence: Sentence{URL: other.URL, Version: other.Version}.object(objection, c), candidate: c,
		})
	}
	slices.SortStableFunc(others, func(a, b OtherPullRequest) int { return cmp.Compare(b.Objection, a.Objection) })
	return others
}

// Rival returns the one other pull request that a reader could merge by mistake, or nil. One that changes nothing does no harm.
func (s Step) Rival() *OtherPullRequest {
	for i, other := range s.Others {
		if other.IsWarning || other.Verdict.IsGain() {
			return &s.Others[i]
		}
	}
	return nil
}

// preferMajorUpdate returns step, unless that only advises to help oneself while an open major update removes vulnerabilities.
func preferMajorUpdate(u *candorv1alpha1.ImageUpdate, step Step) Step {
	if step.State != NeedsPerson || imageupdate.IsManagedByOLM(u) {
		return step
	}
	for _, other := range slices.Backward(listOthers(u, "")) {
		c, link := other.candidate, Sentence{URL: other.URL, Version: other.Version}
		if !c.Verdict.IsGain() || !imageupdate.IsOtherMajor(u, c.Version()) || u.Status.PullRequest.Declines(c) {
			continue
		}
		var major Step
		switch {
		case other.Objection == imageupdate.ObjectionTooNew:
			major = stepOfWaitForAge(c)
			major.Lead, major.statesTime = other.Sentence, true
			major.Message = "It is a major update, and no other version removes the vulnerabilities."
		case !other.IsWarning:
			major = Step{State: NeedsPerson, Reason: ReasonMajorUpdate, Candidate: c, Message: "Read the release notes before you merge it."}
			major.Lead = link.with("Review the major update", ", which", imageupdate.DescribeEffect(c))
		default:
			continue
		}
		major.PullRequest, major.IsExternal = other.URL, true
		return major
	}
	return step
}
