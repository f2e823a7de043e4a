// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxBuildsMessage is the maximum length of status.registryCheck.buildsMessage.
const maxBuildsMessage = 1024

// searchBuilds looks for a newer build after a search has found nothing to propose. earlier holds the candidates from before that search.
// If isRequested is true, a user has changed the settings or the retry annotation, and expects a new scan.
//
// The advice needs no registry, so a refusal is no failure, and the next attempt comes with the next search.
func (r *Reconciler) searchBuilds(ctx context.Context, p *progress, earlier []candorv1alpha1.Candidate, isRequested bool) error {
	u := p.u
	if len(u.Status.Candidates) > 0 || !imageupdate.NamesOneBuild(u.Spec.Image) {
		return nil
	}
	var previous []candorv1alpha1.Candidate
	if !isRequested {
		previous = slices.DeleteFunc(slices.Clone(earlier), func(c candorv1alpha1.Candidate) bool { return !c.AdviceOnly })
	}
	switch owner, err := r.findOwner(ctx, u); {
	case err != nil: // chooseAdvice logs it
		u.Status.Candidates = previous
		return nil
	case choosesBuild(owner, u.Spec.Image):
		return nil
	}
	search := imageupdate.BuildSearch{Image: u.Spec.Image, Earlier: slices.DeleteFunc(slices.Clone(previous), imageupdate.HasFailedScan)}
	found, err := r.findBuilds(ctx, p, search)
	if f, isFault := errors.AsType[*fault.Fault](err); isFault && ctx.Err() == nil {
		u.Status.Candidates = previous
		u.Status.RegistryCheck.BuildsMessage = findings.Clean("Candor could not look for a newer build. "+f.Error(), maxBuildsMessage)
		return nil
	} else if err != nil {
		return err
	}
	u.Status.Candidates = found.Candidates
	u.Status.RegistryCheck.BuildsMessage = found.Message
	awaitsScan := slices.ContainsFunc(found.Candidates, lacksVerdict)
	if !awaitsScan || isRequested {
		return nil
	}
	mustWait, err := r.hasRecentScan(ctx, u)
	if mustWait {
		u.Status.Candidates = found.WhileWaiting(previous)
	}
	return err
}

// hasRecentScan also counts the scans for the images that u's image has replaced. Each deployment has a new ImageUpdate.
func (r *Reconciler) hasRecentScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) (bool, error) {
	var list candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &list, client.InNamespace(u.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	for i := range list.Items {
		other := &list.Items[i]
		isSameRepository := other.Spec.Image.Registry == u.Spec.Image.Registry && other.Spec.Image.Repository == u.Spec.Image.Repository
		if isReplaced := len(other.Spec.Containers) == 0; isSameRepository && isReplaced && imageupdate.HasRecentScan(other, r.Clock.Now()) {
			return true, nil
		}
	}
	return imageupdate.HasRecentScan(u, r.Clock.Now()), nil
}

func (r *Reconciler) findBuilds(ctx context.Context, p *progress, search imageupdate.BuildSearch) (found imageupdate.Builds, err error) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	err = r.registries.withRepository(ctx, p.u, search.Image, p.settings, func(repository *registry.Repository) (err error) {
		isVisible := false
		search.Resolve = func(tag string) (string, error) {
			digest, err := repository.Resolve(ctx, tag)
			isVisible = isVisible || digest != ""
			return digest, err
		}
		found, err = search.Run()
		if err == nil && !isVisible { // the registry may show the repository to the next pull Secret
			return repository.MissingTag(cmp.Or(search.Image.Tag, "latest"))
		}
		return err
	})
	return found, err
}

// choosesBuild reports whether OLM chooses the image, or whether it is likely to be an operator's default, which is usually a digest. owner
// can be nil.
func choosesBuild(owner *imageupdate.Owner, image candorv1alpha1.Artifact) bool {
	if owner == nil {
		return false
	}
	return owner.IsOLM || image.Tag == ""
}
