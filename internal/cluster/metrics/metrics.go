// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package metrics defines the metrics of the candor.dev controllers.
package metrics

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// Values of the "result" label of candor_reports_ingested_total.
const (
	ResultCreated   = "created"
	ResultUpdated   = "updated"
	ResultUnchanged = "unchanged"
	ResultFiltered  = "filtered"
)

// resolutionBuckets holds the bucket boundaries in seconds. They correspond to 1, 3, 7, 14, 30, 60, 90, 180 and 365 days.
var resolutionBuckets = []float64{86400, 259200, 604800, 1209600, 2592000, 5184000, 7776000, 15552000, 31536000}

// outcomes lists the values of a Finding's status.verificationOutcome.
var outcomes = []candorv1alpha1.Outcome{
	candorv1alpha1.OutcomeStillPresent, candorv1alpha1.OutcomeRecurred, candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeWorkloadGone,
	candorv1alpha1.OutcomeStale, candorv1alpha1.OutcomeOutOfPolicy, candorv1alpha1.OutcomeReplaced,
}

// scrapeTimeout is the timeout for reading the cache during a scrape.
const scrapeTimeout = 5 * time.Second

// Metrics holds the metrics for the controllers in this package. No label contains a resource or namespace name.
type Metrics struct {
	reportsIngested, reportsDropped, transitions *prometheus.CounterVec
	entriesNew, entriesFixed                     *prometheus.CounterVec
	resolutionTime, fixTime                      *prometheus.HistogramVec
	suppressedContainers                         prometheus.Gauge
	containers, coveredContainers                prometheus.Gauge
	providerUp                                   *prometheus.GaugeVec
	findings                                     *findingsCollector
	notifications                                *prometheus.CounterVec
	policies                                     *policiesCollector
	explanations                                 *explanationsCollector
	memory                                       *memoryCollector
	vex                                          *vexCollector
	owners                                       *ownersCollector
	sources                                      *sourcesCollector
	alarms                                       *alarmsCollector
}

// NewMetrics returns the controllers' metrics. Finding counts are computed from the given cache at scrape time.
func NewMetrics(c ctrlcache.Cache) *Metrics {
	counter := func(name, help string, labels ...string) *prometheus.CounterVec {
		return prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
	}
	m := &Metrics{
		reportsIngested: counter("candor_reports_ingested_total",
			"Number of processed reports, by result (created, updated, unchanged or filtered). Filtered reports do not need a Finding.", "provider", "result"),
		reportsDropped: counter("candor_reports_dropped_total", "Number of reports that were fully or partially ignored, by reason.", "provider", "reason"),
		transitions:    counter("candor_verification_transitions_total", "Number of times a Finding's outcome changed, by new outcome and severity.", "outcome", "severity"),
		resolutionTime: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "candor_finding_resolution_seconds", Help: "Time taken to resolve a Finding, by severity. Measured from status.deadlineStartTime, or from status.firstSeenTime if status.deadlineStartTime is not set. Excludes any time during which the Finding was suppressed.",
			Buckets: resolutionBuckets,
		}, []string{"severity"}),
		entriesNew:   counter("candor_entries_new_total", "Number of times an unsuppressed entry, such as a CVE, appeared in a Finding or returned to it, by severity.", "severity"),
		entriesFixed: counter("candor_entries_fixed_total", "Number of times an unsuppressed entry, such as a CVE, was fixed in a Finding, by severity.", "severity"),
		fixTime: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "candor_entry_fix_seconds", Help: "Time from the first sighting of an unsuppressed entry in a Finding to its fix, by severity. Excludes any time during which the entry was suppressed.",
			Buckets: resolutionBuckets,
		}, []string{"severity"}),
		containers: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "candor_coverage_containers", Help: "Number of running containers in the namespaces that the coverage provider checks.",
		}),
		coveredContainers: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "candor_coverage_covered_containers", Help: "Number of checked containers whose image has a current vulnerability report.",
		}),
		suppressedContainers: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "candor_coverage_suppressed_containers", Help: "Number of checked containers without a current report whose Finding is suppressed.",
		}),
		providerUp: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "candor_provider_up", Help: "1 if the provider's reports are being watched, or if its CRD is installed and no policy selects it. 0 otherwise.",
		}, []string{"provider"}),
		findings: &findingsCollector{
			cache:     c,
			byOutcome: prometheus.NewDesc("candor_findings", "Number of unsuppressed Findings, by severity and outcome.", []string{"severity", "outcome"}, nil),
			entries:   prometheus.NewDesc("candor_entries_open", "Number of unsuppressed entries, such as CVEs, in open Findings, by severity. An entry counts once for each Finding.", []string{"severity"}, nil),
			closedRatio: prometheus.NewDesc("candor_closed_findings_ratio",
				"Number of Findings that are not open, divided by the number for which the container's memory limit is sized.", nil, nil),
			suppressed: prometheus.NewDesc("candor_findings_suppressed", "Number of suppressed Findings.", nil, nil),
			exploited:  prometheus.NewDesc("candor_findings_exploited", "Number of open, unsuppressed Findings with known exploits, by severity.", []string{"severity"}, nil),
			overdue:    prometheus.NewDesc("candor_findings_overdue", "Number of open Findings whose deadline has passed, by severity.", []string{"severity"}, nil),
		},
		notifications: counter("candor_notifications_total", "Number of events sent to notification sinks, by outcome: delivered or failed. Failed deliveries are retried.",
			"sink_type", "event", "outcome"),
		policies: &policiesCollector{
			cache: c,
			sinks: prometheus.NewDesc("candor_notification_sinks",
				"Number of notification sinks, by the reason in the sink's Ready condition.", []string{"sink_type", "reason"}, nil),
			providerSelected: prometheus.NewDesc("candor_provider_selected",
				"1 if a SignalPolicy or ClusterSignalPolicy selects the provider, 0 otherwise.", []string{"provider"}, nil),
		},
		owners:  newOwnersCollector(c),
		sources: newSourcesCollector(c),
		alarms:  newAlarmsCollector(c),
		vex: &vexCollector{
			cache: c,
			byReason: prometheus.NewDesc("candor_vex_sources",
				"Number of VEXSources, by the reason in the Ready condition: Active, NoMatch, DocumentUnavailable or DocumentInvalid.",
				[]string{"reason"}, nil),
		},
		memory: &memoryCollector{
			usage: prometheus.NewDesc("candor_report_memory_ratio",
				"Estimated memory that all reports and their Findings need, divided by the limit. Above 1, Candor omits entries.", nil, nil),
			incomplete: prometheus.NewDesc("candor_reports_incomplete",
				"Number of reports whose entries are omitted to save memory, by reason: namespace_limit or cluster_limit.", []string{"reason"}, nil),
		},
		explanations: &explanationsCollector{
			cache:           c,
			byStatus:        prometheus.NewDesc("candor_explanations", "Number of Explanations, by status: Pending, InProgress, Explained or Failed.", []string{"status"}, nil),
			budgetRemaining: prometheus.NewDesc("candor_budget_remaining", "Remaining cluster-wide LLM budget, by unit: calls or tokens.", []string{"unit"}, nil),
			paused:          prometheus.NewDesc("candor_llm_paused", "1 while requests to the LLM service are paused after failures, 0 otherwise.", nil, nil),
		},
	}
	// Findings and IDs change in bursts, and increase() misses the first burst unless the series already exists.
	for rank := findings.Low; rank <= findings.Critical; rank++ {
		severity := string(rank.Severity())
		m.entriesNew.WithLabelValues(severity)
		m.entriesFixed.WithLabelValues(severity)
		m.fixTime.WithLabelValues(severity)
		m.resolutionTime.WithLabelValues(severity)
		for _, outcome := range outcomes {
			m.transitions.WithLabelValues(string(outcome), severity)
		}
	}
	return m
}

// WithMemoryLimit makes m compare the closed Findings with the container's memory limit in bytes, unless that is zero. It returns m.
func (m *Metrics) WithMemoryLimit(limit int64) *Metrics {
	m.findings.capacity = history.Capacity(limit)
	return m
}

// WithPool makes m report the memory usage of a pool, and returns m.
func (m *Metrics) WithPool(reports *pool.Pool) *Metrics {
	m.memory.pool = reports
	return m
}

// Collectors returns the collectors to register with Prometheus.
func (m *Metrics) Collectors() []prometheus.Collector {
	return []prometheus.Collector{
		m.reportsIngested, m.reportsDropped, m.transitions, m.resolutionTime, m.entriesNew, m.entriesFixed, m.fixTime,
		m.providerUp, m.findings, m.notifications, m.policies, m.explanations, m.memory, m.vex, m.containers, m.coveredContainers,
		m.suppressedContainers,
		m.owners, m.sources, m.alarms,
	}
}

// SetProviderUp sets candor_provider_up for a provider.
func (m *Metrics) SetProviderUp(name string, isUp bool) {
	value := 0.0
	if isUp {
		value = 1
	}
	m.providerUp.WithLabelValues(name).Set(value)
}

// SetCoverage sets the candor_coverage_* metrics.
func (m *Metrics) SetCoverage(total candorv1alpha1.Coverage) {
	m.containers.Set(float64(total.Containers))
	m.coveredContainers.Set(float64(total.CoveredContainers))
	m.suppressedContainers.Set(float64(total.SuppressedContainers))
}

// CountReport increments candor_reports_ingested_total.
func (m *Metrics) CountReport(providerName, result string) {
	m.reportsIngested.WithLabelValues(providerName, result).Inc()
}

// CountDroppedReport increments candor_reports_dropped_total.
func (m *Metrics) CountDroppedReport(providerName, reason string) {
	m.reportsDropped.WithLabelValues(providerName, reason).Inc()
}

// CountTransition records a change in f's outcome. If f is now resolved by a fix, openFor is recorded as its resolution time.
func (m *Metrics) CountTransition(f *candorv1alpha1.Finding, openFor time.Duration) {
	m.transitions.WithLabelValues(string(f.Status.VerificationOutcome), string(f.Spec.Severity)).Inc()
	if f.Status.VerificationOutcome == candorv1alpha1.OutcomeResolved && !f.Spec.Tracking.UnconfirmedRemoval {
		m.resolutionTime.WithLabelValues(string(f.Spec.Severity)).Observe(openFor.Seconds())
	}
}

// CountEntries records the IDs that a write to a Finding's history has opened and fixed.
func (m *Metrics) CountEntries(changes history.Changes) {
	for _, item := range changes.Opened {
		if !item.Suppressed {
			m.entriesNew.WithLabelValues(string(item.Severity)).Inc()
		}
	}
	for _, item := range changes.Fixed {
		if !item.Suppressed {
			m.entriesFixed.WithLabelValues(string(item.Severity)).Inc()
			m.fixTime.WithLabelValues(string(item.Severity)).Observe(item.TimeToFix().Seconds())
		}
	}
}

// CountNotification increments the notification counter once for each event in message. A message without events counts as one
// notification.
func (m *Metrics) CountNotification(message sinkformat.Message, err error) {
	outcome := "delivered"
	if err != nil {
		outcome = "failed"
	}
	if len(message.Events) == 0 {
		m.notifications.WithLabelValues(string(message.Sink.Type), string(message.Kind), outcome).Inc()
	}
	for _, event := range message.Events {
		m.notifications.WithLabelValues(string(message.Sink.Type), string(event.Type), outcome).Inc()
	}
}

// memoryCollector reports the state of the pool's limits.
type memoryCollector struct {
	pool              *pool.Pool
	usage, incomplete *prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c *memoryCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.usage
	ch <- c.incomplete
}

// Collect implements prometheus.Collector.
func (c *memoryCollector) Collect(ch chan<- prometheus.Metric) {
	if c.pool == nil {
		return
	}
	usage := c.pool.Usage()
	ch <- prometheus.MustNewConstMetric(c.usage, prometheus.GaugeValue, float64(usage.Needed)/float64(usage.Limit))
	for reason, count := range usage.Incomplete {
		ch <- prometheus.MustNewConstMetric(c.incomplete, prometheus.GaugeValue, float64(count), reason)
	}
}

// policiesCollector reports the sinks and the providers in the cached policies.
type policiesCollector struct {
	cache                   ctrlcache.Cache
	sinks, providerSelected *prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c *policiesCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.sinks
	ch <- c.providerSelected
}

// Collect implements prometheus.Collector.
func (c *policiesCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	policies, err := cache.LoadPolicies(ctx, c.cache, "")
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.sinks, err)
		return
	}
	all := policies.All()
	for _, name := range provider.ReportTypes().Providers() {
		value := 0.0
		if _, isSelected := policy.FilterFor(all, name); isSelected {
			value = 1
		}
		ch <- prometheus.MustNewConstMetric(c.providerSelected, prometheus.GaugeValue, value, name)
	}
	type labels struct{ sinkType, reason string }
	counts := map[labels]int{}
	for _, p := range all {
		for _, sink := range notify.SinksOf(&p) {
			status := notify.StatusOf(&p, sink.Name)
			if ready := meta.FindStatusCondition(status.Conditions, candorv1alpha1.ConditionReady); ready != nil {
				counts[labels{string(sink.Type), ready.Reason}]++
			}
		}
	}
	for l, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.sinks, prometheus.GaugeValue, float64(n), l.sinkType, l.reason)
	}
}

// sourcesCollector reports the conditions about exploit data and Git. Their failures stop messages and pull requests without any other sign.
type sourcesCollector struct {
	cache                      ctrlcache.Cache
	exploitDataUp, gitFailures *prometheus.Desc
}

func newSourcesCollector(c ctrlcache.Cache) *sourcesCollector {
	return &sourcesCollector{
		cache: c,
		exploitDataUp: prometheus.NewDesc("candor_exploit_data_up",
			"1 if all sources in the OperatingPolicy's spec.exploitData have current data, 0 otherwise. Exported only if there is a source.", nil, nil),
		gitFailures: prometheus.NewDesc("candor_git_access_failures",
			"Number of policies whose GitAvailable condition is False, and of ImageUpdates whose credentials the Git server has rejected, by reason.",
			[]string{"reason"}, nil),
	}
}

// Describe implements prometheus.Collector.
func (c *sourcesCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.exploitDataUp
	ch <- c.gitFailures
}

// Collect implements prometheus.Collector.
func (c *sourcesCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()

	failures, err := c.countGitFailures(ctx)
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.gitFailures, err)
	}
	for reason, n := range failures {
		ch <- prometheus.MustNewConstMetric(c.gitFailures, prometheus.GaugeValue, float64(n), reason)
	}

	switch operating, err := cache.GetOperatingPolicy(ctx, c.cache); {
	case err != nil:
		ch <- prometheus.NewInvalidMetric(c.exploitDataUp, err)
	case operating == nil:
	case meta.IsStatusConditionTrue(operating.Status.Conditions, candorv1alpha1.ConditionExploitDataAvailable):
		ch <- prometheus.MustNewConstMetric(c.exploitDataUp, prometheus.GaugeValue, 1)
	case meta.IsStatusConditionFalse(operating.Status.Conditions, candorv1alpha1.ConditionExploitDataAvailable):
		ch <- prometheus.MustNewConstMetric(c.exploitDataUp, prometheus.GaugeValue, 0)
	}
}

func (c *sourcesCollector) countGitFailures(ctx context.Context) (map[string]int, error) {
	policies, err := cache.LoadPolicies(ctx, c.cache, metav1.NamespaceAll)
	if err != nil {
		return nil, err
	}

	failures := map[string]int{candorv1alpha1.ReasonGitUnauthorized: 0}
	var usesGit bool
	for _, p := range policies.All() {
		switch available := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionGitAvailable); {
		case available == nil:
		case available.Status == metav1.ConditionFalse:
			failures[available.Reason]++
		default:
			usesGit = true
		}
	}
	if !usesGit { // the cache may have no ImageUpdates
		return failures, nil
	}

	// A policy tests its token only once a day, so an ImageUpdate notices the expiry first.
	updates, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.ImageUpdate{})
	for _, u := range updates {
		condition := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionPullRequest)
		if condition != nil && condition.Reason == candorv1alpha1.ReasonGitUnauthorized {
			failures[condition.Reason]++
		}
	}
	return failures, err
}

// alarmsCollector counts the workloads that have failed with an update.
type alarmsCollector struct {
	cache  ctrlcache.Cache
	failed *prometheus.Desc
}

func newAlarmsCollector(c ctrlcache.Cache) *alarmsCollector {
	return &alarmsCollector{cache: c, failed: prometheus.NewDesc("candor_failed_rollouts",
		"Number of workloads that have failed with an update or are down with it. The values of both labels are true and false.",
		[]string{"down", "staging"}, nil)}
}

// Describe implements prometheus.Collector.
func (c *alarmsCollector) Describe(ch chan<- *prometheus.Desc) { ch <- c.failed }

// Collect implements prometheus.Collector.
func (c *alarmsCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()

	alarms, err := c.listAlarms(ctx)
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.failed, err)
		return
	}

	type labels struct{ isDown, isStaging bool }
	counts := map[labels]float64{{false, false}: 0, {false, true}: 0, {true, false}: 0, {true, true}: 0}
	for _, a := range alarms {
		counts[labels{a.Down, a.Staging}]++
	}
	for l, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.failed, prometheus.GaugeValue, n, strconv.FormatBool(l.isDown), strconv.FormatBool(l.isStaging))
	}
}

func (c *alarmsCollector) listAlarms(ctx context.Context) ([]rollout.Alarm, error) {
	policies, err := cache.LoadPolicies(ctx, c.cache, metav1.NamespaceAll)
	hasFixes := slices.ContainsFunc(policies.Namespaced, func(p candorv1alpha1.SignalPolicy) bool { return p.Spec.Fixes != nil }) ||
		slices.ContainsFunc(policies.Cluster, func(p candorv1alpha1.ClusterSignalPolicy) bool { return p.Spec.Fixes != nil })
	if err != nil || !hasFixes { // the cache may have no ImageUpdates
		return nil, err
	}

	updates, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.ImageUpdate{})
	return rollout.ListAlarms(updates...), err
}

// findingsCollector counts the cached Findings on every scrape. It keeps no state, so the counts are correct after a restart.
type findingsCollector struct {
	cache                                              ctrlcache.Cache
	byOutcome, suppressed, exploited, overdue, entries *prometheus.Desc
	closedRatio                                        *prometheus.Desc
	capacity                                           int64
}

// Describe implements prometheus.Collector.
func (c *findingsCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.byOutcome
	ch <- c.suppressed
	ch <- c.exploited
	ch <- c.overdue
	ch <- c.entries
	ch <- c.closedRatio
}

// Collect implements prometheus.Collector.
func (c *findingsCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	list, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.Finding{})
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.byOutcome, err)
		return
	}
	type labels struct{ severity, outcome string }
	counts, suppressed := map[labels]int{}, 0
	exploited, overdue := map[candorv1alpha1.Severity]int{}, map[candorv1alpha1.Severity]int{}
	entries := map[candorv1alpha1.Severity]int32{}
	closed := 0
	for _, f := range list {
		status := &f.Status
		if status.VerificationOutcome != "" && !verify.IsOpen(status.VerificationOutcome) {
			closed++
		}
		if meta.IsStatusConditionTrue(status.Conditions, candorv1alpha1.ConditionSuppressed) {
			suppressed++
			continue
		}
		counts[labels{string(status.Severity), string(status.VerificationOutcome)}]++
		if status.ExploitedDate != "" && verify.IsOpen(status.VerificationOutcome) {
			exploited[status.Severity]++
		}
		if meta.IsStatusConditionTrue(status.Conditions, candorv1alpha1.ConditionOverdue) {
			overdue[status.Severity]++
		}
		if h := f.Spec.History; h != nil && verify.IsOpen(status.VerificationOutcome) {
			for _, s := range h.BySeverity {
				entries[s.Severity] += s.Open
			}
		}
	}
	for rank := findings.Low; rank <= findings.Critical; rank++ {
		severity := rank.Severity()
		ch <- prometheus.MustNewConstMetric(c.exploited, prometheus.GaugeValue, float64(exploited[severity]), string(severity))
		ch <- prometheus.MustNewConstMetric(c.overdue, prometheus.GaugeValue, float64(overdue[severity]), string(severity))
		ch <- prometheus.MustNewConstMetric(c.entries, prometheus.GaugeValue, float64(entries[severity]), string(severity))
	}
	for l, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.byOutcome, prometheus.GaugeValue, float64(n), l.severity, l.outcome)
	}
	ch <- prometheus.MustNewConstMetric(c.suppressed, prometheus.GaugeValue, float64(suppressed))
	if c.capacity > 0 {
		ch <- prometheus.MustNewConstMetric(c.closedRatio, prometheus.GaugeValue, float64(closed)/float64(c.capacity))
	}
}

// explanationsCollector counts the cached Explanations, and reads the LLM budget and pause state from the OperatingPolicy's status.
type explanationsCollector struct {
	cache                             ctrlcache.Cache
	byStatus, budgetRemaining, paused *prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c *explanationsCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.byStatus
	ch <- c.budgetRemaining
	ch <- c.paused
}

// Collect implements prometheus.Collector.
func (c *explanationsCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	explanations, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.Explanation{})
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.byStatus, err)
		return
	}
	counts := map[string]int{candorv1alpha1.ReasonPending: 0, candorv1alpha1.ReasonInProgress: 0, candorv1alpha1.ReasonExplained: 0, candorv1alpha1.ReasonFailed: 0}
	for _, e := range explanations {
		if ready := meta.FindStatusCondition(e.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil {
			counts[ready.Reason]++
		}
	}
	for status, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.byStatus, prometheus.GaugeValue, float64(n), status)
	}
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, c.cache)
	if err != nil || operatingPolicy == nil || operatingPolicy.Status.Budget == nil {
		return
	}
	ch <- prometheus.MustNewConstMetric(c.budgetRemaining, prometheus.GaugeValue, float64(operatingPolicy.Status.Budget.CallsLeft), "calls")
	ch <- prometheus.MustNewConstMetric(c.budgetRemaining, prometheus.GaugeValue, float64(operatingPolicy.Status.Budget.TokensLeft), "tokens")
	paused := 0.0
	if meta.IsStatusConditionTrue(operatingPolicy.Status.Conditions, candorv1alpha1.ConditionLLMPaused) {
		paused = 1
	}
	ch <- prometheus.MustNewConstMetric(c.paused, prometheus.GaugeValue, paused)
}

// vexCollector counts the cached VEXSources on every scrape.
type vexCollector struct {
	cache    ctrlcache.Cache
	byReason *prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c *vexCollector) Describe(ch chan<- *prometheus.Desc) { ch <- c.byReason }

// Collect implements prometheus.Collector.
func (c *vexCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	sources, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.VEXSource{})
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.byReason, err)
		return
	}
	counts := map[string]int{
		candorv1alpha1.ReasonActive: 0, candorv1alpha1.ReasonNoMatch: 0,
		candorv1alpha1.ReasonDocumentUnavailable: 0, candorv1alpha1.ReasonDocumentInvalid: 0,
	}
	for _, s := range sources {
		if ready := meta.FindStatusCondition(s.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil {
			counts[ready.Reason]++
		}
	}
	for reason, n := range counts {
		ch <- prometheus.MustNewConstMetric(c.byReason, prometheus.GaugeValue, float64(n), reason)
	}
}

const (
	// maxOwners limits the series, because teams choose their own labels.
	maxOwners = 100
	// noOwner and otherOwners are not valid values of a Kubernetes label, so no team can have these names.
	noOwner, otherOwners = "_none", "_other"
)

// ownersCollector counts the cached Findings of each owner on every scrape.
type ownersCollector struct {
	cache                    ctrlcache.Cache
	open, exploited, overdue *prometheus.Desc
}

func newOwnersCollector(c ctrlcache.Cache) *ownersCollector {
	return &ownersCollector{
		cache: c,
		open: prometheus.NewDesc("candor_owner_findings", "Number of open, unsuppressed Findings, by owner and severity. Exported only if "+
			"the OperatingPolicy sets spec.ownerLabel. The 100 owners with the most Findings are named, and the others count as _other. "+
			"Findings without an owner count as _none.", []string{"owner", "severity"}, nil),
		exploited: prometheus.NewDesc("candor_owner_findings_exploited",
			"Number of the Findings in candor_owner_findings that have known exploits, by owner.", []string{"owner"}, nil),
		overdue: prometheus.NewDesc("candor_owner_findings_overdue",
			"Number of the Findings in candor_owner_findings whose deadline has passed, by owner.", []string{"owner"}, nil),
	}
}

// Describe implements prometheus.Collector.
func (c *ownersCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.open
	ch <- c.exploited
	ch <- c.overdue
}

// Collect implements prometheus.Collector.
func (c *ownersCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	list, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.Finding{})
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.open, err)
		return
	}
	for owner, counts := range countByOwner(list) {
		for severity, n := range counts.open {
			ch <- prometheus.MustNewConstMetric(c.open, prometheus.GaugeValue, float64(n), owner, string(severity))
		}
		ch <- prometheus.MustNewConstMetric(c.exploited, prometheus.GaugeValue, float64(counts.exploited), owner)
		ch <- prometheus.MustNewConstMetric(c.overdue, prometheus.GaugeValue, float64(counts.overdue), owner)
	}
}

type ownerCounts struct {
	open               map[candorv1alpha1.Severity]int
	exploited, overdue int
}

// countByOwner counts the open, unsuppressed Findings that Candor has labeled.
func countByOwner(list []*candorv1alpha1.Finding) map[string]*ownerCounts {
	byOwner := map[string][]*candorv1alpha1.Finding{}
	for _, f := range list {
		isSuppressed := meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
		if f.Labels[candorv1alpha1.LabelSeverity] != "" && verify.IsOpen(f.Status.VerificationOutcome) && !isSuppressed {
			byOwner[f.Owner()] = append(byOwner[f.Owner()], f)
		}
	}
	all := map[string]*ownerCounts{}
	add := func(owner string, findings []*candorv1alpha1.Finding) {
		for _, f := range findings {
			if all[owner] == nil {
				all[owner] = &ownerCounts{open: map[candorv1alpha1.Severity]int{}}
			}
			all[owner].open[f.Status.Severity]++
			if f.Status.ExploitedDate != "" {
				all[owner].exploited++
			}
			if meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue) {
				all[owner].overdue++
			}
		}
	}
	add(noOwner, byOwner[""])
	delete(byOwner, "")
	for i, owner := range slices.SortedFunc(maps.Keys(byOwner), func(a, b string) int {
		return cmp.Or(len(byOwner[b])-len(byOwner[a]), cmp.Compare(a, b))
	}) {
		if i < maxOwners {
			add(owner, byOwner[owner])
		} else {
			add(otherOwners, byOwner[owner])
		}
	}
	return all
}
