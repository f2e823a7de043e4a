// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"context"
	"slices"
)

// Controllers returns the resources that can control a workload's pods: the workload itself and all of its revisions.
func (r Reader) Controllers(ctx context.Context, namespace string, workload Ref) ([]Ref, error) {
	revisions, err := r.listRevisions(ctx, namespace, workload, true)
	controllers := []Ref{workload}
	for _, revision := range revisions {
		controllers = append(controllers, revision.Ref)
	}
	return controllers, err
}

// ChooseLabel returns one of the values that a label has on a workload's pods, or an empty string if there is none. It keeps the last
// result while a pod has it, so that a rollout changes the result at most once.
func ChooseLabel(values []string, last string) string {
	values = slices.DeleteFunc(slices.Clone(values), func(value string) bool { return value == "" })
	switch {
	case len(values) == 0:
		return ""
	case slices.Contains(values, last):
		return last
	default:
		return slices.Min(values)
	}
}
