// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/candor-dev/candor/internal/app/metricsauth"
	"github.com/candor-dev/candor/test/kube"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// newToken creates a ServiceAccount in t's namespace, and returns a token for it.
func newToken(ctx context.Context, t *Team, account string) string {
	GinkgoHelper()
	object := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: account}}
	t.Apply(ctx, object)
	request := &authenticationv1.TokenRequest{}
	Expect(Cluster.Client.SubResource("token").Create(ctx, object, request)).To(Succeed())
	return request.Status.Token
}

var _ = Describe("The filter of the metrics endpoint", func() {
	It("admits only users with permission for /metrics, and reuses its decisions", func(ctx SpecContext) {
		t := UseTeam(ctx, "monitoring")
		permitted, other := newToken(ctx, t, "prometheus"), newToken(ctx, t, "other")
		CreateClusterScoped(ctx, &rbacv1.ClusterRoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: "prometheus"},
			RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "candor-metrics-reader"},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: t.Name, Name: "prometheus"}},
		})
		// The filter would remember a refusal, so wait until the API server applies the binding.
		Eventually(func() (bool, error) {
			review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
				User:                  "system:serviceaccount:" + t.Name + ":prometheus",
				NonResourceAttributes: &authorizationv1.NonResourceAttributes{Verb: "get", Path: "/metrics"},
			}}
			err := Cluster.Client.Create(ctx, review)
			return review.Status.Allowed, err
		}).Should(BeTrue())

		config, err := Cluster.ManagerConfig(ctx)
		Expect(err).NotTo(HaveOccurred())
		reviews := kube.NewCounter()
		config.Wrap(reviews.Wrap)
		httpClient, err := rest.HTTPClientFor(config)
		Expect(err).NotTo(HaveOccurred())
		filter, err := metricsauth.NewFilter(config, httpClient)
		Expect(err).NotTo(HaveOccurred())
		const series = "candor_findings 1"
		handler, err := filter(GinkgoLogr, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, series) }))
		Expect(err).NotTo(HaveOccurred())
		get := func(path, token string) *httptest.ResponseRecorder {
			request := httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil)
			if token != "" {
				request.Header.Set("Authorization", "Bearer "+token)
			}
			response := httptest.NewRecorder()
			handler.ServeHTTP(response, request)
			return response
		}
		beRefused := func(status int) OmegaMatcher {
			return And(HaveHTTPStatus(status), HaveHTTPBody(Not(ContainSubstring(series))))
		}
		beServed := func() OmegaMatcher { return And(HaveHTTPStatus(http.StatusOK), HaveHTTPBody(series)) }

		Expect(get("/metrics", "")).To(beRefused(http.StatusUnauthorized))
		Expect(get("/metrics", "not-a-token")).To(beRefused(http.StatusUnauthorized))
		Expect(get("/metrics", other)).To(beRefused(http.StatusForbidden))
		Expect(get("/metrics", permitted)).To(beServed())
		Expect(reviews.Reads()).To(Equal(kube.Counts{"create tokenreviews": 3, "create subjectaccessreviews": 2}))

		reviews.Reset()
		Expect(get("/metrics", permitted)).To(beServed())
		Expect(reviews.Requests()).To(BeEmpty())
		Expect(get("/debug", permitted)).To(beRefused(http.StatusForbidden), "the decision applies to one path")
	})
})
