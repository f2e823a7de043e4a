// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// Overview is the content of a summary or a digest for chat. It counts IDs and their occurrences, as the pages do.
type Overview struct {
	Vulnerabilities, Checks Progress
	// Others is the number of open Findings about anything else.
	Others int
	// Secrets is the number of those that are about exposed secrets.
	Secrets int
	// ShortLived is the number of Pods, Jobs and new workloads that were deleted since the previous digest.
	ShortLived int
	// HasExploitData is false if a count of zero exploited vulnerabilities would prove nothing.
	HasExploitData bool
	ExploitOutages exploits.Outages
	// Exploited names the exploited vulnerabilities.
	Exploited NewsLine
	Omitted   Omissions
	Scans     Scans
	// PullRequests is the number of pull requests that are ready to merge.
	PullRequests int
	// Undeployed is the number of merged fixes that are not deployed without a person.
	Undeployed int
	// Warnings holds the pull requests of other tools that should not be merged, and that no step names.
	Warnings []nextstep.OtherPullRequest
}

// AddExploited adds an occurrence of an exploited vulnerability, and keeps the line sorted.
func (o *Overview) AddExploited(id NewsID, w *Workload) {
	e := &o.Exploited
	if i := slices.IndexFunc(e.IDs, func(known NewsID) bool { return known.Key == id.Key }); i >= 0 {
		e.IDs[i].Merge(id)
	} else {
		e.IDs = append(e.IDs, id)
	}
	slices.SortFunc(e.IDs, CompareIDs)
	if i, isListed := slices.BinarySearchFunc(e.Workloads, w, CompareWorkloads); !isListed {
		e.Workloads = slices.Insert(e.Workloads, i, w)
	}
}

// Omissions describes the exploited vulnerabilities that an Overview does not count.
type Omissions struct {
	// Unfixed is true if those without a fix are not selected, and Below is the lowest selected severity.
	Unfixed bool
	Below   findings.Rank

	suppressed, stale Tally
}

// AddExploits adds the exploited vulnerabilities that f hides. f must have evidence.
func (o *Omissions) AddExploits(f *candorv1alpha1.Finding) {
	switch outcome := f.Status.VerificationOutcome; {
	case outcome == candorv1alpha1.OutcomeStale:
		for _, v := range f.Spec.Evidence.Exploited {
			o.stale.Add([]string{v.ID}, 1)
		}
	case verify.IsOpen(outcome):
		for _, v := range f.Spec.Evidence.SuppressedExploited {
			o.suppressed.Add([]string{v.ID}, 1)
		}
	}
}

// Progress counts the IDs of one class.
type Progress struct {
	Open, Critical, Fixable, Exploited, Overdue Tally
	// These cover the time since the previous digest. A dropped ID has left the reports without a fix.
	New, Unsuppressed, Fixed, Dropped Tally
	// Findings is the number of Findings with open IDs.
	Findings int
}

// Tally counts distinct IDs, and their occurrences in Findings.
type Tally struct {
	ids         sets.Set[string]
	occurrences int
}

// Add counts IDs that occur in each of some Findings.
func (t *Tally) Add(ids []string, findings int) {
	if t.ids == nil {
		t.ids = sets.New[string]()
	}
	t.ids.Insert(ids...)
	t.occurrences += len(ids) * findings
}

// Scans describes how much the vulnerability scanner covers.
type Scans struct {
	// Containers is the number of running containers, of which Scanned have a current report. Suppressions accept that Accepted have none.
	Containers, Scanned, Accepted int
	// Cause is the most common reason why the others have none.
	Cause coverage.Cause
	// IsUnknown is true if the containers could not be listed.
	IsUnknown bool
	// StoppedTime is the time of the latest scan if all reports are outdated, and zero otherwise.
	StoppedTime time.Time
}

// Todo is something that the reader of a summary or a digest can do.
type Todo struct {
	// Task and Workload are nil for a further pull request in a digest. Workload is that of the Task's Finding.
	Task     *nextstep.Task
	Workload *Workload
	// Update is nil if no ImageUpdate has a part in the step.
	Update *nextstep.Step
	// IDs holds the most urgent IDs that the step removes.
	IDs []NewsID
	// Note is the summary of a Finding without IDs, or a remark about a rebuild. It can contain third-party text.
	Note string
}

// hasWaitingFix reports whether Candor has found a step that a person can take.
func (t Todo) hasWaitingFix() bool {
	if t.Update == nil {
		return false
	}

	switch candorv1alpha1.AdviceAction(t.Update.Reason) {
	case candorv1alpha1.AdviceRebuild, candorv1alpha1.AdviceAwaitFix: // these only restate the open vulnerabilities
		return false
	default:
		return t.Update.State == nextstep.NeedsPerson || t.Update.State == nextstep.Blocked
	}
}

// NamedExploits returns the exploited IDs that a summary names. It only counts the others.
func (o *Overview) NamedExploits() []NewsID {
	return o.Exploited.IDs[:min(len(o.Exploited.IDs), maxNewsIDs)]
}

func (o *Overview) isEmpty() bool {
	return o.Vulnerabilities.isEmpty() && o.Checks.isEmpty() && o.PullRequests == 0 && !o.hasGaps()
}

func (o *Overview) hasGaps() bool {
	return o.Scans.Cause != "" || !o.Scans.StoppedTime.IsZero() || o.ExploitOutages.KEV != nil
}

// IsQuietDay reports whether a digest for chat or email would only repeat the open problems. Its Digest and Overview must be set.
func (m Message) IsQuietDay() bool {
	o := m.Overview
	hasChanges := len(m.News) > 0 || len(m.Events) > 0 || m.Digest.hasChanges()
	hasProgress := o.Vulnerabilities.hasChanges() || o.Checks.hasChanges()
	hasFix := o.PullRequests > 0 || o.Undeployed > 0 || slices.ContainsFunc(m.Steps, Todo.hasWaitingFix)
	awaitsPerson := hasFix || len(o.Warnings) > 0 || m.Digest.Overdue > 0
	mayMissNews := o.hasGaps() || o.Scans.IsUnknown || o.ExploitOutages.EPSS != nil || m.Digest.Stale > 0

	return !hasChanges && !hasProgress && !awaitsPerson && !mayMissNews
}

func (p Progress) isEmpty() bool { return p.Open.occurrences == 0 && !p.hasChanges() }

func (p Progress) hasChanges() bool {
	return p.New.occurrences+p.Unsuppressed.occurrences+p.Fixed.occurrences+p.Dropped.occurrences > 0
}
