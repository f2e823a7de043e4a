// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
)

const grace = 2 * time.Hour

var start = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

// simulate checks one namespace every five minutes for two days. causeOf returns the cause of each container, and lastScan the time of
// the last scan. The result maps each container to the time of its first report.
func simulate(names []string, causeOf func(i int, at time.Duration) coverage.Cause, lastScan func(at time.Duration) time.Duration) map[string]time.Duration {
	n, reported := &namespace{}, map[string]time.Duration{}
	for at := time.Duration(0); at < 48*time.Hour; at += longInterval {
		s, now, scanned := snapshot{newestPod: start}, start.Add(at), start.Add(lastScan(at))
		for i, name := range names {
			s.containers = append(s.containers, coverage.Container{Name: name, Cause: causeOf(i, at), Since: start})
		}
		n.trackGaps(s, now, grace)
		t := timing{now, scanned, findOutageEnd(map[string]*namespace{"": n}, scanned, grace), n.lastCatchUp, grace, longInterval}
		for id, g := range n.gaps {
			g.advance(t)
			if _, isKnown := reported[id.Name]; !isKnown && g.reported != "" {
				reported[id.Name] = at
			}
		}
	}
	return reported
}

// lostAt returns a causeOf for containers that lose their reports at the given hours.
func lostAt(hours ...time.Duration) func(int, time.Duration) coverage.Cause {
	return func(i int, at time.Duration) coverage.Cause {
		if at >= hours[i]*time.Hour {
			return coverage.NeverScanned
		}
		return ""
	}
}

func TestLostReports(t *testing.T) {
	names := []string{"a", "b", "c"}
	silent := func(time.Duration) time.Duration { return 0 }
	for name, test := range map[string]struct {
		causeOf  func(int, time.Duration) coverage.Cause
		lastScan func(time.Duration) time.Duration
		want     map[string]time.Duration
	}{
		"are reported one by one while the scanner works": {
			lostAt(1, 9, 99), func(at time.Duration) time.Duration { return at - time.Minute },
			map[string]time.Duration{"a": 3 * time.Hour, "b": 11 * time.Hour},
		},
		"are reported together after the last loss": {
			lostAt(1, 9, 20), silent, map[string]time.Duration{"a": 22 * time.Hour, "b": 22 * time.Hour, "c": 22 * time.Hour},
		},
		"wait a limited time for the remaining reports": {
			lostAt(1, 9, 40), silent, map[string]time.Duration{"a": 28 * time.Hour, "b": 28 * time.Hour, "c": 42 * time.Hour},
		},
		"get another grace period when the scanner resumes": {
			lostAt(1, 99, 99), func(at time.Duration) time.Duration { return at.Truncate(10 * time.Hour) },
			map[string]time.Duration{"a": 12 * time.Hour},
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(simulate(names, test.causeOf, test.lastScan)).To(Equal(test.want))
		})
	}
}

func TestSuccessiveShortPodsAreNotReported(t *testing.T) {
	g, n := NewWithT(t), &namespace{}
	for at := time.Duration(0); at < 3*grace; at += longInterval {
		now, created := start.Add(at), start.Add(at.Truncate(time.Hour))
		n.trackGaps(snapshot{containers: []coverage.Container{{Name: "job", Cause: coverage.NeverScanned, Since: created}}, newestPod: created}, now, grace)
		g.Expect(n.gaps).To(HaveLen(1))
		for _, gap := range n.gaps {
			gap.advance(timing{now: now, grace: grace})
			g.Expect(gap.reported).To(BeEmpty())
		}
	}
}

func TestOnlyTheFirstScannedContainerIsCountedAtOnce(t *testing.T) {
	g, n := NewWithT(t), &namespace{}
	count := func(containers ...coverage.Container) int32 {
		n.trackGaps(snapshot{containers: containers}, start, grace)
		n.updateSummary(timing{now: start, grace: grace})
		return n.summary.CoveredContainers
	}
	web, db := coverage.Container{Name: "web"}, coverage.Container{Name: "db"}
	g.Expect(count()).To(BeZero())
	g.Expect(count(web)).To(BeEquivalentTo(1))
	g.Expect(count(web, db)).To(BeEquivalentTo(1))
}

func TestAcceptedGapsAreCountedAtOnce(t *testing.T) {
	g, n := NewWithT(t), &namespace{}
	c := coverage.Container{Name: "web", Cause: coverage.Injected}
	f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{
		Observed: candorv1alpha1.OutcomeStillPresent,
		History:  &candorv1alpha1.History{Total: 1, BySeverity: []candorv1alpha1.SeverityHistory{{Open: 1}}},
	}}
	count := func() candorv1alpha1.Coverage {
		n.trackGaps(snapshot{
			containers: []coverage.Container{c}, findings: map[findings.Identity]*candorv1alpha1.Finding{c.Identity(coverage.Provider): f},
		}, start, grace)
		n.updateSummary(timing{now: start, grace: grace})
		return n.summary.Coverage
	}
	g.Expect(count()).To(Equal(candorv1alpha1.Coverage{Containers: 1}))
	f.Spec.History.BySeverity = nil
	g.Expect(count()).To(Equal(candorv1alpha1.Coverage{Containers: 1, SuppressedContainers: 1}))
}

func TestAScannerThatWorksThroughItsBacklogCausesNoWave(t *testing.T) {
	for name, test := range map[string]struct {
		count int
		// isWaiting reports whether a container other than the first lacks its report. All lose it after an hour.
		isWaiting func(i int, at time.Duration) bool
		want      time.Duration
	}{
		"after its last scan":      {10, func(i int, at time.Duration) bool { return at < time.Duration(1+i)*time.Hour }, 12 * time.Hour},
		"after a limited time":     {25, func(i int, at time.Duration) bool { return at < time.Duration(1+i)*time.Hour }, 26 * time.Hour},
		"despite ordinary rescans": {2, func(_ int, at time.Duration) bool { return at%time.Hour < 2*longInterval }, 3 * time.Hour},
	} {
		t.Run("an image that cannot be scanned is reported "+name, func(t *testing.T) {
			names := []string{"broken"}
			for i := 1; i < test.count; i++ {
				names = append(names, fmt.Sprint("app-", i))
			}
			causeOf := func(i int, at time.Duration) coverage.Cause {
				isMissing := i == 0 || test.isWaiting(i, at)
				if at >= time.Hour && isMissing {
					return coverage.NeverScanned
				}
				return ""
			}
			reported := simulate(names, causeOf, func(at time.Duration) time.Duration { return at - time.Minute })
			NewWithT(t).Expect(reported).To(Equal(map[string]time.Duration{"broken": test.want}))
		})
	}
}

func TestARestartDoesNotStartTheGracePeriodAgain(t *testing.T) {
	const restart = 90 * time.Minute
	before := start.Add(-time.Hour)
	for name, test := range map[string]struct {
		pod, selectedSince time.Time
		wasScanned         bool
		want               time.Duration
	}{
		"a Pod that was never scanned":    {start, before, false, grace},
		"a policy that is newer":          {before, start, false, grace},
		"a grace period that is over":     {before, before, false, restart + rescanTime},
		"a report that was lost":          {start, before, true, restart + grace},
		"a policy that was never checked": {start, time.Time{}, false, restart + grace},
	} {
		t.Run(name, func(t *testing.T) {
			n, c := &namespace{}, coverage.Container{Name: "web", Cause: coverage.NeverScanned, Since: test.pod}
			s := snapshot{containers: []coverage.Container{c}, selectedSince: test.selectedSince}
			if test.wasScanned {
				s.scannedRecently = sets.New(c.Identity(""))
			}
			n.trackGaps(s, start.Add(restart), grace)
			due := n.gaps[c.Identity(coverage.Provider)].advance(timing{now: start.Add(restart), grace: grace})
			NewWithT(t).Expect(due.Sub(start)).To(Equal(test.want))
		})
	}
}

func TestARestartDuringABacklogCausesNoWave(t *testing.T) {
	const count = 30
	n := &namespace{}
	for scanned := range count {
		now := start.Add(time.Duration(scanned) * longInterval)
		var s snapshot
		if scanned == 0 {
			s.selectedSince = start.Add(-expiryPeriod)
		}
		for i := range count {
			c := coverage.Container{Name: fmt.Sprint("app-", i), Since: start.Add(-expiryPeriod)}
			if i >= scanned {
				c.Cause = coverage.NeverScanned
			}
			s.containers = append(s.containers, c)
		}
		n.trackGaps(s, now, grace)
		for _, g := range n.gaps {
			g.advance(timing{now: now, lastScan: now, lastCatchUp: n.lastCatchUp, grace: grace})
			NewWithT(t).Expect(g.reported).To(BeEmpty(), "%s after %d scans", g.Name, scanned)
		}
	}
}
