// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"encoding/csv"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

// maxCellBytes leaves room for escaping within Excel's limit of 32,767 characters.
const maxCellBytes = 16000

var csvHeader = []string{
	"Cluster", "Namespace", "Workload", "Container", "Image", "Vulnerability", "Severity", "Exploited", "State", "First seen (UTC)",
	"Due (UTC)", "Fixed (UTC)", "Days to fix", "Closed without fix (UTC)", "Packages", "Fixed in", "Exception", "Exception reason",
	"Exception expires (UTC)", "Finding", "Period start (UTC)", "Period end (UTC)", "Missing data",
}

// WriteCSV writes a row for each vulnerability in each container. The first row also lists the missing data. Without any vulnerabilities,
// that row has only the period and the missing data.
func (e *Export) WriteCSV(w io.Writer) error {
	// Without a byte order mark, Excel does not read the file as UTF-8.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.UseCRLF = true
	_ = out.Write(csvHeader) // Error returns the errors of all writes
	missing := strings.Join(e.Missing, " ")
	write := func(cells []string) {
		cells, missing = append(cells, formatCellTime(e.Start), formatCellTime(e.End), missing), ""
		for i := range cells {
			cells[i] = escapeCell(cells[i])
		}
		_ = out.Write(cells)
	}
	for _, d := range e.details {
		write(e.describe(d))
	}
	if len(e.details) == 0 {
		write(append([]string{e.view.indexes[0].context, e.view.indexes[0].Namespace}, make([]string, len(csvHeader)-5)...))
	}
	out.Flush()
	return out.Error()
}

func (e *Export) describe(d triage.Detail) []string {
	f := d.Finding
	exploited, fixed, daysToFix, closed := "", "", "", formatCellTime(d.ClosedTime.Time)
	if d.IsExploited {
		exploited = "yes"
	}
	if d.IsFixed() {
		fixed, closed, daysToFix = closed, "", strconv.Itoa(int(d.TimeToFix().Round(day)/day))
	}
	image := triage.ImageOf(f)
	if len(d.Entries) == 0 && d.Outcome != "" { // the Finding names the image that replaced the vulnerable one
		image = ""
	}
	return []string{
		e.view.indexes[0].context, f.Namespace, workloadOf(f), f.Spec.Source.Container, image, d.ID, d.Rank.String(), exploited,
		string(d.State(e.view.Now)), formatCellTime(d.FirstSeenTime.Time), formatCellTime(d.Deadline.Due), fixed, daysToFix, closed,
		describePackages(d.Entries),
		joinEach(d.Entries, func(e findings.Entry) string {
			if e.Fixed == "" {
				return ""
			}
			return e.Package + " " + e.Fixed
		}),
		joinEach(d.Decisions, func(d triage.Decision) string { return d.Source }),
		joinEach(d.Decisions, func(d triage.Decision) string { return cmp.Or(d.Reason, d.Justification) }),
		joinEach(d.Decisions, func(d triage.Decision) string { return formatCellTime(d.ExpirationTime) }),
		f.Name,
	}
}

func formatCellTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.DateTime)
}

// formulaStart matches the characters that start a formula, including their full-width forms. Some regional settings split a line at
// semicolons instead of commas, so a cell can also start after a semicolon.
var formulaStart = regexp.MustCompile(`(^|;)([\pZ"]*[=+\-@＝＋－＠])`)

// escapeCell returns text on one line, with an apostrophe in front of anything that a spreadsheet could evaluate.
func escapeCell(text string) string {
	text = findings.Clean(text, maxCellBytes)
	return formulaStart.ReplaceAllString(text, "$1'$2")
}
