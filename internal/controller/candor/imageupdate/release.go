// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// releases finds the ImageUpdates of the images that are updated together, because one chart or one value in Git sets them.
type releases struct {
	client client.Reader
}

// listAll returns the ImageUpdates in a namespace whose candidates replace other images too. The caller must not modify them.
func (r releases) listAll(ctx context.Context, namespace string, options ...client.ListOption) ([]*candorv1alpha1.ImageUpdate, error) {
	var list candorv1alpha1.ImageUpdateList
	if err := r.client.List(ctx, &list, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)...); err != nil {
		return nil, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	var updates []*candorv1alpha1.ImageUpdate
	for i := range list.Items {
		if imageupdate.IsInRelease(&list.Items[i]) {
			updates = append(updates, &list.Items[i])
		}
	}
	slices.SortFunc(updates, func(a, b *candorv1alpha1.ImageUpdate) int { return strings.Compare(a.Name, b.Name) })
	return updates, nil
}

// listOthers returns the other ImageUpdates that update the same release from the same version.
func (r releases) listOthers(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]*candorv1alpha1.ImageUpdate, error) {
	if !imageupdate.IsInRelease(u) {
		return nil, nil
	}
	updates, err := r.listAll(ctx, u.Namespace)
	return slices.DeleteFunc(updates, func(other *candorv1alpha1.ImageUpdate) bool {
		return other.Name == u.Name || !imageupdate.SharesRelease(u, other)
	}), err
}

// getUpdateFor returns the ImageUpdate for an image of u's release. It has no containers if the image has no open Findings.
func (r releases) getUpdateFor(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, image candorv1alpha1.Artifact,
) (*candorv1alpha1.ImageUpdate, error) {
	if image == u.Spec.Image {
		return u, nil
	}
	var list candorv1alpha1.ImageUpdateList
	if err := r.client.List(ctx, &list, client.InNamespace(u.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	if other := imageupdate.FindSibling(list.Items, u, image); other != nil {
		return other.DeepCopy(), nil
	}
	return &candorv1alpha1.ImageUpdate{
		ObjectMeta: metav1.ObjectMeta{Namespace: u.Namespace}, Spec: candorv1alpha1.ImageUpdateSpec{Provider: u.Spec.Provider},
	}, nil
}

// findReported returns an image as the scanner has reported it, if it has open Findings in the namespace. Its tag may have moved since.
func (r releases) findReported(
	ctx context.Context, namespace string, image candorv1alpha1.Artifact,
) (candorv1alpha1.Artifact, bool, error) {
	var list candorv1alpha1.ImageUpdateList
	if err := r.client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return image, false, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	var reported []candorv1alpha1.Artifact
	for i := range list.Items {
		spec := &list.Items[i].Spec
		if len(spec.Containers) > 0 && imageupdate.HasSameTag(spec.Image, image) {
			reported = append(reported, spec.Image)
		}
	}
	if len(reported) == 0 {
		return image, false, nil
	}
	// Nodes can run different images under one tag, and the cache lists in any order.
	return slices.MinFunc(reported, func(a, b candorv1alpha1.Artifact) int { return cmp.Compare(a.Digest, b.Digest) }), true, nil
}

// listReplacements returns c's new images, in the order of Changes.
func (r releases) listReplacements(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate,
) ([]imageupdate.Replacement, error) {
	var replacements []imageupdate.Replacement
	for _, change := range imageupdate.Changes(u.Spec.Image, c) {
		owner, err := r.getUpdateFor(ctx, u, change.From)
		if err != nil {
			return nil, err
		}
		replacements = append(replacements, imageupdate.Replacement{Image: change.To, Containers: owner.Spec.Containers})
	}
	return replacements, nil
}

// listReplaced returns the ImageUpdates for the other images that u's candidates replace, if they have open Findings.
func (r releases) listReplaced(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]*candorv1alpha1.ImageUpdate, error) {
	var updates []*candorv1alpha1.ImageUpdate
	seen := sets.New(u.Spec.Image)
	for _, c := range u.Status.Candidates {
		for _, change := range imageupdate.Changes(u.Spec.Image, c) {
			if seen.Has(change.From) {
				continue
			}
			seen.Insert(change.From)
			other, err := r.getUpdateFor(ctx, u, change.From)
			if err != nil {
				return nil, err
			}
			if len(other.Spec.Containers) > 0 {
				updates = append(updates, other)
			}
		}
	}
	return updates, nil
}

// trackEntries records the Findings about the release's other images in the candidates, which outdates their verdicts if they have changed.
func (r releases) trackEntries(ctx context.Context, u *candorv1alpha1.ImageUpdate) (hasChanged bool, err error) {
	others, err := r.listReplaced(ctx, u)
	if err != nil || imageupdate.ReleaseOf(u) == nil {
		return false, err
	}
	contents := sets.New[string]()
	for _, other := range others {
		contents.Insert(imageupdate.Name(other.Spec.Image) + " " + other.Spec.EntriesHash)
	}

	members, err := r.listOthers(ctx, u)
	if err != nil {
		return false, err
	}
	for _, member := range members {
		if imageupdate.LacksImageOf(u, member) {
			contents.Insert(imageupdate.Name(member.Spec.Image))
		}
	}

	hash := imageupdate.Hash(sets.List(contents)...)
	for _, c := range u.Status.Candidates {
		hasChanged, c.Chart.EntriesHash = hasChanged || c.Chart.EntriesHash != hash, hash
	}
	return hasChanged, nil
}

// trackCompanions records the Findings about the other images that the candidates replace. A change outdates the verdicts.
func (r releases) trackCompanions(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	if imageupdate.IsScanRunning(u) {
		return nil
	}
	others, err := r.listReplaced(ctx, u)
	if err != nil {
		return err
	}
	slices.SortFunc(others, func(a, b *candorv1alpha1.ImageUpdate) int {
		return cmp.Compare(imageupdate.Name(a.Spec.Image), imageupdate.Name(b.Spec.Image))
	})
	hash := ""
	for _, other := range others {
		hash = imageupdate.Hash(hash, imageupdate.Name(other.Spec.Image), cmp.Or(other.Spec.FixableHash, other.Spec.EntriesHash))
	}
	u.Status.RegistryCheck.CompanionsHash = hash
	return nil
}

// updatesNextTo returns the ImageUpdates that may have o's image in their release.
func (r releases) updatesNextTo(ctx context.Context, o client.Object) []reconcile.Request {
	updates, _ := r.listAll(ctx, o.GetNamespace(), client.DisableReadYourWritesConsistency) // reading the cache does not fail
	var requests []reconcile.Request
	for _, u := range updates {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)})
	}
	return requests
}

// affectsRelease accepts a change to an ImageUpdate's Findings, or to the state of its pull request.
var affectsRelease = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList },
	UpdateFunc: func(e event.UpdateEvent) bool {
		summary := func(o client.Object) []any {
			u := o.(*candorv1alpha1.ImageUpdate)
			if pr := u.Status.PullRequest; pr != nil {
				return []any{u.Generation, pr.State, pr.Tag, pr.DeclinedTags, pr.DraftsUnsupported}
			}
			return []any{u.Generation}
		}
		return !equality.Semantic.DeepEqual(summary(e.ObjectOld), summary(e.ObjectNew))
	},
}
