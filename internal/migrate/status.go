// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// FindingStatus converts f's status in place. A new Finding continues the status of those that it replaces, so that the problem is not
// announced or explained again and its deadline does not move. The boolean is false while f waits for the conversion of its spec.
func FindingStatus(ctx context.Context, cached client.Reader, f *candorv1alpha1.Finding) (bool, error) {
	if hasDeprecatedSpec(f) && findings.IsManaged(f) {
		return false, nil
	}
	convertStatus(f)
	if f.Status.VerificationOutcome != "" {
		return true, nil
	}
	for _, workload := range f.Spec.Replaces {
		id := findings.IdentityOf(f)
		id.Kind, id.Name = workload.Kind, workload.Name
		former, err := get(ctx, cached, id.Namespace, id.FindingName())
		legacy, legacyErr := get(ctx, cached, id.Namespace, id.LegacyFindingName())
		if err != nil || legacyErr != nil {
			return false, cmp.Or(err, legacyErr)
		}
		continueStatus(f, cmp.Or(former, legacy))
	}
	return true, nil
}

// continueStatus gives f the status of the first Finding that it replaces, and the earliest first-seen time. former can be nil.
func continueStatus(f, former *candorv1alpha1.Finding) {
	if former == nil || former.Status.VerificationOutcome == "" {
		return
	}
	convertStatus(former)
	if f.Status.VerificationOutcome == "" {
		f.Status = former.Status
		f.Status.VerificationOutcome, f.Status.PreviousOutcome = candorv1alpha1.OutcomeReplaced, ""
		if !findings.NeedsEnrichment(former) && findings.MatchesFingerprint(f, former.Status.Fingerprint) {
			f.Status.EnrichedFingerprint = findings.Fingerprint(findings.Of(f))
		}
	}
	if former.Status.FirstSeenTime.Before(&f.Status.FirstSeenTime) {
		f.Status.FirstSeenTime = former.Status.FirstSeenTime
	}
}
