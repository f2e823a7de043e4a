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
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/verify"
)

const (
	// maxEventEntries is the maximum number of IDs that one message names for a Finding.
	maxEventEntries = 100
	// maxInitialEntries is the maximum number of IDs that a Created or Recurred event names. With more, the Finding is announced as a whole.
	maxInitialEntries = 10
)

// Details holds the data about a Finding that the manager's cache omits.
type Details struct {
	// Finding has all IDs in its history, and the steps of its upgrade plan.
	Finding *candorv1alpha1.Finding
	// Entries are the entries of the current reports, with exploit data.
	Entries []findings.Entry
}

// eventFor returns the type of event that a sink must subscribe to in order to receive a change.
func eventFor(change candorv1alpha1.Change) candorv1alpha1.EventType {
	switch change {
	case candorv1alpha1.ChangeFixAvailable:
		return candorv1alpha1.EventFixAvailable
	case candorv1alpha1.ChangeFixed:
		return candorv1alpha1.EventEntriesFixed
	default:
		return candorv1alpha1.EventNewEntries
	}
}

// isSilent reports whether e announces nothing. Its delivery only records the Finding's state.
func (e pendingEvent) isSilent() bool { return e.IsAboutEntries() && e.entriesSince.IsZero() }

// entriesNotifiedUntil returns the time up to which the sink is assumed to know the changes to f's entries.
func (t Target) entriesNotifiedUntil(f *candorv1alpha1.Finding, summarized time.Time) time.Time {
	if _, until, _ := t.storedState(f); !until.IsZero() {
		return until
	}
	// A summary stands for the first scans, but names no ID. After a restore, the changes during the downtime are recorded just before it.
	if waitStart := summarized.Add(-maxSummaryDelay); f.Spec.History != nil && f.Spec.History.StartTime.Time.Before(waitStart) {
		summarized = waitStart
	}
	hasOwnAlert := sinkformat.FormatOf(t.Sink).IsStateless && t.subscribesTo(candorv1alpha1.EventCreated)
	if start := firstScanTime(f); hasOwnAlert && start.After(summarized) {
		return start // the Finding's own alert announces its first entries
	}
	return sinceFirstScan(f, summarized)
}

// pendingEntryEvent returns the most important type of change to f's entries after since, and its time. The result is empty if there is no
// change for the sink. It does not need the IDs in f's history.
func (t Target) pendingEntryEvent(f *candorv1alpha1.Finding, since time.Time) (candorv1alpha1.EventType, time.Time) {
	h := f.Spec.History
	if h == nil || !h.ChangeTime.After(since) || isSuppressed(f) {
		return "", time.Time{}
	}
	for _, event := range []candorv1alpha1.EventType{candorv1alpha1.EventNewEntries, candorv1alpha1.EventFixAvailable, candorv1alpha1.EventEntriesFixed} {
		for _, s := range h.BySeverity {
			changed := s.ChangeTime
			switch event {
			case candorv1alpha1.EventFixAvailable:
				changed = s.FixAvailableTime
			case candorv1alpha1.EventEntriesFixed:
				changed = s.FixedTime
			}
			if changed.After(since) && t.subscribesTo(event) && findings.RankOf(string(s.Severity)) >= t.minRank(f) {
				return event, changed.Time
			}
		}
	}
	return "", time.Time{}
}

// addDetails completes e with the changed entries and the best upgrade. It returns false if e has to wait, because the Finding is changing
// or cannot be read.
func (t Target) addDetails(e *pendingEvent) bool {
	f := e.source
	if !e.needsDetails() {
		return true
	}
	if isStatusBehind(f) {
		return false
	}
	details, isRead := t.Read(f)
	if !isRead || !EntriesTime(details.Finding).Equal(EntriesTime(f)) {
		return false
	}
	if !e.lessSevereSince.IsZero() && hasOnlyOlderEntries(details.Finding, e.Severity, e.lessSevereSince) {
		*e = t.withoutEscalation(*e)
	}
	plan := details.Finding.Spec.UpgradePlan
	if plan != nil && len(plan.Steps) > 0 && verify.IsOpen(e.Outcome) {
		e.Upgrade = describeStep(plan, 0)
	}
	if e.entriesSince.IsZero() {
		return true
	}
	changes, limit := t.changedEntries(details, e), maxEventEntries
	if isInitial := e.Type == candorv1alpha1.EventCreated || e.Type == candorv1alpha1.EventRecurred; isInitial && len(changes) > maxInitialEntries {
		limit = 0
	}
	e.Entries = slices.Clone(changes[:min(len(changes), limit)])
	e.OmittedEntries = len(changes) - len(e.Entries)
	if e.Upgrade != "" {
		e.EntriesUpgrade = describeStepFor(plan, e.Entries)
	}
	return true
}

func (e pendingEvent) needsDetails() bool {
	namesUpgrade := e.Type != candorv1alpha1.EventResolved && !e.isSilent() && e.source.Spec.UpgradePlan != nil
	return namesUpgrade || !e.entriesSince.IsZero() || !e.lessSevereSince.IsZero()
}

// isStatusBehind reports whether f's status lags behind the spec. The next status may result in an event that belongs in the same message.
func isStatusBehind(f *candorv1alpha1.Finding) bool {
	return f.Status.Fingerprint != findings.Fingerprint(findings.Of(f)) ||
		verify.HasEnded(f.Spec.Observed) != verify.HasEnded(f.Status.VerificationOutcome)
}

func describeStep(plan *candorv1alpha1.UpgradePlan, i int) string {
	return findings.Clean(upgrade.DescribeEndOfLife(plan.EndOfLifeOS)+" "+upgrade.Describe(plan.Steps[i]), maxSummary)
}

// describeStepFor describes the first step that upgrades a package with a fix for one of the changes. A reader would take any other step
// for the remedy, so without such a step, the result only names a base image that is past its end of life.
func describeStepFor(plan *candorv1alpha1.UpgradePlan, changes []sinkformat.EntryChange) string {
	for i, step := range plan.Steps {
		isUpgraded := func(p sinkformat.Package) bool {
			return p.FixedVersion != "" && p.InstalledVersion == step.InstalledVersion && slices.Contains(step.Packages, p.Name)
		}
		if slices.ContainsFunc(changes, func(c sinkformat.EntryChange) bool { return slices.ContainsFunc(c.Packages, isUpgraded) }) {
			return describeStep(plan, i)
		}
	}
	return findings.Clean(upgrade.DescribeEndOfLife(plan.EndOfLifeOS), maxSummary)
}

// changedEntries returns the changes that the sink has not been notified about, most important first.
func (t Target) changedEntries(details Details, e *pendingEvent) []sinkformat.EntryChange {
	f, reported := details.Finding, map[string][]findings.Entry{}
	for _, entry := range details.Entries {
		reported[history.Key(entry.ID)] = append(reported[history.Key(entry.ID)], entry)
	}
	isWanted := func(c candorv1alpha1.Change) bool {
		isKnown := e.omitsReturned && c == candorv1alpha1.ChangeReturned
		return !isKnown && t.subscribesTo(eventFor(c))
	}
	reportType, _ := reportTypes.ByProvider(f.Spec.Source.Provider)
	var changes []sinkformat.EntryChange
	for _, item := range slices.Concat(history.OpenEntries(f.Spec.History), history.ClosedEntries(f.Spec.History)) {
		change, changed := item.ChangeSince(e.entriesSince, isWanted)
		if change == "" {
			continue
		}
		c := sinkformat.EntryChange{
			ID: findings.Clean(item.ID, findings.MaxName), Change: change, Severity: item.Severity,
			Findings: []sinkformat.EntryFinding{{
				Namespace: e.Namespace, Finding: e.Finding, Resource: e.Resource, Owner: e.Owner,
				Key: hash(string(f.UID), t.policyID(), t.Sink.Name, item.ID, formatTime(changed)),
			}},
		}
		if reportType.Class == findings.ClassVulnerability || strings.HasPrefix(item.ID, "CVE-") {
			c.URL = t.Page.Vulnerability(c.ID)
		}
		for _, entry := range reported[history.Key(item.ID)] {
			c.Exploited, c.EPSSPercentile = c.Exploited || entry.Exploit != nil, max(c.EPSSPercentile, entry.EPSSPercentile)
			if short := findings.TruncateEntry(entry); short.Package != "" {
				c.AddPackages(sinkformat.Package{Name: short.Package, InstalledVersion: short.InstalledVersion, FixedVersion: short.FixedVersion})
			}
		}
		if t.selectsItem(f, item, c.Exploited) {
			changes = append(changes, c)
		}
	}
	slices.SortFunc(changes, sinkformat.CompareChanges)
	return changes
}

// selectsItem reports whether an unsuppressed ID meets the sink's minimum severity and is selected by the sink's own SignalPolicy. Another
// policy in the namespace may select more.
func (t Target) selectsItem(f *candorv1alpha1.Finding, item history.Item, isExploited bool) bool {
	minRank := cmp.Or(findings.RankOf(string(t.Sink.MinSeverity)), policy.MinRank(t.Policy))
	if isExploited {
		minRank = t.minRank(f)
	}
	return !item.Suppressed && item.Rank() >= minRank && (!item.NoFix || !t.Policy.Spec.IgnoreUnfixed)
}

var reportTypes = provider.ReportTypes()
