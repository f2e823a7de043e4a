// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package pool holds the manager's reports in memory. It stores the entries of each image once, and each ID and package once.
//
// The pool has a memory limit for the cluster and one for each namespace. Above a limit, it first omits the namespaces that no policy
// selects, and then the least severe entries from all of the affected reports. If even the CRITICAL entries do not fit, it omits the
// reports that arrive last. A report with omitted entries is partial, so it cannot prove that a problem was fixed.
//
// The pool knows how much memory each severity needs, so the omitted severities do not depend on the order in which reports arrive.
package pool

import (
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
)

// namespaceShares is the number of namespaces that can fill the pool.
const namespaceShares = 3

var namespaceLimit, clusterLimit = new(findings.DropNamespaceLimit), new(findings.DropClusterLimit)

// Pool holds the latest version of each report, by provider, namespace and name. It is safe for concurrent use.
type Pool struct {
	// IsSelected reports whether a policy applies to a namespace. The Pool calls it for a namespace's first report, and in Recover. Replace
	// it only before the first Add.
	IsSelected func(namespace string) bool

	mu         sync.RWMutex
	contents   contents
	unpacked   unpacked
	cluster    budget
	namespaces map[string]*namespace
	images     imageIndex
	// spare holds the namespaces that no policy selects and that are not omitted yet.
	spare    sets.Set[*namespace]
	version  uint64
	handlers []func(namespace string)
}

type namespace struct {
	pool *Pool
	name string
	budget
	reports map[key]*Report
	// isOmitted is true if no policy selects the namespace, and the cluster has needed its memory.
	isOmitted bool
}

// New returns a Pool with a limit in bytes. The limit includes an estimate for the reports' Findings and workloads.
func New(limit int) *Pool {
	return &Pool{
		contents: contents{byHash: map[findings.Content]*content{}, byList: map[findings.Content]*content{}, texts: map[string]*text{}},
		cluster:  newBudget(limit), namespaces: map[string]*namespace{}, spare: sets.New[*namespace](),
		images:     imageIndex{},
		IsSelected: func(string) bool { return true },
	}
}

// AddHandler registers a function to call after the Pool has omitted or restored entries of reports that it already had.
func (p *Pool) AddHandler(handler func(namespace string)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers = append(p.handlers, handler)
}

// update runs change with the lock held, and then calls the handlers for the namespaces that change returns.
func (p *Pool) update(change func() (namespaces []string)) {
	p.mu.Lock()
	namespaces, handlers := change(), p.handlers
	p.mu.Unlock()
	for _, handler := range handlers {
		for _, namespace := range namespaces {
			handler(namespace)
		}
	}
}

// Add stores a report as read from the API server. It replaces the previous report with that name, whatever its UID.
func (p *Pool) Add(reportType findings.ReportType, object *unstructured.Unstructured) *Report {
	scans, drop := readScans(reportType, object)
	r := &Report{
		PartialObjectMetadata: emptyMetadata, key: key{reportType.Provider, object.GetName()},
		resourceVersion: object.GetResourceVersion(), drop: drop,
	}
	name := object.GetNamespace()
	p.mu.RLock()
	isKnown := p.namespaces[name] != nil
	p.mu.RUnlock()
	isSpare := !isKnown && !p.IsSelected(name)
	p.update(func() []string {
		if p.namespaces[name] == nil {
			p.namespaces[name] = &namespace{pool: p, name: name, reports: map[key]*Report{}, budget: newBudget(p.cluster.limit / namespaceShares)}
			p.setSelected(p.namespaces[name], !isSpare)
		}
		r.namespace = p.namespaces[name]
		changed := p.store(r, scans, reportType.IsCombined && len(scans) > 1)
		r.isUnlisted = len(r.parts) < len(scans)
		return changed
	})
	return r
}

// store sets r's content and makes room for it. It returns the namespaces whose other reports have lost entries.
func (p *Pool) store(r *Report, scans []scan, canOmitSubjects bool) (changed []string) {
	n, parts := r.namespace, make([]part, len(scans))
	for i, s := range scans {
		parts[i] = part{s.subject, s.updated, p.contents.get(s)}
		p.contents.use(parts[i].content, s)
	}
	if old := n.reports[r.key]; old != nil {
		p.count(old, -1)
		p.releaseContents(old)
	}
	r.parts, r.floor, r.missingBytes, n.reports[r.key] = parts, findings.Unknown, 0, r
	p.count(r, 1)
	p.markChanged(r)
	return p.makeRoom(r, canOmitSubjects)
}

func (p *Pool) markChanged(r *Report) {
	p.version++
	r.version = p.version
}

func (p *Pool) releaseContents(r *Report) {
	for _, part := range r.parts {
		if part.content != nil {
			p.contents.release(part.content, r.floor)
		}
	}
}

// CountRevisions adds n cached revisions without replicas, such as a Deployment's old ReplicaSets, to the cluster's usage. n is negative
// after revisions are deleted.
func (p *Pool) CountRevisions(n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cluster.need.add(nothing, n*revisionBytes)
}

// Release frees a deleted report. It does nothing if the Pool has another resourceVersion of that report.
func (p *Pool) Release(deleted *Report) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := p.namespaces[deleted.namespace.name]; n != nil {
		if r := n.reports[deleted.key]; r != nil && r.resourceVersion == deleted.resourceVersion {
			p.remove(r)
		}
	}
}

// ReleaseAll frees all reports of a provider.
func (p *Pool) ReleaseAll(provider string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, n := range p.namespaces {
		for _, r := range n.reports {
			if r.provider == provider {
				p.remove(r)
			}
		}
	}
}

func (p *Pool) remove(r *Report) {
	p.count(r, -1)
	p.releaseContents(r)
	if delete(r.namespace.reports, r.key); len(r.namespace.reports) == 0 {
		delete(p.namespaces, r.namespace.name)
		p.spare.Delete(r.namespace)
	}
}

// Restore replaces r's entries with those in object, as far as they fit. It returns false if r has been replaced, or if object has another
// resourceVersion.
func (p *Pool) Restore(reportType findings.ReportType, r *Report, object *unstructured.Unstructured) (isRestored bool) {
	scans, _ := readScans(reportType, object)
	p.update(func() []string {
		if isRestored = r.namespace.reports[r.key] == r && r.resourceVersion == object.GetResourceVersion(); !isRestored {
			return nil
		}
		return append(p.store(r, scans, r.isUnlisted), r.namespace.name)
	})
	return isRestored
}

// Usage is the state of a Pool's limits.
type Usage struct {
	// Needed is the estimated number of bytes that all entries would need, except for those that a namespace's limit omits and those of
	// reports that are omitted as a whole.
	Needed, Limit int
	// Incomplete counts the reports with omitted entries, by the reason of their Drop. It skips the namespaces that no policy selects.
	Incomplete map[string]int
}

// Usage returns the current usage.
func (p *Pool) Usage() Usage {
	p.mu.RLock()
	defer p.mu.RUnlock()
	u := Usage{p.cluster.need[findings.Unknown], p.cluster.limit, map[string]int{*namespaceLimit: 0, *clusterLimit: 0}}
	for _, n := range p.namespaces {
		for _, r := range n.reports {
			if r.floor != findings.Unknown && !n.isOmitted && !p.spare.Has(n) {
				u.Incomplete[*r.limit]++
			}
		}
	}
	return u
}
