// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/validation"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=clustersignalpolicies/status,verbs=update

// ClusterSignalPolicyReconciler is like SignalPolicyReconciler for ClusterSignalPolicies.
type ClusterSignalPolicyReconciler struct {
	*SignalPolicyReconciler
	// Cache provides all Findings without copying them.
	Cache ctrlcache.Cache
}

// clusterWebhookState is the state of the webhook provider in a ClusterSignalPolicy, which has no receiver.
var clusterWebhookState = providerState{
	priorityAvailable, metav1.ConditionTrue, candorv1alpha1.ReasonAvailable, "Selecting the signals that SignalPolicies receive.",
}

// Sync implements lifecycle.Syncer.
func (r ClusterSignalPolicyReconciler) Sync(ctx context.Context, c *candorv1alpha1.ClusterSignalPolicy) (lifecycle.SyncResult, error) {
	policies, err := cache.LoadPolicies(ctx, r.Client, "")
	if err == nil && policies.Labels == nil {
		policies.Labels, err = cache.ListNamespaceLabels(ctx, r.Client)
	}
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.Client)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	var namespaces []string
	isSelected := policies.NamespaceFilter(c)
	for namespace := range policies.Labels {
		if isSelected(namespace) {
			namespaces = append(namespaces, namespace)
		}
	}
	var clusterTypes findings.ReportTypes
	if c.Spec.ClusterResources {
		clusterTypes = r.Providers.ReportTypes.ChildrenOf(c.Spec.Providers)
	}

	p := new(policy.FromCluster(c))
	findings, err := cache.ListCachedObjects(ctx, r.Cache, &candorv1alpha1.Finding{})
	if err != nil {
		return lifecycle.SyncResult{}, fmt.Errorf("listing Findings: %w", err)
	}
	if err := errors.Join(r.recordNamespaces(ctx, c, findings), r.recordReasons(ctx, c, findings)); err != nil {
		return lifecycle.SyncResult{}, err
	}
	r.recordOutage(p)

	findings = slices.DeleteFunc(findings, policies.Excludes(c))
	r.updateFindingCounts(ctx, p, findings)
	reportsRecheck, err := r.updateReports(ctx, p, findings, namespaces...)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	c.Status.Reports = p.Status.Reports // they decide which scanner the fixes use
	ignored := append(validation.FieldsWithoutExploitData(p, operatingPolicy), validation.ClusterFixesWithoutEffect(c)...)
	updateFieldsWithoutEffect(p, ignored, r.Clock.Now())
	r.Installation.updateCondition(p)
	fixesRecheck, err := r.updateFixesBlocked(ctx, p, imageupdate.ClusterSettingsOf(c, r.Providers.ClusterNamespace), operatingPolicy)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	recheck, err := r.updateOmitted(p, func() (policy.Omissions, error) {
		if err := r.updateExcludedRoles(ctx, c, policies, p.Spec.Providers); err != nil {
			return nil, err
		}
		return r.countClusterOmissions(ctx, policies, namespaces, c.Spec.Providers, clusterTypes)
	})
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	p.Spec.Providers = c.Spec.Providers
	result := applyMemoryLimit(p, r.updateProviders(p, clusterWebhookState, r.updateCoverage(p, namespaces...), clusterTypes))
	c.Status.SignalPolicyStatus, c.Status.Namespaces = p.Status, int32(len(namespaces))
	c.Status.ClusterResourceNamespace = r.Providers.ClusterNamespace
	if len(namespaces) == 0 && result.Status == metav1.ConditionTrue { // Ready stays True, because Flux and Argo CD would wait for it
		result.Reason = candorv1alpha1.ReasonNoMatch
		result.Message = fmt.Sprintf("No namespace matches spec.namespaceSelector (%s). To see the labels, run: kubectl get namespaces --show-labels",
			metav1.FormatLabelSelector(c.Spec.NamespaceSelector))
	}
	if problems := validation.ClusterPolicySelectors(c); len(problems) > 0 {
		result.Status, result.Reason, result.Message = metav1.ConditionFalse, candorv1alpha1.ReasonInvalidSelector, problems[0].Error()
	}
	// Events about cluster-scoped resources are stored in the default namespace, whose users must not learn about other namespaces.
	result.Silent = true
	result.PollAfter = lifecycle.Earliest(recheck, lifecycle.Earliest(fixesRecheck, reportsRecheck))
	return result, nil
}

// countClusterOmissions returns the omissions in the cluster-scoped reports and in all given namespaces.
func (r ClusterSignalPolicyReconciler) countClusterOmissions(
	ctx context.Context, policies policy.Set, namespaces, providers []string, clusterTypes findings.ReportTypes,
) (policy.Omissions, error) {
	total, err := r.countOmissionsIn(ctx, policies, "", clusterTypes.Providers())
	if err != nil {
		return nil, err
	}
	for _, namespace := range namespaces {
		omissions, err := r.countOmissionsIn(ctx, policies, namespace, providers)
		if err != nil {
			return nil, err
		}
		total.AddNamespace(namespace, omissions)
	}
	return total, nil
}

// updateExcludedRoles sets c's status.excludedBuiltInRoles.
func (r ClusterSignalPolicyReconciler) updateExcludedRoles(
	ctx context.Context, c *candorv1alpha1.ClusterSignalPolicy, policies policy.Set, providers []string,
) error {
	inclusive, excluded := c.DeepCopy(), sets.New[findings.Identity]()
	inclusive.Spec.BuiltInRoles = true
	for _, reportType := range r.Providers.ReportTypes {
		if c.Spec.BuiltInRoles || reportType.Class != findings.ClassCheck || !slices.Contains(providers, reportType.Provider) {
			continue
		}
		reports, err := r.Providers.ListAll(ctx, reportType)
		if err != nil {
			return err
		}
		for _, report := range reports {
			for _, id := range listBuiltInRoles(reportType, report) {
				if policies.Governs(inclusive, id) {
					id.Provider = "" // several tools can report on the same role
					excluded.Insert(id)
				}
			}
		}
	}
	c.Status.ExcludedBuiltInRoles = int32(len(excluded))
	return nil
}

// listBuiltInRoles returns the built-in roles and bindings that a report refers to.
func listBuiltInRoles(reportType findings.ReportType, report *pool.Report) []findings.Identity {
	var ids []findings.Identity
	for _, s := range report.Subjects() {
		if id := (findings.Identity{Provider: reportType.Provider, Namespace: s.Namespace, Kind: s.Kind, Name: s.Name}); policy.IsBuiltInRole(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// checkOptionalProvider is like checkProvider for a cluster-scoped report type, whose CRD may be missing.
func (r *SignalPolicyReconciler) checkOptionalProvider(reportType findings.ReportType) providerState {
	if r.Providers.ClusterNamespace == "" {
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, fmt.Sprintf(
			"%ss are not being read. Set the manager's --cluster-resource-namespace flag.", reportType.Kind.Kind)}
	}
	if r.isAbsent(reportType.Provider) {
		return describeOptionalCRD(reportType)
	}
	return r.checkProvider(reportType)
}

// SetupWithManager registers the clustersignalpolicy controller.
func (r ClusterSignalPolicyReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	all := func(ctx context.Context, _ client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ClusterSignalPolicyList{})
	}
	// Each reconciliation counts all Findings, so changes are batched for longer than those of a SignalPolicy.
	soon, later := lifecycle.EnqueueAfter(cache.CountDelay, all), lifecycle.EnqueueAfter(recountDelay, all)
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	b := lifecycle.BuilderFor(mgr, options, "clustersignalpolicy", &candorv1alpha1.ClusterSignalPolicy{}).
		Watches(&candorv1alpha1.Finding{}, later, builder.WithPredicates(predicate.Or(findingCountChanged, appliedStatementsChanged))).
		Watches(&candorv1alpha1.SignalPolicy{}, later, specChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, soon, specChanged).
		Watches(&candorv1alpha1.ClusterSuppression{}, soon, specChanged).
		Watches(&candorv1alpha1.VEXSource{}, soon, builder.WithPredicates(statementsChanged)).
		Watches(&candorv1alpha1.OperatingPolicy{}, soon, specChanged).
		Watches(cache.NamespaceType(), later, builder.WithPredicates(predicate.LabelChangedPredicate{})).
		WatchesRawSource(r.watchProviders(all)).
		WatchesRawSource(r.Installation.watch(all)).
		WatchesRawSource(r.watchCoverage(cache.CountDelay, all)).
		WatchesRawSource(r.watchAwaitedReports(recountDelay, true, all)).
		WatchesRawSource(r.watchOmissions(recountDelay, func(ctx context.Context, _ string) []reconcile.Request { return all(ctx, nil) }))
	return lifecycle.CompleteWithCondition(b, mgr, r.Clock, r, candorv1alpha1.ConditionReady)
}
