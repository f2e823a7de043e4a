// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// maxRelatives limits the requests for one new Finding.
const maxRelatives = 5

// relatives returns the Findings from which a new or recreated workload inherits, closest first.
func (s *step) relatives() []*candorv1alpha1.Finding {
	isNewWorkload := s.current == nil || s.observed() == candorv1alpha1.OutcomeWorkloadGone
	if !isNewWorkload || !s.hasSelectedEntries() || s.Report.Artifact.Repository == "" || s.hasReadRelatives {
		return s.related
	}
	related, err := s.Lookup.Relatives(s.pickRelatives)
	s.related, s.hasReadRelatives = related, true
	s.lookedUp(err)
	return related
}

// pickRelatives chooses among the Findings for the same image repository that are open or have recently ended. Those with the same image
// come first, then the open ones with the oldest IDs, then those that ended last. Findings with the same entries count once.
func (s *step) pickRelatives(all []*candorv1alpha1.Finding) []*candorv1alpha1.Finding {
	var related []*candorv1alpha1.Finding
	for _, f := range all {
		if s.isRelative(f) {
			related = append(related, f)
		}
	}
	distance := func(f *candorv1alpha1.Finding) int {
		n := 0
		if digestOf(&f.Spec) != s.Report.Artifact.Digest {
			n += 2
		}
		if f.Spec.History.Digest == "" {
			n++
		}
		return n
	}
	slices.SortFunc(related, func(a, b *candorv1alpha1.Finding) int {
		return cmp.Or(cmp.Compare(distance(a), distance(b)), firstDeadlineStart(a).Compare(firstDeadlineStart(b)),
			b.Spec.History.ChangeTime.Compare(a.Spec.History.ChangeTime.Time), cmp.Compare(a.Name, b.Name))
	})
	var picked []*candorv1alpha1.Finding
	for _, f := range related {
		isAlike := func(other *candorv1alpha1.Finding) bool {
			return other.Spec.Evidence.Digest == f.Spec.Evidence.Digest && other.Spec.History.Digest == f.Spec.History.Digest
		}
		if len(picked) < maxRelatives && !slices.ContainsFunc(picked, isAlike) {
			picked = append(picked, f)
		}
	}
	return picked
}

// firstDeadlineStart returns the earliest start of a deadline among f's most severe open IDs, or the zero time.
func firstDeadlineStart(f *candorv1alpha1.Finding) time.Time {
	for _, summary := range f.Spec.History.BySeverity {
		if summary.Open > 0 {
			return summary.DeadlineStartTime.Time
		}
	}
	return time.Time{}
}

func (s *step) isRelative(f *candorv1alpha1.Finding) bool {
	h, image := f.Spec.History, s.Report.Artifact
	switch {
	case h == nil || f.Spec.Evidence == nil || f.Spec.Source.Provider != s.ID.Provider:
		return false
	case findings.IdentityOf(f) == s.ID:
		return false
	case f.Spec.Evidence.Artifact.Registry != image.Registry || f.Spec.Evidence.Artifact.Repository != image.Repository:
		return false
	case h.Digest == "" && s.Now.Sub(h.ChangeTime.Time) > history.ReturnWindow:
		return false
	case f.Spec.Tracking.InheritedFrom == "" && s.isNews(h.StartTime):
		return false
	default:
		return findings.IsManaged(f) // a copy can have any dates
	}
}

// isNews reports whether a message about something that was recorded at t may still be waiting. Recorded times are rounded down to seconds.
func (s *step) isNews(t metav1.Time) bool { return s.Now.Sub(t.Time) < s.NewsWindow+time.Second }

// inheritedIDs returns the relatives' records of IDs.
func (s *step) inheritedIDs() []history.Item {
	var items []history.Item
	for _, f := range s.relatives() {
		items = append(append(items, history.OpenEntries(f.Spec.History)...), history.ClosedEntries(f.Spec.History)...)
	}
	return slices.DeleteFunc(items, func(item history.Item) bool { return s.isNews(item.FirstSeenTime) })
}
