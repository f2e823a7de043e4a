// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"testing/fstest"

	"github.com/google/go-containerregistry/pkg/crane"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// buildImage returns an image whose package index lists the given PACKAGE=VERSION pairs.
func buildImage(packages []string) (v1.Image, error) {
	var index []byte
	for _, pair := range packages {
		name, version, _ := strings.Cut(pair, "=")
		if name == "" || version == "" {
			return nil, fmt.Errorf("%q is not of the form PACKAGE=VERSION", pair)
		}
		index = fmt.Appendf(index, "P:%s\nV:%s\no:%[1]s\n\n", name, version)
	}
	path, err := os.Executable()
	if err != nil {
		return nil, err
	}
	program, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	layer, err := buildLayer(map[string][]byte{
		"etc/alpine-release": []byte(alpineRelease + ".0\n"), "lib/apk/db/installed": index, "scaninput": program,
	})
	if err != nil {
		return nil, err
	}
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{User: "65532:65532", Entrypoint: []string{"/scaninput", "sleep"}},
	})
	if err != nil {
		return nil, err
	}
	return mutate.AppendLayers(image, layer)
}

// buildLargeImage is like buildImage, but adds the files in a tar archive.
func buildLargeImage(archive string, packages []string) (v1.Image, error) {
	image, err := buildImage(packages)
	if err != nil {
		return nil, err
	}
	return crane.Append(image, archive)
}

// buildLayer returns a layer of executable files. crane.Layer would omit the permissions.
func buildLayer(files map[string][]byte) (v1.Layer, error) {
	tree := fstest.MapFS{}
	for name, content := range files {
		tree[name] = &fstest.MapFile{Data: content, Mode: 0o755}
	}
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	if err := errors.Join(w.AddFS(tree), w.Close()); err != nil {
		return nil, err
	}
	return tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(archive.Bytes())), nil })
}
