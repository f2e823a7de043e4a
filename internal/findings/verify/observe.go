// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// RolloutTime is how long an ordinary rollout can take. It is the default of a Deployment's progressDeadlineSeconds.
const RolloutTime = 10 * time.Minute

// Snapshot holds the inputs that Observe needs to determine whether a problem is present.
type Snapshot struct {
	// Selected is true if a SignalPolicy selects the provider. Filter combines the filters of all such SignalPolicies.
	Selected bool
	Filter   policy.Filter
	// View is what the reports show.
	reader.View
	// ReportsPassedChecks is true if each check that passes has a report. Entries without a severity then cast no doubt on other checks.
	ReportsPassedChecks bool
	// Finding is the spec of the existing Finding, or nil if there is none.
	Finding *candorv1alpha1.FindingSpec
	// TopEntries holds the entries in the existing Finding. Observe uses them only if NeedsTopEntries returns true.
	TopEntries []findings.Entry
	// OpenIDs holds the open IDs in the Finding's history, which include those that TopEntries omits. It is needed along with TopEntries.
	OpenIDs []history.Item
	// RunningPods is the result of AddRunningPods. Observe uses it only if NeedsPods returns true.
	RunningPods map[string]string
	// WorkloadGone is true if the workload was deleted.
	WorkloadGone bool
	// UnprovenFor is how long every Decision for the Finding has been unproven. The Finding becomes stale when UnprovenFor reaches Grace.
	UnprovenFor, Grace time.Duration
	Now                time.Time
}

// Decision is the result of Observe.
type Decision struct {
	// Observed and Reason are the new values of spec.observed and spec.observedReason. If Observed is empty, the spec must not change.
	Observed candorv1alpha1.Outcome
	Reason   string
	// Evidence holds all entries of a problem that is present. If IsIncomplete is true, it holds only the known ones.
	Evidence     findings.Evidence
	IsIncomplete bool
	// KeepsContent is true if the existing Finding's entries stay as they are, even though the problem is present.
	KeepsContent bool
	// IsUnproven is true if the reports neither confirm nor resolve some of the Finding's entries.
	IsUnproven bool
	// DropsUnproven is true if Evidence lacks entries that the reports have not proven to be gone, because the grace period has ended.
	DropsUnproven bool
	// RecheckAfter is the time until a postponed change is due, or zero.
	RecheckAfter time.Duration
}

// Observe determines whether a problem is present. An entry is removed from a Finding only if the reports prove that it is gone.
func Observe(s Snapshot) Decision {
	switch {
	case !s.Selected && (s.Finding == nil || s.Finding.Observed == candorv1alpha1.OutcomeReplaced):
		return Decision{}
	case !s.Selected:
		return Decision{Observed: candorv1alpha1.OutcomeOutOfPolicy}
	case s.IsResolved() && !s.hasSelectedEntries():
		return s.observeResolved()
	case s.isDeleted() && !s.hasSelectedEntries():
		return s.observeDeleted()
	case s.IsMissingReport():
		return s.observeMissingReport()
	case !s.hasConclusiveReport():
		return Decision{}
	}
	selected := s.Filter.Select(s.Report.Entries)
	switch {
	case len(selected.Entries) > 0 && (!s.isUnresolved() || s.isConfirmedBy(selected)):
		return Decision{Observed: candorv1alpha1.OutcomeStillPresent, Evidence: selected}
	case !s.isUnresolved():
		return Decision{}
	}
	gap := cmp.Or(s.Gap, s.findUnprovenEntry(), s.findCheckWithoutVerdict())
	switch {
	case gap != nil && (gap.IsStillRunning || s.UnprovenFor < s.Grace || gap.IsUnscanned && len(selected.Entries) > 0):
		return s.observeWithGap(selected, gap)
	case len(selected.Entries) > 0:
		d := s.observeChange(selected)
		d.DropsUnproven = gap != nil
		return d
	case gap != nil:
		return Decision{Observed: candorv1alpha1.OutcomeStale, Reason: gap.Message, IsUnproven: true}
	default:
		return Decision{Observed: s.resolvedOrExcluded()}
	}
}

func (s Snapshot) observeMissingReport() Decision {
	switch {
	case s.WorkloadGone:
		return Decision{Observed: candorv1alpha1.OutcomeWorkloadGone}
	case s.IsContainerRemoved && s.Gap != nil:
		return Decision{Observed: s.Finding.Observed, Reason: s.Gap.Message, KeepsContent: true, IsUnproven: true}
	case s.IsContainerRemoved || s.mayLackContainer() && len(s.RunningPods) == 0:
		source := s.Finding.Source
		return Decision{
			Observed: candorv1alpha1.OutcomeWorkloadGone, Reason: fmt.Sprintf("Container %s was removed from %s %s.", source.Container, source.Kind, source.Name),
		}
	case s.UnprovenFor >= s.Grace && s.Finding.Observed != candorv1alpha1.OutcomeStale:
		return Decision{Observed: candorv1alpha1.OutcomeStale, IsUnproven: true}
	default:
		return Decision{IsUnproven: true}
	}
}

// mayLackContainer reports whether the pods of a custom resource have had reports only about other containers for the grace period. Without
// a pod template, a pod that is being replaced looks the same as a removed container.
func (s Snapshot) mayLackContainer() bool {
	return s.Report == nil && s.HasPodRevisions && s.Finding.Evidence != nil && s.Finding.Source.Container != "" && s.UnprovenFor >= s.Grace
}

// observeWithGap adds the selected entries to the Finding's entries, and removes none.
func (s Snapshot) observeWithGap(selected findings.Evidence, gap *reader.Gap) Decision {
	isStale := s.Finding.Observed == candorv1alpha1.OutcomeStale
	if len(selected.Entries) == 0 && s.Finding.Observed != candorv1alpha1.OutcomeStillPresent && (!isStale || !gap.IsStillRunning) {
		return Decision{IsUnproven: true}
	}
	merged := s.Filter.Select(findings.MergeEntries(s.Report.Entries, s.TopEntries))
	if len(merged.Entries) == 0 {
		return Decision{Observed: candorv1alpha1.OutcomeOutOfPolicy}
	}
	d := Decision{Observed: candorv1alpha1.OutcomeStillPresent, Evidence: merged, IsIncomplete: s.isTruncated(), KeepsContent: true}
	switch isNarrowed := len(s.Filter.Select(s.TopEntries).Entries) < len(s.TopEntries); {
	case isNarrowed || s.addsEntries(selected) && !s.isTruncated():
		d = s.observeChange(merged)
	case s.addsEntries(selected):
		d = s.observeChange(merged.WithMinimumCounts(s.Finding.Evidence.BySeverity))
	}
	// An ordinary rollout closes the gap within minutes. Explaining the gap at once would cost two writes.
	if len(selected.Entries) == 0 || s.UnprovenFor >= RolloutTime || s.Finding.ObservedReason != "" {
		d.Reason = gap.Message
		if s.isTruncated() {
			d.Reason += " Until then, the counts can be too low."
		}
	}
	d.IsUnproven = true
	return d
}

// addsEntries reports whether selected has an entry that is new or more severe. If the Finding lists only some of its entries, an entry
// that sorts after the listed ones is assumed to be known.
func (s Snapshot) addsEntries(selected findings.Evidence) bool {
	if len(s.TopEntries) == 0 || len(selected.Entries) > int(s.Finding.Evidence.Total) || s.addsExploits(selected) {
		return true
	}
	stored, last := findings.MaxRanks(s.TopEntries), s.TopEntries[len(s.TopEntries)-1]
	return slices.ContainsFunc(selected.Entries, func(e findings.Entry) bool {
		rank, isStored := stored[e.Key()]
		isUnlisted := s.isTruncated() && cmp.Or(cmp.Compare(last.Rank, e.Rank), cmp.Compare(e.ID, last.ID)) >= 0
		return isStored && e.Rank > rank || !isStored && !isUnlisted
	})
}

// addsExploits reports whether evidence has a known exploit that is more recent than those in the Finding.
func (s Snapshot) addsExploits(evidence findings.Evidence) bool {
	latest := ""
	if stored := s.Finding.Evidence; stored != nil && len(stored.Exploited) > 0 {
		latest = stored.Exploited[0].DateAdded
	}
	return slices.ContainsFunc(evidence.Entries, func(e findings.Entry) bool { return e.Exploit != nil && e.Exploit.DateAdded > latest })
}

// observeChange replaces the Finding's entries. A rollout that both fixes and adds entries would change the Finding twice, and each change
// costs an LLM request and ends Suppressions. The first change therefore waits for up to RolloutTime, unless it is urgent.
func (s Snapshot) observeChange(evidence findings.Evidence) Decision {
	change := Decision{Observed: candorv1alpha1.OutcomeStillPresent, Evidence: evidence}
	if s.Latest == nil || s.Finding.Observed != candorv1alpha1.OutcomeStillPresent {
		return change
	}
	// Further scans, and a scanner whose clock is ahead, must not extend the wait.
	remaining := RolloutTime - max(s.Now.Sub(s.Latest.Updated), s.UnprovenFor)
	isUrgent := evidence.MaxRank > findings.RankOf(string(s.Finding.Severity)) || s.addsExploits(evidence)
	if remaining <= 0 || isUrgent || s.Filter.Select(s.Latest.Entries).Digest() == evidence.Digest() {
		return change
	}
	return Decision{Observed: candorv1alpha1.OutcomeStillPresent, KeepsContent: true, IsUnproven: true, RecheckAfter: remaining}
}

// findUnprovenEntry returns a Gap if one of the Finding's entries is an event that the reports no longer list, or a rule that could not be
// evaluated.
func (s Snapshot) findUnprovenEntry() *reader.Gap {
	if len(s.TopEntries) == 0 {
		return nil
	}
	reported, failedPolicies := findings.MaxRanks(s.Report.Entries), map[string]bool{}
	for _, e := range s.Report.Entries {
		failedPolicies[policyOf(e)] = failedPolicies[policyOf(e)] || e.IsError
	}
	for _, e := range s.TopEntries {
		rank, isReported := reported[e.Key()]
		if e.IsEvent && !isReported {
			return &reader.Gap{Message: fmt.Sprintf("The event %s is no longer reported. Events are never resolved.", e.ID)}
		}
		if rank < e.Rank && failedPolicies[policyOf(e)] {
			return &reader.Gap{Message: fmt.Sprintf("The policy %s could not be evaluated. Check the report's message.", policyOf(e))}
		}
	}
	return nil
}

// findCheckWithoutVerdict returns a Gap if one of the Finding's checks has neither passed nor failed in the latest scan.
func (s Snapshot) findCheckWithoutVerdict() *reader.Gap {
	if !s.ReportsPassedChecks {
		return nil
	}
	decided := sets.New[string]()
	add := func(e findings.Entry) { decided.Insert(history.Key(e.ID), history.Key(findings.TruncateEntry(e).ID)) }
	for _, id := range s.Report.Passed {
		add(findings.Entry{ID: id})
	}
	for _, e := range s.Report.Entries {
		if !e.IsError || s.Filter.Matches(e) {
			add(e)
		}
	}
	ids := sets.New[string]()
	for _, e := range s.TopEntries {
		ids.Insert(e.ID)
	}
	for _, item := range s.OpenIDs {
		ids.Insert(item.ID)
	}
	for _, id := range sets.List(ids) {
		if !decided.Has(history.Key(id)) {
			return &reader.Gap{Message: fmt.Sprintf("The check %s has neither passed nor failed. Check the scan's results.", id)}
		}
	}
	return nil
}

// policyOf returns the policy in an ID of the form POLICY/RULE. An evaluation error does not always name the rule.
func policyOf(e findings.Entry) string {
	name, _, _ := strings.Cut(e.ID, "/")
	return name
}

// resolvedOrExcluded returns OutOfPolicy if the report still contains an entry from the existing Finding, with any severity, and Resolved
// otherwise. Neither a policy change nor a new rating fixes a problem.
func (s Snapshot) resolvedOrExcluded() candorv1alpha1.Outcome {
	reported := findings.MaxRanks(s.Report.Entries)
	isReported := slices.ContainsFunc(s.TopEntries, func(e findings.Entry) bool {
		_, isReported := reported[e.Key()]
		return isReported
	})
	// If the image is unchanged, any remaining entry could be one that the Finding does not list.
	mayBeReported := s.isTruncated() && len(reported) > 0 && s.Report.Artifact.Digest != "" && s.Report.Artifact.Digest == s.Finding.Evidence.Artifact.Digest
	if isReported || mayBeReported {
		return candorv1alpha1.OutcomeOutOfPolicy
	}
	return candorv1alpha1.OutcomeResolved
}

// IsMissingReport reports whether an unresolved Finding lacks a usable report. The grace period applies to such Findings.
func (s Snapshot) IsMissingReport() bool {
	return s.Selected && s.isUnresolved() && !s.hasConclusiveReport()
}

// NeedsPods reports whether the caller must set RunningPods and pass the pods to CheckPods, because the reports may describe other images
// than those that are running. needsProof is the argument for CheckPods.
func (s Snapshot) NeedsPods() (needsPods, needsProof bool) {
	switch {
	case !s.Selected:
		return false, false
	case s.IsResolved() && !s.hasSelectedEntries():
		return s.resolvedNeedsPods(), true
	case s.isDeleted() && !s.hasSelectedEntries():
		return s.canHaveOldPods(), true
	case !s.isUnresolved() || s.Gap != nil || s.Finding.Evidence == nil:
		return false, false
	case s.Report == nil:
		return s.IsContainerRemoved || s.mayLackContainer(), true
	}
	scanned, previous := s.Report.Artifact, s.Finding.Evidence.Artifact
	if !s.HasImages() && !s.HasPodRevisions {
		return false, false
	}
	selected := s.Filter.Select(s.Report.Entries)
	isNewImage := scanned.Digest != previous.Digest || scanned.Tag != previous.Tag
	if len(selected.Entries) == 0 {
		return s.Finding.Observed != candorv1alpha1.OutcomeOutOfPolicy || isNewImage || s.HasPodRevisions, true
	}
	isMovedTag := isNewImage && scanned.Tag == previous.Tag
	mayRunOthers := isNewImage || s.HasPodRevisions || len(s.Finding.EarlierDigests) > 0
	return isMovedTag || mayRunOthers && (!selected.Matches(s.Finding.Evidence) || s.hasMoreIDsThan(selected)), false
}

// NeedsTopEntries reports whether the result of Observe depends on TopEntries.
func (s Snapshot) NeedsTopEntries() bool {
	if !s.Selected || !s.isUnresolved() || !s.hasConclusiveReport() || s.Finding.Evidence == nil {
		return false
	}
	canLoseEntries := s.Gap != nil || s.Finding.Evidence.Events > 0 || !slices.ContainsFunc(s.Report.Entries, s.Filter.Matches) ||
		s.ReportsPassedChecks || slices.ContainsFunc(s.Report.Entries, func(e findings.Entry) bool { return e.IsError })
	return canLoseEntries && !s.isConfirmedBy(s.Filter.Select(s.Report.Entries))
}

// isConfirmedBy reports whether selected has the Finding's entries, and no ID in the Finding is waiting for proof.
func (s Snapshot) isConfirmedBy(selected findings.Evidence) bool {
	return selected.Matches(s.Finding.Evidence) && (s.Gap == nil && !s.ReportsPassedChecks || !s.hasMoreIDsThan(selected))
}

// hasMoreIDsThan reports whether the history has more open IDs than selected. During a gap, the history gains the IDs that sort after the
// top entries, but the evidence does not.
func (s Snapshot) hasMoreIDsThan(selected findings.Evidence) bool {
	if s.Finding.History == nil {
		return false
	}
	ids := sets.New[string]()
	for _, e := range selected.Entries {
		ids.Insert(e.ID)
	}
	return int(s.Finding.History.Total) > ids.Len()
}

func (s Snapshot) hasConclusiveReport() bool {
	return s.Report != nil && (s.ReportsPassedChecks || !s.Filter.IsInconclusive(s.Report.Entries))
}

func (s Snapshot) isUnresolved() bool {
	return s.Finding != nil && !s.IsResolved() && !s.isDeleted() && s.Finding.Observed != candorv1alpha1.OutcomeReplaced
}

func (s Snapshot) isTruncated() bool {
	return s.Finding.Evidence != nil && int(s.Finding.Evidence.Total) > len(s.TopEntries)
}
