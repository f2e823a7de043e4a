// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pageurl"
)

// These values keep every line within Slack's limit of 3000 characters.
const (
	// maxChatItems is the maximum number of items in each list of a message.
	maxChatItems = 20
	// maxChatWorkloads is the maximum number of workloads to list per vulnerability.
	maxChatWorkloads = 5
	// maxChatName and maxChatSummary are lengths in bytes.
	maxChatName    = 260
	maxChatSummary = 1200
	// maxChatNamespaces is the length in bytes of the longest list of namespaces with which a command fits into maxChatName.
	maxChatNamespaces = 220
)

// chatMessage is the wording of a message for a chat service. It contains no markup: Slack and Teams each format and escape it.
type chatMessage struct {
	title    string
	sections []section
	// url is the address of the shared page, if there is one.
	url string
}

// section is a paragraph.
type section []line

type line []span

// span is a piece of text with one style.
type span struct {
	style style
	text  string
	// limit is the length in bytes at which a bold or code span is truncated.
	limit int
	// url is the address that the span links to, if any.
	url string
	// label is the short form of an address.
	label string
}

func (s span) linkTo(url string) span {
	s.url = url
	return s
}

type style int

const (
	stylePlain style = iota
	styleBold
	styleCode
	// styleAddress is for the address of a pull request, which is both the text and the url.
	styleAddress
)

// plain returns a span for Candor's own wording. For third-party text, use code.
func plain(format string, values ...any) span { return span{text: fmt.Sprintf(format, values...)} }

func bold(text string) span { return span{style: styleBold, text: text, limit: maxChatName} }

func code(text string, limit int) span { return span{style: styleCode, text: text, limit: limit} }

// renderChat formats m for a chat service. If the result is too large for the service, renderChat lists fewer items and counts the rest.
func renderChat[Body interface{ fits() bool }](m Message, render func(chatMessage) Body) Body {
	for maxItems := maxChatItems; ; maxItems-- {
		if body := render(m.describe(maxItems)); body.fits() || maxItems == 0 {
			return body
		}
	}
}

// describe returns the wording of m, with at most maxItems items in each list.
func (m Message) describe(maxItems int) chatMessage {
	var sections []section
	switch m.Kind {
	case KindGreeting:
		sections = []section{{{plain("Findings of the policy "), code(m.Policy, maxChatName), plain(" will be sent here.")}}}
	case KindSummary:
		sections = m.describeSummary()
	case KindDigest:
		sections = m.describeDigest(maxItems)
	case KindBudgetExhausted:
		sections = []section{m.Budget.describe()}
	case KindUpdates:
		sections = slices.Concat(m.describeAlarms(), m.describeUpdates(maxItems))
	default:
		sections = slices.Concat(m.describeChanges(maxItems), m.describeNextStep(maxItems))
	}
	return chatMessage{m.title(), sections, m.Page.Overview(m.Namespace)}
}

// linkedSections returns the sections, followed by a link to the shared page if there is one.
func (c chatMessage) linkedSections() []section {
	if c.url == "" {
		return c.sections
	}
	return append(slices.Clip(c.sections), section{{bold("Open in Candor").linkTo(c.url)}})
}

// partitionEvents returns the events that the lines about their entries cover, and those that need a section of their own. It omits the
// events that the news covers.
func (m Message) partitionEvents() (covered, others []Event) {
	for _, event := range m.Events {
		switch {
		case event.IsInNews:
		case event.isCoveredByEntries():
			covered = append(covered, event)
		default:
			others = append(others, event)
		}
	}
	return covered, others
}

// describeChanges returns the sections for m's news and events. The news comes first, then known exploits, the changes by ID, and the
// Findings that need more than that.
func (m Message) describeChanges(maxItems int) []section {
	covered, others := m.partitionEvents()
	sections := slices.Concat(m.describeNews(maxItems), describeExploited(others, maxItems, m.Page),
		m.describeEntries(maxItems), describeUpgrades(covered, maxItems))
	others = slices.DeleteFunc(others, func(e Event) bool { return e.Type == candorv1alpha1.EventExploited })
	for _, event := range others[:min(len(others), maxItems)] {
		sections = append(sections, event.describe(m.Namespace))
	}
	if more := len(others) - maxItems; more > 0 {
		sections = append(sections, section{{plain("%d more: ", more), code(m.listCommand(), maxChatName)}})
	}
	return sections
}

// namespaceFlag returns the plugin's flag that selects m's namespaces. A team usually lacks the permission for -A.
func (m Message) namespaceFlag() string {
	switch names := strings.Join(m.OwnerNamespaces, ","); {
	case m.Namespace != "":
		return "-n " + m.Namespace
	case !m.isForTeam():
		return "-A"
	case names == "" || len(names) > maxChatNamespaces:
		return "-n NAMESPACE"
	default:
		return "-n " + names
	}
}

// isForTeam reports whether the sink receives only the Findings of the owners that it names.
func (m Message) isForTeam() bool {
	return len(m.Sink.Owners) > 0 && !m.Sink.Unowned && !m.Sink.OtherOwners
}

// listCommand returns the command that lists m's Findings. Unlike the plugin, kubectl accepts only one namespace.
func (m Message) listCommand() string {
	if m.isForTeam() && len(m.OwnerNamespaces) > 1 {
		return "kubectl candor ui " + m.namespaceFlag()
	}
	return "kubectl get findings " + m.namespaceFlag()
}

// eventReassigned stands for a Created event about a Finding that is new only to its owner.
const eventReassigned candorv1alpha1.EventType = "Reassigned"

func (e Event) chatType() candorv1alpha1.EventType {
	if e.Reassigned {
		return eventReassigned
	}
	return e.Type
}

// eventNames holds the display name of each event type, in the order in which equally urgent types appear in a title.
var eventNames = []struct {
	event candorv1alpha1.EventType
	name  string
}{
	{candorv1alpha1.EventCreated, "new"},
	{eventReassigned, "reassigned"},
	{candorv1alpha1.EventEscalated, "more severe"},
	{candorv1alpha1.EventRecurred, "recurred"},
	{candorv1alpha1.EventSuppressed, "suppressed"},
	{candorv1alpha1.EventSuppressionEnded, "no longer suppressed"},
	{candorv1alpha1.EventExploited, "exploited"},
	{candorv1alpha1.EventOverdue, "overdue"},
	{candorv1alpha1.EventDueSoon, "due soon"},
	{candorv1alpha1.EventResolved, "resolved"},
}

// describeExploited returns one section per vulnerability in the Exploited events. Each section lists the affected workloads.
func describeExploited(events []Event, maxItems int, page pageurl.Base) []section {
	workloads := map[string][]span{}
	var ids []string
	var mostExploited Event
	for _, e := range events {
		if e.Type != candorv1alpha1.EventExploited {
			continue
		}
		if e.ExploitedTotal > mostExploited.ExploitedTotal {
			mostExploited = e
		}
		for _, id := range e.Exploited {
			if workloads[id] == nil {
				ids = append(ids, id)
			}
			if name := e.Resource.describe(); !slices.Contains(workloads[id], name) {
				workloads[id] = append(workloads[id], name)
			}
		}
	}
	var sections []section
	for _, id := range ids[:min(len(ids), maxItems)] {
		names := workloads[id]
		text := line{bold(id).linkTo(page.Vulnerability(id)), plain(" has known exploits and affects %s: ", findings.FormatCount(len(names), "workload"))}
		sections = append(sections, section{append(text, listWorkloads(names)...)})
	}
	if more := len(ids) - maxItems; more > 0 {
		sections = append(sections, section{{plain("%d more exploited vulnerabilities", more)}})
	}
	if e := mostExploited; e.ExploitedTotal > 0 {
		sections = append(sections, section{{
			plain("This list may be incomplete: "), e.Resource.describe(), plain(" has %d vulnerabilities with known exploits.", e.ExploitedTotal),
		}})
	}
	return sections
}

// listWorkloads separates the first maxChatWorkloads names with commas and counts the rest.
func listWorkloads(names []span) line {
	var list line
	for i, name := range names[:min(len(names), maxChatWorkloads)] {
		if i > 0 {
			list = append(list, plain(", "))
		}
		list = append(list, name)
	}
	if more := len(names) - maxChatWorkloads; more > 0 {
		list = append(list, plain(" and %d more", more))
	}
	return list
}

// String returns a name such as "team-a/Deployment/web".
func (r Resource) String() string {
	return strings.TrimPrefix(r.Namespace+"/", "/") + r.Kind + "/" + r.Name
}

func (r Resource) describe() span { return code(r.String(), 2*maxChatName) }

// describe returns the section for e in a message about the given namespace.
func (e Event) describe(namespace string) section {
	name := ""
	for _, n := range eventNames {
		if n.event == e.chatType() {
			name = n.name
		}
	}
	severity := string(e.Severity)
	if e.PreviousSeverity != "" && e.PreviousSeverity != e.Severity {
		severity = fmt.Sprintf("%s → %s", e.PreviousSeverity, e.Severity)
	}
	resource := line{e.Resource.describe()}
	if e.Resource.Container != "" {
		resource = append(resource, plain(", container "), code(e.Resource.Container, maxChatName))
	}
	if e.Outcome == candorv1alpha1.OutcomeWorkloadGone {
		name += " because the workload was deleted"
	}
	lines := section{{bold(severity), plain(" %s", name)}, resource}
	if e.Suppressed != nil {
		lines = append(lines, e.Suppressed.describe()...)
	} else {
		lines = append(lines, line{code(findings.WithoutEvidenceHash(e.Summary), maxChatSummary)})
	}
	if e.Upgrade != "" {
		lines = append(lines, line{plain("First step: "), code(e.Upgrade, 2*maxChatName)})
	}
	finding := line{plain("Finding "), code(e.Finding, maxChatName).linkTo(e.URL)}
	if e.Namespace != namespace {
		finding = append(finding, plain(" in namespace "), code(e.Namespace, maxChatName))
	}
	if e.Owner != "" {
		finding = append(finding, plain(", owner "), code(e.Owner, maxChatName))
	}
	if e.PreviousOwner != "" {
		finding = append(finding, plain(", previously "), code(e.PreviousOwner, maxChatName))
	}
	return append(lines, finding)
}
