// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/health"
	"github.com/candor-dev/candor/test/kube"
)

func TestCheckOnlyReadsAndNeedsNoPermission(t *testing.T) {
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		t.Skip("KUBEBUILDER_ASSETS is not set; make test sets it")
	}
	log.SetLogger(logr.Discard())
	g := NewWithT(t)
	cluster, err := kube.Start(kube.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cluster.Stop()).To(Succeed()) })
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(cluster.Kubeconfig(kubeconfig)).To(Succeed())
	var requests []string
	newClient := func(config *rest.Config, options client.Options) (client.Client, error) {
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return requestLog{next, &requests} })
		return client.New(config, options)
	}
	check := func(want ExitCode, args ...string) string {
		var out strings.Builder
		cmd := newCommand("test", newClient, clock.RealClock{})
		cmd.SetOut(&out)
		cmd.SetArgs(append([]string{"check", "--kubeconfig=" + kubeconfig}, args...))
		g.Expect(cmd.ExecuteContext(t.Context())).To(MatchError(want))
		return out.String()
	}
	g.Expect(check(2)).To(And(MatchRegexp(`CRDs +ok`), MatchRegexp(`Policies +failed .*setup.yaml`), MatchRegexp(`Git +unused`)))
	// Waiting cannot give a permission, so the command returns at once.
	g.Expect(check(3, "--as=dev", "--wait=1h")).To(And(MatchRegexp(`Policies +unknown +You may not list`), Not(MatchRegexp(`failed|unused`))))
	g.Expect(requests).To(HaveEach(And(HavePrefix("GET "), Not(ContainSubstring("secrets")))))
}

type requestLog struct {
	next  http.RoundTripper
	lines *[]string
}

func (l requestLog) RoundTrip(r *http.Request) (*http.Response, error) {
	*l.lines = append(*l.lines, r.Method+" "+r.URL.Path)
	return l.next.RoundTrip(r)
}

func TestCheckLimitsTheProblemsAndRemovesControlCharacters(t *testing.T) {
	check := health.Check{Name: "Sinks", Status: health.Failed}
	for i := range 12 {
		check.Details = append(check.Details, health.Detail{Status: health.Failed, Resources: []string{"a", "b"}, Message: fmt.Sprint("\x1bcause ", i)})
	}
	var out strings.Builder
	printChecks(&out, health.Report{Checks: []health.Check{check}})
	NewWithT(t).Expect(out.String()).To(MatchRegexp(`^Sinks( +failed +a and 1 more: cause \d\n){10} +To see 2 more, add -o json.\n$`))
}
