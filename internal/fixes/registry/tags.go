// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"golang.org/x/sync/singleflight"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// maxTags and maxPages limit the length of a tag list.
	maxTags, maxPages = 100_000, 1_000
	// pageSize is the largest page that ECR accepts.
	pageSize = 1000
	// tagsTTL is how long a tag list is shared, and maxCachedTagBytes limits all shared lists together.
	tagsTTL           = time.Hour
	maxCachedTagBytes = 8 << 20
	// tagListOverhead is the approximate size of an empty list in the cache.
	tagListOverhead = 512
)

var (
	validTag = regexp.MustCompile(`^\w[\w.-]{0,127}$`)
	// linkQuery matches the query in a Link header.
	linkQuery = regexp.MustCompile(`^<[^>?]*\?([^>]+)>`)
)

// tagList holds tags that are separated by spaces, which needs a third of the memory of a slice.
type tagList struct {
	tags   string
	listed time.Time
	// count and pages include the tags that were omitted.
	count, pages int
	// isUnsized is true if the second page is the list without a page size.
	isUnsized bool
	// rest is nil if the list is complete. It must be copied before use, because an error ends a Lister.
	rest *remote.Lister
}

// ListTags returns all tags except those of signatures, and the time when the registry listed them. Callers that have the same credentials
// share a list for an hour. After an error, the next call continues with the page that failed.
func (r *Repository) ListTags(ctx context.Context) ([]string, time.Time, error) {
	c, key := r.client, r.cacheKey()
	list, err := share(r, &c.listings, key, func() (tagList, error) {
		list, isCached := c.tags.Get(key)
		switch {
		case !isCached || c.clock.Since(list.listed) >= tagsTTL:
			list = tagList{}
		case list.rest == nil:
			return list, nil
		}
		return r.continueList(ctx, list)
	})
	if err != nil {
		return nil, time.Time{}, err
	}
	return strings.Fields(list.tags), list.listed, nil
}

// ForgetTags makes the next call of ListTags read the registry.
func (r *Repository) ForgetTags() { r.client.tags.Remove(r.cacheKey()) }

// ForgetTagsBefore is like ForgetTags for an older list. It keeps an unfinished one, which would never end if each attempt began again.
func (r *Repository) ForgetTagsBefore(t time.Time) {
	if list, isCached := r.client.tags.Get(r.cacheKey()); isCached && list.rest == nil && list.listed.Before(t) {
		r.ForgetTags()
	}
}

// publicRegistries lists the hosts to which publishers push.
var publicRegistries = []string{
	name.DefaultRegistry, "ghcr.io", "quay.io", "gcr.io", "registry.k8s.io", "public.ecr.aws", "mcr.microsoft.com", "registry.gitlab.com",
	"registry.redhat.io", "registry.access.redhat.com",
}

// MayBeCache reports whether the registry that lists the tags can be a pull-through cache.
func (r *Repository) MayBeCache() bool {
	return !slices.Contains(publicRegistries, r.name.RegistryStr())
}

func (r *Repository) cacheKey() string {
	return fmt.Sprintf("%x %s", r.account.credentials, r.name.Name())
}

// share returns the result of request, or that of a concurrent one with the same key. An error can name the Secret, which may be another
// namespace's, so a caller whose Secret has another name tries again.
func share[T any](r *Repository, requests *singleflight.Group, key string, request func() (T, error)) (T, error) {
	type result struct {
		value  T
		secret string
	}

	for {
		shared, err, _ := requests.Do(key, func() (any, error) {
			value, err := request()
			return result{value, r.secret}, err
		})
		if got := shared.(result); err == nil || got.secret == r.secret {
			return got.value, err
		}
	}
}

// continueList reads the remaining pages, and caches as many as it gets.
func (r *Repository) continueList(ctx context.Context, list tagList) (tagList, error) {
	known := list.pages
	err := r.readPages(ctx, &list)
	size := tagListOverhead + len(list.tags)
	isSlow := list.pages > known && errors.Is(err, context.DeadlineExceeded)
	switch {
	case list.isTooLong(), isSlow && size > maxCachedTagBytes:
		r.ForgetTags()
		f := newFault(candorv1alpha1.ReasonTooManyTags, "%s has more than %d tags, %d pages or %d MiB of tags. Delete unused tags.",
			r.name, maxTags, maxPages, maxCachedTagBytes>>20)
		f.After = 24 * time.Hour
		return list, f
	case list.pages > known:
		list.listed = r.client.clock.Now()
		r.client.tags.Add(r.cacheKey(), list, size)
	case statusOf(err) != 0, list.isUnsized: // the link to the next page may have expired
		r.ForgetTags()
	}
	if isSlow {
		cause := fmt.Errorf("%s lists its tags slowly. Candor has read %d tags, and continues in a minute", r.name, list.count)
		return list, &fault.Fault{Kind: fault.Wait, After: time.Minute, Reason: candorv1alpha1.ReasonRegistryUnavailable, Err: cause}
	}
	if status := statusOf(err); list.pages > 0 && status != 0 && !isDenial(status) {
		return list, newFault(candorv1alpha1.ReasonRegistryUnavailable,
			"Candor cannot list all tags of %s, because the registry responded with HTTP %d for page %d.", r.name, status, list.pages+1)
	}
	return list, r.classify(err)
}

func (l tagList) isTooLong() bool { return l.count > maxTags || l.pages > maxPages }

func (r *Repository) readPages(ctx context.Context, list *tagList) (err error) {
	if list.rest == nil {
		list.rest, err = r.puller.Lister(ctx, r.name)
		if err != nil {
			return err
		}
	}
	var tags strings.Builder
	tags.WriteString(list.tags)
	for list.rest.HasNext() && !list.isTooLong() {
		lister := *list.rest
		page, err := lister.Next(ctx)
		if err != nil {
			return err
		}
		if mayBeCut := list.pages == 0 && len(page.Tags) == pageSize && page.Next == ""; mayBeCut {
			// A group in Nexus sends no link, but returns all tags if the request has no size. The Lister follows this field.
			page.Tags, page.Next = nil, pageURL(r.name, "")
			list.isUnsized = true
		}
		isSecondTry := list.isUnsized && list.pages == 1 && page.Next == ""
		if isSecondTry && len(page.Tags) < pageSize {
			return newFault(candorv1alpha1.ReasonRegistryUnavailable,
				"Candor cannot list all tags of %s, because the registry cuts the list off without a link to the next page.", r.name)
		}
		for _, tag := range page.Tags {
			if validTag.MatchString(tag) && !strings.HasPrefix(tag, "sha256-") {
				tags.WriteString(tag + " ")
			}
		}
		list.tags, list.rest = tags.String(), &lister
		list.count += len(page.Tags)
		list.pages++
	}
	list.rest = nil
	return nil
}

func pageURL(repository name.Repository, query string) string {
	page := url.URL{Scheme: repository.Scheme(), Host: repository.RegistryStr(), Path: "/v2/" + repository.RepositoryStr() + "/tags/list", RawQuery: query}
	return page.String()
}

// pageLinks keeps only the query of the link to the next page of tags. Artifactory and Nexus get the path or the host wrong, and the
// credentials must not go to another host.
type pageLinks struct {
	next       http.RoundTripper
	repository name.Repository
}

// RoundTrip implements http.RoundTripper.
func (t pageLinks) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err != nil || !strings.HasSuffix(request.URL.Path, "/tags/list") {
		return response, err
	}
	if match := linkQuery.FindStringSubmatch(response.Header.Get("Link")); match != nil {
		response.Header.Set("Link", "<"+pageURL(t.repository, match[1])+`>; rel="next"`)
	}
	return response, nil
}
