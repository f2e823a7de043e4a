// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/rollout"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

const (
	// The manual promises a rejection within reportTime, and within lostErrorTime if a failed poll has replaced its error.
	reportTime    = 7 * time.Minute
	lostErrorTime = 25 * time.Minute

	simulatedLists = 200
)

// simulatedPipeline is a pipeline that all collectors receive, and its status.
type simulatedPipeline struct {
	name string
	// brokenOn lists the collectors that cannot load the current contents.
	brokenOn []string
	status   *fleetmanagementv1alpha1.PipelineCollectors
	// isBlamed is true once the status has had an error from one of the collectors in brokenOn.
	isBlamed bool
}

type simulatedCollector struct {
	id        string
	isRunning bool
	// started is the time of the last start, and hasFailedPoll is true if a poll has failed since then.
	started       time.Time
	hasFailedPoll bool
}

// simulation lets users, collectors and Candor act at random.
type simulation struct {
	t      *testing.T
	random *rand.Rand
	clock  *clocktesting.FakeClock
	server *fleetserver.Server
	api    *fleetclient.Client

	pipelines  []*simulatedPipeline
	collectors []*simulatedCollector
	commits    int
	// disturbed is the time of the last commit or restart of Candor.
	disturbed time.Time
	tracker   *rollout.Tracker
	// checked counts the situations in which each promise applied.
	checked map[string]int
}

func TestAppliedAndErrorsMatchWhatCollectorsDo(t *testing.T) {
	checked := map[string]int{}
	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := newSimulation(t, seed, checked)
			for range simulatedLists {
				s.pass()
				s.act()
				s.pass()
				s.list()
				s.check()
			}
		})
	}
	NewWithT(t).Expect(checked).To(And(HaveKey("applied"), HaveKey("rejected"), HaveKey("blamed"), HaveKey("healthy")))
}

func newSimulation(t *testing.T, seed uint64, checked map[string]int) *simulation {
	g := NewWithT(t)
	s := &simulation{
		t: t, random: rand.New(rand.NewPCG(seed, 0)), clock: clocktesting.NewFakeClock(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)),
		tracker: new(rollout.Tracker), checked: checked,
	}
	s.server = fleetserver.New(fleetserver.Options{Clock: s.clock})
	t.Cleanup(s.server.Close)

	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	httpClient, err := egress.NewClient(egress.Options{Guard: guard, CABundle: s.server.CA(), MaxBody: fleetclient.MaxResponse})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(httpClient.CloseIdleConnections)
	s.api = fleetclient.New(fleetclient.Options{
		HTTP: httpClient, Clock: s.clock, RPS: 1e6, Burst: 1e6, Metrics: fleetclient.NewMetrics(),
		Credentials: func() (fleetclient.Credentials, error) {
			return fleetclient.Credentials{BaseURL: s.server.URL(), Username: "1", Password: "token"}, nil
		},
	})

	for _, name := range []string{"logs", "metrics", "traces"} {
		s.pipelines = append(s.pipelines, &simulatedPipeline{name: name})
		s.commit(s.pipelines[len(s.pipelines)-1], nil)
	}
	for i := range 1 + s.random.IntN(3) {
		c := &simulatedCollector{id: fmt.Sprint("edge-", i)}
		s.collectors = append(s.collectors, c)
		s.server.PutCollector(&collectorv1.Collector{Id: c.id})
		s.start(c)
	}
	return s
}

// pass lets up to a minute pass, so that lists are at most two minutes apart.
func (s *simulation) pass() { s.clock.Step(time.Duration(1+s.random.IntN(60)) * time.Second) }

func (s *simulation) act() {
	c := s.collectors[s.random.IntN(len(s.collectors))]
	switch n := s.random.IntN(100); {
	case n < 4:
		s.commitSome([]string{c.id})
	case n < 6:
		s.commitSome([]string{"edge-0", "edge-1", "edge-2"})
	case n < 11:
		for _, p := range s.pipelines {
			if len(p.brokenOn) > 0 {
				s.commit(p, nil)
			}
		}
	case n < 13:
		s.commitSome(nil)
	case n < 16:
		s.tracker = new(rollout.Tracker)
		s.disturbed = s.clock.Now()
	case n < 24 && c.isRunning:
		s.server.FailNextPoll(c.id)
		c.hasFailedPoll = true
	case n < 28 && c.isRunning:
		s.server.StopAlloy(c.id)
		c.isRunning = false
	case n < 45 && !c.isRunning:
		s.start(c)
	}
}

// commitSome changes one or two pipelines.
func (s *simulation) commitSome(brokenOn []string) {
	for _, i := range s.random.Perm(len(s.pipelines))[:1+s.random.IntN(2)] {
		s.commit(s.pipelines[i], brokenOn)
	}
}

func (s *simulation) commit(p *simulatedPipeline, brokenOn []string) {
	s.commits++
	s.server.PutPipeline(&pipelinev1.Pipeline{Name: p.name, Contents: fmt.Sprintf("// commit %d breaks %v", s.commits, brokenOn)})
	*p = simulatedPipeline{name: p.name, brokenOn: brokenOn}
	s.disturbed = s.clock.Now()
}

func (s *simulation) start(c *simulatedCollector) {
	s.server.StartAlloy(c.id, fleetserver.Alloy{
		LoadTime: time.Duration(s.random.IntN(60)) * time.Second,
		Load: func(contents []string) error {
			if strings.Contains(strings.Join(contents, "\n"), c.id) {
				return errors.New("7:1: Failed to build component: permission denied")
			}
			return nil
		},
	})
	*c = simulatedCollector{id: c.id, isRunning: true, started: s.clock.Now()}
}

// list updates the statuses as the controller does.
func (s *simulation) list() {
	g := NewWithT(s.t)
	pipelines, err := s.api.ListPipelines(s.t.Context())
	g.Expect(err).NotTo(HaveOccurred())
	var collectors []fleetclient.Collector
	g.Expect(s.api.ListCollectors(s.t.Context(), func(c fleetclient.Collector) { collectors = append(collectors, c) })).To(Succeed())

	causes := s.tracker.Causes(s.clock.Now(), slices.Values(pipelines), slices.Values(collectors))
	for i, p := range s.pipelines {
		if counts := rollout.Count(pipelines[i], slices.Values(collectors), s.clock.Now(), causes, p.status); rollout.Differ(p.status, counts) {
			p.status = counts
		}
	}
}

func (s *simulation) check() {
	isHealthy := !slices.ContainsFunc(s.pipelines, func(p *simulatedPipeline) bool { return len(p.brokenOn) > 0 })
	isCalm := !slices.ContainsFunc(s.collectors, func(c *simulatedCollector) bool { return !s.hasHadTime(c) || c.hasFailedPoll })

	for _, p := range s.pipelines {
		condition := rollout.Condition(p.status)
		expect := func(promise string, holds bool) {
			s.checked[promise]++
			if !holds {
				s.t.Fatalf("%s, %s is broken on %v, and the check %q fails: %s: %s", s.clock.Now(), p.name, p.brokenOn, promise, condition.Reason, condition.Message)
			}
		}

		for _, c := range s.collectors {
			rejects := c.isRunning && slices.Contains(p.brokenOn, c.id)
			if condition.Status == metav1.ConditionTrue {
				expect("applied", !rejects)
			}
			if rejects && s.hasHadTime(c) {
				expect("rejected", rollout.HasErrors(p.status))
			}
		}
		if isHealthy && isCalm {
			expect("healthy", condition.Status == metav1.ConditionTrue && !rollout.HasErrors(p.status))
		}

		if p.isBlamed {
			expect("blamed", condition.Reason == fleetmanagementv1alpha1.ReasonCollectorsFailed)
		}
		for _, e := range p.status.Errors {
			p.isBlamed = p.isBlamed || slices.Contains(p.brokenOn, e.ExampleCollectorID)
		}
	}
}

// hasHadTime reports whether c has run for the promised time since the last commit or restart.
func (s *simulation) hasHadTime(c *simulatedCollector) bool {
	promised := reportTime
	if c.hasFailedPoll {
		promised = lostErrorTime
	}
	return c.isRunning && min(s.clock.Since(c.started), s.clock.Since(s.disturbed)) >= promised
}
