// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

var update = flag.Bool("update", false, "update the golden files for prompts")

// newImageSpec returns a Finding spec for the "storefront" Deployment, whose "proxy" container runs nginx.
func newImageSpec(change ...func(*candorv1alpha1.FindingSpec)) candorv1alpha1.FindingSpec {
	spec := candorv1alpha1.FindingSpec{
		Source: candorv1alpha1.Source{
			Provider: "trivy", Kind: "Deployment", Name: "storefront", Container: "proxy", RefKind: "VulnerabilityReport", RefName: "storefront",
		},
		Severity: candorv1alpha1.SeverityCritical,
		Summary:  "1 CRITICAL, 2 HIGH vulnerabilities in library/nginx (container proxy)",
		Evidence: &candorv1alpha1.Evidence{
			Digest: strings.Repeat("ab", 32), Total: 3, Fixable: 2, BySeverity: candorv1alpha1.SeverityCounts{Critical: 1, High: 2},
			Artifact: candorv1alpha1.Artifact{Registry: "registry.corp.example", Repository: "library/nginx", Tag: "1.25.3", Digest: "sha256:4c0f"},
			Top: []candorv1alpha1.Entry{
				{ID: "CVE-2023-45853", Severity: "CRITICAL", Package: "zlib1g", InstalledVersion: "1:1.2.13.dfsg-1"},
				{ID: "CVE-2024-2961", Severity: "HIGH", Package: "libc6", InstalledVersion: "2.36-9+deb12u4", FixedVersion: "2.36-9+deb12u6"},
				{ID: "CVE-2024-33599", Severity: "HIGH", Package: "libc6", InstalledVersion: "2.36-9+deb12u4", FixedVersion: "< 2.36-9+deb12u7 & newer"},
			},
		},
	}
	for _, c := range change {
		c(&spec)
	}
	return spec
}

// withPlan adds the urgent vulnerabilities and the upgrade plan to the result of newImageSpec.
func withPlan(s *candorv1alpha1.FindingSpec) {
	s.Evidence.Urgent = []candorv1alpha1.UrgentVulnerability{
		{ID: "CVE-2024-2961", Severity: "HIGH", Package: "libc6", Title: "glibc: iconv writes past its buffer", Exploited: true},
		{ID: "CVE-2023-45853", Severity: "CRITICAL", Package: "zlib1g", Title: "zlib: overflow with long file names", NoFix: true},
	}
	s.UpgradePlan = &candorv1alpha1.UpgradePlan{EndOfLifeOS: "debian 12.4", Steps: []candorv1alpha1.UpgradeStep{
		{Packages: []string{"libc-bin", "libc6"}, InstalledVersion: "2.36-9+deb12u4", TargetVersion: "2.36-9+deb12u7", Vulnerabilities: 2},
		{Packages: []string{"rack"}, InstalledVersion: "2.0.7", ReportedVersions: "2.1.3; 2.2.0", Vulnerabilities: 2},
	}}
}

// newChecksSpec returns the spec of a Finding with a failed check for each message.
func newChecksSpec(provider, kind, name string, messages ...string) candorv1alpha1.FindingSpec {
	spec := candorv1alpha1.FindingSpec{
		Source:   candorv1alpha1.Source{Provider: provider, Kind: kind, Name: name, RefKind: "ConfigAuditReport", RefName: name},
		Severity: candorv1alpha1.SeverityHigh,
		Evidence: &candorv1alpha1.Evidence{Total: int32(len(messages)), BySeverity: candorv1alpha1.SeverityCounts{High: int32(len(messages))}},
	}
	for i, message := range messages {
		spec.Evidence.Top = append(spec.Evidence.Top, candorv1alpha1.Entry{ID: fmt.Sprintf("KSV%03d", i+1), Severity: "HIGH", Message: message})
	}
	return spec
}

func newSignalSpec(name, summary string) candorv1alpha1.FindingSpec {
	return findings.WebhookSpec(findings.WebhookIdentity("team-a", "default", "slow", "Deployment", name, ""), findings.High, summary)
}

// newLargestSpec returns the spec of a Finding whose fields are all at their maximum size, both as text and as JSON.
func newLargestSpec() candorv1alpha1.FindingSpec {
	return newImageSpec(func(s *candorv1alpha1.FindingSpec) {
		s.Source.Container, s.Source.Kind = strings.Repeat("c", 253), strings.Repeat("K", 63)
		s.Evidence.Total, s.Evidence.Artifact.Repository = 5000, strings.Repeat("<", 256)
		s.Evidence.Top = nil
		for i := range 25 {
			s.Evidence.Top = append(s.Evidence.Top, candorv1alpha1.Entry{
				ID: fmt.Sprintf("CVE-%02d-%s", i, strings.Repeat("&", 57)), Severity: "CRITICAL", Package: strings.Repeat("世", 128),
				InstalledVersion: strings.Repeat(`"`, 64), FixedVersion: strings.Repeat("<", 64), Message: strings.Repeat("m ", 128),
			})
		}
	})
}

// extractData returns the data between the markers. The markers must be unique and on separate lines.
func extractData(t testing.TB, p Prompt) string {
	t.Helper()
	g := NewWithT(t)
	lines := strings.Split(p.User, "\n")
	g.Expect(lines).To(HaveLen(5))
	hash := strings.TrimSuffix(strings.TrimPrefix(lines[1], "<evidence-"), ">")
	g.Expect(hash).To(MatchRegexp(`^[0-9a-f]{32}$`))
	g.Expect(lines[1]).To(Equal("<evidence-" + hash + ">"))
	g.Expect(lines[3]).To(Equal("</evidence-" + hash + ">"))
	g.Expect(strings.Count(p.User, hash)).To(Equal(2), "the hash must appear only in the two markers")
	g.Expect(lines[2]).NotTo(ContainSubstring("<"), "the data must not be able to start a marker")
	return lines[2]
}

func decodeEvidence(t testing.TB, p Prompt) evidence {
	t.Helper()
	var e evidence
	decoder := json.NewDecoder(strings.NewReader(extractData(t, p)))
	decoder.DisallowUnknownFields()
	NewWithT(t).Expect(decoder.Decode(&e)).To(Succeed())
	return e
}

func TestPromptsMatchTheGoldenFiles(t *testing.T) {
	for name, prompt := range map[string]Prompt{
		"image":       Compose(newImageSpec(withPlan), "team-a", candorv1alpha1.SharingCluster),
		"image-alone": Compose(newImageSpec(), "team-a", candorv1alpha1.SharingNone),
		"workload": Compose(newChecksSpec("trivy/config", "ReplicaSet", "coredns",
			"Container 'dns' of ReplicaSet 'coredns' should set 'resources.requests.memory'",
			"Container dns in replicaset coredns (namespace: kube-system) uses an image from an untrusted registry.",
			"Either Pod or Container should set 'securityContext.seccompProfile.type' to 'RuntimeDefault'",
		), "kube-system", candorv1alpha1.SharingCluster),
		"role": Compose(newChecksSpec("trivy/rbac", "Role", "system:proxy",
			"Role 'system:proxy' shouldn't have access to manage secrets in namespace 'default'"), "default", candorv1alpha1.SharingNamespace),
		"signal":  Compose(newSignalSpec("checkout", "Checkout of checkout answers slowly in team-a."), "team-a", candorv1alpha1.SharingCluster),
		"largest": Compose(newLargestSpec(), "team-a", candorv1alpha1.SharingNone),
		"nothing": Compose(candorv1alpha1.FindingSpec{}, "", candorv1alpha1.SharingCluster),
	} {
		t.Run(name, func(t *testing.T) {
			extractData(t, prompt)
			expectGolden(t, name, prompt.User)
		})
	}
	t.Run("system", func(t *testing.T) {
		expectGolden(t, "system", Compose(newImageSpec(), "", candorv1alpha1.SharingCluster).System)
	})
}

// expectGolden compares a prompt with its golden file. The path includes PromptVersion, so changing the prompt requires a new version.
func expectGolden(t *testing.T, name, got string) {
	t.Helper()
	g := NewWithT(t)
	file := filepath.Join("testdata", "prompt-v"+PromptVersion, name+".txt")
	if *update {
		g.Expect(os.MkdirAll(filepath.Dir(file), 0o755)).To(Succeed())
		g.Expect(os.WriteFile(file, []byte(got+"\n"), 0o644)).To(Succeed())
	}
	want, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred(), "run the test with -update to create it")
	g.Expect(got+"\n").To(Equal(string(want)), "the prompt has changed: increment PromptVersion and run the test with -update")
}

func TestInstructionsContainEveryAction(t *testing.T) {
	for _, action := range actions {
		NewWithT(t).Expect(system).To(ContainSubstring(string(action)))
	}
	NewWithT(t).Expect(len(system)).To(BeNumerically("<", 4<<10))
}

func TestIdenticalEvidenceProducesIdenticalPrompts(t *testing.T) {
	elsewhere := func(s *candorv1alpha1.FindingSpec) {
		s.Source.Kind, s.Source.Name, s.Source.Container, s.Source.RefName = "StatefulSet", "ledger-of-team-b", "sidecar", "statefulset-ledger"
		s.Summary = "in other words"
		s.Evidence.Artifact.Registry, s.Evidence.Artifact.Tag, s.Evidence.Artifact.Digest = "mirror.team-b.example", "1.25.4", "sha256:77aa"
	}
	for _, sharing := range []candorv1alpha1.Sharing{candorv1alpha1.SharingCluster, candorv1alpha1.SharingNamespace} {
		t.Run(string(sharing), func(t *testing.T) {
			g := NewWithT(t)
			promptA, promptB := Compose(newImageSpec(), "team-a", sharing), Compose(newImageSpec(elsewhere), "team-b", sharing)
			g.Expect(promptA).To(Equal(promptB))
			for _, private := range []string{"storefront", "proxy", "team-a", "Deployment", "registry.corp", "1.25.3", "4c0f", "team-b", "ledger", "sidecar", "StatefulSet", "abab"} {
				g.Expect(promptA.User).NotTo(ContainSubstring(private))
			}
		})
	}
	t.Run("with other counts, and for a workload whose name is in a title", func(t *testing.T) {
		other := newImageSpec(withPlan, func(s *candorv1alpha1.FindingSpec) {
			s.Source.Name, s.Evidence.EPSSPercentile = "zlib", 99
			s.Evidence.Total, s.Evidence.Fixable, s.Evidence.BySeverity.High = 30, 20, 29
			s.UpgradePlan.Steps[0].Vulnerabilities, s.UpgradePlan.Steps[0].InstalledVersion = 20, "2.36-9+deb12u5"
		})
		want := Compose(newImageSpec(withPlan), "team-a", candorv1alpha1.SharingCluster)
		NewWithT(t).Expect(Compose(other, "iconv", candorv1alpha1.SharingCluster)).To(Equal(want))
	})
	t.Run("for failed checks whose messages contain names", func(t *testing.T) {
		g := NewWithT(t)
		build := func(workload, container, namespace string) Prompt {
			return Compose(newChecksSpec("trivy/config", "ReplicaSet", workload,
				fmt.Sprintf("Container '%s' of ReplicaSet '%s' should set 'securityContext.runAsNonRoot' to true", container, workload),
				fmt.Sprintf(`container "%s" of replicaset "%s" in "%s" namespace should specify a seccomp profile`, container, workload, namespace),
				fmt.Sprintf("Container %s in replicaset %s (namespace: %s) uses an image from an untrusted registry.", container, workload, namespace),
				fmt.Sprintf("replicaset %s in %s namespace is using the default security context", workload, namespace),
			), namespace, candorv1alpha1.SharingCluster)
		}
		promptA, promptB := build("storefront", "storefront", "team-a"), build("ledger", "app", "team-b")
		g.Expect(promptA).To(Equal(promptB))
		g.Expect(promptA.User).NotTo(MatchRegexp("storefront|team-a|ledger|team-b"))
	})
	t.Run("even if long names leave room for fewer entries in the Finding", func(t *testing.T) {
		g := NewWithT(t)
		evidence := findings.Evidence{MaxRank: findings.High}
		for i := range 100 {
			evidence.Entries = append(evidence.Entries, findings.Entry{
				Rank: findings.High, ID: fmt.Sprintf("CVE-2026-%055d", i), Package: strings.Repeat("p", 128),
				Installed: strings.Repeat("1", 64), Fixed: strings.Repeat("2", 64), Message: strings.Repeat("m", 256),
			})
		}
		build := func(length int) candorv1alpha1.FindingSpec {
			id := findings.Identity{Provider: "trivy", Namespace: "team-a", Kind: "Deployment", Name: strings.Repeat("w", length), Container: strings.Repeat("c", length)}
			report := findings.Report{Subject: findings.Subject{Kind: "ReplicaSet", Name: id.Name + "-7d9f"}, Artifact: candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/nginx", Tag: strings.Repeat("t", length/2)}}
			return findings.Spec(trivy.Vulnerabilities(), id, report, evidence)
		}
		short, long := build(1), build(253)
		g.Expect(len(short.Evidence.Top)).To(BeNumerically(">", len(long.Evidence.Top)))
		g.Expect(Compose(short, "team-a", candorv1alpha1.SharingCluster)).To(Equal(Compose(long, "team-a", candorv1alpha1.SharingCluster)))
	})
	t.Run("only the None sharing mode adds the kind and the container", func(t *testing.T) {
		g := NewWithT(t)
		e := decodeEvidence(t, Compose(newImageSpec(), "team-a", candorv1alpha1.SharingNone))
		g.Expect([]string{e.Kind, e.Container}).To(Equal([]string{"Deployment", "proxy"}))
		e.Kind, e.Container = "", ""
		g.Expect(e).To(Equal(decodeEvidence(t, Compose(newImageSpec(), "team-a", candorv1alpha1.SharingCluster))))
	})
}

func TestNamesAreRemovedFromMessages(t *testing.T) {
	source := candorv1alpha1.Source{Name: "web", Container: "web-proxy"}
	for name, test := range map[string]struct{ message, want string }{
		"quoted, longest first":                             {`'web-proxy' of "web" in 'prod'`, `'CONTAINER' of "OBJECT" in 'NAMESPACE'`},
		"at both ends and before punctuation":               {"web, web: prod (prod). web", "OBJECT, OBJECT: NAMESPACE (NAMESPACE). OBJECT"},
		"in a dotted name":                                  {"web.prod.svc", "OBJECT.NAMESPACE.svc"},
		"not inside a longer word":                          {"webhook cobweb web-server my_web product prod2", "webhook cobweb web-server my_web product prod2"},
		"not inside a word with non-ASCII letters":          {"web世 éweb", "web世 éweb"},
		"twice in a row":                                    {"web web/web", "OBJECT OBJECT/OBJECT"},
		"a container that only the message names":           {"Container 'x9' of Pod 'web' and container \"y\"", "Container 'CONTAINER' of Pod 'OBJECT' and container 'CONTAINER'"},
		"an unquoted container that only the message names": {"Container x9.y in replicaset web", "Container CONTAINER in replicaset OBJECT"},
		"no container at all":                               {"Either Pod or Container should set it; the container image in use", "Either Pod or Container should set it; the container image in use"},
		"a message cut inside a name":                       {"should not be in namespace pro…", "should not be in namespace …"},
		"a message cut inside the longest name":             {"see web-pr…", "see …"},
		"a message cut inside a quoted container":           {"Container 'x9…", "Container 'CONTAINER'"},
		"a message cut inside another word":                 {"should se…", "should se…"},
		"a message cut after a name":                        {"see prod…", "see NAMESPACE…"},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(collectNames(source, "prod").replaceIn(test.message)).To(Equal(test.want))
		})
	}
	t.Run("a name with spaces and colons", func(t *testing.T) {
		odd := collectNames(candorv1alpha1.Source{Name: "system:leader  election"}, "")
		NewWithT(t).Expect(odd.replaceIn("Role 'system:leader election' of system:leader")).To(Equal("Role 'OBJECT' of system:leader"))
	})
}

func TestSubjectSummarizesTheEvidence(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Subject(newImageSpec())).To(Equal("library/nginx: 1 critical, 2 high"))
	g.Expect(Subject(newChecksSpec("trivy/config", "ReplicaSet", "coredns", "one", "two"))).To(Equal("KSV001, KSV002"))
	g.Expect(Subject(newChecksSpec("trivy/config", "ReplicaSet", "coredns", "1", "2", "3", "4", "5"))).To(Equal("KSV001, KSV002, KSV003 and 2 more"))
	g.Expect(Subject(candorv1alpha1.FindingSpec{Source: candorv1alpha1.Source{Provider: "webhook"}})).To(Equal("webhook"))
	g.Expect(len(Subject(newLargestSpec()))).To(BeNumerically("<=", 128))
}

func TestRepositoryHasNoRegistryTagOrDigest(t *testing.T) {
	for image, want := range map[string]string{
		"library/nginx":       "library/nginx",
		"nginx":               "nginx",
		"nginx:1.25":          "nginx",
		"acme/app@sha256:abc": "acme/app",
		"registry.corp.example:5000/acme/app:v1@x": "acme/app",
		"localhost/acme/app":                       "acme/app",
		"acme/app.v2":                              "acme/app.v2",
		"":                                         "",
	} {
		t.Run(image, func(t *testing.T) { NewWithT(t).Expect(parseRepository(image)).To(Equal(want)) })
	}
}

func TestLargePromptsOmitTheLeastSevereEntries(t *testing.T) {
	g := NewWithT(t)
	p := Compose(newLargestSpec(), strings.Repeat("n", 63), candorv1alpha1.SharingNone)
	g.Expect(len(p.User)).To(And(BeNumerically("<=", maxUserBytes), BeNumerically(">", maxUserBytes-2048)))
	e := decodeEvidence(t, p)
	g.Expect(len(e.Entries)).To(And(BeNumerically(">", 1), BeNumerically("<", 25)))
	g.Expect(e.Entries[0].ID).To(HavePrefix("CVE-00"), "the most severe entries are kept")
}

func TestEvidenceContainsOnlyVisibleText(t *testing.T) {
	g := NewWithT(t)
	hostile := "a\x00b\x1b[31mc\u202ed\u200be\ufefff\u00adg\u2028h\r\n\ti\xff\xfej\U000E0041k\uFE0Fl\u3164m\uE000n\u00a0o"
	e := decodeEvidence(t, Compose(newImageSpec(func(s *candorv1alpha1.FindingSpec) {
		s.Evidence.Artifact.Repository = hostile
		s.Evidence.Top = []candorv1alpha1.Entry{{ID: hostile, Severity: "severe", Package: hostile, InstalledVersion: hostile, FixedVersion: hostile, Message: hostile}}
	}), "team-a", candorv1alpha1.SharingCluster))
	const clean = "ab[31mcdefg h ijklmn o"
	g.Expect(e.Repository).To(Equal(clean))
	g.Expect(e.Entries).To(Equal([]entry{{ID: clean, Severity: "UNKNOWN", Package: clean, Message: clean}}))
}

func TestPromptForFiveThousandEntriesIsLimited(t *testing.T) {
	g := NewWithT(t)
	entries := append(builder.Vulnerabilities(4990, "HIGH"), builder.Vulnerabilities(10, "CRITICAL")...)
	for i, entry := range entries {
		entry.(map[string]any)["vulnerabilityID"] = fmt.Sprintf("CVE-2026-%05d", i)
	}
	var first Prompt
	for round := range 5 {
		report := builder.VulnerabilityReport("team-a", "ReplicaSet", "web-7d9f", "nginx", slices.Clone(entries))
		p := Compose(buildSpec(t, report, "web"), "team-a", candorv1alpha1.SharingCluster)
		if round == 0 {
			first = p
		}
		g.Expect(p).To(Equal(first))
		rand.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
	}
	e := decodeEvidence(t, first)
	g.Expect(len(first.User)).To(BeNumerically("<=", maxUserBytes))
	g.Expect(e.Entries).To(HaveLen(25))
	g.Expect(e.Entries[9].Severity + " " + e.Entries[10].Severity).To(Equal("CRITICAL HIGH"))
}

// buildSpec builds a Finding spec from the given report, using a minimum severity of LOW.
func buildSpec(t *testing.T, report *unstructured.Unstructured, owner string) candorv1alpha1.FindingSpec {
	t.Helper()
	reportTypes := findings.ReportTypes{trivy.Vulnerabilities(), trivy.ConfigAudits(), trivy.RBACAssessments(), trivy.ExposedSecrets()}
	reportType := reportTypes[slices.IndexFunc(reportTypes, func(rt findings.ReportType) bool { return rt.Kind == report.GroupVersionKind() })]
	results, err := reports.Read(reportType, report)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	translated := results[0]
	id := findings.Identity{Provider: reportType.Provider, Namespace: report.GetNamespace(), Kind: "Deployment", Name: owner, Container: translated.Subject.Container}
	return findings.Spec(reportType, id, translated, policy.Filter{MinRank: findings.Low}.Select(translated.Entries))
}

func TestPromptsDoNotNameTheNamespaceOrTheWorkload(t *testing.T) {
	checked := 0
	for _, kind := range []string{"vulnerabilityreport-*.yaml", "configauditreport-*.yaml", "rbacassessmentreport-*.yaml"} {
		files, err := filepath.Glob(filepath.Join("../provider/trivy/testdata/reports", kind))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(files).NotTo(BeEmpty(), kind)
		for _, file := range files {
			t.Run(filepath.Base(file), func(t *testing.T) {
				g := NewWithT(t)
				content, err := os.ReadFile(file)
				g.Expect(err).NotTo(HaveOccurred())
				report := &unstructured.Unstructured{}
				g.Expect(yaml.Unmarshal(content, &report.Object)).To(Succeed())
				report.SetNamespace("tenant-seven")
				labels := report.GetLabels()
				if labels["trivy-operator.resource.name"] == "" {
					t.Skip("the report has no workload name label")
				}
				spec := buildSpec(t, report, "shop-floor")
				p := Compose(spec, "tenant-seven", candorv1alpha1.SharingCluster)
				e := decodeEvidence(t, p)
				g.Expect(p.User).NotTo(MatchRegexp("tenant-seven|shop-floor|" + labels["trivy-operator.resource.name"]))
				g.Expect(e.Entries).To(HaveLen(len(spec.Evidence.Top)), "all entries of a real report fit")
				checked++
			})
		}
	}
	NewWithT(t).Expect(checked).To(BeNumerically(">=", 8))
}
