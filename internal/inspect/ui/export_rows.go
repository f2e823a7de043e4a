// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"iter"
	"slices"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// rows yields each entry that a container or resource had in the period, sorted by container. Both files are built from these rows. The
// first Detail describes the end of the period, and the second the time of the export. Only one Finding's past is in memory at a time.
func (e *Export) rows() iter.Seq2[*triage.Detail, *triage.Detail] {
	return e.selectRows(func(*triage.Record) bool { return true })
}

// selectRows is like rows for the Records that pass a filter.
func (e *Export) selectRows(filter func(*triage.Record) bool) iter.Seq2[*triage.Detail, *triage.Detail] {
	includes := func(r *triage.Record) bool { return filter(r) && r.IsPresentDuring(e.Start, e.End) }
	hasID := e.ids.matchDetails()

	return func(yield func(atEnd, today *triage.Detail) bool) {
		for _, x := range e.view.indexes {
			for _, current := range x.details {
				if !e.view.includes(current[0].Finding) {
					continue
				}

				atEnd, today := current, current
				if e.hasEnded {
					atEnd, today = e.rewind(x, current, includes)
				}
				for i, d := range atEnd {
					if includes(d.Record) && (e.id() == "" || hasID(d)) && !yield(d, today[i]) {
						return
					}
				}
			}
		}
	}
}

// rewind returns the Details that a Finding had at the end of the period, and for each the one of its current Details that continues it.
func (e *Export) rewind(x *index, current []*triage.Detail, includes func(*triage.Record) bool) (atEnd, today []*triage.Detail) {
	records := slices.DeleteFunc(x.listRecords(current[0].Finding, e.End), func(r *triage.Record) bool { return !includes(r) })
	if len(records) == 0 {
		return nil, nil
	}

	type occurrence struct {
		id        string
		firstSeen int64
	}
	byOccurrence := make(map[occurrence]*triage.Detail, len(current))
	for _, d := range current {
		byOccurrence[occurrence{d.ID, d.FirstSeenTime.Unix()}] = d
	}

	atEnd = x.planner.ListPastDetails(records)
	today = make([]*triage.Detail, len(atEnd))
	for i, d := range atEnd {
		today[i] = byOccurrence[occurrence{d.ID, d.FirstSeenTime.Unix()}]
		if today[i] == nil { // The ID has inherited an earlier date since.
			if j := slices.IndexFunc(current, func(other *triage.Detail) bool { return other.ID == d.ID }); j >= 0 {
				today[i] = current[j]
			}
		}
		today[i] = cmp.Or(today[i], d)
		d.Image, d.Entries = cmp.Or(today[i].Image, current[0].Image), today[i].Entries
	}
	return atEnd, today
}
