// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Vulnerability combines the Records that have one ID.
type Vulnerability struct {
	ID string
	// Rank is the highest severity. FirstSeenTime and DueTime are the earliest times, and FixedTime is the latest. DueTime considers only
	// current, unsuppressed IDs.
	Rank                              findings.Rank
	FirstSeenTime, DueTime, FixedTime time.Time
	IsExploited, HasFix               bool
	// LastKnown is the number of those Containers in which the vulnerability is only last known.
	Containers, LastKnown int
	// Fixable is the number of those Containers that have a fix.
	Fixable  int
	Packages []string
	// IsCurrent is true if a container still has the vulnerability. FixedBy holds the sorted images that have fixed it in the others.
	IsCurrent bool
	FixedBy   []string

	// urgency is that of the container in which the ID is most urgent.
	urgency urgency.Entry
	// ListVulnerabilities numbers the containers from 1. last is the number of the last one that was counted, and lastFixable that of the last
	// one with a fix. They keep a container with Findings from several providers from counting twice.
	last, lastFixable int
}

// ListVulnerabilities returns the IDs of the details, most urgent first, then those in the most containers. It filters nothing, so the
// caller decides whether closed and suppressed IDs count. The details of a container must be adjacent.
func ListVulnerabilities(details []*Detail, now time.Time) ([]*Vulnerability, Tally) {
	var all []*Vulnerability
	byID, containers := map[string]*Vulnerability{}, 0
	for i, d := range details {
		if i == 0 || !d.IsInSameContainer(details[i-1].Record) {
			containers++
		}
		v := byID[d.ID]
		if v == nil {
			v = &Vulnerability{ID: d.ID, FirstSeenTime: d.FirstSeenTime.Time}
			byID[d.ID], all = v, append(all, v)
		}
		v.add(d, containers)
		v.urgency = urgency.Most(v.urgency, d.urgencyAt(now))
	}
	slices.SortFunc(all, func(a, b *Vulnerability) int {
		return cmp.Or(a.urgency.Compare(b.urgency), cmp.Compare(b.Containers, a.Containers), cmp.Compare(b.ID, a.ID))
	})
	tally := Tally{Vulnerabilities: len(all), Containers: containers}
	for _, v := range all {
		tally.Occurrences += v.Containers
	}
	return all, tally
}

func (v *Vulnerability) add(d *Detail, container int) {
	v.Rank, v.IsExploited, v.HasFix = max(v.Rank, d.Rank), v.IsExploited || d.IsExploited, v.HasFix || d.HasFix()
	if d.FirstSeenTime.Time.Before(v.FirstSeenTime) {
		v.FirstSeenTime = d.FirstSeenTime.Time
	}
	due := d.Deadline.Due
	isEarliest := v.DueTime.IsZero() || due.Before(v.DueTime)
	if d.IsCurrent() && !due.IsZero() && isEarliest {
		v.DueTime = due
	}
	if d.IsFixed() && d.ClosedTime.After(v.FixedTime) {
		v.FixedTime = d.ClosedTime.Time
	}
	if d.IsFixed() {
		v.FixedBy = AddName(v.FixedBy, d.FixedBy)
	}
	v.IsCurrent = v.IsCurrent || d.IsCurrent()
	for i := range d.Entries {
		v.Packages = AddName(v.Packages, d.Entries[i].Package)
	}
	if d.HasFix() && v.lastFixable != container {
		v.Fixable++
		v.lastFixable = container
	}
	if v.last != container {
		v.Containers, v.last = v.Containers+1, container
		if d.IsLastKnown {
			v.LastKnown++
		}
	}
}

// IsOverdue reports whether the vulnerability has missed its deadline in a container.
func (v *Vulnerability) IsOverdue(now time.Time) bool {
	return !v.DueTime.IsZero() && v.DueTime.Before(now)
}

// CompareContainers sorts Findings by namespace, workload and container.
func CompareContainers(a, b *candorv1alpha1.Finding) int {
	x, y := &a.Spec.Source, &b.Spec.Source
	return cmp.Or(
		cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(x.Name, y.Name), cmp.Compare(x.Kind, y.Kind), cmp.Compare(x.Container, y.Container))
}
