// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"errors"
	"testing"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

func startWithCollectors(t *testing.T, options fleetserver.Options) *fixture {
	t.Helper()
	f := newFixture(t, options)
	f.server.PutCollector(&collectorv1.Collector{Id: "one"})
	f.server.PutCollector(&collectorv1.Collector{Id: "two"})
	return f
}

// setAttributes sets three attributes with different kinds of keys and returns the number of bulk requests sent.
func setAttributes(t *testing.T, f *fixture, value string) int {
	t.Helper()
	before := f.server.Count("BulkUpdateCollectors")
	err := f.BulkUpdateCollectors(t.Context(), []string{"one", "two"}, []client.Op{
		{Kind: client.OpAdd, Key: "team", Value: value},
		{Kind: client.OpAdd, Key: "app.team", Value: value},
		{Kind: client.OpAdd, Key: "app/team", Value: value},
	})
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	for _, id := range []string{"one", "two"} {
		g.Expect(f.server.Collector(id).GetRemoteAttributes()).To(Equal(map[string]string{"team": value, "app.team": value, "app/team": value}), id)
	}
	return f.server.Count("BulkUpdateCollectors") - before
}

func TestBulkUpdateFindsThePathThatWorks(t *testing.T) {
	for name, test := range map[string]struct {
		options fleetserver.Options
		first   int
	}{
		"the server accepts the documented path":          {fleetserver.Options{}, 1},
		"the server rejects the documented path":          {fleetserver.Options{AttributePaths: fleetserver.PointerPaths}, 2},
		"the server ignores the documented path":          {fleetserver.Options{AttributePaths: fleetserver.PointerPaths, IgnoreOtherPaths: true}, 2},
		"the path depends on the key, others are ignored": {fleetserver.Options{AttributePaths: fleetserver.PointerPathsForSpecialKeys, IgnoreOtherPaths: true}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := startWithCollectors(t, test.options)
			g.Expect(setAttributes(t, f, "a")).To(Equal(test.first))
			reads := f.server.Count("GetCollector")
			g.Expect(setAttributes(t, f, "b")).To(Equal(1), "the path is remembered")
			g.Expect(f.server.Count("GetCollector")).To(Equal(reads), "the path is not verified again")
		})
	}
}

func TestBulkUpdateFindsThePathForEachKindOfKey(t *testing.T) {
	g := NewWithT(t)
	f := startWithCollectors(t, fleetserver.Options{AttributePaths: fleetserver.PointerPathsForSpecialKeys})
	for _, key := range []string{"team", "app.team", "app/team"} {
		for _, value := range []string{"a", "b"} {
			g.Expect(f.BulkUpdateCollectors(t.Context(), []string{"one"}, []client.Op{{Kind: client.OpAdd, Key: key, Value: value}})).To(Succeed())
			g.Expect(f.server.Collector("one").GetRemoteAttributes()).To(HaveKeyWithValue(key, value))
		}
	}
	g.Expect(f.server.Count("BulkUpdateCollectors")).To(Equal(2 + 3 + 3))
}

func TestBulkUpdateReportsChangesThatHadNoEffect(t *testing.T) {
	g := NewWithT(t)
	f := startWithCollectors(t, fleetserver.Options{AttributePaths: fleetserver.NoPaths, IgnoreOtherPaths: true})
	err := f.BulkUpdateCollectors(t.Context(), []string{"one", "two"}, []client.Op{{Kind: client.OpAdd, Key: "team", Value: "a"}})
	var notStored *client.NotStoredError
	g.Expect(errors.As(err, &notStored)).To(BeTrue())
	g.Expect(notStored.Keys).To(ConsistOf("team"))
	g.Expect(asFault(t, err).Kind).To(Equal(fault.Terminal))
	g.Expect(f.server.Count("BulkUpdateCollectors")).To(Equal(2), "one for each path")
}

func TestBulkUpdateReturnsTheReasonForARejection(t *testing.T) {
	g := NewWithT(t)
	f := startWithCollectors(t, fleetserver.Options{})
	f.server.Fail(fleetserver.Rule{Procedure: "BulkUpdateCollectors", Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, "value is too long")})
	err := f.BulkUpdateCollectors(t.Context(), []string{"one"}, []client.Op{{Kind: client.OpAdd, Key: "team", Value: "a"}})
	g.Expect(err).To(MatchError(ContainSubstring("value is too long")))
	g.Expect(asFault(t, err).Kind).To(Equal(fault.Terminal))
}

func TestBulkUpdateReportsAMismatchRegardlessOfThePath(t *testing.T) {
	for name, options := range map[string]fleetserver.Options{
		"documented paths, others rejected": {},
		"documented paths, others ignored":  {IgnoreOtherPaths: true},
		"JSON pointers, others rejected":    {AttributePaths: fleetserver.PointerPaths},
		"JSON pointers, others ignored":     {AttributePaths: fleetserver.PointerPaths, IgnoreOtherPaths: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, options)
			f.server.PutCollector(&collectorv1.Collector{Id: "one", RemoteAttributes: map[string]string{"team": "a"}})
			f.server.PutCollector(&collectorv1.Collector{Id: "two", RemoteAttributes: map[string]string{"team": "changed"}})
			old := "a"
			err := f.BulkUpdateCollectors(t.Context(), []string{"one", "two"}, []client.Op{{Kind: client.OpReplace, Key: "team", Value: "b", Old: &old}})
			g.Expect(err).To(MatchError(client.ErrMismatch))
		})
	}
}

func TestBulkUpdateReportsAFailureIfTheOtherPathIsIgnored(t *testing.T) {
	for _, code := range []connect.Code{connect.CodeInternal, connect.CodeUnavailable, connect.CodeInvalidArgument} {
		t.Run(code.String(), func(t *testing.T) {
			g := NewWithT(t)
			f := startWithCollectors(t, fleetserver.Options{IgnoreOtherPaths: true})
			f.server.Fail(fleetserver.Rule{Procedure: "BulkUpdateCollectors", Times: 1, Respond: fleetserver.ConnectError(code, "unrelated")})
			err := f.BulkUpdateCollectors(t.Context(), []string{"one", "two"}, []client.Op{{Kind: client.OpAdd, Key: "team", Value: "a"}})
			g.Expect(err).To(MatchError(ContainSubstring("unrelated")))
			setAttributes(t, f, "a")
		})
	}
}

func TestBulkUpdateRemembersOnlyAPathThatChangedSomething(t *testing.T) {
	for name, op := range map[string]client.Op{
		"the value is already set":         {Kind: client.OpAdd, Key: "team", Value: "a"},
		"the attribute is already removed": {Kind: client.OpRemove, Key: "removed"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{AttributePaths: fleetserver.PointerPaths, IgnoreOtherPaths: true})
			f.server.PutCollector(&collectorv1.Collector{Id: "one", RemoteAttributes: map[string]string{"team": "a"}})
			g.Expect(f.BulkUpdateCollectors(t.Context(), []string{"one"}, []client.Op{op})).To(Succeed())
			g.Expect(f.BulkUpdateCollectors(t.Context(), []string{"one"}, []client.Op{{Kind: client.OpAdd, Key: "team", Value: "b"}})).To(Succeed())
			g.Expect(f.server.Collector("one").GetRemoteAttributes()).To(HaveKeyWithValue("team", "b"))
		})
	}
}

func TestBulkUpdateDoesNotRetryAfterADroppedConnection(t *testing.T) {
	g := NewWithT(t)
	f := startWithCollectors(t, fleetserver.Options{})
	f.server.Fail(fleetserver.Rule{Procedure: "BulkUpdateCollectors", Respond: fleetserver.Drop()})
	err := f.BulkUpdateCollectors(t.Context(), []string{"one"}, []client.Op{{Kind: client.OpAdd, Key: "team", Value: "a"}})
	g.Expect(asFault(t, err).Kind).To(Equal(fault.Retry))
	g.Expect(f.server.Count("BulkUpdateCollectors")).To(Equal(1))
}
