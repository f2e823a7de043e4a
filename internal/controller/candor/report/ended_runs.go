// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// No cache holds Pods, and CI leaves thousands of them. The functions in this file spare each start a request for every one.

// readView returns what the reports show about id. The Finding of a Pod that has ended can change only with a new report.
func (r *Reconciler) readView(
	ctx context.Context, reportType findings.ReportType, id findings.Identity, current *candorv1alpha1.Finding,
) (reader.View, error) {
	isPod := id.Kind == reader.PodKind
	if isPod {
		if err := r.Cluster.PreloadPods(ctx, reportType, id.Namespace); err != nil {
			return reader.View{}, err
		}
	}

	isGone := current != nil && current.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone
	if isPod && isGone {
		isReported, err := r.isPodReported(ctx, reportType, id)
		if !isReported || err != nil {
			return reader.View{}, err
		}
	}
	return reader.Reader{Cluster: r.Cluster}.Read(ctx, reportType, id)
}

// isPodReported reports whether there is a report about a Pod, or about a Pod that it controls.
func (r *Reconciler) isPodReported(ctx context.Context, reportType findings.ReportType, id findings.Identity) (bool, error) {
	pod := reader.Ref{Kind: id.Kind, Name: id.Name}
	reports, err := r.Cluster.ListAbout(ctx, reportType, id.Namespace, pod)
	if len(reports) > 0 || err != nil {
		return true, err
	}

	controlled, err := r.Cluster.ReportedPods(ctx, reportType, id.Namespace, slices.Values([]reader.Ref{pod}))
	return len(controlled) > 0, err
}
