// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	testingclock "k8s.io/utils/clock/testing"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

// site is a Server with a real API server. The Server's own credentials are an administrator's certificate, which no review may use.
type site struct {
	*WithT
	*Server
	cluster *kube.Cluster
	ctx     context.Context
	clock   *testingclock.FakeClock
	logs    *gbytes.Buffer
}

func startSite(t *testing.T) site {
	needs.ControlPlane(t)
	logf.SetLogger(logr.Discard())
	s, scheme := site{WithT: NewWithT(t), clock: testingclock.NewFakeClock(noon), logs: gbytes.NewBuffer()}, runtime.NewScheme()
	s.Expect(errors.Join(candorv1alpha1.AddToScheme(scheme), clientgoscheme.AddToScheme(scheme))).To(Succeed())
	var err error
	s.cluster, err = kube.Start(kube.Options{Scheme: scheme})
	s.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { s.Expect(s.cluster.Stop()).To(Succeed()) })
	s.Expect(s.cluster.InstallTrivyCRDs(t.Context(), "vulnerabilityreports", "configauditreports")).To(Succeed())
	s.ctx = logr.NewContext(t.Context(), funcr.New(func(_, line string) { _, _ = fmt.Fprintln(s.logs, line) }, funcr.Options{Verbosity: 7}))
	s.Server, err = Start(s.ctx, s.cluster.Config, s.clock)
	s.Expect(err).NotTo(HaveOccurred())
	s.Eventually(s.isReady, time.Minute).Should(BeTrue())
	return s
}

func (s site) newToken(name string) string {
	account, request := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}, &authenticationv1.TokenRequest{}
	_ = s.cluster.Client.Create(s.ctx, account.DeepCopy()) // it may exist
	s.Expect(s.cluster.Client.SubResource("token").Create(s.ctx, account, request)).To(Succeed())
	return request.Status.Token
}

func (s site) allow(user, namespace, group, resource string) *rbacv1.RoleBinding {
	in := metav1.ObjectMeta{Namespace: namespace, Name: user + "-" + resource}
	role := &rbacv1.Role{ObjectMeta: in, Rules: []rbacv1.PolicyRule{{APIGroups: []string{group}, Resources: []string{resource}, Verbs: []string{"list"}}}}
	binding := &rbacv1.RoleBinding{
		ObjectMeta: in, Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: "default", Name: user}},
		RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: in.Name},
	}
	s.Expect(errors.Join(s.cluster.Client.Create(s.ctx, role), s.cluster.Client.Create(s.ctx, binding))).To(Succeed())
	return binding
}

// send returns the status and the body. headers holds names and values.
func (s site) send(method, path string, headers ...string) string {
	w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(s.ctx, method, path, nil)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	s.ServeHTTP(w, r)
	return fmt.Sprint(w.Code, " ", w.Body)
}

func (s site) get(token, path string) string {
	return s.send(http.MethodGet, path, "Authorization", "Bearer "+token)
}

// later waits until a page matches. Each attempt is a minute after the previous one, because the API server's authorizer is a cache too.
func (s site) later(token, path string) AsyncAssertion {
	return s.Eventually(func() string {
		s.clock.Step(time.Minute - time.Second)
		return s.get(token, path)
	}, 20*time.Second, 100*time.Millisecond)
}

// reviewThrough sends the reviews through a proxy, unless intercept answers them.
func (s site) reviewThrough(t *testing.T, intercept func(http.ResponseWriter, *http.Request) bool) {
	direct := s.sessions.reviewer
	target, err := url.Parse(s.cluster.Config.Host)
	s.Expect(err).NotTo(HaveOccurred())
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(rest.AnonymousClientConfig(s.cluster.Config))
	s.Expect(err).NotTo(HaveOccurred())
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !intercept(w, r) {
			proxy.ServeHTTP(w, r)
		}
	}))
	s.sessions.reviewer, err = newReviewer(&rest.Config{Host: server.URL})
	s.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() {
		server.Close()
		s.sessions.reviewer = direct
	})
}

func TestServer(t *testing.T) {
	s := startSite(t)
	xz := findings.Entry{ID: "CVE-2026-90000", Rank: findings.Critical, Package: "xz"}
	for _, name := range []string{"team-a", "team-b"} {
		v := builder.Vulnerability(xz.ID, "xz", "CRITICAL")
		v["title"] = "Title from " + name
		s.Expect(errors.Join(
			s.cluster.Client.Create(s.ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}),
			s.cluster.Client.Create(s.ctx, newFinding(name, "web", xz)), s.cluster.Client.Create(s.ctx, builder.Pod(name, "pod-in-"+name, nil, "")),
			s.cluster.Client.Create(s.ctx, builder.VulnerabilityReport(name, "StatefulSet", "web", "nginx", []any{v})),
		)).To(Succeed())
	}
	alice, bob := s.newToken("alice"), s.newToken("bob")
	s.allow("alice", "team-a", "candor.dev", "findings")
	bobsBinding := s.allow("bob", "team-b", "candor.dev", "findings")
	for _, test := range []struct {
		name string
		run  func(*testing.T, site)
	}{
		{"each user sees their namespace, kind by kind", func(_ *testing.T, s site) { testKinds(s, alice, bob) }},
		{"changes arrive by watches", func(_ *testing.T, s site) {
			f := newFinding("team-a", "added", xz)
			s.Expect(s.cluster.Client.Create(s.ctx, f)).To(Succeed())
			s.later(alice, "/finding?name=team-a/added").Should(HavePrefix("200"))
			s.Expect(s.cluster.Client.Delete(s.ctx, f)).To(Succeed())
			s.later(alice, "/finding?name=team-a/added").Should(HavePrefix("404"))
		}},
		{"only a user who can list the reports sees a remediation", func(_ *testing.T, s site) {
			f := newFinding("team-a", "checked", findings.Entry{ID: "KSV014", Rank: findings.High, Message: "Container corrected fails."})
			f.Spec.Source.Container = ""
			check := builder.Check("KSV014", "HIGH", false, "Container <proxy> is not read-only.")
			f.Spec.Source.Provider, check["remediation"] = "trivy/config", "Make the <root> read-only."
			s.Expect(s.cluster.Client.Create(s.ctx, f)).To(Succeed())
			s.Expect(s.cluster.Client.Create(s.ctx, builder.CheckReport("ConfigAuditReport", "team-a", "StatefulSet", "checked", []any{check}))).To(Succeed())
			const path = "/finding?name=team-a/checked"
			s.later(alice, path).Should(And(ContainSubstring("you cannot list configauditreports"), Not(ContainSubstring("read-only."))))
			s.allow("alice", "team-a", "aquasecurity.github.io", "configauditreports")
			s.later(alice, path).Should(And(ContainSubstring("Make the &lt;root&gt; read-only."),
				ContainSubstring("Container &lt;proxy&gt; is not"), Not(ContainSubstring("Container corrected"))))
			s.Expect(s.cluster.Client.Delete(s.ctx, f)).To(Succeed())
			s.later(alice, path).Should(HavePrefix("404"))
		}},
		{"a removed RoleBinding takes effect within a minute", func(_ *testing.T, s site) {
			s.Expect(s.get(bob, "/findings")).To(ContainSubstring("team-b"))
			s.Expect(s.cluster.Client.Delete(s.ctx, bobsBinding)).To(Succeed())
			s.Eventually(func() (access, error) {
				return asker{s.sessions.reviewer, bob}.reviewAccess(s.ctx, s.views.store)
			}, 20*time.Second).Should(BeEmpty())
			s.clock.Step(time.Minute - time.Second)
			s.Expect(s.get(bob, "/findings")).To(And(ContainSubstring("You cannot list Findings in any namespace"), Not(ContainSubstring("team-b"))))
			s.Expect(s.get(bob, "/")).To(ContainSubstring("knows you as <b>system:serviceaccount:default:bob</b>, in the groups system:"))
		}},
		{"later pages cost no request", func(t *testing.T, s site) { testRequests(t, s, alice) }},
		{"refusals", func(t *testing.T, s site) { testRefusals(t, s, alice) }},
		{"limits", func(_ *testing.T, s site) { testLimits(s, alice, bob) }},
	} {
		t.Run(test.name, func(t *testing.T) {
			s.WithT = NewWithT(t)
			s.clock.Step(time.Hour)
			test.run(t, s)
		})
	}
	s.WithT = NewWithT(t)
	s.Expect(string(s.logs.Contents())).To(And(ContainSubstring("Cannot review"), Not(ContainSubstring(alice)), Not(ContainSubstring(bob))))
}

func testKinds(s site, alice, bob string) {
	const vulnerability = "/vulnerability?id=CVE-2026-90000"
	s.later(alice, vulnerability).Should(ContainSubstring("name=team-a"))
	s.later(bob, vulnerability).Should(And(ContainSubstring("name=team-b"), Not(ContainSubstring("team-a"))))
	s.Expect(s.get(alice, vulnerability)).NotTo(Or(ContainSubstring("team-b"), ContainSubstring("Title from")))
	s.Expect(strings.ReplaceAll(s.get(alice, "/finding?name=team-b/web"), "team-b", "team-c")).To(Equal(s.get(alice, "/finding?name=team-c/web")))

	s.allow("alice", "team-a", "aquasecurity.github.io", "vulnerabilityreports")
	s.later(alice, vulnerability).Should(ContainSubstring("Title from team-a"))
	s.Expect(s.get(alice, "/coverage")).To(And(ContainSubstring("permission to list"), Not(ContainSubstring("pod-in-"))))
	s.allow("alice", "team-a", "", "pods")
	s.later(alice, "/coverage").Should(And(ContainSubstring("pod-in-team-a"), Not(ContainSubstring("team-b"))))
}

func testRequests(t *testing.T, s site, token string) {
	var requests atomic.Int32
	s.reviewThrough(t, func(w http.ResponseWriter, r *http.Request) bool {
		requests.Add(1)
		isOutOfScope := strings.HasSuffix(r.URL.Path, "/selfsubjectreviews") // as for the token of OpenShift's proxy
		if isOutOfScope {
			w.WriteHeader(http.StatusForbidden)
		}
		return isOutOfScope
	})
	get := func(path string) string {
		return s.send(http.MethodGet, path, "Authorization", "Basic Ym9iOg==", "X-Forwarded-User", "bob", "X-Forwarded-Access-Token", token)
	}
	s.Expect(get("/findings")).To(And(HavePrefix("200"), ContainSubstring("team-a")))
	first := requests.Load()
	s.Expect(first).To(BeNumerically("~", 40, 10), "about one review for each kind, each namespace, and each kind in team-a")
	for _, path := range []string{"/", "/images", "/?refresh=true", "/report.html"} {
		s.Expect(get(path)).To(HavePrefix("200"))
	}
	s.Expect(requests.Load()).To(Equal(first))
}

func testRefusals(t *testing.T, s site, token string) {
	s.Expect(s.send(http.MethodGet, "/")).To(HavePrefix("401 The request has no token."))
	s.Expect(s.send(http.MethodGet, "/", "X-Forwarded-User", "admin")).To(HavePrefix("401 The request names a user but has no token."))
	s.Expect(s.get("expired", "/")).To(HavePrefix("401 The API server rejected your token. It may have expired. Sign in again at /oauth2/start."))
	s.Expect(s.send(http.MethodGet, "/", "X-Forwarded-Access-Token", "expired")).To(ContainSubstring("at /oauth/sign_out."))
	s.Expect(s.send(http.MethodPost, "/", "Authorization", "Bearer "+token)).To(HavePrefix("405"))

	var reviews atomic.Int32
	s.reviewThrough(t, func(w http.ResponseWriter, r *http.Request) bool {
		fails := reviews.Add(1) == 25 // after the first answers
		if fails {
			http.Error(w, "cannot handle "+r.Header.Get("Authorization"), http.StatusBadGateway)
		}
		return fails
	})
	s.Expect(s.get(token, "/")).To(HavePrefix("503 The API server did not answer"))
	s.Expect(s.get(token, "/")).To(HavePrefix("503"), "a reload does not repeat the review")
	s.clock.Step(failureLifetime)
	s.Expect(s.get(token, "/")).To(HavePrefix("200"))

	s.reviewThrough(t, func(http.ResponseWriter, *http.Request) bool { panic(http.ErrAbortHandler) })
	s.clock.Step(accessLifetime)
	s.Expect(s.get(token, "/")).To(HavePrefix("503 The API server did not answer"), "old answers are not used")
}

func testLimits(s site, alice, bob string) {
	s.Expect(s.get(alice, "/vulnerabilities.csv")).To(HavePrefix("200"))
	for range maxBurst - reviewCost - exportCost {
		s.Expect(s.get(alice, "/missing")).To(HavePrefix("404"))
	}
	s.Expect(s.get(alice, "/")).To(HavePrefix("429"))
	s.Expect(s.get(s.newToken("alice"), "/")).To(HavePrefix("429"), "another token of the same user")
	s.Expect(s.get(bob, "/")).To(HavePrefix("200"))
	s.clock.Step(time.Second)
	s.Expect(s.get(alice, "/")).To(HavePrefix("200"))
}

func TestARefusedWatchIsReportedAndKeepsTheItems(t *testing.T) {
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("watch") {
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		_, _ = fmt.Fprint(w, `{"metadata":{"resourceVersion":"1"},"items":[{"metadata":{"namespace":"mine","name":"web"}}]}`)
	}))
	t.Cleanup(api.Close)
	g, logs, data := NewWithT(t), gbytes.NewBuffer(), store{load.Findings: &table{}}
	ctx := logr.NewContext(t.Context(), funcr.New(func(_, line string) { _, _ = fmt.Fprintln(logs, line) }, funcr.Options{}))
	g.Expect(data.follow(ctx, &rest.Config{Host: api.URL}, api.Client(), testingclock.NewFakeClock(noon))).To(Succeed())
	g.Eventually(logs, 20*time.Second).Should(gbytes.Say("Cannot list or watch a resource. Check the connection"))
	g.Consistently(data[load.Findings].namespaces).Should(ConsistOf("mine"))
}

func TestNothingIsServedBeforeTheDataIsLoaded(t *testing.T) {
	data := newTestStore(t)
	s := site{WithT: data.WithT, ctx: t.Context(), Server: newServer(data.store, nil, testingclock.NewFakeClock(noon), logr.Discard())}
	probe := func(path string) int {
		w := httptest.NewRecorder()
		s.Probes().ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		return w.Code
	}
	s.Expect([]int{probe("/healthz"), probe("/readyz"), probe("/findings")}).To(Equal([]int{200, 200, 404}))
	for _, state := range []tableState{loading, failed} {
		data.store[load.Findings].replace(state, nil)
		s.Expect([]int{probe("/healthz"), probe("/readyz")}).To(Equal([]int{200, 503}))
		s.Expect(s.get("token", "/")).To(HavePrefix("503 The data is not loaded."))
	}
}
