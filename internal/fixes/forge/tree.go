// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// maxEntries is the maximum number of entries in one directory.
	maxEntries = 10_000
	// maxCachedBytes and maxCachedFileBytes limit a Cache.
	maxCachedBytes, maxCachedFileBytes = 16 << 20, 256 << 10
	// entryOverhead is the approximate size of a File or a cache entry, without its path or content.
	entryOverhead = 150
)

// ErrTooManyFiles is returned if a directory is too large to list.
var ErrTooManyFiles = errors.New("a directory has more than 10,000 entries")

// Cache holds directories and files by their Git object ID, so that a new commit costs requests only for what it changed. Clients with
// different credentials can share it, because each learns the ID of a commit with its own. It is safe for concurrent use.
type Cache struct {
	objects *sizedcache.Cache[objectKey, object]
}

type objectKey struct {
	repository string
	File
}

type object struct {
	entries []File
	content []byte
}

// NewCache returns an empty Cache.
func NewCache() *Cache { return &Cache{sizedcache.New[objectKey, object](maxCachedBytes)} }

// Tree reads the directories and files of one commit on demand. It implements render.Tree, and is not safe for concurrent use.
type Tree struct {
	repository   Repository
	cache        *Cache
	name, commit string
	// listed has the entries that List has returned, by path.
	listed map[string]File
}

// Open returns the tree of a commit. The name must identify the repository and its server.
func (c *Cache) Open(repository Repository, name, commit string) *Tree {
	return &Tree{repository: repository, cache: c, name: name, commit: commit, listed: map[string]File{"": {ID: commit, Mode: "040000"}}}
}

// ReadError is the failure of a request for a Tree.
type ReadError struct {
	Path string
	Err  error
}

// Error implements error.
func (e *ReadError) Error() string { return fmt.Sprintf("reading /%s: %v", e.Path, e.Err) }

// Unwrap returns the cause.
func (e *ReadError) Unwrap() error { return e.Err }

// File returns an entry that List has returned.
func (t *Tree) File(name string) File { return t.listed[name] }

// List implements render.Tree.
func (t *Tree) List(ctx context.Context, directory string) ([]render.Entry, error) {
	key := objectKey{t.name, t.listed[directory]}
	cached, isCached := t.cache.objects.Get(key)
	if !isCached {
		files, err := t.repository.ListDirectory(ctx, t.commit, key.File)
		if err != nil {
			return nil, &ReadError{directory, err}
		}
		size := entryOverhead
		for _, f := range files {
			size += entryOverhead + len(f.Path)
		}
		cached.entries = files
		t.cache.objects.Add(key, cached, size)
	}
	var entries []render.Entry
	for _, f := range cached.entries {
		t.listed[f.Path] = f
		entries = append(entries, render.Entry{Name: path.Base(f.Path), IsDir: f.IsDirectory(), IsLink: f.IsLink(), IsSubmodule: f.IsSubmodule()})
	}
	return entries, nil
}

// Read implements render.Tree. The caller must not modify the result.
func (t *Tree) Read(ctx context.Context, name string) ([]byte, error) {
	key := objectKey{t.name, t.listed[name]}
	if cached, isCached := t.cache.objects.Get(key); isCached {
		return cached.content, nil
	}
	content, err := t.repository.ReadFile(ctx, key.File)
	if err != nil {
		return nil, &ReadError{name, err}
	}
	if len(content) <= maxCachedFileBytes {
		t.cache.objects.Add(key, object{content: content}, entryOverhead+len(content))
	}
	return content, nil
}

// Find is like Read for a file whose directories have not been listed. It returns nil if there is no such file.
func (t *Tree) Find(ctx context.Context, name string) ([]byte, error) {
	var reached string
	for segment := range strings.SplitSeq(name, "/") {
		if !t.listed[reached].IsDirectory() {
			return nil, nil
		}
		if _, err := t.List(ctx, reached); err != nil {
			return nil, err
		}
		reached = path.Join(reached, segment)
	}
	if !t.listed[name].IsRegular() {
		return nil, nil
	}
	return t.Read(ctx, name)
}
