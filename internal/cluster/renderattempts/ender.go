// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package renderattempts removes the records of a manager's renderings when it stops in an orderly way. A record that remains makes the
// next manager wait, because the rendering may have exhausted the container's memory.
package renderattempts

import (
	"context"
	"time"

	"k8s.io/client-go/util/retry"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// stopTimeout is how long an API server that does not respond can delay the manager's stop.
const stopTimeout = 5 * time.Second

// Ender is a manager.Runnable for the records of one controller. The manager stops it with the controllers, and before its cache.
type Ender struct {
	// Client must read its own writes.
	Client client.Client
	// APIReader reads from the API server instead of the cache.
	APIReader client.Reader
	// Process identifies this run of the manager.
	Process string
	// Field returns the address of the controller's record in a status, or nil if the status has no place for one.
	Field func(*candorv1alpha1.ImageUpdateStatus) **candorv1alpha1.RenderAttempt
}

// Start waits until the manager stops, and then removes its records. A failure only delays the next rendering, so it is logged.
func (e *Ender) Start(ctx context.Context) error {
	<-ctx.Done()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
	defer cancel()

	if err := e.endAll(ctx); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to record the end of a rendering, so the next manager waits before it repeats that rendering")
	}
	return nil
}

func (e *Ender) endAll(ctx context.Context) error {
	var updates candorv1alpha1.ImageUpdateList
	if err := e.Client.List(ctx, &updates, client.UnsafeDisableDeepCopy); err != nil {
		return err
	}

	for i := range updates.Items {
		if u := &updates.Items[i]; e.hasOwnRecord(u) {
			if err := e.end(ctx, client.ObjectKeyFromObject(u)); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
	}
	return nil
}

func (e *Ender) end(ctx context.Context, key client.ObjectKey) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		var u candorv1alpha1.ImageUpdate
		if err := e.APIReader.Get(ctx, key, &u); err != nil || !e.hasOwnRecord(&u) {
			return err
		}

		*e.Field(&u.Status) = nil
		return e.Client.Status().Update(ctx, &u) //nolint:forbidigo // the controller that owns the field has stopped, and this is its last write
	})
}

func (e *Ender) hasOwnRecord(u *candorv1alpha1.ImageUpdate) bool {
	field := e.Field(&u.Status)
	return field != nil && *field != nil && (*field).Process == e.Process
}
