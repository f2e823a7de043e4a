// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// maxReplaces is the maximum length of spec.replaces.
const maxReplaces = 10

// migrateLegacyFinding converts the spec of a Finding that an earlier version created for id. If id also has a Finding with the current
// name, that Finding replaces the earlier one.
func (r *Reconciler) migrateLegacyFinding(ctx context.Context, id findings.Identity) error {
	cached, err := cache.GetFindingByName(ctx, r.Client, id.Namespace, id.LegacyFindingName())
	if cached == nil || err != nil || !cached.HasDeprecatedSpec() {
		return err
	}
	legacy, err := cache.GetFindingByName(ctx, r.APIReader, id.Namespace, cached.Name) // the cache omits the entries
	if legacy == nil || err != nil {
		return err
	}
	successor, err := cache.GetFindingByName(ctx, r.Client, id.Namespace, id.FindingName())
	if err != nil {
		return err
	}
	migrated := legacy.DeepCopy()
	migrated.MigrateSpec()
	if successor != nil {
		migrated.Spec.Observed = candorv1alpha1.OutcomeReplaced
	}
	setObserved(migrated, migrated.Spec.Observed)
	if err := r.Client.Patch(ctx, migrated, client.MergeFromWithOptions(legacy, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("migrating Finding %s/%s: %w", legacy.Namespace, legacy.Name, err)
	}
	return nil
}

// listFormerFindings returns the unresolved Findings that earlier versions created for the given revisions of id's workload.
func (r *Reconciler) listFormerFindings(ctx context.Context, id findings.Identity, revisions []reader.Ref) ([]*candorv1alpha1.Finding, error) {
	var findings []*candorv1alpha1.Finding
	for _, revision := range revisions {
		id.Kind, id.Name = revision.Kind, revision.Name
		if err := r.migrateLegacyFinding(ctx, id); err != nil {
			return nil, err
		}
		f, err := cache.GetFinding(ctx, r.Client, id)
		if err != nil {
			return nil, err
		}
		if f != nil && !verify.HasEnded(f.Spec.Observed) && f.Spec.Observed != candorv1alpha1.OutcomeReplaced {
			findings = append(findings, f)
		}
	}
	return findings, nil
}

// findFormerFindings returns spec.replaces for a new Finding. If there are too many Findings, it keeps the newest ones and the oldest.
func (r *Reconciler) findFormerFindings(ctx context.Context, id findings.Identity, revisions []reader.Ref) ([]candorv1alpha1.WorkloadReference, error) {
	findings, err := r.listFormerFindings(ctx, id, revisions)
	var replaces []candorv1alpha1.WorkloadReference
	for i, f := range findings {
		if i < maxReplaces-1 || i == len(findings)-1 {
			replaces = append(replaces, candorv1alpha1.WorkloadReference{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name})
		}
	}
	return replaces, err
}

// endFormerFindings marks the Findings for the given revisions as replaced. Call it only after id's own Finding has been written, if id
// needs one.
func (r *Reconciler) endFormerFindings(ctx context.Context, id findings.Identity, revisions []reader.Ref) error {
	findings, err := r.listFormerFindings(ctx, id, revisions)
	if err != nil {
		return err
	}
	for _, f := range findings {
		replaced := f.DeepCopy()
		setObserved(replaced, candorv1alpha1.OutcomeReplaced)
		if _, err := r.writeFinding(ctx, f, replaced); err != nil {
			return err
		}
	}
	return nil
}
