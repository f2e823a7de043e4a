// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

var reportTypes = findings.ReportTypes{Reports(), PolicyReports()}

// readReport returns the results in report, and checks that the cache decodes all fields that they depend on.
func readReport(t *testing.T, report *unstructured.Unstructured) ([]findings.Report, error) {
	t.Helper()
	reportType := findReportType(report)
	reports.Decode(t, reportType, report)
	results, drop := reportType.Read(report)
	if drop != nil {
		return results, drop
	}
	return results, nil
}

func findReportType(report *unstructured.Unstructured) findings.ReportType {
	for _, reportType := range reportTypes {
		if reportType.Kind == report.GroupVersionKind() {
			return reportType
		}
	}
	panic("no report type reads " + report.GetKind())
}

func newWebReport(results ...any) *unstructured.Unstructured {
	return builder.OpenReport("team-a", "r-1", results, builder.Scope("Deployment", "web"))
}

func newKyvernoResult(rule, outcome, severity string, objects ...any) map[string]any {
	return builder.Result("kyverno", "require-limits", rule, outcome, severity, objects...)
}

func newSubject(kind, name string) findings.Subject {
	return findings.Subject{Namespace: "team-a", Kind: kind, Name: name}
}

func TestFailedRulesInAScopedReportBecomeEntries(t *testing.T) {
	for name, build := range map[string]func(string, string, []any, ...func(*unstructured.Unstructured)) *unstructured.Unstructured{
		"a Report": builder.OpenReport, "a PolicyReport": builder.PolicyReport,
	} {
		t.Run(name, func(t *testing.T) {
			reports, err := readReport(t, build("team-a", "r-1", []any{
				newKyvernoResult("memory", "fail", "medium"), newKyvernoResult("cpu", "pass", "high"), newKyvernoResult("pids", "skip", "high"),
				newKyvernoResult("disk", "warn", "critical"), newKyvernoResult("net", "error", "critical"), newKyvernoResult("label", "fail", ""), newKyvernoResult("owner", "fail", "info"),
			}, builder.Scope("Deployment", "web")))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			entry := func(rank findings.Rank, rule string) findings.Entry {
				return findings.Entry{Rank: rank, ID: "require-limits/" + rule, Source: "kyverno", Message: "validation error: rule " + rule + " failed"}
			}
			unevaluated := entry(findings.Unknown, "net")
			unevaluated.IsError = true
			NewWithT(t).Expect(reports).To(BeComparableTo([]findings.Report{{
				Subject: newSubject("Deployment", "web"), Name: "r-1", Entries: []findings.Entry{
					entry(findings.Critical, "disk"), entry(findings.Medium, "memory"), entry(findings.Low, "owner"),
					entry(findings.Unknown, "label"), unevaluated,
				},
				Passed: []string{"require-limits/cpu", "require-limits/pids"}, SourcesWithPasses: []string{"kyverno"},
			}}))
		})
	}
}

func TestAResultWithAnExceptionIsNoPass(t *testing.T) {
	withProperties := func(rule, outcome string, properties any) any {
		result := newKyvernoResult(rule, outcome, "high")
		result["properties"] = properties
		return result
	}
	reports, err := readReport(t, newWebReport(
		withProperties("autogen-cpu", "skip", map[string]any{"exceptions": "allow-web"}),
		withProperties("disk", "skip", map[string]any{"process": "background scan"}),
		withProperties("net", "pass", map[string]any{"exceptions": "allow-web"}),
		builder.Result("kyverno", "require-labels", "team", "pass", "high"),
	))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(reports).To(BeComparableTo([]findings.Report{{
		Subject: newSubject("Deployment", "web"), Name: "r-1",
		Excepted: []string{"require-limits/cpu", "require-limits/net"},
		Passed:   []string{"require-labels/team", "require-limits/disk"}, SourcesWithPasses: []string{"kyverno"},
	}}))
}

func TestFalcoResultsAreEventsWithoutAMessage(t *testing.T) {
	reports, err := readReport(t, newWebReport(
		builder.Result("Falco", "syscall", "Escape", "fail", "critical"), builder.Result("Falco", "syscall", "File read", "warn", "medium"),
		builder.Result("Falco", "syscall", "Shell", "skip", "low"), builder.Result("Falco", "syscall", "Trace", "skip", ""),
	))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	event := func(rank findings.Rank, id string) findings.Entry {
		return findings.Entry{Rank: rank, ID: id, Source: "Falco", IsEvent: true}
	}
	NewWithT(t).Expect(reports[0].Entries).To(Equal([]findings.Entry{
		event(findings.Critical, "syscall/Escape"), event(findings.Medium, "syscall/File read"),
		event(findings.Low, "syscall/Shell"), event(findings.Low, "syscall/Trace"),
	}))
}

func TestOnlyMessagesThatCanQuoteASecretAreOmitted(t *testing.T) {
	for _, test := range []struct {
		source, rule string
		isKept       bool
	}{
		{"Trivy ExposedSecrets", "private-key", false},
		{"secret-scanner", "token", false},
		{"Trivy ConfigAudit", "AVD-KSV-0109", false},
		{"Trivy ConfigAudit", "AVD-KSV-0014", true},
		{"Trivy InfraAssessment", "KCV0001", true},
		{"kyverno", "no-secrets-in-env", true},
	} {
		result := builder.Result(test.source, "a title", test.rule, "warn", "critical")
		want := findings.Entry{Rank: findings.Critical, ID: "a title/" + test.rule, Source: test.source}
		if test.isKept {
			want.Message = result["message"].(string)
		}
		reports, err := readReport(t, newWebReport(result))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(reports[0].Entries).To(Equal([]findings.Entry{want}))
		NewWithT(t).Expect(listMessages(newWebReport(result))).To(ConsistOf(HaveField("Text", cmp.Or(want.Message, withheldMessage))))
	}
}

func TestEntryIDsContainThePolicyAndTheRule(t *testing.T) {
	for name, test := range map[string]struct{ source, policy, rule, want string }{
		"with a rule":                               {"kyverno", "p", "r", "p/r"},
		"without a rule":                            {"Falco", "Terminal shell", "", "Terminal shell"},
		"with a rule of the same name":              {"kubewarden", "no-privileged", "no-privileged", "no-privileged"},
		"generated by Kyverno for a workload":       {"kyverno", "p", "autogen-r", "p/r"},
		"generated by Kyverno for a CronJob":        {"Kyverno", "p", "autogen-cronjob-r", "p/r"},
		"generated by a Kyverno ValidatingPolicy":   {"KyvernoValidatingPolicy", "p", "autogen-r", "p/r"},
		"from another tool, with an autogen prefix": {"kubewarden", "p", "autogen-r", "p/autogen-r"},
		"from a namespaced policy":                  {"kyverno", "team-a/p", "r", "team-a/p/r"},
		"with control characters":                   {"x", "p\n", "\tr\x1b", "p/r"},
		"with a name that is too long":              {"x", strings.Repeat("p", 512), "r", strings.Repeat("p", 509) + "…"},
	} {
		t.Run(name, func(t *testing.T) {
			reports, err := readReport(t, newWebReport(builder.Result(test.source, test.policy, test.rule, "fail", "high")))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(reports[0].Entries[0].ID).To(Equal(test.want))
		})
	}
}

func TestResultsInheritTheSourceOfTheReport(t *testing.T) {
	mixed := newWebReport(builder.Result("", "p", "a", "fail", "high"), builder.Result("falco", "p", "b", "fail", "high"))
	mixed.Object["source"] = "kubewarden"
	reports, err := readReport(t, mixed)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(reports).To(HaveLen(1))
	NewWithT(t).Expect([]string{reports[0].Entries[0].Source, reports[0].Entries[1].Source}).To(Equal([]string{"kubewarden", "falco"}))
}

func TestReportsAreSplitByResource(t *testing.T) {
	api, job := builder.Object("team-a", "Deployment", "api"), builder.Object("", "Job", "backup")
	reports, err := readReport(t, builder.PolicyReport("team-a", "falco-policy-report", []any{
		builder.Result("Falco", "Shell in container", "", "fail", "high", api),
		builder.Result("Falco", "Write below etc", "", "fail", "low", api, job),
		newKyvernoResult("cpu", "fail", "medium", api), newKyvernoResult("cpu", "pass", "medium", builder.Object("team-a", "Deployment", "clean")),
	}))
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	ids := map[findings.Subject][]string{}
	for _, report := range reports {
		ids[report.Subject] = []string{}
		for _, entry := range report.Entries {
			ids[report.Subject] = append(ids[report.Subject], entry.ID)
		}
	}
	g.Expect(ids).To(Equal(map[findings.Subject][]string{
		newSubject("Deployment", "api"):   {"Shell in container", "require-limits/cpu", "Write below etc"},
		newSubject("Job", "backup"):       {"Write below etc"},
		newSubject("Deployment", "clean"): {},
	}))
	g.Expect(reports).To(HaveLen(3))
}

func TestReportsWithoutFailuresHaveNoEntries(t *testing.T) {
	for name, report := range map[string]*unstructured.Unstructured{
		"passed rules": newWebReport(newKyvernoResult("cpu", "pass", "high")), "no rules": newWebReport(),
	} {
		t.Run(name, func(t *testing.T) {
			reports, err := readReport(t, report)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(reports).To(HaveLen(1))
			NewWithT(t).Expect(reports[0].Entries).To(BeEmpty())
		})
	}
}

func TestResultsPublishedByCandorAreIgnored(t *testing.T) {
	for _, source := range []string{"candor", "Candor", "CANDOR"} {
		t.Run("source "+source, func(t *testing.T) {
			g := NewWithT(t)
			reports, err := readReport(t, newWebReport(builder.Result(source, "p", "r", "fail", "critical")))
			g.Expect(err).To(HaveField("Reason", findings.DropOwnReport))
			g.Expect(reports).To(BeEmpty())

			reports, err = readReport(t, newWebReport(builder.Result(source, "p", "r", "fail", "critical"), newKyvernoResult("cpu", "fail", "low")))
			g.Expect(err).To(HaveField("Reason", findings.DropOwnReport))
			g.Expect(reports).To(HaveLen(1))
			g.Expect(reports[0].Entries).To(HaveLen(1))
		})
	}
}

func TestRescansDoNotChangeTheEntries(t *testing.T) {
	results := func() []any {
		var all []any
		for i := range 20 {
			all = append(all, newKyvernoResult(fmt.Sprint("rule-", i), "fail", "high"))
		}
		return all
	}
	want, err := readReport(t, newWebReport(results()...))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for name, change := range map[string]func([]any) []any{
		"another order": func(all []any) []any {
			rand.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
			return all
		},
		"other times, categories and properties": func(all []any) []any {
			for _, item := range all {
				result := item.(map[string]any)
				result["timestamp"] = map[string]any{"seconds": int64(1), "nanos": int64(2)}
				result["category"], result["properties"], result["scored"] = "x", map[string]any{"a": "b"}, false
			}
			return all
		},
		"duplicates":    func(all []any) []any { return append(all, results()...) },
		"a passed rule": func(all []any) []any { return append(all, newKyvernoResult("new", "pass", "high")) },
	} {
		t.Run(name, func(t *testing.T) {
			got, err := readReport(t, newWebReport(change(results())...))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(got).To(ConsistOf(HaveField("Entries", BeComparableTo(want[0].Entries))))
		})
	}
}

func TestMessagesAreSanitizedAndTruncated(t *testing.T) {
	long := newKyvernoResult("cpu", "fail", "high")
	long["message"] = "\x1b[31mred\n" + strings.Repeat("x", 600)
	reports, err := readReport(t, newWebReport(long))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(reports[0].Entries[0].Message).To(And(HavePrefix("[31mred x"), HaveLen(maxMessageBytes)))
}

func TestReportsAboutAThousandResourcesAreRead(t *testing.T) {
	var resources, perResource, shared []any
	for i := range maxObjects {
		resources = append(resources, builder.Object("", "Pod", fmt.Sprintf("web-%d", i)))
	}
	for i := range 13 {
		result := builder.Result(strings.Repeat("s", 500), fmt.Sprint("policy-", i), "", "fail", "high", resources...)
		result["message"] = strings.Repeat("m", maxMessageBytes)
		shared = append(shared, result)
	}
	for _, resource := range resources {
		perResource = append(perResource, newKyvernoResult("cpu", "fail", "high", resource), newKyvernoResult("cpu", "fail", "high", resource))
	}
	for name, test := range map[string]struct {
		results []any
		entries int
	}{
		"results with a thousand resources": {shared, 13},
		"results with one resource":         {perResource, 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			report := builder.PolicyReport("team-a", "r-1", test.results)
			results, err := reports.Read(PolicyReports(), report)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(results).To(And(HaveLen(maxObjects), HaveEach(HaveField("Entries", HaveLen(test.entries)))))
		})
	}
}

func TestAPolicyCanNameACheckThatQuotesSecrets(t *testing.T) {
	report := newWebReport(builder.Result("Trivy ConfigAudit", "AVD-KSV-0109", "a title", "fail", "high"))
	NewWithT(t).Expect(listMessages(report)).To(ConsistOf(HaveField("Text", withheldMessage)))
}

func TestEachSourceInAReportOfKyvernoReportsPasses(t *testing.T) {
	report := builder.KyvernoReport("team-a", "Deployment", "web", "")
	report.Object["results"] = []any{builder.Result("ValidatingAdmissionPolicy", "replicas", "", "fail", "")}
	NewWithT(t).Expect(readReport(t, report)).To(ConsistOf(HaveField("SourcesWithPasses", ContainElement("ValidatingAdmissionPolicy"))))
}
