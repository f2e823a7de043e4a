// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"fmt"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// chart is a stacked chart of open occurrences. A day is one unit wide, and an occurrence is one unit high.
type chart struct {
	Width, Height int
	// Bands starts with the most severe, which is at the bottom.
	Bands          []band
	XTicks, YTicks []tick
	Columns        []column
	// Weeks has every seventh day, newest first.
	Weeks []triage.Day
}

type band struct {
	// Class is the CSS class for the band's color.
	Label, Class, Path string
	// Last is the count on the last day.
	Last  int
	count func(triage.Day) int
}

// Count returns the band's height on a day.
func (b band) Count(d triage.Day) int { return b.count(d) }

// listBands returns the bands without their paths, from the bottom to the top.
func listBands() []band {
	var bands []band
	for _, rank := range []findings.Rank{findings.Critical, findings.High, findings.Medium, findings.Low, findings.Unknown} {
		label := severityOf(rank)
		bands = append(bands, band{Label: label, Class: strings.ToLower(label), count: func(d triage.Day) int { return d.Open[rank] }})
	}
	return append(bands, band{Label: "Last known", Class: "stale", count: func(d triage.Day) int { return d.LastKnown }})
}

type tick struct{ Position, Label, Anchor string }

// column is the area of one day, with its tooltip.
type column struct {
	X     int
	Title string
}

// newChart returns nil if nothing was open on any of the days.
func newChart(days []triage.Day) *chart {
	highest := 0
	for _, d := range days {
		highest = max(highest, d.Total())
	}
	if highest == 0 {
		return nil
	}
	step := chooseStep(highest)
	c := &chart{Width: len(days), Height: (highest + step - 1) / step * step}
	for value := 0; value <= c.Height; value += step {
		c.YTicks = append(c.YTicks, tick{Position: formatPercent(c.Height-value, c.Height), Label: formatNumber(value)})
	}
	c.XTicks = []tick{{"0%", formatDay(days[0]), "start"}, {"100%", formatDay(days[len(days)-1]), "end"}}
	if len(days) > 6 {
		for _, i := range []int{len(days) / 3, 2 * len(days) / 3} {
			c.XTicks = append(c.XTicks, tick{formatPercent(2*i+1, 2*len(days)), formatDay(days[i]), "middle"})
		}
	}
	below := make([]int, len(days))
	for _, b := range listBands() {
		if slices.ContainsFunc(days, func(d triage.Day) bool { return b.count(d) > 0 }) {
			b.Path, b.Last = c.stack(days, b, below), b.count(days[len(days)-1])
			c.Bands = append(c.Bands, b)
		}
	}
	for i, d := range slices.Backward(days) {
		title := fmt.Sprintf("%s: %s open", formatDate(d.Time), formatNumber(d.Total()))
		for _, b := range c.Bands {
			title += fmt.Sprintf("\n%s: %s", b.Label, formatNumber(b.count(d)))
		}
		c.Columns = append(c.Columns, column{i, title})
		if (len(days)-1-i)%7 == 0 {
			c.Weeks = append(c.Weeks, d)
		}
	}
	return c
}

// stack returns the SVG path of a band on top of the counts in below, and adds the band to those counts.
func (c *chart) stack(days []triage.Day, b band, below []int) string {
	var path strings.Builder
	fmt.Fprintf(&path, "M0 %d", c.Height-below[0])
	for i, d := range days {
		fmt.Fprintf(&path, "V%dH%d", c.Height-below[i]-b.count(d), i+1)
	}
	for i, d := range slices.Backward(days) {
		fmt.Fprintf(&path, "V%dH%d", c.Height-below[i], i)
		below[i] += b.count(d)
	}
	return path.String() + "Z"
}

// chooseStep returns the smallest round distance between grid lines with which five of them reach a value.
func chooseStep(highest int) int {
	for magnitude := 1; ; magnitude *= 10 {
		for _, factor := range []int{1, 2, 5} {
			if step := factor * magnitude; 5*step >= highest {
				return step
			}
		}
	}
}

func formatDay(d triage.Day) string { return d.Time.UTC().Format("Jan 2") }
