// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"bytes"
	"crypto/x509"
	"errors"
	"io/fs"
	"os"
	"sync"

	"github.com/go-logr/logr"
)

// CAFile is a file with CA certificates that can change while clients use it. It is safe for concurrent use.
//
// Clients read the file before each request. This costs little compared with the request, and it works however the file is replaced.
type CAFile struct {
	path string
	log  logr.Logger
	// isOptional is true if a missing file counts as an empty one.
	isOptional bool

	mutex sync.Mutex
	// content is the content that bundle was parsed from.
	content []byte
	bundle  *Bundle
	// lastError prevents an error from being logged for every request.
	lastError string
}

// OpenCAFile reads the file at path. It returns an error if the file is unreadable or if ParseBundle rejects the content. An empty file is
// only logged, because some platforms fill the file after the Pod has started.
func OpenCAFile(path string, log logr.Logger) (*CAFile, error) {
	f := &CAFile{path: path, log: log.WithValues("file", path)}
	if err := f.read(); err != nil {
		return nil, err
	}
	return f, nil
}

// OpenOptionalCAFile returns a CAFile that adds no certificates while the file at path does not exist. It only logs other errors.
func OpenOptionalCAFile(path string, log logr.Logger) *CAFile {
	f := &CAFile{path: path, log: log.WithValues("file", path), isOptional: true, bundle: &Bundle{}}
	f.load()
	return f
}

// load returns the file's current certificates, or the previous ones if the file has become unusable. It returns the same pointer until
// the certificates change.
func (f *CAFile) load() *Bundle {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if err := f.read(); err == nil {
		f.lastError = ""
	} else if err.Error() != f.lastError {
		f.lastError = err.Error()
		f.log.Error(err, "Failed to reload a CA bundle, keeping the previous certificates")
	}
	return f.bundle
}

func (f *CAFile) read() error {
	content, err := os.ReadFile(f.path)
	if err != nil && (!f.isOptional || !errors.Is(err, fs.ErrNotExist)) {
		return err
	}
	content = bytes.TrimSpace(content)
	if f.bundle != nil && bytes.Equal(content, f.content) {
		return nil
	}
	bundle, err := ParseBundle(content)
	if err != nil {
		return err
	}
	f.content, f.bundle = content, &bundle
	for _, reason := range bundle.Skipped {
		f.log.Info("Ignoring an unusable certificate in a CA bundle", "error", reason)
	}
	if len(content) == 0 {
		f.log.Info("A CA bundle is empty, so it adds no trusted certificates until it is filled")
	} else {
		f.log.Info("Loaded a CA bundle", "certificates", len(bundle.certificates))
	}
	return nil
}

// CurrentRoots is like Roots for the current content of the files. It serves protocols other than HTTP.
func CurrentRoots(files []*CAFile) (*x509.CertPool, error) {
	bundles := make([]Bundle, len(files))
	for i, file := range files {
		bundles[i] = *file.load()
	}
	return Roots(bundles...)
}
