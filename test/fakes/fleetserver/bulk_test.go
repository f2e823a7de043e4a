// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver_test

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"

	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

const (
	documented = "remoteAttributes."
	pointer    = "/remote_attributes/"
)

func operation(kind collectorv1.Operation_OpType, path string, change ...func(*collectorv1.Operation)) *collectorv1.Operation {
	op := &collectorv1.Operation{Op: kind, Path: path}
	for _, c := range change {
		c(op)
	}
	return op
}

func withValue(v string) func(*collectorv1.Operation) {
	return func(op *collectorv1.Operation) { op.Value = &v }
}

func withOldValue(v string) func(*collectorv1.Operation) {
	return func(op *collectorv1.Operation) { op.OldValue = &v }
}

func withFrom(path string) func(*collectorv1.Operation) {
	return func(op *collectorv1.Operation) { op.From = &path }
}

const (
	opAdd     = collectorv1.Operation_ADD
	opReplace = collectorv1.Operation_REPLACE
	opRemove  = collectorv1.Operation_REMOVE
	opMove    = collectorv1.Operation_MOVE
	opCopy    = collectorv1.Operation_COPY
)

type ops = []*collectorv1.Operation

func TestBulkUpdateAppliesOperationsInOrder(t *testing.T) {
	for _, c := range []struct {
		name string
		ops  ops
		want pairs
	}{
		{"adds an attribute", ops{operation(opAdd, documented+"new", withValue("v"))}, pairs{"a": "1", "b": "2", "new": "v"}},
		{"adds an empty value", ops{operation(opAdd, documented+"new", withValue(""))}, pairs{"a": "1", "b": "2", "new": ""}},
		{"adds an existing attribute", ops{operation(opAdd, documented+"a", withValue("v"))}, pairs{"a": "v", "b": "2"}},
		{"accepts names with dots and slashes", ops{operation(opAdd, "remoteAttributes.x.y/z", withValue("v"))}, pairs{"a": "1", "b": "2", "x.y/z": "v"}},
		{"replaces an attribute", ops{operation(opReplace, documented+"a", withValue("v"))}, pairs{"a": "v", "b": "2"}},
		{"replaces the expected value", ops{operation(opReplace, documented+"a", withValue("v"), withOldValue("1"))}, pairs{"a": "v", "b": "2"}},
		{"removes an attribute", ops{operation(opRemove, documented+"a")}, pairs{"b": "2"}},
		{"removes the expected value", ops{operation(opRemove, documented+"a", withValue("1"))}, pairs{"b": "2"}},
		{"moves an attribute", ops{operation(opMove, documented+"c", withFrom(documented+"a"))}, pairs{"c": "1", "b": "2"}},
		{"copies an attribute", ops{operation(opCopy, documented+"b", withFrom(documented+"a"))}, pairs{"a": "1", "b": "1"}},
		{
			"applies operations in order",
			ops{operation(opAdd, documented+"c", withValue("3")), operation(opReplace, documented+"c", withValue("4"), withOldValue("3")), operation(opRemove, documented+"a")},
			pairs{"b": "2", "c": "4"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			inBothCodecs(t, fleetserver.Options{}, func(t *testing.T, f *fixture) {
				g := NewWithT(t)
				ids := []string{"one", "two", "one"}
				for _, id := range ids[:2] {
					f.PutCollector(collector(id, pairs{"a": "1", "b": "2"}))
				}
				f.clock.SetTime(noon.Add(time.Minute))
				mustCall(t, f.collectors.BulkUpdateCollectors, &collectorv1.BulkUpdateCollectorsRequest{Ids: ids, Ops: c.ops})
				for _, id := range ids {
					want := f.Collector(id)
					g.Expect(want.GetUpdatedAt().AsTime()).To(Equal(noon.Add(time.Minute)))
					g.Expect(want.GetRemoteAttributes()).To(Equal(c.want))
				}
			})
		})
	}
}

func TestABulkUpdateIsAtomic(t *testing.T) {
	hundred := pairs{"a": "1"}
	for i := range 99 {
		hundred[fmt.Sprint("k", i)] = "v"
	}
	for _, c := range []struct {
		name string
		ids  []string
		ops  ops
		code connect.Code
	}{
		{"without IDs", []string{}, ops{operation(opAdd, documented+"x", withValue("v"))}, connect.CodeInvalidArgument},
		{"without operations", nil, nil, connect.CodeInvalidArgument},
		{"a missing collector", []string{"good", "absent"}, ops{operation(opAdd, documented+"x", withValue("v"))}, connect.CodeNotFound},
		{"replace with the wrong expected value", nil, ops{operation(opReplace, documented+"a", withValue("v"), withOldValue("1"))}, connect.CodeFailedPrecondition},
		{"remove with the wrong expected value", nil, ops{operation(opRemove, documented+"a", withValue("1"))}, connect.CodeFailedPrecondition},
		{"removing an attribute that one collector does not have", nil, ops{operation(opRemove, documented+"only")}, connect.CodeInvalidArgument},
		{"replacing an attribute that one collector does not have", nil, ops{operation(opReplace, documented+"only", withValue("v"))}, connect.CodeInvalidArgument},
		{"copying an attribute that one collector does not have", nil, ops{operation(opCopy, documented+"x", withFrom(documented+"only"))}, connect.CodeInvalidArgument},
		{"move without a source", nil, ops{operation(opMove, documented+"x")}, connect.CodeInvalidArgument},
		{"an unknown operation", nil, ops{operation(collectorv1.Operation_UNKNOWN, documented+"x", withValue("v"))}, connect.CodeInvalidArgument},
		{"an add without a value", nil, ops{operation(opAdd, documented+"x")}, connect.CodeInvalidArgument},
		{"a value that is too long", nil, ops{operation(opAdd, documented+"x", withValue(strings.Repeat("v", 151)))}, connect.CodeInvalidArgument},
		{"a name that is too long", nil, ops{operation(opAdd, documented+strings.Repeat("k", 101), withValue("v"))}, connect.CodeInvalidArgument},
		{"a reserved name", nil, ops{operation(opAdd, documented+"collector.os", withValue("v"))}, connect.CodeInvalidArgument},
		{"a path to a local attribute", nil, ops{operation(opAdd, "/local_attributes/x", withValue("v"))}, connect.CodeInvalidArgument},
		{"a path without a name", nil, ops{operation(opAdd, pointer, withValue("v"))}, connect.CodeInvalidArgument},
		{"one attribute too many", []string{"good", "full"}, ops{operation(opAdd, documented+"x", withValue("v"))}, connect.CodeInvalidArgument},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := NewWithT(t)
			f := start(t, fleetserver.Options{})
			f.PutCollector(collector("good", pairs{"a": "1", "only": "here"}))
			f.PutCollector(collector("other", pairs{"a": "2"}))
			f.PutCollector(collector("full", hundred))
			before := f.Collectors()
			if c.ids == nil {
				c.ids = []string{"good", "other"}
			}
			expectError(t, c.code, f.collectors.BulkUpdateCollectors, &collectorv1.BulkUpdateCollectorsRequest{Ids: c.ids, Ops: c.ops})
			for i, after := range f.Collectors() {
				g.Expect(proto.Equal(after, before[i])).To(BeTrue(), "%v", after)
			}
		})
	}
}

func TestBulkUpdateKeepsOtherFields(t *testing.T) {
	f := start(t, fleetserver.Options{})
	f.PutCollector(collector("a", pairs{"x": "1"}))
	f.EditCollector("a", func(c *collectorv1.Collector) { c.MarkedInactiveAt = c.GetCreatedAt() })
	want := f.Collector("a")
	want.RemoteAttributes["x"] = "2"
	mustCall(t, f.collectors.BulkUpdateCollectors, &collectorv1.BulkUpdateCollectorsRequest{Ids: []string{"a"}, Ops: ops{operation(opReplace, documented+"x", withValue("2"))}})
	NewWithT(t).Expect(proto.Equal(f.Collector("a"), want)).To(BeTrue())
}

// TestConcurrentClients checks the server for data races when run with -race.
func TestConcurrentClients(t *testing.T) {
	f := start(t, fleetserver.Options{})
	f.PutCollectors(50, func(i int) *collectorv1.Collector { return collector(strconv.Itoa(i), pairs{"n": "0"}) })
	var clients sync.WaitGroup
	for n := range 8 {
		clients.Go(func() {
			for i := range 20 {
				id := strconv.Itoa((n*20 + i) % 50)
				op := operation(opAdd, documented+"n", withValue(strconv.Itoa(n)))
				mustCall(t, f.collectors.BulkUpdateCollectors, &collectorv1.BulkUpdateCollectorsRequest{Ids: []string{id}, Ops: ops{op}})
				mustCall(t, f.collectors.ListCollectors, &collectorv1.ListCollectorsRequest{})
				f.EditCollector(id, func(c *collectorv1.Collector) { c.LocalAttributes["n"] = strconv.Itoa(n) })
				mustCall(t, f.collectors.GetCollector, &collectorv1.GetCollectorRequest{Id: id})
				_ = f.Collectors()
			}
		})
	}
	clients.Wait()
	NewWithT(t).Expect(f.Count("BulkUpdateCollectors")).To(Equal(160))
}

func BenchmarkThirtyThousandCollectors(b *testing.B) {
	f := start(b, fleetserver.Options{})
	f.PutCollectors(30_000, func(i int) *collectorv1.Collector {
		return collector(fmt.Sprintf("collector-%05d", i), pairs{"team": "a", "site": strconv.Itoa(i % 40), "app.kubernetes.io/name": "edge"})
	})
	ids := make([]string, 500)
	for i := range ids {
		ids[i] = fmt.Sprintf("collector-%05d", i*7)
	}
	b.Run("a bulk update of 500", func(b *testing.B) {
		request := &collectorv1.BulkUpdateCollectorsRequest{Ids: ids, Ops: ops{operation(opAdd, documented+"x", withValue("v"))}}
		for b.Loop() {
			mustCall(b, f.collectors.BulkUpdateCollectors, request)
		}
	})
	b.Run("a list of all collectors", func(b *testing.B) {
		for b.Loop() {
			mustCall(b, f.collectors.ListCollectors, &collectorv1.ListCollectorsRequest{})
		}
	})
}

func TestABulkUpdateAcceptsOnePathForEachKey(t *testing.T) {
	for _, c := range []struct {
		name     string
		accepted fleetserver.AttributePaths
		// The applied field maps accepted paths to attribute keys. The rejected field lists the paths that the server must reject.
		applied  map[string]string
		rejected []string
	}{
		{
			"documented path", fleetserver.DocumentedPaths,
			map[string]string{documented + "a": "a", documented + "a.b/c": "a.b/c"},
			[]string{pointer + "a", pointer + "a~1b"},
		},
		{
			"JSON pointer", fleetserver.PointerPaths,
			map[string]string{pointer + "a": "a", pointer + "x~1y~0~01": "x/y~~1"},
			[]string{documented + "a", pointer + "a/b", pointer + "x~2"},
		},
		{
			"JSON pointer for keys with dots and slashes", fleetserver.PointerPathsForSpecialKeys,
			map[string]string{documented + "a": "a", pointer + "a.b": "a.b", pointer + "a~1b": "a/b"},
			[]string{pointer + "a", documented + "a.b", documented + "a/b"},
		},
		{"none", fleetserver.NoPaths, nil, []string{documented + "a", pointer + "a"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := NewWithT(t)
			f := start(t, fleetserver.Options{AttributePaths: c.accepted})
			for path, key := range c.applied {
				f.PutCollector(collector("one", nil))
				mustCall(t, f.collectors.BulkUpdateCollectors, &collectorv1.BulkUpdateCollectorsRequest{Ids: []string{"one"}, Ops: ops{operation(opAdd, path, withValue("v"))}})
				g.Expect(f.Collector("one").GetRemoteAttributes()).To(Equal(pairs{key: "v"}), path)
			}
			ignoring := start(t, fleetserver.Options{AttributePaths: c.accepted, IgnoreOtherPaths: true})
			ignoring.PutCollector(collector("one", nil))
			for _, path := range c.rejected {
				request := &collectorv1.BulkUpdateCollectorsRequest{Ids: []string{"one"}, Ops: ops{operation(opAdd, path, withValue("v"))}}
				expectError(t, connect.CodeInvalidArgument, f.collectors.BulkUpdateCollectors, request)
				mustCall(t, ignoring.collectors.BulkUpdateCollectors, request)
				g.Expect(ignoring.Collector("one").GetRemoteAttributes()).To(BeEmpty(), path)
			}
		})
	}
}
