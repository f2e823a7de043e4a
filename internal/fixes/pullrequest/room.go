// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// room is what the limits still allow.
type room struct {
	ledger *ledger
	// open has the number of open pull requests in each namespace, and is shared. added has the changes to it.
	open, added map[string]int32
}

// check returns nil if the limits allow a pull request for a position. It changes nothing.
func (r *room) check(p position, settings *imageupdate.Settings) *Wait {
	if wait := r.checkOpen(p.claim, settings); wait != nil {
		return wait
	}
	_, wait := r.ledger.withoutReservation(p.request()).check(p.request(), settings)
	return wait
}

// take counts a pull request for a position, and reports whether the limits allow it.
func (r *room) take(p position, settings *imageupdate.Settings) bool {
	if r.checkOpen(p.claim, settings) != nil {
		return false
	}
	others := r.ledger.withoutReservation(p.request())
	attempt, wait := others.check(p.request(), settings)
	if wait != nil {
		return false
	}

	others.add(attempt)
	r.ledger = others
	r.added[p.update.Namespace] = r.addedWith(p.update)
	return true
}

func (r *room) addedWith(u *candorv1alpha1.ImageUpdate) int32 {
	if HoldsPlace(u.Status.PullRequest) { // the new one replaces it
		return r.added[u.Namespace]
	}
	return r.added[u.Namespace] + 1
}

func (r *room) checkOpen(c claim, settings *imageupdate.Settings) *Wait {
	configured, field := maxOpen(settings)
	limit := cmp.Or(configured, int32(defaultFactors[c.priority]*candorv1alpha1.DefaultOpenPullRequests))
	if r.open[c.update.Namespace]+r.addedWith(c.update) <= limit {
		return nil
	}
	return &Wait{
		Reason: candorv1alpha1.WaitOpenLimit,
		Message: fmt.Sprintf("The namespace has reached its limit of open pull requests (%d). Merge one, close one to decline its version, or raise %s.%s",
			limit, field, warnAboutDefault(configured > 0, candorv1alpha1.DefaultOpenPullRequests)),
	}
}

// maxOpen returns the limit that a user has set, or zero, and the name of its field.
func maxOpen(settings *imageupdate.Settings) (limit int32, field string) {
	if settings.IsCluster() {
		return settings.Cluster.MaxOpenPullRequests, "the ClusterSignalPolicy's fixes.maxOpenPullRequests"
	}
	return ptr.Deref(settings.GitOpsRepo, candorv1alpha1.GitOpsRepo{}).MaxOpenPullRequests, "gitOpsRepo.maxOpenPullRequests"
}
