// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify"
)

var deprecatedObservations = map[candorv1alpha1.Outcome]candorv1alpha1.Outcome{
	"Present":   candorv1alpha1.OutcomeStillPresent,
	"Cleared":   candorv1alpha1.OutcomeResolved,
	"OwnerGone": candorv1alpha1.OutcomeWorkloadGone,
	"Missing":   candorv1alpha1.OutcomeStale,
	"Excluded":  candorv1alpha1.OutcomeOutOfPolicy,
}

func hasDeprecatedSpec(f *candorv1alpha1.Finding) bool {
	return deprecatedObservations[f.Spec.Observed] != ""
}

// convertSpec moves the fields of a deprecated spec, and its annotation, to their current names. The fingerprint does not change.
func convertSpec(f *candorv1alpha1.Finding) {
	f.Spec.Observed = deprecatedObservations[f.Spec.Observed]
	const deprecatedSignalTime = "candor.dev/signalled-at"
	if at, isSet := f.Annotations[deprecatedSignalTime]; isSet {
		f.Annotations[candorv1alpha1.AnnotationSignalTime] = cmp.Or(f.Annotations[candorv1alpha1.AnnotationSignalTime], at)
		delete(f.Annotations, deprecatedSignalTime)
	}

	if e := f.Spec.Evidence; e != nil {
		e.Suppressed, e.SuppressedBy, e.UnsuppressedSeverity = e.Muted, e.MutedBy, e.WorstUnmuted
		e.DeprecatedEvidence = candorv1alpha1.DeprecatedEvidence{}
		for i := range e.Top {
			entry := &e.Top[i]
			entry.InstalledVersion, entry.FixedVersion, entry.DeprecatedEntry = entry.Installed, entry.Fixed, candorv1alpha1.DeprecatedEntry{}
		}
	}
}

// convertStatus moves any deprecated fields in f's status to their current names. Delivered events are not sent again, and the first
// undelivered event of each sink remains due.
func convertStatus(f *candorv1alpha1.Finding) {
	s, old := &f.Status, f.Status.DeprecatedFindingStatus
	if old.FirstSeen == nil {
		return
	}

	s.DeprecatedFindingStatus = candorv1alpha1.DeprecatedFindingStatus{}
	s.FirstSeenTime, s.LastChangeTime = *old.FirstSeen, *cmp.Or(old.Since, old.FirstSeen)
	s.PreviousOutcome, s.Severity = old.FormerOutcome, cmp.Or(old.ShownSeverity, f.Spec.Severity)
	meta.RemoveStatusCondition(&s.Conditions, "Enriched")
	if c := meta.FindStatusCondition(s.Conditions, candorv1alpha1.ConditionSuppressed); c != nil && c.Reason == "Muted" {
		c.Reason = candorv1alpha1.ReasonSuppressed
	}
	s.PreviousState = notify.StateOf(s)

	hasPending := map[string]bool{}
	for _, n := range old.Notified {
		if n.At.After(s.LastChangeTime.Time) {
			s.LastChangeTime = n.At
		}
		if s.NotifiedStates == nil {
			s.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
		}
		if !hasPending[n.Sink] {
			s.NotifiedStates[n.Sink] = knownState(s, n)
			hasPending[n.Sink] = n.State == "Pending"
		}
	}
}

// knownState returns the state that a sink knows, in the stored form that package notify describes. An event stays due if that state is
// from before it. s.PreviousState must be the current state.
func knownState(s *candorv1alpha1.FindingStatus, n candorv1alpha1.DeprecatedNotification) candorv1alpha1.NotifiedState {
	_, rest, _ := strings.Cut(string(s.PreviousState), "/")
	withSeverity := func(severity candorv1alpha1.Severity) candorv1alpha1.NotifiedState {
		return candorv1alpha1.NotifiedState(strings.TrimRight(string(severity)+"/"+rest, "/"))
	}

	switch {
	case n.State != "Pending":
	case n.Event == candorv1alpha1.EventCreated:
		return ""
	case n.Event == candorv1alpha1.EventEscalated:
		return withSeverity(n.Before)
	case n.Event == candorv1alpha1.EventResolved:
		return withSeverity(s.Severity)
	case n.Event == candorv1alpha1.EventRecurred:
		return "Resolved"
	case n.Event == candorv1alpha1.EventSuppressionEnded:
		return "Suppressed"
	}
	return s.PreviousState
}
