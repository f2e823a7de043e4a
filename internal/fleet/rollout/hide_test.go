// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/support/golden"
)

const secretError = `3:14: "https://loki:hunter2@logs.example" should be array, got string`

// sharedCollector follows the status of the pipeline "own" on one collector. Pipelines whose ID starts with "foreign" are in another
// namespace.
type sharedCollector struct {
	tracker *Tracker
	stored  *fleetmanagementv1alpha1.PipelineCollectors
}

// list returns all text in the status. The collector's last heartbeat is at reported, and an empty message means success.
func (s *sharedCollector) list(after, reported time.Duration, message string, own fleetclient.Pipeline, others ...fleetclient.Pipeline) string {
	c := newCollector("edge", "FAILED", message, reported)
	if message == "" {
		c.State.Config = fleetclient.ConfigApplied
	}
	collectors := slices.Values([]fleetclient.Collector{c})
	now := changedAt.Add(after)
	causes := s.tracker.Causes(listedAt(now), slices.Values(append(others, own)), collectors)

	counts := Count(own, collectors, now, causes, s.stored)
	applied := Condition(counts)
	causes.MarkForeignErrors(counts, s.stored,
		func(string) (fleetclient.Collector, bool) { return c, true },
		func(p fleetclient.Pipeline) bool { return strings.HasPrefix(p.ID, "foreign") })
	HideErrors(counts, &applied, false)

	s.stored = counts
	return fmt.Sprint(applied.Message, counts.Errors, counts.UnattributedErrors)
}

func TestAnErrorIsHiddenIfAnotherNamespaceCanHaveCausedIt(t *testing.T) {
	type all = []fleetclient.Pipeline
	old := func(id string) fleetclient.Pipeline { return editedAfter(newSuspect(id, validFile), -time.Hour) }
	changed := func(id string) fleetclient.Pipeline { return editedAfter(old(id), time.Minute) }
	elsewhere := old("foreign")
	elsewhere.Matchers = []string{"env=other"}
	disabled := old("foreign")
	disabled.Enabled = false

	for name, test := range map[string]struct {
		own      fleetclient.Pipeline
		others   all
		isHidden bool
	}{
		"the foreign pipeline is the cause":      {old("own"), all{changed("foreign")}, true},
		"it is one of the suspects":              {changed("own"), all{changed("foreign")}, true},
		"the cause is unknown":                   {old("own"), all{old("foreign")}, true},
		"the own pipeline is the cause":          {changed("own"), all{old("foreign")}, false},
		"a neighbor is the cause":                {old("own"), all{changed("neighbor"), old("foreign")}, false},
		"all suspects are in the same namespace": {changed("own"), all{changed("neighbor"), old("foreign")}, false},
		"the foreign pipeline has other hosts":   {old("own"), all{old("neighbor"), elsewhere}, false},
		"it has long been disabled":              {old("own"), all{old("neighbor"), disabled}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := sharedCollector{tracker: new(Tracker)}
			s.list(0, 0, "", test.own, test.others...)
			status := s.list(4*time.Minute, 4*time.Minute, secretError, test.own, test.others...)

			g := NewWithT(t)
			g.Expect(HasErrors(s.stored)).To(BeTrue())
			g.Expect(strings.Contains(status, "hunter2")).To(Equal(!test.isHidden), status)
			g.Expect(status).NotTo(ContainSubstring("TenantPolicy"))
		})
	}
}

func TestAnErrorStaysHiddenAfterItsPipelineIsDeleted(t *testing.T) {
	own := newSuspect("own", validFile)
	neighbor := newSuspect("neighbor", validFile)
	foreign := newSuspect("foreign", validFile)

	for name, isListedInTime := range map[string]bool{"after the first list with the error": true, "before that list": false} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := sharedCollector{tracker: new(Tracker)}
			s.list(time.Hour, time.Hour, "", own, neighbor, foreign)
			if isListedInTime {
				s.list(61*time.Minute, 61*time.Minute, secretError, own, neighbor, foreign)
			}

			for _, after := range []time.Duration{62 * time.Minute, 64 * time.Minute, 2 * time.Hour} {
				g.Expect(s.list(after, 61*time.Minute, secretError, own, neighbor)).NotTo(ContainSubstring("hunter2"), "after %s", after)
				s.tracker = restarted("own", s.stored)
			}
			g.Expect(Condition(s.stored).Message).To(golden.Message(t))
			g.Expect(s.list(3*time.Hour, 3*time.Hour, vagueError, own, neighbor)).To(ContainSubstring(vagueError))
		})
	}
}
