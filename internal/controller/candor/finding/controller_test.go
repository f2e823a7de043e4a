// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheVerifiedConditionShowsNoHashAndPrefersTheObservedReason(t *testing.T) {
	const hash, awaited = "7d9f8c6b5", "The container runs another image now, and Candor awaits its scan."
	for _, outcome := range []candorv1alpha1.Outcome{
		candorv1alpha1.OutcomeStillPresent, candorv1alpha1.OutcomeRecurred, candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeWorkloadGone,
		candorv1alpha1.OutcomeReplaced, candorv1alpha1.OutcomeOutOfPolicy, candorv1alpha1.OutcomeStale,
	} {
		g := NewWithT(t)
		f := &candorv1alpha1.Finding{}
		f.Name = "web-app-trivy-" + hash
		f.Spec.Source = candorv1alpha1.Source{
			Provider: "trivy", Kind: "Deployment", Name: "web", RefKind: "VulnerabilityReport", RefName: "replicaset-" + hash,
		}
		f.Spec.Evidence = &candorv1alpha1.Evidence{Digest: hash, Artifact: candorv1alpha1.Artifact{Repository: "web", Digest: "sha256:" + hash}}
		f.Status.VerificationOutcome, f.Status.Fingerprint = outcome, hash
		g.Expect(verifiedCondition(f, outcome, true).Message).To(And(HaveSuffix("."), Not(ContainSubstring(hash))), string(outcome))

		f.Spec.ObservedReason = awaited
		g.Expect(verifiedCondition(f, outcome, true).Message).To(Equal(awaited), string(outcome))
	}
}
