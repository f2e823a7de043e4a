// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const (
	manifest   = "manifest"
	tempPrefix = ".building-"
)

// cache stores each finished build in its own directory. Only one process can build at a time. A build writes to a temporary directory,
// which is renamed on success.
type cache struct {
	root   string
	files  []string // executables that a directory must contain
	onWait func()   // called once if another process is building
}

// cacheRoot returns the cache's root directory. It avoids os.UserCacheDir so that the documentation and CI can use the same path on every
// operating system.
func cacheRoot(getenv func(string) string) (string, error) {
	base := getenv("XDG_CACHE_HOME")
	if !filepath.IsAbs(base) {
		home := getenv("HOME")
		if home == "" {
			return "", errors.New("cannot determine the cache directory: set HOME, or set XDG_CACHE_HOME to an absolute path")
		}
		base = filepath.Join(home, ".cache")
	}
	return filepath.Join(base, "candor", "controlplane"), nil
}

// find returns the path of the named cache entry and reports whether the entry is complete.
func (c cache) find(name string) (string, bool) {
	dir := filepath.Join(c.root, name)
	return dir, c.isComplete(dir)
}

// ensure returns the path of the named cache entry. If the entry is missing or damaged, ensure first calls the build function to populate
// the entry.
func (c cache) ensure(ctx context.Context, name string, build func(dir string) error) (string, error) {
	dir, found := c.find(name)
	if found {
		return dir, nil
	}
	if err := os.MkdirAll(c.root, 0o755); err != nil {
		return "", fmt.Errorf("creating the cache directory: %w; set XDG_CACHE_HOME to a writable directory", err)
	}
	unlock, err := lock(ctx, filepath.Join(c.root, ".lock"), c.onWait)
	if err != nil {
		return "", err
	}
	defer unlock()
	if c.isComplete(dir) { // another process has completed the build in the meantime
		return dir, nil
	}
	return dir, c.populate(dir, build)
}

// populate runs the build function in a temporary directory and then renames that directory to dir. The caller must hold the lock because
// populate also deletes temporary directories left by other builds.
func (c cache) populate(dir string, build func(dir string) error) error {
	unfinished, _ := filepath.Glob(filepath.Join(c.root, tempPrefix+"*"))
	for _, old := range unfinished {
		_ = os.RemoveAll(old) // best effort: this only frees disk space
	}
	work, err := os.MkdirTemp(c.root, tempPrefix)
	if err != nil {
		return fmt.Errorf("creating a temporary build directory: %w", err)
	}
	defer os.RemoveAll(work)
	if err := build(work); err != nil {
		return err
	}
	if err := c.writeManifest(work); err != nil {
		return err
	}
	if err := os.RemoveAll(dir); err != nil {
		return fmt.Errorf("removing the damaged cache entry %s: %w", dir, err)
	}
	return os.Rename(work, dir)
}

// writeManifest records the size of each file so that the cache can detect and rebuild damaged entries.
func (c cache) writeManifest(dir string) error {
	content, err := c.listFiles(dir)
	if err != nil {
		return err
	}
	if err := os.Chmod(dir, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, manifest), []byte(content), 0o644)
}

func (c cache) isComplete(dir string) bool {
	recorded, err := os.ReadFile(filepath.Join(dir, manifest))
	if err != nil {
		return false
	}
	found, err := c.listFiles(dir)
	return err == nil && found == string(recorded)
}

func (c cache) listFiles(dir string) (string, error) {
	var lines strings.Builder
	for _, name := range c.files {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil {
			return "", err
		}
		if !info.Mode().IsRegular() || info.Mode()&0o100 == 0 {
			return "", fmt.Errorf("%s is not an executable file", filepath.Join(dir, name))
		}
		fmt.Fprintf(&lines, "%s %d\n", name, info.Size())
	}
	return lines.String(), nil
}
