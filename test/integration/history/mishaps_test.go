// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

// blink rescans a workload's unchanged image with a wrong result, which the next scan corrects.
func (s *simulation) blink() {
	w, id, lowered := pick(s, s.workloads...), s.recentAdvisory().id, pick(s, medium, high)
	w.blink = pick(s,
		func(*advisory) bool { return false },
		func(a *advisory) bool { return a.id != id },
		func(a *advisory) bool {
			a.severity = min(a.severity, lowered)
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
			w.sightings[id] = w.sightings[former]
			delete(w.sightings, former)
			for _, to := range s.sinks {
				for _, f := range allFacts {
					*to.belief(w, id, f), *to.belief(w, former, f) = *to.belief(w, former, f), belief{}
				}
			}
			s.counts["renamed ID"]++
		}
	}
	s.catchUp()
}

// copyWorkload runs a workload's image under a second name, as a blue/green deployment does.
func (s *simulation) copyWorkload(blue *workload) {
	s.catchUp()
	green := s.newWorkload(blue.kind, blue.namespace, blue.name+"-green", blue.owner)
	green.repository, green.started = blue.repository, s.clock.Now()
	green.images, green.formerIDs = slices.Clone(blue.images), maps.Clone(blue.formerIDs)
	for id, r := range blue.records {
		if !r.isOpen() {
			continue
		}
		green.records[id] = new(*r)
		green.records[id].pauses = slices.Clone(r.pauses)
		green.sightings[id] = new(*blue.sightings[id])
		for _, to := range s.sinks {
			for _, f := range allFacts {
				if !r.isSuppressed || s.isSuppressed(green, id) { // otherwise, no sink may have heard of the ID
					*to.belief(green, id, f) = *to.belief(blue, id, f)
					to.belief(green, id, f).isRecorded = false
				}
			}
		}
		s.logf(green, id, "copied from %s", blue.name)
		s.counts["inherited ID"]++
	}
	s.catchUp()
}

// pausePolicies stops selecting the reports while the database is updated.
func (s *simulation) pausePolicies() {
	if slices.ContainsFunc(s.sinks, s.awaitsSummary) {
		return // the summary would be empty, and what a wider policy adds to it later is no news
	}
	selectProvider := func(name string) {
		s.isPaused = name != "trivy"
		for _, p := range list[*candorv1alpha1.SignalPolicy](s.api.stored) {
			p.Spec.Providers = []string{name}
			s.api.save(p, false)
		}
		s.changeClusterPolicy(func(spec *candorv1alpha1.ClusterSignalPolicySpec) { spec.Providers = []string{name} })
	}
	selectProvider("trivy/config")
	s.runFor(time.Minute)
	s.updateDatabase()
	s.runFor(pick(s, 20*time.Second, time.Hour))
	selectProvider("trivy")
	s.counts["gap in the policy"]++
}

// recreatePolicies deletes all policies while a vulnerability is published. One sink is down when they return.
func (s *simulation) recreatePolicies() {
	policies := s.policies()
	for _, p := range policies {
		s.api.remove(p)
	}
	s.isPaused = true
	s.runFor(5 * time.Second)
	s.addAdvisory()
	s.updateDatabase()
	s.runFor(5 * time.Second)
	s.isPaused = false
	s.createPolicies(policies)
	if s.manager != nil {
		s.markProvidersAvailable()
	}
	to := pick(s, s.sinks...)
	to.downUntil, to.isFlaky = later(to.downUntil, s.clock.Now().Add(time.Hour)), false
	s.counts["recreated policy"]++
}

func (s *simulation) policies() []client.Object {
	all := []client.Object{s.clusterPolicy()}
	for _, p := range list[*candorv1alpha1.SignalPolicy](s.api.stored) {
		all = append(all, p)
	}
	return all
}

func (s *simulation) createPolicies(policies []client.Object) {
	for _, p := range policies {
		p.SetCreationTimestamp(metav1.NewTime(s.clock.Now()))
		s.api.create(p)
	}
	for _, to := range s.sinks {
		if to.exists {
			to.recreated = s.clock.Now()
		}
		if to.isChat() { // after a summary, the return of a fixed ID is news
			to.forgetFixedIDs()
		}
	}
}

func (s *simulation) awaitsSummary(to *sink) bool {
	statuses := s.clusterPolicy().Status.Sinks
	for _, p := range list[*candorv1alpha1.SignalPolicy](s.api.stored) {
		statuses = append(statuses, p.Status.Sinks...)
	}
	return to.exists && !slices.ContainsFunc(statuses, func(status candorv1alpha1.SinkStatus) bool {
		return status.Name == to.name && !status.SummaryTime.IsZero()
	})
}

func (s *simulation) clusterPolicy() *candorv1alpha1.ClusterSignalPolicy {
	return list[*candorv1alpha1.ClusterSignalPolicy](s.api.stored)[0]
}

func (s *simulation) changeClusterPolicy(change func(*candorv1alpha1.ClusterSignalPolicySpec)) {
	p := s.clusterPolicy()
	for _, to := range s.sinks {
		hasStatus := slices.ContainsFunc(p.Status.Sinks, func(status candorv1alpha1.SinkStatus) bool { return status.Name == to.name })
		if to.namespace == "" && !hasStatus { // Candor cannot tell the sink from one that this change adds
			to.recreated = time.Time{}
		}
	}
	change(&p.Spec)
	p.Generation++
	s.api.save(p, false)
}

// addSink adds the next sink that does not exist yet to the ClusterSignalPolicy, right after a scan has blinked.
func (s *simulation) addSink() {
	s.blink()
	s.runFor(pick(s, time.Second, time.Hour))
	to := s.sinks[slices.IndexFunc(s.sinks, func(to *sink) bool { return !to.exists })]
	to.downUntil = later(to.downUntil, s.clock.Now())
	s.changeClusterPolicy(func(spec *candorv1alpha1.ClusterSignalPolicySpec) { to.addTo(&spec.Sinks) })
}

// changeTeamPolicy replaces or deletes the SignalPolicy that a team has next to the ClusterSignalPolicy.
func (s *simulation) changeTeamPolicy() {
	p := builder.Policy(changingNamespace, "ours", []string{"trivy"})
	s.teamSelection = pick(s, nil, &plainSelection, &selection{minSeverity: medium}, &selection{minSeverity: medium, ignoreUnfixed: true},
		&selection{minSeverity: high, unknownSeverity: critical}, &selection{minSeverity: critical, unknownSeverity: high})
	if s.teamSelection == nil {
		s.api.remove(p)
		return
	}
	p.Spec.MinSeverity, p.Spec.IgnoreUnfixed = severities[s.teamSelection.minSeverity], s.teamSelection.ignoreUnfixed
	if unknown := s.teamSelection.unknownSeverity; unknown != unrated {
		p.Spec.UnknownSeverity = candorv1alpha1.UnknownSeverity(severities[unknown])
	}
	s.api.create(p)
	s.counts["policy of a team"]++
}

// changeOwner relabels a workload, and sometimes corrects the label within the same window.
func (s *simulation) changeOwner() {
	w := pick(s, s.workloads...)
	for range pick(s, 1, 2) {
		s.setOwner(w, pick(s, owners...))
		s.enqueue(w, 0)
		s.runFor(5 * time.Second)
	}
}

// refuseParts publishes several vulnerabilities while the sinks that are up refuse parts of their messages.
func (s *simulation) refuseParts() {
	for _, to := range s.sinks {
		if to.downUntil.Before(s.clock.Now()) {
			to.downUntil, to.isFlaky = s.clock.Now().Add(2*time.Minute), true
		}
	}
	s.addAdvisory()
	s.addAdvisory()
	s.updateDatabase()
}
