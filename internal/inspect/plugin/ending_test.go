// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/csv"
	"encoding/json"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

const fixingImage = "registry.example.com/shop/web:1.27.5"

// newFixedFinding returns the Finding web-app of Deployment/web, whose only vulnerability was fixed an hour before noon.
func newFixedFinding(fixedBy string) *candorv1alpha1.Finding {
	f := new(newFinding("web", "CRITICAL"))
	f.Name = "web-app"
	f.Spec.Summary = "1 CRITICAL vulnerability in shop/web (container app): " + xz + " [evidence b1a3ab737dc2133a]"
	verify.SetObserved(f, candorv1alpha1.OutcomeResolved)
	f.Status.VerificationOutcome = candorv1alpha1.OutcomeResolved

	start := metav1.NewTime(noon.Add(-72 * time.Hour))
	f.Spec.History = &candorv1alpha1.History{StartTime: start, Closed: []candorv1alpha1.EntryGroup{{IDs: xz, EntryDates: candorv1alpha1.EntryDates{
		Severity: "CRITICAL", FirstSeenTime: start, Outcome: candorv1alpha1.OutcomeResolved, ClosedTime: metav1.NewTime(noon.Add(-time.Hour)),
		FixedBy: fixedBy,
	}}}}
	return f
}

func newNamespaceWithFixes(t *testing.T) *storedResources {
	s, policy := &storedResources{}, builder.Policy("team-a", "default", []string{"trivy"})
	policy.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
	s.put(t, load.Policies, policy)
	return s
}

func TestAFixedFindingStartsWithItsOutcome(t *testing.T) {
	for fixedBy, want := range map[string]string{
		fixingImage: "Resolved: Fixed at 2026-12-01 11:00 UTC by " + fixingImage + ".",
		"":          "Resolved: Fixed at 2026-12-01 11:00 UTC.",
	} {
		g, s := NewWithT(t), newNamespaceWithFixes(t)
		s.put(t, load.Findings, newFixedFinding(fixedBy))

		for _, command := range []string{"why", "fix"} {
			out, messages := s.run(t, command, "web-app", "-n=team-a")
			g.Expect(messages).To(BeEmpty(), command)
			g.Expect(strings.Split(out, "\n")[1]).To(Equal(want), command)
			g.Expect(out).NotTo(ContainSubstring("[evidence"), command)

			var result struct{ Ending triage.Ending }
			out, _ = s.run(t, command, "web-app", "-n=team-a", "-o=json")
			g.Expect(json.Unmarshal([]byte(out), &result)).To(Succeed())
			g.Expect(result.Ending).To(And(HaveField("Outcome", candorv1alpha1.OutcomeResolved), HaveField("FixedBy", fixedBy)), command)
		}
	}
}

func TestTheListsNameTheImageThatBroughtAFix(t *testing.T) {
	g, s := NewWithT(t), newNamespaceWithFixes(t)
	s.put(t, load.Findings, newFixedFinding(fixingImage))

	out, _ := s.run(t, "cve", xz, "-A")
	g.Expect(findLine(out, "Deployment/web")).To(HaveSuffix("60m ago " + fixingImage))

	_, messages := s.run(t, "updates", "-A")
	g.Expect(messages).To(ContainSubstring(fixingImage + " fixed 1 vulnerability in team-a/Deployment/web (60m ago)."))
	g.Expect(messages).NotTo(ContainSubstring("fixes.mode"))

	out, _ = s.run(t, "updates", "-A", "-o=json")
	g.Expect(out).To(MatchRegexp(`(?s)"items": \[\],.*"completed": \[\s*\{\s*"fixedBy": "` + fixingImage))

	out, _ = s.run(t, "export", "-A", "-o=csv")
	rows, err := csv.NewReader(strings.NewReader(out)).ReadAll()
	g.Expect(err).NotTo(HaveOccurred())
	last := len(rows[0]) - 3
	g.Expect(rows[0][last:]).To(HaveExactElements("Fixed by", "Pull request", "Merged by"))
	g.Expect(rows[1][last:]).To(HaveExactElements(fixingImage, "", ""))

	out, _ = s.run(t, "export", "-A", "-o=csv", "--until=24h")
	g.Expect(out).To(And(ContainSubstring(xz), Not(ContainSubstring(fixingImage))), "the period ends before the fix")
}

func TestTheListsSayThatCandorMergedAFix(t *testing.T) {
	const url = "https://git.example.com/pulls/7"
	g, s := NewWithT(t), newNamespaceWithFixes(t)
	s.put(t, load.Findings, newFixedFinding(fixingImage))
	s.put(t, load.Updates, &candorv1alpha1.ImageUpdate{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "web"},
		Status: candorv1alpha1.ImageUpdateStatus{
			State:              candorv1alpha1.UpdateObsolete,
			PullRequestHistory: []candorv1alpha1.PullRequestEvent{{State: "Merged", URL: url, Version: "1.27.5", Automatic: true}},
			Rollouts:           []candorv1alpha1.Rollout{{Container: candorv1alpha1.AffectedContainer{Finding: "web-app"}, Tag: "1.27.5"}},
		},
	})

	_, messages := s.run(t, "updates", "-A")
	g.Expect(messages).To(ContainSubstring("Candor merged 1 pull request"))

	for want, command := range map[string][]string{
		`"merger": "Candor"`:                        {"updates", "-A", "-o=json"},
		"Candor merged the pull request for 1.27.5": {"why", "web-app", "-n=team-a"},
		fixingImage + "," + url + ",Candor":         {"export", "-A", "-o=csv"},
		"1 row merged by Candor":                    {"export", "-A", "-o=html"},
	} {
		out, _ := s.run(t, command...)
		g.Expect(out).To(ContainSubstring(want))
	}
}

func TestAnOpenFindingDoesNotHideAFix(t *testing.T) {
	g, s := NewWithT(t), newNamespaceWithFixes(t)
	s.put(t, load.Findings, newFixedFinding(fixingImage))

	sidecar := newFinding("web", "HIGH")
	sidecar.Name, sidecar.Spec.Source.Container = "web-proxy", "proxy"
	sidecar.Spec.History = newFixedFinding("proxy:2").Spec.History
	sidecar.Spec.ObservedReason = "The new image awaits its scan."
	s.put(t, load.Findings, &sidecar)

	out, messages := s.run(t, "why", "deployment/web", "-n=team-a")
	g.Expect(out).To(And(HavePrefix("web-proxy "), ContainSubstring(xz+" (by proxy:2)"), ContainSubstring(sidecar.Spec.ObservedReason)))
	g.Expect(findLine(messages, "has ended")).To(And(ContainSubstring(fixingImage), HaveSuffix("kubectl candor why web-app -n team-a")))

	out, messages = s.run(t, "fix", "deployment/web", "-n=team-a")
	g.Expect(out).To(ContainSubstring("Fixed at 2026-12-01 11:00 UTC by proxy:2: " + xz + "."))
	g.Expect(messages).To(And(ContainSubstring(fixingImage), ContainSubstring(sidecar.Spec.ObservedReason)))
}
