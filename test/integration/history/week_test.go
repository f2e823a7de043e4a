// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

var teams = []string{"payments", "search", "shop", "platform"}

// week plays an ordinary week in a cluster whose scanner reaches each workload once a day.
type week struct {
	*simulation
	agenda []appointment
	// expiry holds the time when each workload's report expires.
	expiry map[*workload]time.Time
	// discoveries lists when each workload's report first had a fact about an ID that the week has brought.
	discoveries []discovery
}

type appointment struct {
	time time.Time
	do   func()
}

type discovery struct {
	beliefKey
	time time.Time
}

const libcCVE, goCVE, hookCVE = "CVE-2026-100", "CVE-2026-200", "CVE-2023-300"

func TestAnOrdinaryWeekHasFewMessagesAndMissesNoWorkload(t *testing.T) {
	k := newWeek(t)
	start := k.clock.Now().Add(day)
	k.planReleases(start)
	k.planDrains(start)
	libc := &advisory{id: libcCVE, pkg: "libc6", severity: high}
	k.at(start.Add(5*time.Hour), func() { k.advisories = append(k.advisories, libc) })
	k.at(start.Add(2*day+11*time.Hour), func() { k.publishFix(libc) })
	k.at(start.Add(5*day+2*time.Hour), func() {
		k.advisories = append(k.advisories, &advisory{id: goCVE, pkg: "stdlib", severity: high, fixedIn: k.latestVersion + 1})
	})
	k.play(start.Add(8 * day))

	for _, to := range k.sinks {
		t.Run(to.name, func(t *testing.T) {
			g := NewWithT(t)
			var atOnce, daily []post
			for _, p := range to.posts[1:] { // the first is the summary
				if p.isDaily() {
					daily = append(daily, p)
				} else {
					atOnce = append(atOnce, p)
				}
			}
			t.Logf("%d messages at once, and %d daily ones", len(atOnce), len(daily))
			g.Expect(len(atOnce)).To(BeNumerically("<=", 4), "%+v", atOnce)
			for i := 1; i < len(daily); i++ {
				g.Expect(daily[i].time.Sub(daily[i-1].time)).To(BeNumerically(">=", day))
			}
			if to.selectsOwner(teams[0]) {
				g.Expect(countWorkloads(to.posts, hookCVE, present, forever)).To(Equal(1))
			}
			for id, facts := range map[string][]fact{libcCVE: {present, fixable}, goCVE: {present}} {
				for _, f := range facts {
					times := k.discoveryTimes(to, id, f)
					g.Expect(len(times)).To(BeNumerically(">", 1), "%s %s", id, f)
					g.Expect(countWorkloads(atOnce, id, f, times[0].Add(groupingDelay))).To(BeNumerically(">", 0), "%s %s is late", id, f)
					for i, discovered := range times {
						g.Expect(countWorkloads(to.posts, id, f, discovered.Add(day+groupingDelay))).To(BeNumerically(">", i), "%s %s", id, f)
					}
					g.Expect(countWorkloads(to.posts, id, f, forever)).To(Equal(len(times)), "%s %s", id, f)
				}
			}
		})
	}
}

// newWeek has a channel with digests for the cluster, and one without for each team.
func newWeek(t *testing.T) *week {
	k := &week{simulation: newSimulation(t, 0), expiry: map[*workload]time.Time{}}
	p := builder.ClusterPolicy("default", []string{"trivy"})
	k.newSink(sink{name: "cluster", format: candorv1alpha1.SinkSlack, policy: plainSelection, minSeverity: high}).addTo(&p.Spec.Sinks)
	events := []candorv1alpha1.EventType{"Created", "Escalated", "Recurred", "Resolved", "NewEntries", "FixAvailable"}
	for _, team := range teams {
		to := sink{name: team, format: candorv1alpha1.SinkSlack, policy: plainSelection, minSeverity: high, owner: team, events: events}
		k.newSink(to).addTo(&p.Spec.Sinks)
	}
	k.api.create(p)
	k.advisories = []*advisory{
		{id: "CVE-2024-1", pkg: "libc6", severity: high},
		{id: "CVE-2024-2", pkg: "zlib", severity: critical},
		{id: "CVE-2024-3", pkg: "iptables", severity: high},
		{id: hookCVE, pkg: "flyway", severity: critical},
	}
	for i := range 40 {
		installed := []string{"libc6", "zlib"}
		if i%10 >= 7 {
			installed = []string{"stdlib"} // these have no Finding until the week brings one
		}
		team := teams[i/10]
		k.startScanning(k.newWorkload("Deployment", team, fmt.Sprint("app", i), team, installed...))
	}
	k.stopManager(0)
	return k
}

func (k *week) at(t time.Time, do func()) { k.agenda = append(k.agenda, appointment{t, do}) }

func (k *week) play(end time.Time) {
	for len(k.agenda) > 0 {
		slices.SortStableFunc(k.agenda, func(a, b appointment) int { return a.time.Compare(b.time) })
		next := k.agenda[0]
		if next.time.After(end) {
			break
		}
		k.agenda = k.agenda[1:]
		k.runFor(next.time.Sub(k.clock.Now()))
		next.do()
	}
	k.runFor(end.Sub(k.clock.Now()))
}

// startScanning scans a workload whose report expires at a random hour.
func (k *week) startScanning(w *workload) {
	k.rescan(w, time.Hour+time.Duration(k.random.IntN(23*60))*time.Minute)
}

// rescan writes a report. When it expires, the scanner needs three minutes for the next.
func (k *week) rescan(w *workload, lifetime time.Duration) {
	k.scan(w)
	for _, e := range w.report {
		k.discover(beliefKey{subject{w, e.id}, present})
		if e.hasFix {
			k.discover(beliefKey{subject{w, e.id}, fixable})
		}
	}
	expiry := k.clock.Now().Add(lifetime)
	k.expiry[w] = expiry
	unlessReplaced := func(do func()) func() {
		return func() {
			if k.expiry[w].Equal(expiry) {
				do()
			}
		}
	}
	k.at(expiry, unlessReplaced(func() { k.expireReport(w) }))
	k.at(expiry.Add(3*time.Minute), unlessReplaced(func() { k.rescan(w, day) }))
}

func (k *week) discover(key beliefKey) {
	if !slices.ContainsFunc(k.discoveries, func(d discovery) bool { return d.beliefKey == key }) {
		k.discoveries = append(k.discoveries, discovery{key, k.clock.Now()})
	}
}

// planReleases plans 30 releases. A hook Job runs before each. Late in the week, the new images have the fixed libc6.
func (k *week) planReleases(start time.Time) {
	deployments := slices.Clone(k.workloads)
	hook := k.newWorkload("Job", teams[0], "migrate", teams[0], "flyway")
	k.deleteWorkload(hook)
	for i := range 30 {
		w, released := pick(k.simulation, deployments...), start.Add(time.Duration(i)*5*time.Hour+17*time.Minute)
		k.at(released, func() { k.scan(hook) })
		k.at(released.Add(10*time.Minute), func() {
			k.deleteWorkload(hook)
			w.addRevision(w.images[len(w.images)-1])
			if running := w.images[len(w.images)-1]; running["libc6"] > 0 && released.After(start.Add(5*day)) {
				running["libc6"] = k.latestVersion
			}
			k.rescan(w, day)
		})
	}
}

// planDrains replaces three nodes, each with its static Pod.
func (k *week) planDrains(start time.Time) {
	addPod := func(node int) *workload {
		w := k.newWorkload("Pod", teams[3], fmt.Sprint("kube-proxy-node", node), teams[3], "iptables")
		w.repository = "kube-proxy"
		k.startScanning(w)
		return w
	}
	for node := range 3 {
		pod, drained := addPod(node), start.Add(time.Duration(1+2*node)*day+9*time.Hour)
		k.at(drained, func() {
			delete(k.expiry, pod)
			k.deleteWorkload(pod)
		})
		k.at(drained.Add(20*time.Minute), func() { addPod(node + 3) })
	}
}

func (k *week) discoveryTimes(to *sink, id string, f fact) (times []time.Time) {
	for _, d := range k.discoveries {
		if d.id == id && d.fact == f && to.selectsOwner(d.workload.owner) {
			times = append(times, d.time)
		}
	}
	return times
}

// countWorkloads returns for how many workloads the posts up to a time have reported a fact.
func countWorkloads(posts []post, id string, f fact, until time.Time) (count int) {
	for _, p := range posts {
		for _, line := range p.lines {
			if !p.time.After(until) && line.fact() == f && slices.Contains(line.ids, id) {
				count += line.workloads
			}
		}
	}
	return count
}
