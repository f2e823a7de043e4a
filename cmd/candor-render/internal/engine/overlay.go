// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/candor-dev/candor/internal/fixes/deployer"
)

// overlay has the changes that Flux or Argo CD makes to a kustomization.
type overlay struct {
	deployer.Overlay
	namespace string
	images    []deployer.Image
	patches   []types.Patch
}

// keep stands for the field of an image as the kustomization has it.
const keep = "*"

// newOverlay returns the overlay for the kustomization in a directory.
func (j *job) newOverlay(owner resource, directory string, common deployer.Overlay) (overlay, error) {
	if common.IgnoreMissingComponents {
		common.Components = slices.DeleteFunc(common.Components, func(name string) bool {
			return !remotePath.MatchString(name) && j.stat(path.Join(directory, name)).Path == ""
		})
	}
	patches, err := decode[[]types.Patch](owner, common.Patches)
	return overlay{Overlay: common, patches: patches}, err
}

func (o overlay) apply(k *types.Kustomization) {
	k.Namespace = cmp.Or(o.namespace, k.Namespace)
	k.NamePrefix = cmp.Or(o.NamePrefix, k.NamePrefix)
	k.NameSuffix = cmp.Or(o.NameSuffix, k.NameSuffix)
	k.Components = append(k.Components, o.Components...)
	k.Patches = append(k.Patches, o.patches...)
	for _, image := range o.images {
		i := slices.IndexFunc(k.Images, func(old types.Image) bool { return old.Name == image.Name })
		if i < 0 {
			i = len(k.Images)
			k.Images = append(k.Images, types.Image{Name: image.Name})
		}
		setUnlessKept(&k.Images[i].NewName, image.NewName)
		setUnlessKept(&k.Images[i].NewTag, image.NewTag)
		setUnlessKept(&k.Images[i].Digest, image.Digest)
	}
}

func setUnlessKept(field *string, value string) {
	if value != keep {
		*field = value
	}
}

// fluxImages returns images that keep the name or the version if Flux does not set it.
// This merges them field by field, as kustomize-controller 1.9 does.
func fluxImages(images []deployer.Image) []deployer.Image {
	for i, image := range images {
		images[i].NewName = cmp.Or(image.NewName, keep)
		if image.NewTag == "" && image.Digest == "" {
			images[i].NewTag = keep
			images[i].Digest = keep
		}
	}
	return images
}

// argoImage parses an argument of kustomize edit set image.
func argoImage(argument string) deployer.Image {
	var image deployer.Image
	name, replacement, isRenamed := strings.Cut(argument, "=")
	image.NewName, image.Digest, _ = strings.Cut(cmp.Or(replacement, name), "@")
	if i := strings.LastIndex(image.NewName, ":"); i > strings.LastIndex(image.NewName, "/") {
		image.NewTag = image.NewName[i+1:]
		image.NewName = image.NewName[:i]
	}
	image.Name = image.NewName
	if isRenamed {
		image.Name = name
	}
	return image
}
