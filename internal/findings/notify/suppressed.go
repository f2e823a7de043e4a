// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Limits of a Suppressed event. The lengths are in bytes.
const (
	maxSuppressedIDs, maxChatSuppressedIDs = 25, 5
	maxSuppressions, maxChatSuppressions   = 5, 2
	maxReason, maxChatID                   = 256, 64
)

// SuppressedEntries describes the IDs that a team's Suppressions have begun to hide in a Finding. Its JSON encoding is part of the Webhook
// and CloudEvents formats.
type SuppressedEntries struct {
	// IDs lists the most severe IDs, and Total counts all of them.
	IDs   []string `json:"ids"`
	Total int      `json:"total"`
	// WholeFinding is true if a Suppression selects the Finding instead of individual entries.
	WholeFinding bool          `json:"wholeFinding,omitempty"`
	Suppressions []Suppression `json:"suppressions"`
}

// Suppression describes a Suppression in the Finding's namespace.
type Suppression struct {
	Name           string                             `json:"name"`
	Reason         string                             `json:"reason"`
	Category       candorv1alpha1.SuppressionCategory `json:"category,omitempty"`
	ExpirationTime time.Time                          `json:"expirationTime,omitzero"`
}

// suppressedKey returns the key in status.notifiedStates for the time up to which a sink knows the Finding's suppressed IDs. The key
// differs from StateKey so that a Suppressed event neither replaces nor implies another event.
func suppressedKey(p *candorv1alpha1.SignalPolicy, sink string) string {
	return hash("cluster", p.Name, sink, "suppressed")[:16]
}

// dueSuppressedMessages is like DueMessages for Suppressed events.
func (t Target) dueSuppressedMessages(list []*candorv1alpha1.Finding, status candorv1alpha1.SinkStatus, now time.Time) ([]Message, time.Duration) {
	if !t.subscribesTo(candorv1alpha1.EventSuppressed) {
		return nil, maxWait
	}
	start := status.SuppressedEventsStartTime.Time
	if start.IsZero() || start.After(now) {
		m := t.newMessage(KindEntries, now) // an empty message is not sent, but it sets the time after which Suppressions are new
		m.startsSuppressedEvents = true
		return []Message{m}, maxWait
	}
	pending, wait := t.pendingSuppressedEvents(list, start, now)
	if delay := t.remainingGroupingDelay(pending, now); delay > 0 {
		return nil, min(wait, delay)
	}
	var events []Event
	for _, e := range pending {
		if t.addSuppressedEntries(&e, t.suppressedNotifiedUntil(e.source, start, now), now) {
			events = append(events, e)
		} else {
			wait = changingRecheck
		}
	}
	slices.SortStableFunc(events, compareSeverity)
	return t.eventMessages(events, now), wait
}

// pendingSuppressedEvents returns a silent event for each open Finding that a team has suppressed in whole or in part, and whose history
// has changed since the sink was notified. It also returns the time until the next check.
func (t Target) pendingSuppressedEvents(list []*candorv1alpha1.Finding, start, now time.Time) ([]Event, time.Duration) {
	var events []Event
	wait, key := maxWait, suppressedKey(t.Policy, t.Sink.Name)
	for _, f := range list {
		hasSuppressedEntries := slices.ContainsFunc(suppressedBy(f), isTeamReference)
		mayBeHidden := hasSuppressedEntries || isSuppressed(f)
		if !mayBeHidden || !t.selects(f) || !verify.IsOpen(f.Status.VerificationOutcome) || f.Spec.History == nil {
			continue
		}
		// A history that was added during an upgrade has no changes, and dates the existing Suppressions to the upgrade.
		until, isJustAdded := EntriesTime(f), EntriesTime(f).IsZero() && f.Status.NotifiedStates[key] == ""
		if isJustAdded {
			until = now
		} else if !until.After(t.suppressedNotifiedUntil(f, start, now)) {
			continue
		}
		rules, isRead := t.teamRules(f.Namespace)
		if !isRead {
			wait = changingRecheck
		} else if hasSuppressedEntries || suppression.ForFinding(rules, f, now) != nil {
			e := t.newEvent(f, candorv1alpha1.EventNewEntries, "", "")
			e.stateKey, e.suppressedUntil, e.Time = key, until, EntriesTime(f).UTC()
			events = append(events, e)
		}
	}
	return events, wait
}

// suppressedNotifiedUntil returns the time up to which the sink is assumed to know f's suppressed IDs.
func (t Target) suppressedNotifiedUntil(f *candorv1alpha1.Finding, start, now time.Time) time.Time {
	until, err := time.Parse(time.RFC3339, string(f.Status.NotifiedStates[suppressedKey(t.Policy, t.Sink.Name)]))
	if isInFuture := until.After(now) && until.After(EntriesTime(f)); err != nil || isInFuture {
		return sinceFirstScan(f, start)
	}
	return until
}

// addSuppressedEntries turns e into a Suppressed event if a team's Suppressions have hidden IDs after since. It returns false if e has to
// wait, because the Finding is changing or cannot be read.
func (t Target) addSuppressedEntries(e *Event, since, now time.Time) bool {
	if EntriesTime(e.source).IsZero() {
		return true
	}
	rules, areRulesRead := t.teamRules(e.Namespace)
	details, isRead := t.Read(e.source)
	if !areRulesRead || !isRead || !EntriesTime(details.Finding).Equal(EntriesTime(e.source)) {
		return false
	}
	whole, rulesOf := suppression.ForFinding(rules, details.Finding, now), rulesByID(rules, details, now)
	hidden := &SuppressedEntries{WholeFinding: whole != nil, Suppressions: []Suppression{}}
	for _, item := range t.newlySuppressed(details, since) {
		matching := []*suppression.Rule{whole}
		if whole == nil {
			matching = rulesOf(item.ID)
		}
		if len(matching) == 0 {
			continue // a ClusterSuppression or a VEXSource hides the ID
		}
		if hidden.Total == 0 {
			e.Severity = item.Severity
		}
		hidden.add(item.ID, matching)
	}
	if hidden.Total > 0 {
		e.Type, e.Kind, e.Suppressed = candorv1alpha1.EventSuppressed, "Finding"+string(candorv1alpha1.EventSuppressed), hidden
		e.Key = hash(e.Key, string(e.Type))
	}
	return true
}

// rulesByID returns a function that finds the entry-level rules for an ID. For an ID whose report is missing, it returns all rules that the
// Finding names.
func rulesByID(rules suppression.Rules, details Details, now time.Time) func(id string) []*suppression.Rule {
	byID := map[string][]*suppression.Rule{}
	for _, entry := range details.Entries {
		byID[history.Key(entry.ID)] = nil
	}
	for _, match := range suppression.MatchEntries(rules, details.Finding, details.Entries, now) {
		key := history.Key(details.Entries[match.Entry].ID)
		byID[key] = append(byID[key], match.Rule)
	}
	var named []*suppression.Rule
	for _, reference := range suppressedBy(details.Finding) {
		if rule := rules.Find(reference); rule != nil {
			named = append(named, rule)
		}
	}
	return func(id string) []*suppression.Rule {
		if matching, isReported := byID[history.Key(id)]; isReported {
			return matching
		}
		return named
	}
}

// newlySuppressed returns the open IDs that were suppressed after since, or became more severe while suppressed, most severe first. It omits
// those that the sink would not have been notified about.
func (t Target) newlySuppressed(details Details, since time.Time) []history.Item {
	h, wasSuppressed, isExploited := details.Finding.Spec.History, map[string]bool{}, map[string]bool{}
	for _, item := range slices.Backward(history.ClosedEntries(h)) {
		wasSuppressed[item.ID] = item.Suppressed && item.SuppressionTime.Time.Before(since.Add(time.Second))
	}
	for _, entry := range details.Entries {
		isExploited[history.Key(entry.ID)] = isExploited[history.Key(entry.ID)] || entry.Exploit != nil
	}
	exploitedRank := findings.RankOf(string(cmp.Or(t.Sink.MinSeverity, t.Policy.Spec.ExploitedMinSeverity)))
	var items []history.Item
	for _, item := range history.OpenEntries(h) {
		hasReturnedSuppressed := wasSuppressed[item.ID] && item.SuppressionTime.Equal(&item.FirstSeenTime)
		hasBegun := item.SuppressionTime.After(since) && !hasReturnedSuppressed
		hasEscalated := item.Change == candorv1alpha1.ChangeEscalated && item.ChangeTime.After(since)
		if isNews := hasBegun || hasEscalated; !item.Suppressed || !isNews {
			continue
		}
		item.Suppressed = false
		isUrgent := isExploited[history.Key(item.ID)] && exploitedRank != findings.Unknown && item.Rank() >= exploitedRank
		if isUrgent || t.selectsItem(details.Finding, item, false) {
			items = append(items, item)
		}
	}
	slices.SortFunc(items, func(a, b history.Item) int { return cmp.Or(cmp.Compare(b.Rank(), a.Rank()), cmp.Compare(b.ID, a.ID)) })
	return items
}

// teamRules returns the rules that the Suppressions in a namespace define.
func (t Target) teamRules(namespace string) (suppression.Rules, bool) {
	rules, isRead := t.Rules(namespace)
	return slices.DeleteFunc(slices.Clone(rules), func(r suppression.Rule) bool { return r.Kind != suppression.KindSuppression }), isRead
}

func isTeamReference(reference string) bool {
	kind, _ := suppression.ParseReference(reference)
	return kind == suppression.KindSuppression
}

func suppressedBy(f *candorv1alpha1.Finding) []string {
	if f.Spec.Evidence == nil {
		return nil
	}
	return f.Spec.Evidence.SuppressedBy
}

func (s *SuppressedEntries) add(id string, rules []*suppression.Rule) {
	s.Total++
	if len(s.IDs) < maxSuppressedIDs {
		s.IDs = append(s.IDs, findings.Clean(id, findings.MaxName))
	}
	for _, r := range rules {
		isListed := slices.ContainsFunc(s.Suppressions, func(listed Suppression) bool { return listed.Name == r.Name })
		if !isListed && len(s.Suppressions) < maxSuppressions {
			s.Suppressions = append(s.Suppressions, Suppression{r.Name, findings.Clean(r.Spec.Reason, maxReason), r.Spec.Category, r.Expiration.UTC()})
		}
	}
}

// describe returns one line for the IDs and one for each of the first Suppressions.
func (s *SuppressedEntries) describe() []line {
	listed := s.IDs[:min(len(s.IDs), maxChatSuppressedIDs)]
	ids := line{code(strings.Join(listed, ", "), maxChatSuppressedIDs*maxChatID)}
	if more := s.Total - len(listed); more > 0 {
		ids = append(ids, plain(" and %d more", more))
	}
	lines := []line{ids}
	for _, r := range s.Suppressions[:min(len(s.Suppressions), maxChatSuppressions)] {
		until := cmp.Or(suppression.FormatUntil(r.ExpirationTime), " without expiration")
		lines = append(lines, line{plain("Suppression "), code(r.Name, maxChatName), plain("%s: ", until), code(r.Reason, maxReason)})
	}
	if len(s.Suppressions) > maxChatSuppressions {
		lines = append(lines, line{plain("Other Suppressions also match.")})
	}
	return lines
}
