// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// GitHub allows 80 requests that create content in a minute, and 500 in an hour. A pull request takes five with its labels, and comments
// need room too. One release counts once against the budgets, so those do not spread a sidecar that hundreds of teams run.
const maxPerMinute = 12

// maxPerHour counts the pull requests of all priorities, so each priority has room that the lower ones cannot use up.
var maxPerHour = map[imageupdate.Priority]int{
	imageupdate.PriorityRoutine:    60,
	imageupdate.PriorityExploited:  75,
	imageupdate.PriorityNewExploit: 90,
}

// isPaced reports whether the server of the settings limits the creation of content.
func isPaced(settings *imageupdate.Settings) bool {
	server := GitServer(settings)
	return server != nil && cmp.Or(server.Provider, candorv1alpha1.GitProviderGitHub) == candorv1alpha1.GitProviderGitHub
}

// paceRoom returns how many pull requests of a priority can open now. It is not positive if none can.
func paceRoom(attempts []candorv1alpha1.PullRequestAttempt, priority imageupdate.Priority, now time.Time) int {
	inMinute, inHour := maxPerMinute, maxPerHour[priority]
	for _, a := range attempts {
		switch age := now.Sub(a.Time.Time); {
		case age < 0: // a fast clock has stored it, and only the next attempt corrects it
		case age < time.Minute:
			inMinute--
			inHour--
		case age < time.Hour:
			inHour--
		}
	}
	return min(inMinute, inHour)
}

// exceedsPace reports whether the recent pull requests, and the more urgent ones that wait only for the pace, leave u no room.
func (q *SortedQueue) exceedsPace(u *candorv1alpha1.ImageUpdate, placeHash string) bool {
	own := q.claimOfProposal(u)
	room := paceRoom(q.Operating.Status.PullRequestAttempts, own.priority, q.Now)

	places := sets.New(placeHash) // ImageUpdates with the same place share one pull request
	for _, other := range q.listAhead(own) {
		if room <= 0 {
			break
		}

		record := recordOf(other.update)
		isNext := record.Wait != nil && record.Wait.Reason == candorv1alpha1.WaitPace && q.isWaiting(other.update)
		if isNext && !isSame(other.update, u) && !places.Has(record.PlaceHash) {
			places.Insert(record.PlaceHash)
			room--
		}
	}
	return room <= 0
}
