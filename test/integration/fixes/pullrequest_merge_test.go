// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

const readinessProbe = "readinessProbe: {tcpSocket: {port: 80}}"

// mergeAtAnyTime lets Candor merge for all namespaces.
func (p platform) mergeAtAnyTime(ctx context.Context) {
	GinkgoHelper()
	mergePatch(ctx, p.policy.DeepCopy(), `{"spec": {"fixes": {
		"rules": {"minimumAgeHours": 1}, "merge": {"namespaceSelector": {}, "schedule": "* * * * *"}}}}`)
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

// expectHold expects that Candor merges nothing for a while, and gives a cause for the team's pull request.
func (p platform) expectHold(ctx context.Context, git *gitserver.Server, t team, image candorv1alpha1.Artifact, cause string) {
	GinkgoHelper()
	merges := len(p.passWithCI(ctx, git, 0))
	hasCause := func() bool {
		rows := listUpdateRows(ctx, &service{team: t})
		return slices.ContainsFunc(rows, func(row updateRow) bool { return strings.Contains(row.Message, cause) })
	}

	for end := clock.Now().Add(4 * time.Hour); !hasCause(); {
		Expect(clock.Now()).To(BeTemporally("<", end), "%+v", t.readUpdate(ctx, image))
		Expect(p.passWithCI(ctx, git, maxScanStep)).To(HaveLen(merges))
	}
	for range 3 {
		Expect(p.passWithCI(ctx, git, 11*time.Minute)).To(HaveLen(merges))
		Expect(hasCause()).To(BeTrue())
	}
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

var _ = It("merges nothing that staging's Git has reverted, and remembers who merged", Label("scenario"), func(ctx SpecContext) {
	git := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"})
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	staging, production := p.join(ctx), p.join(ctx)

	lastMonth := clock.Now().AddDate(0, -1, 0)
	image, fix := p.release("mail", "4.0.0", lastMonth, "CVE-2099-1"), p.release("mail", "4.0.1", lastMonth.Add(time.Hour))
	publishCatalog("CVE-2099-3003")
	p.applySetup(ctx, git, setupFile)
	p.waitForStaging(ctx, staging, 0)
	p.mergeAtAnyTime(ctx)

	commit := func(t team, image candorv1alpha1.Artifact) {
		git.Commit("main", map[string]string{t.name + "/mail.yaml": statefulSetWith(image) + "        " + readinessProbe + "\n"})
	}
	for t, running := range map[team]candorv1alpha1.Artifact{staging: fix, production: image} { // staging has no ImageUpdate
		commit(t, image)
		t.deployPathWithArgo(ctx, git, running, t.name)
		mergePatch(ctx, gitopscrds.New("Application", t.name, "mail", "spec: {}"), `{"spec": {"syncPolicy": {"automated": {}}}}`)
		t.runPod(ctx, 0, running, podReady)
	}
	p.expectHold(ctx, git, production, image, "Git has an earlier version for staging")

	By("waiting while staging's files are broken, and asking a person after a day")
	git.Commit("main", map[string]string{staging.name + "/mail.yaml": "image: ["})
	p.expectHold(ctx, git, production, image, "cannot read staging's files")
	Expect(p.passWithCI(ctx, git, 24*time.Hour)).To(BeEmpty())
	p.expectHold(ctx, git, production, image, "Decide whether to merge")
	Expect(listUpdateRows(ctx, &service{team: production})).To(HaveExactElements(HaveField("State", "NeedsPerson")))

	By("merging once Git has a later version for staging")
	later := fix
	later.Tag = "4.0.2"
	commit(staging, later)
	p.awaitMerges(ctx, git, 1)

	By("deleting the ImageUpdate after its retention")
	production.rollOutImage(ctx, fix)
	production.runPod(ctx, 0, fix, podReady)
	url := production.readUpdate(ctx, image).PullRequest.URL
	p.awaitUpdate(ctx, production, image).Should(HaveField("Rollouts", HaveExactElements(HaveField("State", candorv1alpha1.RolloutRunning))))
	for range 3 {
		p.passWithCI(ctx, git, 4*24*time.Hour)
	}
	Expect(production.readUpdate(ctx, image)).To(BeZero())
	production.awaitFinding(ctx, "mail").Should(HaveField("Merges", HaveExactElements(
		candorv1alpha1.DeployedMerge{URL: url, Merger: candorv1alpha1.MergerCandor, Tag: fix.Tag, Digest: fix.Digest})))
})

var _ = It("merges nothing that a staging cluster's Git has reverted, or may have", Label("scenario"), func(ctx SpecContext) {
	git := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"})
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	production := p.join(ctx)

	lastMonth := clock.Now().AddDate(0, -1, 0)
	image, fix := p.release("mail", "4.0.0", lastMonth, "CVE-2099-1"), p.release("mail", "4.0.1", lastMonth.Add(time.Hour))
	publishCatalog("CVE-2099-3003")
	p.applySetup(ctx, git, setupFile)
	mergePatch(ctx, p.policy.DeepCopy(), `{"spec": {"fixes": {"after": {"clusters": ["qa"], "hours": 1}}}}`)
	p.mergeAtAnyTime(ctx)

	original, updated := map[string]string{"qa/mail.yaml": statefulSetWith(image)}, map[string]string{"qa/mail.yaml": statefulSetWith(fix)}
	git.Commit("main", original)
	git.Open("update-mail", "Update the mail server", updated)
	git.Merge(1)
	git.Edit(1, func(pull *gitserver.PullRequest) {
		start := metav1.NewTime(clock.Now().Add(-2 * time.Hour))
		pull.Body = pullrequest.WithOutcome(&forge.PullRequest{Commit: pull.Commit}, candorv1alpha1.ClusterOutcome{
			Cluster: "qa", Release: rollout.ReleaseID(fix.Digest, ""), State: candorv1alpha1.StagingRunning,
			Time: start, Trial: candorv1alpha1.Trial{StartTime: start, SeenTime: metav1.NewTime(clock.Now())},
		})
	})
	git.Commit("main", original)

	git.Commit("main", map[string]string{production.name + "/mail.yaml": statefulSetWith(image) + "        " + readinessProbe + "\n"})
	production.deployPathWithArgo(ctx, git, image, production.name)
	mergePatch(ctx, gitopscrds.New("Application", production.name, "mail", "spec: {}"), `{"spec": {"syncPolicy": {"automated": {}}}}`)
	production.runPod(ctx, 0, image, podReady)
	p.expectHold(ctx, git, production, image, "Git has an earlier version for staging")

	By("waiting while the server does not show the files")
	git.Commit("main", updated)
	git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if strings.HasSuffix(r.URL.Path, "/pulls/1/files") {
			http.Error(w, "{}", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
	p.expectHold(ctx, git, production, image, "cannot read staging's files")

	git.Intercept(nil)
	p.awaitMerges(ctx, git, 1)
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

	By("waiting while Git has the previous chart for staging")
	release := staging.name + "/release.yaml"
	upgraded := git.File("main", release)
	git.Commit("main", map[string]string{release: strings.Replace(upgraded, "1.0.1", "1.0.0", 1)})
	p.expectHold(ctx, git, production.team, images["front"], "Git has an earlier version for staging")
	git.Commit("main", map[string]string{release: upgraded})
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
