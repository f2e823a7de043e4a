// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"go.yaml.in/yaml/v3"
)

const (
	// maxNesting is the maximum depth of archives in archives, which is how a chart can include its dependencies.
	maxNesting = 8
	// maxMetadataBytes is the maximum size of Chart.yaml.
	maxMetadataBytes = 1 << 20
)

var errExpandsTooFar = fmt.Errorf("expands to more than %d MiB", maxExpandedBytes>>20)

// Application is what a Chart.yaml states about the software. Candor does not keep it for all versions in an index.
type Application struct {
	Version string `yaml:"appVersion"`
	// Sources holds untrusted addresses.
	Sources []string `yaml:"sources"`
}

// inspect checks an archive without keeping its expanded contents, and reads its metadata.
func inspect(source Source, listed Version, data []byte) (Archive, error) {
	remaining := int64(maxExpandedBytes)
	chartFile, err := walk(bytes.NewReader(data), &remaining, 0)
	switch {
	case errors.Is(err, errExpandsTooFar):
		return Archive{}, source.invalidArchive(listed.Version, errExpandsTooFar.Error())
	case err != nil:
		return Archive{}, source.invalidArchive(listed.Version, "is not a valid gzip-compressed tar file")
	}
	var own Version
	if err := yaml.Unmarshal(chartFile, &own); err != nil || own.Version == "" {
		return Archive{}, source.invalidArchive(listed.Version, "has no valid Chart.yaml")
	}
	if IsExact(listed.Version) && !IsSame(listed.Version, own.Version) {
		return Archive{}, source.invalidArchive(listed.Version, fmt.Sprintf("contains version %.128q", own.Version))
	}
	own.Digest, own.URLs = listed.Digest, nil
	if own.Digest == "" {
		own.Digest = digestOf(data)
	}

	var application Application
	_ = yaml.Unmarshal(chartFile, &application) // Helm reports a malformed field when it renders the chart
	return Archive{own, application, data}, nil
}

func digestOf(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// walk reads an archive and those in it, subtracts their expanded sizes from remaining, and returns Chart.yaml.
func walk(compressed io.Reader, remaining *int64, depth int) ([]byte, error) {
	if depth > maxNesting {
		return nil, errExpandsTooFar
	}
	expanded, err := gzip.NewReader(compressed)
	if err != nil {
		return nil, err
	}
	var chartFile []byte
	for files := tar.NewReader(budgetReader{expanded, remaining}); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return chartFile, nil
		}
		if err != nil {
			return nil, err
		}
		if header.Size > *remaining { // a sparse file is larger than its part of the stream
			return nil, errExpandsTooFar
		}
		switch _, name, _ := strings.Cut(path.Clean(header.Name), "/"); {
		case name == "Chart.yaml":
			chartFile, err = io.ReadAll(io.LimitReader(files, maxMetadataBytes))
		case path.Base(path.Dir(name)) == "charts" && path.Ext(name) == ".tgz" && !strings.HasPrefix(path.Base(name), "."):
			_, err = walk(files, remaining, depth+1)
		}
		if err != nil {
			return nil, err
		}
	}
}

// budgetReader fails once all readers that share remaining have used it up.
type budgetReader struct {
	io.Reader
	remaining *int64
}

// Read implements io.Reader.
func (r budgetReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if *r.remaining -= int64(n); *r.remaining < 0 {
		return 0, errExpandsTooFar
	}
	return n, err
}
