// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"maps"
	"slices"
	"strings"
	"unique"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// An all-clear means that people can stop working on an ID, so a doubt or a failed search prevents it. This file only collects the
// evidence for a chat sink: allClears finds the candidates, and addUnrecorded marks the doubtful ones as present. judgeChange then
// leaves the fix of a present ID to the daily message, as fixed in some workloads. The IDs here are newsKeys, which are the same in all
// Findings.

// allClears returns the IDs that were fixed, unless one of the sink's Findings has them open, held, or with a fix for a later delivery.
func (s *changeSet) allClears(known map[string]knowledge) sets.Set[string] {
	ids := sets.New[string]()
	for key := range s.byKey {
		isFixed := key.change == sinkformat.NewsFixed || key.change == sinkformat.NewsFixedInSome
		if isFixed && !known[key.id].isPresent {
			ids.Insert(key.id)
		}
	}
	return ids
}

// addUnrecorded marks each of the fixed IDs as present if a container can have it although no Finding does: a policy has filtered the ID
// out of its report, or it runs an affected image and awaits its next scan. list has the Findings of all owners.
func (s *survey) addUnrecorded(known map[string]knowledge, fixed sets.Set[string], list []*candorv1alpha1.Finding) {
	if len(fixed) == 0 {
		return
	}

	// The containers of other owners do not prevent an all-clear, which covers only the sink's own workloads.
	foreign := sets.New[findings.Identity]()
	for _, f := range list {
		if !s.selectsOwner(f.Owner()) {
			foreign.Insert(findings.IdentityOf(f))
		}
	}
	reported, isSearched := s.FindVulnerabilities(fixed)
	for id := range fixed {
		if !isSearched || !foreign.HasAll(reported[id]...) {
			known[id] = known[id].merge(knowledgeSource{isPresent: true})
		}
	}

	// A container that runs an image from before the fix may have the ID without a report of it, if its last scan is older than the ID's
	// first appearance.
	for _, fix := range s.distinctFixes() {
		ids := slices.DeleteFunc(slices.Collect(fix.group.all()), func(id string) bool { return !fixed.Has(id) })
		if len(ids) == 0 {
			continue
		}
		item := history.Item{ID: ids[0]} // The IDs of a group appeared at the same time, so one stands for all.
		item.FirstSeenTime = metav1.NewTime(fix.group.fixedFirstSeen)
		if awaited, isKnown := s.AwaitedRescans(fix.finding, item); isKnown && foreign.HasAll(awaited...) {
			continue
		}
		for _, id := range ids {
			known[id] = known[id].merge(knowledgeSource{isPresent: true})
		}
	}
}

// fixedIDs are IDs that were fixed in a Finding when its workload moved to another image.
type fixedIDs struct {
	finding *candorv1alpha1.Finding
	group   idGroup
}

// distinctFixes returns the fixes of the last 7 days. Of the Findings that have left the same images, the one in which the IDs appeared
// last stands for all, because the most scans are older than that time.
func (s *survey) distinctFixes() []fixedIDs {
	type key struct {
		images string
		ids    unique.Handle[string]
	}
	distinct := map[key]fixedIDs{}
	for _, f := range s.findings {
		images := strings.Join(history.FormerDigests(f), " ")
		for _, g := range s.groupsOf(f) {
			k := key{images, g.ids}
			// fixedFirstSeen is zero for IDs that are not fixed, which are therefore skipped.
			isLatestFix := g.fixedFirstSeen.After(distinct[k].group.fixedFirstSeen)
			if images != "" && isLatestFix {
				distinct[k] = fixedIDs{f, g}
			}
		}
	}
	return slices.Collect(maps.Values(distinct))
}
