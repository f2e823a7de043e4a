// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/suite"
)

var _ = It("raises the alarm everywhere if production goes down with an update, and ends it", Label("scenario"), func(ctx SpecContext) {
	git := gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"})
	p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
	staging, production := p.join(ctx), p.join(ctx)

	lastMonth := clock.Now().AddDate(0, -1, 0)
	vulnerable, fix := p.release("mail", "1.0.0", lastMonth, "CVE-2099-1"), p.release("mail", "1.0.1", lastMonth.Add(time.Hour))
	publishCatalog("CVE-2099-3003")
	p.applySetup(ctx, git, setupFile)
	p.waitForStaging(ctx, staging, 0)
	raisePullRequestLimit(ctx)

	formats := map[sinkserver.Format]candorv1alpha1.SinkType{
		sinkserver.Slack: candorv1alpha1.SinkSlack, sinkserver.Teams: candorv1alpha1.SinkTeams, sinkserver.Webhook: candorv1alpha1.SinkWebhook,
		sinkserver.CloudEvents: candorv1alpha1.SinkCloudEvents, sinkserver.Alertmanager: candorv1alpha1.SinkAlertmanager,
	}
	policy := p.policy.DeepCopy()
	for format, sinkType := range formats {
		policy.Spec.Sinks = append(policy.Spec.Sinks, candorv1alpha1.Sink{Name: "to-" + string(format), Type: sinkType, URL: sinks.URL(format, p.policy.Name)})
	}
	Expect(cluster.Client.Patch(ctx, policy, client.MergeFrom(p.policy))).To(Succeed())

	received := func(format sinkserver.Format) (bodies []string) {
		for _, r := range sinks.Requests(format) {
			if r.Path == "/"+string(format)+"/"+p.policy.Name {
				Expect(r.Problems).To(BeEmpty())
				bodies = append(bodies, string(r.Body))
			}
		}
		return bodies
	}
	awaitEverywhere := func(texts ...string) {
		GinkgoHelper()
		for format := range formats {
			await(5*time.Second, func() []string { return received(format) }).Should(ContainElement(match.Substrings(texts...)), string(format))
		}
	}
	countDown := func() float64 {
		return suite.Sum(running.Registry, "candor_failed_rollouts", "down", "true", "staging", "false")
	}
	earlier := countDown() // the ImageUpdates of earlier specs still exist

	By("taking the fix through staging, and linking production's pull request")
	for _, t := range []team{staging, production} {
		git.Commit("main", map[string]string{t.name + "/app.yaml": statefulSetWith(vulnerable)})
		t.deployPathWithArgo(ctx, git, vulnerable, t.name)
		t.runPod(ctx, 0, vulnerable, podReady)
	}
	p.awaitUpdate(ctx, staging, vulnerable).Should(HaveField("State", candorv1alpha1.UpdatePullRequestOpen))
	git.Merge(1)
	staging.rollOutImage(ctx, fix)
	staging.runPod(ctx, 0, fix, podReady)
	p.awaitUpdate(ctx, production, vulnerable).Should(HaveField("State", candorv1alpha1.UpdatePullRequestOpen))
	link := production.readUpdate(ctx, vulnerable).PullRequest.URL
	await(time.Minute, func() []string { return received(sinkserver.Slack) }).Should(ContainElement(match.Substrings(link, production.name)))

	By("crashing in production")
	git.Merge(2)
	production.rollOutImage(ctx, fix)
	production.runPod(ctx, 0, fix, podCrashing)
	awaitEverywhere(production.name+"/mail", "is down since", "mail 1.0.1", link)
	Expect(received(sinkserver.Alertmanager)).To(ContainElement(match.Substrings(`"down":"true"`, `"severity":"critical"`, `"staging":"false"`)))
	Expect(countDown()).To(Equal(earlier + 1))
	Eventually(cluster.EventNotes).WithArguments(ctx, production.name, candorv1alpha1.ReasonRolloutFailed).
		Should(ConsistOf(HavePrefix("StatefulSet " + production.name + "/mail is down")))

	By("repeating nothing after a restart")
	running.Settle(ctx)
	restart(ctx, nil)
	clock.Step(time.Minute)
	running.Settle(ctx)
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Webhook} {
		isOther := func(body string) bool { return !strings.Contains(body, "is down since") }
		Expect(slices.DeleteFunc(received(format), isOther)).To(HaveLen(1))
	}

	AddReportEntry("Alarm", slices.Concat(received(sinkserver.Slack), received(sinkserver.Webhook)), ReportEntryVisibilityFailureOrVerbose)

	By("going back")
	production.rollOutImage(ctx, vulnerable)
	production.runPod(ctx, 0, vulnerable, podReady)
	git.Commit("main", map[string]string{production.name + "/app.yaml": statefulSetWith(vulnerable)})
	await(time.Minute, func() float64 { return countDown() }).Should(Equal(earlier))
	await(time.Minute, func() []string { return received(sinkserver.Webhook) }).Should(ContainElement(ContainSubstring(`"end":"Replaced"`)))
	awaitEverywhere(production.name+"/mail", "no longer has")

	By("telling staging apart")
	staging.runPod(ctx, 0, fix, podCrashing)
	await(time.Minute, func() []string { return received(sinkserver.Alertmanager) }).
		Should(ContainElement(match.Substrings(staging.name+"/mail", `"down":"true"`, `"severity":"warning"`, `"staging":"true"`)))
})
