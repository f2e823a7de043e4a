// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

const (
	// originTTL is how long an origin is cached. It is shorter than searchInterval, so each search reads the origin again.
	originTTL = time.Hour
	// maxCachedOrigins limits the entries of a cache. An ImageUpdate takes one, or two if a chart sets its image. ImageUpdates are
	// reconciled in turn, so beyond the limit many entries are evicted before their next use, and their workloads are read again.
	maxCachedOrigins = 16_384
	// openRecheck and rolloutRecheck are the times between two readings of an origin while a pull request is open, and while Git has a
	// change that does not run yet. Candor has no permission to watch the deployers' resources.
	openRecheck, rolloutRecheck = 15 * time.Minute, 5 * time.Minute
)

// originKey changes with the workloads and the retry annotation.
type originKey struct {
	update types.UID
	inputs string
}

// findOrigin sets status.origin. A proposal does not depend on that field, so an error only keeps the previous value.
func (r *Reconciler) findOrigin(ctx context.Context, p *progress) error {
	u := p.u
	recheck := originRecheck(u)
	// The interval is in the key, so that the origin is read at once when a pull request opens or is merged.
	key := originKey{u.UID, imageupdate.Hash(fmt.Sprint(u.Spec.Containers, recheck), u.Annotations[candorv1alpha1.AnnotationRetry])}
	cached, isCached := r.origins.Get(key)
	if !isCached {
		origin, err := r.Origins.Status(ctx, u)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to read the origin of the workloads")
			return nil
		}
		cached = origin
		p.hasReadOrigin = true
		r.origins.Add(key, origin, cmp.Or(recheck, originTTL)-time.Second) // it must have expired at the next poll
	}
	u.Status.Origin = cached.(*candorv1alpha1.Origin).DeepCopy()
	if o := u.Status.Origin; o != nil && editsOtherBranch(p.settings, o) {
		o.Obstacle = nil // no sync deploys the merge until it has been promoted
	}
	return nil
}

// findDeployment reads the origin, unless findOrigin has just done that.
func (r *Reconciler) findDeployment(ctx context.Context, p *progress) (origins.Deployment, error) {
	if d, isRecent := r.Origins.Recall(p.u, time.Minute); isRecent && p.hasReadOrigin {
		return d, nil
	}
	return r.Origins.Find(ctx, p.u)
}

func editsOtherBranch(settings *imageupdate.Settings, o *candorv1alpha1.Origin) bool {
	repo := settings.GitOpsRepo
	return !settings.IsCluster() && repo != nil && o.Branch != "" && repo.BaseBranch != "" && o.Branch != repo.BaseBranch
}

// originRecheck returns the time until the origin's obstacle is read again, or zero if no rollout depends on it. The result must not depend
// on that obstacle, because it selects the cached value.
func originRecheck(u *candorv1alpha1.ImageUpdate) time.Duration {
	isMerged := u.Status.PullRequest != nil && u.Status.PullRequest.State == candorv1alpha1.PullRequestMerged
	switch {
	case isMerged, nextstep.AwaitsRollout(u):
		return rolloutRecheck
	case nextstep.HasPullRequest(u):
		return openRecheck
	default:
		return 0
	}
}
