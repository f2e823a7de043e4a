// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// updateCoverage sets p's status.coverage, and returns the state of the coverage provider in p's namespaces.
func (r *SignalPolicyReconciler) updateCoverage(p *candorv1alpha1.SignalPolicy, namespaces ...string) providerState {
	unavailable := func(message string) providerState {
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, message}
	}
	if r.Coverage == nil || !slices.Contains(p.Spec.Providers, coverage.Provider) {
		p.Status.Coverage = nil
		return unavailable("Coverage is not being checked because the report controller is disabled. " +
			"Set the manager's --enable-report-controller flag to true.")
	}
	summary := r.Coverage.Summarize(namespaces)
	switch {
	case summary.Failed > 0:
		return providerState{
			priorityUnreachable, metav1.ConditionUnknown, candorv1alpha1.ReasonProviderUnreachable,
			"Failed to list Pods or CronJobs for the coverage provider. Check the manager's log and permissions.",
		}
	case summary.Checked < len(namespaces):
		return providerState{priorityStarting, metav1.ConditionUnknown, candorv1alpha1.ReasonProviderStarting, "Checking coverage."}
	case summary.WithoutScanner == 0:
		p.Status.Coverage = &summary.Coverage
		return providerState{priorityAvailable, metav1.ConditionTrue, candorv1alpha1.ReasonAvailable, "Checking coverage."}
	}
	where := ""
	p.Status.Coverage = nil
	if summary.WithoutScanner < len(namespaces) {
		p.Status.Coverage, where = &summary.Coverage, fmt.Sprintf(" in %d of %d namespaces", summary.WithoutScanner, len(namespaces))
	}
	if provider.ScannerAmong(p.Spec.Providers) != "" { // that provider's message has the remedy
		return unavailable("Coverage is unknown" + where + " until the scanner's reports can be read.")
	}
	return unavailable("Coverage is unknown" + where + " because no vulnerability provider is selected and available. Select trivy or rhacs.")
}

// watchCoverage returns a source that enqueues the policies of a namespace whose coverage has changed. policiesFor receives an object in
// that namespace.
func (r *SignalPolicyReconciler) watchCoverage(delay time.Duration, policiesFor handler.MapFunc) source.Func {
	return func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		if r.Coverage == nil {
			return nil
		}
		r.Coverage.AddSummaryHandler(func(namespace string) {
			for _, request := range policiesFor(ctx, &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}}) {
				queue.AddAfter(request, delay)
			}
		})
		return nil
	}
}
