// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// History is an ImageUpdate's status.pullRequestHistory.
type History = []candorv1alpha1.PullRequestEvent

// NoteChange returns the History with an event if a step has given a pull request another state. A state that Candor has not seen begin,
// as after a restore, has no event, because its time would be wrong.
func NoteChange(history History, before, after Record, now time.Time) History {
	isUnchanged := before.State == after.State && before.URL == after.URL
	_, hasEnded := endings[after.State]
	isEvent := hasEnded || after.State == candorv1alpha1.PullRequestOpen
	if isUnchanged || !isEvent || after.URL == "" || findLatestState(history, after.URL) == after.State {
		return history
	}

	event := candorv1alpha1.PullRequestEvent{State: after.State, URL: after.URL, Version: after.Tag, Time: metav1.NewTime(now).Rfc3339Copy()}
	event.Automatic = after.State == candorv1alpha1.PullRequestMerged && after.AutomaticMerge != nil && after.AutomaticMerge.URL == after.URL

	kept := history[max(len(history)+1-candorv1alpha1.MaxPullRequestEvents, 0):]
	return append(slices.Clip(kept), event)
}

// findLatestState returns an empty state for a pull request without an event.
func findLatestState(history History, url string) candorv1alpha1.PullRequestState {
	for _, event := range slices.Backward(history) {
		if event.URL == url {
			return event.State
		}
	}
	return ""
}
