// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// Vulnerability combines the Records that have one ID.
type Vulnerability struct {
	ID string
	// Rank is the highest severity. FirstSeenTime and DueTime are the earliest times, and FixedTime is the latest.
	Rank                              findings.Rank
	FirstSeenTime, DueTime, FixedTime time.Time
	IsExploited, HasFix               bool
	Workloads                         int

	// lastWorkload is the sequence number of the workload that was counted last.
	lastWorkload int
}

// ListVulnerabilities returns the IDs for which includes returns true, sorted by known exploits, severity and number of workloads. Each
// element of clusters holds the Records of one cluster, sorted by CompareWorkloads.
func ListVulnerabilities(clusters [][]*Record, includes func(id string) bool) []*Vulnerability {
	var all []*Vulnerability
	byID := map[string]*Vulnerability{}
	workload := 0
	for _, records := range clusters {
		for i, r := range records {
			if i == 0 || CompareWorkloads(records[i-1].Finding, r.Finding) != 0 {
				workload++
			}
			for _, id := range r.IDs {
				v := byID[id]
				if v == nil {
					v = &Vulnerability{ID: id, FirstSeenTime: r.FirstSeenTime.Time}
					byID[id], all = v, append(all, v)
				}
				v.add(r, workload)
			}
		}
	}
	all = slices.DeleteFunc(all, func(v *Vulnerability) bool { return !includes(v.ID) })
	slices.SortFunc(all, func(a, b *Vulnerability) int {
		return cmp.Or(
			trueFirst(a.IsExploited, b.IsExploited), cmp.Compare(b.Rank, a.Rank), cmp.Compare(b.Workloads, a.Workloads), cmp.Compare(b.ID, a.ID))
	})
	return all
}

func (v *Vulnerability) add(r *Record, workload int) {
	// NoFix is also false if a tool reports no versions.
	f := r.Finding
	hasVersions := provider.ClassOf(f.Spec.Source.Provider) == findings.ClassVulnerability ||
		f.Spec.Evidence != nil && f.Spec.Evidence.Fixable > 0
	v.Rank, v.IsExploited, v.HasFix = max(v.Rank, r.Rank), v.IsExploited || r.IsExploited, v.HasFix || hasVersions && !r.NoFix
	if r.FirstSeenTime.Time.Before(v.FirstSeenTime) {
		v.FirstSeenTime = r.FirstSeenTime.Time
	}
	if due := r.Deadline.Due; r.Outcome == "" && !due.IsZero() && (v.DueTime.IsZero() || due.Before(v.DueTime)) {
		v.DueTime = due
	}
	if r.IsFixed() && r.ClosedTime.After(v.FixedTime) {
		v.FixedTime = r.ClosedTime.Time
	}
	if v.lastWorkload != workload {
		v.Workloads, v.lastWorkload = v.Workloads+1, workload
	}
}

// CompareWorkloads sorts Findings by namespace and workload.
func CompareWorkloads(a, b *candorv1alpha1.Finding) int {
	return cmp.Or(
		cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Spec.Source.Name, b.Spec.Source.Name),
		cmp.Compare(a.Spec.Source.Kind, b.Spec.Source.Kind),
	)
}
