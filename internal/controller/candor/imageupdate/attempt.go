// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// renderAttempt keeps status.rendering during one search for a chart, or for a revert in staging.
type renderAttempt struct {
	client  client.Client
	clock   clock.PassiveClock
	process string
	u       *candorv1alpha1.ImageUpdate

	hasBegun bool
	// mustWait is true if an interrupted attempt has prevented a rendering.
	mustWait bool
	// isGitUnread is true if the search went without the files in Git.
	isGitUnread bool
	// storeErr is set if the attempt could not be stored. The search's result is then worthless.
	storeErr error
}

// begin stores the time of the next attempt, in case the rendering exhausts the container's memory.
func (a *renderAttempt) begin(ctx context.Context) error {
	a.hasBegun = true
	next, err := imageupdate.NextAttempt(a.u.Status.Rendering, a.u, a.process, a.clock.Now())
	if err != nil {
		a.mustWait = true
		return err
	}
	if next != a.u.Status.Rendering {
		a.storeErr = lifecycle.StoreIntent(ctx, a.client, a.u, func(u *candorv1alpha1.ImageUpdate) { u.Status.Rendering = next })
	}
	return a.storeErr
}

// end records that the manager has survived the renderings.
func (a *renderAttempt) end() error {
	if !a.mustWait {
		a.u.Status.Rendering = nil
	}
	return a.storeErr
}
