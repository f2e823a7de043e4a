// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"context"
	"encoding/json"
	"errors"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// chartLayerTypes holds the media type of a chart's archive, and the one that Helm used before version 3.7.
var chartLayerTypes = []string{"application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip"}

// resolvedTag is the digest that a tag had at some time.
type resolvedTag struct {
	digest  string
	checked time.Time
}

// ociRepository is a chart in an OCI registry. A tag cannot contain a plus sign, so Helm writes an underscore.
type ociRepository struct {
	*Client
	source  Source
	address *url.URL
}

func (r ociRepository) connect(ctx context.Context) (*registry.Repository, error) {
	s := r.source.Secret
	secret := registry.PullSecret{Name: s.Name, DockerConfig: s.DockerConfig}
	if s.Username != "" || s.Password != "" {
		entry := map[string]string{"username": s.Username, "password": s.Password}
		secret.DockerConfig, _ = json.Marshal(map[string]any{"auths": map[string]any{r.address.Host: entry}})
	}
	chart := candorv1alpha1.Artifact{Registry: r.address.Host, Repository: strings.Trim(path.Join(r.address.Path, r.source.Name), "/")}
	repository, err := r.registries.Open(ctx, chart, secret)
	if err == nil && repository.IsAnonymous && secret.Name != "" { // the Secret is for other registries
		repository, err = r.registries.Open(ctx, chart, registry.PullSecret{})
	}
	return repository, r.classify(err)
}

func (r ociRepository) list(ctx context.Context, maxAge time.Duration) ([]Version, error) {
	repository, err := r.connect(ctx)
	if err != nil {
		return nil, err
	}
	if maxAge == 0 {
		repository.ForgetTags()
	}
	repository.ForgetTagsBefore(r.clock.Now().Add(-maxAge))
	tags, _, err := repository.ListTags(ctx)
	var versions []Version
	for _, tag := range tags {
		if version := strings.ReplaceAll(tag, "_", "+"); IsExact(version) {
			versions = append(versions, Version{Version: version})
		}
	}
	return versions, r.classify(err)
}

func (r ociRepository) find(ctx context.Context, version string) (Version, error) {
	if strings.HasPrefix(version, "sha256:") {
		return Version{Version: version, Digest: version}, nil
	}
	key := r.source.key("tag", r.source.Name, version)
	if tag, isCached := r.digests.Get(key); isCached && r.clock.Since(tag.checked) < sharedFor {
		return Version{Version: version, Digest: tag.digest}, nil
	}
	repository, err := r.connect(ctx)
	if err != nil {
		return Version{}, err
	}
	// Flux reports the version in Chart.yaml, which can differ from the tag by a leading v.
	other, hasPrefix := strings.CutPrefix(version, "v")
	if !hasPrefix {
		other = "v" + version
	}
	for _, spelling := range []string{version, other} {
		digest, err := repository.Resolve(ctx, strings.ReplaceAll(spelling, "+", "_"))
		if err != nil {
			return Version{}, r.classify(err)
		}
		if digest != "" {
			r.digests.Add(key, resolvedTag{digest, r.clock.Now()}, 1)
			return Version{Version: version, Digest: digest}, nil
		}
	}
	return r.findBuild(ctx, version)
}

// findBuild returns the only version that adds build metadata to the given one. Flux reports the version of an OCIRepository without it.
func (r ociRepository) findBuild(ctx context.Context, version string) (Version, error) {
	if strings.Contains(version, "+") {
		return Version{}, r.source.missingVersion(version)
	}

	versions, err := r.list(ctx, sharedFor)
	if err != nil {
		return Version{}, err
	}
	builds := slices.DeleteFunc(versions, func(v Version) bool { return !strings.Contains(v.Version, "+") || !IsSame(v.Version, version) })
	if len(builds) != 1 {
		return Version{}, r.source.missingVersion(version)
	}
	return r.find(ctx, builds[0].Version)
}

func (r ociRepository) download(ctx context.Context, v Version) ([]byte, error) {
	repository, err := r.connect(ctx)
	if err != nil {
		return nil, err
	}
	data, err := repository.ReadLayer(ctx, v.Digest, chartLayerTypes, maxArchiveBytes)
	switch {
	case errors.Is(err, registry.ErrDigestMismatch):
		return nil, r.source.digestMismatch(v.Version)
	case errors.Is(err, registry.ErrLayerTooLarge):
		return nil, r.source.archiveTooLarge(v.Version)
	case errors.Is(err, registry.ErrNoLayer):
		return nil, r.source.invalidArchive(v.Version, "is not a Helm chart")
	default:
		return data, r.classify(err)
	}
}

// classify replaces the reasons and remedies of the registry client, which are for images.
func (r ociRepository) classify(err error) error {
	if err == nil {
		return nil
	}
	f := *fault.Of(err, "")
	switch f.Reason {
	case candorv1alpha1.ReasonRegistryUnauthorized:
		return r.source.unauthorized()
	case candorv1alpha1.ReasonRepositoryNotFound:
		return newFault(candorv1alpha1.ReasonChartNotFound, "%s does not have chart %s. Check the URL. If the chart is private, name a Secret for it.",
			r.source.Repository(), r.source.ChartName())
	default:
		f.Reason = candorv1alpha1.ReasonChartUnavailable
		return &f
	}
}
