// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/golden"
)

const (
	withExploit = "KEV1/HIGH/curl"
	withRoutine = "B/HIGH/zlib"
	withBoth    = withExploit + " " + withRoutine
)

// scanReleases follows the plans for an image that has both vulnerabilities, and returns the scanned tags. Other tags are clean.
func scanReleases(u *candorv1alpha1.ImageUpdate, entriesByTag map[string]string) (scanned []string) {
	baseline := newBaseline("alpine")
	baseline.Report = newReport("alpine", withBoth)
	for range MaxStored {
		plan := PlanScan(u, nil, time.Time{})
		u.Status.Candidates = plan.Candidates
		for _, i := range plan.Due {
			c := plan.Candidates[i]
			u.Status.Candidates[i] = baseline.Judge(c, newReport("alpine", entriesByTag[c.Tag]))
			u.Status.Scan = &candorv1alpha1.CandidateScan{InputsHash: ScanHash(u)}
			scanned = append(scanned, c.Tag)
		}
	}

	u.Status.SetOffer(ChooseFor(WithProposable(u), nil))
	return scanned
}

func adviseAfterSearch(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Advice {
	return AdviseWithoutOffer(u, Situation{IsSearched: true, Needs: &Needs{Entries: []findings.Entry{systemEntry("B", "zlib", "1.0-2")}}})
}

func TestOnlyAnExploitEarnsAScanBeyondTheScope(t *testing.T) {
	for name, test := range map[string]struct {
		isExploited              bool
		patch, nearest, newest   string
		scanned, proposed, named string
	}{
		"no exploit":                     {false, withBoth, "", "", "1.0.1", "", "1.1.0"},
		"a patch removes everything":     {true, "", "", "", "1.0.1", "1.0.1", ""},
		"a patch removes the exploit":    {true, withRoutine, "", "", "1.0.1", "1.0.1", "1.1.0"},
		"a patch leaves the exploit":     {true, withExploit, withRoutine, "", "1.0.1 1.1.0", "1.0.1", "1.1.0"},
		"no release does more":           {true, withExploit, withExploit, withExploit, "1.0.1 1.1.0 2.0.0", "1.0.1", ""},
		"the nearest release removes it": {true, withBoth, withRoutine, "", "1.0.1 1.1.0", "", "1.1.0"},
		"the newest release removes it":  {true, withBoth, withExploit, "", "1.0.1 1.1.0 2.0.0", "", "2.0.0"},
		"both leave the exploit":         {true, withBoth, withExploit, withExploit, "1.0.1 1.1.0 2.0.0", "", "1.1.0"},
		"no release removes anything":    {true, withBoth, withBoth, withBoth, "1.0.1 1.1.0 2.0.0", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			u := runningTag("1.0.0", "1.0.1", "1.1.0", "2.0.0")
			u.Spec.Urgency = candorv1alpha1.Urgency{Exploited: test.isExploited, ExploitsHash: Hash("KEV1")}
			ApplyScope(u, "Patch")

			entries := map[string]string{"1.0.1": test.patch, "1.1.0": test.nearest, "2.0.0": test.newest}
			g.Expect(scanReleases(u, entries)).To(Equal(strings.Fields(test.scanned)))
			g.Expect(scanReleases(u, entries)).To(BeEmpty(), "the second search")
			g.Expect(ptr.Deref(u.Status.Offer(), candorv1alpha1.Candidate{}).Tag).To(Equal(test.proposed))
			g.Expect(ptr.Deref(LaterRelease(u), candorv1alpha1.Candidate{}).Tag).To(Equal(test.named))

			if test.proposed != "" {
				g.Expect(strings.TrimSpace(Describe(u) + " " + DescribeLaterRelease(u))).To(golden.Message(t))
				return
			}
			u.Status.Advice = adviseAfterSearch(u)
			g.Expect(fmt.Sprintf("%s: %s\nproven: %t", u.Status.Advice.Action, u.Status.Advice.Message, Advised(u) != nil)).To(golden.Message(t))
			expectShortAdvice(g, u.Status.Advice)
		})
	}
}

func TestAThirdReleaseBeyondTheScopeIsOnlyNamed(t *testing.T) {
	g := NewWithT(t)
	u := runningTag("1.0.0", "1.1.0", "1.4.0", "2.0.0")
	u.Spec.Urgency.Exploited = true
	ApplyScope(u, "Patch")

	g.Expect(scanReleases(u, map[string]string{"1.1.0": withBoth, "1.4.0": withBoth})).To(HaveExactElements("1.1.0", "1.4.0"))
	g.Expect(LaterRelease(u)).To(HaveField("Tag", "2.0.0"))
}

func TestTheNextMinorVersionWinsATie(t *testing.T) {
	for left, want := range map[[2]string]string{{"", ""}: "1.26.2", {withRoutine, withRoutine}: "1.26.2", {withRoutine, ""}: "1.29.1"} {
		u := runningTag("1.25.2", NewerTags(candorv1alpha1.Artifact{Tag: "1.25.2"}, []string{"1.29.1", "1.26.2"}, "Minor")...)
		scanReleases(u, map[string]string{"1.26.2": left[0], "1.29.1": left[1]})
		NewWithT(t).Expect(u.Status.Proposal).To(HaveField("Tag", want))
	}
}

func TestTheNearerOfTwoLaterMinorVersionsWinsATieUnlessTheOtherIsOnOffer(t *testing.T) {
	g := NewWithT(t)
	u := runningTag("1.25.2", "1.26.2", "1.29.1", "1.28.1")
	for range 2 {
		scanReleases(u, map[string]string{"1.26.2": withBoth})
		g.Expect(u.Status.Proposal).To(HaveField("Tag", "1.28.1"))
	}

	u.Status.Proposal = &u.Status.Candidates[1]
	g.Expect(ChooseFor(u, nil)).To(HaveField("Tag", "1.29.1"))
}

func TestAnOpenPullRequestDoesNotHideTheNewestRelease(t *testing.T) {
	u := runningTag("1.0.0", "1.0.1", "1.0.2", "1.1.0", "1.4.0", "1.3.0")
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "1.0.1"}
	scanned := scanReleases(u, map[string]string{
		"1.0.1": withExploit, "1.0.2": withExploit, "1.1.0": withExploit, "1.3.0": withExploit, "1.4.0": withRoutine,
	})

	g := NewWithT(t)
	g.Expect(scanned).To(HaveExactElements("1.0.1", "1.0.2", "1.1.0", "1.4.0", "1.3.0"))
	g.Expect(u.Status.Proposal).To(HaveField("Tag", "1.4.0"))
}

func TestAnImageWithoutABetterChartGetsATrueStep(t *testing.T) {
	type versions = []candorv1alpha1.Candidate
	chart := func(version, tag string, verdict candorv1alpha1.Verdict, message string) candorv1alpha1.Candidate {
		c := candorv1alpha1.Candidate{Tag: tag, Digest: tag, Verdict: verdict, Message: message}
		c.Chart = &candorv1alpha1.ChartUpdate{Name: "store", CurrentVersion: "8.0.0", Version: version}
		if version == "8.3.0" {
			c.Chart.Step = candorv1alpha1.ChartStepSkipsMinor
		}
		if verdict == "Rejected" || verdict == "Better" {
			c.Removed = &candorv1alpha1.VulnerabilitySet{Total: 1}
			c.Remaining = &candorv1alpha1.VulnerabilitySet{}
		}
		return c
	}
	rejected := chart("8.0.1", "1.0.1", "Rejected", "Chart version 8.0.1 adds CVE-1.")

	for name, candidates := range map[string]versions{
		"no later version":          nil,
		"the same image":            {chart("9.0.0", "1.0.0", "Skipped", "")},
		"a minor version":           {chart("8.1.0", "1.0.2", "Skipped", ""), chart("9.0.0", "1.0.3", "Skipped", "")},
		"a major version":           {chart("8.1.0", "1.0.0", "Skipped", ""), chart("9.0.0", "1.0.3", "Skipped", "")},
		"one step at a time":        {chart("8.3.0", "1.3.0", "Skipped", "")},
		"no rendering":              {chart("9.0.0", NoTag, "Skipped", "")},
		"a rejected version":        {rejected},
		"the tag of a rejected one": {rejected, chart("9.0.0", "1.0.1", "Skipped", "")},
		"another container":         {chart("8.0.1", "1.0.1", "Unknown", "Chart version 8.0.1 adds container proxy.")},
		"not the release's choice":  {chart("8.0.1", "1.0.1", "Better", "")},
	} {
		t.Run(name, func(t *testing.T) {
			u := runningTag("1.0.0")
			u.Spec.ClusterPolicy = "platform"
			u.Status.Candidates = candidates
			u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart, NewestChartVersion: "8.0.0"}
			for _, c := range candidates {
				u.Status.RegistryCheck.NewestChartVersion = c.Version()
			}
			ApplyScope(u, "Patch")

			advice := adviseAfterSearch(u)
			NewWithT(t).Expect(fmt.Sprintf("%s: %s", advice.Action, advice.Message)).To(golden.Message(t))
		})
	}
}

func TestARolledBackReleaseIsNamedOnlyAsTheFixForAnExploit(t *testing.T) {
	const (
		rolledBack = "pullRequest: {declinedTags: [1.1.0]}, candidates: [{tag: 1.1.0, beyondScope: true"
		fix        = ", verdict: Better, removed: {total: 1, exploited: 1, top: [{id: KEV1}]}, added: {}, remaining: {}}]"
	)
	checkStatuses(t, DescribeLaterRelease, []example{
		{BeEmpty(), rolledBack + "}]"},
		{BeEmpty(), rolledBack + ", " + removesOne + "}]"},
		{HavePrefix("Also consider the tag 1.2.0"), rolledBack + "}, {tag: 1.2.0, beyondScope: true}]"},
		{ContainSubstring("reverted the pull request for 1.1.0"), rolledBack + fix},
		{BeEmpty(), rolledBack + fix + ", proposal: {tag: 1.0.1}"},
	})
}
