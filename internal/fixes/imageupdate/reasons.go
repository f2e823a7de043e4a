// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"

// Progress is what an update needs in order to continue. Package nextstep derives the state that users see from it, and refines that
// state for some reasons.
type Progress int

// Kinds of progress.
const (
	// Blocked means that Candor continues once the cause is gone, which usually needs a user. It is the zero value.
	Blocked Progress = iota
	// Continues means that the reason is no obstacle. The next step can still be a user's: to merge the open pull request, to end others
	// if too many are open, or to deploy an offer for which Candor opens none.
	Continues
	// NeedsPerson means that a user has to make the change, or to decide about it.
	NeedsPerson
	// Declined means that a user has refused the change.
	Declined
)

// ReasonClass is what a reason of the PullRequest condition means.
type ReasonClass struct {
	Progress Progress
	// HasPullRequest is true if a pull request is open or merged. It is the status of the condition.
	HasPullRequest bool
	// IsNormal is true if the reason's Event is not a warning.
	IsNormal bool
	// MayOpen is true if nothing but the policy's mode is known to prevent a pull request for the next proposal. The queue can then
	// hold budget for the image during its scan.
	MayOpen bool
	// IsGitFailure is true if Candor could not use the Git server.
	IsGitFailure bool
}

var pullRequestReasons = map[string]ReasonClass{
	"": {Progress: Continues, MayOpen: true}, // before the first check, or if the policy opens no pull requests

	candorv1alpha1.ReasonPullRequestOpen:         {Progress: Continues, HasPullRequest: true, IsNormal: true},
	candorv1alpha1.ReasonPullRequestLeftAlone:    {Progress: NeedsPerson, HasPullRequest: true, IsNormal: true},
	candorv1alpha1.ReasonPullRequestMerged:       {Progress: Continues, HasPullRequest: true, IsNormal: true},
	candorv1alpha1.ReasonPullRequestDeclined:     {Progress: Declined, IsNormal: true, MayOpen: true},
	candorv1alpha1.ReasonPullRequestClosed:       {Progress: Continues, IsNormal: true, MayOpen: true},
	candorv1alpha1.ReasonPullRequestLimitReached: {Progress: Continues, MayOpen: true},
	candorv1alpha1.ReasonPullRequestConflict:     {Progress: Blocked},
	candorv1alpha1.ReasonNoProposal:              {Progress: Continues, MayOpen: true},
	candorv1alpha1.ReasonAuditOnly:               {Progress: NeedsPerson, IsNormal: true, MayOpen: true},
	candorv1alpha1.ReasonRolloutPending:          {Progress: Continues, IsNormal: true},

	candorv1alpha1.ReasonImageNotInGit:           {Progress: Blocked},
	candorv1alpha1.ReasonImageAmbiguous:          {Progress: Blocked},
	candorv1alpha1.ReasonImageNotEditable:        {Progress: NeedsPerson},
	candorv1alpha1.ReasonChartVersionNotEditable: {Progress: NeedsPerson},
	candorv1alpha1.ReasonRestartRequired:         {Progress: NeedsPerson},
	candorv1alpha1.ReasonDraftNotSupported:       {Progress: NeedsPerson},
	candorv1alpha1.ReasonRenderFailed:            {Progress: Blocked},

	candorv1alpha1.ReasonOriginNotFound:       {Progress: Blocked},
	candorv1alpha1.ReasonOriginNotConfirmed:   {Progress: Blocked},
	candorv1alpha1.ReasonOriginNotSupported:   {Progress: NeedsPerson},
	candorv1alpha1.ReasonPromotionRequired:    {Progress: NeedsPerson},
	candorv1alpha1.ReasonSourcePinned:         {Progress: Blocked},
	candorv1alpha1.ReasonRepositoryNotAllowed: {Progress: Blocked},
	candorv1alpha1.ReasonGitHostNotAllowed:    {Progress: Blocked},

	candorv1alpha1.ReasonGitMisconfigured: {Progress: Blocked, IsGitFailure: true},
	candorv1alpha1.ReasonGitUnauthorized:  {Progress: Blocked, IsGitFailure: true},
	candorv1alpha1.ReasonGitNotFound:      {Progress: Blocked, IsGitFailure: true},
	candorv1alpha1.ReasonGitRefused:       {Progress: Blocked, IsGitFailure: true},
	candorv1alpha1.ReasonGitUnavailable:   {Progress: Blocked, IsGitFailure: true},
	candorv1alpha1.ReasonGitRateLimited:   {Progress: Continues, IsGitFailure: true},
}

// ClassifyReason returns the meaning of a reason of the PullRequest condition. Any other reason, such as that of a chart that cannot be
// downloaded, is Blocked, and its Event is a warning.
func ClassifyReason(reason string) ReasonClass { return pullRequestReasons[reason] }
