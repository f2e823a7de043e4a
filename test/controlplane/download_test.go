// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha512"
	"encoding/hex"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// releaseArchive returns a .tar.gz file with the same layout as an envtest release.
func releaseArchive(t *testing.T) []byte {
	t.Helper()
	var content bytes.Buffer
	zipped := gzip.NewWriter(&content)
	entries := tar.NewWriter(zipped)
	for _, name := range []string{"etcd", "kube-apiserver", "kubectl"} {
		text := "prebuilt " + name
		header := tar.Header{Name: "controller-tools/envtest/" + name, Mode: 0o755, Size: int64(len(text))}
		if err := entries.WriteHeader(&header); err != nil {
			t.Fatal(err)
		}
		if _, err := entries.Write([]byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := entries.Close(); err != nil {
		t.Fatal(err)
	}
	if err := zipped.Close(); err != nil {
		t.Fatal(err)
	}
	return content.Bytes()
}

// newSources returns a sources value that downloads from a local server. The downloaded etcd binary differs from the built one, so tests
// can check which source was used.
func newSources(t *testing.T) (s sources, log *strings.Builder, requests *int) {
	t.Helper()
	content := releaseArchive(t)
	sum := sha512.Sum512(content)
	requests, log = new(int), &strings.Builder{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		*requests++
		if r.URL.Path != "/envtest.tar.gz" {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write(content)
	}))
	t.Cleanup(server.Close)
	return sources{
		cache:   newCache(t),
		archive: archive{name: "envtest-v1", url: server.URL + "/envtest.tar.gz", sha512: hex.EncodeToString(sum[:])},
		conda:   []method{{"conda-v1", func(string) error { return errUnavailable }}},
		build:   method{"built-v1", writeEtcd},
		log:     log,
	}, log, requests
}

// findEtcd calls s.find and returns the contents of the resulting etcd file.
func findEtcd(t *testing.T, s sources, source string) string {
	t.Helper()
	dir, err := s.find(t.Context(), source)
	if err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(filepath.Join(dir, "etcd"))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

const downloaded, compiled = "prebuilt etcd", "binary"

func TestControlPlaneIsDownloadedOnce(t *testing.T) {
	s, _, requests := newSources(t)
	for range 2 {
		if got := findEtcd(t, s, ""); got != downloaded {
			t.Errorf("got %q", got)
		}
	}
	if *requests != 1 {
		t.Errorf("%d requests, want 1", *requests)
	}
}

func TestCachedControlPlaneNeedsNoNetwork(t *testing.T) {
	s, _, requests := newSources(t)
	findEtcd(t, s, "build")
	if got := findEtcd(t, s, ""); got != compiled || *requests != 0 {
		t.Errorf("got %q after %d requests", got, *requests)
	}
}

func methodWriting(etcd string) method {
	return method{etcd, func(dir string) error { return os.WriteFile(filepath.Join(dir, "etcd"), []byte(etcd), 0o755) }}
}

func TestTheOldEtcdFromCondaIsUsedUntilANewerOneIsCached(t *testing.T) {
	s, _, _ := newSources(t)
	s.archive.url += ".missing"
	s.conda = []method{methodWriting("old"), methodWriting("new")}
	streaming := s
	streaming.conda = s.conda[1:]
	got := []string{findEtcd(t, s, ""), findEtcd(t, streaming, ""), findEtcd(t, s, ""), findEtcd(t, s, "conda")}
	if want := "old new new old"; strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestCondaIsTriedBeforeABuild(t *testing.T) {
	s, _, requests := newSources(t)
	s.archive.url += ".missing"
	s.conda = append(s.conda, methodWriting("conda")) // the first method is unavailable
	for range 2 {
		if got := findEtcd(t, s, ""); got != "conda" || *requests != 1 {
			t.Errorf("got %q after %d requests", got, *requests)
		}
	}
}

func TestControlPlaneIsBuiltWhenTheDownloadIsNotAvailable(t *testing.T) {
	for name, change := range map[string]func(*archive){
		"the server has no such file":  func(a *archive) { a.url += ".gone" },
		"the server cannot be reached": func(a *archive) { a.url = "http://127.0.0.1:1/envtest.tar.gz" },
		"the platform has no checksum": func(a *archive) { a.sha512 = "" },
		"the host name does not exist": func(a *archive) { a.url = "http://host.invalid/envtest.tar.gz" },
	} {
		t.Run(name, func(t *testing.T) {
			s, log, _ := newSources(t)
			change(&s.archive)
			if got := findEtcd(t, s, ""); got != compiled {
				t.Errorf("got %q", got)
			}
			if strings.Count(log.String(), errUnavailable.Error()) != 2 {
				t.Errorf("printed %q, want the errors from the download and from conda-forge", log)
			}
			if _, err := s.find(t.Context(), "download"); err == nil {
				t.Error("a forced download must fail")
			}
		})
	}
}

func TestWrongChecksumIsAnError(t *testing.T) {
	s, _, _ := newSources(t)
	s.archive.sha512 = strings.Repeat("0", 128)
	s.build.fill = mustNotBuild(t)
	if dir, err := s.find(t.Context(), ""); err == nil || !strings.Contains(err.Error(), s.archive.sha512) {
		t.Errorf("got %q, %v", dir, err)
	}
}

func TestUnknownSourceIsAnError(t *testing.T) {
	s, _, _ := newSources(t)
	if _, err := s.find(t.Context(), "compile"); err == nil || !strings.Contains(err.Error(), sourceVariable) {
		t.Errorf("got %v", err)
	}
}

func TestDownloadAndBuildHaveTheSameMinorVersion(t *testing.T) {
	version := mustReadPins(t, goMod, goSum).binaries[1].version
	minor := version[:strings.LastIndex(version, ".")]
	for _, platform := range []string{"darwin-amd64", "darwin-arm64", "linux-amd64", "linux-arm64"} {
		a := prebuiltArchive(platform)
		if !strings.HasPrefix(a.name, "envtest-"+minor+".") || len(a.sha512) != 128 {
			t.Errorf("%s: %s with the checksum %q, want %s", platform, a.name, a.sha512, minor)
		}
	}
}
