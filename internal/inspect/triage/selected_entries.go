// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// An ID can have another severity or another Suppression in each of its packages. A Finding records only the ID, so an upgrade plan has to
// select the packages again.

type entryKey struct{ id, name, installed string }

func keyOfEntry(e findings.Entry) entryKey { return entryKey{e.ID, e.Package, e.Installed} }

// findIgnored returns the entries that are not selected or are suppressed, among those of the IDs that are in several packages.
func (p *Planner) findIgnored(f *candorv1alpha1.Finding, image candorv1alpha1.Artifact, byID entryIndex) sets.Set[entryKey] {
	if !HasPackages(f) {
		return nil
	}

	// The history's state for an ID is true for all of its packages, unless they differ in severity or some can be suppressed.
	var doubtful []findings.Entry
	for _, entries := range byID {
		hasSeveralRanks := slices.ContainsFunc(entries, func(e findings.Entry) bool { return e.Rank != entries[0].Rank })
		mayBePartlySuppressed := len(entries) > 1 && f.Spec.Evidence.Suppressed > 0
		if hasSeveralRanks || mayBePartlySuppressed {
			doubtful = append(doubtful, entries...)
		}
	}
	if len(doubtful) == 0 {
		return nil
	}

	ignored := sets.New[entryKey]()
	for _, e := range doubtful {
		ignored.Insert(keyOfEntry(e))
	}
	for _, e := range p.selectEntries(f, findings.Report{Artifact: image, Entries: findings.SortEntries(doubtful)}).Remaining {
		ignored.Delete(keyOfEntry(e))
	}
	return ignored
}

// SelectedEntries returns those Entries of an open ID that the Finding's upgrade plan is about: those that a policy selects and no rule
// suppresses. If that leaves none, it returns all Entries. Actions and the preview use it. The result must not be changed.
func (d *Detail) SelectedEntries() []findings.Entry {
	isIgnored := func(e findings.Entry) bool { return d.Image.ignored.Has(keyOfEntry(e)) }
	if !slices.ContainsFunc(d.Entries, isIgnored) {
		return d.Entries
	}

	selected := slices.DeleteFunc(slices.Clone(d.Entries), isIgnored)
	if len(selected) == 0 { // the user cannot read the policy that selects the ID
		return d.Entries
	}
	return selected
}
