// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/controller/candor/coveragecheck"
	"github.com/candor-dev/candor/internal/controller/candor/explain"
	"github.com/candor-dev/candor/internal/controller/candor/finding"
	"github.com/candor-dev/candor/internal/controller/candor/publish"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/controller/candor/status"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/migrate"
	"github.com/candor-dev/candor/internal/watch/crdgate"
	"github.com/candor-dev/candor/internal/watch/listwatch"
	candorwebhook "github.com/candor-dev/candor/internal/webhook/candor/v1alpha1"
)

// setup describes a controller and its admission webhook.
type setup struct {
	name string
	// group is the API group of the kinds that the controller reconciles.
	group string
	// description is inserted into the usage text of the flag that enables the controller: "Run the NAME controller: DESCRIPTION."
	description string
	// isOptional is true if the controller is disabled by default.
	isOptional bool
	// workers is the default number of concurrent reconciliations.
	workers int
	// shortName, if set, is used instead of the controller's name in the --controller-NAME-max-concurrent flag.
	shortName string
	// dependency, if set, is the name of another controller that must also be enabled. That controller must come earlier in setups.
	dependency string
	// reportTypes lists the types of reports that the controller watches. Their CRDs might not be installed.
	reportTypes findings.ReportTypes
	add         func(*builder, int) error
	// webhook, if set, registers the kind's admission webhook. The webhook is served even if the controller is disabled, because the API
	// server could otherwise reject all writes to resources of that kind.
	webhook func(*builder) error
}

// workersFlag returns the name of the flag that sets the number of concurrent reconciliations.
func (s setup) workersFlag() string {
	return "controller-" + cmp.Or(s.shortName, s.name) + "-max-concurrent"
}

// disablingFlag returns the flag that disables the controller for s or the controller that it depends on. If both are enabled, it returns
// "".
func (o *Options) disablingFlag(s setup) string {
	for _, controller := range []string{s.name, s.dependency} {
		if controller != "" && !o.Controllers[controller].Enabled {
			return "--enable-" + controller + "-controller=false"
		}
	}
	return ""
}

// isEnabled reports whether the named controller runs.
func (o *Options) isEnabled(name string) bool {
	return slices.ContainsFunc(setups(), func(s setup) bool { return s.name == name && o.disablingFlag(s) == "" })
}

func setups() []setup {
	findings, fleet := candorv1alpha1.GroupVersion.Group, fleetmanagementv1alpha1.GroupVersion.Group
	return []setup{
		{name: "report", group: findings, description: "create and update Findings from reports", workers: 8, reportTypes: provider.ReportTypes().Watched(), add: addReports},
		{name: "finding", group: findings, description: "determine the outcome of Findings and delete them when the --finding-retention period ends", workers: 8, add: addFindings},
		{name: "explanation", group: findings, description: "send pending LLM requests and delete unused Explanations", workers: 32, add: addExplanations},
		{name: "signalpolicy", group: findings, description: "report the status of SignalPolicies and ClusterSignalPolicies", workers: 1, add: addSignalPolicies, webhook: serveSignalPolicies},
		{name: "operatingpolicy", group: findings, description: "report the status of the OperatingPolicy and read exploit data", workers: 1, add: addOperatingPolicies, webhook: serveOperatingPolicy},
		{name: "suppression", group: findings, description: "report the status of Suppressions and ClusterSuppressions, and read VEXSources", workers: 1, add: addSuppressions, webhook: serveSuppressions},
		{name: "notification", group: findings, description: "notify sinks of changes to Findings", workers: 8, add: addNotifications},
		{
			name: "imageupdate", group: findings, dependency: "report", workers: 4, add: addImageUpdates,
			description: "find and scan images that remove vulnerabilities",
		},
		{name: "pullrequest", group: findings, description: "open and close the pull requests for ImageUpdates", workers: 4, add: addPullRequests},
		{name: "openreports", group: findings, description: "publish each namespace's open Findings as an openreports.io Report", isOptional: true, workers: 1, add: addOpenReports},
		{name: "pipeline", group: fleet, description: "apply Pipelines to Fleet Management", workers: 1, add: addPipelines, webhook: servePipelines},
		{name: "collector", group: fleet, description: "set remote attributes on collectors", workers: 4, add: addCollectors, webhook: serveCollectors},
		{name: "policy", group: fleet, description: "report the status of RemoteAttributePolicies", workers: 4, add: addPolicies, webhook: serveRemoteAttributePolicies},
		{name: "pipeline-discovery", group: fleet, dependency: "pipeline", description: "import pipelines from Fleet Management as Pipeline resources", workers: 1, add: addPipelineDiscoveries, webhook: servePipelineDiscoveries},
		{name: "collector-discovery", group: fleet, shortName: "discovery", dependency: "collector", description: "import collectors from Fleet Management as Collector resources", workers: 1, add: addCollectorDiscoveries, webhook: serveCollectorDiscoveries},
		{name: "external-sync", group: fleet, shortName: "sync", dependency: "collector", description: "fetch collector attributes from ExternalAttributeSync sources", workers: 4, add: addExternalSyncs, webhook: serveExternalAttributeSyncs},
		{name: "tenant-policy", group: fleet, description: "validate TenantPolicies", workers: 1, add: addTenantPolicies, webhook: serveTenantPolicies},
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
	deps      Dependencies
	providers *reportstore.Providers
	cluster   *reportstore.Cluster
	metrics   *metrics.Metrics
	models    *llmsettings.Models
	ledger    *migrate.Ledger
	exploits  *exploits.Store
	secrets   *secrets.Secrets
	fixes     fixClients
	fleet     *fleet
	// apiReader bypasses the cache.
	apiReader client.Reader
	// outage is the time without a manager before this one started.
	outage candorv1alpha1.TimeSpan
	// process identifies this run of the manager.
	process string
	// caFiles holds the CA bundles that all HTTP clients trust.
	caFiles []*egress.CAFile
	// watchdog is nil if leader election is disabled or Dependencies.Exit is unset.
	watchdog *lifecycle.Watchdog
	// receiver is nil if the signal receiver is disabled.
	receiver *report.SignalReceiver
	// coverage is nil if the report controller is disabled.
	coverage *coveragecheck.Reconciler
	// webhooks is true if a certificate is configured for the admission webhooks.
	webhooks bool
}

func newBuilder(mgr manager.Manager, options Options, deps Dependencies) (*builder, error) {
	caFiles, err := addCAFile(options.ClusterCertificates.openCAFiles(), flagCABundle, options.CABundle)
	if err != nil {
		return nil, err
	}
	fleet, err := newFleet(options.Fleet, deps, mgr.GetClient(), caFiles...)
	if err != nil {
		return nil, err
	}
	list, reportTypes := pool.New(cmp.Or(deps.ReportMemory, reportMemoryLimit())), provider.ReportTypes()
	clusterNamespace := cmp.Or(options.ClusterResourceNamespace, options.podNamespace())
	for i := range reportTypes {
		reportTypes[i] = reportTypes[i].WithClusterNamespace(clusterNamespace)
	}
	apiReader := listwatch.TranslatingReader{Reader: mgr.GetAPIReader()}
	b := &builder{
		mgr: mgr, apiReader: apiReader, options: options, deps: deps, fleet: fleet, caFiles: caFiles, process: string(uuid.NewUUID()),
		providers: &reportstore.Providers{ReportTypes: reportTypes, ClusterNamespace: clusterNamespace, Pool: list},
		metrics:   metrics.NewMetrics(mgr.GetCache()).WithPool(list).WithMemoryLimit(options.Memory.Container),
		secrets:   secrets.NewSecrets(apiReader, deps.Clock),
		exploits:  &exploits.Store{},
		ledger:    &migrate.Ledger{APIReader: apiReader},
	}
	b.cluster = reportstore.NewCluster(b.providers, mgr.GetCache(), apiReader, deps.Clock)
	// Start with empty exploit data. The operatingpolicy controller loads the data, but that controller might be disabled.
	b.exploits.Set(exploits.Data{KEV: &exploits.Dataset{}, EPSS: &exploits.Dataset{}, ReadAttempted: true})
	b.fixes, err = b.newFixClients()
	if err != nil {
		return nil, err
	}
	return b, b.setUpModels(caFiles)
}

func (b *builder) controllerOptions(workers int) controller.Options {
	return lifecycle.NewOptions(b.deps.Clock, workers, func(r reconcile.Request) string { return r.Namespace })
}

// setUp adds the enabled controllers and all webhooks to the manager.
func (b *builder) setUp(ctx context.Context) error {
	if err := b.options.requireFindingCRDs(b.mgr.GetScheme(), b.mgr.GetRESTMapper()); err != nil {
		return err
	}
	if err := registerMetrics(b.deps.Registry, slices.Concat(b.metrics.Collectors(), b.fleet.metrics.Collectors(), b.fleet.clientMetrics.Collectors())); err != nil {
		return err
	}
	if err := cache.AddIndexes(ctx, b.mgr.GetCache()); err != nil {
		return fmt.Errorf("adding indexes: %w", err)
	}
	if err := reportstore.AddObjectIndexes(ctx, b.mgr.GetCache()); err != nil {
		return fmt.Errorf("adding indexes: %w", err)
	}
	for _, s := range setups() {
		if err := b.addController(s); err != nil {
			return fmt.Errorf("setting up the %s controller: %w", s.name, err)
		}
	}
	if err := b.reportDisabledPipelines(); err != nil {
		return fmt.Errorf("setting up the status of disabled Pipelines: %w", err)
	}
	return b.addVulnerabilityMetrics()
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
		log.Info("Controller enabled", "controller", s.name, "workers", workers)
	} else {
		log.Info("Controller disabled", "controller", s.name, "cause", flag)
	}
	if s.webhook == nil || !b.webhooks {
		return nil
	}
	return s.webhook(b)
}

// logMissingCRDs logs each report CRD that is not installed. A missing CRD is not an error, since it can be installed later.
func (b *builder) logMissingCRDs(s setup) error {
	for _, reportType := range s.reportTypes {
		installed, err := crdgate.CRDInstalled(b.mgr.GetRESTMapper(), reportType.Kind)
		if err != nil {
			return fmt.Errorf("looking up the %s CRD: %w", reportType.Kind.Kind, err)
		}
		if !installed {
			b.mgr.GetLogger().WithName("setup").Info("CRD not found. Candor will read the reports once the CRD is installed", "provider", reportType.Provider,
				"kind", reportType.Kind.Kind, "remedy", reportType.Install)
		}
	}
	return nil
}

func addReports(b *builder, workers int) error {
	r := &report.Reconciler{
		Client: b.mgr.GetClient(), APIReader: b.apiReader, Cluster: b.cluster, Clock: b.deps.Clock,
		Grace: b.options.EvidenceGrace, NewsWindow: b.options.Notify.GroupingDelay, Metrics: b.metrics, Exploits: b.exploits,
		Retention: b.options.FindingRetention,
	}
	options := lifecycle.NewOptions(b.deps.Clock, workers, func(id findings.Identity) string { return id.Namespace })
	if err := r.SetupWithManager(b.mgr, options); err != nil {
		return err
	}
	restore := manager.RunnableFunc(func(ctx context.Context) error { return r.RestoreReports(ctx, b.deps.Clock) })
	if err := errors.Join(b.addSources(r), b.addCoverage(r), b.mgr.Add(restore)); err != nil {
		return err
	}
	for _, name := range b.providers.ReportTypes.Providers() {
		b.metrics.SetProviderUp(name, false)
	}
	b.providers.AddStateHandler(func(name string, _ crdgate.State) {
		b.metrics.SetProviderUp(name, b.providers.IsUp(name))
		if other := provider.OtherFormat(name); other != "" {
			b.metrics.SetProviderUp(other, b.providers.IsUp(other))
		}
	})
	return nil
}

func addFindings(b *builder, workers int) error {
	if b.options.FindingRetention > 0 && b.options.MaxClosedFindings > 0 {
		limit := &finding.LimitReconciler{
			Client: b.mgr.GetClient(), Clock: b.deps.Clock, MaxClosed: b.options.MaxClosedFindings, Retention: b.options.FindingRetention,
		}
		if err := limit.SetupWithManager(b.mgr, b.controllerOptions(1)); err != nil {
			return err
		}
	}
	r := &finding.Reconciler{
		Client: b.mgr.GetClient(), Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock,
		Retention: b.options.FindingRetention, Metrics: b.metrics,
		Explanations: &explain.Requester{Client: b.mgr.GetClient(), APIReader: b.apiReader, Models: b.models, Clock: b.deps.Clock},
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}

func addSignalPolicies(b *builder, workers int) error {
	installation, err := b.addInstallationCheck()
	if err != nil {
		return err
	}
	r := &status.SignalPolicyReconciler{
		Client: b.mgr.GetClient(), Providers: b.providers, Models: b.models, Recorder: b.mgr.GetEventRecorder("candor"), Git: gitaccess.NewProber(b.fixes.git),
		Clock: b.deps.Clock, Receiver: b.receiver, Coverage: b.coverage, Exploits: b.exploits, Ledger: b.ledger, Installation: installation,
		FixSetup: fixsetup.NewChecker(b.mgr.GetClient(), b.fixes.scanAPIs, b.deps.Clock), Retention: b.options.FindingRetention, Outage: b.outage,
	}
	return errors.Join(r.SetupWithManager(b.mgr, b.controllerOptions(workers)),
		status.ClusterSignalPolicyReconciler{SignalPolicyReconciler: r, Cache: b.mgr.GetCache()}.SetupWithManager(b.mgr, b.controllerOptions(workers)))
}

func addOpenReports(b *builder, workers int) error {
	r := &publish.OpenReportsReconciler{Client: b.mgr.GetClient(), APIReader: b.apiReader}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}

func serveSignalPolicies(b *builder) error {
	providers := b.providers.ReportTypes.AllProviders()
	return errors.Join(candorwebhook.SetupSignalPolicyWebhook(b.mgr, providers),
		candorwebhook.SetupClusterSignalPolicyWebhook(b.mgr, providers))
}

func serveOperatingPolicy(b *builder) error { return candorwebhook.SetupOperatingPolicyWebhook(b.mgr) }
