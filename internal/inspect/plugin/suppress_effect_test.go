// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func newWorkloadWith(t *testing.T, entries ...findings.Entry) *source {
	for i := range entries {
		entries[i].Rank = findings.High
	}
	scan := history.Scan{Entries: entries, Unsuppressed: entries, Filter: policy.Filter{MinRank: findings.High}, HasVersions: true}
	f := newFinding("web", "HIGH")
	f.Spec.History = history.Update(nil, scan, noon).History

	n := newScannedNamespace(t)
	n.store("Finding", f.Name, &f)
	return &source{client: &n.storedResources, namespace: "team-a"}
}

func TestSuppressPrintsWhatIsInForce(t *testing.T) {
	type status = candorv1alpha1.SuppressionStatus
	inDays := func(n int) *metav1.Time { return new(metav1.NewTime(noon.AddDate(0, 0, n))) }
	for name, test := range map[string]struct {
		until        string
		status       status
		want, absent string
	}{
		"as requested":              {"90d", status{ObservedGeneration: 1, ExpirationTime: inDays(90)}, "2027-03-01T12:00:00Z.", "Warning"},
		"shortened":                 {"90d", status{ObservedGeneration: 1, ExpirationTime: inDays(30)}, "2026-12-31T12:00:00Z, when", "2027"},
		"limited without a date":    {"fix", status{ObservedGeneration: 1, ExpirationTime: inDays(30)}, "maximum age", "Warning"},
		"ignored":                   {"90d", status{ObservedGeneration: 1, IgnoredProviders: []string{"trivy"}}, "no effect on " + xz, "hides"},
		"ignored for other reports": {"", status{ObservedGeneration: 1, IgnoredProviders: []string{"rhacs"}}, "hides 1", "Warning"},
		"without a manager":         {"90d", status{}, "not confirmed", "maximum age"},
	} {
		t.Run(name, func(t *testing.T) {
			in := suppressOptions{reason: "Accepted", until: test.until, dryRun: "none", ids: []string{xz}}
			s, hidden, err := in.prepare(t.Context(), newWorkloadWith(t, findings.Entry{ID: xz, Package: "xz"}), "web", noon)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())

			s.Status = test.status
			printed := strings.Join(in.describeEffect(s, hidden), "\n")
			NewWithT(t).Expect(printed).To(And(ContainSubstring(test.want), Not(ContainSubstring(test.absent))))
		})
	}
}

func TestOnlyAVulnerabilityWithoutAFixIsSuppressedUntilAFix(t *testing.T) {
	g := NewWithT(t)
	fixable := findings.Entry{ID: "CVE-2026-1", Package: "curl", Fixed: "2"}
	both := newWorkloadWith(t, findings.Entry{ID: xz, Package: "xz"}, fixable)

	in := suppressOptions{reason: "Accepted", until: "fix", ids: []string{xz}}
	s, hidden, err := in.prepare(t.Context(), both, "web", noon)
	g.Expect(listIDs(hidden), err).To(ConsistOf(xz))
	g.Expect(s.Spec).To(And(HaveField("UntilFixAvailable", true), HaveField("ExpiresAt", BeNil())))

	for problem, ids := range map[string][]string{"for CVE-2026-1, set": {xz, fixable.ID}, "with --id": nil} {
		in.ids = ids
		_, _, err := in.prepare(t.Context(), both, "web", noon)
		g.Expect(err).To(MatchError(ContainSubstring(problem)))
	}
}

func TestAnIDCanBeSuppressedAsItIsShown(t *testing.T) {
	const quoted = `Tag ":latest", or none/KSV013`
	g := NewWithT(t)
	long := strings.Repeat("rule-", 14)
	from := newWorkloadWith(t, []findings.Entry{{ID: xz}, {ID: "KSV017"}, {ID: quoted}, {ID: long + "first"}, {ID: long + "second"}}...)

	for value, want := range map[string][]string{quoted: {quoted}, xz + ",KSV017": {xz, "KSV017"}, long + "f…": {long + "first"}} {
		in := suppressOptions{reason: "Accepted", ids: []string{value}}
		s, _, err := in.prepare(t.Context(), from, "web", noon)
		g.Expect(s, err).To(HaveField("Spec.VulnerabilityIDs", want))
	}

	in := suppressOptions{reason: "Accepted", ids: []string{long + "…"}}
	_, _, err := in.prepare(t.Context(), from, "web", noon)
	g.Expect(err).To(MatchError(MatchRegexp("several.*first.*second")))
}
