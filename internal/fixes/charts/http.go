// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// indexOverhead is the approximate size of an empty index in the cache.
const indexOverhead = 1024

// index is the result of the latest request for an index.yaml. It is never modified.
type index struct {
	// entries and the validators are those of the latest successful request.
	entries            entries
	etag, lastModified string
	checked            time.Time
	// err is set if the latest request failed. It names no chart, because all charts of the repository share it.
	err error
}

// errDenied is replaced by a fault that names the caller's chart and Secret.
var errDenied = errors.New("access denied")

// indexRepository is a repository that has an index.yaml.
type indexRepository struct {
	*Client
	source  Source
	address *url.URL
}

func (r indexRepository) list(ctx context.Context, maxAge time.Duration) ([]Version, error) {
	idx := r.getIndex(ctx, maxAge)
	if idx.err == nil && len(idx.entries.charts[r.source.Name]) == 0 {
		idx = r.getIndex(ctx, recheckAfter)
	}
	switch versions := idx.entries.charts[r.source.Name]; {
	case errors.Is(idx.err, errDenied):
		return nil, r.source.unauthorized()
	case idx.err != nil:
		return nil, idx.err
	case len(versions) == 0:
		return nil, newFault(candorv1alpha1.ReasonChartNotFound, "The index of %s does not list chart %s. Check the chart's name and the repository's URL.",
			r.source.Repository(), r.source.ChartName())
	default:
		return versions, nil
	}
}

func (r indexRepository) find(ctx context.Context, version string) (Version, error) {
	for _, maxAge := range []time.Duration{sharedFor, recheckAfter} {
		versions, err := r.list(ctx, maxAge)
		if err != nil {
			return Version{}, err
		}
		if v, exists := selectVersion(versions, version); exists {
			return v, nil
		}
	}
	return Version{}, r.source.missingVersion(version)
}

func (r indexRepository) getIndex(ctx context.Context, maxAge time.Duration) *index {
	key := r.source.key("index")
	shared, _, _ := r.requests.Do(key, func() (any, error) {
		var next index
		if last, isCached := r.indexes.Get(key); isCached {
			if last.err != nil && fault.Of(last.err, "").Reason != candorv1alpha1.ReasonChartInvalid {
				maxAge = min(maxAge, recheckAfter)
			}
			if r.clock.Since(last.checked) < maxAge {
				return last, nil
			}
			next = *last
		}
		next.err = r.updateIndex(ctx, &next)
		next.checked = r.clock.Now()
		if !errors.Is(ctx.Err(), context.Canceled) {
			r.indexes.Add(key, &next, min(indexOverhead+next.entries.size, maxCachedBytes))
		}
		return &next, nil
	})
	return shared.(*index)
}

// updateIndex replaces idx's entries and validators, unless the server reports that they are current.
func (r indexRepository) updateIndex(ctx context.Context, idx *index) error {
	response, err := r.get(ctx, r.address.JoinPath("index.yaml"), map[string]string{"If-None-Match": idx.etag, "If-Modified-Since": idx.lastModified})
	if err != nil {
		return err
	}
	defer response.Body.Close()
	switch {
	case response.StatusCode == http.StatusNotModified && idx.entries.charts != nil:
		return nil
	case response.StatusCode == http.StatusNotFound:
		return newFault(candorv1alpha1.ReasonChartNotFound, "%s has no index.yaml (HTTP 404). Check the repository's URL.", r.source.Repository())
	case response.StatusCode != http.StatusOK:
		return r.unexpectedStatus(response)
	case response.ContentLength > MaxIndexBytes:
		return r.indexTooLarge()
	}
	body := &watchedReader{Reader: response.Body}
	parsed, err := parseIndex(body)
	switch {
	case errors.Is(body.err, egress.ErrBodyTooLarge) || errors.Is(err, errTooManyVersions):
		return r.indexTooLarge()
	case body.err != nil:
		return r.unreachable(body.err)
	case err != nil:
		return newFault(candorv1alpha1.ReasonChartInvalid, "The index.yaml of %s is malformed: %s. Check the repository's URL, or run helm repo index again.",
			r.source.Repository(), fault.OneLine(err.Error(), 200))
	}
	idx.entries, idx.etag, idx.lastModified = *parsed, response.Header.Get("ETag"), response.Header.Get("Last-Modified")
	return nil
}

// download ignores the digest in the index, as Helm and Flux do. Real indexes list wrong ones, and the cluster gets the archive anyway.
func (r indexRepository) download(ctx context.Context, v Version) ([]byte, error) {
	if len(v.URLs) == 0 {
		return nil, r.source.invalidArchive(v.Version, "has no URL in the index")
	}
	address, err := r.address.JoinPath("index.yaml").Parse(v.URLs[0])
	if err != nil {
		return nil, r.source.invalidArchive(v.Version, "has an invalid URL in the index")
	}
	if address.Scheme == "oci" {
		return r.readFromRegistry(ctx, v, address)
	}
	data, err := r.readArchive(ctx, v, address)
	if errors.Is(err, errDenied) {
		return nil, r.source.unauthorized()
	}
	return data, err
}

func (r indexRepository) readArchive(ctx context.Context, v Version, address *url.URL) ([]byte, error) {
	if address.RawQuery == "" && r.isOwn(address) { // as in Helm, a token in the repository's URL also applies to its archives
		address.RawQuery = r.address.RawQuery
	}
	// Without the header, the transport would expand an archive that a server labels with Content-Encoding: gzip.
	response, err := r.get(ctx, address, map[string]string{"Accept-Encoding": "identity"})
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusNotFound {
		return nil, newFault(candorv1alpha1.ReasonChartNotFound, "The index of %s lists chart %s %.128s, but its archive does not exist (HTTP 404). "+
			"Report it to the repository's maintainers.", r.source.Repository(), r.source.ChartName(), v.Version)
	}
	if response.StatusCode != http.StatusOK {
		return nil, r.unexpectedStatus(response)
	}
	data, err := io.ReadAll(io.LimitReader(response.Body, maxArchiveBytes+1))
	if err != nil {
		return nil, r.unreachable(err)
	}
	if len(data) > maxArchiveBytes {
		return nil, r.source.archiveTooLarge(v.Version)
	}
	return data, nil
}

// readFromRegistry downloads an archive whose URL in the index is oci://HOST/PATH:TAG.
func (r indexRepository) readFromRegistry(ctx context.Context, v Version, address *url.URL) ([]byte, error) {
	name, tag, hasTag := strings.Cut(address.Path, ":")
	if !hasTag {
		tag = v.Version
	}
	target := &url.URL{Scheme: address.Scheme, Host: address.Host, Path: name}
	source := Source{URL: target.String()}
	if secret := r.source.Secret; len(secret.DockerConfig) > 0 { // its entries name their hosts
		source.Secret = Secret{Name: secret.Name, DockerConfig: secret.DockerConfig}
	}
	other := ociRepository{r.Client, source, target}
	found, err := other.find(ctx, tag)
	if err != nil {
		return nil, err
	}
	return other.download(ctx, found)
}

func (r indexRepository) isOwn(address *url.URL) bool {
	return address.Scheme == r.address.Scheme && strings.EqualFold(address.Host, r.address.Host)
}

// get sends the credentials only to the repository's own server, because an index can refer to any other.
func (r indexRepository) get(ctx context.Context, address *url.URL, headers map[string]string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), http.NoBody)
	if err != nil {
		return nil, r.unreachable(err)
	}
	request.Header.Set("User-Agent", "candor")
	for name, value := range headers {
		if value != "" {
			request.Header.Set(name, value)
		}
	}
	username, password := r.source.Secret.Username, r.source.Secret.Password
	// A tenant chooses the scheme, but a pull Secret can be the administrator's. As for a registry, plain HTTP needs a private address.
	ip, _ := netip.ParseAddr(address.Hostname())
	isProtected := address.Scheme == "https" || ip.IsPrivate() || ip.IsLoopback()
	if username+password == "" && isProtected {
		username, password = registry.FindPassword(r.source.Secret.DockerConfig, address.Host, path.Clean(address.Path))
	}
	if r.isOwn(address) && username+password != "" {
		request.SetBasicAuth(username, password)
	}
	response, err := r.http.Do(request)
	if err != nil {
		return nil, r.unreachable(err)
	}
	return response, nil
}

func (r indexRepository) unexpectedStatus(response *http.Response) error {
	if response.StatusCode == http.StatusUnauthorized || response.StatusCode == http.StatusForbidden {
		return errDenied
	}
	f := newFault(candorv1alpha1.ReasonChartUnavailable, "%s responded with HTTP %d. Check the repository's status.", r.source.Repository(), response.StatusCode)
	f.After = max(f.After, fault.RetryAfter(response.Header.Get("Retry-After"), r.clock.Now()))
	return f
}

func (r indexRepository) unreachable(err error) error {
	if failure, hasURL := errors.AsType[*url.Error](err); hasURL { // the URL can contain a token
		err = failure.Err
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return newFault(candorv1alpha1.ReasonChartUnavailable, "The download from %s did not end in time. Check the repository's status.", r.source.Repository())
	}
	remedy := " " + egress.Remedy(err, "Check the manager's network access.")
	if errors.Is(err, netguard.ErrDisallowed) {
		remedy = ""
	}
	return newFault(candorv1alpha1.ReasonChartUnavailable, "Candor cannot read %s: %s.%s", r.source.Repository(), fault.OneLine(err.Error(), 400), remedy)
}

func (r indexRepository) indexTooLarge() error {
	return newFault(candorv1alpha1.ReasonChartInvalid, "The index.yaml of %s exceeds %d MiB, or lists more than about 50,000 versions. "+
		"Use the chart from an OCI registry, or from a smaller repository.", r.source.Repository(), MaxIndexBytes>>20)
}

// watchedReader tells a failed download from malformed contents.
type watchedReader struct {
	io.Reader
	err error
}

// Read implements io.Reader.
func (r *watchedReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && err != io.EOF {
		r.err = err
	}
	return n, err
}
