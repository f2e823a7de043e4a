// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"html"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/needs"
)

func TestDemo(t *testing.T) {
	needs.ControlPlane(t)
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	out := &visitor{interrupt: interrupt}
	err := run(ctx, settings{tour: "budget", started: time.Now()}, &terminal{out: out})
	t.Log(out.String())
	g.Expect(errors.Join(err, out.err)).To(Succeed())
	g.Expect(out.page).To(And(ContainSubstring("Merge gateway"), ContainSubstring("Update or rebuild catalog"), MatchRegexp(`\dd overdue`),
		ContainSubstring("% on time")))
	g.Expect(out.page).To(ContainSubstring("12 of 12 containers"), "each workload has a Pod and a current report")
	weeks := regexp.MustCompile(`<td class="number">[1-9]\d*</td></tr>`).FindAllString(out.page, -1)
	g.Expect(weeks).To(HaveLen(quarterDays/7+1), "weeks with open vulnerabilities")
	expectStory(g, out.String())
	g.Expect(outline(out.String())).To(HavePrefix(outline(readRecording(t, "../../docs/demo.svg"))), "docs/demo.svg is out of date: run make recording")
}

func TestFleetTour(t *testing.T) {
	needs.ControlPlane(t)
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	var out bytes.Buffer
	err := run(t.Context(), settings{tour: "fleet", once: true}, &terminal{out: &out})
	t.Log(out.String())
	g.Expect(err).NotTo(HaveOccurred())
	steps := regexp.MustCompile(`(?m)^\d+\. .*`).Split(out.String(), -1)
	g.Expect(steps).To(HaveLen(7), "the introduction and six steps")
	haveCounts := func(pipeline string, matched, applied, failed int) OmegaMatcher {
		return MatchRegexp(`%s .* Synced +%d +%d +%d `, pipeline, matched, applied, failed)
	}
	g.Expect(steps[1]).To(And(haveCounts("logs-canary", 3, 3, 0), haveCounts("logs-stable", 27, 27, 0)))
	g.Expect(steps[2]).To(And(ContainSubstring("reach 30 collectors"), ContainSubstring("gaining 27")), "the preview")
	g.Expect(steps[3]).To(And(haveCounts("logs-canary", 3, 0, 3), haveCounts("logs-stable", 27, 27, 0)), "the rejection")
	g.Expect(steps[4]).To(And(ContainSubstring("logs-canary"), Not(ContainSubstring("logs-stable"))), "the message")
	g.Expect(steps[5]).To(haveCounts("logs-canary", 3, 3, 0), "the rollback")
}

func expectStory(g *WithT, output string) {
	steps := regexp.MustCompile(`(?m)^\d+\. .*`).Split(output, -1)
	g.Expect(steps).To(HaveLen(10), "the introduction and nine steps")
	haveCost := func(findings, messages, explanations int) OmegaMatcher {
		return MatchRegexp(`→ .* %d Findings?, .* %d Slack messages?, .* %d explanations?`, findings, messages, explanations)
	}
	g.Expect(steps[1]).To(haveCost(2, 0, 1), "the first scan")
	g.Expect(steps[2]).To(And(haveCost(2, 1, 1), ContainSubstring(newCVE)), "the new CVE")
	g.Expect(steps[3]).To(haveCost(0, 0, 0), "the rescan")
	g.Expect(steps[4]).To(And(MatchRegexp(`TradeOff: 1\.27\.6 .*CVE-2026-90002`), MatchRegexp(`Better: .*1\.27\.5`)))
	g.Expect(steps[5]).To(And(MatchRegexp(`#1 .*nginx.* 1\.27\.5`), ContainSubstring("Candor rendered"), ContainSubstring(newCVE)))
	g.Expect(steps[5]).To(ContainSubstring("Candor merges this pull request itself"))
	for _, w := range workloads {
		g.Expect(steps[5]).To(MatchRegexp(`apps/%s.yaml\n  - +image: \S+/nginx:1\.27\.1\n  \+ +image: \S+/nginx:1\.27\.5\n`, w.name))
	}
	g.Expect(steps[5]).NotTo(ContainSubstring("production/"))
	g.Expect(steps[6]).To(MatchRegexp(`(?s)StagingFirst: .*has run in staging.*/pull/1\b`), "production's wait")
	g.Expect(steps[7]).To(And(MatchRegexp(`(?m)^Resolved: Fixed at .* by \S+:\S+\.$`), MatchRegexp(`Fixed +13 +`+newCVE)))
	g.Expect(steps[8]).To(And(MatchRegexp(`#2 .*nginx.* 1\.27\.5`), MatchRegexp(`In\s+staging,\s+all\s+Pods\s+were\s+ready`),
		MatchRegexp(`production/web.yaml\n  - .*:1\.27\.1\n  \+ .*:1\.27\.5\n`), ContainSubstring("Candor merged #2")), "production's pull request")
	g.Expect(steps[9]).To(haveCost(1, 2, 0), "the exhausted budget")
}

// visitor collects the demo's output. When the demo offers the web page, visitor reads the page and then interrupts the demo.
type visitor struct {
	bytes.Buffer
	interrupt context.CancelFunc
	page      string
	err       error
}

func (v *visitor) Write(text []byte) (int, error) {
	if address := strings.TrimSpace(string(text)); strings.HasPrefix(address, "http://127.0.0.1:") {
		defer v.interrupt()
		for v.err == nil && (v.page == "" || strings.Contains(v.page, `id="progress"`)) {
			time.Sleep(50 * time.Millisecond)
			var response *http.Response
			if response, v.err = http.Get(address); v.err == nil {
				content, err := io.ReadAll(response.Body)
				v.page, v.err = string(content), errors.Join(err, response.Body.Close())
			}
		}
	}
	return v.Buffer.Write(text)
}

// readRecording extracts the non-empty lines of text from the SVG recording at path.
func readRecording(t *testing.T, path string) string {
	t.Helper()
	svg, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	for _, line := range regexp.MustCompile(`(?m)^<text .*?>(.*)</text>$`).FindAllSubmatch(svg, -1) {
		text.WriteString(html.UnescapeString(string(line[1])) + "\n")
	}
	return text.String()
}

var (
	// quoted matches the text of messages and pull requests, which is indented.
	quoted     = regexp.MustCompile(`(?m)^    .*`)
	emptyLines = regexp.MustCompile(`\n+`)
	padding    = regexp.MustCompile(` +`)
	durations  = regexp.MustCompile(`\b(\d+[dhms])+\b`)
	timestamps = regexp.MustCompile(`\d{4}-\d\d-\d\d \d\d:\d\d UTC`)
)

// outline removes the quotations and the times from the demo's output.
func outline(text string) string {
	text = quoted.ReplaceAllString(text, "")
	text = emptyLines.ReplaceAllString(text, "\n")
	text = padding.ReplaceAllString(text, " ")
	text = timestamps.ReplaceAllString(text, "TIME")
	return durations.ReplaceAllString(text, "0s")
}
