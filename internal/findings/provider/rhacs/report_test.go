// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
)

func repeatedRows() []findings.Entry {
	row := func(rank findings.Rank, installed, fixed string) findings.Entry {
		return findings.Entry{ID: "CVE-2030-1", Package: "zlib", Ecosystem: findings.EcosystemRPM, Rank: rank, Installed: installed, Fixed: fixed}
	}
	return []findings.Entry{
		row(findings.High, "1.2-1", "0:1.2-10"), row(findings.High, "1.3-1", "0:1.3-2"),
		row(findings.High, "1.2-1", "0:1.2-9"), row(findings.High, "1.2-1", ""), row(findings.Unknown, "1.2-1", "0:2.0-1"),
	}
}

func TestRepeatedRowsKeepTheHighestSeverityAndItsHighestFix(t *testing.T) {
	rows := repeatedRows()
	for i := range rows {
		entries, merged := mergeRows(slices.Concat(rows[i:], rows[:i]))
		NewWithT(t).Expect(entries).To(Equal(rows[:2]))
		NewWithT(t).Expect(merged).To(ConsistOf(rows[2:]))
	}
}

func TestMergingRowsKeepsTheFingerprintOfAnEarlierVersion(t *testing.T) {
	g := NewWithT(t)
	specOf := func(entries []findings.Entry) candorv1alpha1.FindingSpec {
		return findings.Spec(Vulnerabilities(), findings.Identity{}, findings.Report{}, findings.Evidence{Entries: entries, MaxRank: findings.High})
	}
	update := func(current candorv1alpha1.FindingSpec, rows []findings.Entry) candorv1alpha1.FindingSpec {
		entries, merged := mergeRows(rows)
		desired := specOf(entries)
		findings.KeepFingerprint(&candorv1alpha1.Finding{Spec: current}, &desired)
		findings.KeepUnmergedFingerprint(&current, &desired, entries, merged, func(e findings.Entry) bool { return e.Rank >= findings.High })
		return desired
	}
	stored := specOf(findings.SortEntries(repeatedRows()[:4]))
	upgraded := update(stored, repeatedRows())
	g.Expect(upgraded.Summary).To(Equal(stored.Summary))
	g.Expect(upgraded.Evidence.Total).To(BeEquivalentTo(2))
	g.Expect(update(upgraded, repeatedRows())).To(Equal(upgraded))
	g.Expect(update(stored, repeatedRows()[1:]).Summary).NotTo(Equal(stored.Summary))
}

func TestALoginNamesItsClusterOnlyIfThereAreSeveral(t *testing.T) {
	g, server := NewWithT(t), rhacsserver.Start()
	defer server.Close()
	list := func(token, cluster string) ([]string, error) {
		var found []string
		login := Login{Endpoint: server.Listener.Addr().String(), Token: token, Cluster: cluster}
		err := Export(t.Context(), server.Client(), login, func(r *unstructured.Unstructured) { found = append(found, r.GetName()) })
		return found, err
	}
	server.Set(rhacsserver.NoFault, newWorkload("prod", "web"))
	g.Expect(list(rhacsserver.Token, "")).To(ConsistOf("Deployment/web/app"))
	server.Set(rhacsserver.NoFault, newWorkload("prod", "web"), newWorkload("test", "db"))
	g.Expect(list(rhacsserver.Token, "test")).To(ConsistOf("Deployment/db/app"))
	_, err := list(rhacsserver.Token, "")
	g.Expect(err).To(MatchError(ErrSeveralClusters))
	_, err = list("expired", "test")
	g.Expect(err).To(MatchError(ContainSubstring("ROX_API_TOKEN")))
}
