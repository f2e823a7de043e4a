// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/suite"
)

const web = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n      containers:\n      - name: app\n        image: web:"

func newFinding(name string) *candorv1alpha1.Finding {
	return &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Spec: candorv1alpha1.FindingSpec{
		Source:   candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: name, RefKind: "VulnerabilityReport", RefName: name},
		Severity: candorv1alpha1.SeverityHigh, Summary: "2 high",
		Evidence: &candorv1alpha1.Evidence{
			Digest: strings.Repeat("a", 64), Total: 2,
			Urgent: []candorv1alpha1.UrgentVulnerability{{ID: "CVE-2030-1", Severity: "HIGH"}, {ID: "CVE-2030-2", Severity: "HIGH"}},
		},
	}}
}

var _ = It("opens a pull request with the manager's permissions once the host and the Secret are granted", func(ctx SpecContext) {
	cluster, git := suite.Start(ctx), gitserver.StartGitLab(GinkgoTB(), map[string]string{"web.yaml": web + "1.0.0\n"})
	cluster.CreateNamespace(ctx, "shop")
	meta, digest := metav1.ObjectMeta{Namespace: "shop", Name: "git"}, "sha256:"+strings.Repeat("b", 64)
	create := func(o client.Object) { ExpectWithOffset(1, cluster.Client.Create(ctx, o)).To(Succeed()) }
	create(&corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"token": gitserver.Token}})
	create(&candorv1alpha1.SignalPolicy{ObjectMeta: meta, Spec: candorv1alpha1.SignalPolicySpec{
		Providers: []string{"trivy"}, Fixes: &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest},
		GitOpsRepo: &candorv1alpha1.GitOpsRepo{
			Provider: "gitlab", Host: git.URL, Owner: "shop", Repo: "deploy", SecretRef: candorv1alpha1.SecretReference{Name: "git"},
		},
	}})
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: meta, Spec: candorv1alpha1.ImageUpdateSpec{
		Policy: "git", Image: candorv1alpha1.Artifact{Repository: "web", Tag: "1.0.0"},
		Containers: []candorv1alpha1.AffectedContainer{{Kind: "Deployment", Name: "web", Container: "app", Finding: "web"}},
	}}
	for _, name := range []string{"unexplained", "explained"} {
		u.Spec.Containers = append(u.Spec.Containers, candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: "web", Container: "app", Finding: name})
	}
	create(u)
	create(newFinding("unexplained"))
	explained := newFinding("explained")
	create(explained)
	explained.Status.Fingerprint, explained.Status.EnrichedFingerprint = strings.Repeat("a", 64), strings.Repeat("a", 64)
	explained.Status.Hypotheses = []candorv1alpha1.Hypothesis{
		{Cause: "zlib can crash.", Rationale: "CVE-2030-2", Confidence: 90, RecommendedAction: candorv1alpha1.ActionNotify},
		{Cause: "libwebp can run code.", Rationale: "CVE-2030-1", Confidence: 70, RecommendedAction: candorv1alpha1.ActionNotify},
	}
	Expect(cluster.Client.Status().Update(ctx, explained)).To(Succeed())
	u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.5", Digest: digest, Verdict: candorv1alpha1.VerdictBetter}
	Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())

	running, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	clock, options := suite.NewRunningClock(running), suite.NewOptions()
	suite.EnableOnly(options, "pullrequest")
	dependencies := app.Dependencies{Clock: clock, Renderer: rendertest.Renderer(GinkgoT())}
	manager := cluster.StartManager(ctx, options, dependencies)
	DeferCleanup(manager.Stop)
	waitFor := func(reason string, step time.Duration) {
		GinkgoHelper()
		Eventually(func() ([]metav1.Condition, error) {
			clock.Step(step)
			err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(u), u)
			return u.Status.Conditions, err
		}).Should(ConsistOf(HaveField("Reason", reason)))
	}
	waitFor(candorv1alpha1.ReasonGitHostNotAllowed, 0)

	operating := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	operating.Spec.AllowedGitHosts = []string{git.URL}
	create(operating)
	waitFor(candorv1alpha1.ReasonGitMisconfigured, 0)
	Expect(git.Requests()).To(BeZero())

	_, account, _ := strings.Cut(u.Status.Conditions[0].Message, "--serviceaccount=")
	account, _, _ = strings.Cut(account, " ")
	namespace, name, _ := strings.Cut(account, ":")
	create(&rbacv1.Role{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}}}})
	create(&rbacv1.RoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "git"},
		Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: namespace, Name: name}},
	})
	waitFor(candorv1alpha1.ReasonPullRequestOpen, time.Minute)
	Expect(git.File(u.Status.PullRequest.Branch, "web.yaml")).To(Equal(web + "1.0.5\n"))
	Expect(git.PullRequests()).To(ConsistOf(HaveField("Body", ContainSubstring("Written by an LLM, not verified: `libwebp can run code.`"))))
	Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(operating), operating)).To(Succeed())
	Expect(operating.Status.PullRequestAttempts).To(HaveLen(1))

	By("following redirects only within the server's API")
	elsewhere := gitserver.StartGitLab(GinkgoTB(), nil)
	redirectTo := func(target func(*http.Request) string) {
		git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			switch {
			case r.URL.Path == "/login":
				_, _ = w.Write([]byte("<html>"))
			case r.URL.Query().Has("moved"):
				next.ServeHTTP(w, r)
			default:
				http.Redirect(w, r, target(r)+"?moved&"+r.URL.RawQuery, http.StatusMovedPermanently)
			}
		})
	}
	for _, target := range []string{elsewhere.URL + "/api/v4/projects/7", "/login"} {
		redirectTo(func(*http.Request) string { return target })
		waitFor(candorv1alpha1.ReasonGitMisconfigured, 15*time.Minute)
		redirectTo(func(r *http.Request) string { return r.URL.EscapedPath() })
		waitFor(candorv1alpha1.ReasonPullRequestOpen, 15*time.Minute)
	}
	Expect(elsewhere.Requests()).To(BeZero())

	git.Merge(1)
	waitFor(candorv1alpha1.ReasonPullRequestMerged, 15*time.Minute)
	Expect(suite.Sum(manager.Registry, "candor_git_requests_total", "operation", "write")).To(BeEquivalentTo(2))

	By("reading a Flux Kustomization whose CRD is installed later")
	workload := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal([]byte(`{apiVersion: v1, kind: Pod, spec: {containers: [{name: app, image: "web:1.0.0"}]}, metadata: {namespace: shop, name: web,
  labels: {kustomize.toolkit.fluxcd.io/namespace: shop, kustomize.toolkit.fluxcd.io/name: apps}}}`), &workload.Object)).To(Succeed())
	create(workload)
	patch := client.MergeFrom(u.DeepCopy())
	u.Spec.Containers = u.Spec.Containers[:1]
	u.Spec.Containers[0].Kind = "Pod"
	Expect(cluster.Client.Patch(ctx, u, patch)).To(Succeed())
	waitFor(candorv1alpha1.ReasonImageNotInGit, 0)
	for _, crd := range gitopscrds.For("Kustomization", "GitRepository") {
		create(crd)
	}
	Eventually(func() error {
		return cluster.Client.Create(ctx, gitopscrds.New("Kustomization", "shop", "apps", "spec: {}"))
	}).Should(Succeed())
	waitFor(candorv1alpha1.ReasonOriginNotConfirmed, 15*time.Minute)
})
