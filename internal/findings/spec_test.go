// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var failedChecks = ReportType{Provider: "trivy/config", Kind: schema.GroupVersionKind{Kind: "ConfigAuditReport"}, One: "failed check", Many: "failed checks"}

// The summary is part of the fingerprint, so its wording must not change. A change would invalidate Suppressions that select a fingerprint.
func TestSummary(t *testing.T) {
	fixable := func(rank Rank, id string) Entry {
		return Entry{Rank: rank, ID: id, Package: "p", Installed: "1", Fixed: "2"}
	}
	unfixable := func(rank Rank, id string) Entry { return Entry{Rank: rank, ID: id, Package: "p", Installed: "1"} }
	for name, test := range map[string]struct {
		reportType            ReportType
		repository, container string
		entries               []Entry
		want                  string
	}{
		"one vulnerability": {
			vulnerabilities, "library/nginx", "nginx",
			[]Entry{fixable(Critical, "CVE-2026-1")},
			"1 CRITICAL vulnerability in library/nginx (container nginx), 1 fixable: CVE-2026-1 [evidence abb8cc6e6c48822c]",
		},
		"all severities, and more IDs than the summary lists": {
			vulnerabilities, "library/nginx", "nginx",
			[]Entry{fixable(Critical, "CVE-1"), unfixable(High, "CVE-2"), unfixable(Medium, "CVE-3"), fixable(Low, "CVE-4"), unfixable(Unknown, "CVE-5")},
			"1 CRITICAL, 1 HIGH, 1 MEDIUM, 1 LOW, 1 UNKNOWN vulnerabilities in library/nginx (container nginx), 2 fixable: CVE-1, CVE-2, CVE-3 and 2 more IDs [evidence b30a79f0ea7047fd]",
		},
		"one vulnerability in two packages": {
			vulnerabilities, "library/nginx", "",
			[]Entry{{Rank: High, ID: "CVE-1", Package: "curl"}, {Rank: High, ID: "CVE-1", Package: "libcurl"}},
			"2 HIGH vulnerabilities in library/nginx: CVE-1 [evidence 20e7403891359f0b]",
		},
		"no fix, no repository and no container": {
			vulnerabilities, "", "",
			[]Entry{unfixable(High, "CVE-1"), unfixable(High, "CVE-2")},
			"2 HIGH vulnerabilities: CVE-1, CVE-2 [evidence 11040a30b1043be8]",
		},
		"failed checks": {
			failedChecks, "", "",
			[]Entry{{Rank: High, ID: "KSV014", Message: "not part of the summary"}, {Rank: Medium, ID: "KSV001"}},
			"1 HIGH, 1 MEDIUM failed checks: KSV014, KSV001 [evidence cce6c8a234adae80]",
		},
	} {
		t.Run(name, func(t *testing.T) {
			id := Identity{Provider: test.reportType.Provider, Namespace: "team-a", Kind: "Deployment", Name: "web", Container: test.container}
			report := Report{Artifact: candorv1alpha1.Artifact{Repository: test.repository, Tag: "1.27", Digest: "sha256:abc"}}
			spec := Spec(test.reportType, id, report, Evidence{Entries: test.entries, MaxRank: test.entries[0].Rank})
			NewWithT(t).Expect(spec.Summary).To(Equal(test.want))
		})
	}
}

func TestSpec(t *testing.T) {
	artifact := candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/nginx", Tag: "1.27", Digest: "sha256:abc"}
	entry := newOpenSSLEntry()
	evidence := Evidence{Entries: []Entry{entry}, MaxRank: High}
	want := candorv1alpha1.FindingSpec{
		Source: candorv1alpha1.Source{
			Provider: "trivy", Kind: "Deployment", Name: "web", Container: "nginx", RefKind: "VulnerabilityReport", RefName: "web",
		},
		Severity: candorv1alpha1.SeverityHigh,
		Summary:  "1 HIGH vulnerability in library/nginx (container nginx), 1 fixable: CVE-2026-1 [evidence " + evidence.Digest()[:16] + "]",
		Observed: candorv1alpha1.OutcomeStillPresent,
		Evidence: &candorv1alpha1.Evidence{
			Digest: evidence.Digest(), Total: 1, Fixable: 1, BySeverity: candorv1alpha1.SeverityCounts{High: 1}, Artifact: artifact,
			VersionlessDigest: hashFields("CVE-2026-1", "openssl", "3.0.2", "HIGH"),
			Top:               []candorv1alpha1.Entry{{ID: "CVE-2026-1", Severity: "HIGH", Package: "openssl", InstalledVersion: "3.0.1", FixedVersion: "3.0.2", Message: "a buffer overflow"}},
		},
	}
	id := Identity{Provider: "trivy", Namespace: "team-a", Kind: "Deployment", Name: "web", Container: "nginx"}

	t.Run("a report about a ReplicaSet is referenced by the workload's name", func(t *testing.T) {
		report := Report{Subject: Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: "web-7d9f"}, Name: "replicaset-web-7d9f-nginx", Artifact: artifact}
		NewWithT(t).Expect(Spec(vulnerabilities, id, report, evidence)).To(BeComparableTo(want))
	})
	t.Run("a report about the workload keeps its name", func(t *testing.T) {
		report := Report{Subject: Subject{Namespace: "team-a", Kind: "Deployment", Name: "web"}, Name: "deployment-web-nginx", Artifact: artifact}
		want.Source.RefName = "deployment-web-nginx"
		NewWithT(t).Expect(Spec(vulnerabilities, id, report, evidence)).To(BeComparableTo(want))
	})
}

func TestKeepFingerprint_OnlyANewProblemChangesIt(t *testing.T) {
	id := Identity{Provider: "trivy", Namespace: "team-a", Kind: "Deployment", Name: "web", Container: "nginx"}
	asCached := func(f *candorv1alpha1.Finding) *candorv1alpha1.Finding {
		f = f.DeepCopy()
		f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: HashTopEntries(f.Spec.Evidence.Top)}}
		return f
	}
	for seed := range uint64(200) {
		g, random := NewWithT(t), rand.New(rand.NewPCG(seed, 0))
		entry, fixes := newOpenSSLEntry(), []string{"3.0.2", "3.1.1"}
		image := candorv1alpha1.Artifact{Repository: "library/nginx"}
		var current *candorv1alpha1.Finding
		for step := range 30 {
			before := entry
			switch random.IntN(8) {
			case 0:
				entry.ID = fmt.Sprint("CVE-2026-", random.IntN(2))
			case 1:
				entry.Rank = High + Rank(random.IntN(2))
			case 2:
				fixes[0] = fmt.Sprint("3.0.", 2+random.IntN(2))
			}
			entry.Installed = fmt.Sprint("2.", random.IntN(3))
			first := random.IntN(2)
			entry.Fixed = fixes[first] + ", " + fixes[1-first]
			evidence := Evidence{Entries: []Entry{entry}, MaxRank: entry.Rank}
			build := func() *candorv1alpha1.Finding {
				f := &candorv1alpha1.Finding{Spec: Spec(vulnerabilities, id, Report{Artifact: image}, evidence)}
				KeepFingerprint(current, &f.Spec)
				return f
			}
			next := build()
			if current != nil {
				isSame := entry.ID == before.ID && entry.Rank == before.Rank && SortVersions(entry.Fixed) == SortVersions(before.Fixed)
				isKept := Fingerprint(Of(next)) == Fingerprint(Of(current))
				g.Expect(isKept).To(Equal(isSame), "seed %d, step %d", seed, step)
				if isSame && entry.Installed == before.Installed {
					g.Expect(asCached(next)).To(Equal(asCached(current)), "seed %d, step %d: another order", seed, step)
				}
			}
			g.Expect(next.Spec.Evidence.Top[0].InstalledVersion).To(Equal(entry.Installed), "seed %d, step %d", seed, step)
			current = next
			g.Expect(build()).To(Equal(current), "seed %d, step %d: a rescan", seed, step)
			g.Expect(evidence.Matches(current.Spec.Evidence)).To(BeTrue())
		}
	}
}

func TestFingerprintChangesWithTheEvidence(t *testing.T) {
	id := Identity{Provider: "trivy", Namespace: "team-a", Kind: "Deployment", Name: "web", Container: "nginx"}
	fingerprintFor := func(tag string, evidence Evidence) string {
		f := &candorv1alpha1.Finding{Spec: Spec(vulnerabilities, id, Report{Artifact: candorv1alpha1.Artifact{Repository: "library/nginx", Tag: tag, Digest: tag}}, evidence)}
		return Fingerprint(Of(f))
	}
	many := Evidence{MaxRank: High}
	for i := range 100 {
		many.Entries = append(many.Entries, Entry{Rank: High, ID: fmt.Sprintf("CVE-%03d", i), Package: "p"})
	}
	g := NewWithT(t)
	before := fingerprintFor("1.27", many)
	g.Expect(fingerprintFor("1.28", many)).To(Equal(before), "a new build with the same vulnerabilities")
	many.Entries[99].Fixed = "2"
	fixed := fingerprintFor("1.27", many)
	g.Expect(fixed).NotTo(Equal(before), "a change to the last entry")
	many.Entries[99].Fixed = "3"
	g.Expect(fingerprintFor("1.27", many)).NotTo(Equal(fixed), "another version with the same counts")
}

func TestBrief(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Brief(nil)).To(BeEmpty())
	g.Expect(Brief(&candorv1alpha1.Evidence{})).To(BeEmpty())
	g.Expect(Brief(&candorv1alpha1.Evidence{BySeverity: candorv1alpha1.SeverityCounts{Critical: 2, High: 3, Unknown: 1}})).To(Equal("2 critical, 3 high, 1 unknown"))
}

// Some characters take up more space when encoded as JSON. For example, encoding/json escapes a less-than sign as six bytes.
func TestSpecIsSmallerThan12KiB(t *testing.T) {
	for name, fill := range map[string]string{
		"letters":               "x",
		"three-byte characters": "界",
		"four-byte characters":  "😀",
		"characters that JSON escapes with two bytes": `"`,
		"characters that JSON escapes with six bytes": "<",
		"other characters that JSON escapes":          "\u2028",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			huge := strings.Repeat(fill, 512)
			long := strings.Repeat("n", 253)
			evidence := Evidence{MaxRank: Critical}
			for i := range 5000 {
				evidence.Entries = append(evidence.Entries, Entry{
					Rank: Critical, ID: fmt.Sprintf("%d%s", i, huge), Package: huge, Installed: huge, Fixed: huge, Message: huge,
				})
			}
			id := Identity{Provider: "trivy", Namespace: long[:63], Kind: long[:63], Name: long, Container: long[:63]}
			report := Report{Subject: Subject{Kind: "ReplicaSet", Name: "n"}, Name: long, Artifact: candorv1alpha1.Artifact{
				Registry: Truncate(huge, 256), Repository: Truncate(huge, 256), Tag: Truncate(huge, 128), Digest: Truncate(huge, 160),
			}}
			spec := Spec(vulnerabilities, id, report, evidence)
			text, err := json.Marshal(spec)
			g.Expect(err).NotTo(HaveOccurred())
			t.Logf("%d bytes, with a summary of %d bytes and %d entries", len(text), len(spec.Summary), len(spec.Evidence.Top))
			g.Expect(len(text)).To(BeNumerically("<", 12<<10))
			g.Expect(len(spec.Summary)).To(BeNumerically("<=", 1024))
			g.Expect(len(spec.Evidence.Top)).To(BeNumerically("<=", 25))
			g.Expect(spec.Evidence.Total).To(Equal(int32(5000)))
		})
	}
}
