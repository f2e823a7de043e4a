// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	candorcontroller "github.com/candor-dev/candor/internal/controller/candor"
	"github.com/candor-dev/candor/internal/crdgate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/signals"
	"github.com/candor-dev/candor/internal/signals/exploits"
	fleetsignals "github.com/candor-dev/candor/internal/signals/fleet"
	"github.com/candor-dev/candor/internal/signals/openreports"
	"github.com/candor-dev/candor/internal/signals/packed"
	"github.com/candor-dev/candor/internal/signals/trivy"
	candorwebhook "github.com/candor-dev/candor/internal/webhook/candor/v1alpha1"
)

// Classes returns the classes of reports that Candor reads. To support another provider, add its classes here.
func Classes() signals.Classes {
	return signals.Classes{
		trivy.Vulnerabilities(), trivy.ConfigAudits(), trivy.RBACAssessments(), trivy.ExposedSecrets(),
		openreports.Reports(), openreports.PolicyReports(), fleetsignals.Pipelines(),
	}
}

// setup describes a controller and its admission webhook.
type setup struct {
	name string
	// group is the API group of the kinds that the controller reconciles.
	group string
	// does describes the controller in its flag's usage text: "Run the NAME controller: DOES."
	does string
	// isOptional is true if the controller is disabled by default.
	isOptional bool
	// workers is the default number of concurrent reconciliations.
	workers int
	// short, if set, replaces name in the --controller-NAME-max-concurrent flag.
	short string
	// needs, if set, is the name of another controller that must also be enabled. The dependency must come earlier in setups.
	needs string
	// reports lists the classes of reports that the controller watches. Their CRDs might not be installed.
	reports signals.Classes
	add     func(*builder, int) error
	// webhook, if set, registers the kind's admission webhook. The webhook is served even if the controller is disabled, because the API
	// server could otherwise reject all writes to resources of that kind.
	webhook func(*builder) error
}

// workersFlag returns the name of the flag that sets the number of concurrent reconciliations.
func (s setup) workersFlag() string {
	return "controller-" + cmp.Or(s.short, s.name) + "-max-concurrent"
}

// disablingFlag returns the flag responsible for disabling s or its dependency. If both are enabled, it returns "".
func (o *Options) disablingFlag(s setup) string {
	for _, controller := range []string{s.name, s.needs} {
		if controller != "" && !o.Controllers[controller].Enabled {
			return "--enable-" + controller + "-controller=false"
		}
	}
	return ""
}

func setups() []setup {
	findings, fleet := candorv1alpha1.GroupVersion.Group, fleetmanagementv1alpha1.GroupVersion.Group
	return []setup{
		{name: "report", group: findings, does: "create and update Findings from reports", workers: 8, reports: Classes(), add: addReports},
		{name: "finding", group: findings, does: "determine the outcome of Findings and delete them after --finding-retention", workers: 8, add: addFindings},
		{name: "explanation", group: findings, does: "send pending LLM requests and delete unused Explanations", workers: 8, add: addExplanations},
		{name: "signalpolicy", group: findings, does: "report the status of SignalPolicies", workers: 1, add: addSignalPolicies, webhook: serveSignalPolicies},
		{name: "operatingpolicy", group: findings, does: "report the status of the OperatingPolicy and read exploit data", workers: 1, add: addOperatingPolicies},
		{name: "suppression", group: findings, does: "report the status of Suppressions", workers: 1, add: addSuppressions, webhook: serveSuppressions},
		{name: "notification", group: findings, does: "notify sinks of changes to Findings", workers: 8, add: addNotifications},
		{name: "openreports", group: findings, does: "publish each namespace's open Findings as an openreports.io Report", isOptional: true, workers: 1, add: addOpenReports},
		{name: "pipeline", group: fleet, does: "apply Pipelines to Fleet Management", workers: 1, add: addPipelines, webhook: servePipelines},
		{name: "collector", group: fleet, does: "set remote attributes on collectors", workers: 4, add: addCollectors, webhook: serveCollectors},
		{name: "policy", group: fleet, does: "report the status of RemoteAttributePolicies", workers: 4, add: addPolicies, webhook: serveRemoteAttributePolicies},
		{name: "pipeline-discovery", group: fleet, needs: "pipeline", does: "import pipelines from Fleet Management as Pipeline resources", workers: 1, add: addPipelineDiscoveries, webhook: servePipelineDiscoveries},
		{name: "collector-discovery", group: fleet, short: "discovery", needs: "collector", does: "import collectors from Fleet Management as Collector resources", workers: 1, add: addCollectorDiscoveries, webhook: serveCollectorDiscoveries},
		{name: "external-sync", group: fleet, short: "sync", needs: "collector", does: "fetch collector attributes from ExternalAttributeSync sources", workers: 4, add: addExternalSyncs, webhook: serveExternalAttributeSyncs},
		{name: "tenant-policy", group: fleet, does: "validate TenantPolicies", workers: 1, add: addTenantPolicies, webhook: serveTenantPolicies},
	}
}

// ControllerNames returns the controller names, keyed by API group.
func ControllerNames() map[string][]string {
	names := map[string][]string{}
	for _, s := range setups() {
		names[s.group] = append(names[s.group], s.name)
	}
	return names
}

// builder adds the controllers and webhooks to a manager. It holds the dependencies that the controllers share.
type builder struct {
	mgr       manager.Manager
	options   Options
	parts     Parts
	providers *candorcontroller.Providers
	workloads *candorcontroller.WorkloadResolver
	metrics   *candorcontroller.Metrics
	models    *candorcontroller.Models
	exploits  *exploits.Store
	fleet     *fleet
	// reportLimit limits the memory used by each namespace's reports.
	reportLimit *packed.Limit
	// receiver is nil if the signal receiver is disabled.
	receiver *candorcontroller.SignalReceiver
	// webhooks is true if a certificate is configured for the admission webhooks.
	webhooks bool
}

func newBuilder(mgr manager.Manager, options Options, parts Parts) (*builder, error) {
	fleet, err := newFleet(options.Fleet, parts, mgr.GetClient())
	if err != nil {
		return nil, err
	}
	reportLimit, classes := packed.NewLimit(reportBytes()), Classes()
	for i := range classes {
		classes[i] = reportLimit.Apply(classes[i])
	}
	b := &builder{
		mgr: mgr, options: options, parts: parts, fleet: fleet, reportLimit: reportLimit,
		providers: &candorcontroller.Providers{Classes: classes, Gates: map[string]*crdgate.Gate{}},
		workloads: candorcontroller.NewWorkloadResolver(mgr.GetCache(), mgr.GetAPIReader(), parts.Clock),
		metrics:   candorcontroller.NewMetrics(mgr.GetCache()),
		exploits:  &exploits.Store{},
	}
	// Start with empty data in case the operatingpolicy controller, which reads the sources, is disabled.
	b.exploits.Set(exploits.Data{KEV: &exploits.Dataset{}, EPSS: &exploits.Dataset{}, ReadAttempted: true})
	b.models, err = options.Models.newModels()
	return b, err
}

func (b *builder) controllerOptions(workers int) controller.Options {
	return controller.Options{MaxConcurrentReconciles: workers, NewQueue: lifecycle.NewQueue[reconcile.Request](b.parts.Clock)}
}

// setUp adds the enabled controllers and all webhooks to the manager.
func (b *builder) setUp(ctx context.Context) error {
	if err := register(b.parts.Registry, slices.Concat(b.metrics.Collectors(), b.fleet.metrics.Collectors(), b.fleet.calls.Collectors())); err != nil {
		return err
	}
	if err := candorcontroller.AddIndexes(ctx, b.mgr.GetCache()); err != nil {
		return fmt.Errorf("adding indexes: %w", err)
	}
	for _, s := range setups() {
		if err := b.addController(s); err != nil {
			return fmt.Errorf("setting up the %s controller: %w", s.name, err)
		}
	}
	return nil
}

// addController adds the controller for s if it is enabled. Disabling the controller does not disable its webhook.
func (b *builder) addController(s setup) error {
	log, workers := b.mgr.GetLogger().WithName("setup"), b.options.Controllers[s.name].Workers
	if flag := b.options.disablingFlag(s); flag == "" {
		if err := b.logMissingCRDs(s); err != nil {
			return err
		}
		if err := s.add(b, workers); err != nil {
			return err
		}
		log.Info("Controller enabled", "name", s.name, "workers", workers)
	} else {
		log.Info("Controller disabled", "name", s.name, "reason", flag)
	}
	if s.webhook == nil || !b.webhooks {
		return nil
	}
	return s.webhook(b)
}

// logMissingCRDs logs each report CRD that is not installed. A missing CRD is not an error, since it can be installed later.
func (b *builder) logMissingCRDs(s setup) error {
	for _, class := range s.reports {
		installed, err := crdgate.CRDInstalled(b.mgr.GetRESTMapper(), class.Kind)
		if err != nil {
			return fmt.Errorf("looking for %s: %w", class.Kind.Kind, err)
		}
		if !installed {
			b.mgr.GetLogger().WithName("setup").Info("CRD not found. Candor will read the reports once the CRD is installed", "provider", class.Provider,
				"kind", class.Kind.Kind, "remedy", class.Install)
		}
	}
	return nil
}

func addReports(b *builder, workers int) error {
	r := &candorcontroller.ReportReconciler{
		Client: b.mgr.GetClient(), APIReader: b.mgr.GetAPIReader(), Providers: b.providers, Workloads: b.workloads, Clock: b.parts.Clock,
		Grace: b.options.EvidenceGrace, Metrics: b.metrics, Exploits: b.exploits,
	}
	if err := r.SetupWithManager(b.mgr, controller.TypedOptions[signals.Identity]{
		MaxConcurrentReconciles: workers, NewQueue: lifecycle.NewQueue[signals.Identity](b.parts.Clock),
	}); err != nil {
		return err
	}
	client, err := metadata.NewForConfigAndClient(b.mgr.GetConfig(), b.mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("creating a metadata client: %w", err)
	}
	for _, class := range b.providers.Classes {
		gate := b.gate(class, r, client)
		b.providers.Gates[class.Provider] = gate
		if err := b.mgr.Add(gate); err != nil {
			return fmt.Errorf("adding the gate for %s: %w", class.CRD, err)
		}
	}
	return nil
}

func (b *builder) gate(class signals.Class, r *candorcontroller.ReportReconciler, client metadata.Interface) *crdgate.Gate {
	b.metrics.SetProviderUp(class.Provider, false)
	gate := &crdgate.Gate{
		CRD: class.CRD, Kind: class.Kind, Metadata: client, Live: b.mgr.GetAPIReader(), Log: b.mgr.GetLogger().WithName("gate"),
		NewCache: func(failed func(error)) (cache.Cache, error) {
			return crdgate.NewCache(b.mgr, class.Kind, class.Fields, class.Compact, failed)
		},
		Activate: func(ctx context.Context, c cache.Cache) error {
			if err := releaseDeletedReports(ctx, c, class.Kind, b.reportLimit); err != nil {
				return err
			}
			return r.WatchReports(ctx, class, c)
		},
	}
	gate.AddEventHandler(func(state crdgate.State) {
		b.metrics.SetProviderUp(class.Provider, state.Phase == crdgate.Serving && state.Err == nil)
	})
	return gate
}

func addFindings(b *builder, workers int) error {
	r := &candorcontroller.FindingReconciler{
		Client: b.mgr.GetClient(), Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.parts.Clock,
		Retention: b.options.FindingRetention, Metrics: b.metrics, APIReader: b.mgr.GetAPIReader(), Models: b.models,
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}

func addSignalPolicies(b *builder, workers int) error {
	r := &candorcontroller.SignalPolicyReconciler{
		Client: b.mgr.GetClient(), Providers: b.providers, Models: b.models, Recorder: b.mgr.GetEventRecorder("candor"),
		Clock: b.parts.Clock, Receiver: b.receiver,
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}

func addSuppressions(b *builder, workers int) error {
	r := &candorcontroller.SuppressionReconciler{
		Client: b.mgr.GetClient(), Clock: b.parts.Clock,
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}

func addOpenReports(b *builder, workers int) error {
	r := &candorcontroller.OpenReportsReconciler{Client: b.mgr.GetClient(), APIReader: b.mgr.GetAPIReader()}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}

func serveSignalPolicies(b *builder) error {
	return candorwebhook.SetupSignalPolicyWebhook(b.mgr, b.providers.Classes.Known())
}

func serveSuppressions(b *builder) error {
	return candorwebhook.SetupSuppressionWebhook(b.mgr, b.parts.Clock)
}
