// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyACheckWithNewsIsWorthStoring(t *testing.T) {
	const poll = 15 * time.Minute
	noon := time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)
	type update = candorv1alpha1.ImageUpdate

	for name, c := range map[string]struct {
		after time.Duration
		// before changes both versions of the ImageUpdate, and change only the next one.
		before, change func(*update)
		want           bool
	}{
		"nothing new":        {after: time.Hour},
		"another commit":     {after: time.Hour, change: func(u *update) { u.Status.PullRequest.BaseCommit = "b" }},
		"six hours later":    {after: 6 * time.Hour, want: true},
		"other reads":        {after: time.Hour, change: func(u *update) { u.Status.PullRequest.ReadsHash = "b" }, want: true},
		"no search":          {after: time.Hour, change: func(u *update) { u.Status.PullRequest.BaseCommit = "" }, want: true},
		"a caveat":           {after: time.Hour, change: func(u *update) { u.Status.PullRequest.Caveat = "Outdated" }, want: true},
		"another condition":  {after: time.Hour, change: block, want: true},
		"no further check":   {after: time.Hour, change: func(u *update) { u.Status.PullRequest.NextCheckTime = metav1.Time{} }, want: true},
		"a check in a day":   {after: time.Hour, change: func(u *update) { u.Status.PullRequest.NextCheckTime.Time = noon.AddDate(0, 0, 1) }, want: true},
		"a place in a queue": {after: time.Hour, before: func(u *update) { u.Status.PullRequest.Wait = &candorv1alpha1.PullRequestWait{} }, want: true},
		"a rate limit": {after: time.Hour, want: true, before: func(u *update) {
			u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Reason: candorv1alpha1.ReasonGitRateLimited}}
		}},
	} {
		stored := &update{}
		stored.Status.PullRequest = &Record{BaseCommit: "a", ReadsHash: "a", NextCheckTime: metav1.NewTime(noon.Add(poll))}
		if c.before != nil {
			c.before(stored)
		}

		now, next := noon.Add(c.after), stored.DeepCopy()
		next.Status.PullRequest.NextCheckTime = metav1.NewTime(now.Add(poll))
		if c.change != nil {
			c.change(next)
		}

		NewWithT(t).Expect(IsWorthStoring(stored, next, now, poll)).To(Equal(c.want), name)
	}
}

func TestARestartKeepsTheRhythmOfRoutineChecks(t *testing.T) {
	const poll = 15 * time.Minute
	stored := time.Date(2026, time.March, 1, 12, 20, 0, 0, time.UTC)
	type update = candorv1alpha1.ImageUpdate

	for name, c := range map[string]struct {
		// start and want are times after the stored one.
		start, want time.Duration
		change      func(*update)
	}{
		"not due yet":            {start: -time.Minute},
		"due at the start":       {},
		"between two checks":     {start: time.Hour + time.Minute, want: time.Hour + poll},
		"right after a check":    {start: time.Hour, want: time.Hour + poll},
		"before the next search": {start: 5*time.Hour + 35*time.Minute, want: 5*time.Hour + 45*time.Minute},
		"after a missed search":  {start: 5*time.Hour + 50*time.Minute},
		"a provisional result":   {start: time.Hour, change: func(u *update) { u.Status.PullRequest.BaseCommit = "" }},
		"a place in a queue":     {start: time.Hour, change: func(u *update) { u.Status.PullRequest.Wait = &candorv1alpha1.PullRequestWait{} }},
		"a retry after a failure": {start: time.Hour, change: func(u *update) {
			u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Reason: candorv1alpha1.ReasonGitRateLimited}}
		}},
	} {
		u := &update{}
		u.Status.PullRequest = &Record{BaseCommit: "a", NextCheckTime: metav1.NewTime(stored)}
		if c.change != nil {
			c.change(u)
		}

		NewWithT(t).Expect(ResumeSchedule(u, stored.Add(c.start), poll).Sub(stored)).To(Equal(c.want), name)
	}
}
