// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package registry lists the tags of an image repository and resolves them to digests.
package registry

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// MaxResponseBytes is the maximum size of a response. Some registries return all tags in one page.
const MaxResponseBytes = 16 << 20

var validDigest = regexp.MustCompile(`^sha\d+:[0-9a-f]+$`)

// Repository is a connection to one repository. It reuses the registry's token between calls.
type Repository struct {
	// IsAnonymous is true if there are no credentials for the repository.
	IsAnonymous bool

	client  *Client
	name    name.Repository
	account account
	puller  *remote.Puller
	pulls   atomic.Pointer[pulls]
	// secret is the name of the pull Secret. It is empty for the manager's identity.
	secret string
	// search is nil unless Join was called.
	search *sharedSearch
}

// Open returns a Repository for image, or for its mirror. Without a pull Secret, it uses the manager's identity if that applies. Open and
// all methods of Repository return errors of type *fault.Fault, which contain no credentials.
func (c *Client) Open(ctx context.Context, image candorv1alpha1.Artifact, secret PullSecret) (*Repository, error) {
	repository, err := name.NewRepository(path.Join(image.Registry, image.Repository))
	if err == nil {
		repository, err = c.Mirrors.resolve(repository)
	}
	if err != nil {
		return nil, newFault(candorv1alpha1.ReasonRepositoryNotFound, "The scanner reported an invalid repository name: %v.", err)
	}
	var credentials authn.AuthConfig
	if secret.Name == "" {
		credentials, err = c.Identity.findCredentials(ctx, repository)
	} else {
		credentials, err = findCredentials(secret, repository)
	}
	if err != nil {
		return nil, err
	}
	r := &Repository{IsAnonymous: credentials == authn.AuthConfig{}, client: c, name: repository, secret: secret.Name}
	authenticator := authn.Anonymous
	if !r.IsAnonymous {
		authenticator = authn.FromConfig(credentials)
	}
	// Registries count requests for each account, so one team's limit must not pause the others.
	r.account = account{repository.RegistryStr(), sha256.Sum256(fmt.Appendf(nil, "%q", credentials))}
	transport := pageLinks{accountTransport{c, r.account, &r.pulls}, repository}
	r.puller, err = remote.NewPuller(remote.WithAuth(authenticator), remote.WithTransport(transport), remote.WithPageSize(pageSize),
		remote.WithUserAgent("candor"), remote.WithRetryStatusCodes(), remote.WithRetryPredicate(func(error) bool { return false }))
	return r, r.classify(err)
}

// Resolve returns a tag's digest, or an empty string if the tag does not exist. It prefers HEAD, which Docker Hub does not count as a pull.
func (r *Repository) Resolve(ctx context.Context, tag string) (string, error) {
	if r.search != nil {
		return r.resolveShared(ctx, tag)
	}
	return r.requestDigest(ctx, tag)
}

func (r *Repository) requestDigest(ctx context.Context, tag string) (string, error) {
	if !validTag.MatchString(tag) { // the library does not escape it, so it could name another repository
		return "", invalidReference("tag", tag)
	}

	descriptor, err := r.puller.Head(ctx, r.name.Tag(tag))
	if needsGet(err) {
		var manifest *remote.Descriptor
		manifest, err = r.puller.Get(ctx, r.name.Tag(tag))
		if err == nil {
			descriptor = &manifest.Descriptor
		}
	}
	if statusOf(err) == http.StatusNotFound {
		return "", nil
	} else if err != nil {
		return "", r.classify(err)
	}
	return descriptor.Digest.String(), nil
}

// MissingTag returns the error for a required tag that Resolve did not find. The registry may be hiding a private repository.
func (r *Repository) MissingTag(tag string) error {
	return newFault(candorv1alpha1.ReasonRepositoryNotFound, "The registry does not have %s:%s (HTTP 404). %s", r.name, tag, r.adviseIfPrivate())
}

func invalidReference(field, value string) error {
	return newFault(candorv1alpha1.ReasonRepositoryNotFound,
		"The scanner reported the invalid %s %.160q. Delete the report, so that the workload is scanned again.", field, value)
}

// needsGet reports whether a registry does not support HEAD, or omits a header such as the digest. The library has no type for that error.
func needsGet(err error) bool {
	return err != nil && (statusOf(err) == http.StatusMethodNotAllowed || strings.Contains(err.Error(), "response did not include"))
}

// Image is what an image states about itself.
type Image struct {
	// Platforms holds names such as "linux/arm64". It is nil if the image does not exist. Callers must not modify it.
	Platforms sets.Set[string]
	// Digests has the image of each platform of an index.
	Digests []string
	// Created is zero if the image states no build date.
	Created time.Time
	// Revision is the commit that the image claims to be built from, or empty. It is untrusted.
	Revision string
	// Source is zero if the image states no address. It is untrusted.
	Source Source
}

// Source is the address of an image's source code, with the version that the same labels or annotations state.
type Source struct {
	Address, Version string
}

// ListPlatforms returns the Platforms of ReadImage.
func (r *Repository) ListPlatforms(ctx context.Context, digest string) (sets.Set[string], error) {
	image, err := r.ReadImage(ctx, digest)
	return image.Platforms, err
}

// ReadImage returns an image's platforms, build date, revision and source. It costs up to two pulls, unless the result is cached.
func (r *Repository) ReadImage(ctx context.Context, digest string) (Image, error) {
	key := r.cacheKey() + "@" + digest
	if image, isCached := r.client.images.Get(key); isCached {
		return image, nil
	}
	image, err := r.downloadImage(ctx, digest)
	if statusOf(err) == http.StatusNotFound {
		return Image{}, nil
	}
	if err != nil {
		return Image{}, r.classify(err)
	}
	r.client.images.Add(key, image, 1)
	return image, nil
}

func (r *Repository) downloadImage(ctx context.Context, digest string) (Image, error) {
	if !validDigest.MatchString(digest) {
		return Image{}, invalidReference("digest", digest)
	}
	descriptor, err := r.puller.Get(ctx, r.name.Digest(digest))
	if err != nil {
		return Image{}, err
	}
	if !descriptor.MediaType.IsIndex() {
		return readSingle(descriptor)
	}
	index, err := v1.ParseIndexManifest(bytes.NewReader(descriptor.Manifest))
	if err != nil {
		return Image{}, err
	}
	var platforms []*v1.Platform
	var digests []string
	for _, manifest := range index.Manifests {
		platforms = append(platforms, manifest.Platform)
		if isRunnable(manifest.Platform) {
			digests = append(digests, manifest.Digest.String())
		}
	}
	image, err := r.readBuild(ctx, index)
	image.Source = cmp.Or(readSource(index.Annotations), image.Source)
	image.Platforms = namePlatforms(platforms...)
	image.Digests = digests
	return image, err
}

func namePlatforms(platforms ...*v1.Platform) sets.Set[string] {
	names := sets.New[string]()
	for _, p := range platforms {
		if isRunnable(p) {
			names.Insert(p.OS + "/" + p.Architecture)
		}
	}
	return names
}

// isRunnable is false for an attestation, which has the platform unknown/unknown.
func isRunnable(p *v1.Platform) bool { return p != nil && p.OS != "" && p.OS != "unknown" }
