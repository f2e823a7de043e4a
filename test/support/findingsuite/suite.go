// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package findingsuite runs specs against an API server and a manager with the Findings controllers. A package calls Run from its
// suite_test.go, and its specs import this package with a dot.
package findingsuite

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/suite"
)

// All specs share an API server and a manager, but each spec has its own namespace. The manager has only the permissions of its
// ServiceAccount. The clock runs at normal speed, but specs can also move it forward.
var (
	Cluster *suite.Cluster
	Clock   *clocktesting.FakeClock
	// Requests counts the shared manager's requests.
	Requests *kube.Counter
	Manager  *suite.Manager
	Options  app.Options
	// ReportMemory is the ReportMemory of the next manager that is started.
	ReportMemory int
)

// startTimeout allows for the race detector on a busy machine.
const startTimeout = 3 * time.Minute

// Run runs a package's specs.
func Run(t *testing.T, description string) {
	t.Helper()
	// The specs and the manager take turns, so a second thread would only add scheduler overhead.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	SetDefaultEventuallyPollingInterval(50 * time.Millisecond) // most polls send a request
	EnforceDefaultTimeoutsWhenUsingContexts()
	suite.Run(t, description)
}

var _ = BeforeSuite(func(ctx SpecContext) {
	Cluster = suite.Start(ctx)
	Expect(Cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	Expect(Cluster.InstallOpenReportsCRDs(ctx)).To(Succeed())
	Expect(Cluster.InstallComplianceCRDs(ctx)).To(Succeed())
	running, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	Clock, Requests, Options = suite.NewRunningClock(running), kube.NewCounter(), suite.NewOptions()
	// Many specs restart the manager, and each controller adds watches. The other controllers have their own suites.
	suite.EnableOnly(Options, "report", "finding", "explanation", "notification", "signalpolicy", "suppression", "operatingpolicy")
	Options.ClusterResourceNamespace = "cluster-resources"
	Cluster.CreateNamespace(ctx, Options.ClusterResourceNamespace)
	startSinks(&Options.Notify)
	Options.ExploitData.Dir = GinkgoT().TempDir()
	StartManager(ctx)
	DeferCleanup(func() { Manager.Stop() })
})

// StartManager starts the shared manager, and waits until it watches the reports.
func StartManager(ctx context.Context) {
	GinkgoHelper()
	StartManagerWith(ctx, nil)
}

// StartManagerWith starts the shared manager. If wrap is not nil, it intercepts the manager's requests.
func StartManagerWith(ctx context.Context, wrap func(http.RoundTripper) http.RoundTripper) {
	GinkgoHelper()
	deps := app.Dependencies{Clock: Clock, ReportMemory: ReportMemory, ReleaseFilesDir: ReleaseFilesDir}
	Manager = Cluster.StartManager(ctx, Options, deps, Requests.Wrap, recordConflicts, wrap)
	for _, name := range provider.ReportTypes().Watched().Providers() {
		Eventually(Metric("candor_provider_up", "provider", name), startTimeout).
			Should(BeEquivalentTo(1), "the reports of %s are watched", name)
	}
}

// RestartManager replaces the shared manager with a new one, discarding all in-memory state.
func RestartManager(ctx context.Context) {
	GinkgoHelper()
	Manager.Stop()
	StartManager(ctx)
}

// Metric returns a function that reads a metric from the shared manager. The labels argument holds name-value pairs.
func Metric(name string, labels ...string) func() float64 {
	return func() float64 { return suite.Sum(Manager.Registry, name, labels...) }
}

// Settle waits until the manager has processed all earlier changes. A write that has lost a race is retried after a delay, so settle
// moves the clock past that delay.
func Settle(ctx context.Context) {
	GinkgoHelper()
	Manager.Settle(ctx)
	for hadConflict.Swap(false) {
		Clock.Step(100 * time.Millisecond) // the delay in the lifecycle package
		Manager.Settle(ctx)
	}
}

// hadConflict is true if one of the shared manager's requests has had a conflict since the last call to settle.
var hadConflict atomic.Bool

func recordConflicts(next http.RoundTripper) http.RoundTripper {
	return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
		response, err := next.RoundTrip(r)
		if err == nil && response.StatusCode == http.StatusConflict {
			hadConflict.Store(true)
		}
		return response, err
	})
}

// StepClock lets time pass once the manager has processed all earlier changes. A controller schedules its next check after its writes, so
// a spec that has only seen a write would otherwise move the clock too early.
func StepClock(ctx context.Context, d time.Duration) {
	GinkgoHelper()
	Settle(ctx)
	Clock.Step(d)
}

// ReleaseFilesDir makes the next manager behave as if OLM had installed it, unless it is empty.
var ReleaseFilesDir string

// UseManager replaces the shared manager until the end of the spec. It returns a function that reads /readyz/webhooks.
func UseManager(ctx context.Context, change func(*app.Options)) func() string {
	GinkgoHelper()
	shared := Options
	address := net.JoinHostPort("127.0.0.1", strconv.Itoa(FreePort()))
	Options.HealthProbeBindAddress = address
	change(&Options)
	DeferCleanup(func(ctx SpecContext) {
		Options = shared
		RestartManager(ctx)
	})
	RestartManager(ctx)
	return func() string {
		response, err := http.Get("http://" + address + "/readyz/webhooks")
		if err != nil {
			return err.Error()
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		Expect(err).NotTo(HaveOccurred())
		return fmt.Sprintf("%d %s", response.StatusCode, body)
	}
}

// FreePort returns a port that is not in use.
func FreePort() int {
	GinkgoHelper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	Expect(err).NotTo(HaveOccurred())
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}

// StartManagerWithoutReports starts a manager whose requests for VulnerabilityReports call onRequest and then fail. The usual manager
// replaces it after the spec.
func StartManagerWithoutReports(ctx context.Context, onRequest func(*http.Request)) {
	GinkgoHelper()
	Manager = Cluster.StartManager(ctx, Options, app.Dependencies{Clock: Clock}, func(next http.RoundTripper) http.RoundTripper {
		return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
			if !strings.HasSuffix(r.URL.Path, "/vulnerabilityreports") {
				return next.RoundTrip(r)
			}
			onRequest(r)
			return nil, errors.New("the reports are unavailable")
		})
	})
	DeferCleanup(RestartManager)
}
