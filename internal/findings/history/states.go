// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// maxStates is the maximum number of earlier states of an ID. That many fit into the field, whatever their values.
	maxStates = 30
	// truncationPrefix starts an element of EarlierStates that stands for whatever a limit has dropped. Only its end follows. Earlier
	// versions skip the element, because they cannot parse that end.
	truncationPrefix = "~"
	// inheritancePrefix is like truncationPrefix for the time before an existing Finding inherited the ID.
	inheritancePrefix = "^"
)

// stateFields returns pointers to the fields that a state stores, in their stored order. Add new fields at the end.
//
// EarlierStates is a space-separated list of states, oldest first. A state is a comma-separated list of its end and these fields. Times are
// in Unix seconds, true is 1, and zero values are empty.
func stateFields(d *candorv1alpha1.EntryDates) []any {
	return []any{
		(*string)(&d.Severity), (*string)(&d.Change), &d.NoFix, &d.Exploited, &d.ExploitedDate, &d.Suppressed, &d.SuppressionTime,
		&d.DeadlineStartTime, &d.FixAvailableTime, &d.FixDeadlineStartTime, (*string)(&d.Outcome), &d.ClosedTime, &d.DueTime,
		(*string)(&d.Exception), &d.Unconfirmed,
	}
}

// formatState returns a state without its end.
func formatState(d candorv1alpha1.EntryDates) string {
	var text []byte
	for _, field := range stateFields(&d) {
		switch value := field.(type) {
		case *string:
			text = append(text, *value...)
		case *bool:
			if *value {
				text = append(text, '1')
			}
		case *metav1.Time:
			if !value.IsZero() {
				text = strconv.AppendInt(text, value.Unix(), 10)
			}
		}
		text = append(text, ',')
	}
	return strings.TrimRight(string(text), ",")
}

// parseTime returns the zero time if text is empty or invalid.
func parseTime(text string) metav1.Time {
	seconds, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return metav1.Time{}
	}
	return metav1.NewTime(time.Unix(seconds, 0).UTC())
}

func endOf(state string) time.Time {
	end, _, _ := strings.Cut(state, ",")
	return parseTime(strings.TrimLeft(end, truncationPrefix+inheritancePrefix)).Time
}

func formatTruncation(end time.Time) string {
	return truncationPrefix + strconv.FormatInt(end.Unix(), 10)
}

func formatInheritance(t time.Time) string {
	return inheritancePrefix + strconv.FormatInt(t.Unix(), 10)
}

// AddedTime returns the time when an ID was added to h, which can be nil. An inherited ID was first seen earlier, in another Finding.
func AddedTime(h *candorv1alpha1.History, d *candorv1alpha1.EntryDates) time.Time {
	switch {
	case strings.HasPrefix(d.EarlierStates, inheritancePrefix):
		oldest, _, _ := strings.Cut(d.EarlierStates, " ")
		return endOf(oldest)
	case h != nil && h.StartTime.After(d.FirstSeenTime.Time):
		return h.StartTime.Time
	default:
		return d.FirstSeenTime.Time
	}
}

// TruncatedUntil returns the time up to which h lacks closed IDs or earlier states because of its limits, or the zero time. h can be nil.
func TruncatedUntil(h *candorv1alpha1.History) time.Time {
	var until time.Time
	if h == nil {
		return until
	}

	for _, groups := range [][]candorv1alpha1.EntryGroup{h.Open, h.Closed} {
		for group := range Groups(groups) {
			oldest, _, _ := strings.Cut(group.EarlierStates, " ")
			if strings.HasPrefix(oldest, truncationPrefix) {
				until = latest(until, endOf(oldest))
			}
		}
	}
	return until
}

// StateAt returns the earlier state that an ID had at a time, or d and false if none ended after that time. Unlike the current state of
// an open ID, an earlier one says whether the ID was exploited. In both cases, ClosedTime can be later than the time.
func StateAt(d candorv1alpha1.EntryDates, at time.Time) (candorv1alpha1.EntryDates, bool) {
	for state := range strings.FieldsSeq(d.EarlierStates) {
		_, rest, hasFields := strings.Cut(state, ",")
		if !hasFields || !endOf(state).After(at) {
			continue
		}
		for _, field := range stateFields(&d) {
			var text string
			text, rest, _ = strings.Cut(rest, ",")
			switch value := field.(type) {
			case *string:
				*value = text
			case *bool:
				*value = text != ""
			case *metav1.Time:
				*value = parseTime(text)
			}
		}
		d.FixedBy = "" // A state does not store it, and the image of a later fix would be wrong.
		return d, true
	}
	return d, false
}

// Absence is a time during which an ID was suppressed, or its workload did not exist.
type Absence struct{ Start, End time.Time }

// Absences returns the Absences that the earlier states of an ID show.
func Absences(d *candorv1alpha1.EntryDates) []Absence {
	var absences []Absence
	for text := range strings.FieldsSeq(d.EarlierStates) {
		switch state, _ := StateAt(candorv1alpha1.EntryDates{EarlierStates: text}, time.Time{}); {
		case state.Suppressed:
			absences = append(absences, Absence{state.SuppressionTime.Time, endOf(text)})
		case state.Outcome == candorv1alpha1.OutcomeWorkloadGone:
			absences = append(absences, Absence{state.ClosedTime.Time, endOf(text)})
		}
	}
	return absences
}

// remember returns after, with before as an earlier state if the two differ. Closing an ID needs no state, because it overwrites nothing.
func (u *update) remember(before, after Item) Item {
	previous, next := withExploit(before, u.scan.PreviousExploited), withExploit(after, u.scan.Exploited)
	for _, v := range u.scan.PreviousSuppressedExploited {
		if v.ID != before.ID || before.Outcome != "" {
			continue
		}

		// The evidence describes only the present, so the state must record the exploit even though the ID was suppressed.
		previous.Exploited, previous.ExploitedDate = true, v.DateAdded
		if staysSuppressed := after.Suppressed && after.Outcome == ""; staysSuppressed { // the exploit alone needs no state
			next.Exploited, next.ExploitedDate = true, v.DateAdded
		}
	}

	next.Outcome, next.ClosedTime, next.DueTime = "", metav1.Time{}, metav1.Time{}
	next.Unconfirmed = false
	states := strings.Fields(before.EarlierStates)
	if previous != next && formatState(previous) != formatState(next) {
		states = append(states, strconv.FormatInt(u.now.Unix(), 10)+","+formatState(previous))
	} else if u.scan.Close == nil { // if the history omits IDs, an expired state would be the only reason for a write
		return after
	}

	states = slices.DeleteFunc(states, func(state string) bool { return !u.isRetained(endOf(state)) })
	if len(states) > maxStates {
		states = omitRepeatedRun(states)
	}
	if len(states) > maxStates {
		states = states[len(states)-maxStates-1:]
		states[0] = formatTruncation(endOf(states[0]))
	}
	after.EarlierStates = strings.Join(states, " ")
	return after
}

// withExploit returns an item's dates, and sets the fields in them that otherwise only a closed item has.
func withExploit(item Item, exploited []candorv1alpha1.ExploitedVulnerability) candorv1alpha1.EntryDates {
	for _, v := range exploited {
		if v.ID == item.ID && item.Outcome == "" {
			item.Exploited, item.ExploitedDate = true, v.DateAdded
		}
	}
	return item.EntryDates
}

// forgetStates removes the earlier states of the items. It returns the end of the latest one, or the zero time.
func forgetStates(items []Item) time.Time {
	var end time.Time
	for i := range items {
		for state := range strings.FieldsSeq(items[i].EarlierStates) {
			end = latest(end, endOf(state))
		}
		items[i].EarlierStates = ""
	}
	return end
}
