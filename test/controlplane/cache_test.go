// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

func newCache(t *testing.T) cache {
	t.Helper()
	return cache{root: filepath.Join(t.TempDir(), "root"), files: []string{"etcd"}, onWait: func() {}}
}

func writeEtcd(dir string) error {
	return os.WriteFile(filepath.Join(dir, "etcd"), []byte("binary"), 0o755)
}

func ensure(t *testing.T, c cache, build func(string) error) string {
	t.Helper()
	dir, err := c.ensure(t.Context(), "v1", build)
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func mustNotBuild(t *testing.T) func(string) error {
	return func(string) error {
		t.Error("unexpected rebuild")
		return nil
	}
}

func TestBuildsAreCached(t *testing.T) {
	c := newCache(t)
	first := ensure(t, c, writeEtcd)
	second := ensure(t, c, mustNotBuild(t))
	if first != second {
		t.Errorf("%s, then %s", first, second)
	}
}

func TestDamagedEntriesAreRebuilt(t *testing.T) {
	for name, damage := range map[string]func(dir string) error{
		"a file is missing":        func(dir string) error { return os.Remove(filepath.Join(dir, "etcd")) },
		"a file is truncated":      func(dir string) error { return os.Truncate(filepath.Join(dir, "etcd"), 1) },
		"a file is not executable": func(dir string) error { return os.Chmod(filepath.Join(dir, "etcd"), 0o600) },
		"the manifest is missing":  func(dir string) error { return os.Remove(filepath.Join(dir, manifest)) },
	} {
		t.Run(name, func(t *testing.T) {
			c := newCache(t)
			if err := damage(ensure(t, c, writeEtcd)); err != nil {
				t.Fatal(err)
			}
			built := false
			ensure(t, c, func(dir string) error { built = true; return writeEtcd(dir) })
			if !built {
				t.Error("the damaged directory was not rebuilt")
			}
			ensure(t, c, mustNotBuild(t))
		})
	}
}

func TestFailedBuildsAreRemoved(t *testing.T) {
	c := newCache(t)
	broken := errors.New("no space left")
	_, err := c.ensure(t.Context(), "v1", func(dir string) error {
		return errors.Join(writeEtcd(dir), broken)
	})
	if !errors.Is(err, broken) {
		t.Errorf("got %v, want %v", err, broken)
	}
	if left, _ := filepath.Glob(filepath.Join(c.root, "*")); len(left) != 1 || filepath.Base(left[0]) != ".lock" {
		t.Errorf("found %v, want only the lock", left)
	}
}

func TestIncompleteBuildsFail(t *testing.T) {
	c := newCache(t)
	if dir, err := c.ensure(t.Context(), "v1", func(string) error { return nil }); err == nil {
		t.Errorf("an empty build was stored in %s", dir)
	}
}

func TestDirectoriesLeftByKilledProcessesAreRemoved(t *testing.T) {
	c := newCache(t)
	killed := filepath.Join(c.root, tempPrefix+"123")
	if err := os.MkdirAll(killed, 0o750); err != nil {
		t.Fatal(err)
	}
	ensure(t, c, writeEtcd)
	if _, err := os.Stat(killed); !os.IsNotExist(err) {
		t.Errorf("%s still exists (%v)", killed, err)
	}
}

func TestConcurrentRunsBuildOnce(t *testing.T) {
	c := newCache(t)
	var builds atomic.Int32
	started, waiting := make(chan struct{}), make(chan struct{})
	c.onWait = func() { close(waiting) }
	var runs sync.WaitGroup
	runs.Go(func() {
		ensure(t, c, func(dir string) error {
			builds.Add(1)
			close(started)
			<-waiting
			return writeEtcd(dir)
		})
	})
	<-started
	ensure(t, c, func(dir string) error { builds.Add(1); return writeEtcd(dir) })
	runs.Wait()
	if builds.Load() != 1 {
		t.Errorf("%d builds, want 1", builds.Load())
	}
}

func TestWaitingForAnotherRunCanBeInterrupted(t *testing.T) {
	c := newCache(t)
	ctx, cancel := context.WithCancel(t.Context())
	c.onWait = cancel
	ensure(t, c, func(dir string) error {
		if _, err := c.ensure(ctx, "v2", writeEtcd); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want %v", err, context.Canceled)
		}
		return writeEtcd(dir)
	})
}

func TestCacheRoot(t *testing.T) {
	for name, test := range map[string]struct{ xdg, home, want, problem string }{
		"XDG_CACHE_HOME takes precedence":      {xdg: "/c", home: "/h", want: "/c/candor/controlplane"},
		"HOME is the default":                  {home: "/h", want: "/h/.cache/candor/controlplane"},
		"a relative XDG_CACHE_HOME is ignored": {xdg: "c", home: "/h", want: "/h/.cache/candor/controlplane"},
		"one of them must be set":              {problem: "XDG_CACHE_HOME"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := cacheRoot(func(key string) string {
				return map[string]string{"XDG_CACHE_HOME": test.xdg, "HOME": test.home}[key]
			})
			if got != test.want || (err == nil) != (test.problem == "") {
				t.Errorf("got %q, %v", got, err)
			}
			if err != nil && !strings.Contains(err.Error(), test.problem) {
				t.Errorf("%v does not contain %s", err, test.problem)
			}
		})
	}
}
