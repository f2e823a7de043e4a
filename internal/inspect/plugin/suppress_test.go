// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/scans"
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

func newWorkloadWithAnExploit(t *testing.T) *source {
	n := newScannedNamespace(t)
	for _, container := range []string{"app", "proxy"} {
		f := newFinding("web-"+container, "HIGH")
		f.Spec.Source.Name, f.Spec.Source.Container = "web", container
		f.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: xz}}
		recordScan(&f, 1, []findings.Entry{{ID: xz, Rank: findings.High}, {ID: "CVE-2025-70001", Rank: findings.High}})
		n.store("Finding", f.Name, &f)
	}
	return &source{client: &n.storedResources, namespace: "team-a"}
}

// confirmWith returns what confirm prints if the user types an answer.
func confirmWith(t *testing.T, in suppressOptions, hidden []*triage.Record, answer string) (string, error) {
	var out strings.Builder
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(&out)
	cmd.SetIn(strings.NewReader(answer))
	err := in.confirm(cmd, hidden, answer != "")
	return out.String(), err
}

func TestOneIDIsSuppressedInAllContainersOfAWorkload(t *testing.T) {
	g, l := NewWithT(t), newWorkloadWithAnExploit(t)
	in := suppressOptions{reason: "Not reachable", until: "2w", dryRun: "none", ids: []string{"cve-2024-3094"}}
	for _, argument := range []string{"deployment/web", "deploy/web", "deployments.apps/web", "team-a/Deployment/web", "team-a/web-app"} {
		s, hidden, err := in.prepare(t.Context(), l, argument, noon)
		g.Expect(err).NotTo(HaveOccurred(), argument)
		g.Expect(s.Spec).To(Equal(candorv1alpha1.SuppressionSpec{
			VulnerabilityIDs: []string{xz}, Workload: &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "web"}, Reason: in.reason,
			ExpiresAt: new(metav1.NewTime(noon.AddDate(0, 0, 14))),
		}))
		g.Expect(confirmWith(t, in, hidden, "n")).To(BeEmpty())
		g.Expect(in.describeEffect(s, hidden)).To(ContainElements(
			"The Suppression hides 1 vulnerability in 2 containers: "+xz+".", ContainSubstring("exploit "+xz)))
	}
	for problem, ids := range map[string][]string{"no Finding of Deployment/web lists": {"CVE-2024-3095"}, "web-app or web-proxy, or add --id": nil} {
		in.ids = ids
		_, _, err := in.prepare(t.Context(), l, "deployment/web", noon)
		g.Expect(err).To(MatchError(ContainSubstring(problem)))
	}
}

func TestHidingAnUnnamedExploitNeedsConfirmationOnATerminal(t *testing.T) {
	g, in := NewWithT(t), suppressOptions{reason: "Accepted", dryRun: "none"}
	_, hidden, err := in.prepare(t.Context(), newWorkloadWithAnExploit(t), "web-app", noon)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(describeHidden(hidden)).To(ConsistOf(ContainSubstring("hides 2 vulnerabilities in 1 container")))
	g.Expect(confirmWith(t, in, hidden, "")).To(MatchRegexp(`(?s)WARNING.*` + xz + `[^?]*$`))
	g.Expect(confirmWith(t, in, hidden, "y\n")).To(HaveSuffix("[y/N] "))
	_, err = confirmWith(t, in, hidden, "\n")
	g.Expect(err).To(MatchError("no Suppression was created"))
}

func TestHidingAnExploitThatIsStaleOrAlreadyHiddenGetsAWarning(t *testing.T) {
	entries, exploited := []findings.Entry{{ID: xz, Rank: findings.High}}, []candorv1alpha1.ExploitedVulnerability{{ID: xz}}
	for name, test := range map[string]struct {
		scan    history.Scan
		outcome candorv1alpha1.Outcome
	}{
		"stale without a report": {history.Scan{Exploited: exploited}, candorv1alpha1.OutcomeStale},
		"stale after a scan":     {history.Scan{Exploited: exploited, Close: scans.CloseAs(candorv1alpha1.OutcomeStale)}, candorv1alpha1.OutcomeStale},
		"a suppressed Finding":   {history.Scan{Entries: entries, Exploited: exploited, IsSuppressed: true}, ""},
		"a suppressed ID":        {history.Scan{Entries: entries}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFinding("web", "HIGH")
			recordScan(&f, 2, entries)
			test.scan.PreviousExploited, f.Spec.Evidence.Exploited, f.Spec.Observed = exploited, test.scan.Exploited, test.outcome
			f.Spec.History = history.Update(f.Spec.History, test.scan, f.Spec.History.ChangeTime.Add(time.Hour)).History
			hidden := listHidden([]candorv1alpha1.Finding{f}, func(string) bool { return true })
			NewWithT(t).Expect(describeHidden(hidden)).To(ContainElement(ContainSubstring("hides 1 vulnerability in 1 container")))
			NewWithT(t).Expect(confirmWith(t, suppressOptions{dryRun: "none"}, hidden, "y\n")).To(
				MatchRegexp(`(?s)WARNING.*` + xz + `.*\[y/N\]`))
		})
	}
}

func TestRepeatingASuppressionShowsHowToExtendIt(t *testing.T) {
	for until, want := range map[string]string{
		"2027-06-30": `"2027-07-01T00:00:00Z","untilFixAvailable":false`, "": `null,"untilFixAvailable":false`, "fix": `null,"untilFixAvailable":true`,
	} {
		g := NewWithT(t)
		s, err := NewSuppression(new(newFinding("web", "HIGH")), "Accepted", "", until, noon)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(describeExisting(s)).To(MatchError(ContainSubstring(
			"kubectl patch suppression " + s.Name + ` -n team-a --type=merge -p '{"spec":{"expiresAt":` + want + "}}'\n")))
	}
}
