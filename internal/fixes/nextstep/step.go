// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package nextstep decides what to do about a vulnerable image. Chat, the plugin and the pages only print its results, so they agree.
//
//	Of    the Step of one ImageUpdate: who has to act, the link, and what the step removes and leaves
//	List  the Tasks for many Findings, most urgent first
//
// Each vulnerability belongs to the one Task that removes it, so an update gets no credit for a vulnerability that it leaves.
package nextstep

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// State says who has to act on an update.
type State string

// States of an update.
const (
	// Ready means that a pull request can be merged.
	Ready State = "ReadyToMerge"
	// Waiting means that the update continues without a user.
	Waiting State = "Waiting"
	// Blocked means that Candor continues once a user has removed the cause.
	Blocked State = "Blocked"
	// NeedsPerson means that a user has to make the change, or to decide about it.
	NeedsPerson State = "NeedsPerson"
	// Declined means that a user has closed or reverted the pull request, or that the policy ignores the image.
	Declined State = "Declined"
)

// Label returns the state in words.
func (s State) Label() string {
	switch s {
	case Ready:
		return "Ready to merge"
	case NeedsPerson:
		return "Needs a person"
	default:
		return string(s)
	}
}

// Step is what happens next to an ImageUpdate.
type Step struct {
	State State `json:"state"`
	// Reason is that of the deciding condition, the cause of a wait, a pull request's caveat or obstacle, or the action of the advice.
	Reason string `json:"reason,omitempty"`
	// Lead says what to do with the PullRequest. It is zero if the step is something else.
	Lead Sentence `json:"-"`
	// Message has the Lead, and the remedy or the advice.
	Message string `json:"message,omitempty"`
	// Cause is the result of a search that has found no better image. If the search is held up, it has the advice for the meantime.
	Cause string `json:"cause,omitempty"`
	// Later names a release that Candor does not propose, and that may remove more. It is empty if the Message names that release.
	Later string `json:"laterRelease,omitempty"`
	// PullRequest is the URL of the open pull request.
	PullRequest string `json:"pullRequest,omitempty"`
	// WaitUntil is the earliest end of a wait, if it is known.
	WaitUntil time.Time `json:"waitUntil,omitzero"`
	// IsTradeOff is true if the Candidate adds a serious vulnerability.
	IsTradeOff bool `json:"tradeOff,omitempty"`
	// IsExternal is true if a user or another tool opened the pull request.
	IsExternal bool `json:"external,omitempty"`
	// AwaitsRollout is true if Git has the fix, but the vulnerable image still runs. During a chart's upgrade, there is no Candidate.
	AwaitsRollout bool `json:"awaitsRollout,omitempty"`
	// Obstacle is set if a merge is not deployed without a person. The Message describes it.
	Obstacle *candorv1alpha1.Obstacle `json:"obstacle,omitempty"`
	// Others lists the pull requests from users and other tools that have a verdict, but are not the step to take.
	Others []OtherPullRequest `json:"otherPullRequests,omitempty"`

	// Candidate is the proposal, the trade-off, the image that is too new, or the version that another tool's pull request sets. Summary
	// describes it. Both can be unset.
	Candidate *candorv1alpha1.Candidate `json:"-"`
	Summary   string                    `json:"-"`

	// IsUnversioned is true if the Cause says only that the running tag is no version, which is usually a team's own choice.
	IsUnversioned bool `json:"-"`

	// advice is set if the step is to follow the ImageUpdate's advice.
	advice candorv1alpha1.AdviceAction
	// interim is set if the Cause is the ImageUpdate's advice.
	interim *candorv1alpha1.Advice
	// merged is the URL of the pull request that awaits its rollout. It can be empty.
	merged string
	// declinedFix is the sentence of the Message about a declined version that removes more exploits. It can be empty.
	declinedFix string
	// statesTime is true if the Lead or the Message states WaitUntil.
	statesTime bool
	// isLeadEnough is true if the rest of the Message only adds details to the Lead. Otherwise, afterLead has that rest.
	isLeadEnough bool
	afterLead    string
}

// IsAdvice reports whether the Message is the ImageUpdate's advice.
func (s Step) IsAdvice() bool { return s.advice != "" }

func conditionOf(u *candorv1alpha1.ImageUpdate, conditionType string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(u.Status.Conditions, conditionType), metav1.Condition{})
}

func stepOfCondition(state State, c metav1.Condition) Step {
	return Step{State: state, Reason: c.Reason, Message: c.Message}
}

func stepOfAdvice(advice *candorv1alpha1.Advice) Step {
	return Step{State: NeedsPerson, Reason: string(advice.Action), Message: advice.Message, advice: advice.Action}
}

func (s Step) until(t metav1.Time) Step {
	s.WaitUntil = t.UTC()
	return s
}

// Of returns the next step for an ImageUpdate.
func Of(u *candorv1alpha1.ImageUpdate) Step {
	step := stepOf(imageupdate.WithLinkedOffer(u))
	step.Later = describeLater(u, step)
	step.Others = listOthers(u, step.PullRequest)
	if step.Lead.URL != "" && !step.isLeadEnough {
		step.afterLead = step.Message
	}

	if step.Candidate != nil {
		step.declinedFix = imageupdate.DescribeDeclinedFix(&u.Status, step.Candidate)
	}
	step.afterLead = join(step.afterLead, step.declinedFix)
	step.Message = join(step.Lead.String(), step.Message, step.declinedFix)
	return step
}

func stepOf(u *candorv1alpha1.ImageUpdate) Step {
	var step Step
	offer := u.Status.Offer()
	switch awaited := findAwaited(u); {
	case HasPullRequest(u):
		step = stepOfPullRequest(u)
	case awaited != nil:
		step = stepOfMinimumAge(u, awaited)
	case offer != nil:
		step = stepOfOffer(u)
	case AwaitsRollout(u):
		step = stepOfRollout(u)
	default:
		step = preferOpenUpdate(u, stepOfSearch(u))
	}
	step.Candidate = cmp.Or(step.Candidate, offer)
	if step.Candidate == nil {
		return step
	}
	step.IsTradeOff = imageupdate.IsTradeOff(step.Candidate) || step.Candidate == u.Status.TradeOff
	step.Summary = imageupdate.DescribeCandidate(u, step.Candidate)
	if advice := u.Status.Advice; advice != nil && step.Candidate == offer && !step.IsAdvice() {
		step.Summary = join(step.Summary, advice.Message)
	}

	step.Summary = join(step.Summary, imageupdate.DescribeUnavailable(&u.Status))
	return step
}

// stepOfOffer is for a proposal or a trade-off without an open pull request.
func stepOfOffer(u *candorv1alpha1.ImageUpdate) Step {
	pr, condition := cmp.Or(u.Status.PullRequest, &candorv1alpha1.PullRequestStatus{}), conditionOf(u, candorv1alpha1.ConditionPullRequest)
	offer, advice := u.Status.Offer(), u.Status.Advice
	opensNoPullRequests := condition.Reason == ""
	isInGit := condition.Reason == candorv1alpha1.ReasonRolloutPending
	needsRestart := advice != nil && advice.Action == candorv1alpha1.AdviceRestart
	isForbidden := advice != nil && judgment.RuleFor(u, offer).Effect == judgment.Forbid
	switch {
	case pr.Declines(offer) && !isInGit:
		return stepOfDecline(u, offer)
	case condition.Reason == candorv1alpha1.ReasonPullRequestDeclined:
		return stepOfCondition(Declined, condition)
	case pr.Wait != nil:
		return stepOfWait(u, condition)
	case needsRestart, isForbidden, imageupdate.IsManagedByOLM(u), opensNoPullRequests && advice != nil:
		return stepOfAdvice(advice)
	case offer.RunningIn != "": // the images were scanned separately, so no pull request follows
		return stepOfCondition(NeedsPerson, conditionOf(u, candorv1alpha1.ConditionReady))
	case opensNoPullRequests && judgment.RuleFor(u, offer).IsTradeOff():
		return Step{
			State: NeedsPerson, Reason: candorv1alpha1.ReasonTradeOff,
			Message: fmt.Sprintf("If you accept that the update adds %s, deploy it.", judgment.NameWorst(offer.Added)),
		}
	case opensNoPullRequests && imageupdate.NameMajorChanges(offer) != "":
		message := "Read the release notes before you deploy the new version, which takes " + imageupdate.NameMajorChanges(offer) + "."
		return Step{State: NeedsPerson, Reason: candorv1alpha1.ReasonProposed, Message: message}
	case opensNoPullRequests:
		return Step{State: NeedsPerson, Reason: candorv1alpha1.ReasonProposed, Message: "Deploy the new version."}
	case AwaitsRollout(u):
		return stepOfRollout(u)
	default:
		return stepOfGit(u, pr, condition)
	}
}

// stepOfDecline prefers the stored link to the condition, whose message can be older.
func stepOfDecline(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Step {
	pr := u.Status.PullRequest
	condition := conditionOf(u, candorv1alpha1.ConditionPullRequest)

	step := Step{State: Declined, Reason: candorv1alpha1.ReasonPullRequestDeclined, Candidate: c}
	switch {
	case imageupdate.DeclineFor(pr, c).URL != "":
		step.Message = imageupdate.DescribeDecline(pr, c)
	case condition.Reason == step.Reason:
		step.Message = condition.Message
	default:
		step.Message = "A user closed or reverted the pull request."
	}
	return step
}

func stepOfWait(u *candorv1alpha1.ImageUpdate, condition metav1.Condition) Step {
	switch wait := u.Status.PullRequest.Wait; {
	case wait.Reason == candorv1alpha1.WaitScan && hasSearchFailed(u):
		return stepOfSearch(u)
	case wait.Reason == candorv1alpha1.WaitOpenLimit: // only a merge or a closing makes room
		return Step{State: Blocked, Reason: string(wait.Reason), Message: condition.Message}
	default:
		return Step{State: Waiting, Reason: string(wait.Reason), Message: condition.Message, statesTime: true}.until(wait.ResetTime)
	}
}

var statesByProgress = map[imageupdate.Progress]State{
	imageupdate.Blocked: Blocked, imageupdate.Continues: Waiting, imageupdate.NeedsPerson: NeedsPerson, imageupdate.Declined: Declined,
}

func stepOfGit(u *candorv1alpha1.ImageUpdate, pr *candorv1alpha1.PullRequestStatus, condition metav1.Condition) Step {
	step := stepOfCondition(statesByProgress[imageupdate.ClassifyReason(condition.Reason).Progress], condition)
	switch condition.Reason {
	case candorv1alpha1.ReasonNoProposal: // the proposal needs another scan
		if hasSearchFailed(u) {
			return stepOfSearch(u)
		}
		step.Message = "Candor is checking the proposal."
	case candorv1alpha1.ReasonGitRateLimited:
		return step.until(pr.NextCheckTime)
	}
	return step
}

func hasSearchFailed(u *candorv1alpha1.ImageUpdate) bool {
	return meta.IsStatusConditionFalse(u.Status.Conditions, candorv1alpha1.ConditionReady)
}

func stepOfSearch(u *candorv1alpha1.ImageUpdate) Step {
	ready := conditionOf(u, candorv1alpha1.ConditionReady)
	switch {
	case ready.Reason == "":
		return Step{State: Waiting, Message: "Candor has not checked the image yet."}
	case ready.Reason == candorv1alpha1.ReasonImageIgnored:
		return stepOfCondition(Declined, ready)
	case imageupdate.IsManagedByOLM(u): // no result of the search would change the advice
		return stepOfAdvice(u.Status.Advice)
	}
	switch ready.Reason {
	case candorv1alpha1.ReasonScanning:
		return stepOfCondition(Waiting, ready).withInterimAdvice(u)
	case candorv1alpha1.ReasonRegistryRateLimited:
		isScanPostponed := conditionOf(u, candorv1alpha1.ConditionRegistryAvailable).Reason != ready.Reason
		if isScanPostponed || u.Status.RegistryCheck == nil {
			return stepOfCondition(Waiting, ready).withInterimAdvice(u)
		}
		return stepOfCondition(Waiting, ready).withInterimAdvice(u).until(u.Status.RegistryCheck.NextTime)
	case candorv1alpha1.ReasonNoBetterImage, candorv1alpha1.ReasonNoCandidates, candorv1alpha1.ReasonTagNotVersioned:
		if u.Status.Advice == nil {
			return stepOfCondition(NeedsPerson, ready)
		}
		step := stepOfAdvice(u.Status.Advice)
		step.Cause = ready.Message
		step.IsUnversioned = ready.Reason != candorv1alpha1.ReasonNoBetterImage && hasUnorderedTag(u)
		return step
	default:
		return stepOfCondition(Blocked, ready).withInterimAdvice(u)
	}
}

func hasUnorderedTag(u *candorv1alpha1.ImageUpdate) bool {
	if conditionOf(u, candorv1alpha1.ConditionReady).Reason == candorv1alpha1.ReasonTagNotVersioned {
		return true
	}
	return imageupdate.KindOf(u) == candorv1alpha1.SearchTags && !imageupdate.IsVersioned(u.Spec.Image.Tag) // pinned to a digest
}

// withInterimAdvice adds what a user can do while the search is held up.
func (s Step) withInterimAdvice(u *candorv1alpha1.ImageUpdate) Step {
	if advice := u.Status.Advice; advice != nil {
		s.Cause = advice.Message
		s.interim = advice
	}
	return s
}

// HasInterimAdvice reports whether the Cause is the ImageUpdate's advice.
func (s Step) HasInterimAdvice() bool { return s.interim != nil }
