// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxMerges is the number of Candor's own merges that a digest names. The overview is not divided, and must fit into a message for Discord.
const maxMerges = 8

// describeSummary returns a plan. Each part of a divided summary has either the Overview or the Steps.
func (m Message) describeSummary() []section {
	o := m.Overview
	if o == nil {
		return m.describeSteps()
	}
	lead := slices.Concat(m.describeOpen(*m.Summary, 0), o.describeNoExploits(), o.describeExploited(), o.describeOutage(),
		o.Scans.describe(m.namespaceFlag()))
	rest := section{
		{plain("For the rest, run "), code("kubectl candor top "+m.namespaceFlag(), maxChatName), plain(".")},
		{plain("%s", m.describeSubscription())},
	}
	return slices.Concat([]section{lead}, describeOwners(&m.Sink), m.describeSteps(), []section{rest})
}

func (m Message) describeSubscription() string {
	if slices.Equal(m.Sink.Events, []candorv1alpha1.EventType{candorv1alpha1.EventDigest}) {
		return "From now on, you will receive only digests, even for urgent changes."
	}
	return "From now on, you will be notified of changes."
}

// describeDigest returns the progress, the changes that the sink has not received, and the next steps.
func (m Message) describeDigest(maxItems int) []section {
	if m.Digest == nil {
		return slices.Concat(m.describeOmittedChanges(), m.describeChanges(maxItems), m.describeNextStep(maxItems), m.describeSteps())
	}
	// Each kind has its own limit, so that one release with many known vulnerabilities does not displace a new one.
	news, routine := m, m
	news.News = slices.DeleteFunc(slices.Clone(m.News), NewsLine.isRoutine)
	routine.News = slices.DeleteFunc(slices.Clone(m.News), func(l NewsLine) bool { return !l.isRoutine() })
	changes := slices.Concat(news.describeChanges(maxItems), routine.describeNews(maxItems))
	if len(changes) > 0 {
		heading := line{bold("Changes"), plain(" (see also "), code(m.commandFor(NewsNew), maxChatName), plain(")")}
		changes = slices.Insert(changes, 0, section{heading})
	}
	sections := slices.Concat(m.describeOmittedChanges(), changes, m.describeSteps())
	o, d := m.Overview, m.Digest
	if o == nil {
		return sections
	}
	lead := slices.Concat(o.describeProgress(d.WindowSeconds), m.describeOpen(d.Summary, d.Stale), o.describeExploited(),
		o.describeOutage(), o.Scans.describe(m.namespaceFlag()))
	open := counts{}.with(o.PullRequests, "ready to merge")
	open = open.with(o.StuckPullRequests, choose(o.StuckPullRequests, "needs a person", "need a person"))
	open = open.with(o.AutomaticPullRequests, "left to Candor")
	if len(open) > 0 {
		command := code("kubectl candor updates "+m.namespaceFlag(), maxChatName)
		lead = append(lead, line{bold("Pull requests"), plain(": %s. See ", open), command, plain(".")})
	}
	if o.Undeployed > 0 {
		command := code("kubectl candor updates "+m.namespaceFlag(), maxChatName)
		lead = append(lead, line{bold("Merged, but not deployed"), plain(": %s. See ", countFixes(o.Undeployed)), command, plain(".")})
	}
	for _, warning := range o.Warnings[:min(len(o.Warnings), maxWarnings)] {
		lead = append(lead, describeSentences(warning.Sentences)...)
	}
	if more := len(o.Warnings) - maxWarnings; more > 0 {
		command := code("kubectl candor updates "+m.namespaceFlag(), maxChatName)
		lead = append(lead, line{plain("For %d more %s, see ", more, choose(more, "warning", "warnings")), command, plain(".")})
	}
	if d.LLMUsage != nil {
		lead = append(lead, line{bold("LLM usage"), plain(": %s", describeUsage(*d.LLMUsage))})
	}
	return slices.Concat([]section{lead}, sections, m.describeMerges(maxItems))
}

// describeMerges comes last, because it asks for nothing.
func (m Message) describeMerges(maxItems int) []section {
	merges := m.Overview.Merges
	if len(merges) == 0 {
		return nil
	}

	listed := min(len(merges), maxItems, maxMerges)
	lines := section{{bold("Merged by Candor"), plain(": %s.", findings.FormatCount(len(merges), "pull request"))}}
	for _, merged := range merges[:listed] {
		lines = append(lines, describeSentences(merged.Sentences())...)
	}
	if more := len(merges) - listed; more > 0 {
		lines = append(lines, line{plain("And %d more. See ", more), code("kubectl candor updates "+m.namespaceFlag(), maxChatName), plain(".")})
	}
	return []section{lines}
}

func (m Message) describeOmittedChanges() []section {
	if !m.OmitsChanges {
		return nil
	}
	return []section{{describeOmission("the changes since the last daily message", m.commandFor(NewsNew))}}
}

func describeOmission(part, command string) line {
	return line{
		bold("Omitted"), plain(": %s, because Candor could not read the Findings in time. Run ", part), code(command, maxChatName), plain("."),
	}
}

func countFixes(n int) string { return fmt.Sprint(n, " ", choose(n, "fix", "fixes")) }

// counts is a list such as "2 critical, 1 overdue", without zeros.
type counts []string

func (c counts) with(n int, name string) counts {
	if n == 0 {
		return c
	}
	return append(c, fmt.Sprint(n, " ", name))
}

func (c counts) String() string { return strings.Join(c, ", ") }

func (c counts) inParentheses() string {
	if len(c) == 0 {
		return ""
	}
	return " (" + c.String() + ")"
}

func (m Message) describeOpen(s Summary, stale int) section {
	o := m.Overview
	if o.OmitsIDs {
		return section{
			{bold("Findings"), plain(": %s.", counts{fmt.Sprint(s.Open, " open", s.describeRisks())}.with(s.Suppressed, "suppressed").with(stale, "stale"))},
			describeOmission("the vulnerabilities, the failed checks and the most urgent steps", "kubectl candor top "+m.namespaceFlag()),
		}
	}

	var lines section
	if v := o.Vulnerabilities; v.Places > 0 {
		details := v.describeRisks().with(len(v.Fixable.ids), "with a fix")
		lines = append(lines, line{bold("Vulnerabilities"), plain(": %s.", v.describeOpen(details, "container"))})
	}
	if c := o.Checks; c.Places > 0 {
		lines = append(lines, line{bold("Failed checks"), plain(": %s.", c.describeOpen(c.describeRisks(), "resource"))})
	}
	if o.Secrets > 0 {
		lines = append(lines, line{bold("Exposed secrets"), plain(": in %s.", findings.FormatCount(o.Secrets, "container"))})
	}
	open := "open"
	if len(lines) > 0 {
		open = "open about other problems"
	}
	others := counts{}.with(o.Others-o.Secrets, open).with(s.Suppressed, "suppressed").with(stale, "stale")
	switch {
	case len(others) > 0:
		return append(lines, line{bold("Findings"), plain(": %s.", others)})
	case len(lines) == 0 && m.Sink.MinSeverity != "":
		return section{{bold("Findings"), plain(": none open at %s or above.", m.Sink.MinSeverity)}}
	case len(lines) == 0:
		return section{{bold("Findings"), plain(": none open.")}}
	default:
		return lines
	}
}

func (s Summary) describeRisks() string {
	return counts{}.with(s.Exploited, "exploited").with(s.Overdue, "overdue").inParentheses()
}

func (p Progress) describeRisks() counts {
	return counts{}.with(len(p.Exploited.ids), "exploited").with(len(p.Overdue.ids), "overdue").with(len(p.Critical.ids), "critical")
}

// describeOpen returns a text such as "12 open (2 critical), with 30 occurrences in 4 containers".
func (p Progress) describeOpen(details counts, place string) string {
	return fmt.Sprintf("%d open%s, with %s in %s", len(p.Open.ids), details.inParentheses(),
		findings.FormatCount(p.Open.countOccurrences(), "occurrence"), findings.FormatCount(p.Places, place))
}

func (o *Overview) describeExploited() section {
	hidden := slices.Concat(o.Omitted.suppressed.describe("Exploited, but suppressed"), o.Omitted.stale.describe("Exploited, in stale Findings"))
	e := o.Exploited
	if len(e.IDs) == 0 {
		return hidden
	}
	where := plain(" in %s: ", findings.FormatCount(countWorkloads(e.Workloads), "workload"))
	open := slices.Concat(line{bold("Exploited"), plain(": ")}, describeIDs(e.IDs, false), line{where}, describeWorkloads(e.Workloads, false))
	return append(section{open}, hidden...)
}

func (t Tally) describe(label string) section {
	var ids []NewsID
	for _, id := range slices.Backward(sets.List(t.ids)) {
		ids = append(ids, NewsID{ID: findings.Clean(id, findings.MaxName)})
	}
	if len(ids) == 0 {
		return nil
	}
	return section{append(line{bold(label), plain(": ")}, describeIDs(ids, false)...)}
}

// describeNoExploits returns a line if describeExploited has none. It names the filters that could hide an exploited vulnerability.
func (o *Overview) describeNoExploits() section {
	var omitted []string
	if o.Omitted.Below > findings.Low {
		omitted = append(omitted, "below "+o.Omitted.Below.String())
	}
	if o.Omitted.Unfixed {
		omitted = append(omitted, "without a fix")
	}
	switch {
	case o.Vulnerabilities.Places == 0 || len(o.describeExploited()) > 0:
		return nil
	case !o.HasExploitData && o.ExploitOutages.KEV != nil: // describeOutage has the cause
		return section{{bold("Exploited"), plain(": unknown.")}}
	case !o.HasExploitData:
		return section{{bold("Exploited"), plain(": unknown, because Candor has no exploit data. Check spec.exploitData in the OperatingPolicy.")}}
	}
	text := line{bold("Exploited"), plain(": none known.")}
	if len(omitted) > 0 {
		text[1] = plain(": none of these.")
	}
	if others := o.Vulnerabilities.Open.listWithoutCVE(); len(others) > 0 {
		text = append(text[:1], describeUnlisted(others, len(o.Vulnerabilities.Open.ids))...)
	}
	if len(omitted) > 0 {
		text = append(text, plain(" Vulnerabilities %s are omitted, even if exploited.", strings.Join(omitted, " or ")))
	}
	return section{text}
}

// describeOutage names the more important source without current exploit data.
func (o *Overview) describeOutage() section {
	var problem string
	switch outages := o.ExploitOutages; {
	case outages.KEV != nil && outages.KEV.Date.IsZero():
		problem = "Candor cannot read the KEV catalog, so new exploits go unnoticed"
	case outages.KEV != nil:
		problem = "the KEV catalog is from " + outages.KEV.Date.Format(time.DateOnly) + ", so later exploits go unnoticed"
	case outages.EPSS != nil && outages.EPSS.Date.IsZero():
		problem = "Candor cannot read the EPSS scores"
	case outages.EPSS != nil:
		problem = "the EPSS scores are from " + outages.EPSS.Date.Format(time.DateOnly)
	default:
		return nil
	}
	return section{{bold("Exploit data is outdated"), plain(": %s. For the cause, run ", problem), code("kubectl candor check", maxChatName), plain(".")}}
}

// listWithoutCVE returns the IDs that the KEV catalog cannot have, in sorted order.
func (t Tally) listWithoutCVE() []string {
	return slices.DeleteFunc(sets.List(t.ids), func(id string) bool { return strings.HasPrefix(id, "CVE-") })
}

func describeUnlisted(ids []string, total int) line {
	text := line{
		plain(": unknown for %d of %s, such as ", len(ids), countVulnerabilities(total)), code(cleanText(ids[0]), maxChatName),
		plain(", because the KEV catalog lists only CVE IDs."),
	}
	if len(ids) < total {
		text = append(text, plain(" The others have no known exploits."))
	}
	return text
}

func (o *Overview) describeProgress(windowSeconds int64) section {
	isEmpty := o.Vulnerabilities.isEmpty() && o.Checks.isEmpty() && o.ShortLived == 0
	if isEmpty || o.OmitsIDs {
		return nil
	}
	var sentences []string
	add := func(change string, t Tally, count func(int) string) {
		if n := t.countOccurrences(); n > 0 {
			sentences = append(sentences, fmt.Sprintf("%s of %s %s", findings.FormatCount(n, "occurrence"), count(len(t.ids)), change))
		}
	}
	add("fixed", o.Vulnerabilities.Fixed, countVulnerabilities)
	add("fixed", o.Checks.Fixed, countChecks)
	add("added", o.Vulnerabilities.New, countVulnerabilities)
	add("added", o.Checks.New, countChecks)
	add("no longer suppressed", o.Vulnerabilities.Unsuppressed, countVulnerabilities)
	add("no longer suppressed", o.Checks.Unsuppressed, countChecks)
	add("no longer reported", o.Vulnerabilities.Dropped, countVulnerabilities)
	if o.ShortLived > 0 {
		sentences = append(sentences, findings.FormatCount(o.ShortLived, "short-lived workload")+" ended")
	}
	period := "Since the last digest"
	if hours := (windowSeconds + 1800) / 3600; hours > 1 {
		period = fmt.Sprintf("Last %d hours", hours)
	}
	return section{{bold(period), plain(": %s.", cmp.Or(strings.Join(sentences, ", "), "nothing fixed or added"))}}
}

func (s Scans) describe(namespaceFlag string) section {
	command := line{plain(" See "), code("kubectl candor coverage "+namespaceFlag, maxChatName), plain(".")}
	accepted := counts{}.with(s.Accepted, "suppressed")
	scanned := line{bold("Scanned"), plain(": %d of %s%s.", s.Scanned, findings.FormatCount(s.Containers, "container"), accepted.inParentheses())}
	switch {
	case !s.StoppedTime.IsZero():
		latest := s.StoppedTime.UTC().Format(time.DateOnly)
		return section{{bold("Scans have stopped"), plain(": the latest is from %s, so the counts are outdated. Check that the scanner is running.", latest)}}
	case s.IsUnknown:
		return section{append(line{bold("Scanned"), plain(": unknown, because Candor could not list the Pods, or not in time.")}, command...)}
	case s.Containers == 0:
		return nil
	case s.Cause == "":
		return section{scanned}
	default:
		return section{slices.Concat(scanned, line{plain(" Most common cause: %s", s.Cause.Describe())}, command)}
	}
}
