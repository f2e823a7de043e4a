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
		images := listRunImages(o)
		added := slices.DeleteFunc(slices.Clone(images), func(image render.Image) bool { return slices.Contains(previous[o.Key()], image) })
		if len(added) == 0 {
			continue
		}

		// The first container is the application by convention. Its probe also holds back a Pod whose sidecar crashes, but not the reverse.
		lacksProbe := func(image render.Image) bool { return !slices.Contains(o.Probed, image.Container) }
		hasProbe := !lacksProbe(images[0]) || !slices.ContainsFunc(added, lacksProbe)
		changed = append(changed, Workload{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, HasProbe: hasProbe, HasClaim: o.HasClaim})
	}
	return changed
}

func listRunImages(o render.Object) []render.Image {
	return slices.DeleteFunc(slices.Concat(o.Images, o.Operands), func(image render.Image) bool { return image.Container == "" })
}

// Workload is a resource that an edit gives another image. It can be a custom resource from which an operator creates Pods.
type Workload struct {
	// Namespace is empty if the manifests leave it to the deployer.
	Kind, Namespace, Name string
	HasProbe, HasClaim    bool
}
