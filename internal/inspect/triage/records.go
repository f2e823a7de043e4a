// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Record holds IDs of one Finding that have the same history and the same deadline. An ID that returns more than 7 days after its fix is
// in several Records. After an earlier return it has only one.
type Record struct {
	Finding       *candorv1alpha1.Finding
	IDs           []string
	Change        candorv1alpha1.Change
	FirstSeenTime metav1.Time
	*closing
	*rareDates
	// Cluster names the Finding's cluster. The caller sets it if Records of several clusters are counted together.
	Cluster  string
	Deadline deadline.Period
	// Exploit is set if IsExploited is true. The Record then has one ID.
	Exploit         *candorv1alpha1.ExploitedVulnerability
	Rank            findings.Rank
	IsExploited     bool
	IsVulnerability bool
	NoFix           bool
	Suppressed      bool
	// IsLastKnown is true for the vulnerabilities that a Finding had when it became stale. Nothing shows that they are gone, so they count
	// as open although they have an Outcome.
	IsLastKnown bool
	// IsUnconfirmed is true if the IDs have left with an unconfirmed removal.
	IsUnconfirmed bool

	isCheck bool
	// pausedPeriod is the Deadline that suppressed IDs had before the suppression. It is nil for other IDs.
	pausedPeriod *deadline.Period
}

// RecordState is the state of a Record in one word. IDs that were closed without a fix have the name of their outcome.
type RecordState string

// States of a Record.
const (
	RecordOpen       RecordState = "Open"
	RecordOverdue    RecordState = "Overdue"
	RecordSuppressed RecordState = "Suppressed"
	RecordFixed      RecordState = "Fixed"
	// RecordFixedWhileSuppressed is not counted as a fix.
	RecordFixedWhileSuppressed RecordState = "FixedWhileSuppressed"
)

// ListRecords returns the open and the closed IDs of a Finding. The policies that govern the Finding are used only if it is open and does
// not record its deadlines. A replaced Finding has no Records, because its history continues in its successor. Open IDs that the
// history omits at its size limit have none either. Without a history, only the IDs in the evidence's first entries have Records.
func ListRecords(f *candorv1alpha1.Finding, policies []candorv1alpha1.SignalPolicy) []*Record {
	return ListRecordsAt(f, policies, time.Time{})
}

// ListGovernedRecords is like ListRecordsAt with the policies of a whole cluster.
func ListGovernedRecords(f *candorv1alpha1.Finding, policies policy.Set, at time.Time) []*Record {
	// A Finding that records its deadlines needs no policies.
	if len(f.Status.Deadlines) > 0 {
		return ListRecordsAt(f, nil, at)
	}
	return ListRecordsAt(f, policies.For(findings.IdentityOf(f)), at)
}

// ListOverdueIDs returns those of a Finding's IDs that have missed their deadline, most urgent first.
func ListOverdueIDs(f *candorv1alpha1.Finding, policies policy.Set, now time.Time) []string {
	var ids []string
	for _, r := range slices.SortedStableFunc(slices.Values(ListGovernedRecords(f, policies, time.Time{})), CompareRecords) {
		if r.IsOverdueAt(now) {
			ids = append(ids, r.IDs...)
		}
	}
	return ids
}

// ListRecordsAt returns what ListRecords would have returned at an earlier time. The zero time means now.
func ListRecordsAt(f *candorv1alpha1.Finding, policies []candorv1alpha1.SignalPolicy, at time.Time) []*Record {
	outcome, h := outcomeOf(f), f.Spec.History
	isLater := func(t metav1.Time) bool { return !at.IsZero() && t.After(at) }
	if outcome == candorv1alpha1.OutcomeReplaced {
		return nil
	}
	if !verify.IsOpen(outcome) { // the policies may have changed since the Finding ended
		policies = nil
	}
	isFromScanner := isScanner(f.Spec.Source.Provider)
	var records []*Record
	var previous *Record

	// policiesAt returns the policies that set the deadlines at a time. Adjacent groups usually ask for the same time.
	var policiesTime *time.Time
	policiesAt := func(t time.Time) []candorv1alpha1.SignalPolicy {
		if isKnown := policiesTime != nil && policiesTime.Equal(t); !isKnown && len(f.Status.Deadlines) > 0 {
			policies, policiesTime = deadline.RecordedAt(f, t), new(t)
		}
		return policies
	}

	// add appends the Records for one group of the history. isLatest is true if the group is open, or was the last one to be closed.
	add := func(ids []string, dates candorv1alpha1.EntryDates, isLatest bool) {
		if !at.IsZero() && history.AddedTime(h, &dates).After(at) {
			return
		}
		evidence := f.Spec.Evidence
		if !at.IsZero() {
			if state, isEarlier := history.StateAt(dates, at); isEarlier {
				// The evidence describes the present, so only the earlier state can say whether an ID was exploited then.
				dates, evidence = state, nil
				hasReturnedSince := state.Outcome != ""
				isLatest = isLatest && !hasReturnedSince
			}
		}

		// The history can still list IDs as open after the Finding as a whole was closed. They then share its outcome.
		if dates.Outcome == "" && !verify.IsOpen(outcome) {
			dates.Outcome = outcome
			dates.ClosedTime = cmp.Or(closedTime(f), dates.FirstSeenTime)
		}
		// Only the IDs that the Finding had last are last known, and only from the time when they became stale.
		isLastKnown := isLatest && isStale(f) && dates.Outcome == candorv1alpha1.OutcomeStale && !isLater(dates.ClosedTime)
		useUTC(&dates)
		if !at.IsZero() {
			dates = rewind(dates, at)
		}

		// An exploited ID has a deadline of its own, so it gets its own Record. Other adjacent IDs of one type share a Record.
		var last *Record
		for i, id := range ids {
			exploit, isVulnerability := findExploit(evidence, id, &dates, at), isFromScanner || strings.HasPrefix(id, "CVE-")
			if last != nil && !last.IsExploited && exploit == nil && last.IsVulnerability == isVulnerability {
				last.IDs = ids[i-len(last.IDs) : i+1]
				continue
			}
			last = &Record{
				Finding: f, IDs: ids[i : i+1], Exploit: exploit,
				IsExploited: exploit != nil, IsVulnerability: isVulnerability, IsLastKnown: isLastKnown && isVulnerability,
				isCheck: !isVulnerability && reportTypeOf(f).Class == findings.ClassCheck,
			}
			last.IsUnconfirmed = dates.Unconfirmed && dates.Outcome != ""
			last.setDates(&dates, at, previous)
			last.setDeadline(&dates, policiesAt(cmp.Or(dates.ClosedTime.Time, at)))
			records, previous = append(records, last), last
		}
	}
	if h == nil {
		for _, item := range listStoredItems(f) {
			add([]string{item.ID}, item.EntryDates, true)
		}
		return records
	}
	for group := range history.Groups(h.Open) {
		add(history.SplitIDs(group.IDs), group.EntryDates, true)
	}

	var lastClosed *metav1.Time
	for group := range history.Groups(h.Closed) {
		if lastClosed == nil { // The history lists the most recently closed group first.
			lastClosed = new(group.ClosedTime)
		}
		add(history.SplitIDs(group.IDs), group.EntryDates, len(h.Open) == 0 && group.ClosedTime.Equal(lastClosed))
	}
	return records
}

// isStale reports whether a Finding's problems are neither confirmed nor known to be gone. That excludes two Findings with the outcome
// Stale: one that was resolved and has only lost the proof, and a signal from the webhook, for which Stale is the normal end.
func isStale(f *candorv1alpha1.Finding) bool {
	return outcomeOf(f) == candorv1alpha1.OutcomeStale && !f.Spec.WasResolved && f.Spec.Source.Provider != findings.ProviderWebhook
}

// closedTime returns the time since which a Finding has not been open. It prefers the Verified condition, because status.lastChangeTime
// also changes when a stale Finding is suppressed.
func closedTime(f *candorv1alpha1.Finding) metav1.Time {
	verified := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionVerified)
	if verified != nil && verified.Status == metav1.ConditionFalse {
		return verified.LastTransitionTime
	}
	return f.Status.LastChangeTime
}

// useUTC converts the times from which deadlines are computed to UTC, because a day can have 23 or 25 hours in the user's time zone.
func useUTC(d *candorv1alpha1.EntryDates) {
	for _, t := range []*metav1.Time{&d.FirstSeenTime, &d.DeadlineStartTime, &d.FixAvailableTime, &d.FixDeadlineStartTime, &d.SuppressionTime} {
		t.Time = t.UTC()
	}
}

// rewind opens an ID that was closed after a time. If the history lacks the ID's state at that time, for example because it has
// reached a limit, rewind also undoes the latest fix and the latest change of suppression.
func rewind(d candorv1alpha1.EntryDates, at time.Time) candorv1alpha1.EntryDates {
	if d.ClosedTime.After(at) {
		d.Outcome, d.ClosedTime, d.FixedBy = "", metav1.Time{}, ""
	}
	if d.FixAvailableTime.After(at) {
		d.NoFix, d.FixAvailableTime, d.FixDeadlineStartTime = true, metav1.Time{}, metav1.Time{}
	}
	if !d.SuppressionTime.After(at) {
		return d
	}
	// A suppression has ended since. Its end has moved the start of the deadline by its duration, which gives the time when it began.
	if !d.Suppressed {
		start := d.SuppressionTime.Add(-history.Item{EntryDates: d}.DeadlineStart().Sub(d.FirstSeenTime.Time))
		d.DeadlineStartTime, d.FixDeadlineStartTime = metav1.Time{}, metav1.Time{}
		if !start.After(at) {
			d.Suppressed, d.SuppressionTime = true, metav1.NewTime(start)
			return d
		}
	}
	d.Suppressed, d.SuppressionTime = false, metav1.Time{}
	return d
}

// findExploit returns nil unless an ID was known to be exploited at a time. The zero time means now. e can be nil.
func findExploit(e *candorv1alpha1.Evidence, id string, d *candorv1alpha1.EntryDates, at time.Time) *candorv1alpha1.ExploitedVulnerability {
	var exploit *candorv1alpha1.ExploitedVulnerability
	// A closed ID records its exploit in the history. For an open ID, only the evidence does.
	if d.Exploited {
		exploit = &candorv1alpha1.ExploitedVulnerability{ID: id, DateAdded: d.ExploitedDate}
	} else if e != nil {
		if i := slices.IndexFunc(e.Exploited, func(v candorv1alpha1.ExploitedVulnerability) bool { return v.ID == id }); i >= 0 {
			exploit = &e.Exploited[i]
		}
		if i := slices.IndexFunc(e.SuppressedExploited, func(v candorv1alpha1.SuppressedExploit) bool { return v.ID == id }); i >= 0 {
			exploit = &e.SuppressedExploited[i].ExploitedVulnerability
		}
	}
	if exploit != nil && !at.IsZero() && exploit.DateAdded > at.UTC().Format(time.DateOnly) {
		return nil
	}
	return exploit
}

// setDeadline sets Deadline or pausedPeriod. The policies are those that were in force when the IDs were closed, or else at r.at.
func (r *Record) setDeadline(dates *candorv1alpha1.EntryDates, policies []candorv1alpha1.SignalPolicy) {
	// The period is computed as if the IDs were not suppressed, because they can have been overdue before their suppression.
	f, item := r.Finding, history.Item{EntryDates: *dates}
	item.Suppressed = false
	if r.Suppressed {
		item.SuppressionTime = metav1.Time{}
	}
	if r.Exploit != nil { // the evidence no longer lists a closed ID
		f, item.ID = new(*f), r.Exploit.ID
		f.Spec.Evidence = &candorv1alpha1.Evidence{Exploited: []candorv1alpha1.ExploitedVulnerability{*r.Exploit}}
	}
	period := deadline.PeriodForItem(policies, f, item)
	// The history stores the DueTime that an ID had when it was closed. If the Record describes an earlier time, that value can reflect later
	// changes, so the deadlines that the Finding records take precedence.
	canRecompute := r.IsCurrent() && len(f.Status.Deadlines) > 0
	if !dates.DueTime.IsZero() && !canRecompute {
		period = deadline.Period{Start: cmp.Or(period.Start, item.DeadlineStart()), Due: dates.DueTime.UTC()}
	}
	if r.Suppressed {
		r.pausedPeriod = new(period)
	} else {
		r.Deadline = period
	}
}

// period returns the Deadline, or the one from before the suppression.
func (r *Record) period() *deadline.Period { return cmp.Or(r.pausedPeriod, &r.Deadline) }

// IsInSameContainer reports whether two Records have the same location. other can be nil.
func (r *Record) IsInSameContainer(other *Record) bool {
	if other == nil || r.Cluster != other.Cluster {
		return false
	}
	if r.Finding == other.Finding {
		return true
	}

	// A container has a Finding for each provider.
	return r.isInSameWorkload(other) && r.Finding.Spec.Source.Container == other.Finding.Spec.Source.Container
}

func (r *Record) isInSameWorkload(other *Record) bool {
	a, b := &r.Finding.Spec.Source, &other.Finding.Spec.Source
	return a.Name == b.Name && a.Kind == b.Kind && r.Finding.Namespace == other.Finding.Namespace && r.Cluster == other.Cluster
}

// listStoredItems returns the IDs in the evidence of a Finding that has no history, with the dates of the Finding.
func listStoredItems(f *candorv1alpha1.Finding) []history.Item {
	var items []history.Item
	for _, e := range cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Top {
		if !slices.ContainsFunc(items, func(item history.Item) bool { return item.ID == e.ID }) {
			items = append(items, history.Item{ID: e.ID, EntryDates: candorv1alpha1.EntryDates{
				Severity: candorv1alpha1.Severity(e.Severity), FirstSeenTime: cmp.Or(f.Status.FirstSeenTime, f.CreationTimestamp),
				DeadlineStartTime: f.Status.DeadlineStartTime, NoFix: e.InstalledVersion != "" && e.FixedVersion == "",
				Suppressed: isSuppressed(f),
			}})
		}
	}
	return items
}

// State returns the current state of the IDs. Last known IDs have the state Stale, even if they are overdue.
func (r *Record) State(now time.Time) RecordState {
	switch {
	case r.IsFixed() && r.Suppressed:
		return RecordFixedWhileSuppressed
	case r.IsFixed():
		return RecordFixed
	case r.Outcome != "":
		return RecordState(r.Outcome)
	case r.Suppressed:
		return RecordSuppressed
	case r.IsOverdueAt(now):
		return RecordOverdue
	default:
		return RecordOpen
	}
}

// IsCurrent reports whether the IDs are still reported or are last known, whether or not they are suppressed.
func (r *Record) IsCurrent() bool { return r.Outcome == "" || r.IsLastKnown }

// IsOpenVulnerability reports whether the IDs are current, unsuppressed vulnerabilities.
func (r *Record) IsOpenVulnerability() bool {
	return r.IsVulnerability && r.IsCurrent() && !r.Suppressed
}

// IsFixed reports whether a scan proved that the IDs are gone.
func (r *Record) IsFixed() bool { return r.Outcome == candorv1alpha1.OutcomeResolved }

// IsPresentDuring reports whether the IDs were reported at any time from start to end, whether or not they were suppressed.
func (r *Record) IsPresentDuring(start, end time.Time) bool {
	return r.hasAppearedBy(end) && (r.IsCurrent() || !r.ClosedTime.Time.Before(start))
}

// addedTime returns the time when the IDs came into the Finding. Inherited IDs were first seen before their workload existed.
func (r *Record) addedTime() time.Time {
	return history.AddedTime(r.Finding.Spec.History, &candorv1alpha1.EntryDates{FirstSeenTime: r.FirstSeenTime, EarlierStates: r.earlierStates})
}

func (r *Record) hasAppearedBy(t time.Time) bool { return !r.addedTime().After(t) }

func (r *Record) isPresentAt(t time.Time) bool {
	return r.hasAppearedBy(t) && (r.IsCurrent() || r.ClosedTime.After(t))
}

func (r *Record) isSuppressedAt(t time.Time) bool { return r.Suppressed && !r.SuppressionTime.After(t) }

// IsOpenAt reports whether the IDs were present and unsuppressed at a time. It ignores suppressions that have ended, although the
// history can have them. To include those, list the Records for that time with ListRecordsAt.
func (r *Record) IsOpenAt(t time.Time) bool {
	return r.isPresentAt(t) && !r.isSuppressedAt(t)
}

// IsOverdueAt reports whether the IDs were open and past their deadline at a time.
func (r *Record) IsOverdueAt(t time.Time) bool {
	return !r.period().Due.IsZero() && r.period().Due.Before(t) && r.IsOpenAt(t)
}

// IsNewDuring reports whether unsuppressed IDs were first seen from start to end, in this Finding or in the one that it has them from.
func (r *Record) IsNewDuring(start, end time.Time) bool {
	return !r.isSuppressedAt(end) && isWithin(r.FirstSeenTime.Time, start, end)
}

// IsFixedDuring reports whether the IDs were fixed from start to end. As in the manager's metrics, suppressed IDs do not count.
func (r *Record) IsFixedDuring(start, end time.Time) bool {
	return r.IsFixed() && !r.Suppressed && isWithin(r.ClosedTime.Time, start, end)
}

func isWithin(t, start, end time.Time) bool { return !t.Before(start) && !t.After(end) }

// urgencyAt returns the urgency of each of the IDs. At the zero time, none is overdue.
func (r *Record) urgencyAt(t time.Time) urgency.Entry {
	return urgency.Entry{IsExploited: r.IsExploited, IsFixable: !r.NoFix, IsCheck: r.isCheck, IsOverdue: r.IsOverdueAt(t), Rank: r.Rank}
}

// CompareRecords sorts current IDs before closed ones, and those by their ClosedTime, latest first. It then sorts unsuppressed IDs first,
// by urgency without deadlines, and oldest first.
func CompareRecords(a, b *Record) int {
	if a == b {
		return 0
	}

	byState := trueFirst(a.IsCurrent(), b.IsCurrent())
	if byState == 0 && !a.IsCurrent() { // Last known IDs have a ClosedTime too, which must not put them before more urgent ones.
		byState = b.ClosedTime.Compare(a.ClosedTime.Time)
	}
	byState = cmp.Or(byState, trueFirst(!a.Suppressed, !b.Suppressed))
	if byState != 0 {
		return byState
	}
	return cmp.Or(a.urgencyAt(time.Time{}).Compare(b.urgencyAt(time.Time{})), a.FirstSeenTime.Compare(b.FirstSeenTime.Time))
}
