// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
)

// grant says where a user may list one kind.
type grant struct {
	isEverywhere bool
	// namespaces is sorted.
	namespaces []string
}

func (g grant) allows(namespace string) bool {
	_, isListed := slices.BinarySearch(g.namespaces, namespace)
	return g.isEverywhere || isListed
}

func (g grant) isEmpty() bool { return !g.isEverywhere && len(g.namespaces) == 0 }

// access says what a user may list. A missing kind is forbidden.
type access map[*kind]grant

// needsWorkloads reports whether the user sees pods or reports in a namespace. A workload only names their owner.
func (a access) needsWorkloads(namespace string) bool {
	return a[podKind].allows(namespace) || slices.ContainsFunc(reportKinds, func(k *kind) bool { return a[k].allows(namespace) })
}

type digest [sha256.Size]byte

// key is equal for users with the same access.
func (a access) key() digest {
	hash := sha256.New()
	for _, k := range allKinds {
		_, _ = fmt.Fprintln(hash, a[k].isEverywhere, a[k].namespaces)
	}
	return digest(hash.Sum(nil))
}

// visible holds the resources that one user may list.
type visible struct {
	access access
	states map[*kind]tableState
	// items is sorted by namespace and name.
	items map[*kind][]namedValue
	// namespaces lists the namespaces that the pages cover. It is not shown, because the user may be unable to list namespaces.
	namespaces []string
}

type namedValue struct {
	namespace, name string
	value           any
}

// filter returns the resources that a user may list. It is the only way from the store to a page.
func (s store) filter(a access) *visible {
	v := &visible{access: a, states: map[*kind]tableState{}, items: map[*kind][]namedValue{}, namespaces: s.namespacesOf(a[findingKind])}
	for _, k := range allKinds {
		v.states[k] = s[k].visit(a[k], func(namespace string, in *shelf) {
			for _, name := range slices.Sorted(maps.Keys(in.values)) {
				v.items[k] = append(v.items[k], namedValue{namespace, name, in.values[name]})
			}
		})
	}
	return v
}

// measure returns a version that changes only with the result of filter, and the size of a view of that result. The unit of the size
// is the memory for a Finding, which is enough for about eight other resources.
func (s store) measure(a access) (version digest, size int) {
	hash, findings, others := sha256.New(), 0, 0
	for _, k := range allKinds {
		if k == leaseKind { // renewed every few seconds
			continue
		}
		var sum uint64
		state := s[k].visit(a[k], func(_ string, in *shelf) {
			if sum = sum*1099511628211 + in.version; k == findingKind {
				findings += len(in.values)
			} else {
				others += len(in.values)
			}
		})
		_, _ = fmt.Fprintln(hash, state, sum)
	}
	return digest(hash.Sum(nil)), findings + others/8
}

// visit calls visit for the permitted namespaces in sorted order.
func (t *table) visit(g grant, visit func(namespace string, in *shelf)) tableState {
	t.mutex.RLock()
	defer t.mutex.RUnlock()
	namespaces := g.namespaces
	if g.isEverywhere {
		namespaces = slices.Sorted(maps.Keys(t.shelves))
	}
	for _, namespace := range namespaces {
		if in := t.shelves[namespace]; in != nil {
			visit(namespace, in)
		}
	}
	return t.state
}

// namespacesOf returns the sorted names of the namespaces that a grant allows.
func (s store) namespacesOf(g grant) []string {
	if !g.isEverywhere {
		return g.namespaces
	}
	names := s[findingKind].namespaces()
	s[namespaceKind].visit(g, func(_ string, in *shelf) { names = slices.AppendSeq(names, maps.Keys(in.values)) })
	slices.Sort(names)
	return slices.Compact(names)
}
