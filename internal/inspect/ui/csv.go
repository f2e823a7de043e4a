// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxCellBytes leaves room for escaping within Excel's limit of 32,767 characters.
const maxCellBytes = 16000

var csvHeader = []string{
	"Cluster", "Namespace", "Workload", "Container", "Image", "Vulnerability", "Severity", "Exploited", "State", "First seen (UTC)",
	"Due (UTC)", "Fixed (UTC)", "Days to fix", "Closed without fix (UTC)", "Packages", "Fixed in", "Exception", "Exception reason",
	"Exception expires (UTC)", "Finding", "Period start (UTC)", "Period end (UTC)", "Missing data", "Advisory", "Not scanned",
	"State at export", "Title at export", "Score at export", "Image at export", "Packages at export", "Fixed in at export",
	"Exception at export", "Exception reason at export", "Exception expires at export (UTC)", "Coverage at export", "Owner at export",
	"Provider", "Other ID", "Fixed by",
}

// WriteCSV writes a row for each entry in each container or resource, and for each time that a Finding records a container as not
// scanned. The first row also has the missing data and the coverage. If there is nothing else to write, it has only those and the period.
func (e *Export) WriteCSV(w io.Writer) error {
	// Without a byte order mark, Excel does not read the file as UTF-8.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.UseCRLF = true
	_ = out.Write(csvHeader) // Error returns the errors of all writes
	missing := cmp.Or(strings.Join(e.Missing, " "), "None known.") + " Limits: " + strings.Join(e.Notes, " ")
	notes := map[string]string{"Missing data": missing, "Coverage at export": e.describeBasis()}
	write := func(row map[string]string) {
		maps.Copy(row, notes)
		row["Period start (UTC)"], row["Period end (UTC)"], notes = formatCellTime(e.Start), formatCellTime(e.End), nil
		cells := make([]string, len(csvHeader))
		for i, column := range csvHeader {
			cells[i] = escapeCell(row[column])
		}
		_ = out.Write(cells)
	}
	current := map[occurrence]*triage.Detail{}
	for _, d := range e.view.selectDetails(func(*triage.Detail) bool { return e.hasEnded }) {
		current[occurrenceOf(d)] = d
	}
	for _, d := range e.details {
		write(e.describe(d, cmp.Or(current[occurrenceOf(d)], d)))
	}
	for _, o := range e.unrecorded {
		write(e.describeUnrecorded(o))
	}
	if notes != nil {
		write(map[string]string{"Cluster": e.view.indexes[0].context, "Namespace": e.view.indexes[0].Namespace()})
	}
	out.Flush()
	return out.Error()
}

// occurrence identifies a row at any time.
type occurrence struct {
	finding   *candorv1alpha1.Finding
	id        string
	firstSeen int64
}

func occurrenceOf(d *triage.Detail) occurrence {
	return occurrence{d.Finding, d.ID, d.FirstSeenTime.Unix()}
}

// describeBasis names as many unscanned containers as fit into a cell.
func (e *Export) describeBasis() string {
	sentences := append([]string{e.Basis.String()}, e.Basis.Warnings()...)
	for _, c := range e.Basis.Unscanned() {
		sentences = append(sentences, fmt.Sprintf("%s: %s, container %s.", c.Cause, path.Join(c.Cluster, c.Namespace, c.Workload()), c.Container.Container))
	}
	return strings.Join(sentences, " ")
}

// describe returns the cells of a row by column. d describes the end of the period, and today the time of the export.
func (e *Export) describe(d, today *triage.Detail) map[string]string {
	f, advisory := d.Finding, e.view.Advisory(d.ID)
	row := map[string]string{
		"Cluster": d.Cluster, "Namespace": f.Namespace, "Workload": workloadOf(f), "Container": f.Spec.Source.Container, "Finding": f.Name,
		"Provider": f.Spec.Source.Provider, "Advisory": advisory.URL, "Severity": d.Rank.String(), "State": string(d.State(e.End)),
		"First seen (UTC)": formatCellTime(d.FirstSeenTime.Time), "Due (UTC)": formatCellTime(d.Deadline.Due),
		"State at export": string(today.State(e.view.Now)), "Title at export": advisory.Title, "Owner at export": f.Owner(),
	}
	switch {
	case isUnscanned(d):
		row["Not scanned"] = d.ID
	case d.IsVulnerability:
		row["Vulnerability"] = d.ID
	default:
		row["Other ID"] = d.ID
		row["Title at export"] = joinEach(today.Entries, func(e findings.Entry) string { return e.Title })
	}
	if d.IsExploited {
		row["Exploited"] = "yes"
	}
	if advisory.Score > 0 {
		row["Score at export"] = strconv.FormatFloat(advisory.Score, 'f', 1, 64)
	}
	if d.IsFixed() {
		row["Fixed by"] = d.FixedBy
	}
	switch {
	case d.IsFixed() && d.Suppressed:
		row["Fixed (UTC)"] = formatCellTime(d.ClosedTime.Time)
	case d.IsFixed():
		row["Fixed (UTC)"], row["Days to fix"] = formatCellTime(d.ClosedTime.Time), strconv.Itoa(int(d.TimeToFix().Round(day)/day))
	default:
		row["Closed without fix (UTC)"] = formatCellTime(d.ClosedTime.Time)
	}
	for column, text := range describeToday(today) {
		name, unit, _ := strings.Cut(column, " (")
		row[strings.TrimSuffix(name+" at export ("+unit, " (")] = text
		if !e.hasEnded {
			row[column] = text
		}
	}
	maps.Copy(row, describeDecisions(d))
	return row
}

// describeUnrecorded returns the cells for an occurrence that only a report lists.
func (e *Export) describeUnrecorded(o triage.Occurrence) map[string]string {
	advisory := e.view.Advisory(o.ID)
	row := map[string]string{
		"Cluster": cmp.Or(o.Cluster, e.view.indexes[0].context), "Namespace": o.Namespace, "Workload": o.Workload, "Container": o.Container,
		"Vulnerability": o.ID, "Advisory": advisory.URL, "Severity": o.Severity, "Title at export": advisory.Title, "Owner at export": o.Owner,
	}
	today := map[string]string{"State": "NoFinding", "Image": o.Image, "Packages": strings.TrimSpace(o.Package + " " + o.Installed)}
	if o.Fixed != "" {
		today["Fixed in"] = o.Package + " " + o.Fixed
	}
	for column, text := range today {
		row[column], row[column+" at export"] = text, text
	}
	return row
}

// describeToday returns the cells that the history does not record.
func describeToday(d *triage.Detail) map[string]string {
	image := d.Image.Name
	if len(d.Entries) == 0 && !d.IsCurrent() { // the Finding names the image that replaced the vulnerable one
		image = ""
	}
	cells := map[string]string{
		"Image": image, "Packages": describePackages(d.Entries),
		"Fixed in": joinEach(d.Entries, func(e findings.Entry) string {
			if e.Fixed == "" {
				return ""
			}
			return e.Package + " " + e.Fixed
		}),
	}
	maps.Copy(cells, describeDecisions(d))
	return cells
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
	if !strings.Contains(text, ";") && (text == "" || unicode.IsLetter(rune(text[0])) && text[0] < utf8.RuneSelf) { // the pattern is slow
		return text
	}
	return formulaStart.ReplaceAllString(text, "$1'$2")
}
