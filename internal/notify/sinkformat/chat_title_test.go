// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

var (
	high              = urgency.Entry{Rank: findings.High, IsFixable: true}
	critical          = urgency.Entry{Rank: findings.Critical, IsFixable: true}
	exploitedMedium   = urgency.Entry{Rank: findings.Medium, IsExploited: true}
	exploitedCritical = urgency.Entry{Rank: findings.Critical, IsExploited: true}
)

func lineWith(change NewsChange, entries ...urgency.Entry) NewsLine {
	l := NewsLine{Change: change, Workloads: []*Workload{{Resource: Resource{Kind: "Deployment", Name: "web"}}}}
	for i, e := range entries {
		id := fmt.Sprint("CVE-", i+1)
		l.AddID(NewsID{ID: id, Key: id, Entry: e}, l.Workloads)
	}
	return l
}

func overviewWith(open, critical, exploited int) *Overview {
	o := &Overview{}
	for tally, n := range map[*Tally]int{&o.Vulnerabilities.Open: open, &o.Vulnerabilities.Critical: critical, &o.Vulnerabilities.Exploited: exploited} {
		for i := range n {
			tally.Add([]string{fmt.Sprint(i)}, Places{Single: 1})
		}
	}
	return o
}

func TestTitles(t *testing.T) {
	news := func(lines ...NewsLine) Message { return Message{Kind: KindEntries, News: lines} }
	digest := func(o *Overview, lines ...NewsLine) Message {
		return Message{Kind: KindDigest, Digest: &Digest{}, Overview: o, News: lines}
	}
	update := func(removed candorv1alpha1.VulnerabilitySet, isTradeOff bool) Update {
		return Update{Proposal: &candorv1alpha1.Candidate{Removed: &removed}, Step: nextstep.Step{IsTradeOff: isTradeOff}}
	}
	owned := news(lineWith(NewsFixed, high))
	owned.Sink.Owners = []string{"payments"}
	hidden := digest(&Overview{})
	hidden.Sink.MinSeverity, hidden.Digest.Stale, hidden.Digest.Suppressed = "CRITICAL", 3, 4
	for want, m := range map[string]Message{
		"Digest for the cluster: no open Findings at CRITICAL or above, 3 stale, 4 suppressed": hidden,
		"CVE-1 (HIGH) new in the cluster":                                news(lineWith(NewsNew, high)),
		"CVE-1 (CRITICAL, exploited) new in the cluster":                 news(lineWith(NewsNew, exploitedCritical)),
		"3 vulnerabilities (1 CRITICAL, 1 exploited) new in the cluster": news(lineWith(NewsNew, exploitedMedium, critical, high)),
		"CVE-1 (MEDIUM) now exploited in the cluster":                    news(lineWith(NewsExploited, exploitedMedium)),
		"CVE-1 (HIGH) now fixable in the cluster":                        news(lineWith(NewsFixAvailable, high)),
		"CVE-1 no longer found in the cluster":                           news(lineWith(NewsFixed, exploitedCritical)),
		"CVE-1 no longer found in the cluster (owner payments)":          owned,
		"CVE-1 (CRITICAL) overdue; CVE-1 (HIGH) new in the cluster":      news(lineWith(NewsNew, high), lineWith(NewsOverdue, critical)),
		"2 Findings (1 CRITICAL) new; 1 Finding resolved in the cluster": {Kind: KindEvents, Events: []Event{
			{Type: "Resolved", Severity: "CRITICAL"}, {Type: "Created", Severity: "HIGH"}, {Type: "Created", Severity: "CRITICAL"},
		}},
		"Digest for the cluster: 2 vulnerabilities fixed in some workloads; 253 open vulnerabilities (12 CRITICAL, 2 exploited)": digest(
			overviewWith(253, 12, 2), lineWith(NewsFixedInSome, high, high)),
		"Digest for the cluster: 1 open vulnerability":                      digest(overviewWith(1, 0, 0)),
		"Digest for the cluster: 2 open Findings, 2 containers not scanned": digest(&Overview{Others: 2, Scans: Scans{Containers: 3, Scanned: 1}}),
		"Digest for the cluster: scans have stopped; no open Findings":      digest(&Overview{Scans: Scans{StoppedTime: time.Unix(1, 0)}}),
		"Digest for the cluster: next steps":                                digest(nil),
		"Daily changes in the cluster: 1 workload with known problems deleted": {
			Kind: KindDigest, News: []NewsLine{lineWith(NewsDeleted, critical)},
		},
		"2 image updates (1 trade-off) proposed, 1 of them for exploited vulnerabilities in the cluster": {Kind: KindUpdates, Updates: []Update{
			update(candorv1alpha1.VulnerabilitySet{Exploited: 1}, true), update(candorv1alpha1.VulnerabilitySet{}, false),
		}},
		"1 image update proposed for HIGH vulnerabilities in the cluster": {Kind: KindUpdates, Updates: []Update{
			update(candorv1alpha1.VulnerabilitySet{BySeverity: candorv1alpha1.SeverityCounts{High: 1, Low: 2}}, false),
		}},
	} {
		NewWithT(t).Expect(m.title()).To(Equal(want))
	}
}

func TestEveryCombinationOfNewsHasAWholeTitleWithItsMostUrgentChange(t *testing.T) {
	g := NewWithT(t)
	for _, change := range newsOrder {
		g.Expect(newsWording[change].title).NotTo(BeEmpty(), string(change))
	}
	overview := overviewWith(253, 12, 0)
	for combination := 1; combination < 1<<len(newsOrder); combination++ {
		var lines []NewsLine
		var urgent NewsChange
		for i := len(newsOrder) - 1; i >= 0; i-- { // the last open change, which would come last, gets the exploited ID
			switch change := newsOrder[i]; {
			case combination&(1<<i) == 0:
			case urgent == "" && change.IsAboutOpenIDs():
				urgent, lines = change, append(lines, lineWith(change, exploitedMedium))
			case change.IsAboutOpenIDs():
				lines = append(lines, lineWith(change, high, high))
			default:
				lines = append(lines, lineWith(change, exploitedCritical))
			}
		}
		m, prefix, suffix := Message{Kind: KindEntries, News: lines}, "", " in the cluster"
		if combination%3 == 0 {
			m.Kind, m.Digest, m.Overview = KindDigest, &Digest{}, overview
			prefix, suffix = "Digest for the cluster: ", "; 253 open vulnerabilities (12 CRITICAL)"
		}
		title := m.title()
		statements := strings.Split(strings.TrimSuffix(strings.TrimPrefix(title, prefix), suffix), "; ")
		if problem := checkStatements(statements, lines, urgent); problem != "" || len(title) > maxTitleBytes {
			t.Fatalf("%q, with %d bytes, %s", title, len(title), problem)
		}
	}
}

// checkStatements returns what is wrong with the statements of a title, if anything.
func checkStatements(statements []string, lines []NewsLine, urgent NewsChange) string {
	isShortened := statements[len(statements)-1] == "other changes"
	if isShortened {
		statements = statements[:len(statements)-1]
	}
	for _, statement := range statements {
		hasVerb := false
		for _, l := range lines {
			hasVerb = hasVerb || strings.HasSuffix(statement, " "+newsWording[l.Change].title)
		}
		if !hasVerb || strings.Contains(statement, "CRITICAL") {
			return "has a statement without its change, or with the severity of a fix"
		}
	}
	first := statements[0]
	isUrgentFirst := strings.HasSuffix(first, newsWording[urgent].title) && strings.Contains(first, "MEDIUM") && strings.Contains(first, "exploited")
	switch {
	case isShortened == (len(statements) == len(lines)):
		return "does not show whether it omits changes"
	case urgent != "" && !isUrgentFirst:
		return "does not begin with the exploited vulnerability"
	default:
		return ""
	}
}

func TestNewsEndsWithTheStepForItsMostUrgentProblem(t *testing.T) {
	check, deleted := lineWith(NewsNew, high), lineWith(NewsNew, high)
	check.IDs[0].ID, check.IDs[0].IsCheck, deleted.Workloads[0].IsDeleted = "KSV017", true, true
	for want, l := range map[string]NewsLine{
		"Next step: To see how to remove CVE-1, run kubectl candor fix web-1 -n team-a":                             lineWith(NewsNew, high),
		"Next step: Mitigate CVE-1, because it has no fix yet. For details, run kubectl candor fix web-1 -n team-a": lineWith(NewsNew, exploitedMedium),
		"Next step: To see how to fix KSV017, run kubectl candor fix web-1 -n team-a":                               check,
		"Next step: To see the history of CVE-1, run kubectl candor why web-1 -n team-a":                            deleted,
		"Deployment/web": lineWith(NewsFixed, high),
	} {
		l.Workloads[0].Finding.Namespace, l.Workloads[0].Finding.Name = "team-a", "web-1"
		id := l.IDs[0]
		l.IDs = nil
		l.AddID(id, l.Workloads)

		m := Message{Kind: KindEntries, News: []NewsLine{l}}
		NewWithT(t).Expect(m.describe(maxChatItems).text()).To(HaveSuffix("\n" + want))
	}
}

func TestOnlyAWhollySuppressedFindingIsTitledAsSuppressed(t *testing.T) {
	suppressed := func(isWhole bool, ids ...string) Event {
		return Event{Type: "Suppressed", Severity: "HIGH", Suppressed: &SuppressedEntries{IDs: ids, Total: len(ids), WholeFinding: isWhole}}
	}

	for want, events := range map[string][]Event{
		"1 Finding (HIGH) suppressed":            {suppressed(true, "CVE-1")},
		"CVE-1 (HIGH) suppressed":                {suppressed(false, "CVE-1"), suppressed(false, "CVE-1")},
		"Entries of 1 Finding (HIGH) suppressed": {suppressed(false, "CVE-1", "CVE-2")},
	} {
		NewWithT(t).Expect(Message{Kind: KindEvents, Events: events}.title()).To(Equal(want + " in the cluster"))
	}
}
