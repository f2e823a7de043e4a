// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// ReasonMajorUpdate means that only another tool's major update removes the vulnerabilities.
const ReasonMajorUpdate = string(candorv1alpha1.ObjectionMajorUpdate)

// OtherPullRequest is an open pull request from a user or another tool that is not the step to take.
type OtherPullRequest struct {
	URL     string                 `json:"url"`
	Version string                 `json:"version"`
	Verdict candorv1alpha1.Verdict `json:"verdict"`
	// IsWarning is true if the pull request should not be merged now.
	IsWarning bool `json:"warning,omitempty"`
	// Message explains the Verdict.
	Message string `json:"message"`

	// Sentences states the objection, or else the effect.
	Sentences Sentences `json:"-"`

	judgment *judgment.Row
}

// IsRejected reports whether the version for the ImageUpdate's own image is harmful.
func (o OtherPullRequest) IsRejected() bool {
	return o.judgment.Effect == judgment.Reject && o.judgment.Cause == ""
}

// listOthers returns the other pull requests that have a verdict or a warning, the gravest objection first. It omits the one at stepURL.
func listOthers(u *candorv1alpha1.ImageUpdate, stepURL string) []OtherPullRequest {
	var others []OtherPullRequest
	for _, other := range ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{}).Others {
		j := judgment.Read(u, other)
		isWorthListing := j.IsScanned || j.IsWarning()
		if j.Candidate != nil && isWorthListing && other.URL != stepURL {
			others = append(others, OtherPullRequest{
				URL: other.URL, Version: other.Version, Verdict: j.Candidate.Verdict, IsWarning: j.IsWarning(), Message: j.Candidate.Message,
				Sentences: sentenceOf(other.URL, other.Version, j), judgment: j,
			})
		}
	}

	slices.SortStableFunc(others, func(a, b OtherPullRequest) int { return a.judgment.Compare(b.judgment) })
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

// describeOthers takes the result of Rival. A short output names only that one, and those that must not be merged.
func describeOthers(others []OtherPullRequest, rival *OtherPullRequest) Sentences {
	var all Sentences
	for _, other := range others {
		switch {
		case other.IsWarning:
			all = append(all, other.Sentences...)
		case rival != nil && other.URL == rival.URL:
			all = append(all, other.Sentences.as(RoleDetail)...)
		default:
			all = append(all, other.Sentences.as(RoleBackground)...)
		}

		if other.IsRejected() {
			all = append(all, say(RoleBackground, quote(other.judgment.Step().Advice))...)
		}
	}
	return all
}

// preferOpenUpdate returns step, unless that only advises to help oneself while an open major update or group removes vulnerabilities, and
// needs only a review or a known wait.
func preferOpenUpdate(u *candorv1alpha1.ImageUpdate, step Step) Step {
	isSelfHelp := step.State == NeedsPerson || step.IsAdvice()
	if !isSelfHelp || imageupdate.IsManagedByOLM(u) {
		return step
	}

	for _, other := range slices.Backward(listOthers(u, "")) {
		j := other.judgment
		isMajorOrGroup := j.IsMajor() || j.Cause != ""
		canBeMerged := j.Effect == judgment.Review || !j.End.IsZero()
		if !j.IsGain() || j.IsDeclined() || !isMajorOrGroup || !canBeMerged {
			continue
		}

		step = stepOfJudgment(j, other.Sentences)
		step.PullRequest = other.URL
		step.IsExternal = true
		if j.IsMajor() && step.Reason != ReasonMajorUpdate {
			step.body = slices.Concat(say(RoleAction, own("It is a major update, and no other version removes the vulnerabilities.")), step.body)
		}
		if j.IsMajor() && step.State == NeedsPerson {
			step.Reason = ReasonMajorUpdate
		}
		break
	}
	return step
}
