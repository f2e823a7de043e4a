// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package reportstore holds the reports of all providers, and reads the workloads that they describe.
//
// Each type of report has its own cache, because the manager's cache cannot start if a watched CRD is missing, and scanners can be
// installed or removed at any time. Package crdgate runs a cache only while its CRD is installed and a policy selects its provider. A
// Poller, as for RHACS, runs whenever it is configured. Cached reports share their entries, so callers must not modify them.
//
// Pods are not cached, because even their metadata would use more memory than all reports combined. The report controller watches their
// changes without listing or storing them, to notice rollbacks.
package reportstore

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// Source caches the reports of one provider. A *crdgate.Gate and a *Poller implement it.
type Source interface {
	// Indexer holds the *pool.Reports, with the ReportIndexers. It is nil until the reports have been listed.
	Indexer() toolscache.Indexer
	State() crdgate.State
	AddEventHandler(handler func(crdgate.State))
}

// Providers holds the report types that Candor can read, and the sources that cache their reports.
type Providers struct {
	ReportTypes findings.ReportTypes
	// ClusterNamespace stores the Findings about cluster-scoped resources. It can be empty if the manager runs outside a cluster.
	ClusterNamespace string
	// Sources maps each provider's name to its source. It is empty if the report controller is disabled.
	Sources map[string]Source
	// Pool holds the entries of the cached reports.
	Pool *pool.Pool
	// Rejections holds the providers' Findings that could not be written.
	Rejections cache.Rejections

	mu             sync.RWMutex
	reportHandlers []func(findings.ReportType, *pool.Report)
}

// ReportChange describes a report that was added, replaced or deleted.
type ReportChange struct {
	// Old is nil if the report was added, and New is nil if it was deleted.
	Old, New *pool.Report
	// IsInitial is true if the report is part of the initial list.
	IsInitial bool
}

// AddReportHandler registers a function to call with each version of a report that is added, replaced or deleted after the initial list.
func (p *Providers) AddReportHandler(handler func(findings.ReportType, *pool.Report)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.reportHandlers = append(p.reportHandlers, handler)
}

// CallReportHandlers calls the functions registered with AddReportHandler.
func (p *Providers) CallReportHandlers(reportType findings.ReportType, report *pool.Report) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	for _, handler := range p.reportHandlers {
		handler(reportType, report)
	}
}

// indexer returns the cache of a provider's reports, or nil.
func (p *Providers) indexer(provider string) toolscache.Indexer {
	if source, exists := p.Sources[provider]; exists {
		return source.Indexer()
	}
	return nil
}

// State returns the state of a provider. The second result is false if the provider is unknown or the report controller is disabled.
func (p *Providers) State(provider string) (crdgate.State, bool) {
	if source, exists := p.Sources[provider]; exists {
		return source.State(), true
	}
	return crdgate.State{}, false
}

// AddStateHandler registers a function to call after a provider's state has changed.
func (p *Providers) AddStateHandler(handler func(provider string, state crdgate.State)) {
	for provider, source := range p.Sources {
		source.AddEventHandler(func(state crdgate.State) { handler(provider, state) })
	}
}

// indexSubject indexes reports by the BucketKey of their subjects, and by the IndexKey of the placeholder subjects.
const indexSubject = "subject"

// anyPod is a placeholder subject. Every report about a pod is indexed under anyPod as well as under that pod.
var anyPod = reader.Ref{Kind: reader.PodKind}

// unlisted is the placeholder subject of the reports whose subjects did not fit in memory.
var unlisted = reader.Ref{}

// ReportIndexers returns the indexers that a cache of reports needs.
func ReportIndexers() toolscache.Indexers {
	return toolscache.Indexers{
		toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc,
		indexSubject:              func(o any) ([]string, error) { return subjectKeys(o.(*pool.Report)), nil },
	}
}

func subjectKeys(report *pool.Report) []string {
	if report.IsUnlisted() {
		return []string{IndexKey(report.GetNamespace(), unlisted)}
	}
	subjects := report.Subjects()
	keys, isAboutPod := make([]string, 0, len(subjects)), false
	for _, subject := range subjects {
		keys = append(keys, cache.BucketKey(subject.Namespace, subject.Name))
		isAboutPod = isAboutPod || subject.Kind == reader.PodKind
	}
	if isAboutPod {
		keys = append(keys, IndexKey(subjects[0].Namespace, anyPod))
	}
	return keys
}

// List returns the cached reports that have the given key in an index. The result is empty if the provider's CRD is not installed.
func (p *Providers) List(_ context.Context, reportType findings.ReportType, index, key string) ([]*pool.Report, error) {
	indexer := p.indexer(reportType.Provider)
	if indexer == nil {
		return nil, nil
	}
	items, err := indexer.ByIndex(index, key)
	if err != nil {
		return nil, fmt.Errorf("listing the %ss for %s: %w", reportType.Kind.Kind, key, err)
	}
	return cache.AsObjects[*pool.Report](items), nil
}

// ListAll is like List, but returns all of a provider's reports.
func (p *Providers) ListAll(_ context.Context, reportType findings.ReportType) ([]*pool.Report, error) {
	if indexer := p.indexer(reportType.Provider); indexer != nil {
		return cache.AsObjects[*pool.Report](indexer.List()), nil
	}
	return nil, nil
}

// IsStarting reports whether a provider's reports may exist but have not been listed yet.
func (p *Providers) IsStarting(provider string) bool {
	state, isWatched := p.State(provider)
	return isWatched && state.Phase != crdgate.Absent && (state.Phase != crdgate.Serving || p.indexer(provider) == nil)
}

// Reports implements reader.Cluster.
func (p *Providers) Reports(ctx context.Context, reportType findings.ReportType, namespace string, resource reader.Ref) ([]findings.Report, error) {
	objects, err := p.ListAbout(ctx, reportType, namespace, resource)
	var reports []findings.Report
	for _, o := range objects {
		reports = append(reports, o.Read(resource.Kind, resource.Name)...)
	}
	return reports, err
}

// ListAbout returns the reports that may be about a resource.
func (p *Providers) ListAbout(ctx context.Context, reportType findings.ReportType, namespace string, resource reader.Ref) ([]*pool.Report, error) {
	key := IndexKey(namespace, anyPod)
	if resource != anyPod {
		key = cache.BucketKey(namespace, resource.Name)
	}
	reports, err := p.List(ctx, reportType, indexSubject, key)
	reports = slices.DeleteFunc(reports, func(r *pool.Report) bool {
		return resource != anyPod && !r.IsAbout(namespace, resource.Kind, resource.Name)
	})
	if err != nil || !reportType.IsCombined {
		return reports, err
	}
	if reportType.IsClusterScoped() {
		namespace = ""
	}
	others, err := p.List(ctx, reportType, indexSubject, IndexKey(namespace, unlisted))
	return append(reports, others...), err
}

// EmptyReportObject returns an object into which a client can read a report of the given type.
func EmptyReportObject(reportType findings.ReportType) *unstructured.Unstructured {
	report := &unstructured.Unstructured{}
	report.SetGroupVersionKind(reportType.Kind)
	return report
}
