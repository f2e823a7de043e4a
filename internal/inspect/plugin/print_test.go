// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"
	"unicode"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const xz = "CVE-2024-3094"

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newFinding returns an open Finding that lists one of its 30 entries. The Finding and its Deployment both have the given name.
func newFinding(name string, severity candorv1alpha1.Severity) candorv1alpha1.Finding {
	return candorv1alpha1.Finding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name, Labels: map[string]string{candorv1alpha1.LabelState: "open"}},
		Spec: candorv1alpha1.FindingSpec{
			Source: candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: name, Container: "app"},
			Evidence: &candorv1alpha1.Evidence{
				Digest: name, Total: 30, BySeverity: candorv1alpha1.SeverityCounts{High: 2},
				Top: []candorv1alpha1.Entry{{ID: "CVE-1", Severity: "CRITICAL", Package: "xz", InstalledVersion: "5.6.0"}},
			},
		},
		Status: candorv1alpha1.FindingStatus{
			Severity: severity, VerificationOutcome: candorv1alpha1.OutcomeStillPresent, FirstSeenTime: metav1.NewTime(noon),
		},
	}
}

func TestOutputContainsNoControlCharacters(t *testing.T) {
	f := newFinding("web", "HIGH")
	f.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-1\x1b[2J"}}
	f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionVerified, Message: "Detected\x1b[2J"}}
	f.Spec.Source.Name, f.Spec.Summary = "web\nCRITICAL\x1b]0;title\x07", "1 HIGH\u009b2J"
	history := triage.History{Finding: &f}
	var out bytes.Buffer
	g, cmd := NewWithT(t), &cobra.Command{}
	cmd.SetErr(&out)
	printWarnings(cmd, "", []string{f.Spec.Source.Name})
	g.Expect(printSteps(&out, &f, history.Steps(noon))).To(Succeed())
	g.Expect(printProblems(&out, []clusterProblem{{Cluster: "eu\x1b[2J", Problem: triage.RankProblems([]candorv1alpha1.Finding{f}, nil, noon)[0]}})).To(Succeed())
	g.Expect(strings.FieldsFunc(out.String(), func(r rune) bool { return !unicode.IsControl(r) || r == '\n' })).To(BeEmpty())
	g.Expect(out.String()).NotTo(ContainSubstring("\nCRITICAL"))
}

func TestAnUnknownFixIsNotShownAsNoFix(t *testing.T) {
	var out bytes.Buffer
	g := NewWithT(t)
	g.Expect(printOccurrences(&out, []triage.Occurrence{{Workload: "Job/copy"}, {Workload: "Job/scan", Package: "xz"}}, noon)).To(Succeed())
	g.Expect(findLine(out.String(), "Job/copy")).To(HaveSuffix("<unknown> <unknown>"))
	g.Expect(findLine(out.String(), "Job/scan")).To(HaveSuffix("no fix <unknown>"))
}

func TestATableFitsATerminalAndStaysWholeInAPipe(t *testing.T) {
	g, reason := NewWithT(t), strings.Repeat("many words ", 20)+"end"
	problems := []clusterProblem{{Problem: triage.Problem{
		Severity: "CRITICAL", Namespace: "customer-billing-production", Workload: "StatefulSet/" + strings.Repeat("long-", 12), Finding: "its-name", Reason: reason,
	}}}
	var narrow, piped bytes.Buffer
	g.Expect(errors.Join(printProblems(terminal{&narrow, 120}, problems), printProblems(&piped, problems))).To(Succeed())
	g.Expect(strings.Split(narrow.String(), "\n")).To(HaveEach(MatchRegexp(`^.{0,120}$`)))
	g.Expect(strings.Count(narrow.String(), "words")).To(Equal(20))
	g.Expect(findLine(piped.String(), "its-name")).To(HaveSuffix(reason))
}

func TestANarrowTableSplitsNoWord(t *testing.T) {
	var out bytes.Buffer
	g, rows := NewWithT(t), [][]string{{"A", "B"}, {"application: opt/tools", strings.Repeat("some words ", 4)}}
	g.Expect(printTable(terminal{&out, 25}, rows)).To(Succeed())
	g.Expect(out.String()).To(ContainSubstring("application:"))
}

func TestJSONEscapesInvisibleCharacters(t *testing.T) {
	var out bytes.Buffer
	g := NewWithT(t)
	g.Expect(printJSON(&out, "ü\u009b\u202e\U000e0001")).To(Succeed())
	g.Expect(out.String()).To(Equal(`"ü\u009b\u202e\udb40\udc01"` + "\n"))
}

func TestCOLUMNSDoesNotWrapAPipe(t *testing.T) {
	t.Setenv("COLUMNS", "40")
	g, cell := NewWithT(t), strings.Repeat("word ", 20)+"end"
	reader, writer, err := os.Pipe()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(errors.Join(printTable(fitTerminal(writer), [][]string{{"REASON"}, {cell}}), writer.Close())).To(Succeed())
	g.Expect(io.ReadAll(reader)).To(BeEquivalentTo("REASON\n" + cell + "\n"))
	g.Expect(reader.Close()).To(Succeed())
}

func TestATextWrapsAroundACommandButNotWithinIt(t *testing.T) {
	for text, want := range map[string][]string{
		`Run "flux resume hr web". Then merge`:       {"Run", `"flux resume hr web".`, "Then", "merge"},
		"Run kubectl candor check. Then merge":       {"Run", "kubectl candor check.", "Then", "merge"},
		"Now run: kubectl apply -k . -n shop":        {"Now", "run:", "kubectl apply -k . -n shop"},
		`Run: kubectl patch pod web -p '{"a": "b"}'`: {"Run:", `kubectl patch pod web -p '{"a": "b"}'`},
		"Run oc get pods. Or run oc get jobs":        {"Run", "oc get pods.", "Or", "run", "oc get jobs"},
	} {
		NewWithT(t).Expect(splitWords(text)).To(Equal(want))
	}
}
