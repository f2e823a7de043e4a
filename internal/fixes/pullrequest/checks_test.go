// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func TestAFailureLastsWhileACheckOfTheSameCommitIsRunning(t *testing.T) {
	for _, test := range []struct {
		commit string
		checks forge.Checks
		want   string
	}{
		{"a", forge.Checks{IsPending: true}, "test"},
		{"a", forge.Checks{IsPending: true, Failed: []string{"lint"}}, "lint"},
		{"a", forge.Checks{}, ""},
		{"b", forge.Checks{IsPending: true}, ""},
	} {
		f := newFacts(candorv1alpha1.PullRequestOpen)
		f.Record.Checks = &candorv1alpha1.PullRequestChecks{Commit: "a", Failed: "test"}
		f.Pull = &forge.PullRequest{Commit: test.commit}
		NewWithT(t).Expect(ObserveChecks(f, test.checks, true).Checks.Failed).To(Equal(test.want), "%+v", test)
	}
}

// dueAfter makes a regular check due, at a time after the start of an idleSearchInterval.
func dueAfter(d time.Duration) change {
	return func(f *Facts) {
		f.Now = f.Now.Truncate(idleSearchInterval).Add(d)
		f.Record.NextCheckTime = metav1.NewTime(f.Now)
		f.Base.IsIdle, f.Base.IsUnchanged = true, true
	}
}

func TestPassedChecksAreReadAgainEverySixHours(t *testing.T) {
	for hour, want := range []Action{ReadChecks, Keep, Keep, Keep, Keep, Keep, ReadChecks} {
		g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
		f.Record.Checks = &candorv1alpha1.PullRequestChecks{Commit: "a", StartTime: metav1.NewTime(f.Now)}
		f.Pull = &forge.PullRequest{State: forge.Open, Commit: "a"}
		dueAfter(time.Duration(hour) * time.Hour)(&f)

		g.Expect(Next(f).Action).To(Equal(want), "hour %d", hour)
		g.Expect(ObserveChecks(f, forge.Checks{}, true)).To(Equal(f.Record), "unchanged checks cause no write")
	}
}
