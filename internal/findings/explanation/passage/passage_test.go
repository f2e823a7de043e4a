// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package passage

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func explained(cause string) *candorv1alpha1.Finding {
	f := &candorv1alpha1.Finding{Status: candorv1alpha1.FindingStatus{
		Fingerprint: "a", EnrichedFingerprint: "a", Hypotheses: []candorv1alpha1.Hypothesis{{Cause: cause}, {Cause: "Another cause."}},
	}}
	f.Spec.Evidence = &candorv1alpha1.Evidence{Top: []candorv1alpha1.Entry{{ID: "CVE-2030-1", InstalledVersion: "1.0"}}}
	return f
}

func TestPassageIsOneShortLine(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Of(explained("A crafted\nimage\x1b\u202e can run code."))).To(Equal("A crafted image can run code."))
	g.Expect(len(Of(explained(strings.Repeat("世", 300))))).To(BeNumerically("<=", maxBytes))
}

func TestRationaleReplacesACauseOfOneWord(t *testing.T) {
	f := explained("libpicture")
	f.Status.Hypotheses[0].Rationale = "libpicture lets attackers run code."
	NewWithT(t).Expect(Of(f)).To(Equal("libpicture lets attackers run code."))
}

func TestUrgencyOutranksConfidence(t *testing.T) {
	g, f := NewWithT(t), explained("")
	f.Status.Hypotheses = []candorv1alpha1.Hypothesis{
		{Cause: "libwebp can crash.", Rationale: "See CVE-2030-10.", Confidence: 90},
		{Cause: "libwebp can run code.", Rationale: "It is exploited (CVE-2030-1).", Confidence: 70},
		{Cause: "OpenSSL can leak keys.", Confidence: 50},
	}
	for want, urgent := range map[string][]candorv1alpha1.UrgentVulnerability{
		"libwebp can run code.":  {{ID: "CVE-2030-1", Package: "libwebp"}, {ID: "CVE-2030-10", Package: "libwebp"}},
		"OpenSSL can leak keys.": {{ID: "CVE-2030-3"}, {ID: "CVE-2030-2", Package: "openssl"}, {ID: "CVE-2030-1"}},
		"":                       {{ID: "CVE-2030-3", Package: "ssl"}},
	} {
		f.Spec.Evidence = &candorv1alpha1.Evidence{Urgent: urgent}
		g.Expect(Of(f)).To(Equal(want))
	}
}

func TestAPassageIsNeverAboutASuppressedID(t *testing.T) {
	for name, urgent := range map[string][]candorv1alpha1.UrgentVulnerability{
		"a vulnerability in the same package": {{ID: "ID-3", Package: "libwebp"}},
		"a check":                             nil,
	} {
		f := explained("")
		f.Spec.Evidence.Urgent = urgent
		f.Spec.History = &candorv1alpha1.History{Open: []candorv1alpha1.EntryGroup{
			{IDs: "ID-1", EntryDates: candorv1alpha1.EntryDates{Suppressed: true}}, {IDs: "ID-2 ID-3"},
		}}
		f.Status.Hypotheses = []candorv1alpha1.Hypothesis{
			{Cause: "libwebp can run code.", Rationale: "See ID-1."}, {Cause: "libwebp can crash.", Rationale: "See ID-1 and ID-2."},
		}
		NewWithT(t).Expect(Of(f)).To(Equal("libwebp can crash."), name)
		f.Status.Hypotheses = f.Status.Hypotheses[:1]
		NewWithT(t).Expect(Of(f)).To(BeEmpty(), name)
	}
}

func TestThePassageAboutACheckCanNameAVersion(t *testing.T) {
	f := explained("The API was removed in v1.25.")
	f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: "KSV107"}}
	NewWithT(t).Expect(Of(f)).To(Equal("The API was removed in v1.25."))
}

func TestOnlyACurrentExplanationHasAPassage(t *testing.T) {
	g, changed := NewWithT(t), explained("A crafted image can run code.")
	changed.Status.Fingerprint = "b"
	g.Expect(Of(changed)).To(BeEmpty())
	g.Expect(Of(&candorv1alpha1.Finding{})).To(BeEmpty())
}

func TestPassageNamesNoVersion(t *testing.T) {
	g := NewWithT(t)
	for _, cause := range []string{"Use 0.6.1-2+deb10u1.", "1.0-4 fixes it.", "Use 1.3-r2.", "Upgrade zlib to 1.3.", "Use v2.4.", "Version 2.4 is fixed."} {
		g.Expect(Of(explained(cause))).To(BeEmpty(), cause)
	}
	for _, cause := range []string{"CVE-2030-4863 affects TLS 1.3 and HTTP/1.1.", "Debian 10.9 gets no fixes.", "libssl1.1 parses X.509."} {
		g.Expect(Of(explained(cause))).To(Equal(cause))
	}
}
