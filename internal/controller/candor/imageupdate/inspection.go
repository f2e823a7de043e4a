// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/fixes/staging"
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

// inspector checks in the registries whether candidates can be scanned.
type inspector struct {
	registries registries
	platforms  imageupdate.Platforms
	clock      clock.PassiveClock
	// reservedPulls, if set, replaces the percentage that follows from an image's urgency.
	reservedPulls int
	// obstacles maps obstacleKeys to scanObstacles.
	obstacles *lru.LRUExpireCache
}

// scanObstacle is the result of a delayed scan until the registry can be tried again.
type scanObstacle struct {
	result lifecycle.SyncResult
	end    time.Time
}

// resultAt returns a result whose next reconciliation is no later than the obstacle's end.
func (o scanObstacle) resultAt(now time.Time) lifecycle.SyncResult {
	o.result.PollAfter = lifecycle.Earliest(blockedRecheck, o.end.Sub(now))
	return o.result
}

// obstacleKey changes with the settings for the registry and the retry annotation, and when an image becomes exploited.
type obstacleKey struct {
	update types.UID
	inputs string
}

func newObstacleKey(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) obstacleKey {
	return obstacleKey{u.UID, searchInputs(imageupdate.KindOf(u), u, settings)}
}

// inspect checks that the registries have pulls to spare for the containers' images, and reads the platforms and the build dates of
// the due candidates. That costs pulls too, so it waits for the scan instead of being part of the search.
func (in inspector) inspect(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, due []int, containers []string,
) error {
	ctx, cancel := context.WithTimeout(ctx, inspectionTimeout)
	defer cancel()
	read := map[candorv1alpha1.Artifact]registry.Image{}
	unserved := map[string]int{}
	for _, i := range in.planInspections(u, due, containers) {
		run := func(repository *registry.Repository) error { return i.run(ctx, repository, read) }
		err := in.registries.withRepository(ctx, u, i.repository, settings, run)
		if concernsImages := len(i.unserved) > 0 && isDenied(err); err != nil && !concernsImages {
			return err
		}
		maps.Copy(unserved, i.unserved)
	}

	for _, i := range due {
		c := u.Status.Candidates[i]
		changes := imageupdate.Changes(u.Spec.Image, c)
		if err := checkRunningImages(changes, unserved); err != nil {
			return err
		}

		isUnserved := func(change candorv1alpha1.ImageChange) bool { return unserved[change.To.Digest] != 0 }
		if j := slices.IndexFunc(changes, isUnserved); j >= 0 {
			u.Status.Candidates[i] = imageupdate.Unavailable(c, changes[j].To, unserved[changes[j].To.Digest])
			continue
		}
		if in.isInspected(c) {
			continue
		}
		var platforms []imageupdate.ImagePlatforms
		var dates []imageupdate.ImageDates
		for _, change := range changes {
			from, to := read[change.From], read[change.To]
			platforms = append(platforms, imageupdate.ImagePlatforms{Running: from.Platforms, Offered: to.Platforms})
			dates = append(dates, imageupdate.ImageDates{Running: from.Created, Offered: to.Created})
			if c.AdviceOnly {
				c.Commit = imageupdate.CommitOf(from.Revision, to.Revision)
			}
		}
		if c.Chart == nil {
			stated := read[changes[0].To].Source
			c.ImageHashes = staging.HashImages(read[changes[0].To].Digests)
			c.Source = imageupdate.ParseSource(stated.Address)
			c.StatesOwnVersion = imageupdate.IsOwnVersion(stated.Version, c.Tag)
		}
		c.BuildDates = imageupdate.NewBuildDates(dates, in.clock.Now())
		u.Status.Candidates[i] = in.platforms.Check(c, platforms)
	}
	return nil
}

// checkRunningImages fails if the registry blocks an image that the comparison needs. A scanner may still know one that was deleted.
func checkRunningImages(changes []candorv1alpha1.ImageChange, unserved map[string]int) error {
	for _, change := range changes {
		if status := unserved[change.From.Digest]; status != 0 && status != http.StatusNotFound {
			return registry.Blocked("the running image "+imageupdate.DescribeImage(change.From), status)
		}
	}
	return nil
}

func (in inspector) isInspected(c candorv1alpha1.Candidate) bool {
	return in.platforms.IsChecked(c) && c.BuildDates != nil
}

// inspection holds the requests to one repository, which share a token.
type inspection struct {
	repository candorv1alpha1.Artifact
	// scanned is the digest of an image that the scanner will pull, if any.
	scanned       string
	reservedPulls int
	// unchecked lists the images whose platforms and dates are needed.
	unchecked []candorv1alpha1.Artifact
	// unserved maps the digests of refused and missing images to the HTTP status, for the credentials that got the most images.
	unserved map[string]int
}

func (in inspector) planInspections(u *candorv1alpha1.ImageUpdate, due []int, containers []string) []*inspection {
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
		inspections = append(inspections, &inspection{repository: repository, reservedPulls: cmp.Or(in.reservedPulls, reserved)})
		return inspections[len(inspections)-1]
	}
	images := scan.Containers(u)
	for _, container := range containers {
		if image := images[container]; image.Digest != "" {
			inspectionOf(image).scanned = image.Digest
		}
	}
	for _, index := range due {
		c := u.Status.Candidates[index]
		for _, change := range imageupdate.Changes(u.Spec.Image, c) {
			for _, image := range []candorv1alpha1.Artifact{change.From, change.To} {
				if image.Digest != "" && !in.isInspected(c) {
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
	unserved := map[string]int{}
	var denial error

	if i.scanned != "" {
		denial = repository.CheckPulls(ctx, i.scanned, i.reservedPulls)
		switch status := registry.DenialOf(denial).ImageStatus; {
		case status != 0:
			unserved[i.scanned] = status
		case denial != nil:
			return denial
		}
	}

	for _, image := range i.unchecked {
		found, err := repository.ReadImage(ctx, image.Digest)
		switch status := registry.DenialOf(err).ImageStatus; {
		case status != 0:
			unserved[image.Digest] = status
			denial = err
		case err != nil:
			return err
		case found.Platforms == nil:
			unserved[image.Digest] = http.StatusNotFound
			denial = repository.MissingTag(image.Tag)
		default:
			read[image] = found
		}
	}

	if i.unserved == nil || len(unserved) < len(i.unserved) {
		i.unserved = unserved
	}
	return denial
}

// recordObstacle converts a registry's fault to a result, which stands until the registry can be tried again. It returns other errors
// unchanged.
func (in inspector) recordObstacle(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, err error) (lifecycle.SyncResult, error) {
	f, isFault := errors.AsType[*fault.Fault](err)
	if !isFault {
		return lifecycle.SyncResult{}, err
	}

	now := in.clock.Now()
	o := scanObstacle{notReady(f.Reason, "Candor has postponed the scan. "+f.Error()), now.Add(f.After)}
	in.obstacles.Add(newObstacleKey(u, settings), o, f.After)
	return o.resultAt(now), nil
}

// findObstacle returns the result of recordObstacle while it stands.
func (in inspector) findObstacle(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, bool) {
	cached, _ := in.obstacles.Get(newObstacleKey(u, settings))
	o, _ := cached.(scanObstacle)
	now := in.clock.Now()
	return o.resultAt(now), now.Before(o.end)
}
