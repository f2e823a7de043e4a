// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// room is what the limits still allow, on a copy of the counts.
type room struct {
	operating candorv1alpha1.OperatingPolicy
	// open has the number of open pull requests in each namespace, and is shared. added has the changes to it.
	open, added map[string]int32
	now         time.Time
}

func (r *room) clone() *room { return &room{r.operating, r.open, maps.Clone(r.added), r.now} }

// take counts a pull request for u, unless a limit forbids it.
func (r *room) take(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) *Wait {
	added := r.added[u.Namespace]
	if !HoldsPlace(u.Status.PullRequest) { // otherwise, the new one replaces it
		added++
	}
	if limit, remedy := maxOpen(settings); r.open[u.Namespace]+added > limit {
		return &Wait{
			Reason:  candorv1alpha1.WaitOpenLimit,
			Message: fmt.Sprintf("The namespace has reached its limit of open pull requests (%d). %s", limit, remedy),
		}
	}
	if wait := Reserve(&r.operating, settings, u.Namespace, ReservationID(u), r.now); wait != nil {
		return wait
	}
	r.added[u.Namespace] = added
	return nil
}

func maxOpen(settings *imageupdate.Settings) (limit int32, remedy string) {
	if settings.IsCluster() {
		return cmp.Or(settings.Cluster.MaxOpenPullRequests, defaultMaxOpen), "Merge or close one."
	}
	repo := ptr.Deref(settings.GitOpsRepo, candorv1alpha1.GitOpsRepo{})
	return cmp.Or(repo.MaxOpenPullRequests, defaultMaxOpen), "Merge or close one, or raise gitOpsRepo.maxOpenPullRequests."
}
