// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Receipt is what a Finding alone shows about its delivery to a sink. A higher value is the better evidence.
type Receipt int

// Receipts.
const (
	// NoReceipt proves nothing, because neither a sink's first summary nor an alert leaves a record in the Finding.
	NoReceipt Receipt = iota
	// Unconfirmed means that the first message about the Finding is due, and that the sink has not accepted it yet.
	Unconfirmed
	// Deferred means that the Finding was left to a daily message. Only the sink's status shows whether that was sent.
	Deferred
	// ReceivedEarlier means that the sink knows the Finding, but not its latest change.
	ReceivedEarlier
	// Received means that the sink knows the Finding as it is.
	Received
)

// FindClusterReceipt returns the best Receipt among the sinks of the ClusterSignalPolicies that are not in read. Tenants cannot read those
// policies, so the result reveals nothing about their sinks.
func FindClusterReceipt(f *candorv1alpha1.Finding, read []candorv1alpha1.SignalPolicy) Receipt {
	readKeys := sets.New[string]()
	for i := range read {
		for _, sink := range SinksOf(&read[i]) {
			readKeys.Insert(StateKey(&read[i], sink.Name), formerStateKey(&read[i], sink.Name))
		}
	}

	best := NoReceipt
	for key, stored := range f.Status.NotifiedStates {
		if isNamespaced := strings.Contains(key, "/"); !isNamespaced && !readKeys.Has(key) {
			best = max(best, parseRecord(stored).receipt(f))
		}
	}
	return best
}

func (r record) receipt(f *candorv1alpha1.Finding) Receipt {
	lacksEntries := !r.entriesTime.IsZero() && r.entriesTime.Before(EntriesTime(f))

	switch {
	case r.deferral.isSet() && r.deferral.notified.isNew:
		return Deferred
	case r.state.isNew():
		return Unconfirmed
	case !r.state.isOpen() && !r.state.isResolved(): // The value is about Suppressions, which no sink receives as a problem.
		return NoReceipt
	case r.deferral.isSet(), lacksEntries, eventSince(r.state, f, allEvents) != "":
		return ReceivedEarlier
	default:
		return Received
	}
}
