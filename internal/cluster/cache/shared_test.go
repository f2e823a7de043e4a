// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestCachedFindingsShareOnlyEqualContent(t *testing.T) {
	g := NewWithT(t)
	cache := func(suppressed int32) *candorv1alpha1.Finding {
		f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{
			Evidence:    &candorv1alpha1.Evidence{Digest: "digest", Suppressed: suppressed, Top: []candorv1alpha1.Entry{{ID: "CVE-2026-1"}}},
			UpgradePlan: &candorv1alpha1.UpgradePlan{TotalSteps: 1},
		}}
		g.Expect(TransformFinding(f)).To(BeIdenticalTo(f))
		return f
	}
	first, second, suppressed := cache(0), cache(0), cache(1)
	g.Expect(second.Spec.Evidence).To(BeIdenticalTo(first.Spec.Evidence))
	g.Expect(second.Spec.UpgradePlan).To(BeIdenticalTo(first.Spec.UpgradePlan))
	g.Expect(suppressed.Spec.Evidence.Suppressed).To(BeEquivalentTo(1))
	g.Expect(first.Spec.Evidence.Suppressed).To(BeZero())
}

func TestCachedFindingsKeepTheirImagesAndRollbacks(t *testing.T) {
	earlier, later := candorv1alpha1.Artifact{Repository: "web", Tag: "1"}, candorv1alpha1.Artifact{Repository: "web", Tag: "2"}
	tracking := candorv1alpha1.Tracking{Images: []candorv1alpha1.Artifact{earlier, later}, Rollbacks: []candorv1alpha1.Rollback{{From: later}}}
	f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{Tracking: *tracking.DeepCopy()}}

	NewWithT(t).Expect(TransformFinding(f)).To(HaveField("Spec.Tracking", tracking))
}
