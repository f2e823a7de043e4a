// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/test/support/ready"
)

// newUpdate returns the ImageUpdate of an image whose Finding has the same name. status holds fields in YAML's flow style.
func newUpdate(t *testing.T, namespace, name, status string) candorv1alpha1.ImageUpdate {
	var u candorv1alpha1.ImageUpdate
	u.Namespace, u.Name, u.Spec.Image = namespace, name, candorv1alpha1.Artifact{Repository: name, Tag: "v1"}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: name}}
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
	ready.Confirm(&u, noon)
	return u
}

func TestEachImageOrChartHasOneRowForAnyOrder(t *testing.T) {
	const (
		high      = "proposal: {tag: v2, urgency: {count: 9, severity: HIGH}}, "
		exploited = "proposal: {tag: v2, urgency: {count: 1, severity: HIGH, exploited: true}}, "
		chart     = "proposal: {chart: {name: store, release: r, currentVersion: v4, version: v5}, urgency: {count: 1, severity: CRITICAL}}, "
	)
	updates := []candorv1alpha1.ImageUpdate{
		newUpdate(t, "a", "web", high),
		newUpdate(t, "b", "web", high),
		newUpdate(t, "c", "web", high+"pullRequest: {state: Open, url: URL, judgments: [{url: URL, version: v2, objection: None}]}"),
		newUpdate(t, "a", "api", chart+"pullRequest: {url: URL, judgments: [{url: URL, version: v5, objection: None}]}, "+
			"conditions: [{type: PullRequest, reason: PullRequestOpen}]"),
		newUpdate(t, "a", "worker", chart+"pullRequest: {state: Open, url: URL, caveat: Conflicting}"),
		newUpdate(t, "a", "search", exploited),
		newUpdate(t, "a", "closed", exploited+"conditions: [{type: PullRequest, reason: PullRequestDeclined}]"),
		newUpdate(t, "a", "unfixed", ""),
		newUpdate(t, "a", "gone", "state: Obsolete"),
	}
	var selected []*candorv1alpha1.Finding
	for _, u := range updates {
		selected = append(selected, new(newFinding(u.Name, "CRITICAL", func(f *candorv1alpha1.Finding) { f.Namespace = u.Namespace })))
	}
	updates = append(updates, newUpdate(t, "unselected", "web", high))
	random := rand.New(rand.NewPCG(1, 1))
	for range 20 {
		random.Shuffle(len(updates), func(i, j int) { updates[i], updates[j] = updates[j], updates[i] })
		var rows []string
		for _, r := range ListUpdates(updates, selected, noon) {
			rows = append(rows, fmt.Sprintf("%s %s %s %s", r.Severity, r.Title(), r.State, r.ImageUpdates))
		}
		NewWithT(t).Expect(rows).To(HaveExactElements(
			"HIGH closed v1 → v2 Declined [a/closed]",
			"HIGH search v1 → v2 NeedsPerson [a/search]",
			"CRITICAL chart store v4 → v5 NeedsPerson [a/api a/worker]",
			"HIGH web v1 → v2 NeedsPerson [a/web b/web]",
			"HIGH web v1 → v2 ReadyToMerge [c/web]",
			"CRITICAL unfixed v1 Waiting [a/unfixed]",
		))
	}
}

func TestARowIsReadyOnlyUntilItsEvidenceEnds(t *testing.T) {
	g := NewWithT(t)
	updates := []candorv1alpha1.ImageUpdate{newUpdate(t, "a", "web", "proposal: {tag: v2}, pullRequest: {state: Open, url: URL, commit: c0ffee, "+
		"judgedBranch: main, title: Update web, judgments: [{url: URL, version: v2, objection: None}]}")}
	selected := []*candorv1alpha1.Finding{new(newFinding("web", "HIGH", func(f *candorv1alpha1.Finding) { f.Namespace = "a" }))}

	row := ListUpdates(updates, selected, noon)[0]
	g.Expect(json.Marshal(row)).To(ContainSubstring(`"commit":"c0ffee","base":"main","title":"Update web","readyUntil":"%s","state":"ReadyToMerge"`,
		noon.Add(15*time.Minute).Format(time.RFC3339)))

	g.Expect(ListUpdates(updates, selected, row.ReadyUntil)).To(HaveExactElements(And(HaveField("Reason", "Unconfirmed"), HaveField("Commit", ""))))
}

func TestAnAlarmReplacesTheMissingProofOfItsWorkload(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH")
	f.Spec.ObservedReason = "No Pod with the new image is ready."
	row := UpdateRow{Findings: []*candorv1alpha1.Finding{&f}}
	row.Alarm = &rollout.Alarm{Alarm: candorv1alpha1.Alarm{Namespace: f.Namespace, Kind: f.Spec.Source.Kind, Name: "other"}}
	g.Expect(row.DescribeMissingProof()).To(ContainSubstring(f.Spec.ObservedReason))

	row.Alarm.Name = f.Spec.Source.Name
	g.Expect(row.DescribeMissingProof()).To(BeEmpty())
}
