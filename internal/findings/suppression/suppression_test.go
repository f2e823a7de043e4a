// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

var (
	now     = time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)
	openssl = findings.Entry{Rank: findings.High, ID: "CVE-2026-1", Package: "openssl", Installed: "3.0.1"}
	zlib    = findings.Entry{Rank: findings.Critical, ID: "CVE-2026-2", Package: "zlib", Installed: "1.2"}
	check   = findings.Entry{Rank: findings.High, ID: "KSV014"}
)

func newFinding() *candorv1alpha1.Finding {
	return &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{
		Source:   candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: "web"},
		Evidence: &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/nginx"}},
	}}
}

func newSuppression(name string, change func(*candorv1alpha1.SuppressionSpec)) candorv1alpha1.Suppression {
	s := candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: metav1.NewTime(now.Add(-time.Hour))}}
	change(&s.Spec)
	return s
}

func rulesOf(suppressions ...candorv1alpha1.Suppression) Rules {
	return NewRules(Resources{Suppressions: suppressions}, 0)
}

func TestForEntries(t *testing.T) {
	all := []findings.Entry{zlib, openssl, check}
	for name, test := range map[string]struct {
		change    func(*candorv1alpha1.SuppressionSpec)
		remaining []findings.Entry
	}{
		"by ID":                  {func(s *candorv1alpha1.SuppressionSpec) { s.VulnerabilityIDs = []string{"CVE-2026-1", "KSV014"} }, []findings.Entry{zlib}},
		"by package":             {func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{"openssl"} }, []findings.Entry{zlib, check}},
		"by package and version": {func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{"openssl@3.0.1", "zlib@9"} }, []findings.Entry{zlib, check}},
		"by image":               {func(s *candorv1alpha1.SuppressionSpec) { s.ImageRepositories = []string{"nginx"} }, []findings.Entry{}},
		"by image prefix":        {func(s *candorv1alpha1.SuppressionSpec) { s.ImageRepositories = []string{"docker.io/library/*"} }, []findings.Entry{}},
		"by another image":       {func(s *candorv1alpha1.SuppressionSpec) { s.ImageRepositories = []string{"library/nginx-unprivileged"} }, all},
		"all selectors must match": {func(s *candorv1alpha1.SuppressionSpec) {
			s.VulnerabilityIDs, s.Packages = []string{"CVE-2026-1"}, []string{"zlib"}
		}, all},
		"by ID in another workload": {func(s *candorv1alpha1.SuppressionSpec) {
			s.VulnerabilityIDs, s.Workload = []string{"CVE-2026-1"}, &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "api"}
		}, all},
		"expired": {func(s *candorv1alpha1.SuppressionSpec) {
			s.VulnerabilityIDs, s.ExpiresAt = []string{"CVE-2026-1"}, &metav1.Time{Time: now}
		}, all},
		"a Suppression for the whole Finding": {func(s *candorv1alpha1.SuppressionSpec) {
			s.Workload = &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "web"}
		}, all},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result := ForEntries(rulesOf(newSuppression("accepted", test.change)), newFinding(), all, now)
			g.Expect(result.Remaining).To(Equal(test.remaining))
			g.Expect(result.Suppressed).To(Equal(len(all) - len(test.remaining)))
			g.Expect(result.Names).To(HaveLen(min(1, result.Suppressed)))
		})
	}
}

func TestForEntries_TruncatedValuesMatch(t *testing.T) {
	long := findings.Entry{Rank: findings.High, ID: "CVE-1", Package: strings.Repeat("p", 200), Installed: "1"}
	s := newSuppression("accepted", func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{findings.TruncateEntry(long).Package} })
	NewWithT(t).Expect(ForEntries(rulesOf(s), newFinding(), []findings.Entry{long}, now).Suppressed).To(Equal(1))
}

func TestForEntries_ResultDoesNotDependOnTheOrder(t *testing.T) {
	byID := func(name, id string, expires time.Duration) candorv1alpha1.Suppression {
		return newSuppression(name, func(s *candorv1alpha1.SuppressionSpec) {
			s.VulnerabilityIDs, s.ExpiresAt = []string{id}, &metav1.Time{Time: now.Add(expires)}
		})
	}
	a, b, c := byID("a", "CVE-2026-1", 3*time.Hour), byID("b", "CVE-2026-1", time.Hour), byID("c", "CVE-2026-2", 2*time.Hour)
	entries := []findings.Entry{zlib, openssl}
	result := ForEntries(rulesOf(c, b, a), newFinding(), entries, now)
	g := NewWithT(t)
	g.Expect(result).To(Equal(ForEntries(rulesOf(a, b, c), newFinding(), entries, now)))
	g.Expect(result.Names).To(Equal([]string{"a", "b", "c"}), "a Suppression matches even if another one covers the same entry")
	g.Expect(result.NextExpiration).To(Equal(now.Add(time.Hour)))
}

func TestForFinding_LastToExpireApplies(t *testing.T) {
	f := newFinding()
	byFingerprint := func(name string, expiresAt *metav1.Time) candorv1alpha1.Suppression {
		return newSuppression(name, func(s *candorv1alpha1.SuppressionSpec) {
			s.Fingerprint, s.ExpiresAt = findings.Fingerprint(findings.Of(f)), expiresAt
		})
	}
	soon, later := &metav1.Time{Time: now.Add(time.Hour)}, &metav1.Time{Time: now.Add(2 * time.Hour)}
	g := NewWithT(t)
	g.Expect(ForFinding(Rules{}, f, now)).To(BeNil())
	g.Expect(ForFinding(rulesOf(byFingerprint("soon", soon), byFingerprint("later", later)), f, now).Name).To(Equal("later"))
	g.Expect(ForFinding(rulesOf(byFingerprint("never", nil), byFingerprint("later", later)), f, now).Name).To(Equal("never"))
	g.Expect(ForFinding(rulesOf(byFingerprint("soon", soon)), f, now.Add(time.Hour))).To(BeNil(), "expired")
	f.Spec.Summary = "other content"
	g.Expect(ForFinding(rulesOf(byFingerprint("other", nil)), newFinding(), now)).To(BeNil(), "the content changed")
}

func TestExpirationTime(t *testing.T) {
	s := newSuppression("accepted", func(s *candorv1alpha1.SuppressionSpec) { s.ExpiresAt = &metav1.Time{Time: now.Add(48 * time.Hour)} })
	oneDay := MaxAge(&candorv1alpha1.OperatingPolicy{Spec: candorv1alpha1.OperatingPolicySpec{Suppression: &candorv1alpha1.SuppressionLimits{MaxDays: 1}}})
	g := NewWithT(t)
	g.Expect(MaxAge(nil)).To(BeZero())
	g.Expect(RuleOf(&s, 0).Expiration).To(Equal(now.Add(48 * time.Hour)))
	g.Expect(RuleOf(&s, oneDay).Expiration).To(Equal(now.Add(23 * time.Hour)))
	s.Spec.ExpiresAt = &metav1.Time{}
	g.Expect(RuleOf(&s, 0).Expiration).To(BeTemporally("<", now), "the year 1 is in the past")
}

func TestFingerprintIsHashedOnceForAllRules(t *testing.T) {
	allocations := func(count int) float64 {
		var suppressions []candorv1alpha1.Suppression
		for range count {
			suppressions = append(suppressions, newSuppression("other", func(s *candorv1alpha1.SuppressionSpec) { s.Fingerprint = "other" }))
		}
		rules, f := rulesOf(suppressions...), newFinding()
		return testing.AllocsPerRun(5, func() { ForFinding(rules, f, now) })
	}
	NewWithT(t).Expect(allocations(200)).To(BeNumerically("<", 2*allocations(1)))
}

func TestMaximumAgeCountsFromTheEarlierCreationTime(t *testing.T) {
	for annotation, want := range map[string]time.Duration{
		"2026-12-15T12:00:00Z": -24 * time.Hour, "2027-01-01T00:00:00Z": 23 * time.Hour, "yesterday": 23 * time.Hour,
	} {
		s := newSuppression("restored", func(s *candorv1alpha1.SuppressionSpec) { s.Fingerprint = "other" })
		s.Annotations = map[string]string{candorv1alpha1.AnnotationCreationTime: annotation}
		NewWithT(t).Expect(RuleOf(&s, 24*time.Hour).Expiration).To(BeTemporally("==", now.Add(want)), annotation)
	}
}
