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

// division is a message that is sent in two parts.
type division struct {
	// whole has the records that need both parts.
	whole     Message
	remaining int
}

// Split separates m's overview from the rest. Without an overview, it divides the events evenly, or else the news, the steps or the image updates.
// If one long step is left, the result is its short form. Split returns nil if m can be neither divided nor shortened.
func (m Message) Split() []Message {
	var first, second Message
	switch {
	case m.Overview != nil && len(m.Steps)+len(m.News)+len(m.Events) > 0:
		first, second = m.splitOverview()
		m.pending = nil
		m.receipt.Announcements = nil // a summary is recorded even if the sink rejects its parts
	case len(m.Events) > 1 && len(m.Steps) > 0: // a message about events prints no steps
		first, second = m.splitSteps(0)
		m.pending = nil
	case len(m.Events) > 1:
		first, second = m.splitEvents()
		m.pending = nil // each part has all news about its Findings
	case len(m.News) > 1:
		first, second = m.splitLines()
	case len(m.Steps) > 1:
		first, second = m.splitSteps(len(m.Steps) / 2)
		m.pending = nil
	case len(m.Updates) > 1:
		first, second = m.splitUpdates()
	case m.CanShorten():
		m.IsShortened = true
		m.Key = hash(m.Key, "shortened")
		return []Message{m}
	default:
		return nil
	}
	m.announcing = announcing{} // each part records its own lines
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

func (m Message) splitOverview() (first, second Message) {
	first, second = Message{Message: m.Message}, Message{Message: m.Message, pending: m.pending, announcing: m.announcing}
	first.Steps, first.News, first.Events = nil, nil, nil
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
	first.PostponedSteps = 0
	first.Key = hash(m.Key, "first steps")

	second = Message{Message: m.Message}
	second.News, second.Events = nil, nil
	second.Steps = m.Steps[middle:]
	second.EarlierSteps += middle
	second.Key = hash(m.Key, "later steps")
	return first, second
}

// splitUpdates keeps the updates of one pull request together if it can, so that only one part has the link.
func (m Message) splitUpdates() (first, second Message) {
	groups := groupUpdates(m.Updates, func(u sinkformat.Update) string {
		return cmp.Or(u.LinkKey, u.Step.PullRequest, ProposalKey(u.Proposal))
	})
	if len(groups) == 1 {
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

// Finish is called once for a message that the sink has accepted. It returns the messages to record: m, and each message whose last
// missing part it was.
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

// IsChatPart reports whether m is a part of a chat message. If another part fails, its content can be due again.
func (m Message) IsChatPart() bool { return m.division != nil && sinkformat.FormatOf(m.Sink).IsChat }

// IsDispensable reports whether no Finding waits for m, as with a summary or a digest. A sink must accept its first message.
func (m Message) IsDispensable() bool {
	if len(m.pending) > 0 || len(m.Updates) > 0 || m.isFirst {
		return false
	}
	return m.division == nil || m.division.whole.IsDispensable()
}

// splitNews divides the lines between two halves of a message. The second half gets the workloads of its events.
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
