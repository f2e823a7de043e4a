// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

var _ = It("takes a fix from the report through staging into production", func(ctx SpecContext) {
	const hoursInStaging = 3
	git := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"})
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	staging, production := p.join(ctx), p.join(ctx)

	lastMonth := clock.Now().AddDate(0, -1, 0)
	vulnerable := p.release("pay", "1.0.0", lastMonth, "CVE-2099-1")
	fix := p.release("pay", "1.0.1", lastMonth.Add(time.Hour))

	publishCatalog("CVE-2099-3003") // an exploit would not wait for staging
	p.applySetup(ctx, git, setupFile)
	p.waitForStaging(ctx, staging, hoursInStaging)
	raisePullRequestLimit(ctx) // only staging may hold production back

	By("reporting the vulnerability in both environments")
	for _, t := range []team{staging, production} {
		git.Commit("main", map[string]string{t.name + "/app.yaml": statefulSetWith(vulnerable)})
		t.deployPathWithArgo(ctx, git, vulnerable, t.name)
		t.runPod(ctx, 0, vulnerable, podReady)
		t.awaitFinding(ctx, "pay").Should(HaveField("VerificationOutcome", candorv1alpha1.OutcomeStillPresent))
	}

	By("scanning the new release, and opening a pull request only for staging")
	p.awaitUpdate(ctx, staging, vulnerable).Should(HaveField("State", candorv1alpha1.UpdatePullRequestOpen))
	p.awaitUpdate(ctx, production, vulnerable).Should(HaveField("State", candorv1alpha1.UpdateStagingFirst))
	Expect(git.PullRequests()).To(HaveLen(1))

	By("merging it, and following the rollout")
	git.Merge(1)
	Expect(git.File("main", staging.name+"/app.yaml")).To(Equal(statefulSetWith(fix)))
	Expect(git.File("main", production.name+"/app.yaml")).To(Equal(statefulSetWith(vulnerable)))

	endOfTrial := clock.Now().Add(hoursInStaging * time.Hour)
	staging.rollOutImage(ctx, fix)
	staging.runPod(ctx, 0, fix, podReady)
	p.awaitUpdate(ctx, staging, vulnerable).Should(HaveField("Rollouts", ConsistOf(HaveField("State", candorv1alpha1.RolloutRunning))))
	staging.awaitFinding(ctx, "pay").Should(HaveField("VerificationOutcome", candorv1alpha1.OutcomeResolved))

	By("holding production back until staging has run the release for the policy's hours")
	const step = 5 * time.Minute
	for clock.Now().Add(step).Before(endOfTrial) {
		clock.Step(step)
		running.Settle(ctx)
		Expect(production.readUpdate(ctx, vulnerable).State).To(Equal(candorv1alpha1.UpdateStagingFirst))
		Expect(git.PullRequests()).To(HaveLen(1))
	}
	production.awaitFinding(ctx, "pay").Should(HaveField("VerificationOutcome", candorv1alpha1.OutcomeStillPresent))

	By("opening production's pull request")
	p.awaitUpdate(ctx, production, vulnerable).Should(HaveField("State", candorv1alpha1.UpdatePullRequestOpen))
	Expect(git.PullRequests()).To(HaveLen(2))

	By("merging it, and seeing the vulnerability go")
	git.Merge(2)
	Expect(git.File("main", production.name+"/app.yaml")).To(Equal(statefulSetWith(fix)))

	production.rollOutImage(ctx, fix)
	production.runPod(ctx, 0, fix, podReady)
	p.awaitUpdate(ctx, production, vulnerable).Should(HaveField("Rollouts", ConsistOf(HaveField("State", candorv1alpha1.RolloutRunning))))
	production.awaitFinding(ctx, "pay").Should(HaveField("VerificationOutcome", candorv1alpha1.OutcomeResolved))
	Expect(git.PullRequests()).To(And(HaveLen(2), HaveEach(HaveField("State", "merged"))))
})

// waitForStaging makes the platform's other namespaces wait until staging has run a version for some hours.
func (p platform) waitForStaging(ctx context.Context, staging team, hours int32) {
	GinkgoHelper()
	policy := p.policy.DeepCopy()
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{"kubernetes.io/metadata.name": staging.name}}
	policy.Spec.Fixes.After = &candorv1alpha1.Staging{NamespaceSelector: selector, Hours: &hours}
	Expect(cluster.Client.Patch(ctx, policy, client.MergeFrom(p.policy))).To(Succeed())
}

// raisePullRequestLimit replaces the default limits that applySetup brings.
func raisePullRequestLimit(ctx context.Context) {
	GinkgoHelper()
	const limit = `{"spec": {"pullRequestRateLimit": {"maxPullRequests": 20}}}`
	operating := &candorv1alpha1.OperatingPolicy{Name: candorv1alpha1.OperatingPolicyName}
	Expect(cluster.Client.Patch(ctx, operating, client.RawPatch(types.MergePatchType, []byte(limit)))).To(Succeed())
}

// readUpdate returns the status of an image's ImageUpdate, which is empty if there is none.
func (t team) readUpdate(ctx context.Context, image candorv1alpha1.Artifact) candorv1alpha1.ImageUpdateStatus {
	GinkgoHelper()
	var u candorv1alpha1.ImageUpdate
	Expect(client.IgnoreNotFound(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, &u))).To(Succeed())
	return u.Status
}

// awaitUpdate plays the scanner and lets time pass, until the status of the image's ImageUpdate matches.
func (p platform) awaitUpdate(ctx context.Context, t team, image candorv1alpha1.Artifact) AsyncAssertion {
	return await(maxScanStep, func() candorv1alpha1.ImageUpdateStatus {
		Expect(p.scanJobs(ctx)).To(Succeed())
		return t.readUpdate(ctx, image)
	})
}

// awaitFinding lets time pass until the status of a StatefulSet's Finding for vulnerabilities matches.
func (t team) awaitFinding(ctx context.Context, workload string) AsyncAssertion {
	id := findings.Identity{Provider: "trivy", Namespace: t.name, Kind: "StatefulSet", Name: workload, Container: "app"}
	return await(maxScanStep, func() candorv1alpha1.FindingStatus {
		var f candorv1alpha1.Finding
		Expect(client.IgnoreNotFound(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: id.FindingName()}, &f))).To(Succeed())
		return f.Status
	})
}
