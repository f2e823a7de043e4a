// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file is for a message that a sink has rejected, as Discord does with one of over 2,000 characters. The notification controller then
// calls Split and sends the parts, which it splits again if they are rejected too, so that a single bad event does not block the others.
// After too many rejections in a row, it stops and retries later.

// division is shared by the two parts of a message. A part starts as Message{Message: m.Message}, which copies the content, but nothing
// that a delivery records. The receipt stays with the whole, and each pending event is in either one part or the whole.
type division struct {
	// whole is recorded once Finish has been called for both parts.
	whole Message
	// remaining is the number of parts that are not finished.
	remaining int
}

// Split returns two parts to send instead of m. It separates m's overview from the rest. Without an overview, it halves the events (after
// it has moved any steps out), or else the lines, the steps, the image updates or the alarms. If nothing is left to divide, the result is one short
// form of m. That form exists only for a sink of the type Slack, and a message with a step, an update or advice that is too long for
// Discord. Otherwise, Split returns nil, as it does for Alertmanager's list of open Findings.
func (m Message) Split() []Message {
	var first, second Message
	switch {
	case m.Overview != nil && len(m.Steps)+len(m.News)+len(m.Events) > 0:
		first, second = m.splitOverview()
		m.pending = nil // the second part records the events
		// A summary can be recorded even if the sink rejects its parts, so it must not claim that the sink has read about its exploits.
		m.receipt.Announcements = nil
	case len(m.Events) > 1 && len(m.Steps) > 0:
		// withEvents overwrites Kind, so the halves of a digest are messages about events, which print no steps. All steps move out first.
		first, second = m.splitSteps(0)
		m.pending = nil // the first part records the events
	case len(m.Events) > 1:
		first, second = m.splitEvents()
		m.pending = nil // each part has all lines about its Findings, so it records their events
	case len(m.News) > 1:
		// At most one event is left. Its lines can be in both parts, so the whole records it.
		first, second = m.splitLines()
	case len(m.Steps) > 1:
		first, second = m.splitSteps(len(m.Steps) / 2)
		m.pending = nil // the first part records the events
	case len(m.Updates) > 1:
		first, second = m.splitUpdates()
	case len(m.Alarms) > 1:
		first, second = m.withAlarms(m.Alarms[:len(m.Alarms)/2]), m.withAlarms(m.Alarms[len(m.Alarms)/2:])
	case m.CanShorten():
		m.IsShortened = true
		m.Key = hash(m.Key, "shortened")
		return []Message{m}
	default:
		return nil
	}
	m.announcing = announcing{} // each part records its own lines as announcements, so the whole must not repeat them
	first.division = &division{whole: m, remaining: 2}
	second.division = first.division
	return []Message{first, second}
}

func (m Message) splitEvents() (first, second Message) {
	middle := len(m.Events) / 2
	part := Message{Message: m.Message, announcing: m.announcing}
	first, second = part.withEvents(m.pending[:middle]), part.withEvents(m.pending[middle:])
	first.News, second.News = splitNews(m.News, second.Events)
	return first, second
}

// splitOverview leaves only the overview in the first part, which keeps m's idempotency key. The second part needs another key, or the sink
// could drop it as a duplicate.
func (m Message) splitOverview() (first, second Message) {
	first, second = Message{Message: m.Message}, Message{Message: m.Message, pending: m.pending, announcing: m.announcing}
	first.Steps, first.News, first.Events = nil, nil, nil
	second.OmitsChanges = false
	second.Overview, second.Key = nil, hash(m.Key, "rest")
	return first, second
}

// splitLines leaves all other content in the first part.
func (m Message) splitLines() (first, second Message) {
	middle := len(m.News) / 2
	first, second = m.withLines(m.News[:middle]), m.withLines(m.News[middle:])
	second.Events = nil
	second.Steps = nil
	return first, second
}

func (m Message) withLines(lines []sinkformat.NewsLine) Message {
	part := Message{Message: m.Message, announcing: m.announcing}
	part.News = lines
	part.Key = hash(m.Key, string(lines[0].Change), fmt.Sprint(lines[0].IDs, len(lines)))
	return part
}

// splitSteps moves the steps from the index middle on to the second part, and leaves all other content in the first.
func (m Message) splitSteps(middle int) (first, second Message) {
	first = Message{Message: m.Message, pending: m.pending, announcing: m.announcing}
	first.Steps = m.Steps[:middle]
	first.PostponedSteps = 0 // only the last part shows how many steps are left to the next daily message
	first.Key = hash(m.Key, "first steps")

	second = Message{Message: m.Message}
	second.News, second.Events = nil, nil
	second.OmitsChanges = false
	second.Steps = m.Steps[middle:]
	second.EarlierSteps += middle // the numbers of the steps continue from the first part
	second.Key = hash(m.Key, "later steps")
	return first, second
}

// splitUpdates keeps the updates of one pull request together if it can, so that only one part has the link.
func (m Message) splitUpdates() (first, second Message) {
	groups := groupUpdates(m.Updates, func(u sinkformat.Update) string {
		// An update without a pull request is grouped with those that propose the same version.
		return cmp.Or(u.LinkKey, u.Step.PullRequest, ProposalKey(u.Proposal))
	})
	if len(groups) == 1 { // one pull request alone is too long, so its updates are divided after all
		groups = slices.Collect(slices.Chunk(m.Updates, 1))
	}

	middle := len(groups) / 2
	return m.withUpdates(slices.Concat(groups[:middle]...)), m.withUpdates(slices.Concat(groups[middle:]...))
}

func (m Message) withUpdates(updates []sinkformat.Update) Message {
	part := Message{Message: m.Message}
	part.Updates = updates
	part.Key = hash(m.Key, string(updates[0].UID), fmt.Sprint(len(updates)))
	return part
}

// Finish is called once for a message that the sink has accepted, or has rejected and that is dispensable. It returns the messages to
// record: m, and each message whose last missing part it was. There can be several, because a whole can itself be a part.
func (m Message) Finish() []Message {
	if m.division == nil {
		return []Message{m}
	}
	m.division.remaining--
	if m.division.remaining > 0 {
		return []Message{m}
	}
	return append(m.division.whole.Finish(), m)
}

// IsChatPart reports whether m is a part of a chat message. If another part fails, the whole can be planned again, so the controller
// remembers the accepted parts in order not to show them to people twice.
func (m Message) IsChatPart() bool { return m.division != nil && sinkformat.FormatOf(m.Sink).IsChat }

// IsDispensable reports whether the controller may record m although the sink has rejected it and it cannot be split. That holds if no
// Finding or ImageUpdate waits for m or its whole, as with a summary or a digest. A chat sink's first message is never dispensable,
// because it is the test of whether the sink works.
func (m Message) IsDispensable() bool {
	if len(m.pending) > 0 || len(m.Updates) > 0 || len(m.Alarms) > 0 || m.isFirst {
		return false
	}
	return m.division == nil || m.division.whole.IsDispensable()
}

// splitNews divides the lines between two halves of a message. The second half gets the workloads of its events, and the first half the
// others, so a line can be in both.
func splitNews(lines []sinkformat.NewsLine, secondEvents []sinkformat.Event) (first, second []sinkformat.NewsLine) {
	uids := sets.New[types.UID]()
	for _, e := range secondEvents {
		uids.Insert(e.UID)
	}
	limited := func(lines []sinkformat.NewsLine, line sinkformat.NewsLine, isSecond bool) []sinkformat.NewsLine {
		line.Workloads = slices.DeleteFunc(slices.Clone(line.Workloads), func(w *sinkformat.Workload) bool { return uids.Has(w.UID) != isSecond })
		if len(line.Workloads) == 0 {
			return lines
		}
		return append(lines, line)
	}
	for _, line := range lines {
		first = limited(first, line, false)
		second = limited(second, line, true)
	}
	return first, second
}
