// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
)

func TestTheDescriptionFollowsTheObstacleAtTheNextCheck(t *testing.T) {
	f := newClusterFixture(t)
	u := f.deploy("east", "apps/east")
	setObstacle := func(o *candorv1alpha1.Obstacle) {
		f.editStatus(u, func() { u.Status.Origin = &candorv1alpha1.Origin{Obstacle: o} })
	}
	suspended := &candorv1alpha1.Obstacle{Cause: candorv1alpha1.ObstacleSuspended, Kind: "Kustomization", Namespace: "flux-system", Name: "east"}
	setObstacle(suspended)
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("`flux resume kustomization east -n flux-system`"))
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))

	f.running = f.newReconciler() // a restart would repeat a check that was not stored
	f.expect(u, poll, "PullRequestOpen")
	requests := f.git.Requests()
	setObstacle(nil)
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.git.Requests()).To(Equal(requests), "a new state causes no check")
	f.running = nil
	f.expect(u, poll, "PullRequestOpen")
	f.Expect(f.git.PullRequests()).To(HaveExactElements(HaveField("Body", Not(ContainSubstring("suspended")))))
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))

	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
	writes := f.git.Writes()
	setObstacle(suspended)
	f.expect(u, poll, "PullRequestOpen")
	f.Expect(f.git.Writes()).To(Equal(writes))
}

func TestOnePullRequestChangesAnApplicationAndItsMigration(t *testing.T) {
	f := newClusterFixture(t)
	all := map[string]string{
		"web/web.yaml": deployment("web", "web:1.0.0"),
		"web/migrate.yaml": "apiVersion: batch/v1\nkind: Job\nmetadata: {name: migrate, annotations: {argocd.argoproj.io/hook: PreSync}}\n" +
			"spec: {template: {spec: {containers: [{name: app, image: 'web:1.0.0'}]}}}\n",
	}
	f.git.Commit("main", all)
	f.apply("Application", "argocd", "web",
		strings.NewReplacer("https://git.test", f.git.URL, "namespace: shop", "namespace: east").Replace(gitopscrds.Recorded("application-hook")))
	u := f.run("east", map[string]string{"argocd.argoproj.io/instance": "web"}, nil)
	job := gitopscrds.New("Job", "east", "migrate",
		"metadata: {labels: {argocd.argoproj.io/instance: web}, annotations: {argocd.argoproj.io/hook: PreSync}}")
	job.SetAPIVersion("batch/v1")
	f.Expect(f.Create(f.ctx, job)).To(Succeed())
	f.edit(u, func() {
		u.Spec.Containers = append(u.Spec.Containers,
			candorv1alpha1.AffectedContainer{Kind: "Job", Name: "migrate", Container: "app"},
			candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: "stranger", Container: "app"})
	})
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, all, "web/web.yaml", "web/migrate.yaml")
	f.Expect(f.git.PullRequests()[0].Body).To(And(
		ContainSubstring("Workloads: `Deployment/web`, `Job/migrate`\n"), MatchRegexp("can keep the running image.*: `Deployment/stranger`\n")))
}
