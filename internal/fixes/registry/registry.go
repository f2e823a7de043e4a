// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package registry lists the tags of an image repository and resolves them to digests.
package registry

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"slices"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// MaxResponseBytes is the maximum size of a response. Some registries return all tags in one page.
	MaxResponseBytes = 16 << 20
	// maxTags and maxPages limit the length of a tag list.
	maxTags, maxPages = 100_000, 1_000
)

// Repository is a connection to one repository. It reuses the registry's token between calls.
type Repository struct {
	name   name.Repository
	puller *remote.Puller
}

// Open returns a Repository for image. dockerConfig holds the contents of a .dockerconfigjson file, or is nil for anonymous access.
// Open and all methods of Repository return errors of type *fault.Fault, which contain no credentials.
func (c *Client) Open(image candorv1alpha1.Artifact, dockerConfig []byte) (*Repository, error) {
	repository, err := name.NewRepository(path.Join(image.Registry, image.Repository))
	if err != nil {
		return nil, newFault(candorv1alpha1.ReasonRepositoryNotFound, "The scanner reported an invalid repository name: %v.", err)
	}
	credentials, err := findCredentials(dockerConfig, repository)
	if err != nil {
		return nil, err
	}
	authenticator := authn.Anonymous
	if credentials != (authn.AuthConfig{}) {
		authenticator = authn.FromConfig(credentials)
	}
	// Registries count requests for each account, so one team's limit must not pause the others.
	transport := accountTransport{c, account{repository.RegistryStr(), sha256.Sum256(fmt.Append(nil, credentials))}}
	puller, err := remote.NewPuller(remote.WithAuth(authenticator), remote.WithTransport(transport), remote.WithUserAgent("candor"),
		remote.WithRetryStatusCodes(), remote.WithRetryPredicate(func(error) bool { return false }))
	return &Repository{repository, puller}, classify(repository, err)
}

// ListTags returns all tags.
func (r *Repository) ListTags(ctx context.Context) ([]string, error) {
	lister, err := r.puller.Lister(ctx, r.name)
	if err != nil {
		return nil, classify(r.name, err)
	}
	var tags []string
	for pages := 1; lister.HasNext(); pages++ {
		page, err := lister.Next(ctx)
		if err != nil {
			return nil, classify(r.name, err)
		}
		if tags = append(tags, page.Tags...); len(tags) > maxTags || pages > maxPages {
			f := newFault(candorv1alpha1.ReasonTooManyTags,
				"%s has more than %d tags or %d pages of tags. Delete unused tags.", r.name, maxTags, maxPages)
			f.After = 24 * time.Hour
			return nil, f
		}
	}
	return slices.DeleteFunc(tags, func(tag string) bool { return !validTag.MatchString(tag) }), nil
}

var validTag = regexp.MustCompile(`^\w[\w.-]{0,127}$`)

// Resolve returns a tag's digest, or an empty string if the tag does not exist. Docker Hub does not count the request as a pull.
func (r *Repository) Resolve(ctx context.Context, tag string) (string, error) {
	descriptor, err := r.puller.Head(ctx, r.name.Tag(tag))
	if statusOf(err) == http.StatusNotFound {
		return "", nil
	} else if err != nil {
		return "", classify(r.name, err)
	}
	return descriptor.Digest.String(), nil
}

// ListPlatforms returns an image's platforms, such as "linux/arm64". The result is empty if the image does not exist.
func (r *Repository) ListPlatforms(ctx context.Context, digest string) (sets.Set[string], error) {
	platforms, err := r.readPlatforms(ctx, digest)
	if statusOf(err) == http.StatusNotFound {
		return nil, nil
	}
	names := sets.New[string]()
	for _, p := range platforms {
		if p != nil && p.OS != "" && p.OS != "unknown" { // attestations have the platform unknown/unknown
			names.Insert(p.OS + "/" + p.Architecture)
		}
	}
	return names, classify(r.name, err)
}

func (r *Repository) readPlatforms(ctx context.Context, digest string) ([]*v1.Platform, error) {
	descriptor, err := r.puller.Get(ctx, r.name.Digest(digest))
	if err != nil {
		return nil, err
	}
	if descriptor.MediaType.IsIndex() {
		index, err := v1.ParseIndexManifest(bytes.NewReader(descriptor.Manifest))
		if err != nil {
			return nil, err
		}
		var platforms []*v1.Platform
		for _, manifest := range index.Manifests {
			platforms = append(platforms, manifest.Platform)
		}
		return platforms, nil
	}
	image, err := descriptor.Image()
	if err != nil {
		return nil, err
	}
	config, err := image.ConfigFile()
	if err != nil {
		return nil, err
	}
	return []*v1.Platform{config.Platform()}, nil
}
