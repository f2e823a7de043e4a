// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file adds the changed entries and the best upgrade to an event about one Finding, after the planner has found that event. It
// serves programs, Alertmanager's alerts about changed entries, and the Findings that chat does not receive by ID. Chat's lines about
// IDs follow the rules in judge.go instead. An event's entriesSince is the time after which its entries have changed, and is zero if
// none has.

const (
	// maxEventEntries is the maximum number of IDs that one event names. OmittedEntries counts the rest.
	maxEventEntries = 100
	// maxInitialEntries is the maximum number of IDs that a Created or Recurred event names. With more, the event names none.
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

// isSilent reports whether e announces nothing: its type is about entries, but none has changed. Its delivery only records the Finding's
// state.
func (e pendingEvent) isSilent() bool { return e.IsAboutEntries() && e.entriesSince.IsZero() }

// read returns the details of a cached Finding. The boolean is false if the Finding is changing or cannot be read.
func (r *recipient) read(f *candorv1alpha1.Finding) (Details, bool) {
	if isStatusBehind(f) {
		return Details{}, false
	}
	details, isRead := r.Read(f)
	// The record is made from the cached Finding, so the message must show the same version of the history.
	return details, isRead && EntriesTime(details.Finding).Equal(EntriesTime(f))
}

// addDetails completes e with the changed entries and the best upgrade, which is the first step of the Finding's upgrade plan. It
// returns false if e has to wait.
func (r *recipient) addDetails(e *pendingEvent) bool {
	if !e.needsDetails() {
		return true
	}
	details, isRead := r.read(e.source)
	if !isRead {
		return false
	}
	plan := details.Finding.Spec.UpgradePlan
	if plan != nil && len(plan.Steps) > 0 && verify.IsOpen(e.Outcome) {
		e.Upgrade = describeStep(plan, 0)
	}
	if e.entriesSince.IsZero() {
		return true
	}
	changes, limit := r.changedEntries(details, e), maxEventEntries
	isInitial := e.Type == candorv1alpha1.EventCreated || e.Type == candorv1alpha1.EventRecurred
	if isInitial && len(changes) > maxInitialEntries {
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
	return namesUpgrade || !e.entriesSince.IsZero()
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

// changeSince compares an ID's current view with its view at the time up to which the sink was notified. It returns the first change in
// the table that has happened and that isWanted accepts, if any, and the time that identifies that change.
func (v viewer) changeSince(item history.Item, since time.Time, isWanted func(candorv1alpha1.Change) bool) (candorv1alpha1.Change, time.Time) {
	before, now := v.at(item, since), v.current(item)
	if !now.isSelected {
		return "", time.Time{}
	}
	isPresent := item.IsPresent(v.now)
	hasAppeared := isPresent && item.AppearanceTime().After(since)
	ratingTime := later(item.ChangeTime.Time, item.RatingTime(item.Facts(nil, v.now).Rating))
	selectionTime := later(ratingTime, later(item.FixAvailableTime.Time, item.ExploitedTime.Time))
	for _, c := range []struct {
		change      candorv1alpha1.Change
		hasHappened bool
		time        time.Time
	}{
		{candorv1alpha1.ChangeFixed, item.IsFixed() && item.ClosedTime.After(since), item.ClosedTime.Time},
		{candorv1alpha1.ChangeReturned, hasAppeared && item.Change == candorv1alpha1.ChangeReturned, ratingTime},
		{candorv1alpha1.ChangeNew, hasAppeared && item.Change != candorv1alpha1.ChangeReturned, ratingTime},
		// An ID that had no severity before has not escalated.
		{candorv1alpha1.ChangeEscalated, isPresent && before.rank != findings.Unknown && now.rank > before.rank, ratingTime},
		// An old ID is new to the sink if a rating, a fix or an exploit has brought it into the view.
		{candorv1alpha1.ChangeNew, isPresent && !before.isSelected && !hasAppeared, selectionTime},
		{candorv1alpha1.ChangeFixAvailable, isPresent && now.hasFix && !before.hasFix, item.FixAvailableTime.Time},
	} {
		if c.hasHappened && isWanted(c.change) {
			return c.change, c.time
		}
	}
	return "", time.Time{}
}

// changedEntries returns the changes that the sink has not been notified about, most important first.
func (r *recipient) changedEntries(details Details, e *pendingEvent) []sinkformat.EntryChange {
	f, reported := details.Finding, details.entriesByKey()
	isWanted := func(c candorv1alpha1.Change) bool {
		// omitsReturned is set if the sink did not receive the end of an earlier run, so that its IDs were never gone for the sink.
		isKnown := e.omitsReturned && c == candorv1alpha1.ChangeReturned
		return !isKnown && r.subscribesTo(eventFor(c))
	}
	viewer := r.viewerOf(f)
	var changes []sinkformat.EntryChange
	for _, item := range latestItems(f.Spec.History) {
		if change, changed := viewer.changeSince(item, e.entriesSince, isWanted); change != "" {
			changes = append(changes, r.describeEntry(e, viewer, reported, item, change, changed))
		}
	}
	slices.SortFunc(changes, sinkformat.CompareChanges)
	return changes
}

// describeEntry returns a change to one ID of e's Finding. reported has the entries of the Finding's reports, by history.Key.
func (r *recipient) describeEntry(
	e *pendingEvent, viewer viewer, reported map[string][]findings.Entry, item history.Item, change candorv1alpha1.Change, changed time.Time,
) sinkformat.EntryChange {
	f := e.source
	c := sinkformat.EntryChange{
		ID: findings.Clean(item.ID, findings.MaxName), Change: change, Severity: viewer.current(item).rank.Severity(),
		Findings: []sinkformat.EntryFinding{{
			Namespace: e.Namespace, Finding: e.Finding, Resource: e.Resource, Owner: e.Owner,
			Key: hash(string(f.UID), r.policyID(), r.Sink.Name, item.ID, formatTime(changed)),
		}},
	}
	if isVulnerability(f) || strings.HasPrefix(item.ID, "CVE-") { // A policy report can repeat a CVE as a failed check.
		c.URL = r.Page.Vulnerability(c.ID)
	}

	// The Finding also supplies the exploit, because a held ID is in no report, and a report newer than f can lack an open ID.
	c.Exploited = item.IsExploited(viewer.exploited) && !item.IsFixed()
	for _, entry := range reported[history.Key(item.ID)] {
		c.Exploited, c.EPSSPercentile = c.Exploited || entry.Exploit != nil, max(c.EPSSPercentile, entry.EPSSPercentile)
		c.Title = titleOf(f, entry)
		if short := findings.TruncateEntry(entry); short.Package != "" {
			c.AddPackages(sinkformat.Package{Name: short.Package, InstalledVersion: short.InstalledVersion, FixedVersion: short.FixedVersion})
		}
	}
	return c
}

func (d Details) entriesByKey() map[string][]findings.Entry {
	byKey := map[string][]findings.Entry{}
	for _, entry := range d.Entries {
		key := history.Key(entry.ID)
		byKey[key] = append(byKey[key], entry)
	}
	return byKey
}

func isVulnerability(f *candorv1alpha1.Finding) bool {
	return provider.ClassOf(f.Spec.Source.Provider) == findings.ClassVulnerability
}
