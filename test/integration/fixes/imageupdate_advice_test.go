// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

func ownedBy(apiVersion, kind, name string, isController bool) func(*appsv1.StatefulSet) {
	return func(s *appsv1.StatefulSet) {
		s.OwnerReferences = []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Name: name, UID: "1", Controller: &isController}}
	}
}

func (t team) setRules(ctx context.Context, rules string) error {
	policy := &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "default"}}
	return cluster.Client.Patch(ctx, policy, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"fixes": {"rules": `+rules+`}}}`)))
}

func (t team) messages() (bodies []string) {
	for _, r := range sinks.Requests() {
		if strings.HasSuffix(r.Path, t.name) {
			bodies = append(bodies, string(r.Body))
		}
	}
	return bodies
}

var _ = Describe("Advice", Label("scenario"), func() {
	It("is to rebuild an image without candidates, and names OLM even if its CRDs are missing", func(ctx SpecContext) {
		t := newTeam(ctx)
		own, operator := t.push("1.0.0", "CVE-2099-1"), t.push("build", "CVE-2099-2")
		operator.Tag = ""
		t.run(ctx, "web", own)
		t.run(ctx, "operator", operator, ownedBy("operators.coreos.com/v1alpha1", "ClusterServiceVersion", "operator.v1.2.0", false))
		u, _ := t.waitFor(ctx, own, candorv1alpha1.ReasonNoCandidates, 0)
		Expect(u.Status).To(And(HaveField("State", candorv1alpha1.UpdateNoCandidates), HaveField("Advice.Action", candorv1alpha1.AdviceRebuild)))
		Expect(u.Status.Advice.Message).To(MatchRegexp("Rebuild the image .*openssl"))
		Expect(runPlugin(ctx, "fix", "statefulset/web", "-n", t.name)).To(ContainSubstring(u.Status.Advice.Message))
		u, _ = t.waitFor(ctx, operator, candorv1alpha1.ReasonTagNotVersioned, 0)
		Expect(u.Status.Advice.Message).To(MatchRegexp("Subscription.*OLM .*operator.v1.2.0.*needs openssl"))
		Expect(u.Status.RegistryCheck.BuildsMessage).To(BeEmpty(), "OLM chooses the image")
	})

	It("is no rebuild if a fixed tag was pushed between the last search and the vulnerability", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.run(ctx, "web", image)
		t.waitFor(ctx, image, candorv1alpha1.ReasonNoCandidates, 0)
		waitUntilIdle()

		requests := t.registry.Requests()
		t.run(ctx, "web", image)
		waitUntilIdle()
		Expect(t.registry.Requests()).To(Equal(requests), "an unchanged rescan causes no search")

		t.push("1.0.1", "CVE-2099-1")
		clock.Step(6 * time.Minute) // A newer list of tags is shared.
		t.registry.SetVulnerabilities(image, imageWith("CVE-2099-1", "CVE-2099-2").Vulnerabilities)
		t.run(ctx, "web", image)
		Expect(t.finish(ctx, image, "1.0.1").Status.Advice).To(BeNil())
	})

	It("names a newer variant, and a restart once a floating tag has moved", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		old, floating := t.push("1.0.0-alpine3.9", "CVE-2099-1"), t.push("7-alpine", "CVE-2099-2")
		t.push("1.0.1-alpine3.10")
		t.run(ctx, "web", old)
		t.run(ctx, "cache", floating)
		u, _ := t.waitFor(ctx, old, candorv1alpha1.ReasonNoCandidates, 0)
		Expect(u.Status.Advice).To(And(HaveField("Action", candorv1alpha1.AdviceChangeTag), HaveField("Message", ContainSubstring("1.0.1-alpine3.10"))))
		u, message := t.waitFor(ctx, floating, candorv1alpha1.ReasonTagNotVersioned, 0)
		Expect(message).To(ContainSubstring("version tag"))
		Expect(u.Status.Advice.Action).To(Equal(candorv1alpha1.AdviceRebuild))
		t.push("7-alpine")
		waitUntilIdle()
		clock.Step(6 * time.Hour)
		Expect(t.finish(ctx, floating, "7-alpine").Status.Advice.Action).To(Equal(candorv1alpha1.AdviceRestart))
	})

	It("is in the message about a new vulnerability", func(ctx SpecContext) {
		t := newTeam(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.run(ctx, "web", image)
		await(10*time.Second, t.messages).Should(HaveLen(1), "the summary")
		setGroupingDelay := func(ctx SpecContext, delay time.Duration) {
			options.Notify.GroupingDelay = delay
			restart(ctx, nil)
		}
		DeferCleanup(setGroupingDelay, options.Notify.GroupingDelay)
		setGroupingDelay(ctx, time.Hour) // the message must not be due before the advice exists
		other := t.push("2.0.0", "CVE-2099-2")
		t.run(ctx, "api", other)
		t.waitFor(ctx, other, candorv1alpha1.ReasonNoCandidates, 0)
		await(10*time.Minute, t.messages).Should(ContainElement(MatchRegexp("CVE-2099-2.*Next step for `web:2.0.0`: `Rebuild the image .*openssl")))
	})

	It("names an operator's resource in the notification, until the policy ignores the image", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.push("1.0.1")
		t.run(ctx, "web", image, ownedBy("example.com/v1", "Store", "main", true))
		proposed, _ := t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 0)
		Expect(proposed.Status.Advice.Message).To(ContainSubstring("Store main"))
		await(10*time.Second, t.proposals).Should(ConsistOf(ContainSubstring("Store main")))

		for _, invalid := range []string{`{"ignore": ["web:1.0.0"]}`, `{"labels": ["a,b"]}`, `{"titlePrefix": "a\n"}`, `{"signOff": "Robot"}`} {
			Expect(t.setRules(ctx, invalid)).To(MatchError(ContainSubstring("write ")), invalid)
		}
		Expect(t.setRules(ctx, `{"ignore": ["`+image.Registry+`/*"], "labels": ["a b"], "signOff": "A B <a@example.com>"}`)).To(Succeed())
		u, _ := t.waitFor(ctx, image, candorv1alpha1.ReasonImageIgnored, 0)
		Expect(u.Status).To(And(HaveField("State", candorv1alpha1.UpdateIgnored), HaveField("Proposal", BeNil()), HaveField("Advice", BeNil())))
		Expect(t.setRules(ctx, "null")).To(Succeed())
		t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, time.Second)
	})
})

var _ = Describe("A policy with fixes", func() {
	It("proposes no chart that it ignores", func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.suggest(ctx, "", "")
		Expect(t.setRules(ctx, `{"ignore": ["store"]}`)).To(Succeed())
		u := t.waitUntil(ctx, t.front, time.Second, beReady(candorv1alpha1.ReasonImageIgnored, "the chart store"))
		Expect(u.Status.Proposal).To(BeNil())
		t.awaitJobs(ctx).Should(BeEmpty())
	})

	It("lists all missing steps before any scan", func(ctx SpecContext) {
		t := newNamespace(ctx)
		policy := builder.Policy(t.name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest}
			p.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
				Host: "https://git.test", Owner: "shop", Repo: "deploy", SecretRef: candorv1alpha1.SecretReference{Name: "git"},
			}
		})
		cluster.Create(ctx, policy)
		missing := func() []string {
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(policy), policy)).To(Succeed())
			if blocked := meta.FindStatusCondition(policy.Status.Conditions, candorv1alpha1.ConditionFixesBlocked); blocked != nil {
				return strings.Split(blocked.Message, "\n")
			}
			return nil
		}
		host := ContainSubstring(`"git.test" to spec.allowedGitHosts`)
		await(0, missing).Should(HaveExactElements(host, ContainSubstring("read Secret git"), MatchRegexp(`candor-scan --serviceaccount=[a-z]\S+:`)))
		t.allowScans(ctx)
		t.grant(ctx, "git", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}})
		await(time.Minute, missing).Should(HaveExactElements(host, ContainSubstring("Secret git does not exist")))
		cluster.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "git"}, StringData: map[string]string{"token": "x"}})
		await(time.Minute, missing).Should(HaveExactElements(host))
		Expect(cluster.Client.Patch(ctx, policy, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"fixes": {"mode": "Suggest"}}}`)))).To(Succeed())
		await(0, missing).Should(BeEmpty())
	})
})
