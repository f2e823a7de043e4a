// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"regexp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/suite"
)

// hubRole returns the Role from the guide.
func hubRole() *rbacv1.Role {
	GinkgoHelper()
	guide, err := os.ReadFile("../../../docs/guides/findings/argocd-hub.md")
	Expect(err).NotTo(HaveOccurred())
	role := &rbacv1.Role{}
	Expect(yaml.UnmarshalStrict(regexp.MustCompile(" +apiVersion: rbac[^`]+").Find(guide), role)).To(Succeed())
	role.Namespace = "argocd"
	return role
}

var _ = It("follows an Application in a hub with a read-only kubeconfig", Label("scenario"), func(ctx SpecContext) {
	// The chart renders only with the APIs of the workload's cluster, which the hub lacks.
	git := gitserver.StartGitLab(GinkgoTB(), map[string]string{
		"web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 0.1.0\n", "web/values.yaml": "tag: 1.0.0\n", "live/web.yaml": "tag: 1.0.0\n",
		"web/templates/web.yaml": `{{ if .Capabilities.APIVersions.Has "candor.dev/v1alpha1/Finding" }}
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: app, image: "web:{{ .Values.tag }}"}]}}
{{ end }}`,
	})
	hub, err := kube.Start(kube.Options{Scheme: app.NewScheme(), CRDs: []string{}})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(hub.Stop)
	inHub := func(o client.Object) {
		EventuallyWithOffset(1, hub.Client.Create).WithArguments(ctx, o).Should(Succeed())
	}
	inHub(gitopscrds.For("Application")[0])
	inHub(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "argocd"}})
	inHub(gitopscrds.New("Application", "argocd", "web", fmt.Sprintf(`{status: {resources: [{kind: Pod, namespace: shop, name: web}]},
  spec: {destination: {name: east, namespace: shop}, source: {repoURL: "%s/shop/deploy", path: web, helm: {valueFiles: [../live/web.yaml]}}}}`, git.URL)))
	account, token := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: "argocd", Name: "candor"}}, &authenticationv1.TokenRequest{}
	inHub(account)
	Expect(hub.Client.SubResource("token").Create(ctx, account, token)).To(Succeed())

	cluster := suite.Start(ctx)
	cluster.CreateNamespace(ctx, "shop")
	meta := metav1.ObjectMeta{Namespace: "shop", Name: "web", Labels: map[string]string{"argocd.argoproj.io/instance": "web"}}
	own := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "candor-system", Name: name} }
	secret := &corev1.Secret{ObjectMeta: own("candor-hub")}
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: meta, Spec: candorv1alpha1.ImageUpdateSpec{
		Policy: "all", Image: candorv1alpha1.Artifact{Repository: "web", Tag: "1.0.0"},
		Containers: []candorv1alpha1.AffectedContainer{{Kind: "Pod", Name: "web", Container: "app", Finding: "web"}},
	}}
	cluster.Create(ctx, u, secret,
		&corev1.Pod{ObjectMeta: meta, Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "web:1.0.0"}}}},
		&corev1.Secret{ObjectMeta: own("candor-git"), StringData: map[string]string{"token": gitserver.Token}},
		&rbacv1.Role{ObjectMeta: own("hub"), Rules: []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}}}},
		&rbacv1.RoleBinding{
			ObjectMeta: own("hub"), RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "hub"},
			Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: "candor-system", Name: "candor-controller-manager"}},
		},
		&candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: "default"}, Spec: candorv1alpha1.OperatingPolicySpec{AllowedGitHosts: []string{git.URL}}},
		&candorv1alpha1.ClusterSignalPolicy{ObjectMeta: metav1.ObjectMeta{Name: "all"}, Spec: candorv1alpha1.ClusterSignalPolicySpec{
			Providers: []string{"trivy"},
			Fixes:     &candorv1alpha1.ClusterFixes{Mode: candorv1alpha1.FixModePullRequest, Provider: "gitlab", Repositories: []string{git.URL + "/shop/*"}},
		}},
	)
	u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.5", Digest: fmt.Sprintf("sha256:%064d", 0), Verdict: candorv1alpha1.VerdictBetter}
	Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())

	running, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	clock, options := suite.NewRunningClock(running), suite.NewOptions()
	suite.EnableOnly(options, "pullrequest")
	options.PullRequests.HubSecret = secret.Name
	options.ClusterResourceNamespace = secret.Namespace
	manager := cluster.StartManager(ctx, options, app.Dependencies{Clock: clock, Renderer: rendertest.Renderer(GinkgoT())})
	DeferCleanup(manager.Stop)
	expectWith := func(token, destination, reason, message string) {
		GinkgoHelper()
		secret.StringData = map[string]string{"destination": destination, "kubeconfig": fmt.Sprintf(
			"{current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], users: [{name: a, user: {token: %s}}], "+
				"clusters: [{name: a, cluster: {server: '%s', certificate-authority-data: %s}}]}",
			token, hub.Config.Host, base64.StdEncoding.EncodeToString(hub.Config.CAData))}
		Expect(cluster.Client.Update(ctx, secret)).To(Succeed())
		Eventually(func() ([]metav1.Condition, error) {
			clock.Step(15 * time.Minute)
			err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(u), u)
			return u.Status.Conditions, err
		}).Should(ConsistOf(And(HaveField("Reason", reason), HaveField("Message", ContainSubstring(message)))))
	}
	expectWith(token.Status.Token, "east", candorv1alpha1.ReasonOriginNotFound, "not allowed to get applications in the hub's namespace argocd")

	role := hubRole()
	inHub(role)
	inHub(&rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: role.Namespace, Name: role.Name}, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: role.Name},
		Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: account.Namespace, Name: account.Name}},
	})
	expectWith(token.Status.Token, "west", candorv1alpha1.ReasonOriginNotFound, "No Kustomization, HelmRelease or Application")
	expectWith(token.Status.Token, "west, east", candorv1alpha1.ReasonPullRequestOpen, "")
	Expect(git.File(u.Status.PullRequest.Branch, "live/web.yaml")).To(Equal("tag: 1.0.5\n"))
	Expect(git.File(u.Status.PullRequest.Branch, "web/values.yaml")).To(Equal("tag: 1.0.0\n"))

	By("keeping the pull request while the hub cannot be read")
	expectWith("expired", "east", candorv1alpha1.ReasonOriginNotFound, "rejects the token")
	Expect(git.PullRequests()).To(ConsistOf(HaveField("State", "open")))
})
