// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// recordContext adds to next's history what an export needs besides the IDs: the rules that apply, and whether a policy selects the
// Finding. Neither is news, so the history's changeTime stays.
func (s *step) recordContext(next *candorv1alpha1.Finding, v verdict, matches []suppression.Match) {
	h := next.Spec.History
	if h == nil {
		return
	}

	applied := s.listApplied(next, v, matches)
	hasNewIDs := h != s.spec.History
	endsGap := s.IsGoverned && history.IsInGap(h.PolicyGaps)
	if !hasNewIDs && !endsGap && applied.Digest() == h.ExceptionsDigest {
		return
	}

	previous := s.storedHistory()
	whole := *h
	if !hasNewIDs { // The cache omits the IDs.
		whole = *previous
	}
	whole.Exceptions, whole.PolicyGaps = previous.Exceptions, previous.PolicyGaps

	at := s.Now.Truncate(time.Second)
	if hasNewIDs || whole.ChangeTime.After(at) {
		at = whole.ChangeTime.Time
	}
	switch {
	case s.IsGoverned:
		whole.PolicyGaps = history.EndGap(whole.PolicyGaps, at)
	case previous.Digest != "": // The lack of a policy has just closed the IDs.
		whole.PolicyGaps = history.AddGap(whole.PolicyGaps, candorv1alpha1.TimeSpan{StartTime: metav1.NewTime(at)})
	}

	// A history from before this record can have suppressed IDs. A rule that was never edited is known for that time too.
	isSuppressed := func(g candorv1alpha1.EntryGroup) bool { return g.Suppressed }
	predatesRecord := len(previous.Exceptions) == 0 && slices.ContainsFunc(previous.Open, isSuppressed)
	history.RecordExceptions(&whole, applied, at, func(reference string) time.Time {
		if rule := s.Rules.Find(reference); rule != nil && predatesRecord {
			return rule.UnchangedSince()
		}
		return time.Time{}
	}, s.HistoryRetention)
	next.Spec.History = &whole
}

// storedHistory returns the whole history, which is empty for a new Finding.
func (s *step) storedHistory() *candorv1alpha1.History {
	if stored := s.stored(); stored != nil && stored.Spec.History != nil {
		return stored.Spec.History
	}
	return &candorv1alpha1.History{}
}

// listApplied returns the rules that match next's open IDs. An exception in RHACS is part of an entry, so the ID's own states record it.
func (s *step) listApplied(next *candorv1alpha1.Finding, v verdict, matches []suppression.Match) history.Applied {
	applied := history.Applied{}
	if next.Spec.History.Digest == "" {
		return applied
	}

	for _, r := range s.Rules.CoveringWhole(next, s.Now) {
		applied.Add(suppression.VersionOf(r, nil), history.WholeFinding)
	}

	known := history.Keys(nil)
	if v.closeAs == nil {
		known = history.Keys(v.entries.Entries)
	}
	versions := map[suppression.Match]suppression.Version{}
	for _, m := range matches {
		entry := v.entries.Entries[m.Entry]
		m.Entry = 0
		switch {
		case m.Rule.Kind == suppression.KindRHACS:
		case isAssumed(m, entry):
			known.Delete(history.Key(entry.ID))
		default:
			if _, isListed := versions[m]; !isListed {
				versions[m] = suppression.VersionOf(m.Rule, m.Statement)
			}
			applied.Add(versions[m], history.Key(entry.ID))
		}
	}

	hasRecord := s.spec.History != nil && s.spec.History.ExceptionsDigest != ""
	if v.closeAs != nil || !hasRecord || next.Spec.Evidence.Suppressed == 0 {
		return applied
	}

	// During a gap, an ID without a complete entry keeps those of its rules that have not ended.
	for version, keys := range history.StillApplied(s.storedHistory()) {
		r := s.Rules.Find(version.Rule)
		if r == nil || !r.IsActive(s.Now) {
			continue
		}
		if r.Source == nil {
			version = suppression.VersionOf(r, nil)
		}
		for key := range keys.Difference(known).Delete(history.WholeFinding) {
			applied.Add(version, key)
		}
	}
	return applied
}

// isAssumed reports whether a match rests only on the Finding, because the entry has lost the package that the rule needs.
func isAssumed(m suppression.Match, entry findings.Entry) bool {
	if m.Rule.Source != nil {
		return m.Statement == nil
	}
	return entry.Package == findings.Unnamed && len(m.Rule.Spec.Packages) > 0
}
