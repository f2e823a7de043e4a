// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
)

// addCompanions completes the candidates of a search with the images that would get the same tag.
func (r *Reconciler) addCompanions(ctx context.Context, p *progress, found *search) error {
	byTag := map[string][]candorv1alpha1.ImageChange{}
	for _, companion := range imageupdate.CouplingOf(p.u).Companions {
		changes, err := r.resolveCompanion(ctx, p, companion, found.candidates)
		if err != nil {
			return err
		}
		for _, change := range changes {
			byTag[change.To.Tag] = append(byTag[change.To.Tag], change)
		}
	}
	for i, c := range found.candidates {
		if !imageupdate.IsUnavailable(c) {
			found.candidates[i] = imageupdate.WithCompanions(c, byTag[c.Tag])
		}
	}
	if len(byTag) > 0 {
		found.details += " The same value in Git sets the tag of " + imageupdate.NameCompanions(p.u) + "."
	}
	return nil
}

// resolveCompanion returns the change of a companion for each candidate that has another tag. If the registry refuses only some
// of these images, it marks their candidates as unavailable.
func (r *Reconciler) resolveCompanion(
	ctx context.Context, p *progress, companion candorv1alpha1.Artifact, candidates []candorv1alpha1.Candidate,
) ([]candorv1alpha1.ImageChange, error) {
	from, isReported, err := r.releases.findReported(ctx, p.u.Namespace, companion)
	if err != nil {
		return nil, err
	}
	var changes []candorv1alpha1.ImageChange
	refused := map[int]candorv1alpha1.Candidate{}
	err = r.registries.withRepository(ctx, p.u, companion, p.settings, func(repository *registry.Repository) (err error) {
		changes = nil // from an attempt with other credentials
		clear(refused)
		if !isReported {
			from.Digest, err = repository.Resolve(ctx, from.Tag)
			if err != nil {
				return err
			}
		}

		var refusal error
		for i, c := range candidates {
			if c.Tag == from.Tag || imageupdate.IsUnavailable(c) {
				continue
			}
			to := companion
			to.Tag = c.Tag
			to.Digest, err = repository.Resolve(ctx, c.Tag)
			switch status := registry.DenialOf(err).ImageStatus; {
			case status != 0:
				refused[i] = imageupdate.Unavailable(c, to, status)
				refusal = err
			case err != nil:
				return err
			default:
				changes = append(changes, candorv1alpha1.ImageChange{From: from, To: to})
			}
		}
		if len(changes) == 0 && needsOtherCredentials(refusal) { // the credentials can be the cause
			return refusal
		}
		return nil
	})

	for i, c := range refused {
		candidates[i] = c
	}
	return changes, err
}
