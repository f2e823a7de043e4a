// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

func TestAlloyReportsLateAndLosesItsError(t *testing.T) {
	g, f := NewWithT(t), start(t, fleetserver.Options{})
	stateAt := func(second time.Duration) string {
		f.clock.SetTime(noon.Add(second * time.Second))
		_, body, _ := f.post(t, "/collector.v2.CollectorService/ListCollectors", "application/json", `{"includeState": true}`)
		return body
	}
	f.PutCollector(&collectorv1.Collector{Id: "edge"})
	f.StartAlloy("edge", fleetserver.Alloy{LoadTime: 10 * time.Second, Load: func(contents []string) error {
		if slices.Contains(contents, "broken") {
			return errors.New("no such component")
		}
		return nil
	}})
	g.Expect(stateAt(0)).To(ContainSubstring("UNSET"))
	g.Expect(stateAt(10)).To(ContainSubstring("APPLIED"))

	f.FailNextPoll("edge")
	g.Expect(stateAt(60)).To(ContainSubstring(fleetserver.FailedPoll))
	g.Expect(stateAt(120)).To(ContainSubstring("APPLIED"), "a working collector recovers")

	f.PutPipeline(&pipelinev1.Pipeline{Name: "logs", Contents: "broken"})
	g.Expect(stateAt(189)).To(And(ContainSubstring("APPLIED"), ContainSubstring("12:03:00")), "the poll that fetches")
	g.Expect(stateAt(190)).To(ContainSubstring("no such component"))

	f.FailNextPoll("edge")
	g.Expect(stateAt(3600)).To(ContainSubstring(fleetserver.FailedPoll), "a rejecting collector does not recover")

	f.StopAlloy("edge")
	g.Expect(stateAt(3700)).To(ContainSubstring("markedInactiveAt"))
}
