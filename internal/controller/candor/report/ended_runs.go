// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// No cache holds Pods, and CI leaves thousands of them. The functions in this file spare each start a request for every one.

// readView returns what the reports show about id. The Finding of a Pod that has ended can change only with a new report.
func (r *Reconciler) readView(
	ctx context.Context, reportType findings.ReportType, id findings.Identity, current *candorv1alpha1.Finding,
) (reader.View, error) {
	r.finishedPodsLoaded.Do(func() {
		if err := r.loadFinishedPods(ctx); err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list the finished pods, reading them one by one")
		}
	})

	isGone := current != nil && current.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone
	if isGone && id.Kind == reader.PodKind {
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

// loadFinishedPods lists the Pods of the namespaces that keep their finished runs, and so the reports about them.
func (r *Reconciler) loadFinishedPods(ctx context.Context) error {
	all, err := r.Cluster.AllFindings(ctx)
	if err != nil {
		return err
	}

	namespaces := sets.New[string]()
	for _, f := range all {
		reportType, _ := r.Cluster.ReportTypes.ByProvider(f.Spec.Source.Provider)
		mayReportPods := f.Spec.Source.Kind != "Job" || reportType.IsCombined
		if mayReportPods && f.Spec.Tracking.End.Reason == candorv1alpha1.EndFinished {
			namespaces.Insert(f.Namespace)
		}
	}

	for namespace := range namespaces {
		if err := r.Cluster.LoadFinishedPods(ctx, namespace); err != nil {
			return err
		}
	}
	return nil
}
