// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

func (f *fixture) setCheck(state string) {
	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Check = state })
}

func TestAFailedCheckIsACaveatUntilItPasses(t *testing.T) {
	for _, isExternalOnGitLab := range []bool{false, true} {
		f := newFixture(t)
		if isExternalOnGitLab {
			f.git = gitserver.StartGitLab(t, files)
			f.useServer("gitlab", f.git.URL)
			f.openExternal("1.0.5")
		}
		u := f.openFor(better("1.0.5", 0))
		writes := f.git.Writes()
		f.setCheck("pending")
		f.expect(u, day, "PullRequestOpen")
		f.setCheck("failure")
		f.Expect(f.expect(u, day, "PullRequestOpen")).To(ContainSubstring("A check has failed"))
		f.Expect(u.Status.PullRequest.Caveat).To(Equal(candorv1alpha1.CaveatChecksFailed))
		f.Expect(f.countCheck(u, "PullRequestOpen").renderings).To(BeZero())
		f.setCheck("success")
		f.expect(u, time.Hour, "PullRequestOpen")
		f.Expect(u.Status.PullRequest.Caveat).To(BeEmpty())
		f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))
		f.Expect(f.git.Writes()).To(Equal(writes))
	}
}

func TestAReplacedRunOfACheckIsNoCaveat(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.git.Edit(1, func(p *gitserver.PullRequest) {
		p.Runs = []gitserver.Run{{Job: "lint", Conclusion: "cancelled", Start: 3, End: 8}, {Job: "lint", Conclusion: "success", Start: 9, End: 60}}
	})
	f.expect(u, day, "PullRequestOpen")
	f.Expect(nextstep.Of(u).State).To(Equal(nextstep.Ready))
}

func TestUnreadableChecksAreNoPass(t *testing.T) {
	f := newFixture(t)
	f.git.HidesChecks = true
	u := f.openFor(better("1.0.5", 0))
	writes := f.git.Writes()
	f.Expect(f.expect(u, time.Hour, "PullRequestOpen")).To(ContainSubstring("read access to Actions and Commit statuses"))
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))
	f.Expect(nextstep.Of(u)).To(And(HaveField("State", nextstep.NeedsPerson), HaveField("Reason", "ChecksUnreadable")))
	f.Expect(f.git.Writes()).To(Equal(writes))

	f.git.HidesChecks = false
	f.edit(u, func() { u.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"} })
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(nextstep.Of(u).State).To(Equal(nextstep.Ready))
}

func TestAServerErrorForTheChecksIsRetried(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if strings.HasSuffix(r.URL.Path, "/check-runs") {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		next.ServeHTTP(w, r)
	})
	f.expect(u, day, "GitUnavailable")
	f.git.Intercept(nil)
	f.expect(u, time.Minute, "PullRequestOpen")
	f.Expect(nextstep.Of(u).State).To(Equal(nextstep.Ready))
}

func TestAFailedCheckStaysFailedWhileItRunsAgain(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	for _, result := range []string{"failure", "pending", "success"} {
		f.git.Edit(1, func(p *gitserver.PullRequest) { p.Check = result })
		f.expect(u, poll, "PullRequestOpen")
		isReady := nextstep.Of(u).State == nextstep.Ready
		f.Expect(isReady).To(Equal(result == "success"), result)
	}
}

func TestALateFailureOfTheSameCommitIsNoticed(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.setCheck("success")
	f.expect(u, day, "PullRequestOpen")
	f.Expect(nextstep.Of(u).State).To(Equal(nextstep.Ready))

	f.setCheck("failure")
	f.expect(u, 6*time.Hour, "PullRequestOpen")
	f.Expect(u.Status.PullRequest.Caveat).To(Equal(candorv1alpha1.CaveatChecksFailed))
}
