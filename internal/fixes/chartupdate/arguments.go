// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// argumentsOf returns the images that workloads get as a whole argument or variable, as an operator does for the sidecars that it starts.
// Their Name is the repository, because the position of an argument changes between versions.
func argumentsOf(r *render.Rendering, namespace string) []Container {
	var arguments []Container
	for _, o := range r.Objects {
		for _, reference := range o.Arguments {
			image := parseImage(reference)
			arguments = append(arguments, Container{
				Kind: o.Kind, Namespace: cmp.Or(o.Namespace, namespace), Workload: o.Name, Name: image.Repository, Image: image,
				chart: ptr.Deref(o.Chart, render.Chart{}), argumentHash: render.HashValue(reference),
			})
		}
	}
	return arguments
}

// findPassed selects the arguments whose images run. Charts also pass the images of unused features, which a mirror may not even have.
func (s *search) findPassed(ctx context.Context) error {
	running := []candorv1alpha1.Artifact{s.Image}
	if len(s.base.arguments) > 0 && s.ListRunning != nil {
		others, err := s.ListRunning(ctx)
		if err != nil {
			return err
		}
		running = append(running, others...)
	}

	for _, argument := range s.base.arguments {
		isCompared := slices.ContainsFunc(s.base.containers, func(c Container) bool { return c.Image == argument.Image })
		runs := slices.ContainsFunc(running, func(image candorv1alpha1.Artifact) bool { return Yields(argument.Image, image) })
		if runs && !isCompared {
			s.passed = append(s.passed, argument)
		}
	}
	return nil
}

// withArguments returns a copy of r in which the counterparts of the passed images count as containers.
func (r *rendering) withArguments(passed []Container) *rendering {
	extended := *r
	extended.containers = slices.Clone(r.containers)
	extended.hints = slices.Clone(r.hints)

	for _, argument := range r.arguments {
		if slices.ContainsFunc(passed, argument.isSame) {
			extended.containers = append(extended.containers, argument)
			extended.hints = slices.DeleteFunc(extended.hints, func(h hint) bool { return h.Hash == argument.argumentHash })
		}
	}
	return &extended
}
