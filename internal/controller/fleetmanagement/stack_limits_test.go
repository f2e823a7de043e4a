// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// limitsAPI returns fixed limits.
type limitsAPI struct {
	limits           fleetclient.Limits
	unavailable, err error
	requests         atomic.Int32
	rates            []float64
}

func (a *limitsAPI) Available() error { return a.unavailable }

func (a *limitsAPI) Limits(context.Context) (fleetclient.Limits, error) {
	a.requests.Add(1)
	return a.limits, a.err
}

func (a *limitsAPI) SetRate(rps float64) { a.rates = append(a.rates, rps) }

func TestRequestRateStaysBelowTheStackLimit(t *testing.T) {
	g := NewWithT(t)
	api, metrics := &limitsAPI{unavailable: errors.New("no credentials")}, NewMetrics()
	limits := NewStackLimits(api, clock.RealClock{}, metrics)
	limits.update(t.Context())
	g.Expect(api.requests.Load()).To(BeZero())

	api.unavailable, api.limits = nil, fleetclient.Limits{Pipelines: 100, APIRequestsPerSecond: 10}
	limits.update(t.Context())
	g.Expect(api.rates).To(Equal([]float64{8}))
	published := ConsistOf(`fleet_stack_limit{limit="pipelines"} 100`, `fleet_stack_limit{limit="requests_per_second"} 10`)
	g.Expect(gatherSeries(t, metrics.limits)).To(published)

	api.err = errors.New("unavailable")
	limits.update(t.Context())
	g.Expect(api.rates).To(HaveLen(1))
	g.Expect(gatherSeries(t, metrics.limits)).To(published, "the previous limits are kept")

	api.err, api.limits = nil, fleetclient.Limits{}
	limits.update(t.Context())
	g.Expect(api.rates).To(Equal([]float64{8, 0}))
	g.Expect(gatherSeries(t, metrics.limits)).To(BeEmpty(), "the stack no longer publishes its limits")
}

func TestLimitsAreReadEveryHourAndForNewCredentials(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		api := &limitsAPI{}
		limits := NewStackLimits(api, clock.RealClock{}, NewMetrics())
		ctx, cancel := context.WithCancel(t.Context())
		go func() { _ = limits.Start(ctx) }()
		synctest.Wait()
		g.Expect(api.requests.Load()).To(BeEquivalentTo(1))
		time.Sleep(time.Hour)
		synctest.Wait()
		g.Expect(api.requests.Load()).To(BeEquivalentTo(2))
		limits.Recovered()
		synctest.Wait()
		g.Expect(api.requests.Load()).To(BeEquivalentTo(3))
		cancel()
		synctest.Wait()
	})
}
