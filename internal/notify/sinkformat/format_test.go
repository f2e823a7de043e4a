// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

var update = flag.Bool("update", false, "update the files in testdata")

func TestTheFormatsMatchTheFilesInTestdata(t *testing.T) {
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			g := NewWithT(t)
			var encoded []json.RawMessage
			for _, m := range exampleMessages(sink) {
				r, err := m.Request()
				g.Expect(err).NotTo(HaveOccurred())
				encoded = append(encoded, r.Body)
			}
			var text bytes.Buffer
			encoder := json.NewEncoder(&text)
			encoder.SetIndent("", "  ")
			encoder.SetEscapeHTML(false)
			g.Expect(encoder.Encode(encoded)).To(Succeed())
			file := filepath.Join("testdata", string(format)+".json")
			if *update {
				g.Expect(os.MkdirAll("testdata", 0o755)).To(Succeed())
				g.Expect(os.WriteFile(file, text.Bytes(), 0o644)).To(Succeed())
			}
			want, err := os.ReadFile(file)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(text.String()).To(Equal(string(want)), "to update the file, run: go test ./internal/notify/sinkformat -update")
		})
	}
}

func TestReceiversAcceptAllMessages(t *testing.T) {
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			server := sinkserver.Start(sinkserver.Options{SigningKey: "signing-key"})
			defer server.Close()
			messages := exampleMessages(sink)
			NewWithT(t).Expect(messages).NotTo(BeEmpty())
			NewWithT(t).Expect(bodies.Post(t, server, format, messages)).To(BeEmpty())
		})
	}
}

func TestReceiversAcceptManyLongEvents(t *testing.T) {
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			server := sinkserver.Start(sinkserver.Options{})
			defer server.Close()
			target := newTarget(func(p *candorv1alpha1.SignalPolicy) {
				p.Spec.Sinks, p.Status.Sinks[0].Name = []candorv1alpha1.Sink{sink}, sink.Name
			})
			long := func(f *candorv1alpha1.Finding) {
				f.Spec.Source = candorv1alpha1.Source{Provider: "trivy", Kind: strings.Repeat("k", 63), Name: strings.Repeat("<", 253), Container: strings.Repeat("ü", 120)}
				f.Spec.Summary = strings.Repeat("&", 1024)
			}
			var findings []*candorv1alpha1.Finding
			for i := range 250 {
				findings = append(findings, newFinding(fmt.Sprint("f", i), "HIGH", long))
			}
			messages := target.Plan(findings, noon).Messages
			NewWithT(t).Expect(bodies.Post(t, server, format, messages)).To(BeEmpty())
			for _, r := range server.Requests() {
				NewWithT(t).Expect(len(r.Body)).To(BeNumerically("<", 1<<20))
			}
		})
	}
}

func TestMessagesNameTheCluster(t *testing.T) {
	for format, sink := range bodies.Sinks {
		for _, m := range exampleMessages(sink) {
			r, err := m.Request()
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(string(r.Body)).To(ContainSubstring("prod"), "%s, %s", format, m.Kind)
		}
	}
}

func TestMessagesContainNoLLMOutput(t *testing.T) {
	explained := func(f *candorv1alpha1.Finding) {
		f.Status.Hypotheses = []candorv1alpha1.Hypothesis{{Cause: "written by an LLM", Rationale: "written by an LLM"}}
	}
	for format, sink := range bodies.Sinks {
		for _, m := range exampleMessages(sink, explained) {
			r, err := m.Request()
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(string(r.Body)).NotTo(ContainSubstring("written by an LLM"), format)
		}
	}
}

func hostileText(r *rand.Rand) string {
	var b strings.Builder
	for range 1 + r.IntN(30) {
		b.WriteString(bodies.HostileTexts[r.IntN(len(bodies.HostileTexts))])
	}
	return "a" + b.String() + "z"
}

var codePattern = regexp.MustCompile("`[^`\n]+`")

func TestSlackDoesNotInterpretThirdPartyText(t *testing.T) {
	joinSlackText := func(m notify.Message) string {
		var texts []string
		for _, block := range bodies.Slack(m.Message).Blocks {
			texts = append(texts, block.Text.Text)
		}
		return strings.Join(append(texts, bodies.Slack(m.Message).Text), "\n")
	}
	want := exampleMessages(bodies.Sinks[sinkserver.Slack], func(f *candorv1alpha1.Finding) { f.Spec.Source.Name = f.Name })
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 0))
		hostile := func(f *candorv1alpha1.Finding) {
			f.Spec.Source.Kind, f.Spec.Source.Name, f.Spec.Source.Container, f.Spec.Summary = hostileText(r), f.Name+hostileText(r), hostileText(r), hostileText(r)
		}
		for i, m := range exampleMessages(bodies.Sinks[sinkserver.Slack], hostile) {
			g := NewWithT(t)
			text := joinSlackText(m)
			g.Expect(text).NotTo(ContainSubstring("<"))
			g.Expect(text).NotTo(MatchRegexp(`(^|[^\pL\pN])@`), "a mention")
			g.Expect(codePattern.ReplaceAllString(text, "`code`")).To(Equal(codePattern.ReplaceAllString(joinSlackText(want[i]), "`code`")), "seed %d: text outside of code", seed)
		}
	}
}
