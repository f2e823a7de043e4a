// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/slow"
)

// enableMerges makes the fixture's namespace staging, and lets Candor merge at any time.
func (f *fixture) enableMerges() {
	labels := map[string]string{"environment": "staging"}
	f.Expect(f.Create(f.ctx, &corev1.Namespace{Name: "shop", Labels: labels})).To(Succeed())
	f.edit(f.policy, func() {
		f.policy.Spec.Fixes.After = &candorv1alpha1.Staging{NamespaceSelector: &metav1.LabelSelector{MatchLabels: labels}}
		f.policy.Spec.Fixes.Merge = &candorv1alpha1.MergePolicy{Schedule: "* * * * *"}
		f.policy.Spec.Fixes.Rules = &candorv1alpha1.FixRules{MinimumAgeHours: new(int32(0))}
	})
}

// openToMerge returns an update whose pull request is open.
func (f *fixture) openToMerge(image string) *candorv1alpha1.ImageUpdate {
	u, c := f.addUpdate("shop", image), better("1.0.5", 0)
	c.Digest, c.ScanTime = fmt.Sprintf("sha256:%064x", image), metav1.NewTime(f.clock.Now())
	f.judge(u, c)
	f.expect(u, 0, "PullRequestOpen")
	return u
}

// tend lets time pass, renews the readiness as the imageupdate controller does, and reconciles.
func (f *fixture) tend(u *candorv1alpha1.ImageUpdate, after time.Duration) {
	f.clock.Step(after)
	f.editStatus(u, func() {
		now := f.clock.Now()
		if c := judgment.FindClaimed(u); c != nil {
			u.Status.Readiness = judgment.NewReadiness(u, c, judgment.TagCheck{HasReadStaging: merge.NeedsConfirmation(u, now)}, now)
		}
	})
	f.reconcile(u, 0)
}

func (f *fixture) expectPlan(u *candorv1alpha1.ImageUpdate, after time.Duration, merger candorv1alpha1.Merger, reason candorv1alpha1.MergeReason) {
	f.tend(u, after)
	f.ExpectWithOffset(1, u.Status.PullRequest.MergePlan).To(And(HaveField("Merger", merger), HaveField("Reason", reason)), "%v", u.Status.Conditions)
}

func (f *fixture) expectMerged(u *candorv1alpha1.ImageUpdate, after time.Duration) {
	f.tend(u, after)
	merges := slices.DeleteFunc(slices.Clone(u.Status.PullRequestHistory), func(e candorv1alpha1.PullRequestEvent) bool { return e.State != "Merged" })
	f.ExpectWithOffset(1, merges).To(HaveExactElements(HaveField("Automatic", true)), "%v %v", u.Status.PullRequest.MergePlan, u.Status.Conditions)
}

// recordRollout records that the workload has the merged version, in a state.
func (f *fixture) recordRollout(u *candorv1alpha1.ImageUpdate, state candorv1alpha1.RolloutState) {
	f.editStatus(u, func() {
		now := metav1.NewTime(f.clock.Now())
		r := candorv1alpha1.Rollout{Container: u.Spec.Containers[0], Tag: "1.0.5", Digest: u.Status.Proposal.Digest, State: state, StartTime: now}
		if state == candorv1alpha1.RolloutFailed {
			r.Cause, r.FailureTime = candorv1alpha1.FailureCrash, now
		}
		u.Status.Rollouts = []candorv1alpha1.Rollout{r}
	})
}

func forEachFake(t *testing.T, test func(f *fixture)) {
	for provider, start := range map[candorv1alpha1.GitProvider]func(gitserver.Cleaner, map[string]string) *gitserver.Server{
		"github": gitserver.StartGitHub, "gitlab": gitserver.StartGitLab,
	} {
		t.Run(string(provider), func(t *testing.T) {
			f := newFixture(t)
			f.git = start(t, files)
			f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.Provider, f.policy.Spec.GitOpsRepo.Host = provider, f.git.URL })
			f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{f.git.URL} })
			f.enableMerges()
			test(f)
		})
	}
}

func TestCandorMergesAfterTheChecksAndOneUpdateAtATime(t *testing.T) {
	forEachFake(t, func(f *fixture) {
		web, db := f.openToMerge("web"), f.openToMerge("db") // the default limit of one a day skips them
		f.Expect(f.git.PullRequests()).To(HaveEach(HaveField("Body", ContainSubstring("request changes, make it a draft, or close it"))))
		f.Expect(nextstep.Of(web)).To(And(HaveField("State", nextstep.Waiting), HaveField("Message", HavePrefix("Candor merges http"))))

		f.setCheck("pending")
		f.expectPlan(web, 2*time.Hour, "Candor", "Checks")
		f.setCheck("success")
		f.expectMerged(web, poll)
		f.Expect(f.git.PullRequests()[0]).To(And(HaveField("MergedByAPI", true), HaveField("Comments", HaveExactElements(ContainSubstring("checks have passed")))))

		f.expectPlan(db, 0, "Candor", "Previous")
		f.recordRollout(web, candorv1alpha1.RolloutRunning)
		f.expectMerged(db, 0)
		f.Expect(f.git.File("main", "web.yaml") + f.git.File("main", "db.yaml")).NotTo(ContainSubstring("1.0.0"))
	})
}

func TestAPersonStopsAMergeAtTheLastMoment(t *testing.T) {
	for name, object := range map[string]func(f *fixture, u *candorv1alpha1.ImageUpdate){
		"with a request for changes": func(f *fixture, _ *candorv1alpha1.ImageUpdate) { f.git.AddReview(1, 7, gitserver.ChangesRequested) },
		"with a draft": func(f *fixture, _ *candorv1alpha1.ImageUpdate) {
			f.git.Edit(1, func(p *gitserver.PullRequest) { p.IsDraft, p.Title = true, "Draft: "+p.Title })
		},
		"by closing it":      func(f *fixture, _ *candorv1alpha1.ImageUpdate) { f.git.Close(1) },
		"by failing a check": func(f *fixture, _ *candorv1alpha1.ImageUpdate) { f.setCheck("failure") },
		"with a commit": func(f *fixture, u *candorv1alpha1.ImageUpdate) {
			f.git.Commit(u.Status.PullRequest.Branch, map[string]string{"a": "b"})
		},
		"by requiring a review": func(f *fixture, _ *candorv1alpha1.ImageUpdate) {
			f.git.SetRules(gitserver.Rules{RequiresApproval: true, IsAdministrator: true})
		},
		"by setting a new value": func(f *fixture, _ *candorv1alpha1.ImageUpdate) {
			f.git.Commit("main", map[string]string{"web.yaml": deployment("web", "web:2.0.0")})
		},
		"with a freeze": func(f *fixture, _ *candorv1alpha1.ImageUpdate) {
			f.edit(f.operating, func() { f.operating.Spec.Mode = "Audit" })
		},
	} {
		t.Run(name, func(t *testing.T) {
			forEachFake(t, func(f *fixture) {
				f.edit(f.policy, func() { f.policy.Spec.Fixes.Merge.Schedule = "* 15 * * *" })
				f.running = f.newReconciler() // it keeps the shared responses
				u := f.openToMerge("web")
				f.setCheck("success")
				f.expectPlan(u, 2*time.Hour, "Candor", "Schedule")
				f.expectPlan(u, time.Hour-time.Minute, "Candor", "Schedule")
				f.Expect(u.Status.PullRequest.MergePlan.EarliestTime.UTC().Format(time.TimeOnly)).To(Equal("15:00:00"))

				object(f, u)
				f.tend(u, time.Minute)
				f.tend(u, poll)
				f.Expect(f.git.PullRequests()).To(HaveEach(HaveField("MergedByAPI", false)))
			})
		})
	}
}

func TestTheDescriptionFollowsTheScheduleButNotEachWait(t *testing.T) {
	f := newFixture(t)
	f.enableMerges()
	f.edit(f.policy, func() { f.policy.Spec.Fixes.Merge.Schedule = "" })
	u := f.openToMerge("web") // on a Sunday

	writes := f.git.Writes()
	f.expectPlan(u, 2*time.Hour, "Candor", "Schedule")
	f.Expect(f.git.Writes()).To(Equal(writes))
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("at the earliest at 2026-03-02 09:00 UTC"))

	f.edit(f.policy, func() { f.policy.Spec.Fixes.Merge.Schedule = "* 18 * * *" })
	f.expectPlan(u, 0, "Candor", "Schedule")
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("at the earliest at 2026-03-01 18:00 UTC"))
}

func TestARequestForChangesEndsReadyToMergeUntilTheApproval(t *testing.T) {
	f := newFixture(t)
	u := f.openToMerge("web")
	f.tend(u, 2*time.Hour)
	f.Expect(nextstep.At(u, f.clock.Now()).State).To(Equal(nextstep.Ready))

	f.git.AddReview(1, 7, gitserver.ChangesRequested)
	f.tend(u, poll)
	f.Expect(nextstep.At(u, f.clock.Now())).To(And(HaveField("State", nextstep.NeedsPerson), HaveField("Reason", "ChangesRequested")))

	f.git.AddReview(1, 7, gitserver.Approved)
	f.tend(u, poll)
	f.tend(u, 0)
	f.Expect(nextstep.At(u, f.clock.Now()).State).To(Equal(nextstep.Ready))
	f.Expect(f.git.PullRequests()).To(HaveExactElements(And(HaveField("State", "open"), HaveField("Comments", BeEmpty()))), "the policy lacks merge")
}

func TestCandorAwaitsARequiredReviewWithoutExtraRequests(t *testing.T) {
	forEachFake(t, func(f *fixture) {
		f.git.SetRules(gitserver.Rules{RequiresApproval: true, IsAdministrator: true})
		u := f.openToMerge("web")
		f.expectPlan(u, time.Hour, "Candor", "Rules")
		f.Expect(nextstep.Of(u)).To(And(HaveField("State", nextstep.NeedsPerson), HaveField("Message", ContainSubstring("approve"))))

		requests := f.git.Requests()
		f.expectPlan(u, poll, "Candor", "Rules")
		f.Expect(f.git.Requests() - requests).To(Equal(costOfOpen.requests))

		f.git.Approve(1)
		f.expectMerged(u, poll)
	})
}

func TestAServerThatStaysUndecidedLeavesTheMergeToAPerson(t *testing.T) {
	forEachFake(t, func(f *fixture) {
		f.git.SetRules(gitserver.Rules{IsComputing: true})
		u := f.openToMerge("web")
		f.expectPlan(u, time.Hour, "Candor", "Server")
		f.expectPlan(u, 24*time.Hour, "Person", "ChecksUnknown")

		f.git.SetRules(gitserver.Rules{})
		f.expectMerged(u, poll)
	})
}

func TestARefusalIsRepeatedOnlyIfItCanPass(t *testing.T) {
	f := newFixture(t)
	f.enableMerges()
	u := f.openToMerge("web")

	attempts, refusal := 0, "Base branch was modified. Review and try the merge again."
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if strings.HasSuffix(r.URL.Path, "/merge") {
			if attempts++; refusal != "" {
				http.Error(w, fmt.Sprintf(`{"message": %q}`, refusal), http.StatusMethodNotAllowed)
				return
			}
		}
		next.ServeHTTP(w, r)
	})
	f.expectPlan(u, time.Hour, "Candor", "Server")

	for range 60 {
		f.expectPlan(u, time.Second, "Candor", "Server")
	}
	f.Expect(attempts).To(Equal(3), "each delay doubles")

	refusal = "Commits must have verified signatures."
	f.expectPlan(u, poll, "Person", "Refused")
	f.expectPlan(u, 7*time.Hour, "Person", "Refused")
	f.Expect(attempts).To(Equal(4))
	f.Expect([]string{nextstep.Of(u).Message, f.git.PullRequests()[0].Body}).To(HaveEach(ContainSubstring("verified signatures")))

	refusal = ""
	f.edit(u, func() { u.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"} })
	f.expectMerged(u, 0)
	f.Expect(f.git.PullRequests()[0].Comments).To(HaveLen(1))
}

func TestAMergeThatKeepsFailingGoesToAPerson(t *testing.T) {
	for _, status := range []int{http.StatusConflict, http.StatusInternalServerError} {
		f := newFixture(t)
		f.enableMerges()
		u, attempts := f.openToMerge("web"), 0
		f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if !strings.HasSuffix(r.URL.Path, "/merge") {
				next.ServeHTTP(w, r)
				return
			}
			attempts++
			http.Error(w, `{"message": "Head branch was modified. Review and try the merge again."}`, status)
		})

		for range 12 {
			f.tend(u, time.Hour)
		}
		f.expectPlan(u, poll, "Person", "Refused")
		f.Expect(attempts).To(Equal(8), "status %d", status)
	}
}

func TestAFailedMergeGetsOneWayBackAndPausesTheNamespace(t *testing.T) {
	forEachFake(t, func(f *fixture) {
		web, db := f.openToMerge("web"), f.openToMerge("db")
		f.expectMerged(web, time.Hour)
		f.git.Commit("main", map[string]string{"web.yaml": "# The shop\r\n" + f.git.File("main", "web.yaml")})

		f.recordRollout(web, candorv1alpha1.RolloutFailed)
		f.tend(web, 0)
		revert := f.git.PullRequests()[2]
		f.Expect(f.git.File(revert.Branch, "web.yaml")).To(Equal("# The shop\r\n" + files["web.yaml"]))
		f.Expect(nextstep.Of(web).Message).To(ContainSubstring(web.Status.PullRequest.AutomaticMerge.RevertURL))

		f.git.Edit(3, func(p *gitserver.PullRequest) { p.Check = "success" })
		f.tend(web, 2*time.Hour)
		f.expectPlan(db, 0, "Candor", "Paused")
		f.expectStates("merged", "open", "open")

		f.recordRollout(web, candorv1alpha1.RolloutRunning)
		f.tend(web, 0)
		f.expectStates("merged", "open", "closed")

		f.recordRollout(web, candorv1alpha1.RolloutFailed)
		f.tend(web, 0)
		f.expectStates("merged", "open", "open")

		f.git.Close(3)
		f.tend(web, poll)
		f.tend(web, poll)
		f.expectStates("merged", "open", "closed")
	})
}

func TestAPersonsMergeGetsNoPullRequestThatGoesBack(t *testing.T) {
	f := newFixture(t)
	f.enableMerges()
	u := f.openToMerge("web")

	f.git.Merge(1)
	f.recordRollout(u, candorv1alpha1.RolloutFailed)
	f.tend(u, time.Hour)

	f.expectStates("merged")
	f.Expect(u.Status.PullRequestHistory).To(HaveEach(HaveField("Automatic", false)))
}

// newCluster returns a fixture for a named cluster that deploys one directory, and follows the cluster "staging".
func newCluster(t *testing.T, git *gitserver.Server, name, directory, schedule string) *fixture {
	f := newFixture(t)
	f.git, f.running = git, f.newReconciler()
	f.running.Cluster = name
	f.enableMerges()

	f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{git.URL} })
	f.edit(f.policy, func() {
		f.policy.Spec.GitOpsRepo.Host, f.policy.Spec.GitOpsRepo.Paths = git.URL, []string{directory}
		f.policy.Spec.Fixes.After = &candorv1alpha1.Staging{Clusters: []string{"staging"}}
		f.policy.Spec.Fixes.Merge.Schedule = schedule
	})
	return f
}

func TestProductionReadsAStagingClusterAgainBeforeItMerges(t *testing.T) {
	withProbe := deployment("web", "web:1.0.0") + "        readinessProbe: {tcpSocket: {port: 80}}\n"

	for _, lastState := range []candorv1alpha1.RolloutState{candorv1alpha1.RolloutRunning, candorv1alpha1.RolloutFailed} {
		t.Run(string(lastState), func(t *testing.T) {
			git := gitserver.StartGitHub(t, map[string]string{"staging/web.yaml": withProbe, "production/web.yaml": withProbe})
			staging, f := newCluster(t, git, "staging", "staging", "* * * * *"), newCluster(t, git, "production", "production", "* 15 * * *")

			first := staging.openToMerge("web")
			staging.expectMerged(first, time.Hour)
			staging.recordRollout(first, candorv1alpha1.RolloutRunning)
			staging.tend(first, 0)

			u := f.addUpdate("shop", "web")
			proven := *first.Status.Proposal
			proven.StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingProven, Cluster: "staging"}
			f.judge(u, proven)
			f.reconcile(u, 0) // it stores the outcome first
			f.expect(u, poll, "PullRequestOpen")
			f.expectPlan(u, 3*time.Hour-poll-time.Minute, "Candor", "Schedule")

			staging.recordRollout(first, lastState)
			staging.tend(first, 0)
			f.expectPlan(u, time.Minute, "Candor", "Confirming")
			f.tend(u, 0)
			f.Expect(git.PullRequests()[1].MergedByAPI).To(Equal(lastState == candorv1alpha1.RolloutRunning))
		})
	}
}

func TestAStagingClusterLeavesADirectoryWithoutItsNameToAPerson(t *testing.T) {
	git := gitserver.StartGitHub(t, map[string]string{"addons/web.yaml": deployment("web", "web:1.0.0")})
	f := newCluster(t, git, "staging", "addons", "* * * * *")
	f.expectPlan(f.openToMerge("web"), time.Hour, "Person", "OtherClusters")
}

func TestACrashAtAnyStepLeavesOneMergeAndOneWayBack(t *testing.T) {
	slow.Scenario(t)
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		t.Run(fmt.Sprint("after ", steps), func(t *testing.T) {
			f := newCrashFixture(t, edits)
			f.enableMerges()
			web, db := f.openToMerge("web"), f.openToMerge("db")

			f.steps, hasCrashed = steps, false
			f.tend(web, time.Hour)
			hasCrashed, f.steps = f.steps == 0, -1
			if f.git.PullRequests()[0].MergedByAPI {
				f.expectPlan(db, 0, "Candor", "Previous")
			}
			f.tend(web, time.Minute)
			f.expectMerged(web, poll)
			f.Expect(f.git.PullRequests()[0].Comments).To(HaveLen(1))

			f.recordRollout(web, candorv1alpha1.RolloutFailed)
			f.steps = steps
			f.tend(web, 0)
			f.steps = -1
			f.tend(web, poll)
			f.expectStates("merged", "open", "open")
			f.Expect(web.Status.PullRequest.AutomaticMerge.RevertState).To(Equal(candorv1alpha1.PullRequestOpen))
		})
	}
}

func TestMergeAndWayBackWithGitea(t *testing.T) {
	s, f := gitea.Start(t, "127.0.0.1:0"), newFixture(t)
	repository, secret := s.CreateRepository(t, "deploy", files), &corev1.Secret{Namespace: "shop", Name: "git"}
	f.edit(secret, func() { secret.Data["token"] = []byte(s.Token) })
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.Provider, f.policy.Spec.GitOpsRepo.Host = "gitea", s.URL })
	f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{strings.TrimPrefix(s.URL, "http://")} })
	f.enableMerges()

	u := f.openToMerge("web")
	f.clock.Step(time.Hour)
	f.Eventually(func() candorv1alpha1.PullRequestState { // the server looks for conflicts in the background
		f.tend(u, poll)
		return u.Status.PullRequest.State
	}).WithTimeout(time.Minute).WithPolling(time.Second).Should(Equal(candorv1alpha1.PullRequestMerged))
	f.expectMerged(u, 0)

	f.recordRollout(u, candorv1alpha1.RolloutFailed)
	f.tend(u, 0)
	f.Expect(repository.Diff(2)).To(HaveSuffix("-        image: web:1.0.5\r\n+        image: web:1.0.0\r\n"))

	repository.Merge(2)
	f.tend(u, poll)
	f.tend(u, poll)
	f.Expect(u.Status.PullRequest).To(And(
		HaveField("AutomaticMerge.RevertState", candorv1alpha1.PullRequestMerged), HaveField("DeclinedTags", ConsistOf("1.0.5"))))
	f.Expect(repository.PullRequests()).To(HaveLen(2))
}
