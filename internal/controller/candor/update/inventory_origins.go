// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// unconfirmedTTL is how long an origin is cached that could not be read or confirmed. A new workload can precede its origin's inventory.
const unconfirmedTTL = 5 * time.Minute

type workloadKey struct {
	namespace string
	workload  candorv1alpha1.WorkloadReference
}

// workloadOrigin is the OriginKey of a workload.
type workloadOrigin struct {
	key        string
	expiration time.Time
}

// originLookup reads the origins of workloads for one reconciliation of a namespace.
type originLookup struct {
	*InventoryReconciler
	namespace string
	// recheck is the time until the first result expires, or zero.
	recheck time.Duration
	// hasFailed prevents further requests, each of which could wait for the same timeout.
	hasFailed bool
}

// find returns the OriginKey of a workload, which is empty after a failure.
func (l *originLookup) find(ctx context.Context, workload candorv1alpha1.WorkloadReference) string {
	key, now := workloadKey{l.namespace, workload}, l.Clock.Now()
	cached, isCached := l.origins.Get(key)
	if !isCached {
		origin, ttl := l.read(ctx, workload)
		cached = workloadOrigin{origin, now.Add(ttl)}
		l.origins.Add(key, cached, ttl)
	}
	found := cached.(workloadOrigin)
	l.recheck = lifecycle.Earliest(l.recheck, found.expiration.Sub(now)+inventoryDelay)
	return found.key
}

func (l *originLookup) read(ctx context.Context, workload candorv1alpha1.WorkloadReference) (key string, ttl time.Duration) {
	if l.hasFailed {
		return "", unconfirmedTTL
	}
	origin, err := l.Origins.Status(ctx, &candorv1alpha1.ImageUpdate{
		ObjectMeta: metav1.ObjectMeta{Namespace: l.namespace},
		Spec:       candorv1alpha1.ImageUpdateSpec{Containers: []candorv1alpha1.AffectedContainer{{Kind: workload.Kind, Name: workload.Name}}},
	})
	switch {
	case err != nil:
		logf.FromContext(ctx).Error(err, "Failed to read the origin of a workload", "kind", workload.Kind, "workload", workload.Name)
		l.hasFailed = true
		return "", unconfirmedTTL
	case origin != nil && origin.Kind == "":
		return "", unconfirmedTTL
	default:
		return imageupdate.OriginKey(origin), searchInterval
	}
}
