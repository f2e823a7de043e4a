// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"errors"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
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

// inspectImages checks that the registries have pulls to spare for the containers' images, and reads the platforms and the build dates of
// the due candidates. That costs pulls too, so it waits for the scan instead of being part of the search.
func (r *Reconciler) inspectImages(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, due []int, containers []string) error {
	ctx, cancel := context.WithTimeout(ctx, inspectionTimeout)
	defer cancel()
	read := map[candorv1alpha1.Artifact]registry.Image{}
	for _, i := range r.planInspections(u, due, containers) {
		run := func(repository *registry.Repository) error { return i.run(ctx, repository, read) }
		err := r.withRepository(ctx, u, i.repository, settings, run)
		if isDeleted := i.hasMissed && isDenied(err); err != nil && !isDeleted {
			return err
		}
	}
	for _, i := range due {
		c := u.Status.Candidates[i]
		if r.isInspected(c) {
			continue
		}
		var platforms []imageupdate.ImagePlatforms
		var dates []imageupdate.ImageDates
		for _, change := range imageupdate.Changes(u.Spec.Image, c) {
			from, to := read[change.From], read[change.To]
			platforms = append(platforms, imageupdate.ImagePlatforms{Running: from.Platforms, Offered: to.Platforms})
			dates = append(dates, imageupdate.ImageDates{Running: from.Created, Offered: to.Created})
			if c.AdviceOnly {
				c.Commit = imageupdate.CommitOf(from.Revision, to.Revision)
			}
		}
		c.BuildDates = imageupdate.NewBuildDates(dates, r.Clock.Now())
		u.Status.Candidates[i] = r.Platforms.Check(c, platforms)
	}
	return nil
}

func (r *Reconciler) isInspected(c candorv1alpha1.Candidate) bool {
	return r.Platforms.IsChecked(c) && c.BuildDates != nil
}

// inspection holds the requests to one repository, which share a token.
type inspection struct {
	repository candorv1alpha1.Artifact
	// scanned is the digest of an image that the scanner will pull, if any.
	scanned       string
	reservedPulls int
	// unchecked lists the images whose platforms and dates are needed.
	unchecked []candorv1alpha1.Artifact
	// hasMissed is true once the registry has not found one of them.
	hasMissed bool
}

func (r *Reconciler) planInspections(u *candorv1alpha1.ImageUpdate, due []int, containers []string) []*inspection {
	reserved := reservedPulls
	if u.Spec.Urgency.Exploited {
		reserved = reservedPullsIfExploited
	}
	var inspections []*inspection
	inspectionOf := func(image candorv1alpha1.Artifact) *inspection {
		repository := candorv1alpha1.Artifact{Registry: image.Registry, Repository: image.Repository}
		if i := slices.IndexFunc(inspections, func(i *inspection) bool { return i.repository == repository }); i >= 0 {
			return inspections[i]
		}
		inspections = append(inspections, &inspection{repository: repository, reservedPulls: reserved})
		return inspections[len(inspections)-1]
	}
	images := imageupdate.Containers(u)
	for _, container := range containers {
		if image := images[container]; image.Digest != "" {
			inspectionOf(image).scanned = image.Digest
		}
	}
	for _, index := range due {
		c := u.Status.Candidates[index]
		for _, change := range imageupdate.Changes(u.Spec.Image, c) {
			for _, image := range []candorv1alpha1.Artifact{change.From, change.To} {
				if image.Digest != "" && !r.isInspected(c) {
					i := inspectionOf(image)
					i.unchecked = append(i.unchecked, image)
				}
			}
		}
	}
	return inspections
}

// run adds to read. A missing image counts as a denial, because the registry may show it to the next pull Secret.
func (i *inspection) run(ctx context.Context, repository *registry.Repository, read map[candorv1alpha1.Artifact]registry.Image) error {
	if i.scanned != "" {
		if err := repository.CheckPulls(ctx, i.scanned, i.reservedPulls); err != nil {
			return err
		}
	}
	var missing error
	for _, image := range i.unchecked {
		switch found, err := repository.ReadImage(ctx, image.Digest); {
		case err != nil:
			return err
		case found.Platforms == nil:
			missing = repository.MissingTag(image.Tag)
		default:
			read[image] = found
		}
	}
	i.hasMissed = i.hasMissed || missing != nil
	return missing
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
