// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"errors"
	"net/http"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	createdAnnotation = "org.opencontainers.image.created"
	// buildDateTimeout limits the download of an image's configuration, which can be on a host that a firewall blocks.
	buildDateTimeout = 10 * time.Second
)

// readBuildDate returns the date of an index's first image, or zero if it has none or Candor cannot download it. An annotation costs no
// pull, and is often more recent than the date in a reproducible configuration.
func (r *Repository) readBuildDate(ctx context.Context, index *v1.IndexManifest) (time.Time, error) {
	if created := parseCreated(index.Annotations); !created.IsZero() {
		return created, nil
	}
	for _, manifest := range index.Manifests {
		if !isRunnable(manifest.Platform) {
			continue
		}
		if created := parseCreated(manifest.Annotations); !created.IsZero() {
			return created, nil
		}
		created, err := r.downloadBuildDate(ctx, manifest.Digest.String())
		_, isRateLimited := errors.AsType[*fault.Fault](err)
		if isRateLimited || statusOf(err) >= http.StatusInternalServerError { // another attempt can succeed
			return time.Time{}, err
		}
		return created, ctx.Err()
	}
	return time.Time{}, nil
}

func (r *Repository) downloadBuildDate(ctx context.Context, digest string) (time.Time, error) {
	ctx, cancel := context.WithTimeout(ctx, buildDateTimeout)
	defer cancel()
	descriptor, err := r.puller.Get(ctx, r.name.Digest(digest))
	if err != nil {
		return time.Time{}, err
	}
	image, err := readSingle(descriptor)
	return image.Created, err
}

// readSingle reads an image that is no index.
func readSingle(descriptor *remote.Descriptor) (Image, error) {
	image, err := descriptor.Image()
	if err != nil {
		return Image{}, err
	}
	config, err := image.ConfigFile()
	if err != nil {
		return Image{}, err
	}
	return Image{Platforms: namePlatforms(config.Platform()), Created: config.Created.Time}, nil
}

// parseCreated returns zero if the annotation is missing or invalid.
func parseCreated(annotations map[string]string) time.Time {
	created, _ := time.Parse(time.RFC3339, annotations[createdAnnotation])
	return created
}
