// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A deleted namespace takes its Findings with it, so none of them can show that its workload is gone. A program may have a ticket for each.
// The controller therefore keeps the result of EndDeleted in memory, and the program receives the same event as for a deleted workload.
// A restart loses that memory. The program then receives only the namespace's name, from the records of its ClusterSignalPolicy.

// maxRecordDelay is the time within which a manager that has started records the namespaces that were deleted while it was down.
const maxRecordDelay = 10 * time.Minute

// EndDeleted returns a small copy of a deleted Finding that has ended with its workload, or nil if the Finding stood for none.
func EndDeleted(f *candorv1alpha1.Finding, now time.Time) *candorv1alpha1.Finding {
	if f.Spec.Source.ClusterScoped || f.Spec.Observed == candorv1alpha1.OutcomeReplaced {
		return nil
	}

	ended := new(*f)
	ended.Spec.Evidence, ended.Spec.UpgradePlan, ended.Status.Hypotheses = nil, nil, nil
	ended.Status.NotifiedStates = maps.Clone(f.Status.NotifiedStates)
	if stateOf(&f.Status).isResolved() { // Its Resolved event can still be pending.
		return ended
	}

	ended.Spec.Observed = candorv1alpha1.OutcomeWorkloadGone
	ended.Spec.Tracking.UnconfirmedRemoval = false // No image is left to doubt.
	ended.Status.VerificationOutcome, ended.Status.PreviousOutcome = candorv1alpha1.OutcomeWorkloadGone, ""
	ended.Status.PreviousState, ended.Status.LastChangeTime = StateOf(&f.Status), metav1.NewTime(now)
	return ended
}

// AwaitsEnd reports whether the sink is a program that has yet to receive the end of a result of EndDeleted. It needs only Policy and Sink.
func (t Target) AwaitsEnd(ended *candorv1alpha1.Finding) bool {
	rules, r := t.plannerAt(time.Time{})
	program, isProgram := rules.(programPlanner)
	return isProgram && program.judgeEnd(r.track(ended)).event != nil
}

// PlanEnds returns only the messages about Deleted, and the ends of the sink's alarms. It is for a program whose SignalPolicy was deleted too.
func (t Target) PlanEnds(now time.Time) []Message {
	var p Plan
	r := t.recipientAt(now)
	programPlanner{r}.addEnds(&p)
	r.addAlarms(&p)
	return p.Messages
}

// judgeEnd is like judge, but omits the entries, which can no longer be read.
func (g programPlanner) judgeEnd(f tracked) verdict {
	if excluded := g.whyNoEvents(f.Finding); excluded != noReason {
		return verdict{reason: excluded}
	}
	return g.combine(f, g.judgeState(f), entryChange{})
}

// addEnds must precede addChanges, because a recreated namespace can have a new Finding with the same name.
func (g programPlanner) addEnds(p *Plan) {
	pending := g.pendingEvents(g.Deleted, g.judgeEnd)
	for i := range pending {
		pending[i].Inherited = isInheritedAndGone(pending[i].source)
	}
	g.addEvents(p, pending)
}

// addDeletedNamespaces names the namespaces whose Resolved events a restart may have lost. It only records the others, once their events
// are delivered.
func (g programPlanner) addDeletedNamespaces(p *Plan, list []*candorv1alpha1.Finding) {
	if !g.subscribesTo(candorv1alpha1.EventResolved) {
		return
	}

	notified := g.status.DeletedNamespacesTime.Time
	if !isPast(g.status.DeletedNamespacesTime, g.now) { // An upgrade must not name the deletions that an earlier version has seen.
		notified = later(g.status.SummaryTime.Time, g.WatchedSince.Add(-maxRecordDelay))
	}

	var missed []sinkformat.DeletedNamespace
	var key []string
	var last time.Time
	awaitsEvents := len(g.Deleted) > 0
	for _, record := range g.Namespaces {
		end := record.EndTime.Time
		if !end.After(notified) || end.After(g.now) || !g.hadAllFindingsOf(record.Name) {
			continue
		}

		last = later(last, end)
		if end.Before(g.WatchedSince.Add(maxRecordDelay)) {
			missed = append(missed, sinkformat.DeletedNamespace{Name: record.Name, Time: end.UTC()})
			key = append(key, record.Name, formatTime(end))
			continue
		}
		awaitsEvents = awaitsEvents || slices.ContainsFunc(list, func(f *candorv1alpha1.Finding) bool {
			return f.Namespace == record.Name && f.CreationTimestamp.Time.Before(end)
		})
	}
	if last.IsZero() {
		return
	}

	// With a stored time, the deletions stay pending through an outage of the sink and another restart.
	p.Status.DeletedNamespacesTime = metav1.NewTime(notified)
	switch {
	case p.waits(timeRemaining(last, changingRecheck, g.now)):
		// Stored times have whole seconds, so another deletion can still get the same one.
	case len(missed) > 0:
		slices.SortFunc(missed, func(a, b sinkformat.DeletedNamespace) int {
			return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Name, b.Name))
		})
		m := g.newMessage(sinkformat.KindDeletedNamespaces, slices.Sorted(slices.Values(key))...)
		m.DeletedNamespaces = missed
		m.receipt.DeletedNamespacesTime = metav1.NewTime(missed[len(missed)-1].Time)
		p.add(m)
	case !awaitsEvents:
		p.Status.DeletedNamespacesTime = metav1.NewTime(last)
	}
}

// hadAllFindingsOf reports whether the sink is known to have selected a deleted namespace. The records cover the namespaces of all tenants,
// and have neither their owners nor their labels, so any other sink must not learn the name.
func (g programPlanner) hadAllFindingsOf(namespace string) bool {
	if SelectsByOwner(&g.Sink) {
		return false
	}
	if g.NamespaceSelector == nil {
		return true
	}

	selector, err := metav1.LabelSelectorAsSelector(g.NamespaceSelector)
	if err != nil {
		return false
	}
	requirements, _ := selector.Requirements()
	needsLabels := slices.ContainsFunc(requirements, func(r labels.Requirement) bool { return r.Key() != corev1.LabelMetadataName })
	return !needsLabels && selector.Matches(labels.Set{corev1.LabelMetadataName: namespace})
}
