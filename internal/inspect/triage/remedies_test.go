// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

const removesA = "proposal: {tag: v2, verdict: Better, removed: {total: 1, top: [{id: A}]}, added: {}}, "

func TestAnOccurrenceNamesAnUpdateOnlyIfThatRemovesItsID(t *testing.T) {
	g := NewWithT(t)
	remedies := NewRemedies(nextstep.NewIndex([]candorv1alpha1.ImageUpdate{newUpdate(t, "team-a", "web", removesA), newUpdate(t, "team-a", "db", removesA)}, time.Time{}))
	occurrences := []Occurrence{
		{Namespace: "team-a", Workload: "Deployment/web", Container: "app", ID: "A"},
		{Namespace: "team-a", Workload: "Deployment/db", Container: "app", ID: "B"},
		{Namespace: "team-b", Workload: "Deployment/web", Container: "app", ID: "A"},
	}
	remedies.AddOccurrences(occurrences, []candorv1alpha1.Finding{*webFinding(), newFinding("db", "HIGH")})
	g.Expect(occurrences).To(HaveExactElements(HaveField("Update", "v2"), HaveField("Update", ""), HaveField("Update", "")))
	g.Expect(remedies.Rows(noon)).To(ConsistOf(HaveField("Image", "web")))
}

func TestAProblemMentionsAnUpdateThatAUserCanTake(t *testing.T) {
	for status, want := range map[string]string{
		removesA:                     "v2",
		removesA + "state: Obsolete": "^$",
		removesA + "conditions: [{type: PullRequest, reason: PullRequestDeclined}]": "^$",
		"": "^$",
	} {
		problems := []Problem{{finding: &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "web"}}}}
		AddUpdates(problems, nextstep.NewIndex([]candorv1alpha1.ImageUpdate{newUpdate(t, "team-a", "web", status)}, time.Time{}))
		NewWithT(t).Expect(problems[0].Reason).To(MatchRegexp(want), status)
	}
}

func TestAProblemOmitsTheUpdateOfThePreviousImage(t *testing.T) {
	u := newUpdate(t, "team-a", "web", removesA)
	u.Spec.Image.Digest = "previous"

	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "web"}}
	f.Spec.Evidence = &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Digest: "current"}}

	problems := []Problem{{finding: f}}
	AddUpdates(problems, nextstep.NewIndex([]candorv1alpha1.ImageUpdate{u}, time.Time{}))
	NewWithT(t).Expect(problems[0].Update).To(BeNil())
}

func TestRowsWithDifferentEffectsStayApartAndFollowTheOpenIDs(t *testing.T) {
	updates := []candorv1alpha1.ImageUpdate{
		newUpdate(t, "a", "web", "proposal: {tag: v2}"),
		newUpdate(t, "b", "web", "proposal: {tag: v2, removed: {bySeverity: {high: 1}}}"),
		newUpdate(t, "c", "web", "proposal: {tag: v2, added: {bySeverity: {low: 1}}}"),
		newUpdate(t, "d", "web", "proposal: {tag: v3}"),
	}
	for i := range updates {
		updates[i].Status.Proposal.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: "HIGH"}
	}
	selected := []*candorv1alpha1.Finding{
		webFinding(inNamespace("a"), suppressed(-1, critical("A"))),
		webFinding(inNamespace("b"), scanned(-1, high("A"))),
		webFinding(inNamespace("c"), scanned(-2, high("A")), scanned(-1, high("A"), unfixed("B")), withExploits("B")),
		webFinding(inNamespace("d")),
	}
	var order []string
	for _, row := range ListUpdates(updates, selected, noon) {
		order = append(order, strings.Join(row.Namespaces, "+"))
	}
	NewWithT(t).Expect(order).To(Equal([]string{"c", "b", "a", "d"}))
}

func TestATagThatWasPushedAgainIsNamedWithItsDigest(t *testing.T) {
	u := newUpdate(t, "a", "web", "proposal: {tag: v1, digest: 'sha256:0123456789abcdef'}")
	row := NewUpdateRow(&u, nextstep.Of(&u))
	NewWithT(t).Expect(row).To(And(HaveField("Title()", "web v1 → v1@sha256:0123456789ab"), HaveField("CountExploitsLeft()", BeZero())))
}
