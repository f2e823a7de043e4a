// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func newInputs(change ...func(*Inputs)) Inputs {
	in := Inputs{Entries: newEntries("npm", "p", "2.6.0", "2.6.9, 3.1.0", ""), Evidence: &candorv1alpha1.Evidence{}}
	for _, c := range change {
		c(&in)
	}
	return in
}

func shrunk(plan *candorv1alpha1.UpgradePlan) *candorv1alpha1.UpgradePlan {
	Shrink(plan)
	Shrink(plan)
	return plan
}

func TestAPlanIsRecomputedOnlyIfItsInputsChange(t *testing.T) {
	g, cached := NewWithT(t), shrunk(Update(nil, newInputs()))
	g.Expect(cached.Steps).To(BeNil())
	for name, change := range map[string]func(*Inputs){
		"no change":                 func(*Inputs) {},
		"another order of versions": func(in *Inputs) { in.Entries[0].Fixed = "3.1.0, 2.6.9" },
		"another unfixed entry":     func(in *Inputs) { in.Entries[1].ID = "C" },
		"another EPSS percentile":   func(in *Inputs) { in.Entries[0].EPSSPercentile = 99 },
	} {
		g.Expect(Update(cached, newInputs(change))).To(BeIdenticalTo(cached), name)
	}
	for name, change := range map[string]func(*Inputs){
		"ID":          func(in *Inputs) { in.Entries[0].ID = "C" },
		"severity":    func(in *Inputs) { in.Entries[0].Rank = findings.Low },
		"package":     func(in *Inputs) { in.Entries[0].Package = "q" },
		"ecosystem":   func(in *Inputs) { in.Entries[0].Ecosystem = findings.EcosystemUnknown },
		"installed":   func(in *Inputs) { in.Entries[0].Installed = "2.6.1" },
		"file":        func(in *Inputs) { in.Entries[0].File = "app/p.js" },
		"a new fix":   func(in *Inputs) { in.Entries[1].Fixed = "2.7.0" },
		"end of life": func(in *Inputs) { in.EndOfLifeOS = "debian 9.13" },
		"an exploit":  func(in *Inputs) { in.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "A"}} },
	} {
		g.Expect(Update(cached, newInputs(change)).Steps).To(HaveLen(1), name)
	}
}

func TestAPlanThatAnotherClientChangedIsRecomputed(t *testing.T) {
	for name, edit := range map[string]func(*candorv1alpha1.UpgradePlan){
		"target":      func(p *candorv1alpha1.UpgradePlan) { p.Steps[0].TargetVersion = "9" },
		"no steps":    func(p *candorv1alpha1.UpgradePlan) { p.Steps = nil },
		"end of life": func(p *candorv1alpha1.UpgradePlan) { p.EndOfLifeOS = "x" },
	} {
		plan := Update(nil, newInputs())
		edit(plan)
		NewWithT(t).Expect(Update(shrunk(plan), newInputs())).To(Equal(Update(nil, newInputs())), name)
	}
}

func TestAMissingCatalogKeepsAPlanAndItsReturnCompletesOne(t *testing.T) {
	g, withoutCatalog := NewWithT(t), newInputs(func(in *Inputs) { in.Entries[0].OmittedExploits = 1 })
	complete, provisional := shrunk(Update(nil, newInputs())), shrunk(Update(nil, withoutCatalog))
	g.Expect(Update(complete, withoutCatalog)).To(BeIdenticalTo(complete))
	g.Expect(Update(provisional, withoutCatalog)).To(BeIdenticalTo(provisional))
	g.Expect(Update(provisional, newInputs()).Steps).To(HaveLen(1))
}

func TestAStoredPlanIsSmall(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Update(nil, newInputs(func(in *Inputs) { in.Entries = in.Entries[1:] }))).To(BeNil(), "no fixes")
	plan := Update(nil, newInputs(func(in *Inputs) { in.Entries = newLargeImage() }))
	g.Expect(plan.Steps).To(HaveLen(maxSteps))
	g.Expect(plan.TotalSteps).To(BeEquivalentTo(101))

	var entries []findings.Entry
	for i := range 50 {
		long := strings.Repeat("x", 500)
		entries = append(entries, newEntries("deb", fmt.Sprint(i, long), fmt.Sprint(i%5, long), long)...)
	}
	plan = Update(nil, newInputs(func(in *Inputs) { in.Entries = entries }))
	text, err := json.Marshal(plan.Steps)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(len(text)).To(BeNumerically("<=", maxStepsBytes))
	g.Expect(plan.Steps).To(HaveEach(And(
		HaveField("Packages", HaveExactElements(HaveLen(128), HaveLen(128), HaveLen(128))), HaveField("OmittedPackages", int32(7)),
		HaveField("InstalledVersion", HaveLen(64)), HaveField("ReportedVersions", HaveLen(128)),
	)))
}

func TestFilesChangeNeitherTheStepsNorTheirSentences(t *testing.T) {
	g, entries := NewWithT(t), newLargeImage()
	before := Update(nil, newInputs(func(in *Inputs) { in.Entries = entries }))
	long := strings.Repeat("x", 200)
	for i := range entries {
		entries[i].File = "a" + long + ", b" + long + ", c"
	}
	after := Update(nil, newInputs(func(in *Inputs) { in.Entries = entries }))
	g.Expect(after.Steps).To(HaveLen(len(before.Steps)))
	for i, step := range after.Steps {
		g.Expect(Describe(step)).To(Equal(Describe(before.Steps[i])))
		g.Expect(step.Files).To(HaveExactElements(HaveLen(maxFileBytes), HaveLen(maxFileBytes)))
		g.Expect(DescribeFiles(step)).To(HaveSuffix(" and 1 more"))
	}
}

func BenchmarkUpdate(b *testing.B) {
	in := newInputs(func(in *Inputs) { in.Entries = newLargeImage() })
	for name, current := range map[string]*candorv1alpha1.UpgradePlan{"changed": nil, "unchanged": shrunk(Update(nil, in))} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				Update(current, in)
			}
		})
	}
}
