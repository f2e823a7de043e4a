// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"fmt"
	"testing"
	"time"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/golden"
)

func listCollectors(t *testing.T, f *fixture) []client.Collector {
	t.Helper()
	var all []client.Collector
	NewWithT(t).Expect(f.ListCollectors(t.Context(), func(c client.Collector) { all = append(all, c) })).To(Succeed())
	return all
}

func TestCollectorsAreListedWithTheirState(t *testing.T) {
	for name, test := range map[string]struct {
		options fleetserver.Options
		state   client.CollectorState
	}{
		"version 2 of the API": {fleetserver.Options{}, client.CollectorState{
			Health: "error", LastSeen: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC), Config: client.ConfigFailed, ConfigError: "no such component",
		}},
		"version 1 of the API": {fleetserver.Options{WithoutV2: true}, client.CollectorState{}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, test.options)
			inactive := time.Date(2026, 2, 3, 4, 5, 6, 0, time.UTC)
			f.server.PutCollector(&collectorv1.Collector{
				Id: "c", Name: "edge", CollectorType: collectorv1.CollectorType_COLLECTOR_TYPE_OTEL, MarkedInactiveAt: timestamppb.New(inactive),
				LocalAttributes: map[string]string{"os": "linux"}, RemoteAttributes: map[string]string{"team": "a"},
			})
			f.server.SetCollectorState("c", fleetserver.CollectorState{
				Health: "error", LastSeen: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC), Config: "FAILED", ConfigError: "no such component",
			})
			all := listCollectors(t, f)
			g.Expect(all).To(HaveLen(1))
			g.Expect(all[0].CreatedAt).NotTo(BeZero())
			want := client.Collector{
				ID: "c", Name: "edge", Enabled: proto.Bool(true), Type: client.CollectorOTel, State: test.state,
				LocalAttributes: map[string]string{"os": "linux"}, RemoteAttributes: map[string]string{"team": "a"},
				CreatedAt: all[0].CreatedAt, UpdatedAt: all[0].UpdatedAt, MarkedInactiveAt: inactive,
			}
			g.Expect(all[0]).To(Equal(want))
			want.State = client.CollectorState{}
			g.Expect(f.GetCollector(t.Context(), "c")).To(Equal(want))
		})
	}
}

func TestCollectorsAreListedInPages(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	g.Expect(listCollectors(t, f)).To(BeEmpty())
	f.server.PutCollectors(1001, func(i int) *collectorv1.Collector { return &collectorv1.Collector{Id: fmt.Sprint(i)} })
	f.server.Reset()
	ids := map[string]bool{}
	for _, collector := range listCollectors(t, f) {
		ids[collector.ID] = true
	}
	g.Expect(ids).To(HaveLen(1001))
	g.Expect(f.server.Count("ListCollectors")).To(Equal(3))

	f.server.Reset()
	requests := 0
	f.server.Fail(fleetserver.Rule{
		Procedure: "ListCollectors", Respond: fleetserver.ConnectError(connect.CodeUnavailable, ""),
		Match: func(proto.Message) bool { requests++; return requests > 1 },
	})
	g.Expect(f.ListCollectors(t.Context(), func(client.Collector) {})).NotTo(Succeed(), "a missing page")
	g.Expect(f.server.Count("ListCollectors")).To(Equal(4), "the first page, and three attempts for the second")
	g.Expect(f.Available()).To(Succeed(), "one page does not pause all requests")
}

func TestAFailedPageIsRetried(t *testing.T) {
	for name, test := range map[string]struct {
		failure     fleetserver.Response
		failedPage  int
		isCompleted bool
	}{
		"an outage at the first page":    {fleetserver.ConnectError(connect.CodeUnavailable, ""), 1, false},
		"an outage":                      {fleetserver.ConnectError(connect.CodeUnavailable, ""), 2, true},
		"a lost connection":              {fleetserver.Drop(), 3, true},
		"a response that is cut off":     {fleetserver.PlainText(200, `{"collectors":[{"id":"x"},`, map[string]string{"Content-Type": "application/json"}), 2, true},
		"a rate limit":                   {fleetserver.PlainText(429, "", map[string]string{"Retry-After": "20"}), 2, true},
		"a rate limit at the first page": {fleetserver.PlainText(429, "", map[string]string{"Retry-After": "20"}), 1, false},
		"a long rate limit":              {fleetserver.PlainText(429, "", map[string]string{"Retry-After": "120"}), 2, false},
		"rejected credentials":           {fleetserver.ConnectError(connect.CodeUnauthenticated, ""), 2, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture(t, fleetserver.Options{})
			f.server.PutCollectors(1001, func(i int) *collectorv1.Collector { return &collectorv1.Collector{Id: fmt.Sprint(i)} })
			requests := 0
			f.server.Fail(fleetserver.Rule{Procedure: "ListCollectors", Times: 1, Respond: test.failure, Match: func(proto.Message) bool {
				requests++
				return requests == test.failedPage
			}})

			visits, done := 0, make(chan error, 1)
			go func() { done <- f.ListCollectors(t.Context(), func(client.Collector) { visits++ }) }()
			for len(done) == 0 {
				if f.clock.HasWaiters() {
					f.clock.Step(time.Second)
				}
				time.Sleep(time.Millisecond)
			}

			if !test.isCompleted {
				g.Expect(<-done).To(HaveOccurred())
				g.Expect(f.server.Count("ListCollectors")).To(Equal(test.failedPage))
				return
			}
			g.Expect(<-done).To(Succeed())
			g.Expect(visits).To(Equal(1001))
			g.Expect(f.server.Count("ListCollectors")).To(Equal(4), "only the failed page is repeated")
		})
	}
}

func TestListFailsIfAPageTokenRepeats(t *testing.T) {
	for name, tokens := range map[string][]string{
		"the previous token": {"a", "a"},
		"an earlier token":   {"a", "b", "a"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{})
			// End the list with an empty token so that the test cannot hang.
			for _, token := range append(tokens, "") {
				page := fleetserver.PlainText(200, `{"nextPageToken":"`+token+`"}`, map[string]string{"Content-Type": "application/json"})
				f.server.Fail(fleetserver.Rule{Procedure: "ListCollectors", Times: 1, Respond: page})
			}
			err := f.ListCollectors(t.Context(), func(client.Collector) {})
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(asFault(t, err).Kind).To(Equal(fault.Retry))
		})
	}
}

func TestVersion2IsRequestedOnceIfTheStackDoesNotSupportIt(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{WithoutV2: true})
	f.server.PutCollector(&collectorv1.Collector{Id: "c"})
	g.Expect(listCollectors(t, f)).To(HaveLen(1))
	g.Expect(f.server.Count()).To(Equal(2))
	g.Expect(listCollectors(t, f)).To(HaveLen(1))
	g.Expect(f.server.Count()).To(Equal(3))
}

func TestUpdateCollectorKeepsEnabledIfItIsNotSet(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.PutCollector(&collectorv1.Collector{Id: "c", Name: "edge", RemoteAttributes: map[string]string{"team": "a"}})
	collector, err := f.GetCollector(t.Context(), "c")
	g.Expect(err).NotTo(HaveOccurred())
	collector.Name, collector.Enabled = "renamed", nil
	g.Expect(f.UpdateCollector(t.Context(), collector)).To(Succeed())
	stored := f.server.Collector("c")
	g.Expect(stored.GetName()).To(Equal("renamed"))
	g.Expect(stored.GetEnabled()).To(BeTrue())
	g.Expect(stored.GetRemoteAttributes()).To(Equal(map[string]string{"team": "a"}))
}

func TestBulkUpdateAppliesOperations(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	f.server.PutCollector(&collectorv1.Collector{Id: "c", RemoteAttributes: map[string]string{"team": "a", "a/b~c": "old"}})
	old := "old"
	ops := []client.Op{
		{Kind: client.OpAdd, Key: "new", Value: "1"},
		{Kind: client.OpReplace, Key: "a/b~c", Value: "2", Old: &old},
		{Kind: client.OpRemove, Key: "team", Value: "a"},
	}
	g.Expect(f.BulkUpdateCollectors(t.Context(), []string{"c"}, ops)).To(Succeed())
	g.Expect(f.server.Collector("c").GetRemoteAttributes()).To(Equal(map[string]string{"new": "1", "a/b~c": "2"}))
	g.Expect(f.BulkUpdateCollectors(t.Context(), []string{"c"}, ops[1:2])).To(MatchError(client.ErrMismatch))
	g.Expect(asFault(t, f.BulkUpdateCollectors(t.Context(), []string{"c", "none"}, ops[:1])).Kind).To(Equal(fault.NotFound))
}

func TestLimitsAreZeroIfTheStackDoesNotReportThem(t *testing.T) {
	json := map[string]string{"Content-Type": "application/json"}
	all := client.Limits{Collectors: 30000, Pipelines: 500, APIRequestsPerSecond: 3}
	for name, test := range map[string]struct {
		response fleetserver.Response
		want     client.Limits
	}{
		"snake_case names":                    {fleetserver.PlainText(200, `{"collectors":30000,"pipelines":500,"requests_per_second_api":3}`, json), all},
		"camelCase names, numbers as strings": {fleetserver.PlainText(200, `{"collectors":"30000","pipelines":"500","requestsPerSecondApi":"3","new":[{}]}`, json), all},
		"an empty response":                   {fleetserver.PlainText(200, `{}`, json), client.Limits{}},
		"permission denied":                   {fleetserver.ConnectError(connect.CodePermissionDenied, ""), client.Limits{}},
		"an unknown procedure":                {fleetserver.ConnectError(connect.CodeUnimplemented, ""), client.Limits{}},
		"an unknown service":                  {fleetserver.PlainText(404, "404 page not found", nil), client.Limits{}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{})
			f.server.Fail(fleetserver.Rule{Procedure: "GetLimits", Respond: test.response})
			g.Expect(f.Limits(t.Context())).To(Equal(test.want))
			g.Expect(f.Available()).To(Succeed(), "other requests are not paused")
		})
	}
	t.Run("an error", func(t *testing.T) {
		f := newFixture(t, fleetserver.Options{})
		f.server.SetCredentials("another", "another")
		_, err := f.Limits(t.Context())
		NewWithT(t).Expect(asFault(t, err).Reason).To(Equal(fleetmanagementv1alpha1.ReasonAuthFailed))
	})
}
