// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// +kubebuilder:rbac:groups=candor.dev,resources=findings/status,verbs=patch

// keepMerges writes status.merges in the Findings of u's namespace before u is deleted, because an export names who has merged a fix.
// Only u may know that Candor has merged the pull request of another image.
func (r *Reconciler) keepMerges(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	var list candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &list, client.InNamespace(u.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing ImageUpdates: %w", err)
	}

	index := nextstep.IndexMerges(list.Items)
	for key := range index {
		if err := r.storeMerges(ctx, key, index); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("recording the merges in Finding %s: %w", key, err)
		}
	}
	return nil
}

func (r *Reconciler) storeMerges(ctx context.Context, key client.ObjectKey, index nextstep.MergesByFinding) error {
	var f candorv1alpha1.Finding
	if err := r.Client.Get(ctx, key, &f, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}
	merges := index.ListFor(&f)
	if slices.Equal(merges, f.Status.Merges) {
		return nil
	}

	patched := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: f.Namespace, Name: f.Name, ResourceVersion: f.ResourceVersion}}
	patch := client.MergeFromWithOptions(patched.DeepCopy(), client.MergeFromWithOptimisticLock{})
	patched.Status.Merges = merges
	return r.Client.Status().Patch(ctx, patched, patch) //nolint:forbidigo // the imageupdate controller owns this field
}
