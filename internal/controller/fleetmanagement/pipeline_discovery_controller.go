// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/discovery"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=pipelinediscoveries,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=pipelinediscoveries/status,verbs=update
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=pipelines,verbs=get;list;watch;create;patch;delete

// maxAdoptionListAge is the maximum age of the pipeline list used to create Pipelines in Adopt mode. Pipelines created from an older list
// could lack recent changes in Fleet Management, and would report them as drift.
const maxAdoptionListAge = 30 * time.Second

var discoveredPipeline = discoveredKind{
	discovery: "PipelineDiscovery", resource: "Pipeline", remote: "pipeline",
	newList:                func() client.ObjectList { return &fleetmanagementv1alpha1.PipelineDiscoveryList{} },
	newResource:            func() client.Object { return &fleetmanagementv1alpha1.Pipeline{} },
	nameLabel:              fleetmanagementv1alpha1.LabelPipelineDiscoveryName,
	namespaceLabel:         fleetmanagementv1alpha1.LabelPipelineDiscoveryNamespace,
	discoveredByAnnotation: fleetmanagementv1alpha1.AnnotationPipelineDiscoveredBy,
	idAnnotation:           fleetmanagementv1alpha1.AnnotationPipelineID,
	staleAnnotation:        fleetmanagementv1alpha1.AnnotationPipelineStale,
	createdEvent:           fleetmanagementv1alpha1.EventPipelineDiscovered,
	deletedEvent:           fleetmanagementv1alpha1.EventPipelinePruned,
	conflictEvent:          fleetmanagementv1alpha1.EventPipelineConflict,
	truncatedReason:        fleetmanagementv1alpha1.ReasonConflictListTruncated,
}

// PipelineDiscoverySyncer creates Pipeline resources for the pipelines in Fleet Management. It never writes to Fleet Management.
type PipelineDiscoverySyncer struct {
	discoverer
	pipelines *PipelineSyncer
}

// NewPipelineDiscoverySyncer returns a PipelineDiscoverySyncer that shares the list of pipelines with the pipeline controller.
func NewPipelineDiscoverySyncer(config DiscoveryConfig, pipelines *PipelineSyncer) *PipelineDiscoverySyncer {
	return &PipelineDiscoverySyncer{newDiscoverer(config, discoveredPipeline), pipelines}
}

// SetupPipelineDiscoveries adds the pipelinediscovery controller to the manager.
func SetupPipelineDiscoveries(mgr manager.Manager, options controller.Options, s *PipelineDiscoverySyncer) error {
	b := s.watch(builderFor(mgr, options, "pipelinediscovery", &fleetmanagementv1alpha1.PipelineDiscovery{}))
	return complete(b, reconcilerFor(mgr, s.Clock, s, "PipelineDiscovery", "", s.Metrics,
		func(d *fleetmanagementv1alpha1.PipelineDiscovery) *metav1.Time { return d.Status.LastSuccessTime }), "pipelinediscovery")
}

// Sync implements lifecycle.Syncer.
func (s *PipelineDiscoverySyncer) Sync(ctx context.Context, d *fleetmanagementv1alpha1.PipelineDiscovery) (lifecycle.SyncResult, error) {
	run, err := s.start(ctx, d, d.Spec.PollInterval, d.Spec.TargetNamespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	if err := s.pipelines.API.Available(); err != nil {
		return lifecycle.SyncResult{}, err
	}
	ctx, _ = s.pipelines.API.Bind(ctx)
	plan, err := s.plan(ctx, d, run, run.interval)
	if err == nil && d.Spec.ImportMode == fleetmanagementv1alpha1.ImportAdopt && plan.Creates() {
		plan, err = s.plan(ctx, d, run, maxAdoptionListAge)
	}
	if err != nil {
		return lifecycle.SyncResult{}, err
	}

	failure := run.apply(ctx, plan, s.exists, func(id string) client.Object {
		live, _ := s.pipelines.Inventory.Get(id) // if the pipeline was just deleted, the API server rejects the empty contents
		return newDiscoveredPipeline(live, d.Spec.ImportMode)
	})
	if errors.Is(failure, lifecycle.ErrPending) {
		return lifecycle.SyncResult{}, failure
	}
	if len(plan.Changes) > 0 { // plan again so that the status reflects the changes
		if plan, err = s.plan(ctx, d, run, run.interval); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}

	before, status := d.Status.DeepCopy(), &d.Status
	status.PipelinesObserved, status.PipelinesManaged, status.OutOfScope = plan.Observed, plan.Managed, plan.OutOfScope
	status.StalePipelines, status.StaleTotal = truncateForStatus(plan.Stale), int32(len(plan.Stale))
	status.Conflicts, status.ConflictsTotal = nil, int32(len(plan.Conflicts))
	for _, c := range truncateForStatus(plan.Conflicts) {
		status.Conflicts = append(status.Conflicts, fleetmanagementv1alpha1.PipelineConflict{PipelineID: c.ID, CRName: c.Name, Reason: c.Reason})
	}
	changed := !equality.Semantic.DeepEqual(before, status)
	return run.finish(plan, failure, changed, &status.LastSyncTime, &status.LastSuccessTime, func(id string) bool {
		return slices.ContainsFunc(before.Conflicts, func(c fleetmanagementv1alpha1.PipelineConflict) bool { return c.PipelineID == id })
	})
}

// plan compares the pipelines in Fleet Management with the Pipeline resources in the target namespace. If the inventory is older than
// maxAge, plan refreshes it first.
func (s *PipelineDiscoverySyncer) plan(ctx context.Context, d *fleetmanagementv1alpha1.PipelineDiscovery, run *discoveryRun, maxAge time.Duration) (discovery.Plan, error) {
	if err := s.pipelines.ensureListed(ctx, maxAge); err != nil {
		return discovery.Plan{}, wrapRequestError(err, fleetmanagementv1alpha1.ReasonListPipelinesFailed, "listing the pipelines in Fleet Management")
	}
	var remotes []discovery.Remote
	selector := d.Spec.Selector
	s.pipelines.Inventory.All(func(p fleetclient.Pipeline) bool {
		selected := (selector.ConfigType == nil || *selector.ConfigType == p.ConfigType) && (selector.Enabled == nil || *selector.Enabled == p.Enabled) &&
			run.isAllowed(func(rules tenant.Rules) bool { return rules.CheckMatchers(p.Matchers) == nil })
		remotes = append(remotes, discovery.Remote{ID: p.ID, Name: strings.TrimSpace(p.Name), Selected: selected})
		return true
	})
	var list fleetmanagementv1alpha1.PipelineList
	if err := run.listResources(ctx, &list); err != nil {
		return discovery.Plan{}, err
	}
	resources := make([]discovery.Resource, 0, len(list.Items))
	for i := range list.Items {
		p := &list.Items[i]
		r := run.addResource(p)
		r.ID, r.RemoteName = cmp.Or(r.ID, p.Status.ID), s.pipelines.remoteName(p)
		resources = append(resources, r)
	}
	return run.decide(remotes, resources, d.Spec.Policy.OnPipelineRemoved, d.Spec.MaxShrinkPercent), nil
}

func (s *PipelineDiscoverySyncer) exists(ctx context.Context, id string) (bool, error) {
	err := s.pipelines.readPipeline(ctx, id)
	_, exists := s.pipelines.Inventory.Get(id)
	return exists, err
}

// newDiscoveredPipeline builds a Pipeline from a live pipeline. The Pipeline is a mirror if mode is not Adopt or if Grafana itself manages
// the pipeline.
func newDiscoveredPipeline(live fleetclient.Pipeline, mode fleetmanagementv1alpha1.ImportMode) *fleetmanagementv1alpha1.Pipeline {
	p := &fleetmanagementv1alpha1.Pipeline{Spec: fleetmanagementv1alpha1.PipelineSpec{
		Name: live.Name, Contents: live.Contents, Matchers: live.Matchers, Enabled: &live.Enabled, ConfigType: live.ConfigType,
	}}
	source := live.Source
	if source != nil && strings.TrimSpace(source.Namespace) != "" && source.Type != fleetmanagementv1alpha1.SourceUnspecified {
		p.Spec.Source = &fleetmanagementv1alpha1.PipelineSource{Type: source.Type, Namespace: source.Namespace}
	}
	if mode != fleetmanagementv1alpha1.ImportAdopt || pipelines.IsGrafanaManaged(live) {
		p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	} else {
		p.Spec.AdoptionPolicy, p.Spec.DeletionPolicy = fleetmanagementv1alpha1.AdoptIfUnmanaged, fleetmanagementv1alpha1.DeletionOrphan
	}
	return p
}

// findDeletingDiscovery returns the namespace and name of the PipelineDiscovery that created p, provided that the discovery's
// onPipelineRemoved policy is Delete. Otherwise, it returns an empty string.
func (s *PipelineSyncer) findDeletingDiscovery(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) string {
	key := discoveredPipeline.createdBy(p)
	if key.Name == "" {
		return ""
	}
	var d fleetmanagementv1alpha1.PipelineDiscovery
	if err := s.Client.Get(ctx, key, &d); err != nil || d.Spec.Policy.OnPipelineRemoved != fleetmanagementv1alpha1.RemovalDelete {
		return ""
	}
	return key.String()
}
