// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/golden"
)

func TestASuppressionSelectsTheFindingByFingerprint(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH")
	s, err := NewSuppression(&f, "Only reachable in the test network", "AcceptedRisk", "", noon)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(s.Spec.Fingerprint).To(Equal(findings.Fingerprint(findings.Of(&f))))
	g.Expect(s.Namespace + "/" + s.Name).To(Equal("team-a/web-" + s.Spec.Fingerprint[:8]))
	g.Expect(s.Spec.ExpiresAt).To(BeNil())
}

func TestInvalidSuppressionsAreRejected(t *testing.T) {
	for name, test := range map[string]struct{ reason, category, until string }{
		"a blank reason":       {reason: " "},
		"an unknown category":  {reason: "ok", category: "Ignored"},
		"an invalid date":      {reason: "ok", until: "soon"},
		"a date in the past":   {reason: "ok", until: "2026-11-30"},
		"a duration of 0 days": {reason: "ok", until: "0d"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFinding("web", "HIGH")
			_, err := NewSuppression(&f, test.reason, test.category, test.until, noon)
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestASuppressionIncludesItsLastDay(t *testing.T) {
	for until, want := range map[string]string{
		"2026-12-01": "2026-12-02T00:00:00Z", "90d": "2027-03-01T12:00:00Z",
	} {
		end, err := parseUntil(until, noon)
		g := NewWithT(t)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(end.Format(time.RFC3339)).To(Equal(want), until)
	}
}
