// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package clusters tests the vulnerability metrics, the central rules and the dashboard with real API servers, Prometheus and Alertmanager.
package clusters

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

const namespace = "team-a"

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	SetDefaultEventuallyTimeout(3 * time.Minute)
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	os.Exit(m.Run())
}

// installationClock is three days behind until isCurrent is set, so that a cluster can get past its first day.
type installationClock struct {
	clock.RealClock
	isCurrent atomic.Bool
}

func (c *installationClock) Now() time.Time {
	if c.isCurrent.Load() {
		return time.Now()
	}
	return time.Now().Add(-72 * time.Hour)
}

func (c *installationClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

type cluster struct {
	*kube.Cluster
	t               testing.TB
	clock           installationClock
	dir, kubeconfig string
}

// startCluster starts an API server with a policy for Trivy's reports.
func startCluster(t testing.TB) *cluster {
	t.Helper()
	needs.ControlPlane(t)
	g := NewWithT(t)
	server, err := kube.Start(kube.Options{Scheme: app.NewScheme()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(server.Stop()).To(Succeed()) })
	c := &cluster{Cluster: server, t: t, dir: t.TempDir(), kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	g.Expect(c.InstallManagerRBAC(t.Context())).To(Succeed())
	g.Expect(c.InstallTrivyCRDs(t.Context(), "vulnerabilityreports")).To(Succeed())
	g.Expect(c.Kubeconfig(c.kubeconfig)).To(Succeed())
	c.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}, builder.Policy(namespace, "default", []string{"trivy", "coverage"}))
	return c
}

func (c *cluster) create(objects ...client.Object) {
	c.t.Helper()
	for _, o := range objects {
		NewWithT(c.t).Expect(c.Client.Create(c.t.Context(), o)).To(Succeed())
	}
}

// scan creates or replaces the report for a workload.
func (c *cluster) scan(workload string, ids ...string) {
	c.t.Helper()
	g, entries := NewWithT(c.t), []any{}
	for _, id := range ids {
		entries = append(entries, builder.Vulnerability(id, "package-"+strings.ToLower(id), "CRITICAL"))
	}
	report := builder.VulnerabilityReport(namespace, "StatefulSet", workload, "main", entries, builder.UpdatedAt(c.clock.Now()))
	stored := report.DeepCopy()
	err := c.Client.Get(c.t.Context(), client.ObjectKeyFromObject(report), stored)
	if apierrors.IsNotFound(err) {
		c.create(builder.StatefulSet(namespace, workload), report)
		return
	}
	g.Expect(err).NotTo(HaveOccurred())
	report.SetResourceVersion(stored.GetResourceVersion())
	g.Expect(c.Client.Update(c.t.Context(), report)).To(Succeed())
}

// manager is a running replica.
type manager struct {
	metrics *httptest.Server
	stop    func()
}

func (c *cluster) startManager() *manager {
	c.t.Helper()
	g, registry := NewWithT(c.t), prometheus.NewRegistry()
	config, err := c.ManagerConfig(c.t.Context())
	g.Expect(err).NotTo(HaveOccurred())
	o, err := app.Parse([]string{
		"--vulnerability-metrics", "--health-probe-bind-address=0", "--leader-elect", "--leader-election-namespace=candor-system",
		"--leader-election-retry-period=1s", "--exploit-data-dir=" + c.dir,
	})
	g.Expect(err).NotTo(HaveOccurred())
	ctx, cancel := context.WithCancel(context.Background())
	c.t.Cleanup(cancel)
	mgr, err := app.New(ctx, config, o, app.Dependencies{SkipNameValidation: true, Registry: registry, Clock: &c.clock})
	g.Expect(err).NotTo(HaveOccurred())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	m := &manager{metrics: httptest.NewServer(promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))}
	m.stop = sync.OnceFunc(func() {
		m.metrics.Close()
		cancel()
		g.Expect(<-ended).To(Succeed())
	})
	c.t.Cleanup(m.stop)
	g.Expect(mgr.GetCache().WaitForCacheSync(ctx)).To(BeTrue())
	return m
}

// series returns the lines of the vulnerability metrics.
func (m *manager) series() ([]string, error) {
	text, err := get(m.metrics.URL)
	var lines []string
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "candor_vulnerabilit") {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return lines, err
}

func get(address string) ([]byte, error) {
	response, err := http.Get(address)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, body)
	}
	return body, err
}
