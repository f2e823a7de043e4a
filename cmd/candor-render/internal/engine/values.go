// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	chartv2 "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// renderValues returns the merged values of a release whose chart is not available, as one resource. An experiment can then still show
// which of several patches and ConfigMaps is in effect.
func (j *job) renderValues(r *release, hr deployer.HelmRelease) ([]resource, error) {
	name := hr.Metadata.Name
	j.omit("the chart of HelmRelease %s, which is in another Git repository or revision", name)
	r.chart = &chartv2.Chart{Metadata: &chartv2.Metadata{}}
	if err := j.addFluxValues(r, hr); err != nil {
		return nil, err
	}
	for _, postRenderer := range hr.Spec.PostRenderers {
		if k := postRenderer.Kustomize; len(k.Images) > 0 || strings.Contains(fmt.Sprint(k.Patches), "image") {
			j.omitAbove(r.values, "spec.postRenderers of HelmRelease %s", name)
		}
	}
	return []resource{{fields: map[string]any{"kind": render.KindValues, "metadata": map[string]any{"name": name}, "values": r.values}}}, nil
}

// listValueImages returns the images that Helm values name in one of the usual ways. The value is stored under key.
func listValueImages(key string, value any) []string {
	var images []string
	switch value := value.(type) {
	case string:
		if strings.HasSuffix(strings.ToLower(key), "image") {
			images = append(images, value)
		}
	case []any:
		for _, item := range value {
			images = append(images, listValueImages(key, item)...)
		}
	case map[string]any:
		if image := composeImage(key, value); image != "" {
			images = append(images, image)
		}
		for _, inner := range slices.Sorted(maps.Keys(value)) {
			images = append(images, listValueImages(inner, value[inner])...)
		}
	}
	return images
}

// composeImage joins a tag with the repository and the digest next to it. It returns "" if the fields have no tag of an image.
func composeImage(key string, fields map[string]any) string {
	isImage := strings.HasSuffix(strings.ToLower(key), "image")
	repository := cmp.Or(text(fields, "repository"), text(fields, "repo"), text(fields, "image"))
	if isImage {
		repository = cmp.Or(repository, text(fields, "name"))
	}
	tag := fields["imageTag"]
	if tag == nil && (isImage || repository != "") {
		tag = fields["tag"]
	}
	if tag == nil {
		return ""
	}
	if repository != "" {
		repository = path.Join(text(fields, "registry"), repository)
	}
	image := fmt.Sprintf("%s:%v", repository, tag)
	if digest := cmp.Or(text(fields, "digest"), text(fields, "sha")); digest != "" {
		image += "@sha256:" + strings.TrimPrefix(digest, "sha256:")
	}
	return image
}
