// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// IsLive reports whether Candor keeps updating a resource whose spec it writes, such as a Finding. Such a resource stays live while it is
// terminating, because otherwise a finalizer and a deletion would freeze it. Only the deletion of its namespace ends that. If the cache
// cannot be read, the resource counts as live.
func IsLive(ctx context.Context, cache client.Reader, obj metav1.Object) bool {
	if obj.GetDeletionTimestamp().IsZero() {
		return true
	}
	namespace := &metav1.PartialObjectMetadata{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	err := cache.Get(ctx, client.ObjectKey{Name: obj.GetNamespace()}, namespace)
	return !apierrors.IsNotFound(err) && namespace.DeletionTimestamp.IsZero()
}
