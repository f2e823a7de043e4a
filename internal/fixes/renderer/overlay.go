// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package renderer

import (
	"cmp"
	"slices"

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

func newOverlay(owner resource, common deployer.Overlay, namespace string, images []deployer.Image) (overlay, error) {
	patches, err := decode[[]types.Patch](owner, common.Patches)
	return overlay{Overlay: common, namespace: namespace, images: images, patches: patches}, err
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
			k.Images = append(k.Images, types.Image{})
		}
		k.Images[i] = types.Image{Name: image.Name, NewName: image.NewName, NewTag: image.NewTag, Digest: image.Digest}
	}
}
