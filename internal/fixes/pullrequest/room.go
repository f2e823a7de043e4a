// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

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

// take counts a pull request for a claim, unless a limit forbids it.
func (r *room) take(c claim, settings *imageupdate.Settings) *Wait {
	u := c.update
	added := r.added[u.Namespace]
	if !HoldsPlace(u.Status.PullRequest) { // otherwise, the new one replaces it
		added++
	}

	configured, field := maxOpen(settings)
	if limit := cmp.Or(configured, int32(defaultFactors[c.priority]*candorv1alpha1.DefaultOpenPullRequests)); r.open[u.Namespace]+added > limit {
		return &Wait{
			Reason: candorv1alpha1.WaitOpenLimit,
			Message: fmt.Sprintf("The namespace has reached its limit of open pull requests (%d). Merge one, close one to decline its version, or raise %s.%s",
				limit, field, warnAboutDefault(configured > 0, candorv1alpha1.DefaultOpenPullRequests)),
		}
	}
	if wait := Reserve(&r.operating, settings, u, ReservationID(u), c.priority, r.now); wait != nil {
		return wait
	}

	r.added[u.Namespace] = added
	return nil
}

// maxOpen returns the limit that a user has set, or zero, and the name of its field.
func maxOpen(settings *imageupdate.Settings) (limit int32, field string) {
	if settings.IsCluster() {
		return settings.Cluster.MaxOpenPullRequests, "the ClusterSignalPolicy's fixes.maxOpenPullRequests"
	}
	return ptr.Deref(settings.GitOpsRepo, candorv1alpha1.GitOpsRepo{}).MaxOpenPullRequests, "gitOpsRepo.maxOpenPullRequests"
}
