// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
)

// findUpgrades is like findNewerTags, but starts from the release that the running digest is, whatever its tag.
func (r *Reconciler) findUpgrades(
	ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings,
) (search, error) {
	running, err := r.findRunningTag(ctx, repository, u)
	if err != nil {
		return search{}, err
	}
	if running == "" {
		return findNewerTags(ctx, repository, u, settings)
	}

	actual := *u
	actual.Spec.Image.Tag = running
	found, err := findNewerTags(ctx, repository, &actual, settings)
	found.running = running
	found.details += imageupdate.ExplainRunningTag(u.Spec.Image, running)
	return found, err
}

// findRunningTag compares the digests only once, because a digest stays the same release. It returns an empty string if no workload pins
// the digest. The tag has then selected the image, and most tags that were pushed again would cost all requests in vain.
func (r *Reconciler) findRunningTag(ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate) (string, error) {
	if last := u.Status.RegistryCheck; last != nil && last.RunningTag != "" {
		return imageupdate.RunningImage(u).Tag, nil
	}

	if isPinned, err := r.workloads.isPinned(ctx, u); err != nil || !isPinned {
		return "", err
	}

	tags, _, err := repository.ListTags(ctx)
	if err != nil {
		return "", err
	}
	return imageupdate.FindRunningTag(u.Spec.Image, tags, func(tag string) (string, error) {
		digest, err := repository.Resolve(ctx, tag)
		if registry.DenialOf(err).ImageStatus != 0 { // the search reports the tags that the registry refuses
			return "", nil
		}
		return digest, err
	})
}
