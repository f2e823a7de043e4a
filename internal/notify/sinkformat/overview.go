// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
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
	// OmitsIDs is true if the Findings could not be read in time, so that Vulnerabilities, Checks and Exploited are empty.
	OmitsIDs bool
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
	// StuckPullRequests is the number of open pull requests that need more than a merge, for example because a check has failed.
	StuckPullRequests int
	// AutomaticPullRequests is the number of open pull requests that Candor merges without a person.
	AutomaticPullRequests int
	// Merges holds Candor's own merges since the previous digest.
	Merges []nextstep.Merge
	// Failed is the number of updates with which a workload has an alarm.
	Failed int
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
			o.stale.Add([]string{v.ID}, Places{})
		}
	case verify.IsOpen(outcome):
		for _, v := range f.Spec.Evidence.SuppressedExploited {
			o.suppressed.Add([]string{v.ID}, Places{})
		}
	}
}

// Progress counts the IDs of one class.
type Progress struct {
	Open, Critical, Fixable, Exploited, Overdue Tally
	// These cover the time since the previous digest. A dropped ID has left the reports without a fix.
	New, Unsuppressed, Fixed, Dropped Tally
	// Places is the number of containers or resources with open IDs.
	Places int
}

// Places describes the containers or resources of some Findings.
type Places struct {
	// Single is the number of those that only one scanner reports on.
	Single int
	// Shared lists the others, without their providers.
	Shared []findings.Identity
}

// PlaceOf returns the identity of a Finding without its provider.
func PlaceOf(f *candorv1alpha1.Finding) findings.Identity {
	place := findings.IdentityOf(f)
	place.Provider = ""
	return place
}

// Tally counts distinct IDs, and their occurrences.
type Tally struct {
	ids sets.Set[string]
	// single is the number of occurrences in Places.Single, and shared holds the lists of IDs in each of the other places.
	single int
	shared map[findings.Identity][][]string
}

// Add counts IDs that occur in each of some places. It keeps ids.
func (t *Tally) Add(ids []string, places Places) {
	if t.ids == nil {
		t.ids = sets.New[string]()
		t.shared = map[findings.Identity][][]string{}
	}
	t.ids.Insert(ids...)
	t.single += len(ids) * places.Single
	for _, container := range places.Shared {
		t.shared[container] = append(t.shared[container], ids)
	}
}

// countOccurrences counts an ID once in a container, even if two scanners report it.
func (t Tally) countOccurrences() int {
	n := t.single
	for _, lists := range t.shared {
		n += sets.New(slices.Concat(lists...)...).Len()
	}
	return n
}

// Scans describes how much the vulnerability scanner covers.
type Scans struct {
	// Containers is the number of running containers, of which Scanned have a current report. Suppressions accept that Accepted have none.
	Containers, Scanned, Accepted int
	// Lasting is the number of the others that have had none for the grace period. The rest may only be waiting for a rescan.
	Lasting int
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
	// Withdrawal is set instead of the other fields for a proposal that is taken back.
	Withdrawal *Withdrawal
	// Recovery is set instead of the other fields for a request for a review that has ended.
	Recovery *Recovery
	// Alike is the number of further ImageUpdates that need a review of the same version, and that no message names.
	Alike int
}

// IsSame reports whether two steps ask for the same action, so that a message needs only one of them.
func (t Todo) IsSame(other Todo) bool {
	a, b := t.Update, other.Update

	switch {
	case t.Withdrawal != nil && other.Withdrawal != nil:
		return *t.Withdrawal == *other.Withdrawal
	case a == nil || b == nil:
		return false
	case a.PullRequest != "" || b.PullRequest != "":
		return a.PullRequest == b.PullRequest
	case a.RolloutKey() != "" || b.RolloutKey() != "":
		return a.RolloutKey() == b.RolloutKey()
	default:
		return a.Summary == b.Summary && a.Key() == b.Key()
	}
}

// NamedExploits returns the exploited IDs that a summary names. It only counts the others.
func (o *Overview) NamedExploits() []NewsID {
	return o.Exploited.IDs[:min(len(o.Exploited.IDs), maxNewsIDs)]
}

func (o *Overview) isEmpty() bool {
	return o.Vulnerabilities.isEmpty() && o.Checks.isEmpty() && o.PullRequests == 0 && len(o.Merges) == 0 && !o.hasGaps() && !o.OmitsIDs
}

func (o *Overview) hasGaps() bool {
	return o.Scans.Cause != "" || !o.Scans.StoppedTime.IsZero() || o.ExploitOutages.KEV != nil
}

// HasChanges reports whether a Finding or an entry has changed, or Candor has merged, since the previous digest. m's Digest and Overview
// must be set.
func (m Message) HasChanges() bool {
	o := m.Overview
	hasProgress := o.Vulnerabilities.hasChanges() || o.Checks.hasChanges() || len(o.Merges) > 0
	isUnknown := o.OmitsIDs || m.OmitsChanges

	return hasProgress || isUnknown || len(m.News) > 0 || len(m.Events) > 0 || len(m.Digest.Changes) > 0
}

// ListConcerns returns a text for each thing that is overdue, exploited or unscanned, for comparison with another day. It omits the numbers
// of occurrences and of scanned containers, which change with every Job. m's Overview must be set, and its Summary or its Digest.
func (m Message) ListConcerns() []string {
	o := m.Overview
	var concerns []string
	add := func(isConcern bool, values ...any) {
		if isConcern {
			concerns = append(concerns, fmt.Sprint(values...))
		}
	}

	summary := m.Summary
	if m.Digest != nil {
		summary = &m.Digest.Summary
		add(m.Digest.Stale > 0, "stale", m.Digest.Stale)
	}

	overdue := o.Vulnerabilities.Overdue.ids.Union(o.Checks.Overdue.ids)
	add(summary.Overdue > 0, "overdue", sets.List(overdue))
	add(len(o.Vulnerabilities.Exploited.ids) > 0, "exploited", sets.List(o.Vulnerabilities.Exploited.ids))

	add(o.Scans.Lasting > 0, "unscanned", o.Scans.Lasting)
	add(!o.Scans.StoppedTime.IsZero(), "scans stopped")
	add(o.Scans.IsUnknown, "scans unknown")
	add(o.ExploitOutages.KEV != nil, "KEV outage")
	add(o.ExploitOutages.EPSS != nil, "EPSS outage")
	return concerns
}

func (p Progress) isEmpty() bool { return len(p.Open.ids) == 0 && !p.hasChanges() }

func (p Progress) hasChanges() bool {
	return len(p.New.ids)+len(p.Unsuppressed.ids)+len(p.Fixed.ids)+len(p.Dropped.ids) > 0
}
