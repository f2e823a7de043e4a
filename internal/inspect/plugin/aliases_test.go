// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

const formerXZ = "GHSA-rxwq-x6h5-x525"

// addVulnerableStatefulSet adds a workload whose report has an ID in liblzma5.
func (s *storedResources) addVulnerableStatefulSet(t *testing.T, id string) {
	db := builder.StatefulSet("team-a", "db")
	s.put(t, workloadKind("StatefulSet"), db)
	s.addRunningPod(t, "db-0", db, "StatefulSet", "1", "1")
	entry := map[string]any{"vulnerabilityID": id, "severity": "HIGH", "resource": "liblzma5", "installedVersion": "5.6.0"}
	s.items = append(s.items, *builder.VulnerabilityReport("team-a", "StatefulSet", "db", "nginx", []any{entry}, builder.Tag("1"), builder.UpdatedAt(noon)))
}

// addRename adds a Finding in another namespace that has recorded the rename.
func (s *storedResources) addRename() {
	s.add("Finding", "rescanned", map[string]any{"spec": map[string]any{
		"tracking": map[string]any{"renamedIDs": []any{map[string]any{"id": xz, "formerID": formerXZ}}},
	}})
	s.items[len(s.items)-1].SetNamespace("team-b")
}

func TestASearchUsesTheAliasesOfOtherNamespaces(t *testing.T) {
	for reported, searched := range map[string]string{formerXZ: xz, xz: formerXZ} {
		g, s := NewWithT(t), &storedResources{}
		s.addVulnerableStatefulSet(t, reported)
		g.Expect(s.runSearch(t, searched)).NotTo(ContainSubstring("StatefulSet/db"))

		s.addRename()
		g.Expect(s.runSearch(t, searched)).To(And(
			ContainSubstring("StatefulSet/db"), Not(MatchRegexp("No match has|usually report|team-b")), HaveSuffix(exitFound.Error())))
	}
}

func TestASearchForACVEReadsNoOtherNamespaceIfItsOwnHasOnlyCVEs(t *testing.T) {
	for reported, want := range map[string][]string{"CVE-2020-0001": nil, "GHSA-2222-3333-4444": {formerXZ}} {
		g, s := NewWithT(t), &storedResources{}
		s.addVulnerableStatefulSet(t, reported)
		s.addRename()

		q, sources := triage.ParseQuery(xz), []*source{s.source("team-a")}
		parts, _, err := newSearchQuestion(q, readOtherAliases(t.Context(), sources, q), nil).askAll(t.Context(), sources)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(parts[0].aliases.Of(xz)).To(Equal(want), reported)
	}
}

func TestASearchUsesTheAliasesOfOtherClusters(t *testing.T) {
	g, eu, us := NewWithT(t), &storedResources{}, &storedResources{}
	eu.addRename()
	us.addVulnerableStatefulSet(t, formerXZ)
	sources := []*source{eu.source(""), us.source("")}
	sources[0].context, sources[1].context = "eu", "us"

	q := triage.ParseQuery(xz)
	parts, _, err := newSearchQuestion(q, readOtherAliases(t.Context(), sources, q), nil).askAll(t.Context(), sources)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(mergeSearches(parts).items).To(ConsistOf(And(HaveField("Cluster", "us"), HaveField("ID", formerXZ))))
}

func TestThePagesOfOneNamespaceUseTheAliasesOfOthers(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addRename()
	source, search := s.source("team-a"), triage.NewSearch()
	snapshot, err := source.Read(t.Context(), nil)
	g.Expect(err).NotTo(HaveOccurred())

	source.ReadReports(t.Context(), snapshot, search)
	g.Expect(search.OtherAliases.Of(xz)).To(ConsistOf(formerXZ))
}

func TestASearchForATitleIsIncomplete(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addVulnerableStatefulSet(t, xz)
	for _, text := range []string{"log4shell", "log4shell@2.14", "chalk@5.6.1", "EUVD-2021-34768", "CNVD-2021-95914"} {
		g.Expect(s.runSearch(t, text)).To(And(
			HavePrefix(text+" cannot be ruled out"), ContainSubstring("is not an ID"), HaveSuffix(exitIncomplete.Error())))
	}

	for _, text := range []string{"lzma 9.9", "liblzma5@9.9", "CVE-2020-0001 log4shell"} {
		g.Expect(s.runSearch(t, text)).To(And(ContainSubstring("was not found"), Not(ContainSubstring("error"))), text)
	}
}
