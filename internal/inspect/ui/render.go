// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const day = 24 * time.Hour

//go:embed assets templates
var files embed.FS

// templates is parsed on first use, so that the plugin's other commands do not wait for it.
var templates = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{
		"number": formatNumber, "count": formatCount, "date": formatDate, "time": formatTime, "days": formatDays, "age": triage.FormatAge,
		"due": formatDue, "severity": severityOf, "words": splitWords, "join": strings.Join, "names": triage.FormatNames,
		"packages": upgrade.DescribePackages, "files": upgrade.DescribeFiles,
		"endOfLife": upgrade.DescribeEndOfLife, "lower": strings.ToLower,
		"cause": formatCause, "shortName": path.Base, "build": imagename.DescribeBuild, "summary": triage.SummaryOf,
		"builds": formatBuilds, "shortNames": formatShortNames, "lastDay": func(expiration time.Time) time.Time { return expiration.Add(-time.Second) },
	}).ParseFS(files, "templates/*.html"))
})

// render executes a template. It removes the invisible characters with which a report could reorder or hide the text around it.
func render(name string, data any) ([]byte, error) {
	var out bytes.Buffer
	if err := templates().ExecuteTemplate(&out, name, data); err != nil {
		return nil, err
	}
	return bytes.Map(func(r rune) rune {
		isPlain := r >= ' ' && r <= '~' || r == '\n'
		if !isPlain && (unicode.IsControl(r) && r != '\t' || unicode.In(r, unicode.Cf, unicode.Zl, unicode.Zp)) {
			return -1
		}
		return r
	}, out.Bytes()), nil
}

// formatNumber formats a non-negative integer with thousands separators.
func formatNumber(n any) string {
	text := fmt.Sprint(n)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

func formatCount(n any, noun string) string {
	switch number := formatNumber(n); {
	case number == "1":
		return "1 " + noun
	case strings.HasSuffix(noun, "ty") || strings.HasSuffix(noun, "ry"):
		return number + " " + strings.TrimSuffix(noun, "y") + "ies"
	default:
		return number + " " + noun + "s"
	}
}

// formatShortNames lists images without their registries and paths.
func formatShortNames(images []string) string {
	names := make([]string, len(images))
	for i, image := range images {
		names[i] = path.Base(image)
	}
	return triage.FormatNames(names)
}

// formatBuilds is like formatShortNames for the images that have brought fixes.
func formatBuilds(images []string) string {
	builds := make([]string, len(images))
	for i, image := range images {
		builds[i] = imagename.DescribeBuild(image)
	}
	return formatShortNames(builds)
}

func formatDate(t time.Time) string { return t.UTC().Format("Jan 2, 2006") }

func formatTime(t time.Time) string { return t.UTC().Format("Jan 2, 2006 15:04 UTC") }

func formatDays(d time.Duration) string {
	if d < day {
		return "under a day"
	}
	return formatCount(int(d.Round(day)/day), "day")
}

func formatDue(due, now time.Time) string {
	if due.Before(now) {
		return duration.HumanDuration(now.Sub(due)) + " overdue"
	}
	return "in " + duration.HumanDuration(due.Sub(now))
}

// severityOf returns the name of a severity or a findings.Rank in title case. Any other value is Unknown.
func severityOf(value any) string {
	name := findings.RankOf(fmt.Sprint(value)).String()
	return name[:1] + strings.ToLower(name[1:])
}

// splitWords converts a name such as WorkloadGone to "Workload gone".
func splitWords(name any) string {
	var words strings.Builder
	for i, r := range fmt.Sprint(name) {
		if i > 0 && unicode.IsUpper(r) {
			words.WriteByte(' ')
			r = unicode.ToLower(r)
		}
		words.WriteRune(r)
	}
	return words.String()
}

// formatCause returns a text such as "No report" for a coverage.Cause, or for the ID that stores one.
func formatCause(cause any) string {
	return strings.Replace(splitWords(triage.NameCause(coverage.Cause(fmt.Sprint(cause)))), " o s", " OS", 1)
}

// formatPercent returns part as a percentage of whole, for an SVG attribute. The result is 0% if whole is zero.
func formatPercent[N int | int32 | time.Duration](part, whole N) string {
	return strconv.FormatFloat(100*float64(part)/float64(max(whole, 1)), 'f', 2, 64) + "%"
}
