// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"encoding/json"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheIdentityOfASignalCanBeReadFromItsFinding(t *testing.T) {
	for name, id := range map[string]Identity{
		"for a container":               WebhookIdentity("team-a", "default", "disk", "Deployment", "web", "nginx"),
		"for a node":                    WebhookIdentity("team-a", "default", "disk", "Node", "worker-1", ""),
		"with a slash in the ID":        WebhookIdentity("team-a", "default", "disk/full/now", "Deployment", "web", ""),
		"for a policy with a long name": WebhookIdentity("team-a", strings.Repeat("p", 253), strings.Repeat("i", 128), "Deployment", "web", ""),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			spec := WebhookSpec(id, High, "The disk is full.")
			f := &candorv1alpha1.Finding{Spec: spec}
			f.Namespace = id.Namespace
			g.Expect(IdentityOf(f)).To(Equal(id))
			g.Expect(len(spec.Source.RefKind)).To(BeNumerically("<=", 266))
		})
	}
}

func TestAFindingContainsTheSignalsSummary(t *testing.T) {
	g := NewWithT(t)
	id := WebhookIdentity("team-a", "default", "disk", "Deployment", "web", "")
	spec := WebhookSpec(id, High, "The disk is full.")
	g.Expect(spec).To(Equal(candorv1alpha1.FindingSpec{
		Source:   candorv1alpha1.Source{Provider: "webhook", Kind: "Deployment", Name: "web", RefKind: "WebhookEvent/default", RefName: "disk"},
		Severity: candorv1alpha1.SeverityHigh, Summary: "The disk is full.", Observed: candorv1alpha1.OutcomeStillPresent,
		Evidence: &candorv1alpha1.Evidence{
			Digest: WebhookEvidence(id, High).Digest(), Total: 1, BySeverity: candorv1alpha1.SeverityCounts{High: 1},
			Top: []candorv1alpha1.Entry{{ID: "disk", Severity: "HIGH", Message: "The disk is full."}},
		},
	}))
	withoutSummary := WebhookSpec(id, High, "")
	g.Expect(withoutSummary.Summary).To(HavePrefix("1 HIGH signal: disk [evidence "))
}

func TestAFindingFromASignalStaysWithinTheSizeLimit(t *testing.T) {
	for name, summary := range map[string]string{
		"characters that JSON escapes": strings.Repeat("<", 1024), "three-byte characters": strings.Repeat("語", 341), "letters": strings.Repeat("a", 1024),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			spec := WebhookSpec(WebhookIdentity("team-a", strings.Repeat("p", 253), strings.Repeat("i", 128), "Deployment", strings.Repeat("w", 253), strings.Repeat("c", 253)), High, summary)
			text, err := json.Marshal(spec)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(len(text)).To(BeNumerically("<=", maxSpecBytes))
			g.Expect(len(spec.Summary)).To(BeNumerically("<=", 1024))
			g.Expect(spec.Evidence.Top).To(HaveLen(1))
		})
	}
}
