// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/kube"
)

// environment is one image in one namespace.
type environment struct {
	team
	vulnerable, fix candorv1alpha1.Artifact
}

var _ = DescribeTable("A day of trial costs a few writes, to the API server and to Git", Label("scenario"), func(ctx SpecContext, teams, images int) {
	// The images are scanned in any order, so one wait can include the work for all of them.
	SetDefaultEventuallyTimeout(busyTimeout * time.Duration(1+teams*images/25))
	DeferCleanup(SetDefaultEventuallyTimeout, busyTimeout)

	options.Notify.ClusterName = "shop"
	restart(ctx, nil)
	DeferCleanup(func(ctx SpecContext) {
		options.Notify.ClusterName = ""
		restart(ctx, nil)
	})

	git := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"})
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	publishCatalog("CVE-2099-3003")
	p.applySetup(ctx, git, setupFile)
	patch := func(o client.Object, text string) {
		Expect(cluster.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(text)))).To(Succeed())
	}
	patch(p.policy.DeepCopy(), `{"spec": {"fixes": {"pullRequestBudget": {"maxPullRequests": 20},
		"after": {"namespaceSelector": {"matchLabels": {"environment": "staging"}}, "hours": 72}}}}`)
	patch(&candorv1alpha1.OperatingPolicy{Name: candorv1alpha1.OperatingPolicyName}, `{"spec": {"pullRequestRateLimit": {"maxPullRequests": 1000}}}`)

	By("giving each image of each team a fix")
	var stagings, productions []environment
	lastMonth := clock.Now().AddDate(0, -1, 0)
	for n := range teams {
		staging, production := p.join(ctx), p.join(ctx)
		patch(&corev1.Namespace{Name: staging.name}, `{"metadata": {"labels": {"environment": "staging"}}}`)
		for i := range images {
			name := fmt.Sprintf("app-%d-%d", n, i)
			vulnerable, fix := p.release(name, "1.0.0", lastMonth, "CVE-2099-1"), p.release(name, "1.0.1", lastMonth.Add(time.Hour))
			stagings = append(stagings, environment{staging, vulnerable, fix})
			productions = append(productions, environment{production, vulnerable, fix})
		}
	}
	all := slices.Concat(productions, stagings)
	for _, e := range all {
		path := e.name + "/" + e.fix.Repository
		git.Commit("main", map[string]string{path + "/app.yaml": statefulSetWith(e.vulnerable)})
		e.deployPathWithArgo(ctx, git, e.vulnerable, path)
		e.runPod(ctx, 0, e.vulnerable, podReady)
	}

	By("merging and deploying it in staging")
	for _, e := range stagings {
		// At most 60 pull requests open in an hour, which is too slow for the short steps of awaitUpdate.
		await(5*time.Minute, func() candorv1alpha1.ImageUpdateState {
			Expect(p.scanJobs(ctx)).To(Succeed())
			return e.readUpdate(ctx, e.vulnerable).State
		}).Should(Equal(candorv1alpha1.UpdatePullRequestOpen))
	}
	for _, e := range stagings {
		git.Merge(e.readUpdate(ctx, e.vulnerable).PullRequest.Number)
		e.rollOutImage(ctx, e.fix)
		e.runPod(ctx, 0, e.fix, podReady)
	}
	for _, e := range productions {
		p.awaitUpdate(ctx, e.team, e.vulnerable).Should(HaveField("Candidates", ConsistOf(HaveField("StagingResult.State", candorv1alpha1.StagingOnTrial))))
	}

	By("counting the writes of a day")
	pass := func(hours int) {
		for range hours {
			clock.Step(time.Hour)
			running.Settle(ctx)
		}
	}
	pass(1)
	requests.Reset()
	before := git.Writes()
	pass(24)

	// The ImageUpdates of earlier specs still exist, and a conflict stores nothing.
	writes := slices.DeleteFunc(requests.Requests(), func(r kube.Request) bool {
		return r.Reads() || r.Status == http.StatusConflict || !slices.ContainsFunc(all, func(e environment) bool { return e.name == r.Namespace })
	})
	edits := git.Writes() - before
	AddReportEntry("Writes", fmt.Sprint(len(writes), " to the API server and ", edits, " to Git, for ", len(stagings), " trials"))

	// A day can contain five events that are six hours apart. Each renewal is written to staging's rollout, its outcome and production.
	// Production also has its searches and checks.
	const perDay, renewals, periodic = 5, 3, 2
	Expect(edits).To(And(BeNumerically(">=", 3*len(stagings)), BeNumerically("<=", perDay*len(stagings))))
	Expect(writes).NotTo(BeEmpty())
	Expect(len(writes)).To(BeNumerically("<=", perDay*(renewals+periodic)*len(stagings)))
}, Entry("for one team", 1, 2), Entry("for 300 ImageUpdates", Label("long"), 30, 5))
