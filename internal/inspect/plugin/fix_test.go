// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

// scannedNamespace is the team-a namespace with a SignalPolicy that selects HIGH and CRITICAL vulnerabilities.
type scannedNamespace struct {
	storedResources
	*WithT
	t *testing.T
}

func newScannedNamespace(t *testing.T) *scannedNamespace {
	n := &scannedNamespace{WithT: NewWithT(t), t: t}
	n.store("SignalPolicy", "default", builder.Policy("team-a", "default", []string{"trivy"}))
	return n
}

func (n *scannedNamespace) store(kind, name string, object any) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	n.Expect(err).NotTo(HaveOccurred())
	n.add(kind, name, content)
}

// scan adds a StatefulSet's report and Finding. The vulnerability CVE-EXPLOITED has a known exploit.
func (n *scannedNamespace) scan(name, image string, entries []any, change ...func(*unstructured.Unstructured)) *candorv1alpha1.Finding {
	f, report := newFinding(name, "HIGH"), builder.VulnerabilityReport("team-a", "StatefulSet", name, "app", entries, change...)
	report.Object["report"].(map[string]any)["artifact"] = map[string]any{"repository": image, "tag": "1", "digest": "sha256:" + image}
	f.Spec.Source.Kind, f.Spec.Evidence.Exploited = "StatefulSet", []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-EXPLOITED"}}
	n.items = append(n.items, *report)
	n.store("Finding", name, &f)
	return &f
}

func (n *scannedNamespace) suppress(name string, change func(*candorv1alpha1.Suppression)) {
	n.store("Suppression", name, builder.Suppression("team-a", name, "", change))
}

func (n *scannedNamespace) plan(f *candorv1alpha1.Finding) (triage.FindingPlan, error) {
	return planFinding(n.t.Context(), n.source(""), f)
}

func (n *scannedNamespace) printPlan(f *candorv1alpha1.Finding) string {
	plan, err := n.plan(f)
	n.Expect(err).NotTo(HaveOccurred())
	var out bytes.Buffer
	n.Expect(printPlan(&out, plan, noon)).To(Succeed())
	return out.String()
}

func debianVulnerability(id, severity, pkg, fixed string) any {
	return builder.PackageVulnerability(id, severity, "deb", pkg, "1.0-1", fixed)
}

func TestFixShowsOneLineForEachPackage(t *testing.T) {
	n := newScannedNamespace(t)
	f := n.scan("web", "web", []any{
		debianVulnerability("CVE-1", "CRITICAL", "libssl3", "1.0-10"), debianVulnerability("CVE-1", "CRITICAL", "libcrypto3", "1.0-10"),
		debianVulnerability("CVE-2", "HIGH", "libssl3", "1.0-9"), debianVulnerability("CVE-2", "HIGH", "libcrypto3", "1.0-9"),
		debianVulnerability("CVE-3", "LOW", "libssl3", "2.0-1"), debianVulnerability("CVE-4", "HIGH", "perl", ""),
		debianVulnerability("CVE-5", "HIGH", "accepted", "1.1-1"), debianVulnerability("CVE-6", "HIGH", "expired", "1.1-1"),
		builder.PackageVulnerability("CVE-EXPLOITED", "HIGH", "npm", "ws", "2.6.0", "3.1.0, 2.6.9"),
		builder.PackageVulnerability("CVE-7", "HIGH", "npm", "ws", "2.6.0", "3.0.2"),
		builder.PackageVulnerability("CVE-8", "HIGH", "gem", "rack", "2.0.7", "~> 2.1.3, >= 2.2.0"),
	}, builder.EndOfLife)
	n.suppress("accepted", func(s *candorv1alpha1.Suppression) { s.Spec.Packages = []string{"accepted"} })
	n.suppress("too-old", func(s *candorv1alpha1.Suppression) {
		s.Spec.Packages, s.Status.ExpirationTime = []string{"expired"}, new(metav1.NewTime(noon.Add(-time.Hour)))
	})
	n.Expect(n.printPlan(f)).To(Equal(`index.docker.io/web:1 (StatefulSet/web in namespace team-a)
The base image (debian 9.13) is past its end of life, so move to a supported release first.

PACKAGE               INSTALLED   REMOVES   SEVERITY   EXPLOITED   UPGRADE TO                          LOCATION
ws                    2.6.0       2         HIGH       1           3.1.0 (or 2.6.9, which removes 1)   library, file unknown
libcrypto3, libssl3   1.0-1       2         CRITICAL   0           1.0-10                              operating system
expired               1.0-1       1         HIGH       0           1.1-1                               operating system
rack                  2.0.7       1         HIGH       0           not compared: ~> 2.1.3, >= 2.2.0    library, file unknown

No fix is available:
PACKAGE   INSTALLED   REMAINS   SEVERITY   EXPLOITED   IDS     LOCATION
perl      1.0-1       1         HIGH       0           CVE-4   operating system

` + triage.FilesHint + `

This list omits the suppressed entries (1).
`))
	n.suppress("web", func(s *candorv1alpha1.Suppression) {
		s.Spec.Workload = &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "web"}
	})
	n.Expect(n.plan(f)).To(And(HaveField("Steps", BeEmpty()), HaveField("Unfixed", BeEmpty()), HaveField("Suppressed", 30)))
}

func TestFixShowsACurrentExplanation(t *testing.T) {
	n := newScannedNamespace(t)
	f := n.scan("web", "web", []any{debianVulnerability("CVE-1", "HIGH", "webp", "1.0-2")})
	f.Status.Hypotheses = []candorv1alpha1.Hypothesis{{Cause: "A crafted image can run code.", Rationale: "CVE-1"}}
	f.Status.EnrichedFingerprint = f.Status.Fingerprint
	n.Expect(n.printPlan(f)).To(ContainSubstring("\n\nWritten by an LLM, not verified: A crafted image can run code.\n\n"))
	f.Status.Fingerprint = "changed"
	n.Expect(n.printPlan(f)).NotTo(ContainSubstring("LLM"))
}

func TestFixUsesAllEntriesOfALargeReport(t *testing.T) {
	n, entries := newScannedNamespace(t), make([]any, 3000)
	for i := range entries {
		entries[i] = debianVulnerability(fmt.Sprint("CVE-", i), "HIGH", fmt.Sprint("lib", i%300), fmt.Sprint("1.1-", i))
	}
	out := n.printPlan(n.scan("web", "web", entries))
	n.Expect(strings.Count(out, "\nlib")).To(Equal(300))
	n.Expect(findLine(out, "lib299 ")).To(Equal("lib299 1.0-1 10 HIGH 0 1.1-2999 operating system"))
}

func TestFixShowsTheStoredStepsIfThereIsNoReport(t *testing.T) {
	n, f := newScannedNamespace(t), new(newFinding("web", "HIGH"))
	f.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{
		TotalSteps: 7, Steps: []candorv1alpha1.UpgradeStep{{Packages: []string{"xz\x1b"}, TargetVersion: "5.6.2", Vulnerabilities: 2}},
	}
	n.Expect(n.printPlan(f)).To(HaveSuffix("\nUpgrade xz to 5.6.2 to remove 2 vulnerabilities.\n"))
	n.Expect(n.plan(f)).To(HaveField("Warnings", ConsistOf(ContainSubstring("VulnerabilityReport"), ContainSubstring("1 of 7"))))
	f.Spec.UpgradePlan.TotalSteps = 1
	n.Expect(n.plan(f)).To(HaveField("Warnings", ConsistOf(ContainSubstring("VulnerabilityReport"))))

	f.Spec.Observed = candorv1alpha1.OutcomeResolved
	n.Expect(n.plan(f)).Error().To(MatchError(ContainSubstring("Resolved")))
	f.Spec.Source.Provider = "webhook"
	n.Expect(n.plan(f)).Error().To(MatchError(ContainSubstring("no package versions")))
}

func TestImagesAreRankedByWhatTheTableShows(t *testing.T) {
	n := newScannedNamespace(t)
	entry := func(id string, rank findings.Rank, pkg, fixed string) findings.Entry {
		return findings.Entry{ID: id, Rank: rank, Package: pkg, Installed: "1.0-1", Fixed: fixed}
	}
	critical := func(id string) findings.Entry { return entry(id, findings.Critical, "zlib", "1.1-1") }
	for _, name := range []string{"shared-a", "shared-b", "shared-c"} {
		n.record(name, "shared", false, critical("CVE-1"), entry("CVE-1", findings.High, "minizip", "1.1-1"))
	}
	n.record("shared-suppressed", "shared", true, critical("CVE-1"))
	n.record("single", "single", false, critical("CVE-1"), critical("CVE-2"), critical("CVE-3"), entry("CVE-3", findings.High, "perl", ""))
	n.record("exploited", "exploited", false, entry("CVE-EXPLOITED", findings.High, "xz", "1.1-1"))
	n.record("accepted", "accepted", true, critical("CVE-1"))

	table, _ := n.run(t, "images", "-A")
	n.Expect(table).To(Equal(`IMAGE                                       WORKLOADS   REMOVES   EXPLOITED   CRITICAL   HIGH   REMAINS   SCANNED   FINDING
index.docker.io/exploited:1 (end of life)   1           1         1           0          1      0         5h ago    team-a/exploited
index.docker.io/single:1 (end of life)      1           2         0           2          0      1         5h ago    team-a/single
index.docker.io/shared:1 (end of life)      3           1         0           1          0      0         5h ago    team-a/shared-a
`))
	text, _ := n.run(t, "images", "-A", "-o=json")
	var result struct{ Items []triage.Image }
	n.Expect(json.Unmarshal([]byte(text), &result)).To(Succeed())
	n.Expect(result.Items[2].Distinct.Removed.Total).To(Equal(1))
}

// record is like scan for a Finding with a history.
func (n *scannedNamespace) record(name, image string, isSuppressed bool, entries ...findings.Entry) {
	var reported []any
	for _, e := range entries {
		reported = append(reported, debianVulnerability(e.ID, e.Rank.String(), e.Package, e.Fixed))
	}
	f := n.scan(name, image, reported, builder.EndOfLife, builder.UpdatedAt(noon.Add(-5*time.Hour)))
	scan := history.Scan{Entries: entries, Filter: policy.Filter{MinRank: findings.High}, HasVersions: true}
	if !isSuppressed {
		scan.Unsuppressed = entries
	}
	f.Spec.History = history.Update(nil, scan, noon.Add(-time.Hour)).History
	n.items = n.items[:len(n.items)-1]
	n.store("Finding", name, f)
}

func TestFindingsWhoseReportsAreNotReadAreNamed(t *testing.T) {
	n, f := newScannedNamespace(t), new(newFinding("web", "HIGH"))
	f.Spec.Source.Provider = "rhacs"
	n.store("Finding", f.Name, f)
	namesProvider := ContainElement(ContainSubstring("reports of the rhacs provider"))
	planner, _, err := n.source("").readPlanner(t.Context())
	n.Expect(err).NotTo(HaveOccurred())

	_, statements, statementsErr := planner.Assess(t.Context(), []candorv1alpha1.Finding{*f})
	_, decisions, decisionsErr := planner.ListDecisions(t.Context(), f)
	plan, planErr := n.plan(f)
	n.Expect(errors.Join(statementsErr, decisionsErr, planErr)).To(Succeed())
	n.Expect([][]string{statements, decisions, plan.Warnings}).To(HaveEach(namesProvider))
}

func TestFixNamesTheFileOfALibrary(t *testing.T) {
	n, entry := newScannedNamespace(t), builder.PackageVulnerability("CVE-1", "HIGH", "golang", "stdlib", "v1.21.0", "1.21.9")
	entry["target"], entry["class"] = "opt/tools/migrate", "lang-pkgs"
	text := n.printPlan(n.scan("web", "web", []any{entry}))
	n.Expect(findLine(text, "stdlib")).To(HaveSuffix("1.21.9 opt/tools/migrate"))
	n.Expect(text).NotTo(ContainSubstring(triage.FilesHint))
	n.Expect(findLine(n.runSearch(t, "stdlib"), "stdlib")).To(HaveSuffix("opt/tools/migrate"))

	stored := new(newFinding("stored", "HIGH"))
	stored.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{Steps: []candorv1alpha1.UpgradeStep{{Packages: []string{"stdlib"}, Files: []string{"bin/till"}}}}
	n.Expect(n.printPlan(stored)).To(ContainSubstring("Location: bin/till"))
}

func TestFixSaysThatAContainerIsNotScanned(t *testing.T) {
	n, f := newScannedNamespace(t), new(newFinding("web", "HIGH"))
	f.Spec.Source.Provider = coverage.Provider
	n.Expect(n.plan(f)).Error().To(MatchError(MatchRegexp("app of Deployment/web is not scanned.*kubectl candor coverage -n team-a$")))
	f.Spec.Observed = candorv1alpha1.OutcomeResolved
	n.Expect(n.plan(f)).Error().To(MatchError(ContainSubstring("no package versions")))
}

func TestFixPrefersAStalePlanToAMissingScan(t *testing.T) {
	g := NewWithT(t)
	scanned, unscanned := newFinding("scanned", "HIGH"), newFinding("unscanned", "HIGH")
	unscanned.Spec.Source.Provider, unscanned.Spec.Evidence = coverage.Provider, nil
	unscanned.Labels, scanned.Labels = map[string]string{candorv1alpha1.LabelState: "open"}, nil
	for outcome, want := range map[candorv1alpha1.Outcome]string{
		candorv1alpha1.OutcomeStale: scanned.Name, candorv1alpha1.OutcomeResolved: unscanned.Name,
	} {
		scanned.Status.VerificationOutcome = outcome
		g.Expect(preferPlans([]candorv1alpha1.Finding{scanned, unscanned})).To(HaveExactElements(HaveField("Name", want)))
	}
}

func TestAWorkloadAlsoStandsForItsStaleFindings(t *testing.T) {
	g := NewWithT(t)
	list := make([]candorv1alpha1.Finding, 3)
	list[0].Labels = map[string]string{candorv1alpha1.LabelState: "open"}
	list[1].Status.VerificationOutcome = candorv1alpha1.OutcomeStale
	list[2].Status.VerificationOutcome = candorv1alpha1.OutcomeResolved
	g.Expect((&options{}).preferUnresolved(list)).To(Equal(list[:2]))
	g.Expect((&options{output: "json"}).preferUnresolved(list)).To(Equal(list[:1]))
}
