// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"
)

// responseTimeout is short because some networks silently drop packets instead of rejecting them.
const responseTimeout = 10 * time.Second

// errUnavailable indicates that the archive could not be downloaded. A checksum mismatch is reported as a different error.
var errUnavailable = errors.New("no prebuilt control plane")

// archive is a prebuilt control plane in a .tar.gz file.
type archive struct{ name, url, sha512 string }

// prebuiltArchive returns the archive for the given platform. The checksums come from envtest-releases.yaml in
// kubernetes-sigs/controller-tools. Keep the Kubernetes minor version in sync with go.mod so that downloads and source builds match.
func prebuiltArchive(platform string) archive {
	const release = "envtest-v1.35.0"
	name := release + "-" + platform
	return archive{
		name: name,
		url:  "https://github.com/kubernetes-sigs/controller-tools/releases/download/" + release + "/" + name + ".tar.gz",
		sha512: map[string]string{
			"darwin-amd64": "fccc583ba6d322c88a8c56f7876090a7ad63460046a4bcae414093b23ce68a75f172ca7484b7c7475b707657eca5108a8ad3fd85e1b4f70a6c99ca2f22dbd6b2",
			"darwin-arm64": "bb5d0bb3975956331b0aa0c039955b4c4dc6c5c288e5af369364c7d2fbeac11a025227dabb127569080b259dd29b697cc77fa77abd27ae26721ddb23e8ee0613",
			"linux-amd64":  "130369c16f076e724d089189afaede960316f5f5dea6cf57be7a4fc6f09c77342893192509790e4056e116e232dff832ed863f5bd55dcb55d38f3ab834828a11",
			"linux-arm64":  "e53e2b88398f5b9503e3f074d82a2dcb090c708b34940848607ce658138a5d4a25962e042ab683ccc026a8a6c90c0be7f658e42dde0887369d73c3b68e2fc86c",
		}[platform],
	}
}

// download fetches the archive, verifies its checksum and extracts the named files into dir. If the archive cannot be fetched, the error
// wraps errUnavailable.
func (a archive) download(ctx context.Context, dir string, files []string) error {
	if a.sha512 == "" {
		return fmt.Errorf("%w for this platform", errUnavailable)
	}
	content, err := fetch(ctx, a.url)
	if err != nil {
		return fmt.Errorf("%w: %w", errUnavailable, err)
	}
	if sum := sha512.Sum512(content); hex.EncodeToString(sum[:]) != a.sha512 {
		return fmt.Errorf("%s has SHA-512 checksum %x, want %s. Do not use the file: the network or the release may have been tampered with", a.url, sum, a.sha512)
	}
	return extract(content, dir, files)
}

func fetch(ctx context.Context, url string) ([]byte, error) {
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.DialContext = (&net.Dialer{Timeout: responseTimeout}).DialContext
	transport.ResponseHeaderTimeout = responseTimeout
	client := http.Client{Transport: transport, Timeout: 5 * time.Minute}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", url, response.Status)
	}
	return io.ReadAll(response.Body)
}

func extract(content []byte, dir string, files []string) error {
	unzipped, err := gzip.NewReader(bytes.NewReader(content))
	if err != nil {
		return err
	}
	for entries := tar.NewReader(unzipped); ; {
		header, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		name := path.Base(header.Name)
		if header.Typeflag != tar.TypeReg || !slices.Contains(files, name) {
			continue
		}
		file, err := os.OpenFile(filepath.Join(dir, name), os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o755)
		if err != nil {
			return err
		}
		_, err = io.Copy(file, entries)
		if err := errors.Join(err, file.Close()); err != nil {
			return err
		}
	}
}
