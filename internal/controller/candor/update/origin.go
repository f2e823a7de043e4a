// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	// originTTL is how long an origin is cached. It is shorter than searchInterval, so each search reads the origin again.
	originTTL        = time.Hour
	maxCachedOrigins = 8192
)

// originKey changes with the workloads and the retry annotation.
type originKey struct {
	update types.UID
	inputs string
}

// findOrigin sets status.origin. A proposal does not depend on that field, so an error only keeps the previous value.
func (r *Reconciler) findOrigin(ctx context.Context, p *progress) error {
	u := p.u
	key := originKey{u.UID, imageupdate.Hash(fmt.Sprint(u.Spec.Containers), u.Annotations[candorv1alpha1.AnnotationRetry])}
	if cached, isCached := r.origins.Get(key); isCached {
		u.Status.Origin = cached.(*candorv1alpha1.Origin).DeepCopy()
		return nil
	}
	origin, err := r.Origins.Status(ctx, u)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to read the origin of the workloads")
		return nil
	}
	r.origins.Add(key, origin, originTTL)
	u.Status.Origin = origin.DeepCopy()
	return nil
}
