// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Only this file reads and writes status.sinks[].notifiedSteps. The value is a list of SUBJECT:STATE, separated by spaces, latest first.
// Only chat sinks have records. followups.go selects the steps to follow and computes their states, and a daily message lists those
// whose state differs from the record. The list does not prevent a repeated proposal: status.notifiedDigests in the ImageUpdate does.
const (
	subjectLength, stateLength = 8, 5
	// maxStepRecords keeps the records of 100 sinks well below the size limit of a resource.
	maxStepRecords = 256
	// stateUnknown differs from every state, so the next daily message lists the step. It is for a withdrawal that did not fit into a
	// message.
	stateUnknown = "?"
	// stateMerged is for one of Candor's own merges that a digest has listed. Its subject identifies the pull request.
	stateMerged = "="
)

// stepRecord is the state in which a chat sink has received a step. Both fields are short hashes, except for the states
// stateWithdrawn, stateRecovered, stateMerged and stateUnknown.
type stepRecord struct {
	// subject identifies the ImageUpdate and the version that the step is about.
	subject string
	state   string
}

type stepRecords []stepRecord

// subjectOf returns the same subject for all images of a Helm release. c is nil for a step without a version.
func subjectOf(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) string {
	switch {
	case c == nil:
		return hash(string(u.UID))[:subjectLength]
	case c.Chart != nil:
		return hash(ProposalKey(c))[:subjectLength]
	default:
		return hash(string(u.UID), ProposalKey(c))[:subjectLength]
	}
}

// listSubjects returns the subjects whose records are still needed. They include all candidates, and not only the offer, so that a step
// does not count as changed when its version is offered again after a repeated scan.
func (r *recipient) listSubjects() sets.Set[string] {
	subjects := sets.New[string]()
	for i := range r.Updates {
		u := &r.Updates[i]
		if u.Status.State == candorv1alpha1.UpdateObsolete {
			continue
		}

		subjects.Insert(subjectOf(u, nil), subjectOf(u, u.Status.Offer()))
		for j := range u.Status.Candidates {
			subjects.Insert(subjectOf(u, &u.Status.Candidates[j]), crowdOfReview(&u.Status.Candidates[j]))
		}
	}
	return subjects
}

// stateOf returns "" for a subject without a record.
func (l stepRecords) stateOf(subject string) string {
	if i := slices.IndexFunc(l, func(r stepRecord) bool { return r.subject == subject }); i >= 0 {
		return l[i].state
	}
	return ""
}

func parseStepRecords(stored string) stepRecords {
	var list stepRecords
	for field := range strings.FieldsSeq(stored) {
		subject, state, _ := strings.Cut(field, ":")
		list = append(list, stepRecord{subject, state})
	}
	return list
}

// recordSteps returns the stored value with the steps that m delivers. If the list is full, the oldest records are dropped, and those
// of requests for a review last.
func (m Message) recordSteps(stored string) string {
	earlier := parseStepRecords(stored)
	if m.liveSubjects != nil { // only a daily message has the result of listSubjects, and prunes the records
		earlier = slices.DeleteFunc(earlier, func(r stepRecord) bool { return !m.liveSubjects.Has(r.subject) })
	}

	listed := sets.New[string]()
	records := slices.DeleteFunc(slices.Concat(m.stepRecords, earlier), func(r stepRecord) bool {
		isRepeated := listed.Has(r.subject)
		listed.Insert(r.subject)
		return isRepeated
	})
	for i := len(records) - 1; i >= 0 && len(records) > maxStepRecords; i-- {
		if !strings.HasPrefix(records[i].state, reviewPrefix) {
			records = slices.Delete(records, i, i+1)
		}
	}

	var fields []string
	for _, r := range records[:min(len(records), maxStepRecords)] {
		fields = append(fields, r.subject+":"+r.state)
	}
	return strings.Join(fields, " ")
}
