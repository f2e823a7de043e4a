// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestEachOriginKeepsItsImageUpdate(t *testing.T) {
	g, image := NewWithT(t), candorv1alpha1.Artifact{Repository: "cache", Tag: "1.0.0", Digest: "sha256:1"}
	application := func(name string) *candorv1alpha1.Origin {
		return &candorv1alpha1.Origin{Kind: "Application", Name: name}
	}
	readable := func(w candorv1alpha1.WorkloadReference) string { return OriginKey(application(w.Name)) }
	unreadable := func(candorv1alpha1.WorkloadReference) string { return "" }
	var stored []candorv1alpha1.ImageUpdate
	// run returns the name of the ImageUpdate for each workload.
	run := func(originOf func(candorv1alpha1.WorkloadReference) string, workloads ...string) map[string]string {
		in := Inventory{Settings: &Settings{Provider: "trivy"}, Existing: stored, OriginOf: originOf}
		for _, name := range workloads {
			id := findings.Identity{Provider: "trivy", Kind: "Deployment", Name: name}
			in.Findings = append(in.Findings, &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Name: id.FindingName()}, Spec: candorv1alpha1.FindingSpec{
				Source: candorv1alpha1.Source{Provider: id.Provider, Kind: id.Kind, Name: name}, Observed: candorv1alpha1.OutcomeStillPresent,
				Evidence: &candorv1alpha1.Evidence{Artifact: image, Digest: name},
			}})
		}
		stored = nil
		names := map[string]string{}
		for name, spec := range in.Specs() {
			stored = append(stored, candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: spec})
			for _, c := range spec.Containers {
				names[c.Name] = name
			}
		}
		return names
	}

	g.Expect(run(nil, "cart")).To(HaveKeyWithValue("cart", Name(image)), "one workload needs no request for its origin")

	run(unreadable, "cart", "search")
	g.Expect(stored).To(HaveLen(1), "workloads whose origins are unknown share one ImageUpdate")
	stored[0].Status.Origin = application("search")
	hash := stored[0].Spec.EntriesHash

	names := run(readable, "cart", "search")
	g.Expect(stored).To(HaveLen(2), "each known origin gets its own ImageUpdate")
	g.Expect(names).To(HaveKeyWithValue("search", Name(image)), "the first ImageUpdate stays with the origin in its status")
	g.Expect(stored).To(HaveEach(HaveField("Spec.EntriesHash", hash)), "the division outdates no verdict")
	for workload, name := range names {
		sibling := &candorv1alpha1.ImageUpdate{Status: candorv1alpha1.ImageUpdateStatus{Origin: application(workload)}}
		g.Expect(FindSibling(stored, sibling, image)).To(HaveField("Name", name), "another image of %s finds that origin's ImageUpdate", workload)
	}

	g.Expect(run(unreadable, "cart", "search")).To(Equal(names), "origins that become unreadable keep their ImageUpdates")

	withNewOrigin := run(readable, "admin", "cart", "search")
	g.Expect(withNewOrigin).To(HaveKeyWithValue("search", Name(image)), "a new origin does not take the first ImageUpdate")

	g.Expect(run(readable, "cart")).To(HaveKeyWithValue("cart", names["cart"]), "the only remaining origin keeps its own ImageUpdate")
}
