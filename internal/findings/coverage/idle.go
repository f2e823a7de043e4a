// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import (
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Running holds the workloads that have Pods, or a schedule that starts them. A nil Running means that the Pods are unknown.
type Running sets.Set[findings.Identity]

// Add includes the workload of a container that a Checker has returned.
func (r Running) Add(c Container) {
	r[findings.Identity{Namespace: c.Namespace, Kind: c.Kind, Name: c.Name}] = sets.Empty{}
}

// IsIdle reports whether f is about a container of a workload that is known to have no Pods. The platform's namespaces may be unchecked.
func (r Running) IsIdle(f *candorv1alpha1.Finding) bool {
	source := f.Spec.Source
	if r == nil || source.Container == "" || IsPlatformNamespace(f.Namespace) {
		return false
	}
	_, isRunning := r[findings.Identity{Namespace: f.Namespace, Kind: source.Kind, Name: source.Name}]
	return !isRunning
}
