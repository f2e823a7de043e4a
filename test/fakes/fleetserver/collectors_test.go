// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver_test

import (
	"fmt"
	"maps"
	"strconv"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"

	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

type pairs = map[string]string

func collector(id string, remote pairs) *collectorv1.Collector {
	return &collectorv1.Collector{
		Id: id, Name: "name of " + id, RemoteAttributes: remote, LocalAttributes: pairs{"collector.os": "linux", "env": "local"},
		CollectorType: collectorv1.CollectorType_COLLECTOR_TYPE_ALLOY,
	}
}

func TestAnUpdateReplacesAnExistingCollector(t *testing.T) {
	inBothCodecs(t, fleetserver.Options{}, func(t *testing.T, f *fixture) {
		g := NewWithT(t)
		expectError(t, connect.CodeNotFound, f.collectors.GetCollector, &collectorv1.GetCollectorRequest{Id: "a"})
		f.PutCollector(collector("a", pairs{"team": "x"}))

		f.clock.SetTime(noon.Add(time.Minute))
		updated := mustCall(t, f.collectors.UpdateCollector, &collectorv1.UpdateCollectorRequest{Collector: &collectorv1.Collector{Id: "a", Enabled: proto.Bool(false)}})
		g.Expect(updated.GetName()).To(BeEmpty())
		g.Expect(updated.GetRemoteAttributes()).To(BeEmpty())
		g.Expect(updated.GetEnabled()).To(BeFalse())
		g.Expect(updated.GetUpdatedAt().AsTime()).To(Equal(noon.Add(time.Minute)))
		expectError(t, connect.CodeNotFound, f.collectors.UpdateCollector, &collectorv1.UpdateCollectorRequest{Collector: collector("b", nil)})
	})
}

func TestUpdateWithoutEnabled(t *testing.T) {
	for _, disables := range []bool{false, true} {
		t.Run("disables: "+strconv.FormatBool(disables), func(t *testing.T) {
			f := start(t, fleetserver.Options{OmittedEnabledDisables: disables})
			f.PutCollector(collector("a", nil))
			mustCall(t, f.collectors.UpdateCollector, &collectorv1.UpdateCollectorRequest{Collector: &collectorv1.Collector{Id: "a"}})
			NewWithT(t).Expect(f.Collector("a").GetEnabled()).To(Equal(!disables))
			NewWithT(t).Expect(f.Collector("a").GetLocalAttributes()).To(HaveKey("env"), "an update keeps the attributes from the collector")
		})
	}
}

func TestRemoteAttributesHaveLimits(t *testing.T) {
	f := start(t, fleetserver.Options{})
	f.PutCollector(collector("a", nil))
	tooMany := pairs{}
	for i := range 101 {
		tooMany[fmt.Sprint(i)] = "x"
	}
	atMost := maps.Clone(tooMany)
	delete(atMost, "0")
	delete(atMost, "1")
	atMost[strings.Repeat("ü", 100)] = strings.Repeat("ü", 150)
	for _, c := range []struct {
		name      string
		remote    pairs
		wantError string
	}{
		{"more than 100 attributes", tooMany, "at most 100"},
		{"a name with more than 100 characters", pairs{strings.Repeat("k", 101): "v"}, "100 characters"},
		{"a value with more than 150 characters", pairs{"k": strings.Repeat("v", 151)}, "150 characters"},
		{"a reserved name", pairs{"collector.os": "linux"}, "reserved"},
		{"an empty name", pairs{"": "v"}, "name"},
		{"the maximum number and length", atMost, ""},
		{"names similar to reserved ones", pairs{"collector": "v", "Collector.os": ""}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := call(t, f.collectors.UpdateCollector, &collectorv1.UpdateCollectorRequest{Collector: collector("a", c.remote)})
			if c.wantError == "" {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
				return
			}
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring(c.wantError)))
		})
	}
}

func TestCollectorsAreListedByMatchers(t *testing.T) {
	f := start(t, fleetserver.Options{})
	f.PutCollector(collector("a", pairs{"env": "prod"}))
	f.PutCollector(collector("b", pairs{"app.kubernetes.io/name": "web"}))
	f.PutCollector(&collectorv1.Collector{Id: "c"})
	for _, c := range []struct {
		name     string
		matchers []string
		want     []string
	}{
		{"no matchers", nil, []string{"a", "b", "c"}},
		{"remote attributes take precedence", []string{"env=prod"}, []string{"a"}},
		{"missing attributes are empty", []string{`env=""`}, []string{"c"}},
		{"missing attributes match !=", []string{"env!=prod"}, []string{"b", "c"}},
		{"regular expressions match the whole value", []string{"env=~pro"}, []string{}},
		{"all matchers must match", []string{"env=~.+", "env!~p.*"}, []string{"b"}},
		{"names with dots and slashes", []string{"app.kubernetes.io/name=web", "collector.os=linux"}, []string{"b"}},
		{"collector.ID", []string{`collector.ID=~"a|c"`}, []string{"a", "c"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			found := []string{}
			for _, one := range mustCall(t, f.collectors.ListCollectors, &collectorv1.ListCollectorsRequest{Matchers: c.matchers}).GetCollectors() {
				found = append(found, one.GetId())
			}
			NewWithT(t).Expect(found).To(Equal(c.want))
		})
	}
	for _, bad := range []string{"env", "env=a,b=c", "{env=a}", "env=" + strings.Repeat("x", 197)} {
		expectError(t, connect.CodeInvalidArgument, f.collectors.ListCollectors, &collectorv1.ListCollectorsRequest{Matchers: []string{bad}})
	}
}
