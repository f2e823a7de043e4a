// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// unknownCell stands for a value that was not recorded, or that the user cannot read.
const unknownCell = "unknown"

// exceptionCells describe the rules that suppress an ID. Each cell has one value for each rule, in the same order.
type exceptionCells struct{ rules, reasons, expirations string }

func describeDecisions(d *triage.Detail) exceptionCells {
	var sources, reasons, ends []string
	hasEnd := false
	for _, decision := range d.Decisions {
		reason, end := cmp.Or(decision.Reason, decision.Justification), formatCellTime(decision.ExpirationTime)
		if decision.IsReasonUnknown {
			reason = cmp.Or(reason, unknownCell)
		}
		if decision.EndsWithFix {
			end = cmp.Or(end, "when a fix is available")
		}
		hasEnd = hasEnd || end != ""
		if decision.EndsInScanner {
			end = unknownCell
		}
		sources, reasons, ends = append(sources, decision.Source), append(reasons, reason), append(ends, cmp.Or(end, "never"))
	}

	switch {
	case d.MayLackDecisions && len(sources) == 0:
		sources, reasons, ends = []string{unknownCell}, []string{unknownCell}, []string{unknownCell}
	case !hasEnd:
		ends = nil
	}
	return exceptionCells{strings.Join(sources, " | "), strings.Join(reasons, " | "), strings.Join(ends, " | ")}
}

// describeUnknownDecisions returns the sentences about suppressed IDs whose rules or reasons are unknown.
func (e *Export) describeUnknownDecisions() []string {
	var texts, sources []string
	unrecorded := 0
	for d := range e.selectRows(func(r *triage.Record) bool { return r.Suppressed }) {
		if d.MayLackDecisions {
			unrecorded++
		}
		for _, decision := range d.Decisions {
			if decision.IsReasonUnknown {
				sources = triage.AddName(sources, decision.Source)
			}
		}
	}

	if unrecorded > 0 {
		texts = append(texts, fmt.Sprintf("A Suppression is unknown or may be missing for %s, because an earlier version of Candor did not record it, "+
			"or the history has reached its size limit.", formatCount(unrecorded, "suppressed occurrence")))
	}
	if len(sources) > 0 {
		texts = append(texts, fmt.Sprintf("The reason of %s is unknown, because you cannot read the resource, or it was deleted or no longer has that reason.",
			triage.FormatNames(sources)))
	}
	return texts
}
