// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// FixedOccurrence is a container in which a scan proved that a vulnerability is gone.
type FixedOccurrence struct {
	Namespace     string                  `json:"namespace"`
	Workload      string                  `json:"workload"`
	Container     string                  `json:"container,omitempty"`
	Finding       string                  `json:"finding"`
	Severity      candorv1alpha1.Severity `json:"severity"`
	FirstSeenTime metav1.Time             `json:"firstSeenTime"`
	FixedTime     metav1.Time             `json:"fixedTime"`
}

// location identifies a container. The workload has the form KIND/NAME.
type location struct{ namespace, workload, container string }

// AddHistory sets FirstSeenTime in the occurrences that Run returned. It returns the other containers in which the vulnerability was
// fixed, and the reasons why either may be missing.
func (s *Search) AddHistory(occurrences []Occurrence, findings []candorv1alpha1.Finding) (fixed []FixedOccurrence, warnings []string) {
	fixed, firstSeen := []FixedOccurrence{}, map[location]metav1.Time{}
	var unlisted []candorv1alpha1.Finding
	for i := range findings {
		f := &findings[i]
		if outcomeOf(f) == candorv1alpha1.OutcomeReplaced { // the history continues in another Finding
			continue
		}
		at := location{f.Namespace, f.Spec.Source.Kind + "/" + f.Spec.Source.Name, f.Spec.Source.Container}
		if open, isOpen := s.findItem(history.OpenEntries(f.Spec.History)); isOpen {
			if known := firstSeen[at]; known.IsZero() || open.FirstSeenTime.Before(&known) {
				firstSeen[at] = open.FirstSeenTime
			}
		} else if last, isClosed := s.findItem(history.ClosedEntries(f.Spec.History)); last.IsFixed() {
			fixed = append(fixed, FixedOccurrence{
				at.namespace, at.workload, at.container, f.Name, last.Severity, last.FirstSeenTime, last.ClosedTime,
			})
		} else if _, isSearched := SearchedReportTypes().ByProvider(f.Spec.Source.Provider); isSearched && !isClosed {
			unlisted = append(unlisted, *f)
		}
	}
	affected := sets.New[location]()
	for i, o := range occurrences {
		at := location{o.Namespace, o.Workload, o.Container}
		occurrences[i].FirstSeenTime = firstSeen[at]
		affected.Insert(at)
	}
	fixed = slices.DeleteFunc(fixed, func(o FixedOccurrence) bool { return affected.Has(location{o.Namespace, o.Workload, o.Container}) })
	slices.SortFunc(fixed, func(a, b FixedOccurrence) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Finding, b.Finding))
	})
	return fixed, DescribeHistoryGaps(unlisted...)
}

// findItem returns the item with the searched ID. If the ID was closed several times, it returns the latest.
func (s *Search) findItem(items []history.Item) (history.Item, bool) {
	items = slices.DeleteFunc(items, func(item history.Item) bool { return !s.matches(item.ID) })
	if len(items) == 0 {
		return history.Item{}, false
	}
	return slices.MaxFunc(items, func(a, b history.Item) int { return a.ClosedTime.Compare(b.ClosedTime.Time) }), true
}
