// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// maxTags and maxPages limit the length of a tag list.
	maxTags, maxPages = 100_000, 1_000
	// tagsTTL is how long a tag list is shared, and maxCachedTagBytes limits all shared lists together.
	tagsTTL           = time.Hour
	maxCachedTagBytes = 4 << 20
	// tagListOverhead is the approximate size of an empty list in the cache.
	tagListOverhead = 512
)

var validTag = regexp.MustCompile(`^\w[\w.-]{0,127}$`)

// tagList holds tags that are separated by spaces, which needs a third of the memory of a slice.
type tagList struct {
	tags   string
	listed time.Time
}

// ListTags returns all tags, and the time when the registry listed them. Callers that have the same credentials share a list for an hour.
func (r *Repository) ListTags(ctx context.Context) ([]string, time.Time, error) {
	c, key := r.client, r.tagsKey()
	shared, err, _ := c.listings.Do(key, func() (any, error) {
		now := c.clock.Now()
		if list, isCached := c.tags.Get(key); isCached && now.Sub(list.listed) < tagsTTL {
			return list, nil
		}
		tags, err := r.readTags(ctx)
		list := tagList{strings.Join(tags, " "), now}
		if err == nil {
			c.tags.Add(key, list, tagListOverhead+len(list.tags))
		}
		return list, err
	})
	if err != nil {
		return nil, time.Time{}, err
	}
	list := shared.(tagList)
	return strings.Fields(list.tags), list.listed, nil
}

// ForgetTags makes the next call of ListTags read the registry.
func (r *Repository) ForgetTags() { r.client.tags.Remove(r.tagsKey()) }

func (r *Repository) tagsKey() string {
	return fmt.Sprintf("%x %s", r.account.credentials, r.name.Name())
}

func (r *Repository) readTags(ctx context.Context) ([]string, error) {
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
