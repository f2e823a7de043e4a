// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxNamed is the number of items that a phrase names. It counts the others.
const maxNamed = 3

// hint is a value in a resource that can select an image.
type hint struct {
	render.ImageHint
	resource string
}

// hintsOf omits the hints for images that are compared anyway: a reference that a container has too, and the version next to an operand.
func hintsOf(r *render.Rendering) []hint {
	compared := sets.New[string]()
	for _, o := range r.Objects {
		for _, image := range slices.Concat(o.Images, o.Operands) {
			if image.Container != "" {
				compared.Insert(render.HashValue(image.Reference))
			}
		}
	}
	var hints []hint
	for _, o := range r.Objects {
		for _, h := range o.ImageHints {
			labelsOperand := slices.ContainsFunc(o.Operands, func(operand render.Image) bool {
				return h.Name == strings.TrimSuffix(operand.Container, "image")+"version"
			})
			if !labelsOperand && !compared.Has(h.Hash) {
				hints = append(hints, hint{h, o.Kind + " " + o.Name})
			}
		}
	}
	return hints
}

// describeUncompared returns a phrase such as "quay.io/shop/reloader in Deployment operator", or an empty string if no image is at stake.
func describeUncompared(before, after *rendering) string {
	var parts []string
	if images := slices.Concat(unmatched(after.hints, before.hints), unmatched(before.hints, after.hints)); len(images) > 0 {
		parts = append(parts, abbreviate(images))
	}
	// Charts look up passwords and certificates. If a lookup enabled a running container, the caller finds it missing in the rendering.
	omitted := slices.DeleteFunc(slices.Concat(before.omitted, after.omitted), func(input string) bool { return input == render.OmittedLookups })
	if len(omitted) > 0 {
		parts = append(parts, "containers that depend on "+abbreviate(omitted))
	}
	return strings.Join(parts, "; ")
}

// unmatched names the images of the hints that are not among others. A resource that is only renamed, as Jobs often are, has a match.
func unmatched(hints, others []hint) (images []string) {
	for _, h := range hints {
		hasMatch := slices.ContainsFunc(others, func(other hint) bool {
			mayBeRenamed := other.ImageHint == h.ImageHint && !slices.Contains(hints, other)
			return other == h || mayBeRenamed
		})
		switch {
		case hasMatch:
		case strings.HasPrefix(h.Name, "spec."):
			images = append(images, "the image for "+h.Name+" of "+h.resource)
		default:
			images = append(images, h.Name+" in "+h.resource)
		}
	}
	return images
}

// abbreviate names the first distinct items, and counts the others.
func abbreviate(items []string) string {
	items = slices.Compact(slices.Sorted(slices.Values(items)))
	var named []string
	for _, item := range items[:min(len(items), maxNamed)] {
		named = append(named, fault.OneLine(item, 76))
	}
	text := strings.Join(named, ", ")
	if len(items) > maxNamed {
		text += fmt.Sprintf(" and %d more", len(items)-maxNamed)
	}
	return text
}
