// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// access says what a user may list. A missing kind is forbidden.
type access map[*load.Kind]load.Grant

func (a access) grantOf(k *load.Kind) load.Grant { return a[k] }

type digest [sha256.Size]byte

// key is equal for users with the same access.
func (a access) key() digest {
	hash := sha256.New()
	for _, k := range load.AllKinds {
		_, _ = fmt.Fprintln(hash, a[k].IsEverywhere, a[k].Namespaces)
	}
	return digest(hash.Sum(nil))
}

// reading returns where a kind is read for the user. Every user learns whether the manager holds its Lease, and nothing else about it.
func (a access) reading(k *load.Kind) load.Grant {
	if k == load.Leases {
		return load.Grant{IsEverywhere: true}
	}
	return a[k]
}

// visible holds the resources that one user may list.
type visible struct {
	access access
	states map[*load.Kind]tableState
	// items is sorted by namespace and name.
	items map[*load.Kind][]load.Item
	// namespaces lists the namespaces that the pages cover. It is not shown, because the user may be unable to list namespaces.
	namespaces []string
}

// filter returns the resources that a user may list. It is the only way from the store to a page.
func (s store) filter(a access) *visible {
	v := &visible{access: a, states: map[*load.Kind]tableState{}, items: map[*load.Kind][]load.Item{}, namespaces: s.namespacesOf(a[load.Findings])}
	for _, k := range load.AllKinds {
		v.states[k] = s[k].visit(a.reading(k), func(namespace string, in *shelf) {
			for _, name := range slices.Sorted(maps.Keys(in.values)) {
				v.items[k] = append(v.items[k], load.Item{Namespace: namespace, Name: name, Value: in.values[name]})
			}
		})
	}
	return v
}

// measure returns a version that changes only with the result of filter, and the size of a view of that result. The unit of the size
// is the memory for a Finding, which is enough for about eight other resources.
func (s store) measure(a access, now time.Time) (version digest, size int) {
	hash, findings, others := sha256.New(), 0, 0
	for _, k := range load.AllKinds {
		if k == load.Leases { // renewed every few seconds
			continue
		}
		var sum uint64
		state := s[k].visit(a[k], func(_ string, in *shelf) {
			if sum = sum*1099511628211 + in.version; k == load.Findings {
				findings += len(in.values)
			} else {
				others += len(in.values)
			}
		})
		_, _ = fmt.Fprintln(hash, state, sum)
	}
	_, _ = fmt.Fprintln(hash, s.isManagerStopped(now))
	return digest(hash.Sum(nil)), findings + others/8
}

func (s store) isManagerStopped(now time.Time) bool {
	var leases []coordinationv1.Lease
	s[load.Leases].visit(load.Grant{IsEverywhere: true}, func(_ string, in *shelf) {
		for _, value := range in.values {
			if lease, isValid := value.(*coordinationv1.Lease); isValid {
				leases = append(leases, *lease)
			}
		}
	})
	return triage.IsManagerStopped(leases, now)
}

// visit calls visit for the permitted namespaces in sorted order.
func (t *table) visit(g load.Grant, visit func(namespace string, in *shelf)) tableState {
	t.mutex.RLock()
	defer t.mutex.RUnlock()
	namespaces := g.Namespaces
	if g.IsEverywhere {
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
func (s store) namespacesOf(g load.Grant) []string {
	if !g.IsEverywhere {
		return g.Namespaces
	}
	names := s[load.Findings].namespaces()
	s[load.Namespaces].visit(g, func(_ string, in *shelf) { names = slices.AppendSeq(names, maps.Keys(in.values)) })
	slices.Sort(names)
	return slices.Compact(names)
}
