// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"cmp"
	"context"
	"errors"
	"path"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// reservedPulls is the percentage of a registry's pulls that Candor leaves to the nodes. The other value applies to an image in which
	// an exploited vulnerability has a fix.
	reservedPulls, reservedPullsIfExploited = 50, 10
	// inspectionTimeout limits the requests to registries before a scan.
	inspectionTimeout = time.Minute
)

// obstacleKey changes with the settings for the registry and the retry annotation, and when an image becomes exploited.
type obstacleKey struct {
	update      types.UID
	inputs      string
	isExploited bool
}

func newObstacleKey(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) obstacleKey {
	return obstacleKey{u.UID, searchInputs(u, settings), u.Spec.Urgency.Exploited}
}

// inspectImages checks that the registries have pulls to spare for the Jobs, and checks the platforms of the due candidates. Reading the
// platforms costs pulls too, so it waits for the scan instead of being part of the search.
func (r *Reconciler) inspectImages(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, due []int, jobs []string) error {
	ctx, cancel := context.WithTimeout(ctx, inspectionTimeout)
	defer cancel()
	if err := r.checkPulls(ctx, u, settings, jobs); err != nil {
		return err
	}
	for _, i := range due {
		c := u.Status.Candidates[i]
		if r.Platforms.IsChecked(c) {
			continue
		}
		var images []imageupdate.ImagePlatforms
		for _, change := range imageupdate.Changes(u.Spec.Image, c) {
			running, runningErr := r.listPlatforms(ctx, u, settings, change.From)
			offered, offeredErr := r.listPlatforms(ctx, u, settings, change.To)
			if err := cmp.Or(runningErr, offeredErr); err != nil {
				return err
			}
			images = append(images, imageupdate.ImagePlatforms{Running: running, Offered: offered})
		}
		u.Status.Candidates[i] = r.Platforms.Check(c, images)
	}
	return nil
}

func (r *Reconciler) checkPulls(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, jobs []string) error {
	reserved := reservedPulls
	if u.Spec.Urgency.Exploited {
		reserved = reservedPullsIfExploited
	}
	images, checked := imageupdate.Containers(u), sets.New[string]()
	for _, job := range jobs {
		image := images[imageupdate.ContainerOf(job)]
		name := path.Join(image.Registry, image.Repository)
		if image.Digest == "" || checked.Has(name) {
			continue
		}
		checked.Insert(name)
		check := func(repository *registry.Repository) error { return repository.CheckPulls(ctx, image.Digest, reserved) }
		if err := r.withRepository(ctx, u, image, settings, check); err != nil {
			return err
		}
	}
	return nil
}

// listPlatforms returns no platforms if the image does not exist.
func (r *Reconciler) listPlatforms(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, image candorv1alpha1.Artifact,
) (platforms sets.Set[string], err error) {
	if image.Digest == "" {
		return nil, nil
	}
	isMissing := false
	err = r.withRepository(ctx, u, image, settings, func(repository *registry.Repository) (err error) {
		platforms, err = repository.ListPlatforms(ctx, image.Digest)
		if err == nil && platforms == nil { // the registry may show the image to the next pull Secret
			isMissing = true
			return repository.MissingTag(image.Tag)
		}
		return err
	})
	if isMissing && isDenied(err) {
		return nil, nil
	}
	return platforms, err
}

// describeObstacle converts a registry's fault to a result, which stands until the registry can be tried again. It returns other errors
// unchanged.
func (r *Reconciler) describeObstacle(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, err error) (lifecycle.SyncResult, error) {
	f, isFault := errors.AsType[*fault.Fault](err)
	if !isFault {
		return lifecycle.SyncResult{}, err
	}
	result := notReady(f.Reason, "Candor has postponed the scan. "+f.Error())
	result.PollAfter = blockedRecheck
	r.obstacles.Add(newObstacleKey(u, settings), result, f.After)
	return result, nil
}
