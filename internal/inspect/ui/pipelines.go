// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// pipelineRow omits the contents of a Pipeline, which can include credentials.
type pipelineRow struct {
	Cluster, Namespace, Name string
	Matchers                 []string
	State                    string
	IsHealthy, IsFailing     bool
	// Messages holds the messages of the conditions that need attention.
	Messages []string
	// Collectors is nil if Candor has not counted them.
	Collectors                *fleetmanagementv1alpha1.PipelineCollectors
	Applied, Applying, Failed int32
	AppliedWidth, FailedWidth string
}

func buildPipelines(_ context.Context, v *view) (any, error) {
	var failing, others []pipelineRow
	for _, x := range v.indexes {
		for i := range x.Pipelines {
			p := &x.Pipelines[i]
			isSelected := v.includesNamespace(p.Namespace) && x.owners.Of(p.Namespace, "Pipeline/"+p.Name).MayBe(v.Owner)
			if !isSelected || !v.matches(append([]string{p.Namespace, p.Name, p.Spec.Name}, p.Spec.Matchers...)...) {
				continue
			}
			if row := newPipelineRow(v.clusterOf(x), p); row.IsFailing {
				failing = append(failing, row)
			} else {
				others = append(others, row)
			}
		}
	}
	return paginate(v, slices.Concat(failing, others), pageSize, func(row pipelineRow) pipelineRow { return row }), nil
}

func newPipelineRow(cluster string, p *fleetmanagementv1alpha1.Pipeline) pipelineRow {
	row := pipelineRow{Cluster: cluster, Namespace: p.Namespace, Name: p.Name, Matchers: p.Spec.Matchers, Collectors: p.Status.Collectors}
	if c := p.Status.Collectors; c != nil {
		row.Applied, row.Applying, row.Failed = ptr.Deref(c.Applied, 0), ptr.Deref(c.Applying, 0), ptr.Deref(c.Failed, 0)
		row.AppliedWidth, row.FailedWidth = formatPercent(row.Applied, c.Matched), formatPercent(row.Failed, c.Matched)
	}
	ready := cmp.Or(meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionReady), &metav1.Condition{})
	if ready.Status != metav1.ConditionTrue && ready.Message != "" {
		row.Messages = append(row.Messages, ready.Message)
	}
	drifted := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionDrifted)
	if drifted != nil && drifted.Status == metav1.ConditionTrue {
		row.Messages = slices.Compact(append(row.Messages, drifted.Message))
	}
	switch {
	case row.Failed > 0:
		row.State, row.IsFailing = "Failing", true
	case p.Spec.Paused:
		row.State = "Paused"
	case ready.Status == metav1.ConditionFalse:
		row.State, row.IsFailing = "Not ready", true
	case ready.Status != metav1.ConditionTrue:
		row.State = "Pending"
	case !ptr.Deref(p.Spec.Enabled, true):
		row.State = "Disabled"
	case row.Applying > 0:
		row.State = "Rolling out"
	default:
		row.State, row.IsHealthy = "Ready", true
	}
	return row
}
