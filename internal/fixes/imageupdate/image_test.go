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

func TestFindingsShareTheImageUpdateForTheirDigest(t *testing.T) {
	g := NewWithT(t)
	finding := func(name, tag, digest string, observed candorv1alpha1.Outcome) *candorv1alpha1.Finding {
		id := findings.Identity{Provider: "trivy", Kind: "Deployment", Name: name, Container: "app"}
		return &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Name: id.FindingName()}, Spec: candorv1alpha1.FindingSpec{
			Source: candorv1alpha1.Source{Provider: "trivy", Kind: id.Kind, Name: name, Container: id.Container}, Observed: observed,
			Evidence: &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Repository: "library/My_App.x", Tag: tag, Digest: digest}},
		}}
	}
	first, suppressed := finding("a", "latest", "sha256:1", "StillPresent"), finding("d", "1.0.0", "sha256:2", "StillPresent")
	suppressed.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: metav1.ConditionTrue}}
	specs := specsWithoutOrigins(&Settings{Policy: "default", Provider: "trivy"}, []*candorv1alpha1.Finding{
		first, finding("b", "1.27.1", "sha256:1", "Stale"), finding("c", "1.27", "sha256:1", "StillPresent"),
		suppressed, finding("e", "1.0.1", "sha256:3", "Resolved"),
	})
	name := Name(first.Spec.Evidence.Artifact)
	g.Expect(name).To(MatchRegexp(`^my-app-x-[0-9a-f]{8}$`))
	g.Expect(specs).To(And(HaveLen(1), HaveKeyWithValue(name, And(HaveField("Image.Tag", "1.27.1"), HaveField("Containers", HaveLen(3))))))
	g.Expect(specsWithoutOrigins(&Settings{Policy: "default", Provider: "trivy"}, []*candorv1alpha1.Finding{first})[name].EntriesHash).To(Equal(specs[name].EntriesHash))
}

func specsWithoutOrigins(settings *Settings, all []*candorv1alpha1.Finding) map[string]candorv1alpha1.ImageUpdateSpec {
	return Inventory{Settings: settings, Findings: all, OriginOf: func(candorv1alpha1.WorkloadReference) string { return "" }}.Specs()
}

func TestOnlyAPresentOrLastKnownImageNeedsAnUpdate(t *testing.T) {
	const image = "evidence: {artifact: {repository: web}}, "
	parse := func(spec string) *candorv1alpha1.Finding {
		f := &candorv1alpha1.Finding{Spec: fromYAML[candorv1alpha1.FindingSpec]("source: {provider: trivy, kind: Deployment, name: web}, " + spec)}
		f.Name = findings.IdentityOf(f).FindingName()
		return f
	}
	checkExamples(t, parse, needsUpdate, []example{
		{true, image + "observed: Stale"},
		{false, image + "observed: Stale, wasResolved: true"},
		{true, image + "observed: Stale, tracking: {images: [{repository: web}, {repository: web, digest: earlier}]}"},
		{false, image + "observed: Stale, tracking: {images: [{repository: web, digest: later}, {repository: web}]}"},
		{false, "observed: StillPresent"},
		{false, "observed: StillPresent, evidence: {}"},
	})

	foreign := parse(image + "observed: StillPresent")
	foreign.Name = "created-by-a-user"
	NewWithT(t).Expect(needsUpdate(foreign)).To(BeFalse())
}
