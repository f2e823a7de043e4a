// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// A title is also the subject of a mail, so it must be true without the rest of the message. Only open problems show their severity and
// their exploits, so that a mail rule for "CRITICAL" or "exploited" matches no fix.

// maxTitleBytes keeps a title within Slack's limit for a header.
const maxTitleBytes = maxSlackHeader - len("…")

// title returns a text such as "prod: CVE-2026-1234 (CRITICAL, exploited) new in team-a".
func (m Message) title() string {
	scope := m.scope() + m.describeOwnerScope()
	switch {
	case m.Kind == KindGreeting:
		return m.withCluster("Candor is connected to " + m.scope())
	case m.Kind == KindBudgetExhausted:
		return m.withCluster("LLM budget exhausted in " + m.scope())
	case len(m.Alarms) > 0:
		return m.alarmsTitle()
	case m.Kind == KindUpdates && len(m.Steps) > 0:
		return m.withCluster(m.describeReviews() + " in " + scope)
	case m.Kind == KindUpdates:
		return m.withCluster(m.describeProposals() + " in " + scope)
	case m.Kind == KindSummary:
		return m.titleWithState("Findings in " + scope)
	case m.Kind == KindDigest && m.Digest != nil:
		return m.titleWithState("Digest for " + scope)
	case m.Kind == KindDigest:
		return m.titleWithState("Daily changes in " + scope)
	default:
		return fitTopics(m.withCluster(""), m.topics(), " in "+scope)
	}
}

func (m Message) scope() string { return cmp.Or(m.Namespace, "the cluster") }

// describeOwnerScope keeps a fix or a count from reading like that of all owners.
func (m Message) describeOwnerScope() string {
	switch hasUnnamed := m.Sink.Unowned || m.Sink.OtherOwners; {
	case len(m.Sink.Owners) == 1 && !hasUnnamed:
		return " (owner " + m.Sink.Owners[0] + ")"
	case len(m.Sink.Owners) > 0 || hasUnnamed:
		return " (selected owners)"
	default:
		return ""
	}
}

// withCluster puts the cluster first, because long titles are truncated.
func (m Message) withCluster(title string) string {
	if m.Cluster == "" {
		return title
	}
	return m.Cluster + ": " + title
}

// titleWithState adds the changes and what is open. Each part of a divided message has only one of them, or only the steps.
func (m Message) titleWithState(name string) string {
	prefix, topics := m.withCluster(name)+": ", m.topics()
	afterOpenProblems := slices.IndexFunc(topics, func(t topic) bool { return t.risk.total == 0 || t.class() == routineTopic })
	if afterOpenProblems < 0 {
		afterOpenProblems = len(topics)
	}
	topics = slices.Insert(topics, afterOpenProblems, m.stepTopics()...)

	switch {
	case m.Overview == nil && len(topics) == 0:
		return prefix + "next steps"
	case m.Overview == nil:
		return fitTopics(prefix, topics, "")
	case len(topics) == 0:
		return prefix + m.headline()
	default:
		return fitTopics(prefix, topics, "; "+m.headline())
	}
}

func (m Message) stepTopics() []topic {
	var topics []topic
	withdrawals := slices.DeleteFunc(slices.Clone(m.Steps), func(s Todo) bool { return s.Withdrawal == nil })
	if len(withdrawals) > 0 {
		topics = append(topics, topic{text: findings.FormatCount(len(withdrawals), "proposal") + " withdrawn"})
	}
	if m.Overview != nil && m.Overview.Failed > 0 {
		topics = append(topics, topic{text: findings.FormatCount(m.Overview.Failed, "failed update")})
	}
	if m.Overview != nil && m.Overview.Undeployed > 0 {
		topics = append(topics, topic{text: countFixes(m.Overview.Undeployed) + " merged but not deployed"})
	}
	if m.Overview != nil && len(m.Overview.Merges) > 0 {
		topics = append(topics, topic{text: countFixes(len(m.Overview.Merges)) + " merged by Candor"})
	}
	return topics
}

// headline returns a text such as "12 open vulnerabilities (2 CRITICAL, 1 exploited)".
func (m Message) headline() string {
	var state string
	o := m.Overview
	switch vulnerabilities, checks := len(o.Vulnerabilities.Open.ids), len(o.Checks.Open.ids); {
	case o.OmitsIDs:
		s := m.countedFindings()
		state = findings.FormatCount(s.Open, "open Finding") + s.describeRisks()
	case vulnerabilities > 0:
		state = fmt.Sprint(vulnerabilities, " open ", choose(vulnerabilities, "vulnerability", "vulnerabilities"))
		state += o.Vulnerabilities.describeUrgency()
	case checks > 0:
		state = findings.FormatCount(checks, "open failed check") + o.Checks.describeUrgency()
	default:
		state = m.describeOtherFindings()
	}
	if !o.Scans.StoppedTime.IsZero() {
		return "scans have stopped; " + state
	}
	return state
}

// describeOtherFindings is the headline without open vulnerabilities or checks. It names what could hide some.
func (m Message) describeOtherFindings() string {
	o := m.Overview
	var state counts
	switch {
	case o.Others > 0:
		state = counts{findings.FormatCount(o.Others, "open Finding")}
	case m.Sink.MinSeverity != "":
		state = counts{fmt.Sprintf("no open Findings at %s or above", m.Sink.MinSeverity)}
	default:
		state = counts{"no open Findings"}
	}
	if m.Digest != nil {
		state = state.with(m.Digest.Stale, "stale")
	}
	state = state.with(m.countedFindings().Suppressed, "suppressed")
	unscanned := max(o.Scans.Containers-o.Scans.Scanned-o.Scans.Accepted, 0)
	return state.with(unscanned, choose(unscanned, "container not scanned", "containers not scanned")).String()
}

// countedFindings returns the counts in a summary or a digest.
func (m Message) countedFindings() Summary {
	switch {
	case m.Digest != nil:
		return m.Digest.Summary
	case m.Summary != nil:
		return *m.Summary
	default:
		return Summary{}
	}
}

func (p Progress) describeUrgency() string {
	return counts{}.with(len(p.Critical.ids), findings.Critical.String()).with(len(p.Exploited.ids), "exploited").
		with(len(p.Overdue.ids), "overdue").inParentheses()
}

// risk is how urgent some open problems are. The zero value stands for problems that have ended.
type risk struct {
	total, exploited int
	// highest is the highest severity, which atHighest of the problems have.
	highest   findings.Rank
	atHighest int
}

func (r *risk) add(rank findings.Rank, isExploited bool) {
	r.total++
	if isExploited {
		r.exploited++
	}
	if rank > r.highest {
		r.highest, r.atHighest = rank, 0
	}
	if rank == r.highest {
		r.atHighest++
	}
}

// describe returns a text such as " (HIGH)" or " (2 CRITICAL, 1 exploited)". It omits a number that stands for all problems.
func (r risk) describe(showsExploits bool) string {
	var parts counts
	add := func(n int, name string) {
		if n > 0 && n == r.total {
			parts = append(parts, name)
		} else {
			parts = parts.with(n, name)
		}
	}
	add(r.atHighest, r.highest.String())
	if showsExploits {
		add(r.exploited, "exploited")
	}
	return parts.inParentheses()
}

// topic is one statement in a title, such as "3 vulnerabilities (HIGH) new".
type topic struct {
	text string
	risk risk
	// isRoutine is true if the sink already knows the IDs from other workloads.
	isRoutine bool
}

// Classes of topics, in the order of a title.
const (
	exploitTopic = iota
	ordinaryTopic
	routineTopic
)

func (t topic) class() int {
	switch {
	case t.risk.exploited > 0:
		return exploitTopic
	case t.isRoutine:
		return routineTopic
	default:
		return ordinaryTopic
	}
}

func compareTopics(a, b topic) int {
	return cmp.Or(cmp.Compare(a.class(), b.class()), cmp.Compare(b.risk.highest, a.risk.highest))
}

// topics returns what has happened, the most urgent first.
func (m Message) topics() []topic {
	_, single := m.partitionEvents()
	singleSecrets, singleOthers := splitSecrets(single)
	secrets, others := splitSecrets(m.Events)

	topics := slices.Concat(
		GroupEntries(secrets).topics(describeSecretIDs), eventTopics(singleSecrets, " about exposed secrets"),
		newsTopics(m.News), GroupEntries(others).topics(describeEntryIDs), eventTopics(singleOthers, ""))
	slices.SortStableFunc(topics, compareTopics)
	return topics
}

// fitTopics omits whole topics instead of truncating one, which could lose its verb. It always keeps the first.
func fitTopics(prefix string, topics []topic, suffix string) string {
	if len(topics) == 0 {
		return prefix + "Changes" + suffix
	}
	var texts []string
	for _, t := range topics {
		texts = append(texts, t.text)
	}
	title := prefix + strings.Join(texts, "; ") + suffix
	for kept := len(texts) - 1; kept > 0 && len(title) > maxTitleBytes; kept-- {
		title = prefix + strings.Join(texts[:kept], "; ") + "; other changes" + suffix
	}
	return title
}

func newsTopics(lines []NewsLine) []topic {
	var topics []topic
	for _, change := range newsOrder {
		ids := map[string]NewsID{}
		var workloads, unscanned []*Workload
		for _, l := range lines {
			switch {
			case l.Change != change:
			case change.IsAboutWorkloads():
				workloads = append(workloads, l.Workloads...)
			case l.IDs[0].IsMissingScan:
				unscanned = append(unscanned, l.Workloads...)
			default:
				addIDs(ids, l.IDs)
			}
		}
		if len(ids) > 0 {
			topics = append(topics, idTopic(change, slices.Collect(maps.Values(ids))))
		}
		if len(workloads) > 0 {
			topics = append(topics, topic{text: findings.FormatCount(countWorkloads(workloads), "workload") + " " + newsWording[change].title, isRoutine: true})
		}
		if len(unscanned) > 0 {
			topics = append(topics, scansTopic(change, countWorkloads(unscanned)))
		}
	}
	return topics
}

// addIDs keeps the highest severity of an ID that several lines have.
func addIDs(byKey map[string]NewsID, ids []NewsID) {
	for _, id := range ids {
		other := byKey[id.Key]
		id.Rank, id.IsExploited = max(id.Rank, other.Rank), id.IsExploited || other.IsExploited
		byKey[id.Key] = id
	}
}

func idTopic(change NewsChange, ids []NewsID) topic {
	var r risk
	for _, id := range ids {
		if change.IsAboutOpenIDs() {
			r.add(id.Rank, id.IsExploited)
		}
	}
	return topic{describeSubject(ids) + r.describe(!change.isAboutExploit()) + " " + newsWording[change].title, r, change.IsOnlyDaily()}
}

func scansTopic(change NewsChange, workloads int) topic {
	state := " now scanned"
	switch {
	case change.IsAboutDeadline():
		state = " not scanned and " + newsWording[change].title
	case change.IsAboutOpenIDs():
		state = " not scanned"
	}
	return topic{text: findings.FormatCount(workloads, "workload") + state, isRoutine: change.IsOnlyDaily()}
}

func describeSubject(ids []NewsID) string {
	hasChecks := slices.ContainsFunc(ids, func(id NewsID) bool { return id.IsCheck })
	hasVulnerabilities := slices.ContainsFunc(ids, func(id NewsID) bool { return !id.IsCheck })
	switch {
	case hasChecks && hasVulnerabilities:
		return findings.FormatCount(len(ids), "problem")
	case hasChecks:
		return countChecks(len(ids))
	case len(ids) == 1 && simpleID.MatchString(ids[0].ID):
		return ids[0].ID
	default:
		return countVulnerabilities(len(ids))
	}
}

func (m MessageEntries) topics(describe func([]NewsID) string) []topic {
	var topics []topic
	for _, change := range changeOrder {
		ids := m.idsWith(change)
		var r risk
		for _, id := range ids {
			if change != candorv1alpha1.ChangeFixed {
				r.add(id.Rank, id.IsExploited)
			}
		}
		if len(ids) == 0 {
			continue
		}
		text := describe(ids) + r.describe(true) + " " + changeNames[change].title
		if change == candorv1alpha1.ChangeFixed { // other Findings can still have the ID
			text += " in " + findings.FormatCount(m.countWorkloadsWith(change), "workload")
		}
		topics = append(topics, topic{text: text, risk: r})
	}
	return topics
}

func (m MessageEntries) idsWith(change candorv1alpha1.Change) []NewsID {
	ids := map[string]NewsID{}
	for _, c := range m.Entries {
		if c.Change == change {
			addIDs(ids, []NewsID{{ID: c.ID, Key: c.ID, Entry: urgency.Entry{Rank: findings.RankOf(string(c.Severity)), IsExploited: c.Exploited}}})
		}
	}
	return slices.Collect(maps.Values(ids))
}

func (m MessageEntries) countWorkloadsWith(change candorv1alpha1.Change) int {
	var affected []EntryFinding
	for _, c := range m.Entries {
		if c.Change == change {
			affected = append(affected, c.Findings...)
		}
	}
	return len(workloadNames(affected))
}

func describeEntryIDs(ids []NewsID) string {
	if len(ids) == 1 && simpleID.MatchString(ids[0].ID) {
		return ids[0].ID
	}
	return findings.FormatCount(len(ids), "ID")
}

func eventTopics(events []Event, about string) []topic {
	topics := suppressedEntryTopics(events, about)
	for _, named := range eventNames {
		var r risk
		for _, e := range events {
			if e.chatType() == named.event && !e.suppressesEntries() {
				r.add(findings.RankOf(string(e.Severity)), len(e.Exploited) > 0)
			}
		}
		count := r.total
		if named.event == candorv1alpha1.EventResolved {
			r = risk{}
		}
		if count > 0 {
			text := findings.FormatCount(count, "Finding") + about + r.describe(named.event != candorv1alpha1.EventExploited) + " " + named.name
			topics = append(topics, topic{text: text, risk: r})
		}
	}
	return topics
}

// suppressesEntries reports whether e is about a Suppression of single entries, which need not hide the Finding.
func (e Event) suppressesEntries() bool { return e.Suppressed != nil && !e.Suppressed.WholeFinding }

// suppressedEntryTopics returns a topic such as "CVE-2026-1234 (HIGH) suppressed" or "Entries of 2 Findings (HIGH) suppressed", or none.
func suppressedEntryTopics(events []Event, about string) []topic {
	var r risk
	ids := sets.New[string]()
	for _, e := range events {
		if e.suppressesEntries() {
			r.add(findings.RankOf(string(e.Severity)), len(e.Suppressed.Exploited) > 0)
			ids.Insert(e.Suppressed.IDs...)
		}
	}
	if r.total == 0 {
		return nil
	}

	subject := "Entries of " + findings.FormatCount(r.total, "Finding") + about
	if id := sets.List(ids); len(id) == 1 && simpleID.MatchString(id[0]) && about == "" {
		subject = id[0]
		r = risk{total: 1, exploited: min(r.exploited, 1), highest: r.highest, atHighest: 1}
	}
	return []topic{{text: subject + r.describe(true) + " suppressed", risk: r}}
}

// describeProposals returns a text such as "2 image updates (1 trade-off) proposed for CRITICAL vulnerabilities". It counts no
// removed vulnerabilities, because a title has no room for the added ones.
func (m Message) describeProposals() string {
	var highest findings.Rank
	var exploited, tradeOffs int
	byRank := map[findings.Rank]int{}
	for _, u := range m.Updates {
		if u.Step.IsTradeOff {
			tradeOffs++
		}
		if u.Proposal == nil || u.Proposal.Removed == nil {
			continue
		}

		rank := HighestRank(u.Proposal.Removed.BySeverity)
		highest = max(highest, rank)
		byRank[rank]++
		if u.Proposal.Removed.Exploited > 0 {
			exploited++
		}
	}

	text := findings.FormatCount(len(m.Updates), "image update") +
		counts{}.with(tradeOffs, choose(tradeOffs, "trade-off", "trade-offs")).inParentheses() + " proposed"
	withPurpose := func(count int, kind string) string {
		if count < len(m.Updates) {
			return fmt.Sprintf("%s, %d of them for %s vulnerabilities", text, count, kind)
		}
		return text + " for " + kind + " vulnerabilities"
	}

	switch {
	case exploited > 0:
		return withPurpose(exploited, "exploited")
	case highest != findings.Unknown:
		return withPurpose(byRank[highest], highest.String())
	default:
		return text
	}
}

// describeReviews counts m's Steps, which need a review because of a rollout elsewhere, or no longer need one.
func (m Message) describeReviews() string {
	all := 0
	for _, step := range m.Steps {
		all += 1 + step.Alike
	}

	if m.Steps[0].Recovery != nil {
		return findings.FormatCount(all, "image update") + " recovered"
	}
	return findings.FormatCount(all, "image update") + " to review"
}
