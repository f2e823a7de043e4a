// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import (
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Running holds the workloads that have Pods, or a schedule that starts them. A nil Running means that the Pods are unknown.
type Running sets.Set[runningKey]

// runningKey has either a workload, or the digest of an image that runs outside the workloads whose reports describe it.
type runningKey struct{ namespace, kind, name, digest string }

// Add includes the workload of a container that a Checker has returned.
func (r Running) Add(c Container) {
	r[runningKey{namespace: c.Namespace, kind: c.Kind, name: c.Name}] = sets.Empty{}
	for _, digest := range c.SharedDigests {
		r[runningKey{digest: digest}] = sets.Empty{}
	}
}

// IsIdle reports whether f is about a container of a workload that is known to have no Pods. The platform's namespaces may be unchecked.
// A workload whose report covers injected containers is not idle, because its Finding stands for them.
func (r Running) IsIdle(f *candorv1alpha1.Finding) bool {
	source := f.Spec.Source
	if r == nil || source.Container == "" || IsPlatformNamespace(f.Namespace) {
		return false
	}

	running := sets.Set[runningKey](r)
	if e := f.Spec.Evidence; e != nil && running.Has(runningKey{digest: e.Artifact.Digest}) {
		return false
	}
	return !running.Has(runningKey{namespace: f.Namespace, kind: source.Kind, name: source.Name})
}
