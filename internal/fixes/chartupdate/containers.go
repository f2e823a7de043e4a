// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxImages is the maximum number of images that a candidate can change.
const maxImages = 16

// Container is a container in a rendering, or an argument or a field of a custom resource that has an image.
type Container struct {
	Kind, Namespace, Workload, Name string
	// Image has no Repository if the reference is invalid.
	Image candorv1alpha1.Artifact
	// chart is zero unless a downloaded chart yields the container.
	chart render.Chart
	// argumentHash is the render.HashValue of the reference in an argument, and is otherwise empty.
	argumentHash string
}

// String formats c for messages, such as "container app of Deployment web".
func (c Container) String() string {
	noun := "container"
	switch {
	case c.argumentHash != "":
		noun = "the argument for"
	case c.IsField():
		noun = "field"
	}
	return fault.OneLine(fmt.Sprintf("%s %s of %s %s", noun, c.Name, c.Kind, c.Workload), 160)
}

// IsField reports whether c is an argument, or its Name is a path such as spec.image. The name of a container has no dot.
func (c Container) IsField() bool { return c.argumentHash != "" || strings.HasPrefix(c.Name, "spec.") }

// Change is an image that a candidate replaces. Its images have a digest only if the chart sets one.
type Change struct {
	candorv1alpha1.ImageChange
	// Containers lists the containers of the deployed version that get the new image.
	Containers []Container
}

// parseImage spells a reference as the scanner does.
func parseImage(reference string) candorv1alpha1.Artifact {
	repository, tag, digest := imagename.Split(reference)
	parsed, err := name.NewRepository(repository)
	if _, referenceErr := name.ParseReference(reference); err != nil || referenceErr != nil || len(parsed.RegistryStr()) > 256 {
		return candorv1alpha1.Artifact{Tag: fault.OneLine(reference, 128)}
	}
	if tag == "" && digest == "" {
		tag = name.DefaultTag
	}
	return candorv1alpha1.Artifact{Registry: parsed.RegistryStr(), Repository: parsed.RepositoryStr(), Tag: tag, Digest: digest}
}

// Yields reports whether a rendered image is the one that the scanner reported.
func Yields(rendered, running candorv1alpha1.Artifact) bool {
	reported := parseImage(strings.TrimPrefix(running.Registry+"/", "/") + running.Repository)
	switch {
	case rendered.Repository == "" || rendered.Registry != reported.Registry || rendered.Repository != reported.Repository:
		return false
	case rendered.Digest != "" && running.Digest != "":
		return rendered.Digest == running.Digest
	default:
		return rendered.Tag == running.Tag
	}
}

func containersOf(r *render.Rendering, namespace string) []Container {
	var containers []Container
	for _, o := range r.Objects {
		for _, image := range slices.Concat(o.Images, o.Operands) {
			if image.Container != "" {
				containers = append(containers, Container{
					Kind: o.Kind, Namespace: cmp.Or(o.Namespace, namespace), Workload: o.Name, Name: image.Container,
					Image: parseImage(image.Reference), chart: ptr.Deref(o.Chart, render.Chart{}),
				})
			}
		}
	}
	return containers
}

func (c Container) isSame(other Container) bool {
	return c.Kind == other.Kind && c.Namespace == other.Namespace && c.Workload == other.Workload && c.Name == other.Name
}

// isRenamedJob reports whether two containers may be the same one in a Job, whose name often has the chart's version or a random suffix.
func (c Container) isRenamedJob(other Container) bool {
	return c.Kind == "Job" && other.Kind == "Job" && c.Namespace == other.Namespace && c.Name == other.Name && c.Image.Repository == other.Image.Repository
}

// findSuccessor returns the image that a container has in another version, or zero. A major version often renames its workloads, so the
// repository identifies the container then.
func findSuccessor(old Container, after []Container) candorv1alpha1.Artifact {
	hasSameRepository := func(c Container) bool { return c.Image.Repository == old.Image.Repository }
	for _, matches := range []func(Container) bool{old.isSame, hasSameRepository} {
		if i := slices.IndexFunc(after, matches); i >= 0 && after[i].Image.Repository != "" {
			return after[i].Image
		}
	}
	return candorv1alpha1.Artifact{}
}

// pair returns the images that differ between two renderings, or a phrase such as "adds container proxy of Deployment web".
func pair(before, after []Container) (changes []Change, problem string) {
	before, after = slices.Clone(before), slices.Clone(after)
	for _, matches := range []func(Container, Container) bool{Container.isSame, Container.isRenamedJob} {
		var unpaired []Container
		for _, old := range before {
			i := slices.IndexFunc(after, func(c Container) bool { return matches(old, c) })
			if i < 0 {
				unpaired = append(unpaired, old)
				continue
			}
			changes, after = addChange(changes, old, after[i].Image), slices.Delete(after, i, i+1)
		}
		before = unpaired
	}
	invalid := slices.IndexFunc(changes, func(c Change) bool { return c.From.Repository == "" || c.To.Repository == "" })
	switch {
	case len(after) > 0:
		return nil, "adds " + after[0].String()
	case len(before) > 0:
		return nil, "removes " + before[0].String()
	case invalid >= 0:
		return nil, "changes an invalid image reference in " + changes[invalid].Containers[0].String()
	case len(changes) > maxImages:
		return nil, fmt.Sprintf("changes more than %d images", maxImages)
	default:
		return changes, ""
	}
}

func addChange(changes []Change, old Container, image candorv1alpha1.Artifact) []Change {
	change := candorv1alpha1.ImageChange{From: old.Image, To: image}
	if change.From == change.To {
		return changes
	}
	i := slices.IndexFunc(changes, func(c Change) bool { return c.ImageChange == change })
	if i < 0 {
		return append(changes, Change{change, []Container{old}})
	}
	changes[i].Containers = append(changes[i].Containers, old)
	return changes
}
