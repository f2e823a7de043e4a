// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"strings"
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

// findPacedHost returns the host of the settings' server if that limits the creation of content. Otherwise, the result is empty.
func findPacedHost(settings *imageupdate.Settings) string {
	server := GitServer(settings)
	if server == nil || cmp.Or(server.Provider, candorv1alpha1.GitProviderGitHub) != candorv1alpha1.GitProviderGitHub {
		return ""
	}

	address, err := parseEntry(cmp.Or(server.Host, "github.com"))
	if err != nil {
		return ""
	}
	return strings.TrimPrefix(strings.ToLower(address.Host), "api.")
}

// pace identifies the limits that the pull requests of a namespace count against. GitHub's limits are for an account, and different
// Secrets can belong to one, so credentials do not matter.
type pace struct {
	host string
	// isUnknown is true for a namespace without settings, which may have used any host.
	isUnknown bool
}

func paceOf(settings *imageupdate.Settings) pace {
	if settings == nil || GitServer(settings) == nil {
		return pace{isUnknown: true}
	}
	return pace{host: findPacedHost(settings)}
}

func (p pace) includes(host string) bool { return p.isUnknown || p.host == host }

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

// recentAttempt is an attempt of the last hour, with the pace of its namespace.
type recentAttempt struct {
	candorv1alpha1.PullRequestAttempt
	pace pace
}

func (q Queue) listRecentAttempts() []recentAttempt {
	var recent []recentAttempt
	for _, a := range q.Operating.Status.PullRequestAttempts {
		if q.Now.Sub(a.Time.Time) < time.Hour {
			recent = append(recent, recentAttempt{a, paceOf(q.SettingsFor(a.Namespace))})
		}
	}
	return recent
}

func newPaceWait() *Wait {
	return &Wait{
		Reason:  candorv1alpha1.WaitPace,
		Message: "Many pull requests are due at once, so Candor spreads them to stay within GitHub's rate limits. The most urgent ones open first.",
	}
}

func awaitsPace(u *candorv1alpha1.ImageUpdate) bool {
	wait := recordOf(u).Wait
	return wait != nil && wait.Reason == candorv1alpha1.WaitPace
}

// exceedsPace reports whether the recent pull requests, and the more urgent ones that wait only for the pace, leave own no room.
func (q *SortedQueue) exceedsPace(own claim, settings *imageupdate.Settings, placeHash string) bool {
	host := findPacedHost(settings)
	if host == "" {
		return false
	}

	var attempts []candorv1alpha1.PullRequestAttempt
	for _, a := range q.recentAttempts() {
		if a.pace.includes(host) {
			attempts = append(attempts, a.PullRequestAttempt)
		}
	}
	room := paceRoom(attempts, own.priority, q.Now)
	if room <= 0 { // sorting the queue takes long
		return true
	}

	places := sets.New(placeHash) // ImageUpdates with the same place share one pull request
	for _, other := range q.listAhead(own) {
		record := recordOf(other.update)
		isNext := awaitsPace(other.update) && q.isWaiting(other.update)
		if isNext && !isSame(other.update, own.update) && !places.Has(record.PlaceHash) && paceOf(other.settings()).includes(host) {
			places.Insert(record.PlaceHash)
			room--
		}
		if room == 0 {
			return true
		}
	}
	return false
}
