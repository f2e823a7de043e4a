// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"unique"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// An addition to the KEV catalog affects all workloads at once, but their Findings are written one by one, which can take minutes. A
// chat message does not wait for them. Instead, dueNews uses this file to complete the workloads of a line that judgeChange has already
// confirmed.

// addAffected extends each NewsExploited change to the workloads whose Findings do not show the exploit yet. It adds only those in
// which the ID is open, and for which the sink has already received the ID.
func (s *survey) addAffected(changes *changeSet) {
	named := map[string]sets.Set[types.UID]{}
	spellings := map[string]string{}
	workloads := map[types.UID]*sinkformat.Workload{} // A line compares workloads as pointers, so each Finding needs exactly one.
	for key, shared := range changes.byKey {
		if key.change != sinkformat.NewsExploited {
			continue
		}
		spellings[key.id] = shared.id.ID
		if named[key.id] == nil {
			named[key.id] = sets.New[types.UID]()
		}
		for _, w := range shared.workloads {
			named[key.id].Insert(w.UID)
			workloads[w.UID] = w
		}
	}

	s.visitOpen(sets.KeySet(named), func(f *candorv1alpha1.Finding, id string, known standing) {
		// An ID that is outside the sink's view so far may stay outside it, so markLowerBounds handles that Finding.
		if !known.notified.isSelected || named[id].Has(f.UID) {
			return
		}

		key := changeKey{id: id, change: sinkformat.NewsExploited, view: view{rank: known.notified.rank, hasFix: known.notified.hasFix}}
		shared := changes.byKey[key]
		if shared == nil { // The severity or the fix differs in this image, which needs its own line.
			shared = &sharedChange{id: s.newsID(f, spellings[id], key.view), packages: sets.New[string]()}
			shared.id.IsExploited = true
			changes.byKey[key] = shared
		}

		if workloads[f.UID] == nil {
			workloads[f.UID] = s.workloadOf(f, position{})
		}
		shared.workloads = append(shared.workloads, workloads[f.UID])
	})
}

// markLowerBounds sets HasMoreWorkloads, which prints as "at least N workloads", if a report has an exploited ID for a container that
// the lines lack, or if the search of the reports fails. A container is missing if only the exploit selects the ID: until the Finding
// is written, its owner and Suppressions are unknown. list has the Findings of all owners.
func (s *survey) markLowerBounds(lines []sinkformat.NewsLine, list []*candorv1alpha1.Finding) {
	// For each ID, settled has the Findings that cannot add a workload: a line names them, or they suppress the ID.
	settled := map[string]sets.Set[types.UID]{}
	for _, line := range lines {
		for _, id := range announcedExploits(line) {
			if settled[id] == nil {
				settled[id] = sets.New[types.UID]()
			}
			for _, w := range line.Workloads {
				settled[id].Insert(w.UID)
			}
		}
	}
	if len(settled) == 0 {
		return
	}

	ids := sets.KeySet(settled)
	s.visitOpen(ids, func(f *candorv1alpha1.Finding, id string, known standing) {
		if known.isSuppressed {
			settled[id].Insert(f.UID)
		}
	})
	byIdentity := make(map[findings.Identity]*candorv1alpha1.Finding, len(list))
	for _, f := range list {
		byIdentity[findings.IdentityOf(f)] = f
	}

	reported, isSearched := s.FindVulnerabilities(ids)
	hasMore := func(id string) bool {
		return !isSearched || slices.ContainsFunc(reported[id], func(container findings.Identity) bool {
			f := byIdentity[container]
			if f == nil { // The container has no Finding yet, so it may belong to the sink.
				return true
			}
			return s.selectsOwner(f.Owner()) && !settled[id].Has(f.UID)
		})
	}
	for i, line := range lines {
		lines[i].HasMoreWorkloads = slices.ContainsFunc(announcedExploits(line), hasMore)
	}
}

// announcedExploits returns the newsKey of each ID that a line first reports as exploited.
func announcedExploits(line sinkformat.NewsLine) []string {
	if line.Change != sinkformat.NewsExploited && line.Change != sinkformat.NewsNew {
		return nil
	}

	var keys []string
	for _, id := range line.IDs {
		if id.IsExploited {
			keys = append(keys, id.Key)
		}
	}
	return keys
}

// visitOpen calls visit for each open occurrence of the IDs in the sink's Findings. known.notified is the view that the sink has received
// from that Finding.
func (s *survey) visitOpen(ids sets.Set[string], visit func(f *candorv1alpha1.Finding, id string, known standing)) {
	if len(ids) == 0 {
		return
	}

	// The Findings of one image share their lists of IDs, so each list is searched only once.
	matches := map[unique.Handle[string]][]string{}
	for _, f := range s.findings {
		for _, g := range s.groupsOf(f) {
			if !g.closedTime.IsZero() {
				continue
			}
			if _, isSearched := matches[g.ids]; !isSearched {
				matches[g.ids] = ids.Intersection(sets.New(slices.Collect(g.all())...)).UnsortedList()
			}
			for _, id := range matches[g.ids] {
				visit(f, id, g.standing)
			}
		}
	}
}
