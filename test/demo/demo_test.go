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
)

func TestDemo(t *testing.T) {
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		t.Skip("KUBEBUILDER_ASSETS is not set; make test sets it")
	}
	g := NewWithT(t)
	t.Setenv("TMPDIR", t.TempDir())
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	out := &visitor{interrupt: interrupt}
	err := run(ctx, settings{tour: "fleet", started: time.Now()}, &terminal{out: out})
	t.Log(out.String())
	g.Expect(errors.Join(err, out.err)).To(Succeed())
	g.Expect(out.page).To(And(ContainSubstring("payments/ledger"), MatchRegexp(`\dd overdue`), ContainSubstring("% on time")))
	g.Expect(out.page).To(ContainSubstring("12 of 12 containers"), "each workload has a Pod and a current report")
	weeks := regexp.MustCompile(`<td class="number">[1-9]\d*</td></tr>`).FindAllString(out.page, -1)
	g.Expect(weeks).To(HaveLen(13), "weeks with open vulnerabilities")
	var costs []string
	for line := range strings.Lines(out.String()) {
		if strings.HasPrefix(line, "→") {
			costs = append(costs, strings.TrimSpace(line))
		}
	}
	g.Expect(costs).To(HaveExactElements(
		HaveSuffix("writes: 6, LLM requests: 1, messages: 0"), // two Findings: one create and two status updates each
		HaveSuffix("LLM requests: 1, messages: 1"),            // a new CVE in both Findings
		HaveSuffix("LLM requests: 1, messages: 0"),            // patched
		HaveSuffix("writes: 0, LLM requests: 0, messages: 0"), // rescanned and rolled out
		HaveSuffix("LLM requests: 0, messages: 2"),            // the budget is exhausted
	))
	g.Expect(out.String()).To(MatchRegexp(newCVE + `.*zlib.*fixed in 1\.3\.1-r0.* is new in 2 workloads`))
	g.Expect(out.String()).To(MatchRegexp(`Fixed +13 +` + newCVE))
	g.Expect(withoutTimes(out.String())).To(HavePrefix(withoutTimes(readRecording(t, "../../docs/demo.svg"))), "docs/demo.svg is out of date: run make recording")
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
	emptyLines = regexp.MustCompile(`\n+`)
	padding    = regexp.MustCompile(` +`)
	// writes matches counts that depend on whether the LLM responds before a message is sent.
	writes    = regexp.MustCompile(`writes: [1-9]\d*(, LLM requests: \d+, messages: [1-9])`)
	durations = regexp.MustCompile(`\b(\d+m)?\d+s\b`)
)

func withoutTimes(text string) string {
	text = writes.ReplaceAllString(text, "writes: N$1")
	return durations.ReplaceAllString(padding.ReplaceAllString(emptyLines.ReplaceAllString(text, "\n"), " "), "0s")
}
