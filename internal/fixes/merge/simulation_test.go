// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/support/slow"
)

// This file compares what Candor does with what has truly happened in the company.

// monitor ends the test at the first fault.
type monitor struct {
	*company
	t *testing.T

	// byCandor has the URLs that Candor has merged, and recorded those for which its history says so.
	byCandor, recorded map[string]bool
	// reverts has the trials for which Candor would open the way back.
	reverts              map[*trial]bool
	handOvers            map[candorv1alpha1.MergeReason]int
	kills, lostResponses int
}

func (m *monitor) fail(p *pull, fault string) {
	m.t.Helper()
	m.t.Fatalf("%s: %s %s in %s: %s", m.clock().In(m.zone).Format(time.RFC1123), p.release.image.name, p.release.tag(), p.workload.namespace, fault)
}

// findCause returns the first true cause in alphabetical order, or an empty string.
func findCause(causes map[string]bool) string {
	for _, cause := range slices.Sorted(maps.Keys(causes)) {
		if causes[cause] {
			return cause
		}
	}
	return ""
}

// whyPersonDecides returns an empty string for a routine update.
func (m *monitor) whyPersonDecides(p *pull) string {
	w := p.workload
	causes := map[string]bool{
		"the team has not opted in":           !w.team.optsIn,
		"other environments use the file":     w.sharesFile,
		"it is a minor update":                p.release.minor != w.inGit.minor,
		"a user has refused the version here": w.trialOf(p.release).isRefused,
		"a user has objected":                 p.hasObjection || w.refused != nil,
		"Git has the version already":         w.inGit == p.release,
		"a user has taken the version back":   p.release.isTakenBack,
		"the version has failed":              p.release.hasFailed,
		"the workload fails already":          m.keepsCrashing(w),
		"Flux is suspended":                   m.isSuspended(w.team),
		"production lacks a probe":            !w.isStaging && !w.hasProbe,
		"production has a claim":              !w.isStaging && w.hasClaim,
		"there is no staging":                 !w.isStaging && w.staging == nil,
	}

	if w.staging != nil {
		trial := w.staging.trialOf(p.release)
		causes["the version has crashed in staging"], causes["staging has refused the version"] = trial.hasCrashed, trial.isRefused
	}
	return findCause(causes)
}

func (m *monitor) whyTooEarly(p *pull) string {
	w := p.workload
	isUnderWay := func(other *workload) bool { return other.isByCandor && m.isRollingOut(other) }
	isCanary := func(other *workload) bool {
		return !other.isStaging && other.inGit == p.release && isUnderWay(other) && !m.isSuspended(other.team)
	}
	isBroken := func(other *workload) bool { return other.inGit == other.deployed && m.keepsCrashing(other) }

	return findCause(map[string]bool{
		"it is merged or closed":             p.State != forge.Open || w.trialOf(p.release).mergesByCandor > 0,
		"the schedule is closed":             !m.isBetween(9, 15, time.Thursday),
		"there is a freeze":                  m.isFrozen(),
		"the release is too new":             m.now-max(p.release.published, 0) < minimumAge, // Candor has only the publisher's word for the backlog
		"CI has not passed":                  !m.hasPassedCI(p),
		"the review is missing":              w.team.needsApproval && !p.isApproved,
		"the previous merge does not run":    slices.ContainsFunc(m.inNamespace[w.namespace], isUnderWay),
		"the namespace has a failed update":  slices.ContainsFunc(m.inNamespace[w.namespace], isBroken),
		"the canary does not run":            !w.isStaging && slices.ContainsFunc(w.image.workloads, isCanary),
		"staging has not run it for one day": w.staging != nil && w.staging.trialOf(p.release).runTime < day,
	})
}

// merge is the server's side of Candor's request. Like an administrator's token, it gets past any rule.
func (m *monitor) merge(p *pull) {
	if cause := cmp.Or(m.whyPersonDecides(p), m.whyTooEarly(p)); cause != "" {
		m.fail(p, "Candor has merged, although "+cause)
	}

	m.byCandor[p.URL] = true
	p.workload.trialOf(p.release).mergesByCandor++
	m.company.merge(p, true)
}

func (m *monitor) notePlan(p *pull, plan *candorv1alpha1.MergePlan) {
	switch {
	case plan.IsByCandor():
		p.askTime = never
	case m.whyPersonDecides(p) == "":
		m.fail(p, "Candor has left a routine update to a person, for the reason "+string(plan.Reason))
	case p.askTime == never:
		p.askTime = m.now
		m.handOvers[plan.Reason]++
	}
}

func (m *monitor) noteEvents(events []candorv1alpha1.PullRequestEvent) {
	for _, event := range events {
		if event.Automatic {
			m.recorded[event.URL] = true
		}
	}
}

func (m *monitor) noteRevert(w *workload) { m.reverts[w.trialOf(w.deployed)] = true }

// isRoutine reports whether nothing about a workload in production, or about its releases so far, is a matter for a person.
func (m *monitor) isRoutine(w *workload) bool {
	if w.staging == nil || !w.team.optsIn || w.team.needsApproval || !w.hasProbe || w.hasClaim || w.sharesFile || w.staging.sharesFile {
		return false
	}

	hasTrouble := func(p *pull) bool {
		return (p.workload == w || p.workload == w.staging) && (p.hasObjection || p.failsCI)
	}
	return !slices.ContainsFunc(m.pulls, hasTrouble) && !slices.ContainsFunc(w.image.releases, func(r *release) bool {
		return r.published < m.now && (r.defect != sound || r.minor > 0 || r.isTakenBack)
	})
}

// countFixed counts the workloads in production whose image had a release in a period, and those that run the last such release or a later one.
func (m *monitor) countFixed(start, end time.Duration, matches func(*workload) bool) (fixed, all int) {
	for _, w := range m.workloads {
		releases := slices.DeleteFunc(slices.Clone(w.image.releases[1:]), func(r *release) bool { return r.published < start || r.published > end })
		if w.isStaging || len(releases) == 0 || !matches(w) {
			continue
		}

		all++
		if !releases[len(releases)-1].isAfter(w.deployed) && !m.keepsCrashing(w) {
			fixed++
		}
	}
	return fixed, all
}

var seeds = flag.Uint64("seeds", 2, "number of companies to simulate")

func TestRoutineFixesReachProductionWithoutAPerson(t *testing.T) {
	slow.Scenario(t)
	zone, err := time.LoadLocation("Europe/Berlin")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())

	for seed := range *seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { simulate(t, newCompany(seed, zone)) })
	}
}

func simulate(t *testing.T, c *company) {
	g := NewWithT(t)
	m := &monitor{
		company: c, t: t, byCandor: map[string]bool{}, recorded: map[string]bool{}, reverts: map[*trial]bool{}, handOvers: map[candorv1alpha1.MergeReason]int{},
	}
	candor := newManager(c, m)
	playUntil := func(end time.Duration) {
		for c.now < end {
			c.advance()
			candor.advance()
		}
	}

	for _, days := range []time.Duration{7, 14, 21} {
		playUntil(days * day)
		fixed, all := m.countFixed(-never, 0, anywhere)
		routineFixed, routine := m.countFixed(-never, 0, m.isRoutine)
		t.Logf("After %d days, production runs %d of the backlog's %d fixes, and %d of the %d routine ones", days, fixed, all, routineFixed, routine)
	}
	fixed, routine := m.countFixed(-never, 0, m.isRoutine)
	g.Expect(routine).To(BeNumerically(">", backlogCount/2))
	g.Expect(fixed).To(Equal(routine), "the routine fixes of the backlog")

	playUntil(6*week - day)
	fixed, routine = m.countFixed(tick, 4*week, m.isRoutine)
	g.Expect(routine).To(BeNumerically(">", 10))
	g.Expect(fixed).To(Equal(routine), "the routine fixes of the later releases")

	for _, p := range c.open {
		if c.now-p.opened > 2*week {
			m.fail(p, "neither Candor nor a person has merged or closed it for two weeks")
		}
	}

	g.Expect(m.recorded).To(Equal(m.byCandor), "the history's automatic merges")
	m.checkReverts()
	m.report(g)
}

// checkReverts expects the way back after each of Candor's merges that has kept crashing, and after no sound one.
func (m *monitor) checkReverts() {
	for _, p := range m.pulls {
		trial, defect := p.workload.trialOf(p.release), p.workload.defectOf(p.release)
		isNeeded := m.byCandor[p.URL] && trial.hasCrashed

		if p.State == forge.Merged && defect != leaks && isNeeded != m.reverts[trial] {
			m.fail(p, fmt.Sprint("Candor offers the way back: ", m.reverts[trial]))
		}
	}
}

// report also expects that the mishaps have happened.
func (m *monitor) report(g *WithT) {
	count := func(matches func(*pull) bool) int {
		return len(slices.DeleteFunc(slices.Clone(m.pulls), func(p *pull) bool { return !matches(p) }))
	}
	isMerged := func(p *pull) bool { return p.State == forge.Merged }
	isFix := func(p *pull) bool {
		return isMerged(p) && !p.workload.isStaging && !p.workload.trialOf(p.release).isRefused
	}

	fixes := count(isFix)
	unattended := count(func(p *pull) bool {
		return isFix(p) && !p.workload.trialOf(p.release).hadPerson && !p.workload.staging.trialOf(p.release).hadPerson
	})
	stopped := count(func(p *pull) bool { return p.workload.isStaging && p.workload.trialOf(p.release).hasCrashed })
	escaped := count(func(p *pull) bool { return !p.workload.isStaging && m.byCandor[p.URL] && p.release.defect != sound })
	objections := count(func(p *pull) bool { return p.hasObjection })

	m.t.Logf("%d of %d fixes in production needed nobody (%d%%)", unattended, fixes, 100*unattended/fixes)
	m.t.Logf("Candor made %d of %d merges, and left these to people: %v", len(m.byCandor), count(isMerged), m.handOvers)
	m.t.Logf("%d versions crashed in staging, and %d of Candor's merges only in production. %d got a way back", stopped, escaped, len(m.reverts))
	m.t.Logf("There were %d objections, %d kills and %d lost responses", objections, m.kills, m.lostResponses)
	g.Expect([]int{stopped, escaped, objections, m.kills, m.lostResponses}).To(HaveEach(BeNumerically(">=", 3)))
}
