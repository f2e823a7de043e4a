// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package migrate holds the code that only serves resources stored by earlier versions of Candor.
package migrate

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// maxReplaces is the maximum length of spec.replaces.
const maxReplaces = 10

// Findings reads and converts the Findings of earlier versions. Those had another name and spec, and each revision of some workloads had
// its own.
type Findings struct {
	Client client.Client
	// APIReader reads what the cache omits.
	APIReader client.Reader
}

// WithCurrentSpec returns a converted copy of f if f has a deprecated spec, and f otherwise. f may be nil.
func WithCurrentSpec(f *candorv1alpha1.Finding) *candorv1alpha1.Finding {
	if f == nil || !hasDeprecatedSpec(f) {
		return f
	}
	migrated := f.DeepCopy()
	convertSpec(migrated)
	verify.SetObserved(migrated, migrated.Spec.Observed)
	return migrated
}

// Get returns the cached Finding for id, or nil. It first converts a deprecated spec. If id also has a Finding with the current name, that
// Finding replaces the earlier one.
func (m Findings) Get(ctx context.Context, id findings.Identity) (*candorv1alpha1.Finding, error) {
	current, err := get(ctx, m.Client, id.Namespace, id.FindingName())
	if err != nil {
		return nil, err
	}
	legacy, err := get(ctx, m.Client, id.Namespace, id.LegacyFindingName())
	if legacy == nil || !hasDeprecatedSpec(legacy) {
		return cmp.Or(current, legacy), err
	}
	stored, err := get(ctx, m.APIReader, id.Namespace, legacy.Name)
	if stored == nil {
		return current, err
	}
	migrated := WithCurrentSpec(stored).DeepCopy()
	if current != nil {
		verify.SetObserved(migrated, candorv1alpha1.OutcomeReplaced)
	}
	RemoveRetiredLabel(stored, migrated)
	err = m.Client.Patch(ctx, migrated, client.MergeFromWithOptions(stored, client.MergeFromWithOptimisticLock{}))
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("migrating Finding %s/%s: %w", stored.Namespace, stored.Name, err)
	}
	if current != nil {
		return current, nil
	}
	return get(ctx, m.Client, id.Namespace, legacy.Name)
}

// Replaces returns spec.replaces for a new Finding whose workload has the given revisions. If too many of them have Findings, it keeps the
// newest ones and the oldest.
func (m Findings) Replaces(ctx context.Context, id findings.Identity, revisions []reader.Ref) ([]candorv1alpha1.WorkloadReference, error) {
	former, err := m.listFormer(ctx, id, revisions)
	var replaces []candorv1alpha1.WorkloadReference
	for i, f := range former {
		if i < maxReplaces-1 || i == len(former)-1 {
			replaces = append(replaces, candorv1alpha1.WorkloadReference{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name})
		}
	}
	return replaces, err
}

// ReadReplaced returns the newest of the revisions' Findings with all its entries, and with the earliest first-seen time of them all. It
// returns nil if there are none.
func (m Findings) ReadReplaced(ctx context.Context, id findings.Identity, revisions []reader.Ref) (*candorv1alpha1.Finding, error) {
	former, err := m.listFormer(ctx, id, revisions)
	if len(former) == 0 {
		return nil, err
	}
	newest, err := get(ctx, m.APIReader, id.Namespace, former[0].Name)
	if newest == nil {
		return nil, err
	}
	convertStatus(newest)
	for _, f := range former[1:] {
		convertStatus(f)
		if !f.Status.FirstSeenTime.IsZero() && f.Status.FirstSeenTime.Before(&newest.Status.FirstSeenTime) {
			newest.Status.FirstSeenTime = f.Status.FirstSeenTime
		}
	}
	return newest, nil
}

// EndReplaced marks the revisions' Findings as replaced. Call it only after id's own Finding has been written, if id needs one.
func (m Findings) EndReplaced(ctx context.Context, id findings.Identity, revisions []reader.Ref) error {
	former, err := m.listFormer(ctx, id, revisions)
	for _, f := range former {
		base, replaced := f.DeepCopy(), f.DeepCopy()
		verify.SetObserved(replaced, candorv1alpha1.OutcomeReplaced)
		RemoveRetiredLabel(base, replaced)
		if err := m.Client.Patch(ctx, replaced, client.MergeFrom(base)); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("replacing Finding %s/%s: %w", f.Namespace, f.Name, err)
		}
	}
	return err
}

// listFormer returns the unresolved Findings for the given revisions of id's workload.
func (m Findings) listFormer(ctx context.Context, id findings.Identity, revisions []reader.Ref) ([]*candorv1alpha1.Finding, error) {
	var former []*candorv1alpha1.Finding
	for _, revision := range revisions {
		id.Kind, id.Name = revision.Kind, revision.Name
		f, err := m.Get(ctx, id)
		if err != nil {
			return nil, err
		}
		if f != nil && !verify.HasEnded(f.Spec.Observed) && f.Spec.Observed != candorv1alpha1.OutcomeReplaced {
			former = append(former, f)
		}
	}
	return former, nil
}

// get returns a Finding, or nil if it does not exist or cannot be read.
func get(ctx context.Context, from client.Reader, namespace, name string) (*candorv1alpha1.Finding, error) {
	var f candorv1alpha1.Finding
	if err := from.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &f); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return &f, nil
}

// ImageTags replaces each Finding in list that has a tag such as "nginx:1.27" with a repaired copy. Earlier versions stored such tags.
func ImageTags(list []*candorv1alpha1.Finding) {
	for i, f := range list {
		if slices.ContainsFunc(listImages(f), func(image *candorv1alpha1.Artifact) bool { return trivy.TagOf(*image) != image.Tag }) {
			list[i] = f.DeepCopy() // the cache shares f
			for _, image := range listImages(list[i]) {
				image.Tag = trivy.TagOf(*image)
			}
		}
	}
}

func listImages(f *candorv1alpha1.Finding) (images []*candorv1alpha1.Artifact) {
	if e := f.Spec.Evidence; e != nil && e.Artifact.Digest != "" { // otherwise, the name of the ImageUpdate depends on the tag
		images = append(images, &e.Artifact)
	}
	for i := range f.Spec.Tracking.Rollbacks {
		images = append(images, &f.Spec.Tracking.Rollbacks[i].From)
	}
	return images
}
