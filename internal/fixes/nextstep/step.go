// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package nextstep decides what to do about a vulnerable image. Chat, the plugin and the pages only print its results, so they agree.
//
//	At, Of          the Step of one ImageUpdate: who has to act, the link, and what the step removes and leaves
//	Step.Sentences  that Step in words, which an output formats, and may shorten with Sentences.Fit
//	List            the Tasks for many Findings, most urgent first
//
// Each vulnerability belongs to the one Task that removes it, so an update gets no credit for a vulnerability that it leaves.
package nextstep

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/rollout"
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
	// Declined means that a user has closed, reverted or rolled back the update, or that the policy ignores the image.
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
	// Message has the step, or the obstacle and its remedy. Like Cause and Later, it is a text for programs. People get the Sentences.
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
	// Merger is the one who merges the PullRequest, and MergeReason is the first condition for Candor's merge that is not met. Both are
	// empty unless the policy has fixes.merge, and if nobody should merge.
	Merger      candorv1alpha1.Merger      `json:"merger,omitempty"`
	MergeReason candorv1alpha1.MergeReason `json:"mergeReason,omitempty"`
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
	// Namespace is that of the ImageUpdate.
	Namespace string `json:"-"`
	// Failure is set if the step is the way back from a rollout that has failed, or has brought its workload down.
	Failure *candorv1alpha1.Rollout `json:"-"`
	// Alarm is set if one of the workloads has failed with an update, even if the step is a pull request for another version.
	Alarm *rollout.Alarm `json:"-"`
	// Correction is the later release that the step names, because the Candidate has failed or was taken back. It can be empty.
	Correction string `json:"-"`

	// lead says what to do with the PullRequest. It is nil if the step is something else.
	lead Sentences
	// body has the remedy or the advice.
	body Sentences
	// declinedFix names a declined version that removes more exploits.
	declinedFix Sentences
	// notes, cause and later follow the step.
	notes, cause, later Sentences

	// advice is set if the step is to follow the ImageUpdate's advice.
	advice candorv1alpha1.AdviceAction
	// hasInterimAdvice is true if the Cause is the ImageUpdate's advice.
	hasInterimAdvice bool
	// proven is the best candidate that a search had found when it was held up. It can be nil.
	proven *candorv1alpha1.Candidate
	// merged is the URL of the pull request that awaits its rollout. It can be empty.
	merged string
	// statesTime is true if the lead or the body states WaitUntil, and statesDoubts if the body has all warnings about the Candidate.
	statesTime, statesDoubts bool
}

// IsAdvice reports whether the Message is the ImageUpdate's advice.
func (s Step) IsAdvice() bool { return s.advice != "" }

func (s Step) needsUser() bool { return s.State == Blocked || s.State == NeedsPerson }

func (s Step) isUnderWay() bool { return s.PullRequest != "" || s.AwaitsRollout }

func conditionOf(u *candorv1alpha1.ImageUpdate, conditionType string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(u.Status.Conditions, conditionType), metav1.Condition{})
}

func newStep(state State, reason string, parts ...Part) Step {
	return Step{State: state, Reason: reason, body: say(RoleAction, parts...)}
}

func stepOfCondition(state State, c metav1.Condition) Step {
	return newStep(state, c.Reason, quote(c.Message))
}

func stepOfAdvice(advice *candorv1alpha1.Advice) Step {
	step := newStep(NeedsPerson, string(advice.Action), quote(advice.Message))
	step.advice = advice.Action
	if advice.Action == candorv1alpha1.AdviceAwaitFix {
		step.State = Waiting
	}
	return step
}

func (s Step) until(t metav1.Time) Step {
	s.WaitUntil = t.UTC()
	return s
}

// Of returns the next step for a message, which is read later. A pull request is Ready if it was at the manager's last check.
func Of(u *candorv1alpha1.ImageUpdate) Step { return At(u, time.Time{}) }

// At returns the next step for a reader who may act at once. A pull request is Ready only if its evidence is current at the given time. If
// that time is zero, At is like Of.
func At(u *candorv1alpha1.ImageUpdate, now time.Time) Step {
	linked := imageupdate.WithLinkedOffer(u)
	addresses := listAddresses(u)

	step := stepOf(linked, now).withCorrection(linked)
	step.Namespace = u.Namespace
	if r := rollout.FindAlarm(linked); r != nil {
		step.Alarm = new(rollout.NewAlarm(linked, r))
	}
	step.body = step.body.withLinks(addresses)
	step.notes = append(step.notes, listNotes(linked, step)...)
	step.later = describeLater(linked, step)
	step.Others = listOthers(u, step.PullRequest)

	if step.Candidate != nil {
		step.declinedFix = say(RoleFix, quote(imageupdate.DescribeDeclinedFix(u, step.Candidate))).withLinks(addresses)
	}
	return step.withTexts()
}

func stepOf(u *candorv1alpha1.ImageUpdate, now time.Time) Step {
	var step Step
	offer := u.Status.Offer()
	problem := findProblem(u)
	switch awaited := findAwaited(u); {
	case problem != nil:
		step = stepOfProblem(u, problem)
	case HasPullRequest(u):
		step = stepOfPullRequest(u, now)
	case awaited != nil:
		step = stepOfAwaited(u, awaited)
	case offer != nil:
		step = stepOfOffer(u)
	case AwaitsRollout(u):
		step = stepOfRollout(u)
	default:
		step = preferOpenUpdate(u, stepOfSearch(u))
	}
	if problem == nil {
		step.Candidate = cmp.Or(step.Candidate, offer)
	}
	if step.Candidate == nil {
		return step
	}
	step.IsTradeOff = imageupdate.IsTradeOff(step.Candidate) || step.Candidate == u.Status.TradeOff
	step.Summary = imageupdate.DescribeChange(u, step.Candidate)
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
	case imageupdate.IsRolledBack(offer): // even if Git has the version, as after a rollback in Argo CD
		return stepOfDecline(u, offer)
	case pr.Declines(offer) && !isInGit:
		return stepOfDecline(u, offer)
	case condition.Reason == candorv1alpha1.ReasonPullRequestDeclined:
		return stepOfCondition(Declined, condition)
	case pr.Wait != nil:
		return stepOfWait(u, condition).withFutureMerger(u)
	case needsRestart, isForbidden, imageupdate.IsManagedByOLM(u), opensNoPullRequests && advice != nil:
		return stepOfAdvice(advice)
	case offer.RunningIn != "": // the images were scanned separately, so no pull request follows
		step := stepOfCondition(NeedsPerson, conditionOf(u, candorv1alpha1.ConditionReady))
		step.statesDoubts = true
		return step
	case opensNoPullRequests && len(imageupdate.ListDoubts(u, offer)) > 0:
		return stepOfDoubts(u, offer)
	case condition.Reason == candorv1alpha1.ReasonChartVersionNotEditable && imageupdate.IsHarmful(offer):
		return stepOfHarmfulEdit(u, offer, condition)
	case opensNoPullRequests && imageupdate.HasDeployer(u): // Flux or Argo CD would undo a change in the cluster
		return newStep(NeedsPerson, candorv1alpha1.ReasonProposed, own("Set the new version in Git."))
	case opensNoPullRequests:
		return newStep(NeedsPerson, candorv1alpha1.ReasonProposed, own("Deploy the new version."))
	case AwaitsRollout(u):
		return stepOfRollout(u)
	case isMergeUndone(u) && condition.Reason == candorv1alpha1.ReasonImageNotInGit:
		return newStep(NeedsPerson, string(candorv1alpha1.ObjectionRolledBack), own("Revert "), linkTo(pr.URL),
			own(", because Candor opens the next pull request only if Git sets the running version."))
	case advice != nil && condition.Reason == candorv1alpha1.ReasonImageNotInGit: // Git does not name an image that an operator chooses
		return stepOfAdvice(advice)
	default:
		return stepOfGit(u, pr, condition)
	}
}

// stepOfDecline prefers the stored link to the condition, whose message can be older.
func stepOfDecline(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Step {
	pr := u.Status.PullRequest
	condition := conditionOf(u, candorv1alpha1.ConditionPullRequest)
	decline := imageupdate.DeclineFor(pr, c)

	var message Part
	switch {
	case decline.URL != "", imageupdate.IsRolledBack(c):
		message = quote(imageupdate.DescribeDecline(u, pr, c))
	case condition.Reason == candorv1alpha1.ReasonPullRequestDeclined:
		message = quote(condition.Message)
	default:
		message = own("A user closed or reverted the pull request.")
	}

	step := newStep(Declined, candorv1alpha1.ReasonPullRequestDeclined, message)
	if decline.Version == "" {
		step.Reason = string(candorv1alpha1.ObjectionRolledBack)
	}
	step.Candidate = c
	return step
}

func stepOfWait(u *candorv1alpha1.ImageUpdate, condition metav1.Condition) Step {
	switch wait := u.Status.PullRequest.Wait; {
	case wait.Reason == candorv1alpha1.WaitScan && hasSearchFailed(u):
		return stepOfSearch(u)
	case wait.Reason == candorv1alpha1.WaitOpenLimit: // only a merge or a closing makes room
		return newStep(Blocked, string(wait.Reason), quote(condition.Message))
	default:
		step := newStep(Waiting, string(wait.Reason), quote(condition.Message))
		step.statesTime = true
		return step.until(wait.ResetTime)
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
		step.body = say(RoleAction, own("Candor is checking the proposal."))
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
		return newStep(Waiting, "", own("Candor has not checked the image yet."))
	case ready.Reason == candorv1alpha1.ReasonImageIgnored:
		return stepOfCondition(Declined, ready)
	case imageupdate.IsManagedByOLM(u): // no result of the search would change the advice
		return stepOfAdvice(u.Status.Advice)
	}
	switch ready.Reason {
	case candorv1alpha1.ReasonScanning:
		return stepOfCondition(Waiting, ready).withInterimAdvice(u)
	case candorv1alpha1.ReasonDeferralAtRisk: // The message starts with the step, and a newer image may need no rebuild.
		return stepOfCondition(Blocked, ready)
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
		step.cause = say(RoleDetail, quote(ready.Message))
		if ready.Reason != candorv1alpha1.ReasonNoBetterImage && hasUnorderedTag(u) { // such a tag is usually a team's own choice
			step.cause = step.cause.as(RoleBackground)
		}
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
	if best := imageupdate.ChooseFor(imageupdate.WithProposable(u), nil); best != nil && !u.Status.PullRequest.Declines(best) {
		s.proven = best
	}

	if advice := u.Status.Advice; advice != nil {
		s.cause = say(RoleAction, quote(advice.Message))
		s.hasInterimAdvice = true
	}
	return s
}

// HasInterimAdvice reports whether the Cause is the ImageUpdate's advice.
func (s Step) HasInterimAdvice() bool { return s.hasInterimAdvice }
