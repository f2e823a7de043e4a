// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"slices"
	"time"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxRecentFixes is the number of images whose fixes the overview names.
const maxRecentFixes = 5

// recentFixes divides the overview's number of fixed vulnerabilities among the images that brought the fixes.
type recentFixes struct {
	// Rows starts with the latest fix.
	Rows []fixedByRow
	// Omitted is the number of images that Rows lacks.
	Omitted int
}

type fixedByRow struct {
	Image string
	// Time is that of the latest fix.
	Time  time.Time
	Tally triage.Tally
	// URL lists the vulnerabilities and the containers of the Tally.
	URL string
	// IsFailing is true if one of the containers fails with its new version.
	IsFailing bool
}

// listRecentFixes omits the fixes that name no image. The records must be sorted by container.
func (v *view) listRecentFixes(records []*triage.Record, w triage.Window) recentFixes {
	byImage := map[string][]*triage.Record{}
	for _, r := range records {
		if r.FixedBy != "" && w.HasState(r, triage.StateFixed) {
			byImage[r.FixedBy] = append(byImage[r.FixedBy], r)
		}
	}

	failed := map[*index]triage.FailedRollouts{}
	for _, x := range v.indexes {
		failed[x] = triage.FindFailedRollouts(x.Updates)
	}

	var rows []fixedByRow
	for image, fixed := range byImage {
		row := fixedByRow{Image: image, Tally: w.Count(fixed, triage.StateFixed)}
		row.URL = v.URL("vulnerabilities", "state", string(triage.StateFixed), "fixedBy", image)
		for _, r := range fixed {
			row.Time = latest(row.Time, r.ClosedTime.Time)
			row.IsFailing = row.IsFailing || failed[v.indexOf(r)].Has(r.Finding)
		}
		rows = append(rows, row)
	}

	slices.SortFunc(rows, func(a, b fixedByRow) int { return cmp.Or(b.Time.Compare(a.Time), cmp.Compare(a.Image, b.Image)) })
	shown := min(len(rows), maxRecentFixes)
	return recentFixes{rows[:shown], len(rows) - shown}
}
