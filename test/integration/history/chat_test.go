// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// post is a message in a Slack channel.
type post struct {
	time        time.Time
	title, text string
	lines       []chatLine
}

func (p post) isSummary() bool { return strings.HasPrefix(p.title, "Findings in") }

func (p post) isDaily() bool {
	return strings.HasPrefix(p.title, "Digest") || strings.HasPrefix(p.title, "Daily changes")
}

// chatLine is a line about the vulnerabilities of one package.
type chatLine struct {
	pkg, verb string
	ids       []string
	// hasMore is true if the line counts further IDs.
	hasMore bool
	// workloads is the number of workloads that the line names or counts.
	workloads int
}

var (
	linePattern = regexp.MustCompile("^\\*[A-Z]+\\*(?: `(.+?)`)?.*?: (.+?)( and \\d+ more)? ((?:is|are|became|now|can|was|were|has|have) .+?) (\\d+|the same) workloads?\\.")
	linkPattern = regexp.MustCompile(`<https://[^|]+\|([^>]+)>`)
	idPattern   = regexp.MustCompile(`(CVE|GHSA)-\d+-\d+`)
)

func parsePost(body []byte, now time.Time) post {
	var m struct {
		Text   string
		Blocks []struct{ Text struct{ Text string } }
	}
	must(0, json.Unmarshal(linkPattern.ReplaceAll(body, []byte("$1")), &m))
	p := post{time: now, title: m.Blocks[0].Text.Text, text: m.Text}
	for _, block := range m.Blocks[1:] {
		parts := linePattern.FindStringSubmatch(block.Text.Text)
		if parts == nil {
			continue
		}
		line := chatLine{pkg: parts[1], ids: idPattern.FindAllString(parts[2], -1), hasMore: parts[3] != "", verb: parts[4]}
		if parts[5] == "the same" {
			line.workloads = p.lines[len(p.lines)-1].workloads
		} else {
			line.workloads = must(strconv.Atoi(parts[5]))
		}
		p.lines = append(p.lines, line)
	}
	return p
}

// fact returns "" for a line about a deadline, or about a fixed or suppressed ID.
func (l chatLine) fact() fact {
	switch has := func(words string) bool { return strings.Contains(l.verb, words) }; {
	case l.isHiddenExploit():
		return ""
	case has("new in"), has("found in"), has("no longer suppressed"), l.isReturn(), l.isSpread():
		return present
	case has("more severe"):
		return severe
	case has("can now be fixed"):
		return fixable
	case has("known exploits"):
		return exploited
	default:
		return ""
	}
}

func (l chatLine) isReturn() bool { return strings.Contains(l.verb, "back in") }

func (l chatLine) isSpread() bool { return strings.Contains(l.verb, "deployed to") }

func (l chatLine) isHiddenExploit() bool { return strings.Contains(l.verb, "exploits, but") }

// receivePost counts only the messages that are sent at once. The daily message is too late for a first sighting.
func (s *simulation) receivePost(to *sink, body []byte) {
	p := parsePost(body, s.clock.Now())
	if strings.HasPrefix(p.title, "Candor is connected") {
		to.greetings++
		return
	}
	to.posts = append(to.posts, p)
	switch {
	case p.isSummary():
		s.receiveSummary(to)
		s.receiveNamedExploits(to, p)
	case p.isDaily():
		s.counts["daily line"] += len(p.lines)
	default:
		s.receiveLines(to, p)
	}
}

// receiveNamedExploits notes the IDs that a summary names as exploited, however recent that fact is.
func (s *simulation) receiveNamedExploits(to *sink, summary post) {
	_, rest, _ := strings.Cut(summary.text, "*Exploited*: ")
	line, _, _ := strings.Cut(rest, "\n")
	for _, id := range idPattern.FindAllString(line, -1) {
		for _, w := range s.workloads {
			if s.canHold(to, w, id, exploited) && !w.sightings[id].isSuppressed {
				to.belief(w, id, exploited).isTold = true
			}
		}
	}
}

func (s *simulation) receiveLines(to *sink, p post) {
	first := s.workloads[0]
	for _, line := range p.lines {
		for _, id := range line.ids {
			s.logf(first, id, "%s received %q", to.name, line.verb)
			switch {
			case line.isReturn():
				s.checkReturn(to, id)
			case line.isSpread() && s.kev[id].IsZero():
				s.failAbout(first, id, "%s received a deployment of an ID without exploits", to.name)
			case line.isSpread():
			case line.isHiddenExploit():
				s.checkHiddenExploit(to, id)
			case line.fact() != "":
				s.receiveFact(to, first, id, line.fact())
			case strings.Contains(line.verb, "no longer found"):
				s.checkFixedEverywhere(to, id)
			}
		}
	}
	for _, line := range p.lines {
		for _, id := range line.ids {
			if line.fact() != "" {
				s.markTold(to, first, id, line.fact())
			}
		}
	}
	for _, a := range s.advisories {
		isCounted := slices.ContainsFunc(p.lines, func(l chatLine) bool { return l.hasMore && l.fact() != "" && (l.pkg == a.pkg || l.pkg == "") })
		if isCounted || strings.Contains(p.text, " more change") {
			for _, w := range s.workloads {
				s.waive(to, w, a.id)
			}
		}
	}
}

func (s *simulation) checkHiddenExploit(to *sink, id string) {
	isHidden := func(w *workload) bool { return to.governs(w) && w.sightings[id] != nil && w.sightings[id].isSuppressed }
	if s.kev[id].IsZero() || !slices.ContainsFunc(s.workloads, isHidden) {
		s.failAbout(s.workloads[0], id, "%s was told that the ID is suppressed and exploited", to.name)
	}
	for _, w := range s.workloads {
		to.belief(w, id, present).isAllClear = false
	}
}

// checkFixedEverywhere reads the scanner's reports, because no severity, policy or Suppression makes an ID absent.
func (s *simulation) checkFixedEverywhere(to *sink, id string) {
	for _, w := range s.workloads {
		isReported := slices.ContainsFunc(w.report, func(e entry) bool { return e.id == id })
		if isReported && to.governs(w) && to.selectsOwner(s.ownerOf(w)) {
			s.failAbout(w, id, "%s was told that the ID is fixed everywhere", to.name)
		}
	}
	s.counts["fixed everywhere"]++
	for _, w := range s.workloads { // a return must be announced, unless Candor cannot know that the sink has this message
		b := to.belief(w, id, present)
		b.isAllClear = true
		to.lastBeliefs = append(to.lastBeliefs, b)
	}
}

func (s *simulation) checkReturn(to *sink, id string) {
	if !slices.ContainsFunc(s.workloads, func(w *workload) bool { return s.canHold(to, w, id, present) }) {
		s.failAbout(s.workloads[0], id, "%s received a return, but its policy selects no such ID", to.name)
	}
	s.counts["all-clear taken back"]++
}
