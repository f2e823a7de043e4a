// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// unconfirmedTTL is how long an origin is first cached that could not be read or confirmed. A new workload can precede its origin's
// inventory. The time doubles with each attempt, because many origins are never confirmed.
const unconfirmedTTL = 5 * time.Minute

type workloadKey struct {
	namespace string
	workload  candorv1alpha1.WorkloadReference
}

// workloadOrigin is the OriginKey of a workload.
type workloadOrigin struct {
	key        string
	expiration time.Time
	// backoff is zero unless the origin is unconfirmed.
	backoff time.Duration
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
	cached, _ := l.origins.Get(key)
	found, _ := cached.(workloadOrigin)
	if !now.Before(found.expiration) {
		if origin, isKnown := l.read(ctx, workload); isKnown {
			found = workloadOrigin{key: origin, expiration: now.Add(searchInterval)}
		} else {
			backoff := min(max(2*found.backoff, unconfirmedTTL), searchInterval)
			found = workloadOrigin{expiration: now.Add(backoff), backoff: backoff}
		}
		l.origins.Add(key, found, 2*searchInterval) // the backoff must outlast the result
	}
	l.recheck = lifecycle.Earliest(l.recheck, found.expiration.Sub(now)+inventoryDelay)
	return found.key
}

func (l *originLookup) read(ctx context.Context, workload candorv1alpha1.WorkloadReference) (key string, isKnown bool) {
	if l.hasFailed {
		return "", false
	}
	origin, err := l.Origins.Status(ctx, &candorv1alpha1.ImageUpdate{
		ObjectMeta: metav1.ObjectMeta{Namespace: l.namespace},
		Spec:       candorv1alpha1.ImageUpdateSpec{Containers: []candorv1alpha1.AffectedContainer{{Kind: workload.Kind, Name: workload.Name}}},
	})
	switch {
	case err != nil:
		logf.FromContext(ctx).Error(err, "Failed to read the origin of a workload", workload.Kind, klog.KRef(l.namespace, workload.Name))
		l.hasFailed = true
		return "", false
	case origin != nil && origin.Kind == "":
		return "", false
	default:
		return imageupdate.OriginKey(origin), true
	}
}
