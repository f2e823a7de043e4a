// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"slices"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// listChangedWorkloads returns the resources that run another image after an edit, as they are then.
func listChangedWorkloads(before, after root) []Workload {
	previous := map[render.Key][]render.Image{}
	for _, o := range before.Objects {
		previous[o.Key()] = listRunImages(o)
	}

	var changed []Workload
	for _, o := range after.Objects {
		if images := listRunImages(o); len(images) > 0 && !slices.Equal(images, previous[o.Key()]) {
			changed = append(changed, Workload{Kind: o.Kind, Namespace: o.Namespace, HasProbe: o.HasProbe, HasClaim: o.HasClaim})
		}
	}
	return changed
}

func listRunImages(o render.Object) []render.Image {
	return slices.DeleteFunc(slices.Concat(o.Images, o.Operands), func(image render.Image) bool { return image.Container == "" })
}

// Workload is a resource that an edit gives another image. It can be a custom resource from which an operator creates Pods.
type Workload struct {
	// Namespace is empty if the manifests leave it to the deployer.
	Kind, Namespace    string
	HasProbe, HasClaim bool
}
