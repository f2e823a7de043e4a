// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// Errors of ReadLayer that are not of type *fault.Fault.
var (
	ErrNoLayer        = errors.New("the artifact has no layer of the expected type")
	ErrLayerTooLarge  = errors.New("the layer is too large")
	ErrDigestMismatch = errors.New("the contents do not match their digest")
)

// ReadLayer returns the first layer that has one of the media types, in the manifest that has the given digest.
func (r *Repository) ReadLayer(ctx context.Context, digest string, mediaTypes []string, maxBytes int64) ([]byte, error) {
	if !validDigest.MatchString(digest) {
		return nil, invalidReference("digest", digest)
	}
	descriptor, err := r.puller.Get(ctx, r.name.Digest(digest))
	if err != nil {
		return nil, r.classifyDownload(err)
	}
	manifest, err := v1.ParseManifest(bytes.NewReader(descriptor.Manifest))
	if err != nil {
		return nil, ErrNoLayer
	}
	i := slices.IndexFunc(manifest.Layers, func(layer v1.Descriptor) bool { return slices.Contains(mediaTypes, string(layer.MediaType)) })
	if i < 0 {
		return nil, ErrNoLayer
	}
	if manifest.Layers[i].Size > maxBytes {
		return nil, ErrLayerTooLarge
	}
	layer, err := r.puller.Layer(ctx, r.name.Digest(manifest.Layers[i].Digest.String()))
	if err != nil {
		return nil, r.classifyDownload(err)
	}
	blob, err := layer.Compressed()
	if err != nil {
		return nil, r.classifyDownload(err)
	}
	defer blob.Close()
	data, err := io.ReadAll(io.LimitReader(blob, maxBytes+1))
	if int64(len(data)) > maxBytes {
		return nil, ErrLayerTooLarge
	}
	return data, r.classifyDownload(err)
}

// classifyDownload recognizes a wrong digest by the message, because the library has no type for that error.
func (r *Repository) classifyDownload(err error) error {
	if err != nil && (strings.Contains(err.Error(), "error verifying") || strings.Contains(err.Error(), "does not match requested digest")) {
		return ErrDigestMismatch
	}
	return r.classify(err)
}
