// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"math/bits"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A chat sink that has received a proposal in a message of its own hears at once if another namespace has failed with that version, or has
// gone back from it, so that it needs a review. The sink then also hears at once that this has ended. Other sinks wait for the daily
// message. Both kinds of message record the same followUp, so neither repeats the other.

const (
	// reviewPrefix starts the state of a request for a review. No hash has that character.
	reviewPrefix = "!"
	// stateRecovered is the state of a request for a review that has ended.
	stateRecovered = "+"
)

// crowdOfReview returns the subject for the discredited proposals of a version that a sink does not hear of one by one.
func crowdOfReview(c *candorv1alpha1.Candidate) string {
	if c.Chart != nil {
		return hash("review", c.Chart.Name, c.Chart.Version)[:subjectLength]
	}
	return hash("review", c.Digest)[:subjectLength]
}

func (l stepRecords) hasReview(subject string) bool {
	return strings.HasPrefix(l.stateOf(subject), reviewPrefix)
}

// isDiscredited reports whether the step asks to merge or deploy a version that has failed or was taken back. isAnnounced is true if the
// sink has received that version.
func isDiscredited(step nextstep.Step, isAnnounced bool) bool {
	isSuggested := isAnnounced && step.State == nextstep.NeedsPerson && !step.AwaitsRollout
	return (step.PullRequest != "" || isSuggested) && imageupdate.HasBadRollout(step.Candidate)
}

// listReviews returns the requests for a review that a chat sink must hear of at once, including those that it has received.
func (r *recipient) listReviews(received stepRecords) []followUp {
	var list []followUp
	for i := range r.Updates {
		u := &r.Updates[i]
		if !imageupdate.HasBadRollout(imageupdate.WithLinkedOffer(u).Status.Offer()) {
			continue
		}

		// A failure in the own namespace is an alarm.
		step := nextstep.Of(u).WithWitness(u, r.Updates)
		f := r.newFollowUp(u, step, received)
		if f.crowd != "" && step.Candidate.RolloutResult.OtherNamespace && isNotified(u, step.Candidate, r.Updates, r.key) {
			list = append(list, f)
		}
	}
	slices.SortFunc(list, compareFollowUps)
	return list
}

// foldCrowds replaces the requests for a review of a version that exceed maxNamedAlarms with one, whose state changes when their number doubles. Once
// a sink has received that one, it gets no further names, or each revert would make room for another message.
func foldCrowds(list []followUp, received stepRecords) []followUp {
	named := map[string]int{}
	for _, f := range list {
		if received.hasReview(f.subject) {
			named[f.crowd]++
		}
	}

	var folded []followUp
	positions := map[string]int{}
	for _, f := range list {
		switch i, isFolded := positions[f.crowd]; {
		case f.crowd == "", received.hasReview(f.subject):
			folded = append(folded, f)
		case named[f.crowd] < maxNamedAlarms && !received.hasReview(f.crowd):
			named[f.crowd]++
			folded = append(folded, f)
		case isFolded:
			folded[i].todo.Alike++
			folded[i].state = fmt.Sprint(reviewPrefix, bits.Len(uint(folded[i].todo.Alike)))
		default:
			f.stepRecord = stepRecord{f.crowd, reviewPrefix + "0"}
			positions[f.crowd] = len(folded)
			folded = append(folded, f)
		}
	}
	return folded
}

// listRecoveries returns the requests for a review that the sink has received, and that have ended because the version works.
func (r *recipient) listRecoveries(received stepRecords) []followUp {
	var list []followUp
	lasting := sets.New[string]()
	add := func(u *candorv1alpha1.ImageUpdate, subject, crowd, version string) {
		recovery := sinkformat.Recovery{Version: version, Namespace: u.Namespace}
		if !received.hasReview(subject) {
			subject = crowd
			recovery.Namespace = ""
		}
		if received.hasReview(subject) {
			record := stepRecord{subject, stateRecovered}
			list = append(list, followUp{stepRecord: record, since: r.now.Truncate(time.Hour), todo: sinkformat.Todo{Recovery: &recovery}})
		}
	}
	keep := func(subject, crowd string) {
		if lasting.Insert(subject); !received.hasReview(subject) {
			lasting.Insert(crowd)
		}
	}

	for i := range r.Updates {
		u := &r.Updates[i]
		for j := range u.Status.Candidates {
			switch c := &u.Status.Candidates[j]; {
			case imageupdate.HasBadRollout(c):
				keep(subjectOf(u, c), crowdOfReview(c))
			case len(u.Spec.Containers) > 0 && c.Verdict.IsGain() && !u.Status.PullRequest.Declines(c):
				add(u, subjectOf(u, c), crowdOfReview(c), path.Base(u.Spec.Image.Repository)+" "+c.Tag)
			}
		}
	}

	slices.SortStableFunc(list, func(a, b followUp) int { return cmp.Compare(a.subject, b.subject) })
	list = slices.CompactFunc(list, func(a, b followUp) bool { return a.subject == b.subject })
	return slices.DeleteFunc(list, func(f followUp) bool { return lasting.Has(f.subject) })
}

// addReviews adds the messages about the requests for a review, and about their ends, that a chat sink must hear of at once.
func (r *recipient) addReviews(plan *Plan) {
	received := parseStepRecords(r.status.NotifiedSteps)
	reviews := slices.DeleteFunc(foldCrowds(r.listReviews(received), received), func(f followUp) bool { return received.hasReview(f.subject) })
	r.addStepsAtOnce(plan, reviews)

	if strings.Contains(r.status.NotifiedSteps, reviewPrefix) {
		r.addStepsAtOnce(plan, r.listRecoveries(received))
	}
}

func (r *recipient) addStepsAtOnce(plan *Plan, due []followUp) {
	for batch := range slices.Chunk(due, maxLinks) {
		var key []string
		for _, f := range batch {
			key = append(key, f.subject, f.state, formatTime(f.since))
		}
		m := r.newMessage(sinkformat.KindUpdates, key...)
		m.addFollowUps(batch, maxLinks)
		plan.add(m)
	}
}
