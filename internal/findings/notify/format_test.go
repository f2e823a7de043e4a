// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

var update = flag.Bool("update", false, "update the files in testdata")

var formats = map[sinkserver.Format]candorv1alpha1.Sink{
	sinkserver.Webhook:      {Name: "hook", Type: candorv1alpha1.SinkWebhook},
	sinkserver.SingleEvent:  {Name: candorv1alpha1.WebhookSinkName, Type: candorv1alpha1.SinkWebhook},
	sinkserver.Slack:        {Name: "hook", Type: candorv1alpha1.SinkSlack},
	sinkserver.Teams:        {Name: "hook", Type: candorv1alpha1.SinkTeams},
	sinkserver.CloudEvents:  {Name: "hook", Type: candorv1alpha1.SinkCloudEvents},
	sinkserver.Alertmanager: {Name: "hook", Type: candorv1alpha1.SinkAlertmanager},
}

// exampleMessages returns examples of each kind of message for the given sink.
func exampleMessages(sink candorv1alpha1.Sink, change ...func(*candorv1alpha1.Finding)) []Message {
	recurred := func(f *candorv1alpha1.Finding) {
		f.Status.VerificationOutcome, f.Status.TimesRecurred = candorv1alpha1.OutcomeRecurred, 1
	}
	unsuppressed := func(f *candorv1alpha1.Finding) {
		f.Status.Conditions = suppressedCondition(metav1.ConditionFalse, candorv1alpha1.ReasonSuppressionEnded)
	}
	exploited := func(f *candorv1alpha1.Finding) {
		f.Spec.Evidence = &candorv1alpha1.Evidence{Exploited: []candorv1alpha1.ExploitedVulnerability{
			{ID: "CVE-2024-3094", DateAdded: "2026-02-27"}, {ID: "CVE-2021-44228", DateAdded: "2021-12-10"},
		}}
		f.Status.ExploitedDate = "2026-02-27"
	}
	overdue := func(f *candorv1alpha1.Finding) {
		f.Status.DueTime = metav1.NewTime(noon)
		f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionOverdue, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonOverdue}}
	}
	findings := []*candorv1alpha1.Finding{
		newFinding("created", "CRITICAL"),
		newFinding("exploited", "HIGH", withPreviousState("HIGH/0//2021-12-10"), exploited),
		newFinding("overdue", "HIGH", withPreviousState("HIGH/0///DueSoon"), overdue),
		newFinding("escalated", "CRITICAL", withPreviousState("HIGH/0")),
		newFinding("recurred", "HIGH", withPreviousState("Resolved/0"), recurred),
		newFinding("unsuppressed", "HIGH", withPreviousState("Suppressed"), unsuppressed),
		newFinding("resolved", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeResolved)),
		newFinding("deleted", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeWorkloadGone)),
	}
	for i := range findings {
		for _, c := range change {
			c(findings[i])
		}
	}
	policy := func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Sinks, p.Status.Sinks[0].Name, p.Status.Sinks[0].LastDigestTime = []candorv1alpha1.Sink{sink}, sink.Name, timeAgo(24*time.Hour)
		reset := metav1.NewTime(noon.Add(2 * time.Hour))
		p.Status.Budget = &candorv1alpha1.BudgetStatus{Calls: 50, Tokens: 60000, TokensLeft: 190000, Cost: "0.12", ResetTime: &reset}
		p.Status.Conditions = append(p.Status.Conditions, metav1.Condition{
			Type: candorv1alpha1.ConditionBudgetExhausted, Status: metav1.ConditionTrue, LastTransitionTime: timeAgo(time.Minute),
		})
	}
	summary, _ := newTarget(policy, withoutSummary).DueMessages(findings, noon)
	others, _ := newTarget(policy).DueMessages(findings, noon)
	if sink.Type == candorv1alpha1.SinkAlertmanager {
		return others
	}
	return append(summary, others...)
}

func TestTheFormatsMatchTheFilesInTestdata(t *testing.T) {
	for format, sink := range formats {
		t.Run(string(format), func(t *testing.T) {
			g := NewWithT(t)
			var bodies []json.RawMessage
			for _, m := range exampleMessages(sink) {
				r, err := m.Request()
				g.Expect(err).NotTo(HaveOccurred())
				bodies = append(bodies, r.Body)
			}
			var text bytes.Buffer
			encoder := json.NewEncoder(&text)
			encoder.SetIndent("", "  ")
			encoder.SetEscapeHTML(false)
			g.Expect(encoder.Encode(bodies)).To(Succeed())
			file := filepath.Join("testdata", string(format)+".json")
			if *update {
				g.Expect(os.MkdirAll("testdata", 0o755)).To(Succeed())
				g.Expect(os.WriteFile(file, text.Bytes(), 0o644)).To(Succeed())
			}
			want, err := os.ReadFile(file)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(text.String()).To(Equal(string(want)), "to update the file, run: go test ./internal/findings/notify -update")
		})
	}
}

// postMessages sends messages to server and returns any problems that the server detected.
func postMessages(t *testing.T, server *sinkserver.Server, format sinkserver.Format, messages []Message) []string {
	t.Helper()
	g := NewWithT(t)
	sink, err := url.Parse(server.URL(format))
	g.Expect(err).NotTo(HaveOccurred())
	for _, m := range messages {
		content, err := m.Request()
		g.Expect(err).NotTo(HaveOccurred())
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, content.URL(sink).String(), bytes.NewReader(content.Body))
		g.Expect(err).NotTo(HaveOccurred())
		request.Header = content.Header([]byte("signing-key"), noon)
		response, err := server.Client().Do(request)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response.Body.Close()).To(Succeed())
	}
	var problems []string
	for _, r := range server.Requests() {
		problems = append(problems, r.Problems...)
	}
	return problems
}

func TestReceiversAcceptAllMessages(t *testing.T) {
	for format, sink := range formats {
		t.Run(string(format), func(t *testing.T) {
			server := sinkserver.Start(sinkserver.Options{SigningKey: "signing-key"})
			defer server.Close()
			messages := exampleMessages(sink)
			NewWithT(t).Expect(messages).NotTo(BeEmpty())
			NewWithT(t).Expect(postMessages(t, server, format, messages)).To(BeEmpty())
		})
	}
}

func TestReceiversAcceptManyLongEvents(t *testing.T) {
	for format, sink := range formats {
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
			messages, _ := target.DueMessages(findings, noon)
			NewWithT(t).Expect(postMessages(t, server, format, messages)).To(BeEmpty())
			for _, r := range server.Requests() {
				NewWithT(t).Expect(len(r.Body)).To(BeNumerically("<", 1<<20))
			}
		})
	}
}

func TestMessagesNameTheCluster(t *testing.T) {
	for format, sink := range formats {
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
	for format, sink := range formats {
		for _, m := range exampleMessages(sink, explained) {
			r, err := m.Request()
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(string(r.Body)).NotTo(ContainSubstring("written by an LLM"), format)
		}
	}
}

// hostileTexts lists malicious strings that a third party could include in a name or summary.
var hostileTexts = []string{
	"<!channel>", "<!here|x>", "<@U024BE7LH>", "<https://evil.example|click>", "@here", "@channel", "x @everyone", "@@here", "[click](https://evil.example)",
	"`", "```", "*", "_", "~", "\n", "\r\n", "\n> ", "\x00", "\x1b[31m", "\u202e", "\u2028", "\u200b", "\xff\xfe", `"`, `\`, `","severity":"LOW`, "&lt;!channel&gt;", "&", ":boom:", "{{ .Labels }}", "{", "{{DATE(2026-03-01T12:00:00Z)}}", "<at>General</at>", "é", "漢字", "😀", " ", "a",
}

func hostileText(r *rand.Rand) string {
	var b strings.Builder
	for range 1 + r.IntN(30) {
		b.WriteString(hostileTexts[r.IntN(len(hostileTexts))])
	}
	return "a" + b.String() + "z"
}

var codePattern = regexp.MustCompile("`[^`\n]+`")

func TestSlackDoesNotInterpretThirdPartyText(t *testing.T) {
	joinSlackText := func(m Message) string {
		var texts []string
		for _, block := range slackBody(m).Blocks {
			texts = append(texts, block.Text.Text)
		}
		return strings.Join(append(texts, slackBody(m).Text), "\n")
	}
	want := exampleMessages(formats[sinkserver.Slack])
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 0))
		hostile := func(f *candorv1alpha1.Finding) {
			f.Spec.Source.Kind, f.Spec.Source.Name, f.Spec.Source.Container, f.Spec.Summary = hostileText(r), hostileText(r), hostileText(r), hostileText(r)
		}
		for i, m := range exampleMessages(formats[sinkserver.Slack], hostile) {
			g := NewWithT(t)
			text := joinSlackText(m)
			g.Expect(text).NotTo(ContainSubstring("<"))
			g.Expect(text).NotTo(MatchRegexp(`(^|[^\pL\pN])@`), "a mention")
			g.Expect(codePattern.ReplaceAllString(text, "`code`")).To(Equal(codePattern.ReplaceAllString(joinSlackText(want[i]), "`code`")), "seed %d: text outside of code", seed)
		}
	}
}
