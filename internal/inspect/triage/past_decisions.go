// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

const (
	// maxRuleDelay is the longest time that the manager is assumed to take to apply a new Suppression.
	maxRuleDelay = time.Hour
	// maxDowntime is how long a history is assumed to show the effect of an expired Suppression at most, because the manager was down.
	maxDowntime = 3 * 24 * time.Hour
)

// addDecisions sets the Decisions in the details of a suppressed Record. A history records when an ID was suppressed, but not by which
// rule, so the rules that still exist are matched again. The result only explains a suppression on the pages and in the exports, and
// never changes whether an ID counts as suppressed. It uses the current spec of each rule, so a deleted or edited rule can leave a
// Detail without Decisions.
func (p *Planner) addDecisions(r *Record, details []Detail) {
	all := p.rules.In(r.Finding.Namespace)
	at := cmp.Or(r.at, p.now)
	// For a closed ID, the rules at the time of closing count. The exception is an ID that was suppressed only after it became stale.
	if !r.IsCurrent() && !r.ClosedTime.Before(&r.SuppressionTime) {
		at = r.ClosedTime.Time
	}

	if !at.Before(p.now) {
		addMatching(details, all, p.now)
		addException(details, r)
	} else {
		existing := slices.DeleteFunc(slices.Clone(all), func(rule suppression.Rule) bool {
			return rule.Source == nil && p.rules.creationTime(&rule).After(at) // a restore resets the creation time of a VEXSource
		})
		addMatching(details, existing, at)
		addException(details, r)

		// Each further attempt is less exact, and applies only to the details that still have no rule.
		for i := range existing {
			existing[i] = p.withoutOutdatedSelectors(existing[i], r)
		}
		addMatching(details, existing, at)
		// This finds a rule that had just expired, but was still in effect because the manager was down.
		addMatching(details, existing, at.Add(-maxDowntime))
		addPastStatements(details, all, at)
	}

	// A Finding names the rules that the user cannot read only as they are now, so they can explain only current IDs.
	unreadable, _ := listUnreadable(all, r.Finding)
	for i := range details {
		if d := &details[i]; len(d.Decisions) == 0 && r.IsCurrent() {
			for _, e := range unreadable {
				d.Decisions = append(d.Decisions, Decision{Source: e.Kind + "/" + e.Name, ExpirationTime: e.ExpirationTime, Reason: e.Reason})
			}
		}
	}
}

// addException adds the scanner's exception to the details of a Record. Unlike the other rules, it is recorded in the history.
func addException(details []Detail, r *Record) {
	rule := suppression.RuleOfException(r.Exception)
	if rule == nil {
		return
	}
	for i := range details {
		details[i].Decisions = append(details[i].Decisions, newDecision(findings.Entry{}, suppression.Match{Rule: rule}))
	}
}

// addMatching adds the rules that match at a time to those details of one Finding that have no Decisions yet.
func addMatching(details []Detail, rules suppression.Rules, at time.Time) {
	var entries []findings.Entry
	var detailOf []*Detail // has the same indexes as entries
	for i := range details {
		d := &details[i]
		if len(d.Decisions) > 0 {
			continue
		}
		matchable := d.Entries
		if len(matchable) == 0 {
			matchable = []findings.Entry{{ID: d.ID}}
		}
		for _, e := range matchable {
			entries = append(entries, e)
			detailOf = append(detailOf, d)
		}
	}
	if len(entries) == 0 {
		return
	}

	f := details[0].Finding
	for i, matches := range matchEntries(rules, f, f, entries, at) {
		for _, m := range matches {
			if decision := newDecision(findings.Entry{}, m); !slices.Contains(detailOf[i].Decisions, decision) {
				detailOf[i].Decisions = append(detailOf[i].Decisions, decision)
			}
		}
	}
}

// addPastStatements adds VEXSources to the details that have no Decisions yet. A statement can name a package or a version that the Finding
// no longer has.
func addPastStatements(details []Detail, rules suppression.Rules, at time.Time) {
	for i := range details {
		d := &details[i]
		if len(d.Decisions) > 0 {
			continue
		}

		entry := suppression.PastEntry{ID: d.ID, IsExploited: d.IsExploited, SuppressionTime: d.SuppressionTime.Time}
		for _, m := range suppression.MatchPastStatements(rules, d.Finding, entry, at) {
			d.Decisions = append(d.Decisions, newDecision(findings.Entry{}, m))
		}
	}
}

// withoutOutdatedSelectors drops the selectors that compare with a Finding's current content, if the rest still connects the rule to a
// past Record. Since then, a fix may have been published, the package upgraded, or the fingerprint changed.
func (p *Planner) withoutOutdatedSelectors(rule suppression.Rule, r *Record) suppression.Rule {
	spec := *rule.Spec
	if r.NoFix {
		spec.UntilFixAvailable = false
	}
	if len(spec.VulnerabilityIDs) > 0 {
		spec.Packages = nil
	}

	// `kubectl candor suppress` names a rule after its Finding, which connects the two without the fingerprint. But a rule that is much older
	// than the Record's suppression cannot have caused it, and was made for an earlier fingerprint.
	isNamedAfterFinding := strings.HasPrefix(rule.Name, r.Finding.Name+"-")
	isForEarlierContent := p.rules.creationTime(&rule).Before(r.SuppressionTime.Add(-maxRuleDelay))
	if isNamedAfterFinding && !isForEarlierContent {
		spec.Fingerprint = ""
	}

	rule.Spec = &spec
	return rule
}
