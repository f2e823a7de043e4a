// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
)

const pullRequestURL = "https://git.example.com/shop/deployments/pull/7"

func TestUpdatesShowsTheNextStepOfEachImage(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	for name, pr := range map[string]candorv1alpha1.PullRequestStatus{
		"web": {State: candorv1alpha1.PullRequestOpen, URL: pullRequestURL},
		"api": {Wait: &candorv1alpha1.PullRequestWait{Reason: candorv1alpha1.WaitBudget, ResetTime: metav1.NewTime(noon.Add(time.Hour))}},
	} {
		f := newFinding(name, "HIGH")
		if name == "web" {
			f.Spec.ObservedReason = "Candor awaits a scan."
		}
		u := &candorv1alpha1.ImageUpdate{ObjectMeta: f.ObjectMeta}
		u.Spec.Image = candorv1alpha1.Artifact{Repository: "shop/" + name, Tag: "1.0"}
		u.Spec.Containers, u.Status.PullRequest = []candorv1alpha1.AffectedContainer{{Finding: name}}, &pr
		u.Status.Proposal = &candorv1alpha1.Candidate{
			Tag: "1.1", Urgency: candorv1alpha1.Urgency{Count: 1, Severity: "HIGH", Exploited: name == "web"},
			Removed: &candorv1alpha1.VulnerabilitySet{Total: 2, BySeverity: candorv1alpha1.SeverityCounts{High: 2}},
		}
		if pr.Wait != nil {
			u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Message: "No budget until 2026-12-01T13:00:00Z."}}
		}
		addJudgments(u)
		s.put(t, load.Findings, &f)
		s.put(t, load.Updates, u)
	}
	table, notes := s.run(t, "updates", "-A")
	g.Expect(notes).To(HavePrefix("team-a/Deployment/web: Candor awaits a scan.\n"))
	g.Expect(table).To(Equal(`SEVERITY          NAMESPACE   UPDATE          REMOVES      STATE          NEXT STEP
HIGH, exploited   team-a      web 1.0 → 1.1   2 (2 high)   ReadyToMerge   Merge ` + pullRequestURL + `.
HIGH              team-a      api 1.0 → 1.1   2 (2 high)   Waiting        No budget until 2026-12-01T13:00:00Z.
`))

	text, _ := s.run(t, "updates", "-A", "-o=json")
	var result struct{ Items []json.RawMessage }
	g.Expect(json.Unmarshal([]byte(text), &result)).To(Succeed())
	g.Expect(result.Items[1]).To(MatchJSON(`{
		"image": "shop/api", "currentVersion": "1.0", "version": "1.1", "removed": {"total": 2, "bySeverity": {"high": 2}}, "severity": "HIGH",
		"imageSeverity": "HIGH", "updateType": "Minor",
		"state": "Waiting", "reason": "Budget", "message": "No budget until 2026-12-01T13:00:00Z.", "waitUntil": "2026-12-01T13:00:00Z",
		"namespaces": ["team-a"], "imageUpdates": ["team-a/api"], "workloads": ["team-a/Deployment/api"]}`))

	s.forbidden = []string{"ImageUpdate"}
	_, messages := s.run(t, "updates", "-A")
	g.Expect(messages).To(And(ContainSubstring("forbidden"), Not(ContainSubstring("no updates"))))
}

func TestATerminalGetsTheNextStepInOnePiece(t *testing.T) {
	var out strings.Builder
	g := NewWithT(t)
	g.Expect(printTableWithNotes(terminal{&out, 30}, [][]string{{"STATE", "NEXT STEP"}, {"ReadyToMerge", pullRequestURL + "\x1b"}})).To(Succeed())
	g.Expect(out.String()).To(Equal("STATE\nReadyToMerge\n  " + pullRequestURL + "\n\n"))
}
