// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// Hiding describes the rules that hide single entries of a Finding. evidence.suppressedBy has room for only a few of them.
type Hiding struct {
	// References has the Reference of each rule that the evidence or the history names.
	References []string
	// UnattributedIDs is empty unless even the history lacks room for a rule. It then has the Key of each suppressed ID.
	UnattributedIDs []string
}

// HidingOf returns what a stored or cached Finding records about the rules that hide its entries.
func HidingOf(f *candorv1alpha1.Finding) Hiding {
	var hiding Hiding
	if f.Spec.Evidence != nil {
		hiding.References = slices.Clip(f.Spec.Evidence.SuppressedBy)
	}
	for _, e := range ShrinkExceptions(f) {
		if e.Rule == "" {
			hiding.UnattributedIDs = SplitIDs(e.IDs)
		} else {
			hiding.References = append(hiding.References, e.Rule)
		}
	}
	return hiding
}

// ShrinkExceptions returns the least that HidingOf needs of f's exceptions, which is nothing for most Findings. The result can replace them
// in a cache that drops the history's IDs.
func ShrinkExceptions(f *candorv1alpha1.Finding) []candorv1alpha1.AppliedException {
	h, evidence := f.Spec.History, f.Spec.Evidence
	if h == nil || evidence == nil || len(h.Exceptions) == 0 {
		return nil
	}

	var shrunk []candorv1alpha1.AppliedException
	named := sets.New(evidence.SuppressedBy...)
	for e := range Exceptions(h) {
		switch {
		case !e.EndTime.IsZero(), named.Has(e.Rule):
			// The item adds no current rule.
		case e.Rule != "" && e.IDs != WholeFinding:
			named.Insert(e.Rule)
			shrunk = append(shrunk, candorv1alpha1.AppliedException{Rule: e.Rule, IDs: "-"})
		case e.Rule == "":
			if e.IDs == "" { // f is not from the cache.
				e.IDs = joinSuppressedKeys(h)
			}
			if e.IDs != "" {
				shrunk = append(shrunk, candorv1alpha1.AppliedException{IDs: e.IDs})
			}
		}
	}
	return shrunk
}

// ListStatementReasons returns an item with only the rule and the reasonDigest for each reason of the VEX statements that apply now. A cache
// can add the result to that of ShrinkExceptions. h can be nil.
func ListStatementReasons(h *candorv1alpha1.History) []candorv1alpha1.AppliedException {
	if h == nil {
		return nil
	}

	var reasons []candorv1alpha1.AppliedException
	for e := range Exceptions(h) {
		kind, _ := suppression.ParseReference(e.Rule)
		reason := candorv1alpha1.AppliedException{Rule: e.Rule, ReasonDigest: e.ReasonDigest}
		if kind == suppression.KindVEXSource && e.ReasonDigest != "" && e.EndTime.IsZero() && !slices.Contains(reasons, reason) {
			reasons = append(reasons, reason)
		}
	}
	return reasons
}

func joinSuppressedKeys(h *candorv1alpha1.History) string {
	keys := sets.New[string]()
	for _, item := range OpenEntries(h) {
		if item.Suppressed {
			keys.Insert(Key(item.ID))
		}
	}
	return joinKeys(keys)
}

// MayBelongTo reports whether an entry-level rule can be one that hides an unattributed ID. The history has no packages, so only the IDs
// decide.
func (h Hiding) MayBelongTo(r *suppression.Rule) bool {
	return slices.ContainsFunc(h.UnattributedIDs, func(id string) bool { return r.Concerns(id, findings.Unnamed) })
}

// ListSuppressing returns the active rules that suppress f as a whole, or hide some of its entries.
func ListSuppressing(rules suppression.Rules, f *candorv1alpha1.Finding, now time.Time) []*suppression.Rule {
	hiding := HidingOf(f)
	entries := make([]findings.Entry, len(hiding.UnattributedIDs))
	for i, id := range hiding.UnattributedIDs {
		entries[i].ID = id
	}

	suppressing := slices.DeleteFunc(rules.Selecting(f, entries, now), func(r *suppression.Rule) bool {
		return !r.SelectsWholeFindings() && !hiding.MayBelongTo(r)
	})
	isListed := sets.New(suppressing...)
	for _, reference := range hiding.References {
		if r := rules.Find(reference); r != nil && r.IsActive(now) && !isListed.Has(r) {
			suppressing = append(suppressing, r)
		}
	}
	return suppressing
}
