// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package charts lists the versions of Helm charts and downloads their archives, from repositories with an index.yaml and from OCI
// registries.
package charts

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// MaxIndexBytes is the maximum size of an index.yaml, and therefore of any response.
	MaxIndexBytes = 100 << 20
	// maxArchiveBytes and maxExpandedBytes limit a chart before and after decompression.
	maxArchiveBytes, maxExpandedBytes = 10 << 20, 50 << 20
	// maxCachedBytes limits the indexes in memory, and separately the archives.
	maxCachedBytes = 16 << 20
	// sharedFor is how long an index, or the digest of a tag, is used without another request.
	sharedFor = time.Hour
	// recheckAfter replaces sharedFor after a failure, and if an index lacks a version.
	recheckAfter = time.Minute
	// downloadTimeout limits the requests for one index, list of tags or archive.
	downloadTimeout = time.Minute
	// retryDelay is the time until a caller repeats a failed request.
	retryDelay = 15 * time.Minute
	// maxDigests is the maximum number of tags whose digests are remembered.
	maxDigests = 4096
	// refusedFor is how long a bad archive is not downloaded again. A repository can repair it without listing another digest.
	refusedFor = 24 * time.Hour
	// maxRefusals is the maximum number of bad archives that are remembered.
	maxRefusals = 1024
)

// Source is a chart in a repository.
type Source struct {
	// URL is the repository, such as https://charts.example.com or oci://registry.example.com/charts.
	URL string
	// Name is the name of the chart. If it is empty, an OCI URL ends with the name.
	Name   string
	Secret Secret
	// Retry is the retry annotation. With a new value, a bad archive is downloaded again.
	Retry string
}

// Secret holds the credentials for a repository. The zero value stands for no Secret.
type Secret struct {
	Name               string
	Username, Password string
	// DockerConfig holds the contents of a .dockerconfigjson file. It applies if Username and Password are empty.
	DockerConfig []byte
}

// Archive is a packaged chart.
type Archive struct {
	// Version has the metadata from the archive's Chart.yaml.
	Version
	Application Application
	// Data holds the compressed tar file. Callers must not modify it.
	Data []byte
}

// refusal is the reason why an archive was bad at some time.
type refusal struct {
	err     error
	checked time.Time
}

// Client shares indexes and archives between callers that have the same credentials. It is safe for concurrent use. All methods return
// errors of type *fault.Fault, which contain no credentials.
type Client struct {
	http       *http.Client
	registries *registry.Client
	clock      clock.PassiveClock
	indexes    *sizedcache.Cache[string, *index]
	archives   *sizedcache.Cache[string, Archive]
	digests    *sizedcache.Cache[string, resolvedTag]
	refusals   *sizedcache.Cache[string, refusal]
	requests   singleflight.Group
	timeout    time.Duration
}

// NewClient returns a Client. httpClient must allow responses of MaxIndexBytes.
func NewClient(httpClient *http.Client, registries *registry.Client, c clock.PassiveClock) *Client {
	return &Client{
		http: httpClient, registries: registries, clock: c, indexes: sizedcache.New[string, *index](maxCachedBytes),
		archives: sizedcache.New[string, Archive](maxCachedBytes), digests: sizedcache.New[string, resolvedTag](maxDigests),
		refusals: sizedcache.New[string, refusal](maxRefusals), timeout: downloadTimeout,
	}
}

// repository is one of the two protocols.
type repository interface {
	// list returns the chart's versions. It uses no earlier response that is older than maxAge.
	list(ctx context.Context, maxAge time.Duration) ([]Version, error)
	// find returns an exact version with its digest.
	find(ctx context.Context, version string) (Version, error)
	download(ctx context.Context, v Version) ([]byte, error)
}

func (c *Client) open(source Source) (repository, error) {
	address, err := url.Parse(source.URL)
	switch {
	case err != nil || address.Host == "":
	case address.Scheme == "oci":
		return ociRepository{c, source, address}, nil
	case address.Scheme == "https" || address.Scheme == "http":
		return indexRepository{c, source, address}, nil
	}
	return nil, newFault(candorv1alpha1.ReasonChartNotFound,
		"Candor cannot read the repository of chart %s. Use a URL that starts with https://, http:// or oci://.", source.ChartName())
}

// Freshness limits the age of an earlier response that a caller accepts.
type Freshness int

const (
	// Shared accepts a response from the last hour.
	Shared Freshness = iota
	// Recent accepts only a response so new that the images and namespaces of one search can share it.
	Recent
	// Current accepts no earlier response.
	Current
)

var maxAges = map[Freshness]time.Duration{Shared: sharedFor, Recent: 5 * time.Minute, Current: 0}

// Versions returns all versions of a chart. An OCI registry provides neither digests nor metadata.
func (c *Client) Versions(ctx context.Context, source Source, freshness Freshness) ([]Version, error) {
	r, err := c.open(source)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	return r.list(ctx, maxAges[freshness])
}

// Resolve returns the version that a selector refers to, without downloading it. A selector is a version, a range, or the digest of an OCI
// manifest. An empty selector stands for the latest release.
func (c *Client) Resolve(ctx context.Context, source Source, selector string) (Version, error) {
	r, err := c.open(source)
	if err != nil {
		return Version{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	selector = strings.ReplaceAll(selector, "_", "+") // the tag of an OCI chart has an underscore for the plus sign
	if IsExact(selector) || strings.HasPrefix(selector, "sha256:") {
		return r.find(ctx, selector)
	}
	versions, err := r.list(ctx, sharedFor)
	if err != nil {
		return Version{}, err
	}
	v, exists := selectVersion(versions, selector)
	if !exists {
		return Version{}, source.missingVersion(selector)
	}
	return r.find(ctx, v.Version)
}

// Archive returns the archive for a selector, as described for Resolve.
func (c *Client) Archive(ctx context.Context, source Source, selector string) (Archive, error) {
	v, err := c.Resolve(ctx, source, selector)
	if err != nil {
		return Archive{}, err
	}
	key := source.key("archive", source.Name, v.Version, v.Digest)
	shared, err, _ := c.requests.Do(key, func() (any, error) {
		if archive, isCached := c.archives.Get(key); isCached {
			return archive, nil
		}
		refusalKey := source.key(key, source.Retry)
		if last, isRefused := c.refusals.Get(refusalKey); isRefused && c.clock.Since(last.checked) < refusedFor {
			return Archive{}, last.err
		}
		archive, err := c.download(ctx, source, v)
		switch {
		case err == nil:
			c.archives.Add(key, archive, len(archive.Data))
		case isBadArchive(err):
			c.refusals.Add(refusalKey, refusal{err, c.clock.Now()}, 1)
		}
		return archive, err
	})
	return shared.(Archive), err
}

func (c *Client) download(ctx context.Context, source Source, v Version) (Archive, error) {
	r, _ := c.open(source) // Resolve has checked the URL
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	data, err := r.download(ctx, v)
	if err != nil {
		return Archive{}, err
	}
	return inspect(source, v, data)
}

func isBadArchive(err error) bool {
	reason := fault.Of(err, "").Reason
	return reason == candorv1alpha1.ReasonChartInvalid || reason == candorv1alpha1.ReasonChartDigestMismatch
}

// key includes the credentials, so that a private chart is not shared with other tenants.
func (s Source) key(parts ...string) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q %q",
		strings.TrimRight(s.URL, "/"), s.Secret.Username, s.Secret.Password, s.Secret.DockerConfig, parts)))
}

// ChartName returns the name of the chart for use in messages.
func (s Source) ChartName() string {
	name := s.Name
	if name == "" {
		name = s.Repository()
	}
	return fault.OneLine(name[strings.LastIndex(name, "/")+1:], 253)
}

// Repository returns the URL without credentials and query parameters.
func (s Source) Repository() string {
	address, err := url.Parse(s.URL)
	if err != nil {
		return ""
	}
	return fault.OneLine((&url.URL{Scheme: address.Scheme, Host: address.Host, Path: strings.TrimRight(address.Path, "/")}).String(), 300)
}

func newFault(reason, format string, args ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Wait, After: retryDelay, Reason: reason, Err: fmt.Errorf(format, args...)}
}

func (s Source) missingVersion(version string) error {
	return newFault(candorv1alpha1.ReasonChartNotFound, "%s does not have version %.128q of chart %s. Check the URL, the chart's name and the version.",
		s.Repository(), version, s.ChartName())
}

func (s Source) unauthorized() error {
	if s.Secret.Name != "" {
		return newFault(candorv1alpha1.ReasonChartUnauthorized, "%s denied access to chart %s with Secret %s. Check its credentials.",
			s.Repository(), s.ChartName(), s.Secret.Name)
	}
	return newFault(candorv1alpha1.ReasonChartUnauthorized, "%s denied access to chart %s. Name a Secret in secretRef of the HelmRepository or "+
		"OCIRepository, or in spec.fixes.registrySecretRef of the policy.", s.Repository(), s.ChartName())
}

func (s Source) digestMismatch(version string) error {
	return newFault(candorv1alpha1.ReasonChartDigestMismatch, "The archive of chart %s %.128s does not have the digest that %s lists. "+
		"Do not deploy this version, and report it to the repository's maintainers.", s.ChartName(), version, s.Repository())
}

func (s Source) invalidArchive(version, problem string) error {
	return newFault(candorv1alpha1.ReasonChartInvalid, "The archive of chart %s %.128s %s. Report it to the chart's maintainers, or update the chart yourself.",
		s.ChartName(), version, problem)
}

func (s Source) archiveTooLarge(version string) error {
	return s.invalidArchive(version, fmt.Sprintf("exceeds %d MiB", maxArchiveBytes>>20))
}
