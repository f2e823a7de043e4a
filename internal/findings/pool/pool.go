// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package pool holds the manager's reports in memory. It stores the entries of each image once, and each ID and package once.
//
// The pool has a memory limit for the cluster and one for each namespace. Above a limit, it omits the least severe entries from all of the
// affected reports. If even the CRITICAL entries do not fit, it omits the reports that arrive last. A report with omitted entries is
// partial, so it cannot prove that a problem was fixed.
package pool

import (
	"maps"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

// namespaceShares is the number of namespaces that can fill the pool.
const namespaceShares = 3

var namespaceLimit, clusterLimit = new(findings.DropNamespaceLimit), new(findings.DropClusterLimit)

// Pool holds the latest version of each report, by provider, namespace and name. It is safe for concurrent use.
type Pool struct {
	mu         sync.RWMutex
	contents   contents
	unpacked   unpacked
	cluster    budget
	namespaces map[string]*namespace
	version    uint64
	handlers   []func(namespace string)
}

type namespace struct {
	pool *Pool
	name string
	budget
	reports map[key]*Report
}

// New returns a Pool with a limit in bytes. The limit includes an estimate for the reports' Findings and workloads.
func New(limit int) *Pool {
	return &Pool{
		contents: contents{byHash: map[findings.Content]*content{}, byList: map[findings.Content]*content{}, texts: map[string]*text{}},
		cluster:  budget{limit: limit, users: map[*content]int32{}}, namespaces: map[string]*namespace{},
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
	p.update(func() []string {
		name := object.GetNamespace()
		if p.namespaces[name] == nil {
			p.namespaces[name] = &namespace{
				pool: p, name: name, reports: map[key]*Report{},
				budget: budget{limit: p.cluster.limit / namespaceShares, users: map[*content]int32{}},
			}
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
	n, previous := r.namespace, Report{}
	if old := n.reports[r.key]; old != nil {
		p.count(old, -1)
		previous.parts, previous.floor = old.parts, old.floor
		delete(n.reports, r.key)
	}
	r.parts, r.floor, r.missingBytes = make([]part, len(scans)), findings.Unknown, 0
	for i, s := range scans {
		c := p.contents.get(s)
		p.contents.use(c, s, nothing) // keeps c while other reports release it
		r.parts[i] = part{s.subject, s.updated, c}
	}
	held := Report{parts: slices.Clone(r.parts), floor: nothing}
	if p.count(r, 1); len(scans) > 0 && (n.isFull() || p.cluster.isFull()) {
		p.reject(r, canOmitSubjects)
	}
	changed = p.raiseFloors(n)
	if r.floor != nothing {
		if floor, limit := n.effectiveFloor(); r.countBelow(floor) > 0 {
			r.floor, r.limit = floor, limit
		}
		for i, s := range scans {
			p.contents.use(r.parts[i].content, s, r.floor)
		}
	}
	p.releaseContents(&held)
	p.releaseContents(&previous)
	p.version++
	r.version, n.reports[r.key] = p.version, r
	return changed
}

// reject omits all entries of a report that has just been counted. The subjects are kept if possible, so that the report's absence cannot
// be mistaken for a fix.
func (p *Pool) reject(r *Report, canOmitSubjects bool) {
	if r.limit = clusterLimit; r.namespace.isFull() {
		r.limit = namespaceLimit
	}
	needed := r.namespace.need[findings.Critical]
	p.count(r, -1)
	for i := range r.parts {
		r.parts[i].content = nil
	}
	if canOmitSubjects {
		r.parts = nil
	}
	p.count(r, 1)
	r.floor, r.missingBytes = nothing, needed-r.namespace.need[findings.Critical]
}

// count changes the budgets. A namespace gains nothing from sharing with other namespaces, so its limit does not depend on other tenants.
func (p *Pool) count(r *Report, sign int) {
	r.namespace.count(r, sign, func(c *content) *usage { return &c.alone })
	p.cluster.count(r, sign, func(c *content) *usage { return &c.added })
}

func (p *Pool) releaseContents(r *Report) {
	for _, part := range r.parts {
		if part.content != nil {
			p.contents.release(part.content, r.floor)
		}
	}
}

// raiseFloors omits entries until n and the cluster are within their limits. It returns the namespaces that have lost entries.
func (p *Pool) raiseFloors(n *namespace) (changed []string) {
	var affected []*namespace
	if n.raiseFloor() {
		affected = []*namespace{n}
	}
	if p.cluster.raiseFloor() {
		affected = slices.Collect(maps.Values(p.namespaces))
	}
	for _, n := range affected {
		floor, limit := n.effectiveFloor()
		before := p.version
		for _, r := range n.reports {
			if r.floor >= floor || r.countBelow(floor) == 0 {
				continue
			}
			for _, part := range r.parts {
				part.content.users[floor]++
			}
			p.releaseContents(r)
			p.version++
			r.floor, r.limit, r.version = floor, limit, p.version
		}
		if p.version != before {
			changed = append(changed, n.name)
		}
	}
	return changed
}

func (n *namespace) effectiveFloor() (floor findings.Rank, limit *string) {
	if n.floor >= n.pool.cluster.floor {
		return n.floor, namespaceLimit
	}
	return n.pool.cluster.floor, clusterLimit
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
	}
}

// Recover accepts less severe entries again where memory has become free. It returns the reports whose omitted entries would now fit.
// Read them again, and pass them to Restore or Add.
func (p *Pool) Recover() []*Report {
	p.mu.Lock()
	defer p.mu.Unlock()
	var reports []*Report
	freeInCluster := p.cluster.lowerFloor()
	for _, n := range p.namespaces {
		free := n.lowerFloor()
		floor, _ := n.effectiveFloor()
		for _, r := range n.reports {
			if r.floor == nothing && r.missingBytes <= min(free, freeInCluster) {
				free, freeInCluster = free-r.missingBytes, freeInCluster-r.missingBytes
				reports = append(reports, r)
			} else if r.floor != nothing && r.countBelow(r.floor) > r.countBelow(floor) {
				reports = append(reports, r)
			}
		}
	}
	return reports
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
	// Needed is the estimated number of bytes that all entries would need, except for those of reports that are omitted as a whole.
	Needed, Limit int
	// Incomplete counts the reports with omitted entries, by the reason of their Drop.
	Incomplete map[string]int
}

// Usage returns the current usage.
func (p *Pool) Usage() Usage {
	p.mu.RLock()
	defer p.mu.RUnlock()
	u := Usage{p.cluster.need[findings.Unknown], p.cluster.limit, map[string]int{*namespaceLimit: 0, *clusterLimit: 0}}
	for _, n := range p.namespaces {
		for _, r := range n.reports {
			if r.floor != findings.Unknown {
				u.Incomplete[*r.limit]++
			}
		}
	}
	return u
}
