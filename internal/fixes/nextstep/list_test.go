// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"fmt"
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func newFinding(name string) *candorv1alpha1.Finding {
	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Name: name}}
	f.Spec.Source.Name, f.Spec.Evidence = name, &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Repository: name}}
	return f
}

func fixable(rank findings.Rank, ids ...string) iter.Seq2[string, urgency.Entry] {
	entries := map[string]urgency.Entry{}
	for _, id := range ids {
		entries[id] = urgency.Entry{IsFixable: true, Rank: rank}
	}
	return maps.All(entries)
}

func TestAPlanHasOneStepForEachResourceAndRoomForAnImage(t *testing.T) {
	g, l := NewWithT(t), List{}
	plan := func() (names []string) {
		for _, task := range l.First(3) {
			names = append(names, task.Finding.Name)
		}
		return names
	}
	l.AddChecks(newFinding("admin"), fixable(findings.Critical, "A", "B", "C"))
	g.Expect(plan()).To(HaveExactElements("admin"))
	l.AddChecks(newFinding("backup"), fixable(findings.Critical, "D"))
	l.AddChecks(newFinding("certs"), fixable(findings.Critical, "E"))
	g.Expect(plan()).To(HaveExactElements("admin", "backup", "certs"))
	l.AddVulnerabilities(newFinding("web"), nil, fixable(findings.High, "CVE-1"))
	g.Expect(plan()).To(HaveExactElements("admin", "backup", "web"))
}

func TestAnUpdateComesBeforeTheRebuildForWhatItLeaves(t *testing.T) {
	g, l := NewWithT(t), List{}
	u := indexed(parseUpdate(t, "proposal: {tag: v2, removed: {total: 1, top: [{id: CVE-1}]}}"))
	l.AddVulnerabilities(newFinding("web"), u, fixable(findings.High, "CVE-1", "CVE-2", "CVE-3"))
	g.Expect(l.All()).To(HaveExactElements(HaveField("IDs", ConsistOf("CVE-1")), HaveField("IDs", ConsistOf("CVE-2", "CVE-3"))))
	g.Expect(l.First(3)).To(HaveExactElements(HaveField("Kind", TakeStep)))
}

func TestAnUpdateIsTheRemedyForExactlyWhatItRemoves(t *testing.T) {
	g, unlisted := NewWithT(t), 0
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		before, after := &findings.Report{OSFamily: "debian"}, &findings.Report{OSFamily: "debian"}
		baseline := imageupdate.Baseline{Report: before, Wanted: sets.New[string](), Filter: policy.Filter{UnknownRank: findings.Critical}}
		share, ranks := random.Float64(), 2+random.IntN(4)
		for i := range random.IntN(150) {
			e := findings.Entry{ID: fmt.Sprint("CVE-2026-", i), Rank: findings.Critical - findings.Rank(random.IntN(ranks))}
			if random.IntN(4) > 0 {
				e.Fixed = "2"
			}
			before.Entries = append(before.Entries, e)
			baseline.Wanted.Insert(e.ID)
			if random.Float64() < share {
				after.Entries = append(after.Entries, e)
			}
		}
		resource := parseUpdate(t, "scan: {}")
		resource.Status.Proposal = new(baseline.Judge(candorv1alpha1.Candidate{Tag: "v2"}, after))
		resource.Status.Scan.FixableHash = imageupdate.FixableHash(resource)
		u := indexed(resource)
		resource.Status.Proposal.RemovedHashes = "" // as version 0.7.0 stored it
		stored := indexed(resource)
		for _, e := range before.Entries {
			entry, isRemoved := urgency.Entry{IsFixable: e.Fixed != "", Rank: baseline.Filter.Rank(e)}, !slices.Contains(after.Entries, e)
			g.Expect(u.isRemedyFor(e.ID, entry)).To(Equal(isRemoved), "seed %d: %s", seed, e.ID)
			if stored.isRemedyFor(e.ID, entry) {
				g.Expect(isRemoved).To(BeTrue(), "seed %d: %s", seed, e.ID)
				unlisted++
			}
		}
		unlisted -= len(stored.removed)
		g.Expect(u.isRemedyFor("CVE-2027-1", urgency.Entry{IsFixable: true, Rank: findings.Low})).To(BeFalse(), "seed %d", seed)

		resource.Spec.FixableHash = "after a new CVE"
		g.Expect(indexed(resource).isRemedyFor("CVE-2027-1", urgency.Entry{IsFixable: true, Rank: findings.Low})).To(BeFalse(), "seed %d", seed)
	}
	g.Expect(unlisted).To(BeNumerically(">", 0), "a stored update also gets credit beyond the IDs that it lists")
}

func TestAPlanDeniesNoFixBecauseAListIsCutOff(t *testing.T) {
	for fields, want := range map[string]string{
		"removed: {total: 2, top: [{id: CVE-1}]}, remaining: {total: 1}":                      "may leave CVE-2",
		"removed: {total: 2, top: [{id: CVE-1}]}, remaining: {total: 1}, removedHashes: '1:'": "No scan shows",
		"removed: {total: 1, top: [{id: CVE-1}]}, remaining: {total: 1, top: [{id: CVE-2}]}":  "leaves CVE-2",
	} {
		var l List
		u := indexed(parseUpdate(t, "proposal: {tag: v2, "+fields+"}"))
		tasks := l.AddVulnerabilities(newFinding("web"), u, fixable(findings.High, "CVE-2"))
		NewWithT(t).Expect(tasks[Rebuild].DescribeLeftOver()).To(ContainSubstring(want))
	}
}

func TestOnlyACompleteSearchShowsThatARebuildIsNeeded(t *testing.T) {
	const noCandidates = "advice: {action: Rebuild}, conditions: [{type: Ready, status: 'True', reason: NoCandidates}]"
	for status, want := range map[string]bool{
		noCandidates: true, noCandidates + ", registryCheck: {partialList: true}": false, "conditions: [{type: Ready, reason: Scanning}]": false,
		noCandidates + ", registryCheck: {kind: Tags}": true,
	} {
		task := Task{Kind: Rebuild, Lead: Lead{Update: indexed(parseUpdate(t, status))}}
		NewWithT(t).Expect(task.NeedsRebuild()).To(Equal(want), status)
	}
	NewWithT(t).Expect((&Task{Kind: Rebuild}).NeedsRebuild()).To(BeFalse())
}

func TestAProvidersAddOnsShareOneStep(t *testing.T) {
	var l List
	for _, name := range []string{"coredns", "kube-proxy", "aws-node"} {
		status := "advice: {action: UpdateAddOn, message: " + name + "}, conditions: [{type: Ready, status: 'True', reason: NoCandidates}]"
		l.AddVulnerabilities(newFinding(name), indexed(parseUpdate(t, status)), fixable(findings.Critical, "CVE-"+name))
	}
	l.AddVulnerabilities(newFinding("web"), nil, fixable(findings.High, "CVE-1"))

	NewWithT(t).Expect(l.First(3)).To(HaveExactElements(HaveField("Images", HaveLen(3)), HaveField("Finding.Name", "web")))
}
