// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registryserver

import (
	"errors"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// PushChart pushes the archive of a chart with Helm's media types, and returns the digest of its manifest.
func (s *Server) PushChart(repository, version string, archive []byte) (string, error) {
	tag := strings.ReplaceAll(version, "+", "_")
	reference, err := name.NewTag(s.direct.Listener.Addr().String() + "/" + repository + ":" + tag)
	if err != nil {
		return "", err
	}
	base := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), "application/vnd.cncf.helm.config.v1+json")
	chart, err := mutate.AppendLayers(base, static.NewLayer(archive, "application/vnd.cncf.helm.chart.content.v1.tar+gzip"))
	if err != nil {
		return "", err
	}
	s.AddTags(repository, tag)
	digest, err := chart.Digest()
	return digest.String(), errors.Join(err, remote.Write(reference, chart))
}
