// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/builder"
)

// newRecordedFinding returns a Finding whose history has had latestID for 20 days. Its evidence lists no entry.
func newRecordedFinding(name, provider string) *candorv1alpha1.Finding {
	f, entries := newFinding(name, "HIGH"), []findings.Entry{{ID: latestID, Rank: findings.High}}
	f.Spec.Source.Provider, f.Spec.Source.Kind, f.Spec.Source.Container = provider, "StatefulSet", "nginx"
	f.Spec.Selection = "min=HIGH"
	f.Spec.Evidence.Top, f.Spec.Evidence.Total, f.Spec.Evidence.Digest = nil, 1, "same"
	scan := history.Scan{Entries: entries, Unsuppressed: entries, Filter: policy.Filter{MinRank: findings.High}}
	f.Spec.History = history.Update(nil, scan, noon.AddDate(0, 0, -20)).History
	return &f
}

// newRHACSNamespace is read by a user who sees neither the policy nor another scanner's reports.
func newRHACSNamespace(t *testing.T) *storedResources {
	for _, name := range []string{"ROX_ENDPOINT", "ROX_API_TOKEN", "ROX_CLUSTER", "ROX_CA_CERT_FILE", "ROX_API_TOKEN_FILE"} {
		t.Setenv(name, "")
	}
	s, f := &storedResources{forbidden: append([]string{"VulnerabilityReport"}, outsideTheViewRole...)}, newRecordedFinding("app-0", "rhacs")
	f.Status.ClusterPolicies = []string{"platform"}
	s.addWorkload(t, "app-0", nil, reportsMissing)
	s.put(t, load.Findings, f)
	return s
}

func startCentral(t *testing.T, fault rhacsserver.Fault, clusters ...string) *rhacsserver.Server {
	central, caFile := rhacsserver.Start(), filepath.Join(t.TempDir(), "ca.crt")
	t.Cleanup(central.Close)
	central.SetScanner(rhacsserver.Scanner{Now: func() time.Time { return noon }})
	NewWithT(t).Expect(os.WriteFile(caFile, []byte(central.Secret("")["ca.crt"]), 0o600)).To(Succeed())
	t.Setenv("ROX_ENDPOINT", strings.TrimPrefix(central.URL, "https://"))
	t.Setenv("ROX_API_TOKEN", rhacsserver.Token)
	t.Setenv("ROX_CA_CERT_FILE", caFile)
	scan := &rhacsserver.Scan{OperatingSystem: "debian:12", Vulnerabilities: []rhacsserver.Vulnerability{
		{CVE: latestID, Package: "zlib", Version: "1.2", FixedBy: "1.3", Severity: "IMPORTANT"},
		{CVE: xz, Package: "xz", Version: "5.6", Severity: "MODERATE"},
	}}
	container := rhacsserver.Container{Name: "nginx", Image: "docker.io/nginx:1.27", Digest: "sha256:" + strings.Repeat("a", 64), Scan: scan}
	var workloads []rhacsserver.Workload
	for _, cluster := range clusters {
		workloads = append(workloads, rhacsserver.Workload{
			Cluster: cluster, Namespace: "team-a", Kind: "StatefulSet", Name: "app-0", Containers: []rhacsserver.Container{container},
		})
	}
	central.Set(fault, workloads...)
	return central
}

func (s *storedResources) runSearch(t *testing.T, text string) string {
	output, messages := s.run(t, "cve", text, "-n=team-a", "--exit-code")
	return output + messages
}

func TestWithoutCentralASearchSaysWhatTheFindingsCover(t *testing.T) {
	g, s := NewWithT(t), newRHACSNamespace(t)
	g.Expect(s.runSearch(t, latestID)).To(HaveSuffix(exitFound.Error()))
	for _, text := range []string{xz, "zlib"} {
		g.Expect(s.runSearch(t, text)).To(And(
			HavePrefix(text+" cannot be ruled out"), ContainSubstring("HIGH or above"), ContainSubstring("ROX_ENDPOINT"),
			HaveSuffix(exitIncomplete.Error())))
	}
	for _, forbidden := range [][]string{s.forbidden, nil} {
		s.forbidden = forbidden
		answers := listAnswers(t, s)
		g.Expect(answers["/search?q=nginx@1.2"]).To(ContainSubstring("cannot be ruled out"))
		for name, answer := range answers {
			g.Expect(answer).NotTo(MatchRegexp(`(?i)trivy|vulnerabilityreport`), name)
		}
	}
}

func TestWithCentralTheFullReportsAreRead(t *testing.T) {
	g, s := NewWithT(t), newRHACSNamespace(t)
	central := startCentral(t, rhacsserver.NoFault, "production")
	s.run(t, "top", "-n=team-a")
	newRandomNamespace(t, 1, healthy).runSearch(t, xz)
	g.Expect(central.Requests()).To(BeZero(), "neither top nor a cluster with another scanner needs Central")

	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("MEDIUM"), HaveSuffix(exitFound.Error())))
	g.Expect(central.Requests()).To(Equal(1))
	g.Expect(s.runSearch(t, "zlib@8.0")).To(And(HavePrefix("zlib@8.0 was not found"), Not(MatchRegexp("Warning|exit code"))))
	output, messages := s.run(t, "fix", "statefulset/app-0", "-n=team-a")
	g.Expect(output).To(MatchRegexp(`zlib +1\.2 .* 1\.3`))
	g.Expect(messages).To(BeEmpty())
}

func TestAnOldScanRulesNothingOut(t *testing.T) {
	g, s := NewWithT(t), newRHACSNamespace(t)
	central := startCentral(t, rhacsserver.NoFault, "production")
	central.SetScanner(rhacsserver.Scanner{Now: func() time.Time { return noon.AddDate(0, 0, -8) }})
	g.Expect(s.runSearch(t, "curl")).To(And(HavePrefix("curl cannot be ruled out"), ContainSubstring("utdated"), HaveSuffix(exitIncomplete.Error())))
	g.Expect(s.runSearch(t, xz)).To(HaveSuffix(exitFound.Error()))
	output, _ := s.run(t, "coverage", "-n=team-a")
	g.Expect(output).To(And(ContainSubstring("ReportOutdated"), ContainSubstring("0 of 1")))
}

func TestCoverageNamesAnInitContainerThatCentralOmits(t *testing.T) {
	s := &storedResources{}
	t.Setenv("ROX_CLUSTER", "production")
	startCentral(t, rhacsserver.NoFault, "production")
	workload := builder.StatefulSet("team-a", "app-0")
	workload.Spec.Template.Spec.InitContainers = []corev1.Container{{Name: "migrate", Image: "migrate:1"}}
	pod := builder.Pod("team-a", "app-0-0", workload, "StatefulSet")
	pod.Spec = workload.Spec.Template.Spec
	s.put(t, load.Findings, newRecordedFinding("app-0", "rhacs"))
	s.put(t, load.WorkloadKinds[slices.Index(triage.WorkloadKinds, "StatefulSet")], workload)
	s.put(t, load.Pods, pod)
	output, _ := s.run(t, "coverage", "-n=team-a")
	NewWithT(t).Expect(output).To(MatchRegexp(`migrate .*InitContainer`))
}

func TestCoverageSkipsTheJobsOfAScannerWithoutReports(t *testing.T) {
	s := &storedResources{}
	s.put(t, load.Policies, builder.Policy("team-a", "default", []string{"trivy"}))
	s.addWorkload(t, "app-0", nil, reportsMissing)
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Name: "scan-vulnerabilityreport-5d9f8c6b5"}}
	s.put(t, load.Pods, builder.Pod("team-a", job.Name+"-x7k2p", job, "Job"))
	output, _ := s.run(t, "coverage", "-n=team-a")
	NewWithT(t).Expect(output).To(And(ContainSubstring("StatefulSet/app-0"), Not(ContainSubstring(job.Name))))
}

func TestAFindingAboutKubernetesDoesNotAskForCentral(t *testing.T) {
	g, s, f := NewWithT(t), &storedResources{}, newRecordedFinding("kubernetes", "trivy/cluster")
	f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: latestID, Severity: "HIGH", Package: "k8s.io/apiserver"}}
	s.put(t, load.Findings, f)
	s.put(t, load.Policies, builder.Policy("team-a", "default", []string{"trivy"}))
	s.addWorkload(t, "app-0", nil, healthy)
	g.Expect(s.runSearch(t, latestID)).To(HaveSuffix(exitFound.Error()))
	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("was not found"), Not(HaveSuffix(exitIncomplete.Error()))))

	s.addWorkload(t, "app-1", nil, reportsMissing)
	for name, answer := range listAnswers(t, s) {
		g.Expect(answer).NotTo(ContainSubstring("ROX_"), name)
	}
}

func TestAFailedExportIsNamedAndDiscarded(t *testing.T) {
	for cause, prepare := range map[string]func(){
		"401":                    func() { startCentral(t, rhacsserver.ExpiredToken, "a") },
		"Reading Central failed": func() { startCentral(t, rhacsserver.LoginRedirect, "a") },
		"broke off":              func() { startCentral(t, rhacsserver.Truncate, "a", "a") },
		"ROX_CLUSTER":            func() { startCentral(t, rhacsserver.NoFault, "a", "b") },
		"ROX_CA_CERT_FILE": func() {
			startCentral(t, rhacsserver.NoFault, "a")
			t.Setenv("ROX_CA_CERT_FILE", "")
		},
	} {
		s := newRHACSNamespace(t)
		prepare()
		NewWithT(t).Expect(s.runSearch(t, xz)).To(And(
			ContainSubstring(cause), HaveSuffix(exitIncomplete.Error()), Not(ContainSubstring(rhacsserver.Token))))
	}
}

func TestSearchingNothingOrUnderAnotherNameProvesNothing(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.put(t, load.Namespaces, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team-a"}})
	isIncomplete := HaveSuffix(exitIncomplete.Error())
	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("no report or Finding"), isIncomplete))

	var entries []findings.Entry
	for i := range 30 {
		entries = append(entries, findings.Entry{ID: fmt.Sprint("CVE-2026-100", i), Rank: findings.High})
	}
	s.addWorkload(t, "debian", entries, healthy)
	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("was not found"), Not(isIncomplete)))
	g.Expect(s.runSearch(t, "GHSA-jfh8-c2jp-5v3q")).To(And(ContainSubstring("github.com/advisories/GHSA-jfh8-c2jp-5v3q"), isIncomplete))

	s.addWorkload(t, "suse", append(entries, findings.Entry{ID: "SUSE-SU-2024:1234-1", Rank: findings.Low}), healthy)
	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("SUSE-SU-2024:1234-1"), isIncomplete))
}

func TestListsAndExportsMarkASuppressedExploit(t *testing.T) {
	s, f := &storedResources{}, newRecordedFinding("app-0", "trivy")
	f.Spec.History.Open[0].Suppressed = true
	f.Spec.Evidence.Suppressed, f.Spec.Evidence.SuppressedBy = 1, []string{"accepted"}
	f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: latestID, Severity: "HIGH", Package: "xz"}}
	f.Spec.Evidence.SuppressedExploited = []candorv1alpha1.SuppressedExploit{
		{ExploitedVulnerability: candorv1alpha1.ExploitedVulnerability{ID: latestID, DateAdded: "2020-01-01"}, SuppressedBy: "accepted"},
	}
	s.put(t, load.Findings, f)
	s.put(t, load.Policies, builder.Policy("team-a", "default", []string{"trivy"}))
	s.put(t, load.Suppressions, &candorv1alpha1.Suppression{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "accepted"},
		Spec:       candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{latestID}, Reason: "Accepted"},
	})
	answers := listAnswers(t, s)
	answers["why"], _ = s.run(t, "why", "statefulset/app-0", "-n=team-a")
	answers["decisions"], _ = s.run(t, "suppressions", "statefulset/app-0", "-n=team-a")
	answers["JSON"], _ = s.run(t, "cve", latestID, "-n=team-a", "-o=json")
	_, answers["fix"] = s.run(t, "fix", "statefulset/app-0", "-n=team-a")
	const badge = `badge bad">Exploited`
	for name, mark := range map[string]string{
		"top -n=team-a": "Exploited, but suppressed: " + latestID, "suppressions -n=team-a": "EXPLOITED", "decisions": "EXPLOITED",
		"cve -n=team-a " + latestID: "Exploited,Suppressed", "JSON": `"exploited": true`, "why": "(suppressed by accepted)",
		"/vulnerabilities.csv": "yes,Suppressed", "/report.html": badge, "/exceptions": badge, "/search?q=" + latestID: badge,
		"/finding?name=team-a/app-0": badge, "/vulnerability?id=" + latestID: badge, "fix": "Exploited, but suppressed: " + latestID,
	} {
		NewWithT(t).Expect(answers[name]).To(ContainSubstring(mark), name)
	}
}

func TestTopListsWhatIsOverdue(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	add := func(name string, days int32) {
		f := newRecordedFinding(name, "trivy")
		f.Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: candorv1alpha1.Deadlines{HighDays: days}}}
		f.Status.DueTime = metav1.NewTime(f.Spec.History.StartTime.Add(time.Duration(days) * 24 * time.Hour))
		s.put(t, load.Findings, f)
	}
	add("in-time", 30)
	_, messages := s.run(t, "top", "--overdue", "-A")
	g.Expect(messages).To(HavePrefix("No open, unsuppressed Finding in the cluster has missed"))
	add("late", 7)
	output, _ := s.run(t, "top", "--overdue", "-A")
	g.Expect(output).To(And(MatchRegexp("StatefulSet/late .*"+latestID+" +overdue by 13d"), Not(MatchRegexp("in-time|also in"))))
}

func TestAVerdictNamesOnlyTheTermsThatWereSearched(t *testing.T) {
	g, s := NewWithT(t), newRHACSNamespace(t)
	startCentral(t, rhacsserver.NoFault, "production")
	g.Expect(s.runSearch(t, "CVE-2020-0001 zlib")).To(And(ContainSubstring("\nCVE-2020-0001 was not found"), Not(ContainSubstring("zlib"))))
	g.Expect(s.runSearch(t, "CVE-2020-0001 zlib,xz 9.9")).To(ContainSubstring("\nCVE-2020-0001,xz 9.9 was not found"))

	output, _ := s.run(t, "cve", "CVE-2020-0001 zlib", "-n=team-a", "-o=json")
	g.Expect(output).To(MatchRegexp(`"warnings": \[\s*"The words next to an ID were not searched`))
}
