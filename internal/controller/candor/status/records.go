// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// recordOutage adds the time before the manager started to status.outages, unless p was created afterwards.
func (r *SignalPolicyReconciler) recordOutage(p *candorv1alpha1.SignalPolicy) {
	if !r.Outage.EndTime.IsZero() && !p.CreationTimestamp.After(r.Outage.EndTime.Time) {
		p.Status.Outages = history.AddGap(p.Status.Outages, r.Outage)
	}
}

// recordNamespaces sets status.namespaceRecords. all holds the Findings of all policies, because a SignalPolicy is deleted with its
// namespace.
func (r ClusterSignalPolicyReconciler) recordNamespaces(
	ctx context.Context, c *candorv1alpha1.ClusterSignalPolicy, all []*candorv1alpha1.Finding,
) error {
	namespaces, err := cache.ListNamespaces(ctx, r.Client)
	if err != nil {
		return err
	}

	existing := make(map[string]history.Namespace, len(namespaces))
	for i := range namespaces {
		if n := &namespaces[i]; n.DeletionTimestamp.IsZero() { // A finalizer can keep a namespace long after its Findings.
			existing[n.Name] = history.Namespace{Created: n.CreationTimestamp.Time}
		}
	}
	for _, f := range all {
		n, exists := existing[f.Namespace]
		if !exists || f.Spec.History == nil {
			continue
		}
		if start := f.Spec.History.StartTime.Time; n.FirstFinding.IsZero() || start.Before(n.FirstFinding) {
			n.FirstFinding = start
			existing[f.Namespace] = n
		}
	}

	c.Status.NamespaceRecords = history.NextNamespaces(c.Status.NamespaceRecords, existing, history.RetentionFor(r.Retention), r.Clock.Now())
	return nil
}

// recordReasons sets status.reasonRecords, because the Findings must not show those reasons to a team.
func (r ClusterSignalPolicyReconciler) recordReasons(ctx context.Context, c *candorv1alpha1.ClusterSignalPolicy, all []*candorv1alpha1.Finding) error {
	current, err := cache.ListCachedObjects(ctx, r.Cache, &candorv1alpha1.ClusterSuppression{})
	if err != nil {
		return fmt.Errorf("listing ClusterSuppressions: %w", err)
	}
	sources, err := cache.ListCachedObjects(ctx, r.Cache, &candorv1alpha1.VEXSource{})
	if err != nil {
		return fmt.Errorf("listing VEXSources: %w", err)
	}

	applied := sets.New[string]()
	for _, f := range all {
		for _, reason := range history.ListStatementReasons(f.Spec.History) {
			applied.Insert(reason.ReasonDigest)
		}
	}

	c.Status.ReasonRecords = suppression.NextReasonRecords(c.Status.ReasonRecords, current, sources, applied)
	return nil
}

// appliedStatementsChanged matches the updates of a Finding that change the reasons that it needs.
var appliedStatementsChanged = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*candorv1alpha1.Finding), e.ObjectNew.(*candorv1alpha1.Finding)
		return !slices.Equal(history.ListStatementReasons(before.Spec.History), history.ListStatementReasons(after.Spec.History))
	},
}

// statementsChanged matches the updates of a VEXSource that can change its reasons.
var statementsChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before, after := e.ObjectOld.(*candorv1alpha1.VEXSource), e.ObjectNew.(*candorv1alpha1.VEXSource)
	hasSameReason := func(a, b candorv1alpha1.VEXStatement) bool { return a.Reason == b.Reason }
	return !slices.EqualFunc(before.Status.Statements, after.Status.Statements, hasSameReason)
}}
