// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"strings"
	"time"
)

// recording is an io.Writer that records each line with a timestamp.
type recording struct {
	started time.Time
	lines   []recordedLine
	partial []byte
}

type recordedLine struct {
	after time.Duration
	text  string
}

func (r *recording) Write(p []byte) (int, error) {
	r.partial = append(r.partial, p...)
	for {
		end := bytes.IndexByte(r.partial, '\n')
		if end < 0 {
			return len(p), nil
		}
		r.lines = append(r.lines, recordedLine{after: time.Since(r.started), text: string(r.partial[:end])})
		r.partial = r.partial[end+1:]
	}
}

const (
	// maxPause is the maximum time between two lines in the animation.
	maxPause      = 2 * time.Second
	svgLineHeight = 19
	svgHeader     = `<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" viewBox="0 0 1000 %[1]d" role="img" aria-label="Terminal recording of make demo">
<style>
text { font: 13px ui-monospace, SFMono-Regular, Menlo, Consolas, monospace; fill: #d0d7de; white-space: pre; animation: show 1ms both }
.title { fill: #56d4dd; font-weight: bold }
.command { fill: #8b949e }
.removed { fill: #ff7b72 }
.added { fill: #7ee787 }
.cost { fill: #fff; font-weight: bold }
@keyframes show { from { opacity: 0 } to { opacity: 1 } }
@media (prefers-reduced-motion) { text { animation: none } }
</style>
<rect width="1000" height="%[1]d" rx="8" fill="#161b22"/>
`
)

var titleLine = regexp.MustCompile(`^\d+\. `)

// SVG returns an animated image of the recording.
func (r *recording) SVG() []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, svgHeader, (len(r.lines)+2)*svgLineHeight)
	var delay, previous time.Duration
	for i, line := range r.lines {
		delay += min(line.after-previous, maxPause)
		previous = line.after
		class := ""
		switch {
		case line.text == "":
			continue
		case titleLine.MatchString(line.text):
			class = ` class="title"`
		case strings.HasPrefix(line.text, "$ "):
			class = ` class="command"`
		case strings.HasPrefix(line.text, "→ "):
			class = ` class="cost"`
		case strings.HasPrefix(line.text, removedPrefix):
			class = ` class="removed"`
		case strings.HasPrefix(line.text, addedPrefix):
			class = ` class="added"`
		}
		fmt.Fprintf(&b, "<text x=\"16\" y=\"%d\"%s style=\"animation-delay: %.1fs\">%s</text>\n",
			(i+2)*svgLineHeight, class, delay.Seconds(), html.EscapeString(line.text))
	}
	b.WriteString("</svg>\n")
	return b.Bytes()
}
