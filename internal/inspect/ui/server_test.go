// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// fakeSource needs a second for the Findings and another second for the reports.
type fakeSource struct {
	findings, reads int
	namespace       string
	err             error
}

func (s *fakeSource) Context() string { return "test" }

func (s *fakeSource) Read(_ context.Context, progress func(int)) (*load.Snapshot, error) {
	s.reads++
	progress(1200)
	time.Sleep(time.Second)
	snapshot := &load.Snapshot{Time: time.Now(), IsLimited: s.namespace != "", Namespaces: strings.Fields(s.namespace)}
	for i := range s.findings {
		f := candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: fmt.Sprint("team-", i%2), Name: fmt.Sprintf("app-%03d", i)}}
		f.Spec.Source = candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: f.Name}
		f.Spec.Evidence = &candorv1alpha1.Evidence{Top: []candorv1alpha1.Entry{{ID: fmt.Sprint("CVE-2026-", 90000+i), Severity: "HIGH"}}}
		f.Status.Severity, f.Status.VerificationOutcome, f.Status.FirstSeenTime = "HIGH", candorv1alpha1.OutcomeStillPresent, metav1.Now()
		snapshot.Findings = append(snapshot.Findings, f)
	}
	return snapshot, s.err
}

func (s *fakeSource) ReadReports(context.Context, *load.Snapshot, *triage.Search) []string {
	time.Sleep(time.Second)
	return nil
}

// withServer runs a test with a fake clock. The test's requests do not use the network.
func withServer(t *testing.T, source *fakeSource, test func(*WithT, *Server)) {
	s, err := Listen(0, []Source{source}, clock.RealClock{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	defer s.listener.Close()
	synctest.Test(t, func(t *testing.T) {
		defer wait(time.Minute)
		test(NewWithT(t), s)
	})
}

func wait(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (s *Server) request(method, address string) *httptest.ResponseRecorder {
	response := httptest.NewRecorder()
	s.handle(context.Background(), response, httptest.NewRequest(method, address, nil))
	synctest.Wait()
	return response
}

func (s *Server) get(path string) string {
	return s.request(http.MethodGet, s.URL()+path).Body.String()
}

func TestOnlyTheUserCanReadThePages(t *testing.T) {
	withServer(t, &fakeSource{}, func(g *WithT, s *Server) {
		g.Expect(s.URL()).To(MatchRegexp(`^http://127\.0\.0\.1:\d+/[A-Z2-7]{26}/$`))
		root := strings.TrimSuffix(s.URL(), s.token+"/")
		for address, status := range map[string]int{
			s.URL(): 200, s.URL() + "style.css": 200, "http://localhost:9000/" + s.token + "/": 200, root + s.token: 303,
			root: 403, root + "style.css": 403, root + s.token[1:] + "/progress": 403, root + s.token + "A/": 403,
			"http://example.com/" + s.token + "/": 403, "http://localhost.example.com/" + s.token + "/": 403,
			s.URL() + "../templates/layout.html": 404,
		} {
			response := s.request(http.MethodGet, address)
			g.Expect(response.Code).To(Equal(status), address)
			g.Expect(response.Header().Get("Content-Security-Policy")).To(HavePrefix("default-src 'none'"), address)
			g.Expect(response.Header().Get("Referrer-Policy")).To(Equal("no-referrer"), address)
		}
		g.Expect(s.request(http.MethodPost, s.URL()).Code).To(Equal(http.StatusMethodNotAllowed))
		g.Expect(s.request(http.MethodGet, s.LaunchURL()).Header().Get("Location")).To(Equal("/" + s.token + "/"))
		g.Expect(s.request(http.MethodGet, s.LaunchURL()).Code).To(Equal(http.StatusForbidden))
	})
}

func TestPagesShowProgressAndKeepOldDataAfterAFailure(t *testing.T) {
	source := &fakeSource{findings: 1}
	withServer(t, source, func(g *WithT, s *Server) {
		g.Expect(s.get("")).To(ContainSubstring(`id="progress"`))
		g.Expect(s.get("")).To(ContainSubstring("1,200 Findings so far"))
		wait(time.Second)
		g.Expect(s.get("")).To(And(ContainSubstring("app-000"), ContainSubstring("Coverage is unknown")))
		g.Expect(s.get("pipelines")).NotTo(ContainSubstring(`id="progress"`))
		g.Expect(s.get("images")).To(ContainSubstring(`id="progress"`))
		wait(maxAge)
		g.Expect(s.get("images")).NotTo(ContainSubstring(`id="progress"`))
		g.Expect(source.reads).To(Equal(1))

		wait(time.Second)
		source.err = errors.New("no route")
		g.Expect(s.get("")).To(And(ContainSubstring("app-000"), ContainSubstring(`id="progress"`)))
		wait(time.Second)
		g.Expect(s.get("")).To(And(ContainSubstring("app-000"), ContainSubstring("could not be read: no route")))

		source.err = nil
		g.Expect(s.request(http.MethodGet, s.URL()+"findings?q=a&refresh=true").Header().Get("Location")).To(HaveSuffix("/findings?q=a"))
		wait(time.Second)
		g.Expect(s.get("")).NotTo(ContainSubstring("no route"))
	})
}

func TestTheAddressSelectsTheRows(t *testing.T) {
	withServer(t, &fakeSource{findings: 120}, func(g *WithT, s *Server) {
		s.get("")
		wait(time.Minute)
		for query, rows := range map[string]int{
			"": 50, "page=3": 20, "page=99": 20, "namespace=team-1&page=2": 10, "q=APP-11+team-1": 5, "severity=LOW": 0, "state=overdue": 0,
		} {
			g.Expect(strings.Count(s.get("findings?"+query), `class="main"`)).To(Equal(rows), query)
		}
		g.Expect(s.get("findings?namespace=team-1")).To(And(
			ContainSubstring(`href="./findings?namespace=team-1&amp;page=2"`), ContainSubstring(`href="./images?namespace=team-1"`)))
		g.Expect(s.get("vulnerabilities?q=9011")).To(ContainSubstring("10 vulnerabilities in 10 containers"))
		g.Expect(s.get("findings?q=CVE-2026-90007")).To(ContainSubstring("app-007"))
		g.Expect(s.get("findings?sort=-workload")).To(MatchRegexp(`(?s)app-119.*app-117`))
		g.Expect(s.get("vulnerabilities?sort=-id")).To(MatchRegexp(`(?s)90000.*90001`))
		g.Expect(s.get("vulnerabilities?fix=none")).To(ContainSubstring("Nothing matches"))
		g.Expect(strings.Count(s.get("vulnerabilities.csv?namespace=team-1"), "\ntest,team-")).To(Equal(60))
		for _, query := range []string{"page=0", "page=x", "severity=high", "state=new", "cluster=other", "sort=x", "fix=x"} {
			response := s.request(http.MethodGet, s.URL()+"findings?"+query)
			g.Expect(response.Code).To(Equal(http.StatusBadRequest), query)
			g.Expect(response.Body.String()).To(ContainSubstring(query + ": must be"))
		}
	})
}

func TestTheCommandToSuppressNamesTheContext(t *testing.T) {
	withServer(t, &fakeSource{findings: 1}, func(g *WithT, s *Server) {
		s.get("")
		wait(time.Minute)
		g.Expect(s.get("finding?name=team-0/app-000")).To(ContainSubstring("suppress &#39;Deployment/app-000&#39; -n team-0 --context=&#39;test&#39; "))
	})
}

func TestRefreshDoesNotWaitForTheReports(t *testing.T) {
	source := &fakeSource{findings: 1}
	withServer(t, source, func(g *WithT, s *Server) {
		s.get("")
		wait(1500 * time.Millisecond)
		source.findings = 2
		s.get("?refresh=true")
		wait(750 * time.Millisecond) // the first read has ended
		g.Expect(s.get("")).To(ContainSubstring(`id="progress"`))
		wait(time.Minute)
		g.Expect(s.get("")).To(ContainSubstring("app-001"))
	})
}
