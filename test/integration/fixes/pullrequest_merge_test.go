// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

const readinessProbe = "readinessProbe: {tcpSocket: {port: 80}}"

// mergeAtAnyTime lets Candor merge for all namespaces.
func (p platform) mergeAtAnyTime(ctx context.Context) {
	GinkgoHelper()
	mergePatch(ctx, p.policy.DeepCopy(), `{"spec": {"fixes": {"merge": {"namespaceSelector": {}, "schedule": "* * * * *"}}}}`)
}

// awaitMerges plays the scanner and a CI that passes, until Candor has merged a number of pull requests. It returns the latest one.
func (p platform) awaitMerges(ctx context.Context, git *gitserver.Server, count int) gitserver.PullRequest {
	GinkgoHelper()
	var merged []gitserver.PullRequest
	for end := clock.Now().Add(4 * time.Hour); len(merged) < count; {
		Expect(clock.Now()).To(BeTemporally("<", end), "%d of %d pull requests are merged: %+v", len(merged), count, git.PullRequests())
		merged = p.passWithCI(ctx, git, maxScanStep)
	}

	Expect(merged).To(HaveLen(count))
	return merged[count-1]
}

// passWithCI returns the pull requests that Candor has merged.
func (p platform) passWithCI(ctx context.Context, git *gitserver.Server, d time.Duration) []gitserver.PullRequest {
	Expect(p.scanJobs(ctx)).To(Succeed())
	for _, pull := range git.PullRequests() {
		git.Edit(pull.Number, func(p *gitserver.PullRequest) { p.Check = "success" })
	}

	clock.Step(d)
	running.Settle(ctx)
	return slices.DeleteFunc(git.PullRequests(), func(p gitserver.PullRequest) bool { return !p.MergedByAPI })
}

func haveOpenRevert() OmegaMatcher {
	return HaveField("PullRequest.AutomaticMerge.RevertState", candorv1alpha1.PullRequestOpen)
}

var _ = It("merges a fix into staging and into one production, and keeps it from the other after a crash", Label("scenario"), func(ctx SpecContext) {
	git := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"})
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	staging, east, west := p.join(ctx), p.join(ctx), p.join(ctx)

	lastMonth := clock.Now().AddDate(0, -1, 0)
	image, fix := p.release("mail", "4.0.0", lastMonth, "CVE-2099-1"), p.release("mail", "4.0.1", lastMonth.Add(time.Hour))
	publishCatalog("CVE-2099-3003")
	p.applySetup(ctx, git, setupFile)
	p.waitForStaging(ctx, staging, 1)
	p.mergeAtAnyTime(ctx)

	original := statefulSetWith(image) + "        " + readinessProbe + "\n"
	for _, t := range []team{staging, east, west} {
		git.Commit("main", map[string]string{t.name + "/mail.yaml": original})
		t.deployPathWithArgo(ctx, git, image, t.name)
		mergePatch(ctx, gitopscrds.New("Application", t.name, "mail", "spec: {}"), `{"spec": {"syncPolicy": {"automated": {}}}}`)
		t.runPod(ctx, 0, image, podReady)
	}
	hasFix := func(t team) bool { return strings.Contains(git.File("main", t.name+"/mail.yaml"), fix.Tag) }

	By("merging into staging")
	p.awaitMerges(ctx, git, 1)
	Expect(hasFix(staging)).To(BeTrue())
	staging.rollOutImage(ctx, fix)
	staging.runPod(ctx, 0, fix, podReady)
	deployed := clock.Now()

	By("merging into one production after the trial, while the other waits for it")
	restart(ctx, nil)
	p.awaitMerges(ctx, git, 2)
	Expect(clock.Since(deployed)).To(BeNumerically(">=", time.Hour))
	canary, other := east, west
	if hasFix(west) {
		canary, other = west, east
	}
	Expect(p.passWithCI(ctx, git, 30*time.Minute)).To(HaveLen(2))
	Expect(other.readUpdate(ctx, image).PullRequest.MergePlan).To(HaveField("Reason", candorv1alpha1.MergeCanary))

	By("crashing there, after the vulnerable image has lost its Finding")
	canary.rollOutImage(ctx, fix)
	canary.runPod(ctx, 0, fix, podCrashing)
	p.awaitUpdate(ctx, canary, image).Should(haveOpenRevert())

	pulls := git.PullRequests()
	revert := pulls[len(pulls)-1]
	Expect(revert.Title).To(Equal("Go back from mail 4.0.1 in " + canary.name))
	Expect(git.File(revert.Branch, canary.name+"/mail.yaml")).To(Equal(original))

	By("recovering, which ends the way back, but not the doubt")
	canary.runPod(ctx, 0, fix, podReady)
	p.awaitUpdate(ctx, canary, image).Should(HaveField("PullRequest.AutomaticMerge.RevertState", candorv1alpha1.PullRequestClosed))
	for range 4 {
		Expect(p.passWithCI(ctx, git, 30*time.Minute)).To(HaveLen(2))
	}
	Expect(other.readUpdate(ctx, image).PullRequest.MergePlan).To(HaveField("Reason", candorv1alpha1.MergeFailedBefore))
})

var _ = It("merges a chart's version, and goes back if any image of the release fails", Label("scenario"), func(ctx SpecContext) {
	git, charts := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"}), chartserver.Start()
	DeferCleanup(charts.Close)
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	staging := &store{team: p.join(ctx), charts: charts, git: git, digests: map[string]string{}}
	production := &store{team: p.join(ctx), charts: charts, git: git}

	lastMonth := clock.Now().AddDate(0, -1, 0)
	images, fixes := map[string]candorv1alpha1.Artifact{}, map[string]candorv1alpha1.Artifact{}
	for _, name := range []string{"front", "worker"} {
		images[name], fixes[name] = p.release(name, "3.0.0", lastMonth, "CVE-2099-1"), p.release(name, "3.0.1", lastMonth.Add(time.Hour))
	}
	for i := range 2 {
		staging.publish(fmt.Sprint("1.0.", i), fmt.Sprintf("front: 3.0.%[1]d, worker: 3.0.%[1]d", i), func(c *chartserver.Chart) {
			c.Files["templates/workloads.yaml"] = strings.Replace(workloads, "name: app", "name: app, "+readinessProbe, 1)
		})
	}

	publishCatalog("CVE-2099-3003")
	p.applySetup(ctx, git, setupFile)
	p.waitForStaging(ctx, staging.team, 0)
	p.mergeAtAnyTime(ctx)
	for _, t := range []*store{staging, production} {
		t.deployRelease(ctx)
		t.runInRelease(ctx, "store", images["front"], podReady)
		t.runInRelease(ctx, "store", images["worker"], podReady)
	}
	upgrade := func(t *store, crashing string) {
		t.patch(ctx, "HelmRelease", "store", `{"spec": {"chart": {"spec": {"version": "1.0.1"}}}, "status": {"history": [{"chartVersion": "1.0.1"}]}}`)
		for name, fix := range fixes {
			t.rollOutImage(ctx, fix)
			t.runPod(ctx, 0, fix, map[bool]podState{true: podCrashing, false: podReady}[name == crashing])
		}
	}

	p.awaitMerges(ctx, git, 1)
	upgrade(staging, "")
	p.awaitMerges(ctx, git, 2)

	follower := "front"
	if production.readUpdate(ctx, images["front"]).PullRequest.AutomaticMerge != nil {
		follower = "worker"
	}
	upgrade(production, follower)
	p.awaitUpdate(ctx, production.team, images[follower]).Should(haveOpenRevert())

	pulls := git.PullRequests()
	Expect(pulls).To(HaveLen(3))
	Expect(git.File(pulls[2].Branch, production.name+"/release.yaml")).To(And(ContainSubstring("1.0.0"), Not(ContainSubstring("1.0.1"))))
})
