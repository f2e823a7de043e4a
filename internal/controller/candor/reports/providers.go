// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package reports holds the reports of all providers, and reads the workloads that they describe.
package reports

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/crdgate"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// Gate provides the cache of one provider's reports. A *crdgate.Gate implements it.
type Gate interface {
	Cache() (ctrlcache.Cache, bool)
	State() crdgate.State
	AddEventHandler(handler func(crdgate.State))
}

// Providers holds the report types that Candor can read, and the gates and pollers that cache their reports.
type Providers struct {
	ReportTypes findings.ReportTypes
	// ClusterNamespace stores the Findings about cluster-scoped resources. It can be empty if the manager runs outside a cluster.
	ClusterNamespace string
	// Gates maps each provider's name to the gate that watches its CRD. It is empty if the report controller is disabled.
	Gates map[string]Gate
	// Pollers maps the name of each provider that has no CRD to its Poller. It is empty if the report controller is disabled.
	Pollers map[string]*Poller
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

// Cache returns the cache of a provider's reports. The second result is false until the cache has synced.
func (p *Providers) Cache(provider string) (ctrlcache.Cache, bool) {
	gate, ok := p.Gates[provider]
	if !ok {
		return nil, false
	}
	return gate.Cache()
}

// State returns the state of a provider. The second result is false if the provider is unknown or the report controller is disabled.
func (p *Providers) State(provider string) (crdgate.State, bool) {
	if poller, isPolled := p.Pollers[provider]; isPolled {
		return poller.State(), true
	}
	gate, ok := p.Gates[provider]
	if !ok {
		return crdgate.State{}, false
	}
	return gate.State(), true
}

// AddStateHandler registers a function to call after a provider's state has changed.
func (p *Providers) AddStateHandler(handler func(provider string, state crdgate.State)) {
	for provider, gate := range p.Gates {
		gate.AddEventHandler(func(state crdgate.State) { handler(provider, state) })
	}
	for provider, poller := range p.Pollers {
		poller.AddEventHandler(func(state crdgate.State) { handler(provider, state) })
	}
}

// indexSubject indexes reports by the BucketKey of their subjects, and by the IndexKey of the placeholder subjects.
const indexSubject = "subject"

// anyPod is a placeholder subject. Every report about a pod is indexed under anyPod as well as under that pod.
var anyPod = reader.Ref{Kind: reader.PodKind}

// unlisted is the placeholder subject of the reports whose subjects did not fit in memory.
var unlisted = reader.Ref{}

// ReportIndexers returns the indexers that a cache of reports needs in addition to the namespace index.
func ReportIndexers() toolscache.Indexers {
	return toolscache.Indexers{indexSubject: func(o any) ([]string, error) { return subjectKeys(o.(*pool.Report)), nil }}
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
func (p *Providers) List(ctx context.Context, reportType findings.ReportType, index, key string) ([]*pool.Report, error) {
	if poller, isPolled := p.Pollers[reportType.Provider]; isPolled {
		return poller.List(index, key)
	}
	reportCache, isServing := p.Cache(reportType.Provider)
	if !isServing {
		return nil, nil
	}
	reports, err := cache.ListByIndex[*pool.Report](ctx, reportCache, EmptyReportObject(reportType), index, key)
	if err != nil {
		return nil, fmt.Errorf("listing the %ss for %s: %w", reportType.Kind.Kind, key, err)
	}
	return reports, nil
}

// ListAll is like List, but returns all of a provider's reports.
func (p *Providers) ListAll(ctx context.Context, reportType findings.ReportType) ([]*pool.Report, error) {
	if poller, isPolled := p.Pollers[reportType.Provider]; isPolled {
		return poller.ListAll(), nil
	}
	reportCache, isServing := p.Cache(reportType.Provider)
	if !isServing {
		return nil, nil
	}
	indexer, err := cache.GetIndexer(ctx, reportCache, EmptyReportObject(reportType))
	if err != nil {
		return nil, fmt.Errorf("listing the %ss: %w", reportType.Kind.Kind, err)
	}
	return cache.AsObjects[*pool.Report](indexer.List()), nil
}

// IsStarting reports whether a provider's reports may exist but have not been listed yet.
func (p *Providers) IsStarting(provider string) bool {
	state, isWatched := p.State(provider)
	_, isServing := p.Cache(provider)
	isServing = isServing || p.Pollers[provider] != nil && state.Phase == crdgate.Serving
	return isWatched && !isServing && state.Phase != crdgate.Absent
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

// EmptyReportObject returns the value that selects the informer for a type of report. The informer holds pool.Reports, so it cannot be
// read through a client.
func EmptyReportObject(reportType findings.ReportType) *unstructured.Unstructured {
	report := &unstructured.Unstructured{}
	report.SetGroupVersionKind(reportType.Kind)
	return report
}
