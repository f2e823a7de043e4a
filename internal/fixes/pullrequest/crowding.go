// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file plays the turns of the proposals that are ahead of one. Each turn reads all attempts, so it plays only those that can matter.

// isCrowdedOut reports whether more urgent images leave u nothing of the given room, which it uses up.
func (q *SortedQueue) isCrowdedOut(left *room, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, placeHash string) bool {
	own := q.claimOfProposal(u)
	isOwnExempt := isExempt(u, nil)
	ahead := q.listAhead(own)
	played := newTurns(left, placeHash)

	cluster := newBudget(q.Operating.Spec.PullRequestRateLimit, candorv1alpha1.DefaultClusterPullRequests)
	hasRoomForAll := len(q.Operating.Status.PullRequestAttempts)+len(ahead) < min(cluster.limit, maxAttempts)

	for _, other := range ahead {
		// Only the cluster's limit connects two namespaces, and its default skips an exempt pull request.
		isElsewhere := other.update.Namespace != u.Namespace
		skipsLimit := cluster.isDefault && (isOwnExempt || other.isExempt)
		if isElsewhere && (hasRoomForAll || skipsLimit) {
			continue
		}
		if played.fullNamespaces.Has(other.update.Namespace) && !other.isCounted {
			continue
		}
		if claim, isAhead := q.findClaimAhead(other.update, own); !isAhead || claim != other.claim {
			continue
		}

		if isElsewhere && played.postpone(other) {
			continue
		}
		if played.take(other) && left.clone().take(own, settings) != nil {
			return true
		}
	}
	return false
}

// turns has what the proposals ahead have taken so far.
type turns struct {
	left *room
	// places has those that are served. ImageUpdates with the same place share one pull request.
	places, fullNamespaces sets.Set[string]
	// releases has those that the cluster's limit has counted.
	releases sets.Set[string]
	// postponed has the positions of each namespace that only its own limits count.
	postponed map[string][]position
}

func newTurns(left *room, ownPlace string) *turns {
	return &turns{
		left: left, places: sets.New(ownPlace), fullNamespaces: sets.New[string](), releases: sets.New[string](),
		postponed: map[string][]position{},
	}
}

// postpone reports whether a position can wait until its namespace has another one. Hundreds of namespaces can take a sidecar's release,
// which the cluster's limit counts once.
func (t *turns) postpone(p position) bool {
	if p.release == "" || !t.releases.Has(p.release) {
		return false
	}
	t.postponed[p.update.Namespace] = append(t.postponed[p.update.Namespace], p)
	return true
}

// take reports whether a position, or a postponed one of its namespace, has got a pull request.
func (t *turns) take(last position) (hasTaken bool) {
	namespace := last.update.Namespace
	positions := slices.Concat(t.postponed[namespace], []position{last})
	delete(t.postponed, namespace)

	for _, p := range positions {
		place := recordOf(p.update).PlaceHash
		isServed := place != "" && t.places.Has(place)
		if isServed || (t.fullNamespaces.Has(namespace) && !p.isCounted) {
			continue
		}

		settings := p.settings()
		if settings == nil || settings.Mode != candorv1alpha1.FixModePullRequest || t.left.take(p.claim, settings) != nil {
			t.fullNamespaces.Insert(namespace)
			continue
		}

		hasTaken = true
		t.places.Insert(place)
		if !p.isExempt {
			t.releases.Insert(p.release)
		}
	}
	return hasTaken
}
