// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/provider"
)

const (
	// maxChatPackages is the maximum number of packages to list for an ID.
	maxChatPackages = 2
	// maxChatUpgrades is the maximum number of upgrades to list after the IDs.
	maxChatUpgrades = 3
	// maxChatVersion is a length in bytes.
	maxChatVersion = 80
)

// changeNames holds each change's wording in a title and in a sentence.
var changeNames = map[candorv1alpha1.Change]struct{ title, verb string }{
	candorv1alpha1.ChangeNew:          {"new", "is new in"},
	candorv1alpha1.ChangeReturned:     {"back", "is back in"},
	candorv1alpha1.ChangeEscalated:    {"more severe", "became more severe in"},
	candorv1alpha1.ChangeFixAvailable: {"now fixable", "can now be fixed in"},
	candorv1alpha1.ChangeFixed:        {"fixed", "was fixed in"},
	ChangeExploited:                   {"exploited", "affects"},
}

// isCoveredByEntries reports whether the lines about e's entries say everything about e.
func (e Event) isCoveredByEntries() bool {
	switch e.Type {
	case candorv1alpha1.EventCreated, candorv1alpha1.EventRecurred, candorv1alpha1.EventEscalated:
		return slices.ContainsFunc(e.Entries, func(c EntryChange) bool { return c.Severity == e.Severity && c.Change != candorv1alpha1.ChangeFixed })
	case candorv1alpha1.EventExploited:
		return len(e.Exploited) > 0 && !slices.ContainsFunc(e.Exploited, func(id string) bool {
			return !slices.ContainsFunc(e.Entries, func(c EntryChange) bool { return c.ID == id })
		})
	default:
		return e.IsAboutEntries()
	}
}

// simpleID matches the IDs that cannot contain markup or links.
var simpleID = regexp.MustCompile(`^[A-Za-z0-9-]{1,32}$`)

// describeEntries returns one section for each of the first maxItems changes in m's events, and one that counts the rest.
func (m Message) describeEntries(maxItems int) []section {
	grouped := GroupEntries(slices.DeleteFunc(slices.Clone(m.Events), func(e Event) bool { return len(e.Entries) == 0 }))
	var sections []section
	more := grouped.OmittedEntries
	remedies := listRemedies(m.Events)
	for i, c := range grouped.Entries {
		switch remedy := remedies[c.ID]; {
		case i >= maxItems:
			more++
		case remedy != "" && c.Change != candorv1alpha1.ChangeFixed:
			sections = append(sections, section{c.describe(), {plain("%s", remedy)}})
		case c.Title != "" && m.Sink.Type != candorv1alpha1.SinkAlertmanager: // programs read its annotations
			sections = append(sections, section{c.describe(), {code(c.Title, maxNewsName)}})
		default:
			sections = append(sections, section{c.describe()})
		}
	}
	if more > 0 {
		sections = append(sections, section{{plain("%d more: ", more), code("kubectl candor new "+m.namespaceFlag(), maxChatName)}})
	}
	return sections
}

var reportTypes = provider.ReportTypes()

// listRemedies returns Candor's own text for each ID that the manager reports itself. The message of an entry is never used, because a
// tool's message can contain a secret.
func listRemedies(events []Event) map[string]string {
	remedies := map[string]string{}
	for _, e := range events {
		if reportType, _ := reportTypes.ByProvider(e.Provider); reportType.IsInternal {
			for _, c := range e.Entries {
				remedies[c.ID] = coverage.Cause(c.ID).Describe()
			}
		}
	}
	return remedies
}

// describe returns a line such as "CVE-2026-1234 (CRITICAL, zlib 1.3.0, fixed in 1.3.1) is new in 2 workloads: web, api".
func (c EntryChange) describe() line {
	text := line{code(c.ID, maxChatName), plain(" ("), bold(string(c.Severity))}
	if simpleID.MatchString(c.ID) {
		text = line{bold(c.ID), plain(" (%s", c.Severity)}
	}
	text[0] = text[0].linkTo(c.URL)
	if c.Exploited {
		text = append(text, plain(", "), bold("known exploits"))
	} else if c.EPSSPercentile > 0 {
		text = append(text, plain(", EPSS top %d%%", 100-c.EPSSPercentile))
	}
	for _, p := range c.Packages[:min(len(c.Packages), maxChatPackages)] {
		text = append(text, plain(", "), code(strings.TrimSpace(p.Name+" "+p.InstalledVersion), maxChatName))
		if p.FixedVersion != "" {
			text = append(text, plain(" fixed in "), code(p.FixedVersion, maxChatVersion))
		} else if p.InstalledVersion != "" {
			text = append(text, plain(" without a fix"))
		}
	}
	if len(c.Packages) > maxChatPackages {
		text = append(text, plain(" and other packages"))
	}
	names := workloadNames(c.Findings)
	count, namespaces := findings.FormatCount(len(names), "workload"), sets.New[string]()
	for _, f := range c.Findings {
		namespaces.Insert(f.Resource.Namespace)
	}
	if namespaces.Delete(""); len(namespaces) > 1 {
		count += " in " + findings.FormatCount(len(namespaces), "namespace")
	}
	text = append(text, plain(") %s %s: ", changeNames[c.Change].verb, count))
	return append(text, listWorkloads(names)...)
}

// workloadNames returns the sorted names of the workloads that the Findings are about.
func workloadNames(findings []EntryFinding) []span {
	names := make([]span, len(findings))
	for i, f := range findings {
		names[i] = f.Resource.describe()
		names[i].limit = maxChatName
	}
	slices.SortFunc(names, func(a, b span) int { return cmp.Compare(a.text, b.text) })
	return slices.Compact(names)
}

// describeUpgrades returns one section for each of the upgrades that help most of the events.
func describeUpgrades(events []Event, maxItems int) []section {
	findings := map[string][]EntryFinding{}
	for _, e := range events {
		if e.EntriesUpgrade != "" && len(e.Entries) > 0 {
			findings[e.EntriesUpgrade] = append(findings[e.EntriesUpgrade], EntryFinding{Resource: e.Resource})
		}
	}
	upgrades := slices.SortedFunc(maps.Keys(findings), func(a, b string) int {
		return cmp.Or(cmp.Compare(len(findings[b]), len(findings[a])), cmp.Compare(a, b))
	})
	var sections []section
	for _, text := range upgrades[:min(len(upgrades), maxChatUpgrades, maxItems)] {
		names := workloadNames(findings[text])
		subject := plain("%d workloads", len(names))
		if len(names) == 1 {
			subject = names[0]
		}
		sections = append(sections, section{{plain("First step for "), subject, plain(": "), code(text, maxChatSummary)}})
	}
	return sections
}

// quoteCode quotes and escapes the third-party text in c, for a service that may pass the result of text on as markup.
func (c chatMessage) quoteCode() {
	for _, line := range slices.Concat(c.sections...) {
		for i, span := range line {
			if span.style == styleCode {
				line[i] = plain("%s", formatSlackSpan(span))
			}
		}
	}
}

// text returns the sections without any formatting.
func (c chatMessage) text() string {
	var b strings.Builder
	for _, line := range slices.Concat(c.sections...) {
		for _, span := range line {
			b.WriteString(span.text)
		}
		b.WriteByte('\n')
	}
	return strings.TrimSpace(b.String())
}
