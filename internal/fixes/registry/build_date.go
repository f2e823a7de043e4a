// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	createdAnnotation  = "org.opencontainers.image.created"
	revisionAnnotation = "org.opencontainers.image.revision"
	sourceAnnotation   = "org.opencontainers.image.source"
	versionAnnotation  = "org.opencontainers.image.version"
	// maxSource limits the memory of a cached image.
	maxSource = 512
	// maxRevision is the length of the longest ID of a Git commit.
	maxRevision = 64
	// buildDateTimeout limits the download of an image's configuration, which can be on a host that a firewall blocks.
	buildDateTimeout = 10 * time.Second
)

// readBuild returns the date and the revision of an index's first image. They are zero if it has none or Candor cannot download it. An
// annotation costs no pull, and is often more recent than the date in a reproducible configuration.
func (r *Repository) readBuild(ctx context.Context, index *v1.IndexManifest) (Image, error) {
	if image := readAnnotations(index.Annotations); !image.Created.IsZero() {
		return image, nil
	}
	for _, manifest := range index.Manifests {
		if !isRunnable(manifest.Platform) {
			continue
		}
		if image := readAnnotations(manifest.Annotations); !image.Created.IsZero() {
			return image, nil
		}
		image, err := r.downloadBuild(ctx, manifest.Digest.String())
		_, isRateLimited := errors.AsType[*fault.Fault](err)
		if isRateLimited || statusOf(err) >= http.StatusInternalServerError { // another attempt can succeed
			return Image{}, err
		}
		image.Source = cmp.Or(readSource(manifest.Annotations), image.Source)
		return image, ctx.Err()
	}
	return Image{}, nil
}

func (r *Repository) downloadBuild(ctx context.Context, digest string) (Image, error) {
	ctx, cancel := context.WithTimeout(ctx, buildDateTimeout)
	defer cancel()
	descriptor, err := r.puller.Get(ctx, r.name.Digest(digest))
	if err != nil {
		return Image{}, err
	}
	return readSingle(descriptor)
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
	manifest, err := image.Manifest()
	if err != nil {
		return Image{}, err
	}

	return Image{
		Platforms: namePlatforms(config.Platform()), Created: config.Created.Time, Revision: readRevision(config.Config.Labels),
		Source: cmp.Or(readSource(manifest.Annotations), readSource(config.Config.Labels)), // a label can come from the base image
	}, nil
}

// readAnnotations returns zero for an annotation that is missing or invalid.
func readAnnotations(annotations map[string]string) Image {
	created, _ := time.Parse(time.RFC3339, annotations[createdAnnotation])
	return Image{Created: created, Revision: readRevision(annotations), Source: readSource(annotations)}
}

// readRevision ignores a value that is too long for a commit, because images are cached.
func readRevision(annotations map[string]string) string {
	if revision := annotations[revisionAnnotation]; len(revision) <= maxRevision {
		return revision
	}
	return ""
}

func readSource(annotations map[string]string) Source {
	source := Source{Address: annotations[sourceAnnotation], Version: annotations[versionAnnotation]}
	if source.Address == "" || len(source.Address)+len(source.Version) > maxSource {
		return Source{}
	}
	return source
}
