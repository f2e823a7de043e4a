// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/renderattempts"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/slow"
)

const configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"

// versions has the contents that a random commit can give each file. A Kustomization for apps/plain reads all manifests below it.
var versions = map[string][]string{
	"docs/notes.md":                {"a", "b"},
	"apps/east/README.md":          {"a", "b"},
	"apps/west/kustomization.yaml": {overlay("west"), overlay("north")},
	"apps/east/kustomization.yaml": {
		overlay("east"), "# The east\n" + overlay("east"), "namespace: east\nresources: [../base]\n", "namespace: east\nresources: [../later]\n",
	},
	"apps/base/web.yaml":            {deployment("web", "web:1.0.0"), deployment("web", "web:1.0.5"), gitserver.LinkPrefix + "other.yaml"},
	"apps/base/other.yaml":          {deployment("web", "web:1.0.0"), deployment("web", "web:2.0.0")},
	"apps/later/kustomization.yaml": {"resources: [../base]\n"},
	"apps/plain/web.yaml":           {deployment("web", "web:1.0.0"), "\n" + deployment("web", "web:1.0.0")},
	"apps/plain/more/extra.yaml":    {configMap, deployment("web", "web:2.0.0")},
	"apps/plain/kustomization.yaml": {"resources: [web.yaml]\nimages: [{name: web, newTag: 1.0.0}]\n"},
}

// searchAfresh returns what a new manager finds for a copy of u that has no record.
func (f *fixture) searchAfresh(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	fresh := &candorv1alpha1.ImageUpdate{Namespace: u.Namespace, Name: "fresh", Spec: u.Spec}
	f.Expect(f.Create(f.ctx, fresh)).To(Succeed())
	f.propose(fresh, u.Status.Proposal.Tag)

	running := f.running
	f.running = nil
	f.reconcile(fresh, 0)
	f.running = running

	f.Expect(f.Delete(f.ctx, fresh)).To(Succeed())
	return fresh
}

func TestAReusedRenderingEqualsAFreshOne(t *testing.T) {
	slow.Scenario(t)
	describe := func(u *candorv1alpha1.ImageUpdate) []string {
		return []string{u.Status.Conditions[0].Reason, u.Status.Conditions[0].Message, u.Status.PullRequest.Diff, u.Status.PullRequest.Branch}
	}
	var reused, rendered int

	for seed := range uint64(8) {
		f, random := newClusterFixture(t), rand.New(rand.NewPCG(seed, 0))
		f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
		f.git.Commit("main", map[string]string{"apps/plain/web.yaml": deployment("web", "web:1.0.0")})
		u := f.deploy("east", []string{"apps/east", "apps/plain"}[seed%2])
		f.running = f.newReconciler()
		f.expect(u, 0, "AuditOnly")

		var commits []string
		for range 12 {
			file := slices.Sorted(maps.Keys(versions))[random.IntN(len(versions))]
			f.git.Commit("main", map[string]string{file: versions[file][random.IntN(len(versions[file]))]})
			commits = append(commits, file)
			if random.IntN(3) == 0 {
				f.running = f.newReconciler()
			}

			before := f.renderer.Count()
			f.reconcile(u, poll)
			if f.renderer.Count() > before {
				rendered++
				continue
			}

			reused++
			f.Expect(describe(u)).To(Equal(describe(f.searchAfresh(u))), "seed %d, after commits to %v", seed, commits)
		}
	}

	NewWithT(t).Expect(min(reused, rendered)).To(BeNumerically(">", 10), "both cases are common")
}

func TestAnUnrelatedCommitCausesNoRenderingAndNoWrite(t *testing.T) {
	for reason, prepare := range map[string]func(*fixture){
		"PullRequestOpen":     func(*fixture) {},
		"PullRequestDeclined": func(f *fixture) { f.git.Close(1) },
		"ImageNotInGit": func(f *fixture) {
			f.git.Commit("main", map[string]string{"apps/east/kustomization.yaml": strings.Replace(overlay("east"), "1.0.0", "2.0.0", 1)})
		},
	} {
		t.Run(reason, func(t *testing.T) {
			f := newClusterFixture(t)
			u := f.deploy("east", "apps/east")
			f.expect(u, 0, "PullRequestOpen")
			prepare(f)
			f.expect(u, time.Hour, reason)
			f.expect(u, poll, reason)
			version := u.ResourceVersion

			for _, file := range []string{"docs/notes.md", "apps/west/kustomization.yaml", "apps/east/README.md"} {
				f.git.Commit("main", map[string]string{file: "Other text"})
				f.Expect(f.countCheck(u, reason).renderings).To(BeZero(), "even after a restart")
			}
			f.Expect(u.ResourceVersion).To(Equal(version))

			f.git.Commit("main", map[string]string{"apps/base/kustomization.yaml": "resources:\n- web.yaml\n"})
			f.Expect(f.countCheck(u, reason).renderings).NotTo(BeZero())
		})
	}
}

func TestACommitIsRenderedIfCandorCannotShowThatNothingHasChanged(t *testing.T) {
	for name, change := range map[string]func(*fixture, *candorv1alpha1.ImageUpdate){
		"an earlier version has stored the search": func(f *fixture, u *candorv1alpha1.ImageUpdate) {
			f.editStatus(u, func() { u.Status.PullRequest.ReadsHash = "" })
		},
		"a forced push has removed the commit": func(f *fixture, u *candorv1alpha1.ImageUpdate) {
			f.editStatus(u, func() { u.Status.PullRequest.BaseCommit = strings.Repeat("0", 40) })
			f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if strings.HasSuffix(r.URL.Path, strings.Repeat("0", 40)) {
					w.WriteHeader(http.StatusNotFound)
					return
				}
				next.ServeHTTP(w, r)
			})
		},
		"the cluster has another version": func(f *fixture, _ *candorv1alpha1.ImageUpdate) {
			f.running = f.newReconciler()
			f.running.Git.Capabilities = func() (deployer.Capabilities, error) { return deployer.Capabilities{KubeVersion: "v1.35.0"}, nil }
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			u := f.addUpdate("shop", "web")
			f.expect(u, 0, "PullRequestOpen")
			f.expect(u, time.Hour, "PullRequestOpen")
			change(f, u)

			f.git.Commit("main", map[string]string{"README.md": "a"})
			f.Expect(f.countCheck(u, "PullRequestOpen").renderings).NotTo(BeZero())
			f.git.Commit("main", map[string]string{"README.md": "b"})
			f.Expect(f.countCheck(u, "PullRequestOpen").renderings).To(BeZero())
		})
	}
}

func TestACheckThatWasNotStoredKeepsItsInterval(t *testing.T) {
	f := newFixture(t)
	f.running = f.newReconciler()
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	f.expect(u, time.Hour, "PullRequestOpen")
	version := u.ResourceVersion
	f.expect(u, poll, "PullRequestOpen")
	f.Expect(u.ResourceVersion).To(Equal(version))

	f.git.Merge(1)
	f.expect(u, poll-time.Second, "PullRequestOpen")
	f.expect(u, time.Second, "PullRequestMerged")
}

func TestAReopeningIsNoticedWithoutACommit(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.6", 0))
	f.git.Close(1)
	f.expect(u, poll, "PullRequestDeclined")
	f.judge(u, better("1.0.7", 0), better("1.0.6", 0))
	f.expect(u, day, "PullRequestOpen")
	f.expect(u, time.Hour, "PullRequestOpen")

	f.git.Reopen(1)
	f.reconcile(u, poll)
	f.expectStates("open", "closed")
}

func TestAChangedOriginWakesItsCheck(t *testing.T) {
	f := newClusterFixture(t)
	f.running = f.newReconciler()
	f.Expect(f.running.start(f.ctx, ignoredRequests{})).To(Succeed())
	u := f.deploy("east", "apps/east")
	f.edit(u, func() { u.UID = types.UID("east") })
	f.expect(u, 0, "PullRequestOpen")

	f.setKustomization("east", "apps/west", "east_web_apps_Deployment")
	f.expect(u, time.Minute, "PullRequestOpen")
	f.Expect(f.running.Git.Origins.Status(f.ctx, u)).To(HaveField("Path", "apps/west"), "as the imageupdate controller reads it")
	f.expect(u, 0, "ImageNotInGit")
}

func TestNoPullRequestOpensForASharedOriginThatHasChanged(t *testing.T) {
	f := newClusterFixture(t)
	f.running = f.newReconciler()
	u := f.deploy("east", "apps/east")
	f.edit(u, func() { u.UID = types.UID("east") })
	f.Expect(f.running.Git.Origins.Status(f.ctx, u)).NotTo(BeNil())
	f.setKustomization("east", "apps/west", "east_web_apps_Deployment")

	_, err := f.running.Reconcile(f.ctx, requestFor(u))
	f.Expect(err).To(MatchError(ContainSubstring("origin changed")))
	f.expect(u, 0, "ImageNotInGit")
	f.Expect(f.git.Writes()).To(BeZero())
}

func TestPullRequestsThatOpenTogetherShareTheirLists(t *testing.T) {
	f := newClusterFixture(t)
	f.running = f.newReconciler()
	lists := map[string]int{}
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if query := r.URL.Query(); query.Has("base") && !query.Has("head") {
			lists[query.Get("state")]++
		}
		next.ServeHTTP(w, r)
	})
	open := func(namespace string, after time.Duration) {
		f.git.Commit("main", map[string]string{"apps/" + namespace + "/kustomization.yaml": overlay(namespace)})
		u := f.deploy(namespace, "apps/"+namespace)
		f.edit(u, func() { u.Spec.Urgency.Exploited = true }) // its check reads the latest commit
		f.expect(u, after, "PullRequestOpen")
	}

	for i := range 3 {
		open(fmt.Sprint("team", i), time.Second)
	}
	f.Expect(lists).To(Equal(map[string]int{"open": 1, "closed": 1}))

	open("late", time.Minute)
	f.Expect(lists).To(Equal(map[string]int{"open": 2, "closed": 2}))
}

// stopAt runs a manager until a request to Git has a text in its address, and then lets all its further writes fail.
func (f *fixture) stopAt(u *candorv1alpha1.ImageUpdate, text string) {
	ctx, stop := context.WithCancel(f.ctx)
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if strings.Contains(r.URL.RequestURI(), text) {
			stop()
		}
		next.ServeHTTP(w, r)
	})
	defer f.git.Intercept(nil)

	r := f.newReconciler()
	r.Process = "stopped"
	_, err := r.Reconcile(ctx, requestFor(u))
	f.Expect(err).To(MatchError(context.Canceled))
}

func TestAKillAfterTheRenderingsDelaysNothing(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.stopAt(u, "head=")
	f.expect(u, 0, "PullRequestOpen")
}

func TestAnOrderlyStopEndsOnlyItsOwnRendering(t *testing.T) {
	for process, reason := range map[string]string{"stopped": "PullRequestOpen", "a later one": "RenderFailed"} {
		f := newFixture(t)
		u := f.addUpdate("shop", "web")
		f.stopAt(u, "/trees/")

		stopped, stop := context.WithCancel(f.ctx)
		stop()
		ender := &renderattempts.Ender{Client: f.Client, APIReader: f.Client, Process: process, Field: attemptIn}
		f.Expect(ender.Start(stopped)).To(Succeed())
		f.expect(u, 0, reason)
	}
}
