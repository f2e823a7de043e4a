// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file builds the Suppressed events. Without them, a team could hide a vulnerability from the sinks of a ClusterSignalPolicy without a
// trace. A team's rule is one from a Suppression in its namespace, and not from a ClusterSuppression, a VEXSource or RHACS.
//
// Only the sinks of a ClusterSignalPolicy receive the event: chat by default, and the others if their events field lists it. It names only
// the IDs that newlySuppressed selects. The end of a suppression is not handled here.

// suppressedKey returns the key in status.notifiedStates for a sink's suppressedPosition. The key differs from StateKey so that a
// Suppressed event neither replaces nor implies another event.
func suppressedKey(p *candorv1alpha1.SignalPolicy, sink string) string {
	return hash("cluster", p.Name, sink, "suppressed")[:16]
}

// addSuppressions adds the Suppressed events that are due.
func (r *recipient) addSuppressions(p *Plan, list []*candorv1alpha1.Finding) {
	if !r.subscribesTo(candorv1alpha1.EventSuppressed) {
		return
	}
	if !isPast(r.status.SuppressedEventsStartTime, r.now) {
		// The events start now, so that an upgrade or a new subscription does not announce the existing Suppressions.
		p.Status.SuppressedEventsStartTime = metav1.NewTime(r.now)
		return
	}
	pending, wait := r.pendingSuppressedEvents(list, r.status.SuppressedEventsStartTime.Time)
	p.checkWithin(wait)
	if p.waits(r.windowDelay(pending)) || p.waits(r.stormDelay(pending, list)) {
		return
	}
	var events []pendingEvent
	for _, e := range pending {
		if r.addSuppressedEntries(&e) {
			events = append(events, e)
		} else {
			p.checkWithin(changingRecheck)
		}
	}
	slices.SortStableFunc(events, compareSeverity)
	r.addEvents(p, events)
}

// pendingSuppressedEvents returns a silent event for each open Finding that a team has suppressed in whole or in part, and whose history
// or Suppressions have changed since the sink was notified. It also returns the time until the next check.
func (r *recipient) pendingSuppressedEvents(list []*candorv1alpha1.Finding, start time.Time) ([]pendingEvent, time.Duration) {
	var events []pendingEvent
	wait, key := maxWait, suppressedKey(r.Policy, r.Sink.Name)
	for _, f := range list {
		mayBeHidden := slices.ContainsFunc(suppressedBy(f), isTeamReference) || isSuppressed(f)
		if !mayBeHidden || !r.selects(f) || !verify.IsOpen(f.Status.VerificationOutcome) || f.Spec.History == nil {
			continue
		}
		rules, isRead := r.teamRules(f.Namespace)
		if !isRead {
			wait = changingRecheck
			continue
		}
		applied := namedRules(rules, f)
		if whole := suppression.ForFinding(rules, f, r.now); whole != nil && isSuppressed(f) {
			applied = append(applied, whole)
		}
		if len(applied) == 0 {
			continue
		}
		current := suppressedPosition{entries: EntriesTime(f)}
		for _, rule := range applied {
			if rule.Added.Before(r.now.Add(maxClockSkew)) { // a later time shows that the API server's clock cannot be compared with ours
				current.rules = later(current.rules, rule.Added)
			}
		}
		known := r.knownSuppressedPosition(f, current, start)
		// A history that was added during an upgrade has no changes, and dates the existing Suppressions to the upgrade. They are no news, so
		// the event only records a position after them.
		isJustAdded := current.entries.IsZero() && f.Status.NotifiedStates[key] == ""
		if isJustAdded {
			known.entries = r.now
		}
		if isJustAdded || current.entries.After(known.entries) || current.rules.After(known.rules) {
			// NewEntries without any entries is silent. addSuppressedEntries changes the type if there is something to announce.
			e := r.newEvent(f, candorv1alpha1.EventNewEntries, state{}, state{})
			e.stateKey, e.Time = key, later(current.entries, current.rules).UTC()
			e.suppressedSince = known
			e.suppressedUntil = suppressedPosition{later(known.entries, current.entries), later(known.rules, current.rules)}
			events = append(events, e)
		}
	}
	return events, wait
}

// knownSuppressedPosition returns the position up to which the sink is assumed to know f's suppressed IDs.
func (r *recipient) knownSuppressedPosition(f *candorv1alpha1.Finding, current suppressedPosition, start time.Time) suppressedPosition {
	repair := func(until, latest time.Time) time.Time {
		// A time that a wrong clock has stored would hide all Suppressions until then.
		isInFuture := until.After(r.now) && until.After(latest)
		if until.IsZero() || isInFuture {
			return sinceFirstScan(f, start)
		}
		return until
	}
	stored := parseSuppressedPosition(f.Status.NotifiedStates[suppressedKey(r.Policy, r.Sink.Name)])
	return suppressedPosition{repair(stored.entries, current.entries), repair(stored.rules, current.rules)}
}

// addSuppressedEntries turns e into a Suppressed event if a team's Suppressions hide IDs that the sink does not know about. It returns false
// if e has to wait, because the Finding is changing or cannot be read.
func (r *recipient) addSuppressedEntries(e *pendingEvent) bool {
	since, until := e.suppressedSince, e.suppressedUntil
	if since == until { // the event only records a first position, and stays silent
		return true
	}
	rules, areRulesRead := r.teamRules(e.Namespace)
	details, isRead := r.Read(e.source)
	if !areRulesRead || !isRead || !EntriesTime(details.Finding).Equal(EntriesTime(e.source)) {
		return false
	}
	whole, rulesOf := suppression.ForFinding(rules, details.Finding, r.now), rulesByID(rules, details, r.now)
	matching := func(id string) []*suppression.Rule {
		if whole != nil {
			return []*suppression.Rule{whole}
		}
		return rulesOf(id)
	}
	evidence := cmp.Or(details.Finding.Spec.Evidence, &candorv1alpha1.Evidence{})
	hasNewRule := func(id string) bool {
		return slices.ContainsFunc(matching(id), func(rule *suppression.Rule) bool {
			// A stored position can lack the rules that the evidence has no room for. The sink has heard of those with their IDs.
			isKnown := rule != whole && !slices.Contains(evidence.SuppressedBy, rule.Reference()) && !rule.Added.After(since.entries)
			return !isKnown && rule.Added.After(since.rules) && !rule.Added.After(until.rules)
		})
	}
	hidden := &sinkformat.SuppressedEntries{WholeFinding: whole != nil, Suppressions: []sinkformat.Suppression{}}
	for _, item := range r.newlySuppressed(details, since.entries, hasNewRule) {
		if len(matching(item.ID)) == 0 {
			continue // another kind of rule hides the ID
		}
		if hidden.Total == 0 { // the first item is the most severe
			e.Severity = item.Severity
		}
		hidden.Add(item.ID, r.viewerOf(details.Finding).current(item).isExploited, matching(item.ID))
	}
	if hidden.Total > 0 {
		e.Type, e.Kind, e.Suppressed = candorv1alpha1.EventSuppressed, "Finding"+string(candorv1alpha1.EventSuppressed), hidden
		e.Key = hash(e.Key, string(e.Type), formatTime(until.rules))
	}
	return true
}

// namedRules returns those of the teams' rules that f names.
func namedRules(rules suppression.Rules, f *candorv1alpha1.Finding) []*suppression.Rule {
	var named []*suppression.Rule
	for _, reference := range suppressedBy(f) {
		if rule := rules.Find(reference); rule != nil && isTeamReference(reference) {
			named = append(named, rule)
		}
	}
	return named
}

// rulesByID returns a function that finds the entry-level rules for an ID. For an ID whose report is missing, it returns all rules that the
// Finding names.
func rulesByID(rules suppression.Rules, details Details, now time.Time) func(id string) []*suppression.Rule {
	byID := map[string][]*suppression.Rule{}
	for _, entry := range details.Entries {
		byID[history.Key(entry.ID)] = nil // the key marks the ID as reported, even if no rule matches it
	}
	for _, match := range suppression.MatchEntries(rules, details.Finding, details.Entries, now) {
		key := history.Key(details.Entries[match.Entry].ID)
		byID[key] = append(byID[key], match.Rule)
	}
	named := namedRules(rules, details.Finding)
	return func(id string) []*suppression.Rule {
		if matching, isReported := byID[history.Key(id)]; isReported {
			return matching
		}
		return named
	}
}

// newlySuppressed returns the open IDs that were suppressed after since, became more severe while suppressed, or have a new rule, most
// severe first. It omits those that the sink would not have been notified about.
func (r *recipient) newlySuppressed(details Details, since time.Time, hasNewRule func(id string) bool) []history.Item {
	h, wasSuppressed, isExploited := details.Finding.Spec.History, map[string]bool{}, map[string]bool{}
	// wasSuppressed is true for an ID whose latest closed item was already suppressed at since.
	for _, item := range slices.Backward(history.ClosedEntries(h)) {
		wasSuppressed[item.ID] = item.Suppressed && item.SuppressionTime.Time.Before(since.Add(time.Second))
	}
	for _, entry := range details.Entries {
		isExploited[history.Key(entry.ID)] = isExploited[history.Key(entry.ID)] || entry.Exploit != nil
	}
	viewer := r.viewerOf(details.Finding)
	for _, hidden := range viewer.hidden { // the report can be missing, or newer than the Finding
		isExploited[history.Key(hidden.ID)] = true
	}
	var items []history.Item
	for _, item := range history.OpenEntries(h) {
		// Each run of a suppressed Job opens the ID again, which must not announce the same Suppression again.
		hasReturnedSuppressed := wasSuppressed[item.ID] && item.SuppressionTime.Equal(&item.FirstSeenTime)
		hasBegun := item.SuppressionTime.After(since) && !hasReturnedSuppressed
		hasEscalated := item.Change == candorv1alpha1.ChangeEscalated && item.ChangeTime.After(since)
		if isNews := hasBegun || hasEscalated || hasNewRule(item.ID); !item.Suppressed || !isNews {
			continue
		}

		// No view selects a suppressed ID, but the question is whether the sink would have received it otherwise.
		item.Suppressed = false
		if isExploited[history.Key(item.ID)] { // the history does not record this while the ID is suppressed
			item.ExploitedTime.Time = r.now
		}
		// With a minimum that the user has set for the sink or for exploits, an exploited ID counts even if the policy ignores unfixed ones.
		hasOwnMinimum := r.Sink.MinSeverity != "" || r.Policy.Spec.ExploitedMinSeverity != ""
		seen := viewer.current(item)
		isUrgent := seen.isExploited && hasOwnMinimum && seen.rank >= viewer.minExploitedRank
		if isUrgent || seen.isSelected {
			items = append(items, item)
		}
	}
	slices.SortFunc(items, func(a, b history.Item) int { return cmp.Or(cmp.Compare(b.Rank(), a.Rank()), cmp.Compare(b.ID, a.ID)) })
	return items
}

// teamRules returns the rules that the Suppressions in a namespace define.
func (r *recipient) teamRules(namespace string) (suppression.Rules, bool) {
	rules, isRead := r.Rules(namespace)
	return rules.Where(func(rule *suppression.Rule) bool { return rule.Kind == suppression.KindSuppression }), isRead
}

// HaveSameSuppressions reports whether two versions of a Finding name the same Suppressions. Only a condition's message names the one that
// selects the whole Finding.
func HaveSameSuppressions(a, b *candorv1alpha1.Finding) bool {
	message := func(f *candorv1alpha1.Finding) string {
		if !isSuppressed(f) {
			return ""
		}
		return meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionSuppressed).Message
	}
	return slices.Equal(suppressedBy(a), suppressedBy(b)) && message(a) == message(b)
}

func isTeamReference(reference string) bool {
	kind, _ := suppression.ParseReference(reference)
	return kind == suppression.KindSuppression
}

func suppressedBy(f *candorv1alpha1.Finding) []string {
	return history.HidingOf(f).References
}
