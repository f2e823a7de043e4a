// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// newScan converts a verdict to the input for the history. next's evidence must already have its new value.
func (s *step) newScan(next *candorv1alpha1.FindingSpec, v verdict, unsuppressed []findings.Entry, isWhollySuppressed bool) history.Scan {
	scan := history.Scan{
		Entries: v.entries.Entries, Unsuppressed: unsuppressed, HasVersions: s.Type.CanContainCVEs(), IsSuppressed: isWhollySuppressed,
		IsPresent: v.outcome == candorv1alpha1.OutcomeStillPresent && v.action != mark, Renamed: next.Tracking.RenamedIDs,
		DeployedTime: s.deployedTime, Retention: s.HistoryRetention, WasRemoved: history.EndedUnconfirmed(s.spec),
	}
	if s.IsGoverned {
		scan.Filter = s.Filter
	}
	if next.Evidence != nil {
		scan.Exploited, scan.HasSuppressedEntries = next.Evidence.Exploited, next.Evidence.Suppressed > 0
	}
	if s.spec.Evidence != nil {
		scan.PreviousExploited = s.spec.Evidence.Exploited
		scan.PreviousSuppressedExploited = s.spec.Evidence.SuppressedExploited
	}
	if v.closeAs != nil {
		scan.Fixed = slices.Concat(v.fixed, s.findPassedRules(), s.findFixesWithoutPolicy(v))
		scan.FixedBy = s.nameFixingImage()
		scan.Close = func(item history.Item) history.Item {
			item.Outcome = v.closeAs(item.ID)
			// During a gap, the affected image may still run, so nothing was removed.
			item.Unconfirmed = item.Outcome == candorv1alpha1.OutcomeStale && s.gap == nil && s.isRemovalUnconfirmed(item.ID)
			return s.withFinalFacts(item)
		}
	}
	return scan
}

// withFinalFacts adds the facts to an ID that is being closed which later policies and catalogs must not change.
func (s *step) withFinalFacts(item history.Item) history.Item {
	stored := s.stored()
	item.DueTime = metav1.NewTime(deadline.PeriodForItem(s.Policies, stored, item).Due)
	if exploit := s.Exploits.Annotated([]findings.Entry{{ID: item.ID}}, stored.Spec.Evidence)[0].Exploit; exploit != nil {
		item.Exploited, item.ExploitedDate = true, exploit.DateAdded
	}
	return item
}

// setHistory applies scan to the history at a time, and sets spec.history and spec.selection in next.
func (s *step) setHistory(next *candorv1alpha1.Finding, scan history.Scan, at time.Time) history.Changes {
	isSameOutcome := s.current != nil && s.observed() == next.Spec.Observed
	hasNothingToRecord := isSameOutcome && s.spec.History == nil && len(scan.Entries) == 0 && !scan.IsPresent
	if next.Spec.Evidence == nil || hasNothingToRecord {
		return history.Changes{}
	}
	isRecorded := scan.IsRecorded(s.spec.History, s.Now)
	next.Spec.History, next.Spec.Selection = s.spec.History, s.spec.Selection
	if len(scan.Entries) > 0 || !isRecorded || !isSameOutcome {
		next.Spec.Selection = scan.Filter.NextSelection(s.spec.Selection, s.Now)
	}
	if isRecorded {
		return history.Changes{}
	}

	var previous *candorv1alpha1.History
	scan.PreviousFilter, scan.Inherited = &scan.Filter, s.inheritedIDs()
	switch stored := s.stored(); {
	case stored == nil:
	case stored.Spec.History == nil:
		previous = s.MigrateHistory(stored, scan, s.Policies, s.Now)
	default:
		previous = stored.Spec.History
		scan.PreviousFilter, scan.EarlierFilter = policy.ParseSelection(stored.Spec.Selection), policy.EarlierSelection(stored.Spec.Selection, s.Now)
		scan.IsUnchanged = s.keepsAllPackages
		scan.Renamed = append(s.findRewrittenRules(previous), scan.Renamed...)
		scan.Inherited = append(scan.Inherited, s.listOverlappingRules(previous)...)
	}
	result := history.Update(previous, scan, at)
	if result.History != previous || s.spec.History == nil {
		next.Spec.History = result.History
	}
	if result.History != previous && s.Type.IsCombined {
		storedErrors := slices.DeleteFunc(s.listedEntries(), func(e findings.Entry) bool { return !s.isStoredError(e) })
		trackUnfixedRules(&next.Spec, s.proofOf, history.Keys(storedErrors))
	}
	if previous == nil && len(scan.Inherited) > 0 && len(result.Opened) == 0 {
		next.Spec.Tracking.InheritedFrom = s.relatives()[0].Name
	}
	return result.Changes
}
