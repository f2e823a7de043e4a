// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// Input is what the caches know about one identity.
type Input struct {
	ID   findings.Identity
	Type findings.ReportType
	// View is what the reports show. Signal is set instead for the webhook provider.
	reader.View
	Signal *Signal
	// IsGoverned is true if one of the Policies selects the provider. Filter combines the filters of all that do.
	IsGoverned bool
	Filter     policy.Filter
	Policies   []candorv1alpha1.SignalPolicy
	Rules      suppression.Rules
	Exploits   exploits.Data
	// IsMoving is true if MayHaveMoved was true for one of the workload's Pods, and every Result since then had IsMoving set.
	IsMoving bool
	// UnprovenFor is how long every Result for the identity has been unproven. The grace period is over when it reaches Grace.
	UnprovenFor, Grace time.Duration
	// NewsWindow is how long changes are collected for one message. A new Finding inherits no ID that is younger, so that the message
	// names all workloads.
	NewsWindow time.Duration
	Now        time.Time
	Lookup     Lookup
	// HistoryRetention is the result of history.RetentionFor.
	HistoryRetention time.Duration
	// MigrateHistory returns the history of a Finding that an earlier version has stored without one.
	MigrateHistory func(*candorv1alpha1.Finding, history.Scan, []candorv1alpha1.SignalPolicy, time.Time) *candorv1alpha1.History
}

// Lookup reads what only the API server knows. Next calls a method only if the result depends on it. An open Finding that the reports
// confirm needs none.
type Lookup interface {
	// Stored returns the Finding with the entries and IDs that the cache omits. If the identity has no Finding, it returns the one that a
	// new Finding continues, or nil.
	Stored() (*candorv1alpha1.Finding, error)
	// Replaces returns spec.replaces for a new Finding.
	Replaces() ([]candorv1alpha1.WorkloadReference, error)
	// Relatives returns the namespace's Findings that pick chooses, with their IDs. pick receives them all, without the IDs.
	Relatives(pick func([]*candorv1alpha1.Finding) []*candorv1alpha1.Finding) ([]*candorv1alpha1.Finding, error)
	// VisitPods passes the Pods that may belong to the workload to visit, page by page.
	VisitPods(visit func([]corev1.Pod)) error
	// StartedContainers returns the containers that may belong to the workload, as they were at some time within maxAge.
	StartedContainers(maxAge time.Duration) ([]reader.StartedContainer, error)
	// IsInjected reports whether the workload stands for injected containers, and a Pod in any namespace runs one of the digests.
	IsInjected(digests []string) (bool, error)
	// WorkloadState returns whether the workload exists.
	WorkloadState() (reader.WorkloadState, error)
}

// Result is the result of Next.
type Result struct {
	// Finding is the next Finding, which can equal the current one. It is nil if there is nothing to decide. If its history has not
	// changed, it points to the current one's.
	Finding *candorv1alpha1.Finding
	// Changes lists the IDs that were opened and fixed.
	Changes history.Changes
	// IsUnproven is true if the reports neither confirm nor refute some of the Finding's IDs.
	IsUnproven bool
	// IsMoving is true if the container is moving to an image that has no report yet, so that the next call must read the Pods too.
	IsMoving bool
	// NextCheck is the time at which the result can change although the caches do not, or zero.
	NextCheck time.Time
}

// step is the state of one call to Next.
type step struct {
	Input
	current *candorv1alpha1.Finding
	// spec is the spec of current, or empty.
	spec *candorv1alpha1.FindingSpec
	// reported holds the entries of all revisions that count, with exploit data. selected holds those that the policies select.
	reported []findings.Entry
	selected findings.Evidence
	// gap is the View's gap, or the one that the Pods have shown.
	gap *reader.Gap
	// hasUnknownBuild is true if that gap is the result of findUnknownBuild.
	hasUnknownBuild bool
	// podsByDigest maps each image that the container runs to one of its Pods. It is nil until the Pods are checked.
	podsByDigest map[string]string
	// running is nil until the Pods are read. Use runningImages.
	running sets.Set[reader.RunningImage]
	// containers holds the containers of the Pods if hasReadContainers is true. Use startedContainers.
	containers        []reader.StartedContainer
	hasReadContainers bool

	reportedIDs      sets.Set[string]
	results          map[string]checkResult
	reportedPackages sets.Set[string]
	packages         packageIndex
	whole            *candorv1alpha1.Finding
	hasReadWhole     bool
	related          []*candorv1alpha1.Finding
	hasReadRelatives bool
	// hasLookedUp is true if Lookup was called. err is its first error. The cases continue with empty results, and apply discards their
	// verdict.
	hasLookedUp bool
	err         error
}

func newStep(current *candorv1alpha1.Finding, in Input) *step {
	s := &step{Input: in, current: current, spec: &candorv1alpha1.FindingSpec{}, gap: in.Gap}
	if current != nil {
		s.spec = &current.Spec
	}
	if in.Report != nil {
		s.keepStoredIDs()
		s.reported = s.entriesOf(s.Report)
		s.selected = in.Filter.Select(s.reported)
	}
	return s
}

// entriesOf returns a report's entries with exploit data and held scores.
func (s *step) entriesOf(report *findings.Report) []findings.Entry {
	return HoldScores(s.Exploits.Annotated(report.Entries, s.spec.Evidence), s.Filter, s.spec)
}

// lookedUp records a call to the Lookup.
func (s *step) lookedUp(err error) {
	s.hasLookedUp = true
	if s.err == nil {
		s.err = err
	}
}

// stored returns Lookup.Stored, which it calls at most once.
func (s *step) stored() *candorv1alpha1.Finding {
	if !s.hasReadWhole {
		whole, err := s.Lookup.Stored()
		s.whole, s.hasReadWhole = whole, true
		s.lookedUp(err)
	}
	return s.whole
}

func (s *step) observed() candorv1alpha1.Outcome { return s.spec.Observed }

// isTracked reports whether there is a Finding that no other Finding has replaced.
func (s *step) isTracked() bool {
	return s.current != nil && s.observed() != candorv1alpha1.OutcomeReplaced
}

// wasResolved reports whether the Finding is resolved, or has only lost the proof for its resolution or its policy since then.
func (s *step) wasResolved() bool {
	return s.observed() == candorv1alpha1.OutcomeResolved || s.spec.WasResolved
}

// isPending reports whether there is a Finding that has not ended.
func (s *step) isPending() bool {
	return s.isTracked() && !s.wasResolved() && s.observed() != candorv1alpha1.OutcomeWorkloadGone
}

func (s *step) hasOpenIDs() bool {
	if s.spec.History == nil {
		return s.observed() != candorv1alpha1.OutcomeOutOfPolicy
	}
	return s.spec.History.Digest != ""
}

func (s *step) hasSelectedEntries() bool { return len(s.selected.Entries) > 0 }

// hasUsableReport is false for a report whose entries all lack a severity, unless its tool reports passes too.
func (s *step) hasUsableReport() bool {
	if s.Report == nil {
		return false
	}
	return s.reportsPasses() || !s.Filter.IsInconclusive(s.reported)
}

func (s *step) isGraceOver() bool { return s.UnprovenFor >= s.Grace }

// isReported reports whether a revision that counts has the ID, whether or not it is selected.
func (s *step) isReported(id string) bool {
	if s.reportedIDs == nil {
		s.reportedIDs = history.Keys(s.reported)
	}
	return s.reportedIDs.Has(history.Key(id))
}

// isConfirmed reports whether the selected entries are those of the Finding. After a gap, the history can have further IDs.
func (s *step) isConfirmed() bool {
	if !s.hasSelectedEntries() || !s.selected.Matches(s.spec.Evidence) {
		return false
	}
	return s.spec.History == nil || int(s.spec.History.Total) <= s.selected.CountIDs()
}
