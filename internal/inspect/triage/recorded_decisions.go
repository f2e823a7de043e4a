// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"iter"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// ListPastDetails returns the Details for a Finding's Records from ListRecordsAt, in the order of ListAllDetails. It reads no reports, so
// they have no Entries and no Image.
func (p *Planner) ListPastDetails(records []*Record) []*Detail {
	slices.SortFunc(records, CompareRecords)
	count := 0
	for _, r := range records {
		count += len(r.IDs)
	}

	details, pointers := make([]Detail, 0, count), make([]*Detail, 0, count)
	for _, r := range records {
		for _, id := range r.IDs {
			details = append(details, Detail{ID: id, Record: r, decided: &undecided})
			pointers = append(pointers, &details[len(details)-1])
		}
		if r.Suppressed {
			p.addDecisions(r, details[len(details)-len(r.IDs):])
		}
	}
	slices.SortStableFunc(pointers, compareDetails)
	return pointers
}

// AppliedDecision is a Decision with the first and the last second in which it applied. Both are zero if they are unknown.
type AppliedDecision struct {
	Decision
	Start, End time.Time
}

// ListApplied yields each rule that applied to one of a Finding's details between start and end, even if it has ended since. A zero
// Decision stands for the rules that were not recorded. A rule can be yielded several times for one Detail.
func (p *Planner) ListApplied(details []*Detail, start, end time.Time) iter.Seq2[*Detail, AppliedDecision] {
	f := details[0].Finding
	recorded := history.ExceptionsDuring(f.Spec.History, start, end)

	return func(yield func(*Detail, AppliedDecision) bool) {
		for _, d := range details {
			var list []AppliedDecision
			if len(recorded) > 0 {
				list = p.listRecorded(d, recorded, start, end)
			}
			for _, decision := range d.Decisions {
				list = append(list, AppliedDecision{Decision: decision})
			}
			hasChanged := isWithin(d.SuppressionTime.Time, start, end)
			if d.MayLackDecisions || hasChanged && len(list) == 0 {
				list = append(list, AppliedDecision{})
			}

			for _, applied := range list {
				if !yield(d, applied) {
					return
				}
			}
		}
	}
}

// listRecorded returns the exceptions that name d's ID, limited to the time from start to end in which the Finding had that ID.
func (p *Planner) listRecorded(d *Detail, recorded map[string][]*candorv1alpha1.AppliedException, start, end time.Time) []AppliedDecision {
	if added := d.addedTime(); added.After(start) {
		start = added
	}
	if !d.IsCurrent() && d.ClosedTime.Time.Before(end) {
		end = d.ClosedTime.Add(-time.Second)
	}

	var list []AppliedDecision
	for _, key := range append(listKeys(d.Finding, d.ID), history.WholeFinding) {
		for _, e := range recorded[key] {
			if e.Rule == "" || !history.Overlaps(e.TimeSpan, start, end) {
				continue
			}
			list = append(list, AppliedDecision{
				Decision: p.restoreDecision(d.Finding, e),
				Start:    slices.MaxFunc([]time.Time{start, e.StartTime.Time}, time.Time.Compare),
				End:      slices.MinFunc([]time.Time{end, history.EndOf(e.TimeSpan).Add(-time.Second)}, time.Time.Compare),
			})
		}
	}
	return list
}

// addDecisions sets the Decisions in the details of a suppressed Record, from what the history has recorded.
func (p *Planner) addDecisions(r *Record, details []Detail) {
	h := r.Finding.Spec.History
	recorded := history.ExceptionsAt(h, p.decisionTime(r))
	for i := range details {
		d := &details[i]
		d.decided = &decided{}
		for _, key := range append(listKeys(r.Finding, d.ID), history.WholeFinding) {
			for _, e := range recorded[key] {
				if e.Rule == "" {
					d.MayLackDecisions = true
					continue
				}
				d.addDecision(p.restoreDecision(r.Finding, e))
			}
		}
		if rule := suppression.RuleOfException(r.Exception); rule != nil {
			d.addDecision(newDecision(findings.Entry{}, suppression.Match{Rule: rule}))
		}
	}

	if isPresent := r.at.IsZero() && r.IsCurrent(); isPresent {
		p.addUnrecorded(details)
	}
	for i := range details {
		d := &details[i]
		d.MayLackDecisions = d.MayLackDecisions || len(d.Decisions) == 0
		slices.SortFunc(d.Decisions, func(a, b Decision) int {
			return cmp.Or(cmp.Compare(a.Source, b.Source), cmp.Compare(a.Reason, b.Reason))
		})
	}
}

// decisionTime returns the time whose rules explain a Record.
func (p *Planner) decisionTime(r *Record) time.Time {
	switch h := r.Finding.Spec.History; {
	case !r.IsCurrent() && r.SuppressionTime.Before(&r.ClosedTime): // The rules ended when the IDs were closed.
		last := r.ClosedTime.Add(-time.Second)
		if state := r.EarlierStateAt(last); state.Outcome != "" && state.ClosedTime.Before(&r.ClosedTime) { // a late fix
			return state.ClosedTime.Add(-time.Second)
		}
		return last
	case !r.IsCurrent(): // The IDs were suppressed after they became stale.
		return r.SuppressionTime.Time
	case !r.at.IsZero():
		return r.at
	case h != nil: // The manager's clock can be ahead.
		return slices.MaxFunc([]time.Time{p.now, h.ChangeTime.Time}, time.Time.Compare)
	default:
		return p.now
	}
}

// listKeys returns the keys under which f can have recorded an ID, which may have been renamed since.
func listKeys(f *candorv1alpha1.Finding, id string) []string {
	keys := []string{history.Key(id)}
	for _, r := range f.Spec.Tracking.RenamedIDs { // newest first
		current, former := history.Key(r.ID), history.Key(r.FormerID)
		if slices.Contains(keys, current) || slices.Contains(keys, former) {
			keys = append(keys, current, former)
		}
	}
	return keys
}

func (p *Planner) restoreDecision(f *candorv1alpha1.Finding, e *candorv1alpha1.AppliedException) Decision {
	kind, name := suppression.ParseReference(e.Rule)
	d := Decision{Source: kind + "/" + name, ExpirationTime: e.ExpirationTime.UTC(), Reason: e.Reason}
	d.EndsWithFix = history.EndsWithFix(e, p.rules.In(f.Namespace).Find(e.Rule))
	if e.ReasonDigest == "" {
		return d
	}

	if reason, isReadable := p.reasons()[e.ReasonDigest]; isReadable {
		d.Reason = reason
	} else if kind == suppression.KindVEXSource {
		d.Reason = suppression.FindJustification(e.Rule, e.ReasonDigest)
	}
	d.IsReasonUnknown = suppression.DigestReason(e.Rule, d.Reason) != e.ReasonDigest
	return d
}

func (d *Detail) addDecision(decision Decision) {
	if !slices.Contains(d.Decisions, decision) {
		d.Decisions = append(d.Decisions, decision)
	}
}

// addUnrecorded adds today's rules to those current IDs of one Finding that have no record, as under a manager of an earlier version.
func (p *Planner) addUnrecorded(details []Detail) {
	var entries []findings.Entry
	var detailOf []*Detail // has the same indexes as entries
	for i := range details {
		d := &details[i]
		if len(d.Decisions) > 0 {
			continue
		}
		matchable := d.Entries
		if len(matchable) == 0 {
			matchable = []findings.Entry{{ID: d.ID}}
		}
		for _, e := range matchable {
			entries = append(entries, e)
			detailOf = append(detailOf, d)
		}
	}
	if len(entries) == 0 {
		return
	}

	f := details[0].Finding
	for i, matches := range matchEntries(p.rules.In(f.Namespace), f, f, entries, p.now) {
		for _, m := range matches {
			detailOf[i].addDecision(newDecision(findings.Entry{}, m))
		}
	}
}
