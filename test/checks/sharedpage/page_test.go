// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/oauth2-proxy/mockoidc"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/browser"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
	"github.com/candor-dev/candor/test/support/scans"
)

// sharedID is a vulnerability that both teams have.
const sharedID = "CVE-2026-5000"

// team has a namespace and a vulnerability of its own. Everything in the namespace has the team's name in its name.
type team struct{ name, id string }

var teams = []team{{"apricot", "CVE-2026-7001"}, {"blueberry", "CVE-2026-7002"}}

func (team team) email() string { return team.name + "@example.com" }

func (team team) namespace() string { return team.name + "-prod" }

func (team team) workload() string { return team.name + "-web" }

// paths lists all pages and both exports.
func (team team) paths() []string {
	links := pageurl.Base("/") // the addresses that notifications use
	return []string{
		links.Overview(""), links.Images(team.namespace()), links.Finding(team.namespace(), team.workload()), links.Vulnerability(sharedID),
		"/findings", "/vulnerabilities", "/images", "/coverage?state=all", "/search?q=" + sharedID, "/exceptions", "/pipelines",
		"/vulnerabilities.csv", "/report.html",
	}
}

// createTeam creates a resource for each page, and lets a user and a ServiceAccount list the namespace.
func (s *site) createTeam(team team) {
	namespace, workload, pkg := team.namespace(), team.workload(), team.name+"-lib"
	meta := metav1.ObjectMeta{Namespace: namespace, Name: workload}
	f := &candorv1alpha1.Finding{ObjectMeta: meta}
	f.Spec.Source.Provider, f.Spec.Source.Kind, f.Spec.Source.Name, f.Spec.Source.Container = "trivy", "StatefulSet", workload, "nginx"
	f.Spec.Source.RefKind, f.Spec.Source.RefName = "VulnerabilityReport", workload
	f.Spec.Severity, f.Spec.Summary, f.Spec.Observed = "CRITICAL", "Vulnerabilities in "+pkg, candorv1alpha1.OutcomeStillPresent
	f.Spec.Evidence = &candorv1alpha1.Evidence{
		Digest: strings.Repeat("a", 64), Total: 2, Artifact: candorv1alpha1.Artifact{Repository: team.name + "/web", Tag: "1"},
	}
	var entries []findings.Entry
	var reported []any
	for _, id := range []string{sharedID, team.id} {
		entries = append(entries, findings.Entry{ID: id, Rank: findings.Critical, Package: pkg, Fixed: "1.0.1"})
		reported = append(reported, builder.Vulnerability(id, pkg, "CRITICAL"))
		f.Spec.Evidence.Top = append(f.Spec.Evidence.Top, candorv1alpha1.Entry{ID: id, Severity: "CRITICAL", Package: pkg})
	}
	f.Spec.History = history.Update(nil, history.Scan{
		Entries: entries, Unsuppressed: entries, Filter: policy.Filter{MinRank: findings.Low}, HasVersions: true,
		Close: scans.CloseAs(candorv1alpha1.OutcomeResolved),
	}, time.Now().Add(-time.Hour)).History
	pipeline := &fleetmanagementv1alpha1.Pipeline{ObjectMeta: meta}
	pipeline.Spec.Contents = "// no components"
	set := builder.StatefulSet(namespace, workload)
	s.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}, &corev1.ServiceAccount{ObjectMeta: meta}, f, pipeline,
		builder.Policy(namespace, workload, []string{"trivy"}), set,
		builder.VulnerabilityReport(namespace, "StatefulSet", workload, "nginx", reported),
		builder.Suppression(namespace, workload, "", func(s *candorv1alpha1.Suppression) { s.Spec.VulnerabilityIDs = []string{"CVE-2020-1"} }),
		&rbacv1.Role{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"list"}}}},
		&rbacv1.RoleBinding{ObjectMeta: meta, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: workload}, Subjects: []rbacv1.Subject{
			{Kind: "User", Name: team.email()}, {Kind: "ServiceAccount", Namespace: namespace, Name: workload},
		}})
	f.Status.Severity, f.Status.VerificationOutcome, f.Status.FirstSeenTime = "CRITICAL", candorv1alpha1.OutcomeStillPresent, metav1.Now()
	s.Expect(s.cluster.Client.Status().Update(s.t.Context(), f)).To(Succeed())
	s.runPod(set)
}

func (s *site) runPod(set *appsv1.StatefulSet) {
	pod := &corev1.Pod{Spec: set.Spec.Template.Spec}
	pod.Namespace, pod.Name, pod.Spec.ServiceAccountName = set.Namespace, set.Name+"-0", set.Name
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
	s.create(pod)
	pod.Status.Phase, pod.Status.ContainerStatuses = corev1.PodRunning, []corev1.ContainerStatus{{
		Name: pod.Spec.Containers[0].Name, Image: pod.Spec.Containers[0].Image, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}},
	}}
	s.Expect(s.cluster.Client.Status().Update(s.t.Context(), pod)).To(Succeed())
}

func get(address string, header http.Header) (status int, body string, _ error) {
	request, err := http.NewRequest(http.MethodGet, address, http.NoBody)
	if err != nil {
		return 0, "", err
	}
	request.Header = header
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	return response.StatusCode, string(content), err
}

// expectIsolation checks all paths with a function that returns their content. The menu of namespaces alone does not satisfy it.
func expectIsolation(g Gomega, own, other team, read func(path string) string) {
	for _, path := range own.paths() {
		content := read(path)
		g.Expect(content).To(Or(ContainSubstring(own.workload()), ContainSubstring(own.id), ContainSubstring(own.name+"/web")), path)
		g.Expect(content).NotTo(Or(ContainSubstring(other.name), ContainSubstring(other.id)), path)
	}
	g.Expect(read(pageurl.Base("/").Finding(other.namespace(), other.workload()))).To(And(ContainSubstring("was not found"), Not(ContainSubstring(other.id))))
	g.Expect(read(pageurl.Base("/").Vulnerability(other.id))).NotTo(ContainSubstring(other.name))
}

// signIn opens a link to a Finding in a new browser, and returns a function that reads a path as that user.
func (s *site) signIn(t *testing.T, program string, team team) func(path string) string {
	g, key := NewWithT(t), sha256.Sum256(s.ingress.Certificate().RawSubjectPublicKeyInfo)
	b, err := browser.Start(context.WithoutCancel(t.Context()), program, t.TempDir(),
		"--ignore-certificate-errors-spki-list="+base64.StdEncoding.EncodeToString(key[:]))
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(b.Close)
	evaluate := func(expression string) (text string) {
		g.Expect(b.Evaluate(expression, &text)).To(Succeed())
		return text
	}
	s.issuer.QueueUser(&mockoidc.MockUser{Subject: team.name, Email: team.email(), EmailVerified: true})
	link := pageurl.Base(s.ingress.URL).Finding(team.namespace(), team.workload())
	// The API server accepts no token until it has read the issuer's keys, which can take ten seconds.
	g.Eventually(func(g Gomega) {
		g.Expect(b.Open(link)).To(Succeed())
		g.Expect(evaluate("location.href")).To(Equal(link), "%s", s.logs.Contents())
		g.Expect(evaluate("document.body.innerText")).To(ContainSubstring(team.id))
	}, patience, time.Second).Should(Succeed())
	g.Expect(b.Requests).To(ContainElement(HavePrefix(s.issuer.AuthorizationEndpoint())))
	return func(path string) string {
		if strings.Contains(path, ".") { // an export
			return evaluate(fmt.Sprintf("fetch(%q).then(response => response.text())", path))
		}
		g.Expect(errors.Join(b.Open(s.ingress.URL+path), b.WaitFor(`!document.getElementById("progress")`))).To(Succeed())
		g.Expect(b.Problems).To(BeEmpty(), path)
		return evaluate("document.documentElement.outerHTML")
	}
}

func TestEachUserSeesOnlyTheirNamespace(t *testing.T) {
	chromium, oauth2Proxy := needs.Program(t, browser.Programs...), needs.Program(t, needs.OAuth2Proxy()...)
	s := newSite(t)
	page, proxy := s.installChart()
	for _, team := range teams {
		s.createTeam(team)
	}
	s.startPage(page)
	s.startProxy(oauth2Proxy, proxy)

	for i, team := range teams {
		t.Run(team.name+" signs in with a browser", func(t *testing.T) {
			expectIsolation(NewWithT(t), team, teams[1-i], s.signIn(t, chromium, team))
		})
	}
	token := s.tokenOf(teams[0].namespace(), teams[0].workload())
	t.Run("OpenShift's proxy passes a token that cannot list", func(t *testing.T) {
		g := NewWithT(t)
		for prefix, want := range map[string]int{"": http.StatusOK, scopedPrefix: http.StatusForbidden} {
			request, err := http.NewRequest(http.MethodGet, s.apiURL+"/apis/candor.dev/v1alpha1/namespaces/"+teams[0].namespace()+"/findings", http.NoBody)
			g.Expect(err).NotTo(HaveOccurred())
			request.Header.Set("Authorization", "Bearer "+prefix+token)
			g.Expect(s.ingress.Client().Do(request)).To(HaveHTTPStatus(want))
		}
		expectIsolation(g, teams[0], teams[1], func(path string) string {
			_, body, err := get("http://"+s.pageAddress+path, http.Header{"X-Forwarded-Access-Token": {scopedPrefix + token}})
			g.Expect(err).NotTo(HaveOccurred())
			return body
		})
	})
	t.Run("no token is logged", func(t *testing.T) {
		NewWithT(t).Expect(string(s.logs.Contents())).To(And(ContainSubstring(teams[0].email()), Not(MatchRegexp(`eyJ[\w-]+\.eyJ`))))
	})
}
