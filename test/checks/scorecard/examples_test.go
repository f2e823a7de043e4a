// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
)

func readExample(t *testing.T, kind string, into any) {
	t.Helper()
	g := NewWithT(t)
	examples, err := readBundle(t).Examples()
	g.Expect(err).NotTo(HaveOccurred())
	for _, object := range examples {
		if object.GetKind() == kind {
			g.Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, into)).To(Succeed())
			return
		}
	}
	t.Fatal("no example of a " + kind)
}

func TestExampleFindingMatchesManagerOutput(t *testing.T) {
	g := NewWithT(t)
	var finding candorv1alpha1.Finding
	readExample(t, "Finding", &finding)
	finding.Namespace = "team-a"
	evidence := findings.Evidence{MaxRank: findings.RankOf(string(finding.Spec.Severity))}
	for _, e := range finding.Spec.Evidence.Top {
		evidence.Entries = append(evidence.Entries, findings.Entry{
			Rank: findings.RankOf(e.Severity), ID: e.ID, Package: e.Package, Installed: e.InstalledVersion, Fixed: e.FixedVersion,
		})
	}
	report := findings.Report{
		Subject:  findings.Subject{Namespace: finding.Namespace, Kind: "ReplicaSet", Name: "web-7d9f8c6b5", Container: "nginx"},
		Artifact: finding.Spec.Evidence.Artifact,
	}
	id := findings.IdentityOf(&finding)
	g.Expect(finding.Spec).To(Equal(findings.Spec(trivy.Vulnerabilities(), id, report, evidence)))
	g.Expect(finding.Name).To(Equal(id.FindingName()))
}

// A user replaces the ID. Any other selector would stay in the form, and the Suppression would match nothing.
func TestExampleSuppressionsSelectOnlyAnID(t *testing.T) {
	for _, kind := range []string{"Suppression", "ClusterSuppression"} {
		var example struct {
			Spec map[string]any `json:"spec"`
		}
		readExample(t, kind, &example)
		NewWithT(t).Expect(example.Spec).To(HaveKey("vulnerabilityIDs"), kind)
		for field := range example.Spec {
			NewWithT(t).Expect(field).To(BeElementOf("vulnerabilityIDs", "category", "justification", "reason"), kind)
		}
	}
}
