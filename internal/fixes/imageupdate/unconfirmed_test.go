// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// debianWith is like newReport. The package "lib" is a library, and all others belong to the system.
func debianWith(release, entries string) *findings.Report {
	report := newReport("debian", entries)
	report.OSMajor = release
	for i, e := range report.Entries {
		report.Entries[i].Part = findings.PartApplication
		if e.Package != "lib" {
			report.Entries[i].Part = findings.PartOS
		}
	}
	return report
}

func judgeAgainst(running *findings.Report, tag string, report *findings.Report) candorv1alpha1.Candidate {
	return judgeFrom(findings.Medium, running, tag, report)
}

func judgeFrom(minRank findings.Rank, running *findings.Report, tag string, report *findings.Report) candorv1alpha1.Candidate {
	baseline := Baseline{Report: running, Wanted: sets.New[string](), Filter: policy.Filter{MinRank: minRank}}
	for _, e := range baseline.Filter.Select(running.Entries).Entries {
		baseline.Wanted.Insert(e.ID)
	}
	return baseline.Judge(candorv1alpha1.Candidate{Tag: tag, Digest: tag}, report)
}

func TestRemovalsAreUnconfirmedIfARebuildDoesNotExplainTheSilence(t *testing.T) {
	const fixable = "KEV1/HIGH/ssl A/HIGH/zlib L/HIGH/lib "
	for name, test := range map[string]struct {
		running string
		report  *findings.Report
		want    int
	}{
		"a rebuild that fixes everything":       {fixable, debianWith("12", ""), 0},
		"another release without entries":       {fixable, debianWith("13", ""), 2},
		"another release with an entry":         {fixable, debianWith("13", "N/LOW/bash"), 0},
		"a vanished entry that had no fix":      {fixable + "U/LOW/unfixed", debianWith("12", ""), 2},
		"another release, and only libraries":   {"L/HIGH/lib", debianWith("13", ""), 0},
		"one ID in a library and in the system": {"A/HIGH/zlib A/CRITICAL/lib", debianWith("13", ""), 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := judgeAgainst(debianWith("12", test.running), "1.1.0", test.report)

			g.Expect(c.Verdict).To(Equal(candorv1alpha1.VerdictBetter))
			g.Expect(c.Removed.Total - confirmedRemovals(&c).Total).To(BeEquivalentTo(test.want))
			g.Expect(c.RemovesAllFixable).To(Equal(test.want == 0))
			g.Expect(strings.Contains(c.Message, UnconfirmedCause)).To(Equal(test.want > 0))
		})
	}
}

func TestHiddenEntriesBelowThePolicysSeverityOffsetNoAddition(t *testing.T) {
	running := debianWith("12", "L/CRITICAL/lib A/HIGH/zlib U/HIGH/unfixed")
	c := judgeFrom(findings.Critical, running, "1.1.0", debianWith("13", "N/HIGH/lib M/HIGH/lib O/HIGH/lib"))
	NewWithT(t).Expect(c.Verdict).To(Equal(candorv1alpha1.VerdictTradeOff))
}

func TestASystemWithoutDataIsNotComparable(t *testing.T) {
	g := NewWithT(t)
	running, unread := debianWith("12", "KEV1/HIGH/ssl L/HIGH/lib"), debianWith("forky/sid", "")
	earlier := judgeAgainst(running, "1.1.0", debianWith("12", ""))
	unread.IsOSUnsupported = true

	c := judgeAgainst(running, "1.1.0", unread)
	g.Expect(c.Reason).To(Equal(candorv1alpha1.UnknownNotComparable))

	status := &candorv1alpha1.ImageUpdateStatus{
		Proposal: &earlier, Candidates: []candorv1alpha1.Candidate{c},
		PullRequest: &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "1.1.0"},
	}
	g.Expect(Choose(status)).To(BeNil(), "an open pull request must lose the verdict of an earlier version")

	onlyLibraries := debianWith("forky/sid", "L/HIGH/lib")
	onlyLibraries.IsOSUnsupported = true
	g.Expect(judgeAgainst(onlyLibraries, "1.1.0", unread).Verdict).To(Equal(candorv1alpha1.VerdictBetter), "neither image has data")
}

func TestAFixedExploitInALibraryIsNamedOnASystemWithoutData(t *testing.T) {
	const advice = "Try the tag 1.1.0, which removes the exploited KEV1 from a library"
	for name, test := range map[string]struct{ running, candidate, want string }{
		"a fixed library":          {"KEV1/HIGH/lib A/HIGH/ssl", "", advice + ". Check its system packages yourself"},
		"an addition":              {"KEV1/HIGH/lib", "N/HIGH/lib", advice + ", and adds 1 vulnerability (1 high)."},
		"the same library":         {"KEV1/HIGH/lib", "KEV1/HIGH/lib", ""},
		"another exploit":          {"KEV1/HIGH/lib", "KEV2/LOW/lib", ""},
		"an exploit in the system": {"KEV1/HIGH/ssl L/HIGH/lib", "", ""},
		"an exploit in both":       {"KEV1/HIGH/ssl KEV1/HIGH/lib", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, u, unread := NewWithT(t), updateWith(""), debianWith("forky/sid", test.candidate)
			unread.IsOSUnsupported = true
			u.Status.Candidates = []candorv1alpha1.Candidate{judgeAgainst(debianWith("12", test.running), "1.1.0", unread)}

			g.Expect(ChooseFor(u, nil)).To(BeNil())
			conclusion := Conclude(u, SearchFacts{})
			g.Expect(conclusion.Message).NotTo(Or(ContainSubstring("wait"), ContainSubstring("KEV1")))
			if test.want == "" {
				g.Expect(LaterRelease(u)).To(BeNil())
				g.Expect(conclusion.Reason).To(Equal(candorv1alpha1.ReasonScanIncomplete))
				return
			}
			g.Expect(conclusion.Reason).To(Equal(candorv1alpha1.ReasonNoBetterImage))
			g.Expect(AdviseLaterRelease(u, LaterRelease(u), "").Message).To(HavePrefix(test.want))

			u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.1", Removed: &candorv1alpha1.VulnerabilitySet{Total: 1}}
			g.Expect(DescribeLaterRelease(u)).To(HavePrefix("Decide whether to upgrade to the tag 1.1.0"))
			u.Status.Proposal.Removed.Exploited = 1
			g.Expect(DescribeLaterRelease(u)).To(BeEmpty(), "the proposal removes the exploit too")
		})
	}
}

func TestUnconfirmedRemovalsEndNoSearch(t *testing.T) {
	g := NewWithT(t)
	running := debianWith("12", "KEV1/HIGH/ssl A/HIGH/zlib")
	running.Entries[0].Exploit.DateAdded = "2027-01-01"
	silent := judgeAgainst(running, "1.0.2", debianWith("13", ""))
	u := updateWith("scan: {}")
	u.Spec.Urgency = silent.Urgency
	u.Status.Candidates = []candorv1alpha1.Candidate{silent, {Tag: "1.0.1", Digest: "1.0.1"}}
	now := time.Date(2027, time.January, 2, 0, 0, 0, 0, time.UTC)

	g.Expect(PlanScan(u, nil, now).Due).To(Equal([]int{1}))

	u.Status.Candidates = u.Status.Candidates[:1]
	u.Status.SetOffer(Choose(&u.Status))
	g.Expect(u.Status.Proposal).To(haveTag("1.0.2"), "the only candidate")
	g.Expect(AwaitsFixForNewExploit(u, now)).To(BeTrue())

	adding := judgeAgainst(running, "1.0.2", debianWith("13", "N/LOW/lib"))
	g.Expect(HasAdditions(adding)).To(BeTrue(), "an addition can become exploited")
}

// randomEntries returns entries for newReport in the given packages.
func randomEntries(random *rand.Rand, prefix string, count int, packages ...string) []string {
	pick := func(items ...string) string { return items[random.IntN(len(items))] }

	var entries []string
	for i := range count {
		id := fmt.Sprint(pick("KEV", "CVE", "CVE", "CVE", "CVE"), prefix, i)
		entries = append(entries, id+"/"+pick("LOW", "MEDIUM", "HIGH", "CRITICAL")+"/"+pick(packages...))
	}
	return entries
}

// The candidates add only libraries. Nothing can reveal a vulnerability that only the unread system has.
func TestHidingSystemEntriesNeverMakesACandidateWin(t *testing.T) {
	g := NewWithT(t)
	contests := 0

	for seed := range uint64(6000) {
		random := rand.New(rand.NewPCG(seed, 0))
		present := randomEntries(random, "old", 2+random.IntN(6), "ssl", "unfixed", "lib")
		running := debianWith("12", strings.Join(present, " "))
		publish := func(release string) *findings.Report {
			kept := slices.DeleteFunc(slices.Clone(present), func(string) bool { return random.IntN(2) == 0 })
			return debianWith(release, strings.Join(slices.Concat(kept, randomEntries(random, "new", random.IntN(4), "lib")), " "))
		}

		minRank := []findings.Rank{findings.Medium, findings.High, findings.Critical}[random.IntN(3)]
		rival := judgeFrom(minRank, running, "rival", publish("12"))
		truth := publish([]string{"12", "13"}[random.IntN(2)])
		hidden := *truth
		hidden.Entries = slices.DeleteFunc(slices.Clone(truth.Entries), findings.Entry.IsInSystem)

		hadNoFix := strings.Contains(strings.Join(present, " "), "unfixed")
		ruleApplies := hadNoFix || truth.OSMajor != running.OSMajor
		if !ruleApplies || !rival.Verdict.IsGain() || rival.Unconfirmed != nil {
			continue
		}
		contests++

		honest, blind := judgeFrom(minRank, running, "subject", truth), judgeFrom(minRank, running, "subject", &hidden)
		wins := func(c candorv1alpha1.Candidate) bool {
			return Choose(&candorv1alpha1.ImageUpdateStatus{Candidates: []candorv1alpha1.Candidate{c, rival}}).Tag == c.Tag
		}
		if wins(blind) {
			g.Expect(wins(honest)).To(BeTrue(), "seed %d: the candidate wins only because it is not read", seed)
		}
		if blind.Verdict.IsGain() && Supersedes(&blind, &rival) {
			g.Expect(Supersedes(&honest, &rival)).To(BeTrue(), "seed %d: it replaces a pull request only because it is not read", seed)
		}
	}
	g.Expect(contests).To(BeNumerically(">", 500))
}
