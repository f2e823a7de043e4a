// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"math"
	"net/http"
	"runtime/debug"
	"slices"

	"k8s.io/utils/clock"
	ctrlclient "sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetcontroller "github.com/candor-dev/candor/internal/controller/fleetmanagement"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/source/open"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// fleet contains the dependencies that the Fleet Management controllers share.
type fleet struct {
	client        *client.Client
	clientMetrics *client.Metrics
	metrics       *fleetcontroller.Metrics
	clock         clock.WithTicker
	selectors     *planner.Selectors
	// externalAttributes contains the attributes from ExternalAttributeSyncs.
	externalAttributes *extsync.Store
	// collectorCache is shared by all controllers, so that the collectors are listed only once.
	collectorCache *collectors.Cache
	// tenancy is nil if TenantPolicies are not enforced.
	tenancy *fleetcontroller.Tenancy
	// managerUsername is the username that the manager authenticates as. It is looked up only when a webhook that needs it is set up.
	managerUsername string
	pipelines       *fleetcontroller.PipelineSyncer
	collectors      *fleetcontroller.CollectorSyncer
	// limits is nil until addLimits is called.
	limits *fleetcontroller.StackLimits
	// onRecovery holds the functions to call when Fleet Management starts accepting requests again.
	onRecovery []func()
}

// newFleet creates the shared dependencies without sending any requests. All controllers use the same Fleet Management client, so they
// share one rate limit.
func newFleet(options FleetOptions, deps Dependencies, reader ctrlclient.Reader, shared ...*egress.CAFile) (*fleet, error) {
	files, err := addCAFile(shared, flagFleetCAFile, options.CAFile)
	if err != nil {
		return nil, err
	}
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	if err != nil {
		return nil, err
	}
	transport, err := egress.NewClient(egress.Options{Guard: guard, Proxy: http.ProxyFromEnvironment, CAFiles: files, MaxBody: client.MaxResponse})
	if err != nil {
		return nil, err
	}
	f := &fleet{clientMetrics: client.NewMetrics(), metrics: fleetcontroller.NewMetrics(), clock: deps.Clock, selectors: &planner.Selectors{}, externalAttributes: &extsync.Store{MaxBytes: externalAttributesMemoryLimit()}}
	if options.EnforceTenantPolicies {
		f.tenancy = &fleetcontroller.Tenancy{Client: reader}
	}
	rps, burst := options.rateLimit()
	f.client = client.New(client.Options{
		Credentials: client.DirectoryCredentials(options.CredentialsDir, options.Environment),
		HTTP:        transport, Clock: f.clock, RPS: rps, Burst: burst, Metrics: f.clientMetrics, Tracer: deps.Tracer,
		Recovered: func() {
			for _, callback := range f.onRecovery {
				callback()
			}
		},
	})
	f.collectorCache = &collectors.Cache{List: f.client.ListCollectors, Clock: f.clock}
	return f, nil
}

// externalAttributesMemoryLimit returns the number of bytes available for attributes from external sources. The limit is an eighth of
// the memory target, or 64 MiB if there is none.
func externalAttributesMemoryLimit() int64 {
	const unset, share = 512 << 20, 8
	if limit := debug.SetMemoryLimit(-1); limit < math.MaxInt64 {
		return limit / share
	}
	return unset / share
}

// addLimits adds the StackLimits runnable, which keeps the request rate below the stack's limit. Call addLimits when setting up any
// controller that sends requests to Fleet Management. Repeated calls are no-ops.
func (f *fleet) addLimits(mgr manager.Manager) error {
	if f.limits != nil {
		return nil
	}
	f.limits = fleetcontroller.NewStackLimits(f.client, f.clock, f.metrics)
	f.onRecovery = append(f.onRecovery, f.limits.Recovered)
	return mgr.Add(f.limits)
}

func addPipelines(b *builder, workers int) error {
	o, f := b.options.Fleet, b.fleet
	cluster := o.ClusterID
	if cluster == "" {
		var err error
		if cluster, err = fleetcontroller.ClusterID(context.Background(), b.apiReader); err != nil {
			return err
		}
	}
	f.pipelines = fleetcontroller.NewPipelineSyncer(fleetcontroller.PipelineConfig{
		Client: b.mgr.GetClient(), Reader: b.apiReader, API: f.client,
		Inventory:  fleetcontroller.NewPipelineInventory(f.client.ListPipelines, f.clock, o.DriftInterval),
		Collectors: f.collectorCache, CollectorPollInterval: o.CollectorPollInterval,
		Recorder: b.mgr.GetEventRecorder("candor"), Clock: f.clock, Metrics: f.metrics, Cluster: cluster, RetiredClusters: o.retiredClusters(),
		NameScope: o.NameScope, DriftPolicy: fleetmanagementv1alpha1.DriftPolicy(o.DriftPolicy), DriftInterval: o.DriftInterval,
		GCOrphans: o.GCOrphans, MaxPipelineBytes: o.MaxPipelineBytes, Tenancy: f.tenancy,
	})
	f.onRecovery = append(f.onRecovery, f.pipelines.Recovered)
	f.metrics.CountPipelines(b.mgr, f.pipelines.Inventory)
	if err := f.addLimits(b.mgr); err != nil {
		return err
	}
	return fleetcontroller.SetupPipelines(b.mgr, b.controllerOptions(workers), f.pipelines)
}

// reportDisabledPipelines runs a stand-in for the pipeline controller if that is disabled. If all Fleet Management controllers are disabled,
// the Pipelines can belong to another operator, so their status is not changed.
func (b *builder) reportDisabledPipelines() error {
	isEnabled := func(controller string) bool { return b.disablingFlagFor(controller) == "" }
	if isEnabled("pipeline") || !slices.ContainsFunc(ControllerNames()[fleetmanagementv1alpha1.GroupVersion.Group], isEnabled) {
		return nil
	}
	isInstalled, err := crdgate.CRDInstalled(b.mgr.GetRESTMapper(), fleetmanagementv1alpha1.GroupVersion.WithKind("Pipeline"))
	if err != nil || !isInstalled {
		return err
	}
	b.mgr.GetLogger().WithName("setup").Info("Pipelines will report that their controller is disabled")
	return fleetcontroller.SetupDisabledPipelines(b.mgr, b.controllerOptions(1), b.deps.Clock)
}

func addCollectors(b *builder, workers int) error {
	o, f := b.options.Fleet, b.fleet
	f.collectors = fleetcontroller.NewCollectorSyncer(fleetcontroller.CollectorConfig{
		Client: b.mgr.GetClient(), API: f.client, Cache: f.collectorCache, Selectors: f.selectors, ExternalAttributes: f.externalAttributes, Tenancy: f.tenancy,
		Limits: b.attributeLimits(), Recorder: b.mgr.GetEventRecorder("candor"), Clock: f.clock, Metrics: f.metrics,
		PollInterval: o.CollectorPollInterval,
	})
	f.onRecovery = append(f.onRecovery, f.collectors.Recovered)
	f.metrics.CountCollectors(b.mgr, f.collectorCache)
	if err := f.addLimits(b.mgr); err != nil {
		return err
	}
	return fleetcontroller.SetupCollectors(b.mgr, b.controllerOptions(workers), f.collectors)
}

func (b *builder) attributeLimits() attributes.Limits {
	return attributes.DefaultLimits().WithValue(b.options.Fleet.AttributeValueMax)
}

func addPolicies(b *builder, workers int) error {
	b.fleet.metrics.CountPolicies(b.mgr)
	s := &fleetcontroller.PolicySyncer{
		Client: b.mgr.GetClient(), Selectors: b.fleet.selectors, Limits: b.attributeLimits(), Tenancy: b.fleet.tenancy,
		Clock: b.fleet.clock, Metrics: b.fleet.metrics,
	}
	if b.fleet.collectors != nil {
		s.CheckListed = b.fleet.collectors.CheckListed
	}
	return fleetcontroller.SetupPolicies(b.mgr, b.controllerOptions(workers), s)
}

// discoveryConfig returns the configuration that both discovery controllers share.
func (b *builder) discoveryConfig() fleetcontroller.DiscoveryConfig {
	f := b.fleet
	return fleetcontroller.DiscoveryConfig{
		Client: b.mgr.GetClient(), Recorder: b.mgr.GetEventRecorder("candor"), Clock: f.clock, Metrics: f.metrics, Tenancy: f.tenancy,
	}
}

func addPipelineDiscoveries(b *builder, workers int) error {
	f := b.fleet
	s := fleetcontroller.NewPipelineDiscoverySyncer(b.discoveryConfig(), f.pipelines)
	f.onRecovery = append(f.onRecovery, s.Recovered)
	f.metrics.CountPipelineDiscoveries(b.mgr)
	return fleetcontroller.SetupPipelineDiscoveries(b.mgr, b.controllerOptions(workers), s)
}

func addCollectorDiscoveries(b *builder, workers int) error {
	f := b.fleet
	s := fleetcontroller.NewCollectorDiscoverySyncer(b.discoveryConfig(), f.collectors)
	f.onRecovery = append(f.onRecovery, s.Recovered)
	f.metrics.CountCollectorDiscoveries(b.mgr)
	return fleetcontroller.SetupCollectorDiscoveries(b.mgr, b.controllerOptions(workers), s)
}

// addExternalSyncs adds the ExternalAttributeSync controller, which only fetches attributes. The collector controller lists the collectors
// and sets their attributes.
func addExternalSyncs(b *builder, workers int) error {
	o, f := b.options.Fleet.Sources, b.fleet
	selector, err := o.parseSelector()
	if err != nil {
		return err
	}
	opener, err := b.newSourceOpener()
	if err != nil {
		return err
	}
	f.metrics.CountExternalSyncs(b.mgr)
	config := fleetcontroller.ExternalSyncConfig{
		Client: b.mgr.GetClient(), Secrets: b.apiReader, Sources: opener,
		Collectors: f.collectorCache, Selectors: f.selectors, Attributes: f.externalAttributes, Tenancy: f.tenancy, EnqueueCollectors: f.collectors.EnqueueIDs,
		Limits: b.attributeLimits(), SecretSelector: selector, TargetRate: o.TargetRate, TargetBurst: o.TargetBurst,
		Recorder: b.mgr.GetEventRecorder("candor"), Clock: f.clock, Metrics: f.metrics,
	}
	if f.pipelines != nil {
		config.Pipelines = f.pipelines.Inventory
	}
	return fleetcontroller.SetupExternalSyncs(b.mgr, b.controllerOptions(workers), fleetcontroller.NewExternalSyncSyncer(config))
}

func (b *builder) newSourceOpener() (*open.Opener, error) {
	guard, err := b.options.Fleet.Sources.newGuard()
	if err != nil {
		return nil, err
	}
	proxyGuard, err := netguard.New(netguard.Administrator, netguard.Options{})
	if err != nil {
		return nil, err
	}
	return &open.Opener{Guard: guard, Proxy: http.ProxyFromEnvironment, ProxyGuard: proxyGuard, CAFiles: b.caFiles, Clock: b.deps.Clock}, nil
}

func addTenantPolicies(b *builder, workers int) error {
	return fleetcontroller.SetupTenantPolicies(b.mgr, b.controllerOptions(workers), &fleetcontroller.TenantPolicySyncer{
		Client: b.mgr.GetClient(), Clock: b.fleet.clock, Metrics: b.fleet.metrics, Enforced: b.fleet.tenancy != nil,
	})
}
