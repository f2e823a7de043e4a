// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package load collects the resources that an answer rests on, and describes those that are missing. The kubectl plugin gets them from
// list requests, and the shared page from watches.
package load

import (
	"context"
	"slices"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// Cluster gives access to the resources that one user may list.
type Cluster interface {
	// List calls visit for each resource of a kind.
	List(ctx context.Context, k *Kind, visit func(Item)) Listing
}

// Item is a resource.
type Item struct {
	Namespace, Name string
	// Value is a pointer to the API type, the result of Kind.Convert, or the error if the resource is invalid.
	Value any
}

// State says whether a kind could be listed.
type State int

// States. A kind for which the user has no permission is Listed.
const (
	Listed State = iota
	NotInstalled
	Failed
)

// Listing says how complete the result of Cluster.List is.
type Listing struct {
	State State
	Grant Grant
	// Err is set if the State is Failed. It can also hold the API server's refusal.
	Err error
}

// has reports whether all resources in a namespace were listed.
func (l Listing) has(namespace string) bool { return l.State == Listed && l.Grant.Allows(namespace) }

// Grant is a set of namespaces.
type Grant struct {
	IsEverywhere bool
	// Namespaces is sorted.
	Namespaces []string
}

// Allows reports whether g includes a namespace.
func (g Grant) Allows(namespace string) bool {
	_, isListed := slices.BinarySearch(g.Namespaces, namespace)
	return g.IsEverywhere || isListed
}

// IsEmpty reports whether g includes no namespace.
func (g Grant) IsEmpty() bool { return !g.IsEverywhere && len(g.Namespaces) == 0 }

// String returns a text such as "namespace a, b".
func (g Grant) String() string {
	if g.IsEverywhere {
		return "all namespaces"
	}
	return "namespace " + triage.FormatNames(g.Namespaces)
}
