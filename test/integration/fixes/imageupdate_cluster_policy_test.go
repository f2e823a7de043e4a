// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/suite"
)

// admin is the cluster resource namespace.
var admin = team{name: "platform"}

// platform is a ClusterSignalPolicy that enables fixes in the namespaces that join it. They share a registry.
type platform struct {
	team
	policy *candorv1alpha1.ClusterSignalPolicy
}

func newPlatform(ctx context.Context, fixes candorv1alpha1.ClusterFixes) platform {
	teams++
	name := fmt.Sprint("platform-", teams)
	fixes.Mode = candorv1alpha1.FixModeSuggest
	p := platform{team{admin.name, registryserver.Start()}, builder.ClusterPolicy(name, []string{"trivy"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
		s.NamespaceSelector, s.Fixes = &metav1.LabelSelector{MatchLabels: map[string]string{"platform": name}}, &fixes
	})}
	cluster.Create(ctx, p.policy)
	DeferCleanup(func(ctx SpecContext) {
		Expect(cluster.Client.Delete(ctx, p.policy)).To(Succeed())
		p.awaitJobs(ctx).Should(BeEmpty())
		cluster.DeleteAll(ctx, p.name, rbacv1.SchemeGroupVersion.WithKind("RoleBinding"), rbacv1.SchemeGroupVersion.WithKind("Role"))
		p.registry.Close()
	})
	return p
}

func (p platform) join(ctx context.Context) team {
	teams++
	t := team{fmt.Sprint("team-", teams), p.registry}
	cluster.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.name, Labels: p.policy.Spec.NamespaceSelector.MatchLabels}})
	return t
}

// waitIn is like waitFor, but also plays the scanner for the shared Jobs.
func (p platform) waitIn(ctx context.Context, t team, image candorv1alpha1.Artifact, reason string) *candorv1alpha1.ImageUpdate {
	GinkgoHelper()
	var u *candorv1alpha1.ImageUpdate
	awaitSuccess(10*time.Second, func(g Gomega) {
		u = &candorv1alpha1.ImageUpdate{}
		g.Expect(p.scanJobs(ctx)).To(Succeed())
		g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, u)).To(Succeed())
		g.Expect(u.Status.Conditions).To(ContainElement(And(HaveField("Type", candorv1alpha1.ConditionReady), HaveField("Reason", reason))))
	})
	return u
}

// countJobs restarts the manager, and returns a function that counts the Jobs that it has created since, in any namespace.
func countJobs(ctx context.Context) func() int32 {
	var created atomic.Int32
	restart(ctx, func(next http.RoundTripper) http.RoundTripper {
		return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
			response, err := next.RoundTrip(r)
			if err == nil && strings.HasSuffix(r.URL.Path, "/jobs") && response.StatusCode == http.StatusCreated && !isDryRun(r) {
				created.Add(1)
			}
			return response, err
		})
	})
	return created.Load
}

func withPullSecret(name string) func(*appsv1.StatefulSet) {
	return func(s *appsv1.StatefulSet) {
		s.Spec.Template.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: name}}
	}
}

var _ = Describe("A ClusterSignalPolicy with fixes", func() {
	It("has each image scanned once for all namespaces, without their credentials", Label("scenario"), func(ctx SpecContext) {
		p, created := newPlatform(ctx, candorv1alpha1.ClusterFixes{}), countJobs(ctx)
		image := p.push("1.0.0", "CVE-2099-1", "CVE-2099-2")
		p.push("1.0.1", "CVE-2099-2")
		broken := p.pushImage("1.0.2", registryserver.Image{IsBroken: true})
		members := []team{p.join(ctx), p.join(ctx), p.join(ctx), p.join(ctx), p.join(ctx)}
		members[0].run(ctx, "web", image, withPullSecret("own"))
		_, message := members[0].waitFor(ctx, image, candorv1alpha1.ReasonScanForbidden, 0)
		Expect(message).To(And(ContainSubstring("in namespace platform"), ContainSubstring("fixes.enabled"), ContainSubstring("admission.yaml")))

		p.allowScans(ctx)
		for _, t := range members[1:] {
			t.run(ctx, "web", image, withPullSecret("own"))
		}
		p.awaitJobs(ctx).Should(And(ConsistOf(scanOf(image.Digest), scanOf(broken.Digest)), HaveEach(And(
			HaveField("Spec.Template.Spec", And(HaveField("ServiceAccountName", ""), HaveField("ImagePullSecrets", BeEmpty()))),
			HaveField("OwnerReferences", ConsistOf(HaveField("UID", p.policy.UID)))))))
		for _, t := range members[1:] {
			t.waitFor(ctx, image, candorv1alpha1.ReasonScanning, 0)
		}
		Expect(p.scanJobs(ctx)).To(Succeed())
		for _, t := range members {
			u := p.waitIn(ctx, t, image, candorv1alpha1.ReasonProposed)
			Expect(u.Spec).To(And(HaveField("Policy", ""), HaveField("ClusterPolicy", p.policy.Name)))
			Expect(u.Status.Proposal).To(And(HaveField("Tag", "1.0.1"), HaveField("Removed.Total", int32(1))))
			Expect(u.Status.Candidates[0].Verdict).To(Equal(candorv1alpha1.VerdictUnknown))
			Expect(t.countWrites("jobs")).To(BeZero())
		}
		p.awaitJobs(ctx).Should(BeEmpty())
		Expect(created()).To(BeEquivalentTo(3))
	})

	It("names the namespace after one scan if the scanner ignores its Jobs, and recovers", Label("scenario"), func(ctx SpecContext) {
		p, created := newPlatform(ctx, candorv1alpha1.ClusterFixes{}), countJobs(ctx)
		p.allowScans(ctx)
		t, image := p.join(ctx), p.push("1.0.0", "CVE-2099-1")
		p.push("1.0.1")
		p.push("1.0.2", "CVE-2099-1")
		t.run(ctx, "web", image)
		p.awaitJobs(ctx).Should(HaveLen(2))
		clock.Step(16 * time.Minute)
		_, message := t.waitFor(ctx, image, candorv1alpha1.ReasonScanIncomplete, time.Minute)
		Expect(message).To(ContainSubstring("excludes namespace platform"))
		Expect(created()).To(BeEquivalentTo(2))

		By("starting the scanner")
		clock.Step(31 * time.Minute)
		Expect(p.waitIn(ctx, t, image, candorv1alpha1.ReasonProposed).Status.Proposal.Tag).To(Equal("1.0.1"))
	})

	It("keeps the pull Secrets and the scans of a namespace's own SignalPolicy in that namespace", Label("scenario"), func(ctx SpecContext) {
		p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
		p.allowScans(ctx)
		image, better := p.push("1.0.0", "CVE-2099-1"), p.push("1.0.1")
		p.requirePassword()
		owner, other := p.join(ctx), p.join(ctx)
		owner.createPullSecret(ctx, "own", password)
		owner.allowSecret(ctx, "own")
		owner.run(ctx, "web", image, withPullSecret("own"))
		_, message := owner.waitFor(ctx, image, candorv1alpha1.ReasonRegistryUnauthorized, 0)
		Expect(message).To(ContainSubstring("ClusterSignalPolicy " + p.policy.Name + " does not use the pull Secrets of workloads."))

		By("enabling fixes in the namespace")
		owner.allowScans(ctx)
		cluster.Create(ctx, builder.Policy(owner.name, "own", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
		}))
		owner.expectScans(ctx, image, better)
		Expect(owner.finish(ctx, image, "1.0.1").Spec).To(And(HaveField("Policy", "own"), HaveField("ClusterPolicy", "")))
		other.run(ctx, "web", image)
		u, _ := other.waitFor(ctx, image, candorv1alpha1.ReasonRegistryUnauthorized, 0)
		Expect(u.Status.Candidates).To(BeEmpty())

		By("giving the ClusterSignalPolicy a Secret, which does not reuse the namespace's results")
		p.createPullSecret(ctx, "candor-registry", password)
		p.allowSecret(ctx, "candor-registry")
		Expect(cluster.Client.Patch(ctx, p.policy, client.RawPatch(types.MergePatchType,
			[]byte(`{"spec": {"fixes": {"registrySecretRef": {"name": "candor-registry"}}}}`)))).To(Succeed())
		p.awaitJobs(ctx).Should(And(ConsistOf(scanOf(image.Digest), scanOf(better.Digest)),
			HaveEach(HaveField("Spec.Template.Spec.ImagePullSecrets", ConsistOf(HaveField("Name", "candor-registry"))))))
		p.waitIn(ctx, other, image, candorv1alpha1.ReasonProposed)
	})

	It("deletes the Jobs of a namespace that leaves, or whose ImageUpdate is deleted", func(ctx SpecContext) {
		p := newPlatform(ctx, candorv1alpha1.ClusterFixes{})
		p.allowScans(ctx)
		image, t := p.push("1.0.0", "CVE-2099-1"), p.join(ctx)
		p.push("1.0.1")
		t.run(ctx, "web", image)
		names := func() (names []string) {
			for _, job := range p.jobs(ctx) {
				names = append(names, job.Name)
			}
			return names
		}
		expectNewJobs := func(change func()) {
			GinkgoHelper()
			await(0, names).Should(HaveLen(2))
			before := names()
			change()
			await(0, names).Should(And(HaveLen(2), HaveEach(Not(BeElementOf(before)))))
		}
		deleteUpdate := func() { cluster.DeleteAll(ctx, t.name, candorv1alpha1.GroupVersion.WithKind("ImageUpdate")) }
		expectNewJobs(deleteUpdate)
		expectNewJobs(func() {
			running.Stop()
			running = nil
			deleteUpdate()
			restart(ctx, nil)
		})

		By("enabling fixes in the namespace during the scan, and disabling them")
		own := builder.Policy(t.name, "own", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
		})
		cluster.Create(ctx, own)
		t.waitFor(ctx, image, candorv1alpha1.ReasonScanForbidden, 0)
		Expect(names()).To(BeEmpty())
		Expect(cluster.Client.Delete(ctx, own)).To(Succeed())
		await(0, names).Should(HaveLen(2))

		By("removing the namespace's label")
		Expect(cluster.Client.Patch(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.name}},
			client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"platform": null}}}`)))).To(Succeed())
		t.waitFor(ctx, image, candorv1alpha1.ReasonObsolete, 0)
		Expect(names()).To(BeEmpty())
	})

	It("reports the fields that have no effect", func(ctx SpecContext) {
		p := newPlatform(ctx, candorv1alpha1.ClusterFixes{Repositories: []string{"github.com/shop/*"}})
		expectIgnored := func(field string) {
			GinkgoHelper()
			awaitSuccess(10*time.Second, func(g Gomega) {
				g.Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p.policy), p.policy)).To(Succeed())
				g.Expect(p.policy.Status.Conditions).To(ContainElement(HaveField("Message", ContainSubstring(field))))
			})
		}
		expectIgnored("spec.fixes.repositories (requires spec.fixes.mode PullRequest)")
		Expect(cluster.Client.Patch(ctx, p.policy, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"providers": ["trivy/config"]}}`)))).To(Succeed())
		expectIgnored("spec.fixes (requires trivy or rhacs in spec.providers)")
	})

	DescribeTable("is validated", func(ctx SpecContext, provider, repositories, want string) {
		err := cluster.Client.Create(ctx, builder.ClusterPolicy("checked", []string{"trivy"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
			s.Fixes = &candorv1alpha1.ClusterFixes{
				Mode: candorv1alpha1.FixModePullRequest, Provider: candorv1alpha1.GitProvider(provider), Repositories: strings.Fields(repositories),
			}
		}), client.DryRunAll)
		if want == "" {
			Expect(err).NotTo(HaveOccurred())
		} else {
			Expect(err).To(MatchError(MatchRegexp(want)))
		}
	},
		Entry("with patterns", "", "github.com/shop/* github.com/*/deploy-*", ""),
		Entry("with subgroups", "", "https://gitlab.com/shop/**", ""),
		Entry("with a self-hosted server", "gitea", "http://10.0.0.1:3000/shop/deploy.git", ""),
		Entry("without repositories", "", "", `spec.fixes.repositories: Required value: list the repositories`),
		Entry("without the provider", "", "git.example.com/shop/*", `spec.fixes.provider: Required value: set it to github`),
		Entry("with two servers", "", "github.com/shop/* gitlab.com/shop/*", `spec.fixes.repositories: .*one ClusterSignalPolicy for each server`),
		Entry("with a wildcard in the host", "gitea", "*.example.com/shop/*", `spec.fixes.repositories\[0\]: .*write HOST/OWNER/REPOSITORY`),
		Entry("with only an owner", "", "github.com/shop", `write HOST/OWNER/REPOSITORY`),
		Entry("with an SSH address", "github", "git@github.com:shop/deploy.git", `write HOST/OWNER/REPOSITORY`),
		Entry("with subgroups in the middle", "", "gitlab.com/**/deploy", `write HOST/OWNER/REPOSITORY`),
	)
})
