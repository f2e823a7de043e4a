// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package planner

import (
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/matcher"
)

// Selectors caches the compiled selectors of RemoteAttributePolicies and ExternalAttributeSyncs. Each selector is compiled once per
// generation. The zero value is ready to use. Selectors is safe for concurrent use.
type Selectors struct {
	mu       sync.Mutex
	compiled map[types.UID]compiledSelector
}

type compiledSelector struct {
	generation int64
	selector   Selector
	err        error
}

// Selector is a compiled PolicySelector.
type Selector struct {
	matcher matcher.Selector
	// IncludesRemote is true if the selector also reads remote attributes.
	IncludesRemote bool
}

// Get returns o's compiled selector. If compilation fails, the error lists every invalid matcher.
func (s *Selectors) Get(o metav1.Object) (Selector, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	entry, exists := s.compiled[o.GetUID()]
	if !exists || entry.generation != o.GetGeneration() {
		entry.generation = o.GetGeneration()
		entry.selector, entry.err = CompileSelector(o)
		if s.compiled == nil {
			s.compiled = map[types.UID]compiledSelector{}
		}
		s.compiled[o.GetUID()] = entry
	}
	return entry.selector, entry.err
}

// CompileSelector compiles the selector of a RemoteAttributePolicy or an ExternalAttributeSync.
func CompileSelector(o metav1.Object) (Selector, error) {
	var spec fleetmanagementv1alpha1.PolicySelector
	switch o := o.(type) {
	case *fleetmanagementv1alpha1.RemoteAttributePolicy:
		spec = o.Spec.Selector
	case *fleetmanagementv1alpha1.ExternalAttributeSync:
		spec = o.Spec.Selector
	}
	compiled, err := matcher.Compile(spec.Matchers, spec.CollectorIDs)
	return Selector{compiled, spec.IncludeRemoteAttributes}, err
}

// Forget releases the selector of a deleted resource.
func (s *Selectors) Forget(uid types.UID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.compiled, uid)
}

// Matches reports whether the collector described by f is registered and matches s.
func (s Selector) Matches(f Facts) bool {
	return f.Registered && s.matcher.Matches(f.id, func(key string) string {
		if s.IncludesRemote {
			return f.Attribute(key)
		}
		return f.local[key]
	})
}
