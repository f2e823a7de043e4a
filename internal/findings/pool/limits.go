// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"maps"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// count changes the budgets. A namespace gains nothing from sharing with other namespaces, so its limit does not depend on other tenants.
// The cluster does not count the entries that the namespace's limit omits, so one namespace cannot raise the cluster's floor alone.
func (p *Pool) count(r *Report, sign int) {
	r.namespace.count(r, sign, findings.Unknown, func(c *content) *usage { return &c.alone })
	p.cluster.count(r, sign, r.namespace.floor, func(c *content) *usage { return &c.added })
	p.images.count(r, sign)
}

// setFloor changes the floor of a namespace's own limit, and reports whether it differs from the previous one.
func (p *Pool) setFloor(n *namespace, floor findings.Rank) bool {
	if floor == n.floor {
		return false
	}
	for _, r := range n.reports {
		p.count(r, -1)
	}
	n.floor = floor
	for _, r := range n.reports {
		p.count(r, 1)
	}
	return true
}

func (p *Pool) setSelected(n *namespace, isSelected bool) {
	if isSelected {
		n.isOmitted = false
		p.spare.Delete(n)
	} else if !n.isOmitted {
		p.spare.Insert(n)
	}
}

// makeRoom omits entries until r's namespace and the cluster are within their limits. It returns the namespaces whose other reports have
// lost entries.
func (p *Pool) makeRoom(r *Report, canOmitSubjects bool) (changed []string) {
	n := r.namespace
	var affected []*namespace
	if n.isFull() {
		p.reject(r, namespaceLimit, canOmitSubjects)
	} else if n.isOmitted {
		p.reject(r, clusterLimit, canOmitSubjects)
	}
	if p.setFloor(n, n.raisedFloor()) {
		affected = []*namespace{n}
	}
	for spare := range p.spare {
		if p.cluster.need[findings.Unknown] <= p.cluster.limit {
			break
		}
		p.omitNamespace(spare)
		changed = append(changed, spare.name)
	}
	if p.cluster.isFull() {
		p.reject(r, clusterLimit, canOmitSubjects)
	}
	if floor := p.cluster.raisedFloor(); floor != p.cluster.floor {
		p.cluster.floor, affected = floor, slices.Collect(maps.Values(p.namespaces))
	}
	p.applyFloor(r)
	for _, n := range affected {
		before := p.version
		for _, other := range n.reports {
			p.applyFloor(other)
		}
		if p.version != before {
			changed = append(changed, n.name)
		}
	}
	return changed
}

func (p *Pool) omitNamespace(n *namespace) {
	n.isOmitted = true
	p.spare.Delete(n)
	for _, r := range n.reports {
		p.reject(r, clusterLimit, false)
	}
}

// reject omits all entries of a report. The subjects are kept if possible, so that the report's absence cannot be mistaken for a fix.
func (p *Pool) reject(r *Report, limit *string, canOmitSubjects bool) {
	if r.floor == nothing || len(r.parts) == 0 {
		return
	}
	needed := r.namespace.need[findings.Critical]
	p.count(r, -1)
	p.releaseContents(r)
	for i := range r.parts {
		r.parts[i].content = nil
	}
	if canOmitSubjects {
		r.parts = nil
	}
	p.count(r, 1)
	r.floor, r.limit, r.missingBytes = nothing, limit, needed-r.namespace.need[findings.Critical]
	p.markChanged(r)
}

// applyFloor omits r's entries below the floor of its namespace or of the cluster.
func (p *Pool) applyFloor(r *Report) {
	floor, limit := r.namespace.effectiveFloor()
	if r.floor >= floor || r.countBelow(floor) == 0 {
		return
	}
	for _, part := range r.parts {
		part.content.users[floor]++
	}
	p.releaseContents(r)
	r.floor, r.limit = floor, limit
	p.markChanged(r)
}

func (n *namespace) effectiveFloor() (floor findings.Rank, limit *string) {
	if n.floor >= n.pool.cluster.floor {
		return n.floor, namespaceLimit
	}
	return n.pool.cluster.floor, clusterLimit
}

// Recover accepts less severe entries again where memory has become free. It returns the reports whose omitted entries would now fit,
// except in namespaces that no policy selects. Read them again, and pass them to Restore or Add.
func (p *Pool) Recover() []*Report {
	p.mu.RLock()
	namespaces := slices.Collect(maps.Values(p.namespaces))
	p.mu.RUnlock()
	isSelected := make([]bool, len(namespaces))
	for i, n := range namespaces {
		isSelected[i] = p.IsSelected(n.name)
	}
	var reports []*Report
	p.update(func() (changed []string) {
		for i, n := range namespaces {
			if p.namespaces[n.name] == n {
				floor, _ := n.loweredFloor()
				p.setFloor(n, floor)
				p.setSelected(n, isSelected[i])
			}
		}
		if p.cluster.floor != findings.Unknown { // a policy was deleted after the limit was reached
			for spare := range p.spare {
				p.omitNamespace(spare)
				changed = append(changed, spare.name)
			}
		}
		reports = p.listRestorable()
		return changed
	})
	return reports
}

func (p *Pool) listRestorable() (reports []*Report) {
	var freeInCluster int
	p.cluster.floor, freeInCluster = p.cluster.loweredFloor()
	for _, n := range p.namespaces {
		if n.isOmitted || p.spare.Has(n) {
			continue
		}
		_, free := n.loweredFloor()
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
