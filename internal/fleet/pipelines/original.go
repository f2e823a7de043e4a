// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"cmp"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// Original identifies the pipeline that a mirror shows. Exactly one field is set.
type Original struct {
	ID, Name string
}

// OriginalOf returns the pipeline that p shows if it is a mirror. The ID in p's annotation takes precedence over the ID in p's status, and
// both take precedence over the name.
func OriginalOf(p *fleetmanagementv1alpha1.Pipeline) Original {
	if id := cmp.Or(p.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID], p.Status.ID); id != "" {
		return Original{ID: id}
	}
	return Original{Name: cmp.Or(p.Spec.Name, p.Name)}
}
