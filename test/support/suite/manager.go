// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"context"
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/app"
)

// NewOptions returns the default options with the health probes disabled.
func NewOptions() app.Options {
	options := app.DefaultOptions()
	options.HealthProbeBindAddress = "0"
	return options
}

// EnableOnly enables the named controllers and disables all others.
func EnableOnly(options app.Options, controllers ...string) {
	GinkgoHelper()
	for _, c := range options.Controllers {
		c.Enabled = false
	}
	for _, controller := range controllers {
		Expect(options.Controllers).To(HaveKey(controller))
		options.Controllers[controller].Enabled = true
	}
}

// Manager is a manager that runs in the test process.
type Manager struct {
	// Registry holds the manager's metrics.
	Registry *prometheus.Registry
	// Cache holds the resources that the manager watches.
	Cache client.Reader
	// Cancel signals the manager to stop and returns immediately.
	Cancel context.CancelFunc
	// Ended receives a value when the manager exits: the manager's error, or nil after a clean shutdown.
	Ended <-chan error

	manager  *app.Manager
	cluster  *Cluster
	followed *followedWatches
	// hasStarted is true once Settle has seen the controllers running.
	hasStarted bool
}

// StartManager starts a manager with its own metrics registry. The manager authenticates as its ServiceAccount. Pass wrappers to intercept
// requests to the API server. Nil wrappers are ignored.
func (c *Cluster) StartManager(ctx context.Context, options app.Options, deps app.Dependencies, wrappers ...func(http.RoundTripper) http.RoundTripper) *Manager {
	GinkgoHelper()
	config, err := c.ManagerConfig(ctx)
	Expect(err).NotTo(HaveOccurred())
	for _, wrap := range wrappers {
		if wrap != nil {
			config.Wrap(wrap)
		}
	}
	followed := &followedWatches{}
	config.Wrap(followed.wrap)
	config.Wrap(c.activity.Wrap)
	registry := prometheus.NewRegistry()
	deps.Registry, deps.SkipNameValidation = registry, true
	if deps.Clock != nil {
		deps.Clock = timerClock{deps.Clock}
	}
	running, cancel := context.WithCancel(context.Background())
	mgr, err := app.New(running, config, options, deps)
	if err != nil {
		cancel()
	}
	Expect(err).NotTo(HaveOccurred())
	ended := make(chan error, 1)
	go func() {
		defer close(ended)
		ended <- mgr.Start(running)
	}()
	return &Manager{Registry: registry, Cache: mgr.GetCache(), Cancel: cancel, Ended: ended, manager: mgr, cluster: c, followed: followed}
}

// Stop stops the manager and waits for it to exit. If the manager returns an error, the spec fails. Calling Stop on a nil Manager is a
// no-op.
func (m *Manager) Stop() {
	GinkgoHelper()
	if m == nil {
		return
	}
	m.Cancel()
	Expect(<-m.Ended).To(Succeed())
}

// RoundTrip adapts a function to the http.RoundTripper interface.
type RoundTrip func(*http.Request) (*http.Response, error)

// RoundTrip implements http.RoundTripper.
func (f RoundTrip) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// Sum returns the total value of all series in the named counter or gauge. To filter the series, pass labels as alternating names and
// values. If the metrics cannot be gathered, Sum returns -1.
func Sum(metrics prometheus.Gatherer, name string, labels ...string) float64 {
	families, err := metrics.Gather()
	if err != nil {
		return -1
	}
	sum := 0.0
	for _, family := range families {
		if family.GetName() != name {
			continue
		}
		for _, m := range family.GetMetric() {
			have := map[string]string{}
			for _, l := range m.GetLabel() {
				have[l.GetName()] = l.GetValue()
			}
			match := true
			for i := 0; i < len(labels); i += 2 {
				match = match && have[labels[i]] == labels[i+1]
			}
			if match {
				sum += m.GetCounter().GetValue() + m.GetGauge().GetValue()
			}
		}
	}
	return sum
}

// Client returns the client that the controllers use.
func (m *Manager) Client() client.Client { return m.manager.GetClient() }
