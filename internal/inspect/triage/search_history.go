// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// FixedOccurrence is a container in which a scan proved that a vulnerability is gone.
type FixedOccurrence struct {
	Cluster       string                  `json:"cluster,omitempty"`
	ID            string                  `json:"id"`
	Namespace     string                  `json:"namespace"`
	Workload      string                  `json:"workload"`
	Container     string                  `json:"container,omitempty"`
	Finding       string                  `json:"finding"`
	Severity      candorv1alpha1.Severity `json:"severity"`
	FirstSeenTime metav1.Time             `json:"firstSeenTime"`
	FixedTime     metav1.Time             `json:"fixedTime"`
	Owner         string                  `json:"owner,omitempty"`
	// FixedBy is the image that brought the fix, if the history has it.
	FixedBy string `json:"fixedBy,omitempty"`
}

// location identifies a container. The workload has the form KIND/NAME.
type location struct{ namespace, workload, container string }

// sighting is what a history adds to an Occurrence.
type sighting struct {
	firstSeenTime metav1.Time
	isSuppressed  bool
}

// AddHistory sets FirstSeenTime and IsSuppressed in the occurrences that Search.Run returned. It returns the other containers in which the
// vulnerability was fixed, and the reasons why either may be missing. Only a searched ID finds a fix, because a history has no packages.
// A Finding yields at most one: its matching ID that was closed last, if that was fixed and no matching ID is open.
func (q Query) AddHistory(occurrences []Occurrence, list []candorv1alpha1.Finding) (fixed []FixedOccurrence, warnings []string) {
	// recorded has a map of the found IDs for each container that has an occurrence, and nil for all other containers.
	fixed, recorded := []FixedOccurrence{}, map[location]map[string]sighting{}
	for _, o := range occurrences {
		at := location{o.Namespace, o.Workload, o.Container}
		if recorded[at] == nil {
			recorded[at] = map[string]sighting{}
		}
		recorded[at][o.ID] = sighting{}
	}
	var withoutID []candorv1alpha1.Finding
	var unconfirmed []string
	for i := range list {
		f := &list[i]
		if outcomeOf(f) == candorv1alpha1.OutcomeReplaced { // the history continues in another Finding
			continue
		}
		at := location{f.Namespace, f.Spec.Source.Kind + "/" + f.Spec.Source.Name, f.Spec.Source.Container}
		h := cmp.Or(f.Spec.History, &candorv1alpha1.History{})
		for item := range history.Items(h.Open) {
			// Two scanners can have a Finding for the container. The one that saw the ID first provides its history.
			known, isFound := recorded[at][item.ID]
			if isEarliest := known.firstSeenTime.IsZero() || item.FirstSeenTime.Before(&known.firstSeenTime); isFound && isEarliest {
				recorded[at][item.ID] = sighting{item.FirstSeenTime, item.Suppressed || isSuppressed(f)}
			}
		}
		left := q.In(findings.IdentityOf(f), cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Artifact)
		if _, isOpen := left.findItem(h.Open); isOpen {
			continue
		}
		if last, isClosed := left.findItem(h.Closed); last.IsFixed() {
			fixed = append(fixed, FixedOccurrence{
				ID: last.ID, Namespace: at.namespace, Workload: at.workload, Container: at.container, Finding: f.Name, Owner: f.Owner(),
				Severity: last.Severity, FirstSeenTime: last.FirstSeenTime, FixedTime: last.ClosedTime, FixedBy: last.FixedBy,
			})
		} else if isUnconfirmedRemoval(f, &last.EntryDates) && recorded[at] == nil {
			unconfirmed = append(unconfirmed, f.Namespace+"/"+f.Name)
		} else if CanHaveCVEs(f) && !isClosed {
			// The history does not have the ID, which proves nothing if that history is missing or truncated.
			withoutID = append(withoutID, *f)
		}
	}
	for i, o := range occurrences {
		seen := recorded[location{o.Namespace, o.Workload, o.Container}][o.ID]
		occurrences[i].FirstSeenTime, occurrences[i].IsSuppressed = seen.firstSeenTime, seen.isSuppressed
	}

	// A container that still has a match is affected, so it must not also be listed as fixed.
	fixed = slices.DeleteFunc(fixed, func(o FixedOccurrence) bool { return recorded[location{o.Namespace, o.Workload, o.Container}] != nil })
	slices.SortFunc(fixed, func(a, b FixedOccurrence) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Finding, b.Finding))
	})

	warnings = DescribeHistoryGaps(withoutID...)
	if len(unconfirmed) > 0 { // Unlike the gap from checkDropped, this lasts as long as the record.
		warnings = append(warnings, fmt.Sprintf("The ID's removal from Finding %s is unconfirmed, and counts as no fix.", FormatNames(unconfirmed)))
	}
	return fixed, warnings
}

// findItem returns the item with the searched ID. If the ID was closed several times, it returns the latest.
func (q Query) findItem(groups []candorv1alpha1.EntryGroup) (latest history.Item, isFound bool) {
	for item := range history.Items(groups) {
		if isLater := !isFound || item.ClosedTime.After(latest.ClosedTime.Time); isLater && q.matchesID(item.ID) {
			latest, isFound = item, true
		}
	}
	return latest, isFound
}

// droppedIDs holds the IDs that a container's reports have lost without a fix within history.ReturnWindow, in which they may still return.
type droppedIDs struct {
	// removed lists those that have left with an unconfirmed removal, and vanished the others.
	removed, vanished []string
}

// indexDroppedIDs has the vanished IDs only of open Findings, because a stale Finding is searched as a whole instead.
func indexDroppedIDs(list []candorv1alpha1.Finding, now time.Time) map[findings.Identity]droppedIDs {
	index := map[findings.Identity]droppedIDs{}
	for i := range list {
		f := &list[i]
		if f.Spec.History == nil {
			continue
		}

		id := findings.IdentityOf(f)
		for group := range history.Groups(f.Spec.History.Closed) {
			if group.Outcome != candorv1alpha1.OutcomeStale || now.Sub(group.ClosedTime.Time) > history.ReturnWindow {
				continue
			}

			dropped := index[id]
			if isUnconfirmedRemoval(f, &group.EntryDates) {
				dropped.removed = append(dropped.removed, history.SplitIDs(group.IDs)...)
			} else if verify.IsOpen(outcomeOf(f)) {
				dropped.vanished = append(dropped.vanished, history.SplitIDs(group.IDs)...)
			}
			index[id] = dropped
		}
	}
	return index
}

// isUnconfirmedRemoval is false once the workload is gone, because no image is left to doubt.
func isUnconfirmedRemoval(f *candorv1alpha1.Finding, d *candorv1alpha1.EntryDates) bool {
	return history.IsUnconfirmedRemoval(&f.Spec, d) && outcomeOf(f) != candorv1alpha1.OutcomeWorkloadGone
}

// checkDropped records a gap if a searched ID is among those that t's reports have lost without a fix.
func (s *run) checkDropped(t *containerReports, dropped droppedIDs) {
	if i := slices.IndexFunc(dropped.removed, s.query.matchesID); i >= 0 {
		s.gaps[t.id] = fmt.Sprintf("The scanner no longer reports %s. %s", dropped.removed[i], findings.UnconfirmedRemoval)
	} else if i := slices.IndexFunc(dropped.vanished, s.query.matchesID); i >= 0 {
		s.gaps[t.id] = fmt.Sprintf("The scanner no longer reports %s, but no fix is proven. Check whether the advisory was withdrawn.",
			dropped.vanished[i])
	}
}
