// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

const barWidth = 24

// meter prints the progress of a build. On a terminal, it redraws a single line, which must be short enough not to wrap. If the output is
// not a terminal, meter prints a line at each 10% increment.
type meter struct {
	out      io.Writer
	terminal bool
	title    string
	shown    string // current text of the progress line
	step     int    // last printed percentage, divided by 10
}

func newMeter(out io.Writer, terminal bool, title string) *meter {
	return &meter{out: out, terminal: terminal, title: title}
}

func isTerminal(file *os.File) bool {
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

func (m *meter) start() {
	fmt.Fprintf(m.out, "▸ %s: building (first run only, can take minutes) …\n", m.title)
	m.show("Go modules", 0)
}

func (m *meter) printWaiting() {
	fmt.Fprintf(m.out, "▸ %s: waiting for another process to finish building …\n", m.title)
}

func (m *meter) show(what string, percent int) {
	if !m.terminal {
		if step := percent / 10; step > m.step {
			m.step = step
			fmt.Fprintf(m.out, "  %s %d%%\n", what, percent)
		}
		return
	}
	filled := percent * barWidth / 100
	bar := strings.Repeat("=", filled) + ">" + strings.Repeat(" ", barWidth-filled)
	if line := fmt.Sprintf("  [%s] %s %d%%", bar, what, percent); line != m.shown {
		m.shown = line
		fmt.Fprintf(m.out, "\r%s\x1b[K", line)
	}
}

// clearLine clears the progress line so that other output starts on an empty line.
func (m *meter) clearLine() {
	if m.terminal && m.shown != "" {
		fmt.Fprint(m.out, "\r\x1b[K")
		m.shown = ""
	}
}

func (m *meter) printSummary(took time.Duration, dir string) {
	m.clearLine()
	fmt.Fprintf(m.out, "  built in %s, stored in %s\n", took.Round(time.Second), dir)
}
