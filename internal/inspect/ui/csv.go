// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bufio"
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"iter"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	// maxCellBytes leaves room for escaping within Excel's limit of 32,767 characters.
	maxCellBytes   = 16000
	csvBufferBytes = 64 << 10
	// stateNoFinding is the state of an occurrence that only a report lists.
	stateNoFinding triage.RecordState = "NoFinding"
)

var csvHeader = [...]string{
	"Cluster", "Namespace", "Workload", "Container", "Image", "Vulnerability", "Severity", "Exploited", "State", "First seen (UTC)",
	"Due (UTC)", "Fixed (UTC)", "Days to fix", "Closed without fix (UTC)", "Packages", "Fixed in", "Exception", "Exception reason",
	"Exception expires (UTC)", "Finding", "Period start (UTC)", "Period end (UTC)", "Missing data", "Advisory", "Not scanned",
	"State at export", "Title at export", "Score at export", "Image at export", "Packages at export", "Fixed in at export",
	"Exception at export", "Exception reason at export", "Exception expires at export (UTC)", "Coverage at export", "Owner at export",
	"Provider", "Other ID", "Fixed by", "Pull request", "Merged by",
}

// csvRow holds the unescaped cells that describe an entry.
type csvRow struct {
	cluster, namespace, workload, container, finding, provider, owner string
	vulnerability, otherID, notScanned                                string
	advisoryCells
	recordCells
	atEnd, today stateCells
	merge        triage.FixingMerge
}

type advisoryCells struct{ advisory, title, score string }

// recordCells are the same for all IDs of a Record.
type recordCells struct{ severity, exploited, firstSeen, due, fixed, daysToFix, fixedBy, closed string }

// stateCells have one column for the end of the period, and one for the time of the export.
type stateCells struct {
	state                    triage.RecordState
	image, packages, fixedIn string
	exceptionCells
}

// fileCells describe the whole file. Only the first row has missing and coverage.
type fileCells struct{ start, end, missing, coverage string }

// cells returns the row in the order of csvHeader.
func (r *csvRow) cells(file fileCells) [len(csvHeader)]string {
	return [...]string{
		r.cluster, r.namespace, r.workload, r.container, r.atEnd.image, r.vulnerability, r.severity, r.exploited, string(r.atEnd.state), r.firstSeen,
		r.due, r.fixed, r.daysToFix, r.closed, r.atEnd.packages, r.atEnd.fixedIn, r.atEnd.rules, r.atEnd.reasons,
		r.atEnd.expirations, r.finding, file.start, file.end, file.missing, r.advisory, r.notScanned,
		string(r.today.state), r.title, r.score, r.today.image, r.today.packages, r.today.fixedIn,
		r.today.rules, r.today.reasons, r.today.expirations, file.coverage, r.owner,
		r.provider, r.otherID, r.fixedBy, r.merge.PullRequest, string(r.merge.Merger),
	}
}

// WriteCSV streams a row for each entry in each container or resource, and for each time that a Finding records a container as not
// scanned. The first row also has the missing data and the coverage. If there is nothing else to write, it has only those and the period.
func (e *Export) WriteCSV(w io.Writer) error {
	// The buffer repeats an error for all later writes.
	buffer := bufio.NewWriterSize(w, csvBufferBytes)
	_, _ = buffer.WriteString("\ufeff") // Without a byte order mark, Excel does not read the file as UTF-8.
	out := csv.NewWriter(buffer)
	out.UseCRLF = true
	_ = out.Write(csvHeader[:])

	file := fileCells{
		start: formatCellTime(e.Start), end: formatCellTime(e.End), coverage: e.describeBasis(),
		missing: cmp.Or(strings.Join(e.Missing, " "), "None known.") + " Limits: " + strings.Join(e.Notes, " "),
	}
	var previous, escaped [len(csvHeader)]string
	for row := range e.csvRows() {
		for i, text := range row.cells(file) {
			if text != previous[i] { // Most cells equal the one above them.
				previous[i], escaped[i] = text, escapeCell(text)
			}
		}
		if err := out.Write(escaped[:]); err != nil {
			return err
		}
		file.missing, file.coverage = "", ""
	}
	out.Flush()
	return out.Error()
}

// csvRows yields at least one row. It reuses the row, and keeps the cells that the next entry shares.
func (e *Export) csvRows() iter.Seq[*csvRow] {
	return func(yield func(*csvRow) bool) {
		first := e.view.indexes[0]
		row, advisories := &csvRow{cluster: e.view.nameOf(first), namespace: first.Namespace()}, map[string]advisoryCells{}
		var last *triage.Record
		for d, today := range e.rows() {
			if last == nil || d.Finding != last.Finding {
				f := d.Finding
				row.cluster, row.namespace, row.workload, row.container = e.view.nameOf(e.view.indexOf(d.Record)), f.Namespace, workloadOf(f), f.Spec.Source.Container
				row.finding, row.provider, row.owner = f.Name, f.Spec.Source.Provider, f.Owner()
			}
			if d.Record != last {
				last, row.recordCells, row.merge = d.Record, describeRecord(d.Record), e.findMerge(d.Record)
			}

			var isKnown bool
			if row.advisoryCells, isKnown = advisories[d.ID]; !isKnown {
				row.advisoryCells = e.describeAdvisory(d.ID)
				advisories[d.ID] = row.advisoryCells
			}
			if e.describeEntry(row, d, today); !yield(row) {
				return
			}
		}

		for _, o := range e.unrecorded {
			if !yield(e.describeUnrecorded(o)) {
				return
			}
		}
		if last == nil && len(e.unrecorded) == 0 {
			yield(row)
		}
	}
}

// describeBasis names as many unscanned containers as fit into a cell, and counts the others. It spells causes as the rows do.
func (e *Export) describeBasis() string {
	const others = " For %s, see the HTML report, or run: kubectl candor coverage"

	text := strings.Join(append([]string{e.Basis.String()}, e.Basis.Warnings()...), " ")
	unscanned := e.Basis.Unscanned()
	for i, c := range unscanned {
		next := fmt.Sprintf(" %s: %s, container %s.", c.Cause, path.Join(c.Cluster, c.Namespace, c.Workload()), c.Container.Container)
		if len(text)+len(next)+2*len(others) > maxCellBytes {
			return text + fmt.Sprintf(others, formatCount(len(unscanned)-i, "more container"))
		}
		text += next
	}
	return text
}

func (e *Export) describeAdvisory(id string) advisoryCells {
	advisory := e.view.Advisory(id)
	cells := advisoryCells{advisory: advisory.URL, title: advisory.Title}
	if advisory.Score > 0 {
		cells.score = strconv.FormatFloat(advisory.Score, 'f', 1, 64)
	}
	return cells
}

func describeRecord(r *triage.Record) recordCells {
	cells := recordCells{severity: r.Rank.String(), firstSeen: formatCellTime(r.FirstSeenTime.Time), due: formatCellTime(r.Deadline.Due)}
	if r.IsExploited {
		cells.exploited = "yes"
	}
	if !r.IsFixed() {
		cells.closed = formatCellTime(r.ClosedTime.Time)
		return cells
	}

	cells.fixed, cells.fixedBy = formatCellTime(r.ClosedTime.Time), r.FixedBy
	if !r.Suppressed {
		cells.daysToFix = strconv.Itoa(int(r.TimeToFix().Round(day) / day))
	}
	return cells
}

// describeEntry sets the cells that differ between the IDs of a Record. d describes the end of the period, and today the time of the export.
func (e *Export) describeEntry(row *csvRow, d, today *triage.Detail) {
	row.vulnerability, row.otherID, row.notScanned = "", "", ""
	switch {
	case isUnscanned(d):
		row.notScanned = d.ID
	case d.IsVulnerability:
		row.vulnerability = d.ID
	default:
		row.otherID, row.title = d.ID, describeTitles(today.Entries)
	}

	row.today = stateCells{today.State(e.view.Now), today.Image.Name, describePackages(today.Entries), describeFixes(today.Entries), describeDecisions(today)}
	if len(today.Entries) == 0 && !today.IsCurrent() { // The Finding names the image that replaced the vulnerable one.
		row.today.image = ""
	}

	row.atEnd = row.today
	if e.hasEnded { // The history records no images or packages.
		row.atEnd = stateCells{state: d.State(e.End), exceptionCells: describeDecisions(d)}
	}
}

// describeUnrecorded returns the row for an occurrence that only a report lists.
func (e *Export) describeUnrecorded(o triage.Occurrence) *csvRow {
	entries := []findings.Entry{{Package: o.Package, Installed: o.Installed, Fixed: o.Fixed}}
	state := stateCells{state: stateNoFinding, image: o.Image, packages: describePackages(entries), fixedIn: describeFixes(entries)}
	record := recordCells{severity: o.Severity}
	if e.view.ExploitOf(o.ID) != nil {
		record.exploited = "yes"
	}
	return &csvRow{
		cluster: cmp.Or(o.Cluster, e.view.nameOf(e.view.indexes[0])), namespace: o.Namespace, workload: o.Workload, container: o.Container, owner: o.Owner,
		vulnerability: o.ID, advisoryCells: e.describeAdvisory(o.ID), recordCells: record, atEnd: state, today: state,
	}
}

func describeTitles(entries []findings.Entry) string {
	return joinEach(entries, func(e findings.Entry) string { return e.Title })
}

// describePackages lists packages with their versions. A version alone could look like a number or a date to a spreadsheet.
func describePackages(entries []findings.Entry) string {
	return joinEach(entries, func(e findings.Entry) string { return strings.TrimSpace(e.Package + " " + e.Installed) })
}

func describeFixes(entries []findings.Entry) string {
	return joinEach(entries, func(e findings.Entry) string {
		if e.Fixed == "" {
			return ""
		}
		return e.Package + " " + e.Fixed
	})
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
	startsPlainly := text == "" || text[0] < utf8.RuneSelf && !strings.ContainsAny(text[:1], `"=+-@`)
	if startsPlainly && !strings.Contains(text, ";") { // the pattern is slow
		return text
	}
	return formulaStart.ReplaceAllString(text, "$1'$2")
}
