// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// blink rescans a workload's unchanged image with a wrong result, which the next scan corrects.
func (s *simulation) blink() {
	w, id := pick(s, s.workloads...), s.recentAdvisory().id
	w.blink = pick(s,
		func(*advisory) bool { return false },
		func(a *advisory) bool { return a.id != id },
		func(a *advisory) bool {
			a.severity = medium
			return true
		},
		func(a *advisory) bool {
			if installed := w.images[len(w.images)-1][a.pkg]; installed < a.fixedIn {
				a.fixedIn = 0
			}
			return true
		})
	s.scan(w)
}

// catchUp scans all workloads, and runs until the manager and the sinks have processed everything.
func (s *simulation) catchUp() {
	for _, w := range s.workloads {
		s.scan(w)
	}
	for isBusy := true; isBusy; {
		s.runFor(2 * time.Hour)
		isBusy = s.manager == nil || s.clock.Since(s.manager.started) < time.Hour ||
			slices.ContainsFunc(s.sinks, func(to *sink) bool { return s.clock.Since(to.downUntil) < 2*time.Hour })
	}
}

// assignCVE gives the newest GHSA a CVE ID.
func (s *simulation) assignCVE() {
	var former string
	for _, a := range s.advisories {
		if strings.HasPrefix(a.id, "GHSA") {
			former = a.id
		}
	}
	if former == "" {
		return
	}
	s.catchUp()
	id := strings.Replace(former, "GHSA", "CVE", 1)
	for _, a := range s.advisories {
		if a.id == former {
			a.id = id
		}
	}
	for _, w := range s.workloads {
		if r := w.records[former]; r != nil && r.isOpen() {
			w.records[id], w.formerIDs[id] = r, former
			delete(w.records, former)
			for _, to := range s.sinks {
				to.news[subject{w, id}] = to.newsFor(w, former)
				delete(to.news, subject{w, former})
			}
			s.counts["renamed ID"]++
		}
	}
	s.catchUp()
}

// copyWorkload runs a workload's image under a second name, as a blue/green deployment does.
func (s *simulation) copyWorkload(blue *workload) {
	s.catchUp()
	green := &workload{
		namespace: blue.namespace, name: blue.name + "-green", repository: blue.repository, images: slices.Clone(blue.images),
		records: map[string]*record{}, formerIDs: maps.Clone(blue.formerIDs), started: s.clock.Now(),
	}
	for id, r := range blue.records {
		if !r.isOpen() {
			continue
		}
		green.records[id] = new(*r)
		green.records[id].pauses = slices.Clone(r.pauses)
		if r.isSuppressed && !s.isSuppressed(green, id) {
			s.forEachNews(green, id, func(n *news) {
				n.require(s.clock.Now(), candorv1alpha1.ChangeNew)
				n.allowed.Insert(candorv1alpha1.ChangeNew)
			})
		}
		s.counts["inherited ID"]++
	}
	s.workloads = append(s.workloads, green)
	s.catchUp()
}

// pausePolicies stops selecting the reports while the database is updated.
func (s *simulation) pausePolicies() {
	selectProvider := func(name string) {
		s.isPaused = name != "trivy"
		for _, p := range list[*candorv1alpha1.SignalPolicy](s.api.stored) {
			p.Spec.Providers = []string{name}
			s.api.save(p, false)
		}
	}
	selectProvider("trivy/config")
	s.runFor(time.Minute)
	s.updateDatabase()
	s.runFor(pick(s, 20*time.Second, time.Hour))
	selectProvider("trivy")
	s.counts["gap in the policy"]++
}
