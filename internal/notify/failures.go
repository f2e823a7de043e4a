// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A chat sink that has received a proposal in a message of its own hears at once that the version has failed. So does any
// chat sink if that version is the fix for a new exploit. Other failures wait for the daily message. Both kinds of message record the same
// followUp, so neither repeats the other. The request to merge an open pull request is taken back in the same way if another namespace has
// failed with its version, or has gone back from it.

// failurePrefix starts the state of a failed rollout, and of a discredited pull request. No hash has that character.
const failurePrefix = "!"

// failureSubject is the same for all images of a Helm release.
func failureSubject(u *candorv1alpha1.ImageUpdate, failure *candorv1alpha1.Rollout) string {
	if failure.ChartVersion != "" && u.Status.Origin != nil {
		return hash(failurePrefix, u.Namespace, u.Status.Origin.Name, failure.ChartVersion)[:subjectLength]
	}
	return hash(failurePrefix, string(u.UID), failure.Digest)[:subjectLength]
}

// failureRecord changes only if there is another release to take, which is news for the daily message.
func failureRecord(u *candorv1alpha1.ImageUpdate, step nextstep.Step) stepRecord {
	return stepRecord{failureSubject(u, step.Failure), (failurePrefix + hash(step.Correction))[:stateLength]}
}

// isDiscredited reports whether the step's pull request is open, and sets a version that has failed or was taken back.
func isDiscredited(step nextstep.Step) bool {
	return step.PullRequest != "" && imageupdate.HasBadRollout(step.Candidate)
}

// listDiscredited returns the pull requests that a message of its own has asked the sink to merge, and that it does not know to be discredited.
func (r *recipient) listDiscredited(received stepRecords) []followUp {
	var list []followUp
	for i := range r.Updates {
		u := &r.Updates[i]
		if !imageupdate.HasBadRollout(imageupdate.WithLinkedOffer(u).Status.Offer()) {
			continue
		}

		// A failure in the own namespace has its own message, once Candor has seen the merge.
		step := nextstep.Of(u)
		if !isDiscredited(step) || !step.Candidate.RolloutResult.OtherNamespace || !isNotified(u, step.Candidate, r.Updates, r.key) {
			continue
		}
		if f := r.newFollowUp(u, step, received); !strings.HasPrefix(received.stateOf(f.subject), failurePrefix) {
			list = append(list, f)
		}
	}
	return list
}

// addFailures adds the messages about the failed rollouts that a chat sink must hear of at once.
func (r *recipient) addFailures(plan *Plan) {
	received := parseStepRecords(r.status.NotifiedSteps)

	due := r.listDiscredited(received)
	for i := range r.Updates {
		u := &r.Updates[i]
		failure := rollout.FindFailure(u)
		if failure == nil || received.stateOf(failureSubject(u, failure)) != "" {
			continue
		}

		step := nextstep.Of(u)
		if step.Failure == nil { // the pull request controller has not seen the merge yet
			continue
		}

		f := r.newFollowUp(u, step, received)
		isUrgent := f.isUrgent && r.selectsUpdate(u)
		if isUrgent || r.hasProposed(u, failure) {
			due = append(due, f)
		}
	}
	slices.SortFunc(due, compareFollowUps)

	for batch := range slices.Chunk(due, maxLinks) {
		var key []string
		for _, f := range batch {
			key = append(key, f.subject)
		}
		m := r.newMessage(sinkformat.KindUpdates, key...)
		m.addFollowUps(batch, maxLinks)
		plan.add(m)
	}
}

// hasProposed reports whether a message of its own has asked the sink to deploy the version of a rollout.
func (r *recipient) hasProposed(u *candorv1alpha1.ImageUpdate, failure *candorv1alpha1.Rollout) bool {
	return slices.ContainsFunc(r.Updates, func(other candorv1alpha1.ImageUpdate) bool {
		// Any ImageUpdate of a release can have the record, and the release's name is gone with its candidates.
		proposed, _, _ := strings.Cut(other.Status.NotifiedDigests[r.key], linkPrefix)
		isSameChart := failure.ChartVersion != "" && strings.HasSuffix(proposed, ":"+failure.ChartVersion)
		return other.Namespace == u.Namespace && (proposed == failure.Digest || isSameChart)
	})
}
