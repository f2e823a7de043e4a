// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// Rejections holds the Findings whose last write the API server rejected. They are not persisted, because the report controller repeats
// each write after a restart. The zero value is ready for concurrent use.
type Rejections struct {
	mu         sync.Mutex
	byIdentity map[findings.Identity]policy.Rejection
	handlers   []func(namespace string)
}

// AddHandler registers a function to call when a namespace's rejections change.
func (r *Rejections) AddHandler(handler func(namespace string)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.handlers = append(r.handlers, handler)
}

// Record stores the result of writing f. Errors that pass by themselves, such as timeouts, change nothing.
func (r *Rejections) Record(f *candorv1alpha1.Finding, err error) {
	id := findings.IdentityOf(f)
	switch {
	case err == nil, apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause): // a deleted namespace needs no Findings
		r.Forget(id)
	case apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) || apierrors.IsRequestEntityTooLargeError(err),
		apierrors.ReasonForError(err) == metav1.StatusReasonInternalError: // such as an admission webhook that is down
		rejection := policy.Rejection{Provider: id.Provider, Finding: f.Name, Message: findings.Clean(err.Error(), 512)}
		if f.Spec.Evidence != nil {
			rejection.Entries = int(f.Spec.Evidence.Total)
		}
		r.set(id, rejection)
	}
}

// Forget removes the rejection for id, if there is one.
func (r *Rejections) Forget(id findings.Identity) { r.set(id, policy.Rejection{}) }

func (r *Rejections) set(id findings.Identity, rejection policy.Rejection) {
	r.mu.Lock()
	previous, handlers := r.byIdentity[id], r.handlers
	if r.byIdentity == nil {
		r.byIdentity = map[findings.Identity]policy.Rejection{}
	}
	if rejection == (policy.Rejection{}) {
		delete(r.byIdentity, id)
	} else {
		r.byIdentity[id] = rejection
	}
	r.mu.Unlock()
	if previous != rejection {
		for _, handler := range handlers {
			handler(id.Namespace)
		}
	}
}

// List returns a namespace's rejections in no particular order.
func (r *Rejections) List(namespace string) []policy.Rejection {
	r.mu.Lock()
	defer r.mu.Unlock()
	var rejections []policy.Rejection
	for id, rejection := range r.byIdentity {
		if id.Namespace == namespace {
			rejections = append(rejections, rejection)
		}
	}
	return rejections
}
