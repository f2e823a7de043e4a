// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A chat message that proposes a merge or a deployment needs an ending, whatever else is more urgent. The sink's status therefore
// records the state in which the sink has received each step. The next daily message lists up to 8 steps whose state differs, and
// postpones the rest. A digest gets them from addDigestSteps, which also repeats the urgent ones. A sink without digests gets them from
// addEndings, and only for versions that it has received. The first message about a proposal is from updates.go.
// A stepRecord holds a subject, which identifies the step and its version, and a hash of that state, which is not a Finding's state.

// followUp is a step that waits for a person, or the ending of one.
type followUp struct {
	stepRecord
	// update is the UID of the ImageUpdate.
	update  types.UID
	todo    sinkformat.Todo
	urgency urgency.Group
	// isEnding is true for a defective or discredited pull request, a failed rollout, a declined fix of an exploit, and a withdrawn proposal.
	isEnding bool
	// awaitsPerson is true if a person can take the step now.
	awaitsPerson bool
	// isUrgent is true if the step awaits a person, and removes an exploit of the last 7 days.
	isUrgent bool
	// isAnnounced is true if the sink has received the version in any state.
	isAnnounced bool
	// isAlarm is true if an alarm has told the sink all about the step.
	isAlarm bool
	// crowd is set for a request for a review, and is the same for all that are about one version.
	crowd string
	// since tells the message about such a request or its end from that about an earlier one.
	since time.Time
}

// stateWithdrawn is the state of a proposal that a later scan has rejected.
const stateWithdrawn = "x"

// listFollowUps returns the sink's followUps: the fixes for new exploits, the endings, and then the rest. first is the ImageUpdate of the
// sink's most urgent task, and can be nil.
func (r *recipient) listFollowUps(first *candorv1alpha1.ImageUpdate) []followUp {
	received := parseStepRecords(r.status.NotifiedSteps)

	var list []followUp
	for i := range r.Updates {
		u := &r.Updates[i]
		if u.Status.State == candorv1alpha1.UpdateObsolete { // Nothing is left to fix, so the step needs no ending.
			continue
		}

		list = append(list, r.listWithdrawals(u, received)...)
		if f := r.newFollowUp(u, nextstep.Of(u).WithNeighbors(r.Updates).WithWitness(u, r.Updates), received); r.selectsUpdate(u) && f.isWorthFollowing(u == first) {
			list = append(list, f)
		}
	}
	slices.SortFunc(list, compareFollowUps)

	// The images of a Helm release have one subject, for which the most urgent stands. The status can record only maxStepRecords subjects.
	var distinct []followUp
	for _, f := range foldCrowds(list, received) {
		isRepeated := slices.ContainsFunc(distinct, func(other followUp) bool { return other.subject == f.subject })
		if !isRepeated && len(distinct) < maxStepRecords {
			distinct = append(distinct, f)
		}
	}
	return distinct
}

func compareFollowUps(a, b followUp) int {
	return cmp.Or(
		cmp.Compare(a.class(), b.class()), a.urgency.Compare(b.urgency), cmp.Compare(a.subject, b.subject), cmp.Compare(a.state, b.state))
}

// class is lower for the followUps that get the first places in a message.
func (f followUp) class() int {
	switch {
	case f.isUrgent:
		return 0
	case f.isEnding:
		return 1
	default:
		return 2
	}
}

// selectsUpdate reports whether u's offer removes a vulnerability of at least the sink's own minimum severity. It takes the severity
// from the running image if there is no offer, as during a chart's upgrade.
func (r *recipient) selectsUpdate(u *candorv1alpha1.ImageUpdate) bool {
	if offer := imageupdate.WithLinkedOffer(u).Status.Offer(); offer != nil {
		return r.selectsProposal(offer)
	}
	if failure := rollout.FindProblem(u); failure != nil && len(u.Spec.Containers) == 0 { // the running image has no severity any more
		failed := imageupdate.FindVersion(u, failure.Version())
		return failed == nil || r.selectsProposal(failed)
	}
	return imageupdate.ScanUrgency(u).Worst.Rank >= r.sinkMinRank()
}

func (r *recipient) newFollowUp(u *candorv1alpha1.ImageUpdate, step nextstep.Step, received stepRecords) followUp {
	f := followUp{update: u.UID, todo: sinkformat.Todo{Update: &step}, urgency: imageupdate.UrgencyOf(u)}
	defect := defectOf(u, step)

	// The state has no text and no time, because a repeated scan with the same result changes those.
	state := fmt.Sprint(step.State, step.IsTradeOff, step.PullRequest, step.RolloutKey())
	switch {
	case defect != "": // The defect is the same news while its replacement starts or stops waiting.
		state = fmt.Sprint(step.PullRequest, defect)
	case step.Candidate == nil: // The step is advice or a failed search, which only the reason identifies.
		state += step.Reason
	case step.Merger == candorv1alpha1.MergerCandor: // An approval can be followed by another rule that needs a person.
		state += step.Reason
	case imageupdate.IsHarmful(step.Candidate): // A later search can add this warning, for example after the values have changed.
		state += "harmful"
	case step.Candidate.Unconfirmed != nil: // A later scan can add this warning to a proposal that the sink has received.
		state += "unconfirmed"
	}
	f.stepRecord = stepRecord{subjectOf(u, step.Candidate), hash(state)[:stateLength]}
	f.isAnnounced = r.hasReceived(u, step.Candidate, received)
	switch {
	case step.Failure != nil && r.receivesAlarms() && step.Correction == "":
		f.isAlarm = true
	case step.Failure != nil: // Another release to take is news for the daily message.
		f.state = hash("failure", step.Correction)[:stateLength]
	case isDiscredited(step, f.isAnnounced):
		f.state = (reviewPrefix + hash(step.PullRequest, string(defect), step.Correction))[:stateLength]
		f.crowd = crowdOfReview(step.Candidate)
		f.since = step.Candidate.RolloutResult.Time.Time
	}

	f.isEnding = defect != "" || f.crowd != "" || step.Failure != nil || isDeclinedExploitFix(step)
	f.awaitsPerson = awaitsPerson(step)
	f.isUrgent = f.awaitsPerson && r.isForNewExploit(u, step)
	return f
}

// isWorthFollowing limits the followUps to the steps that a summary shows or counts, and those that had a message of their own.
func (f followUp) isWorthFollowing(isFirstTask bool) bool {
	step := f.todo.Update

	switch {
	case f.isEnding, f.isUrgent:
		return true
	case !f.awaitsPerson:
		return false
	case isFirstTask:
		return true
	case step.State == nextstep.Blocked:
		// One cause, such as an expired token, blocks all updates. The first task is enough to report it.
		return false
	default:
		return step.PullRequest != "" || step.AwaitsRollout || f.isAnnounced
	}
}

// defectOf returns what is wrong with the step's pull request, such as a failed check or a conflict.
func defectOf(u *candorv1alpha1.ImageUpdate, step nextstep.Step) candorv1alpha1.Caveat {
	pr := u.Status.PullRequest
	// The status can hold another pull request than the step names, and its defect is then not the step's.
	if step.PullRequest == "" || step.PullRequest != pr.URL || !pr.Caveat.IsDefect() {
		return ""
	}
	return pr.Caveat
}

func isDeclinedExploitFix(step nextstep.Step) bool {
	if step.State != nextstep.Declined || step.Candidate == nil || step.Candidate.Removed == nil {
		return false
	}
	return step.Candidate.Removed.Exploited > 0
}

func awaitsPerson(step nextstep.Step) bool {
	switch candorv1alpha1.AdviceAction(step.Reason) {
	case candorv1alpha1.AdviceRebuild, candorv1alpha1.AdviceAwaitFix, candorv1alpha1.AdviceMitigate:
		// This advice only restates the open vulnerabilities.
		return false
	default:
		return step.State == nextstep.Ready || step.State == nextstep.NeedsPerson || step.State == nextstep.Blocked
	}
}

func (r *recipient) isForNewExploit(u *candorv1alpha1.ImageUpdate, step nextstep.Step) bool {
	if step.Candidate == nil {
		return imageupdate.ScanPriority(u, r.now) == imageupdate.PriorityNewExploit
	}
	return imageupdate.RemovesNewExploit(step.Candidate, r.now) || imageupdate.ProposalPriority(u, r.now) == imageupdate.PriorityNewExploit
}

// hasReceived reports whether a message to the sink has proposed a candidate, or listed it as a step. c can be nil.
func (r *recipient) hasReceived(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, received stepRecords) bool {
	if c == nil {
		return false
	}
	return received.stateOf(subjectOf(u, c)) != "" || isNotified(u, c, r.Updates, r.key)
}

// listWithdrawals returns the versions for u that the sink has received, and that Candor now advises against.
func (r *recipient) listWithdrawals(u *candorv1alpha1.ImageUpdate, received stepRecords) []followUp {
	var list []followUp
	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		if !isDisproved(c) || !r.hasReceived(u, c, received) {
			continue
		}

		list = append(list, followUp{
			stepRecord: stepRecord{subjectOf(u, c), stateWithdrawn},
			todo:       sinkformat.Todo{Withdrawal: sinkformat.NewWithdrawal(u.Spec.Image, c)},
			update:     u.UID, urgency: imageupdate.ScanUrgency(u), isEnding: true, isAnnounced: true,
		})
	}
	return list
}

// isDisproved reports whether a scan has shown that c cannot be recommended: it is refused, unavailable, or not comparable with the running
// image. It is false after a scan that has merely failed, because the next one can confirm the proposal.
func isDisproved(c *candorv1alpha1.Candidate) bool {
	changesNothing := c.Removed != nil && c.Removed.Total == 0 && c.Added != nil && c.Added.Total == 0
	if changesNothing { // The team has suppressed what the version fixes, which does not speak against it.
		return false
	}
	return imageupdate.IsRefused(c) || imageupdate.IsUnavailable(*c) || c.Reason == candorv1alpha1.UnknownNotComparable
}

// listChanged returns the followUps whose state the sink has not received.
//
// hasAllRecords is false for a sink without digests, and at the first digest after an upgrade from a version that recorded no steps.
// Such a sink has no record of most steps, so a step without one is a change only if it is an ending. The same applies at maxStepRecords.
func listChanged(list []followUp, received stepRecords, hasAllRecords bool) []followUp {
	hasAllRecords = hasAllRecords && len(received) < maxStepRecords
	return slices.DeleteFunc(slices.Clone(list), func(f followUp) bool {
		state := received.stateOf(f.subject)
		switch {
		case f.isAlarm:
			return true
		case state == "":
			return !hasAllRecords && !f.isEnding
		default:
			return state == f.state
		}
	})
}

// listEndings returns the changed followUps, whether or not they are endings, for a sink that receives no digests. They are limited to
// the versions that it has received.
func (r *recipient) listEndings() []followUp {
	announced := slices.DeleteFunc(r.listFollowUps(nil), func(f followUp) bool { return !f.isAnnounced })
	changed := listChanged(announced, parseStepRecords(r.status.NotifiedSteps), false)
	if len(changed) == 0 || !r.subscribesTo(candorv1alpha1.EventUpdateProposed) {
		return changed
	}

	// A proposal's own message has its link and its withdrawals, so the daily message would repeat them at nearly the same time.
	pending, _ := r.listPendingUpdates(&Plan{}) // The empty Plan discards the waits, which addUpdates schedules.
	return slices.DeleteFunc(changed, func(f followUp) bool {
		return slices.ContainsFunc(pending, func(u sinkformat.Update) bool { return u.UID == f.update })
	})
}

// addFollowUps adds steps to m until it has as many as limit. It returns those that did not fit.
func (m *Message) addFollowUps(list []followUp, limit int) (postponed []followUp) {
	for _, f := range list {
		switch {
		case slices.ContainsFunc(m.Steps, f.todo.IsSame):
			// A listed step stands for this one too, which therefore needs only its record.
		case len(m.Steps) < limit:
			m.Steps = append(m.Steps, f.todo)
		default:
			postponed = append(postponed, f)
			continue
		}
		m.stepRecords = append(m.stepRecords, f.stepRecord)
	}
	return postponed
}

// addEndings adds the changed steps to the daily message of a sink that receives no digests.
func (r *recipient) addEndings(m *Message) {
	m.PostponedSteps = len(m.addFollowUps(r.listEndings(), maxLinks))
	// The delivery removes the records of all other subjects.
	m.liveSubjects = r.listSubjects()
}

// addWithdrawals completes a chat message about proposals. It takes back the versions that they replace, and records their steps, so that
// the next digest does not take them for changes.
func (r *recipient) addWithdrawals(m *Message) {
	received := parseStepRecords(r.status.NotifiedSteps)
	room := maxLinks

	for i := range m.Updates {
		update := &m.Updates[i]
		u := &r.Updates[slices.IndexFunc(r.Updates, func(u candorv1alpha1.ImageUpdate) bool { return u.UID == update.UID })]

		if f := r.newFollowUp(u, update.Step, received); f.awaitsPerson || f.isEnding || update.Step.IsLeftToCandor() {
			m.stepRecords = append(m.stepRecords, f.stepRecord)
		}

		for _, f := range listChanged(r.listWithdrawals(u, received), received, true) {
			if room == 0 {
				// The new proposal overwrites status.notifiedDigests, so the next daily message needs another trace of this version.
				// stateUnknown differs from every state, so that message lists the withdrawal.
				m.stepRecords = append(m.stepRecords, stepRecord{f.subject, stateUnknown})
				continue
			}

			room--
			update.Withdrawals = append(update.Withdrawals, *f.todo.Withdrawal)
			m.stepRecords = append(m.stepRecords, f.stepRecord)
		}
	}
}
