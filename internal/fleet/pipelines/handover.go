// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"cmp"
	"slices"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// Successors returns the Pipelines that can receive a live pipeline when in.Pipeline is deleted. The `named` argument lists the Pipelines
// with the same EffectiveName. Helm and Flux rename or move a resource by creating the new one just before they delete the old one, so the
// result starts with the Pipeline that looks most like that new one.
func Successors(in Input, live fleetclient.Pipeline, named []fleetmanagementv1alpha1.Pipeline) []*fleetmanagementv1alpha1.Pipeline {
	if live.Name != in.Name || CheckModeAnnotations(in.Pipeline) != nil {
		return nil
	}
	isNeighbor := func(p *fleetmanagementv1alpha1.Pipeline) bool { return p.Namespace == in.Pipeline.Namespace }
	isIdentical := func(p *fleetmanagementv1alpha1.Pipeline) bool { return len(Diff(Desired(p, live.Name), live)) == 0 }
	var successors []*fleetmanagementv1alpha1.Pipeline
	for i := range named {
		switch p := &named[i]; {
		case !p.DeletionTimestamp.IsZero(), IsMirror(p), p.Status.ID != "":
		case IsDryRun(p) && !IsDryRun(in.Pipeline): // a preview
		case ShouldOrphan(in, live) && !isNeighbor(p): // another namespace needs its adoption policy to overwrite a pipeline that is kept
		default:
			successors = append(successors, p)
		}
	}
	slices.SortFunc(successors, func(a, b *fleetmanagementv1alpha1.Pipeline) int {
		return cmp.Or(
			trueFirst(isIdentical(a), isIdentical(b)),
			trueFirst(isNeighbor(a), isNeighbor(b)),
			b.CreationTimestamp.Compare(a.CreationTimestamp.Time),
			cmp.Compare(a.UID, b.UID),
		)
	})
	return successors
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	default:
		return 1
	}
}

// HandOver returns a copy of a live pipeline that belongs to the successor instead of in.Pipeline.
func HandOver(in Input, live fleetclient.Pipeline, successor *fleetmanagementv1alpha1.Pipeline) fleetclient.Pipeline {
	return withOwner(live, Owner{Cluster: in.Cluster, Namespace: successor.Namespace, Name: successor.Name}, in.existedBefore(live))
}
