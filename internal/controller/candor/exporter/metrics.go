// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package exporter exports a series for each open, unsuppressed vulnerability, so that a central Prometheus can combine many clusters.
package exporter

import (
	"context"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage/exposure"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

const (
	// MaxIDs is the maximum number of vulnerabilities that have their own series.
	MaxIDs = 1000
	// The series are computed after a change, but at most once in minInterval. maxInterval lets vulnerabilities stop being recent.
	minInterval, maxInterval = 2 * time.Second, time.Hour
)

var (
	containers = prometheus.NewDesc("candor_vulnerability_containers",
		"Number of containers in which a vulnerability is open and unsuppressed. Requires --vulnerability-metrics.",
		[]string{"id", "severity", "exploited", "fixable"}, nil)
	firstSeen = prometheus.NewDesc("candor_vulnerability_first_seen_timestamp_seconds",
		"Unix time when an open, unsuppressed vulnerability was first seen. backlog is true if the first day of scans or a wider policy found it. "+
			"Requires --vulnerability-metrics.", []string{"id", "backlog"}, nil)
	open = prometheus.NewDesc("candor_vulnerabilities_open",
		"Number of distinct open, unsuppressed vulnerabilities, including omitted ones. Requires --vulnerability-metrics.", nil, nil)
	omitted = prometheus.NewDesc("candor_vulnerabilities_omitted",
		"Number of open, unsuppressed vulnerabilities that have no series because of the limit of 1,000. Requires --vulnerability-metrics.", nil, nil)
)

// Exporter is a Prometheus collector. It has no series unless its manager is the leader and has read all Findings, because a partial list
// would make vulnerabilities look fixed.
type Exporter struct {
	Clock clock.Clock

	series atomic.Pointer[[]prometheus.Metric]
}

// Describe implements prometheus.Collector.
func (e *Exporter) Describe(ch chan<- *prometheus.Desc) {
	for _, desc := range []*prometheus.Desc{containers, firstSeen, open, omitted} {
		ch <- desc
	}
}

// Collect implements prometheus.Collector. It only passes on the latest result.
func (e *Exporter) Collect(ch chan<- prometheus.Metric) {
	if series := e.series.Load(); series != nil {
		for _, metric := range *series {
			ch <- metric
		}
	}
}

// SetupWithManager makes the leader watch the Findings. The manager's cache cannot be used, because it drops their IDs.
func (e *Exporter) SetupWithManager(mgr manager.Manager) error {
	source, err := listwatch.New(mgr.GetConfig(), mgr.GetHTTPClient(), candorv1alpha1.GroupVersion.WithResource("findings"),
		listwatch.Typed(&candorv1alpha1.Finding{}), summarize)
	if err != nil {
		return err
	}
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error { return e.run(ctx, source) }))
}

// summarized replaces a Finding in the informer.
type summarized struct {
	metav1.PartialObjectMetadata
	summary *exposure.Summary
}

func summarize(object any) (any, error) {
	f, isFinding := object.(*candorv1alpha1.Finding)
	if !isFinding {
		return nil, fmt.Errorf("expected a Finding, but got %T", object)
	}
	s := &summarized{summary: exposure.Summarize(f)}
	s.Namespace, s.Name, s.ResourceVersion = f.Namespace, f.Name, f.ResourceVersion
	return s, nil
}

func (e *Exporter) run(ctx context.Context, source toolscache.ListerWatcher) error {
	// The informer expects no type, because bookmarks are not summarized.
	informer := toolscache.NewSharedIndexInformerWithOptions(source, nil, toolscache.SharedIndexInformerOptions{ObjectDescription: "Finding"})
	changed := make(chan struct{}, 1)
	notify := func(any) {
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	handler := toolscache.ResourceEventHandlerFuncs{AddFunc: notify, UpdateFunc: func(_, o any) { notify(o) }, DeleteFunc: notify}
	if _, err := informer.AddEventHandler(handler); err != nil {
		return fmt.Errorf("watching Findings: %w", err)
	}
	go informer.RunWithContext(ctx)
	if !toolscache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		return nil
	}
	defer e.series.Store(nil)
	for ctx.Err() == nil {
		e.update(informer.GetStore().List())
		e.wait(ctx, minInterval, nil)
		e.wait(ctx, maxInterval, changed)
	}
	return nil
}

// wait returns after a duration, or earlier if ctx is done or a signal arrives.
func (e *Exporter) wait(ctx context.Context, duration time.Duration, signal <-chan struct{}) {
	timer := e.Clock.NewTimer(duration)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C():
	case <-signal:
	}
}

func (e *Exporter) update(objects []any) {
	summaries := make([]*exposure.Summary, len(objects))
	for i, o := range objects {
		summaries[i] = o.(*summarized).summary
	}
	var series []prometheus.Metric
	add := func(desc *prometheus.Desc, value int64, labels ...string) {
		series = append(series, prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, float64(value), labels...))
	}
	all := exposure.Count(summaries, e.Clock.Now())
	add(open, int64(len(all)))
	add(omitted, int64(max(0, len(all)-MaxIDs)))
	for _, v := range all[:min(len(all), MaxIDs)] {
		add(containers, int64(v.Containers), v.ID, v.Rank.String(), strconv.FormatBool(v.IsExploited), strconv.FormatBool(v.HasFix))
		add(firstSeen, v.FirstSeenTime().Unix(), v.ID, strconv.FormatBool(v.IsBacklog()))
	}
	e.series.Store(&series)
}
