// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/discovery"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=collectordiscoveries,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=collectordiscoveries/status,verbs=update
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=collectors,verbs=get;list;watch;create;patch;delete

var discoveredCollector = discoveredKind{
	discovery: "CollectorDiscovery", resource: "Collector", remote: "collector",
	newList:                func() client.ObjectList { return &fleetmanagementv1alpha1.CollectorDiscoveryList{} },
	newResource:            func() client.Object { return &fleetmanagementv1alpha1.Collector{} },
	nameLabel:              fleetmanagementv1alpha1.LabelCollectorDiscoveryName,
	namespaceLabel:         fleetmanagementv1alpha1.LabelCollectorDiscoveryNamespace,
	discoveredByAnnotation: fleetmanagementv1alpha1.AnnotationCollectorDiscoveredBy,
	idAnnotation:           fleetmanagementv1alpha1.AnnotationCollectorID,
	staleAnnotation:        fleetmanagementv1alpha1.AnnotationCollectorStale,
	createdEvent:           fleetmanagementv1alpha1.EventDiscovered,
	deletedEvent:           fleetmanagementv1alpha1.EventPruned,
	conflictEvent:          fleetmanagementv1alpha1.EventConflict,
	truncatedReason:        fleetmanagementv1alpha1.ReasonConflictsTruncated,
}

// CollectorDiscoverySyncer creates Collector resources for the collectors in Fleet Management. It never writes to Fleet Management.
type CollectorDiscoverySyncer struct {
	discoverer
	collectors *CollectorSyncer
}

// NewCollectorDiscoverySyncer returns a CollectorDiscoverySyncer that shares the list of collectors with the collector controller.
func NewCollectorDiscoverySyncer(config DiscoveryConfig, collectors *CollectorSyncer) *CollectorDiscoverySyncer {
	s := &CollectorDiscoverySyncer{newDiscoverer(config, discoveredCollector), collectors}
	collectors.listChanged = func() { s.queue.addAll(s.Client, s.kind.newList()) }
	return s
}

// SetupCollectorDiscoveries adds the collectordiscovery controller to the manager.
func SetupCollectorDiscoveries(mgr manager.Manager, options controller.Options, s *CollectorDiscoverySyncer) error {
	b := s.watch(builderFor(mgr, options, "collectordiscovery", &fleetmanagementv1alpha1.CollectorDiscovery{})).
		Watches(&fleetmanagementv1alpha1.Collector{}, handler.Funcs{DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requestQueue) {
			// The collector lacks those attributes, and the pipelines that select them, until it has a Collector again.
			if hasAttributesOfOthers(e.Object.(*fleetmanagementv1alpha1.Collector)) {
				s.queue.addAll(s.Client, s.kind.newList())
			}
		}})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "CollectorDiscovery", "", s.Metrics,
		func(d *fleetmanagementv1alpha1.CollectorDiscovery) *metav1.Time { return d.Status.LastSuccessTime }), "collectordiscovery")
}

// hasAttributesOfOthers reports whether a RemoteAttributePolicy or an ExternalAttributeSync has set attributes through c.
func hasAttributesOfOthers(c *fleetmanagementv1alpha1.Collector) bool {
	return slices.ContainsFunc(c.Status.AttributeOwners, func(o fleetmanagementv1alpha1.AttributeOwner) bool {
		return o.OwnerKind != fleetmanagementv1alpha1.OwnerCollector
	})
}

// Sync implements lifecycle.Syncer.
func (s *CollectorDiscoverySyncer) Sync(ctx context.Context, d *fleetmanagementv1alpha1.CollectorDiscovery) (lifecycle.SyncResult, error) {
	run, err := s.start(ctx, d, d.Spec.PollInterval, d.Spec.TargetNamespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	if err := s.collectors.API.Available(); err != nil {
		return lifecycle.SyncResult{}, err
	}
	plan, err := s.plan(ctx, d, run)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}

	failure := run.apply(ctx, plan, s.exists, func(id string) client.Object {
		return &fleetmanagementv1alpha1.Collector{Spec: fleetmanagementv1alpha1.CollectorSpec{ID: id}}
	})
	if errors.Is(failure, lifecycle.ErrPending) {
		return lifecycle.SyncResult{}, failure
	}
	if len(plan.Changes) > 0 { // plan again so that the status reflects the changes
		if plan, err = s.plan(ctx, d, run); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}

	before, status := d.Status.DeepCopy(), &d.Status
	status.CollectorsObserved, status.CollectorsManaged, status.OutOfScope = plan.Observed, plan.Managed, plan.OutOfScope
	status.StaleCollectors, status.StaleTotal = truncateForStatus(plan.Stale), int32(len(plan.Stale))
	status.Conflicts, status.ConflictsTotal = nil, int32(len(plan.Conflicts))
	for _, c := range truncateForStatus(plan.Conflicts) {
		status.Conflicts = append(status.Conflicts, fleetmanagementv1alpha1.CollectorConflict{
			CollectorID: c.ID, CRName: c.Name, CRNamespace: c.OtherNamespace, Reason: c.Reason,
		})
	}
	changed := !equality.Semantic.DeepEqual(before, status)
	return run.finish(plan, failure, changed, &status.LastSyncTime, &status.LastSuccessTime, func(id string) bool {
		return slices.ContainsFunc(before.Conflicts, func(c fleetmanagementv1alpha1.CollectorConflict) bool { return c.CollectorID == id })
	})
}

// plan compares the collectors in Fleet Management with the Collector resources in the target namespace.
func (s *CollectorDiscoverySyncer) plan(ctx context.Context, d *fleetmanagementv1alpha1.CollectorDiscovery, run *discoveryRun) (discovery.Plan, error) {
	matchers, ids := d.Spec.Selector.Matchers, d.Spec.Selector.CollectorIDs
	selector, err := matcher.Compile(matchers, ids)
	if err != nil {
		return discovery.Plan{}, &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonInvalidConfig, Err: fmt.Errorf("spec.selector is invalid: %w", err)}
	}
	if err := s.collectors.Cache.Refresh(ctx, run.interval); err != nil {
		return discovery.Plan{}, wrapRequestError(err, fleetmanagementv1alpha1.ReasonListCollectorsFailed, "listing the collectors in Fleet Management")
	}
	remotes := make([]discovery.Remote, 0, s.collectors.Cache.Len())
	s.collectors.Cache.All(func(c fleetclient.Collector) bool {
		attribute := planner.FactsFromFleet(c, nil).Attribute
		selected := (d.Spec.IncludeInactive || c.MarkedInactiveAt.IsZero()) && (len(matchers)+len(ids) == 0 || selector.Matches(c.ID, attribute)) &&
			run.isAllowed(func(rules tenant.Rules) bool { return rules.CheckCollector(c.ID, attribute) == "" })
		remotes = append(remotes, discovery.Remote{ID: c.ID, Name: c.ID, Selected: selected})
		return true
	})
	s.Metrics.discoveredCollectors.Set(float64(len(remotes)))
	var list fleetmanagementv1alpha1.CollectorList
	if err := run.listResources(ctx, &list); err != nil {
		return discovery.Plan{}, err
	}
	resources := make([]discovery.Resource, 0, len(list.Items))
	for i := range list.Items {
		c := &list.Items[i]
		r := run.addResource(c)
		r.ID, r.Edited = cmp.Or(r.ID, c.Spec.ID), isEdited(c.Spec)
		r.Inactive = c.Status.MarkedInactiveAt != nil
		resources = append(resources, r)
	}
	if run.elsewhere, err = s.findElsewhere(ctx, run.namespace, remotes, resources); err != nil {
		return discovery.Plan{}, err
	}
	return run.decide(remotes, resources, d.Spec.Policy.OnCollectorRemoved, d.Spec.MaxShrinkPercent), nil
}

// findElsewhere returns the Collectors that other namespaces have for the selected remotes without a resource.
func (s *CollectorDiscoverySyncer) findElsewhere(ctx context.Context, namespace string, remotes []discovery.Remote, resources []discovery.Resource,
) (map[string]*discovery.Resource, error) {
	missing := map[string]bool{}
	for _, remote := range remotes {
		if remote.Selected {
			missing[remote.ID] = true
		}
	}
	for _, r := range resources {
		delete(missing, r.ID)
	}
	if len(missing) == 0 {
		return nil, nil
	}

	var list fleetmanagementv1alpha1.CollectorList
	if err := s.Client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing the Collectors in all namespaces: %w", err)
	}

	elsewhere := map[string]*discovery.Resource{}
	for i := range list.Items {
		c := &list.Items[i]
		// A tenant must not be able to block the import of a collector that it may not manage.
		if !missing[c.Spec.ID] || c.Namespace == namespace || syncedReason(c) == fleetmanagementv1alpha1.ReasonTenantForbidden {
			continue
		}

		// The list has no order, which must not cause a write.
		if other := elsewhere[c.Spec.ID]; other == nil || c.Namespace+"/"+c.Name < other.OtherNamespace+"/"+other.Name {
			elsewhere[c.Spec.ID] = &discovery.Resource{Name: c.Name, OtherNamespace: c.Namespace, Discovery: s.kind.createdBy(c)}
		}
	}
	return elsewhere, nil
}

// exists reports whether Fleet Management has a collector with the given ID. If the collector is found, it is cached and the Collector
// resources with that ID are enqueued.
func (s *CollectorDiscoverySyncer) exists(ctx context.Context, id string) (bool, error) {
	live, err := s.collectors.API.GetCollector(ctx, id)
	if err != nil {
		return false, fault.IgnoreNotFound(err)
	}
	s.collectors.Cache.Set(live)
	s.collectors.enqueueID(id)
	return true, nil
}

// isEdited reports whether a user has edited the given spec. It ignores the ID and any defaults set by the API server.
func isEdited(spec fleetmanagementv1alpha1.CollectorSpec) bool {
	created := fleetmanagementv1alpha1.CollectorSpec{ID: spec.ID}
	if spec.ConflictPolicy == fleetmanagementv1alpha1.ConflictOverwrite {
		created.ConflictPolicy = spec.ConflictPolicy
	}
	if spec.ReleasePolicy == fleetmanagementv1alpha1.ReleaseRestore {
		created.ReleasePolicy = spec.ReleasePolicy
	}
	return !equality.Semantic.DeepEqual(created, spec)
}
