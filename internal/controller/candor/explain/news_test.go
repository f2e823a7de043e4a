// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"fmt"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

func libimage(id string, rank findings.Rank, fixed string) findings.Entry {
	return findings.Entry{ID: id, Rank: rank, Package: "libimage", Installed: "1.0-1", Fixed: fixed, Ecosystem: findings.EcosystemOf("pkg:deb/")}
}

// scanBacklog gives f 30 old CRITICAL vulnerabilities and the added ones, and sends the request that this may cause.
func (e *explanationTest) scanBacklog(f *candorv1alpha1.Finding, exploited string, added ...findings.Entry) {
	e.Helper()
	entries := slices.Clone(added)
	for i := range 30 {
		entries = append(entries, libimage(fmt.Sprint("CVE-2020-", 1000+i), findings.Critical, "1.0-2"))
	}
	evidence := findings.Evidence{Entries: findings.SortEntries(entries), MaxRank: findings.Critical}
	f.Spec = findings.Spec(trivy.Vulnerabilities(), findings.IdentityOf(f), findings.Report{Subject: findings.Subject{Name: f.Name}}, evidence)
	f.Spec.Evidence.Urgent = urgency.List(entries, []candorv1alpha1.ExploitedVulnerability{{ID: exploited}})
	f.Spec.UpgradePlan = upgrade.Update(nil, upgrade.Inputs{Entries: entries, Evidence: f.Spec.Evidence})
	e.Expect(e.Client.Update(e.Context(), f)).To(Succeed())
	e.refreshExplainedReason(f)
	e.reconcile(0, 2)
	e.refreshExplainedReason(f)
}

func TestOnlyNewsCausesARequest(t *testing.T) {
	e := newExplanationTest(t)
	web, shop := e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1"), e.addFinding("b", "shop", candorv1alpha1.SeverityHigh, "CVE-1")
	e.reconcile(0, 1)
	for _, step := range []struct {
		name  string
		added []findings.Entry
		want  []string
	}{
		{"the backlog", nil, []string{"CVE-2020-1029"}},
		{"a HIGH without a fix", []findings.Entry{libimage("CVE-2030-1", findings.High, "")}, nil},
		{"its fix changes the plan", []findings.Entry{libimage("CVE-2030-1", findings.High, "1.0-3")}, nil},
		{"it becomes CRITICAL", []findings.Entry{libimage("CVE-2030-1", findings.Critical, "1.0-3")}, []string{"CVE-2030-1"}},
		{"an exploited HIGH", []findings.Entry{libimage("CVE-2019-1", findings.High, "")}, []string{"CVE-2019-1"}},
		{"a rollback", nil, nil},
	} {
		before := len(e.requestedIDs())
		for _, f := range []*candorv1alpha1.Finding{web, shop} {
			e.restart()
			e.scanBacklog(f, "CVE-2019-1", step.added...)
			e.Expect(findings.NeedsEnrichment(f)).To(BeFalse(), step.name)
		}
		e.Expect(e.requestedIDs()[before:]).To(ConsistOf(step.want), step.name)
	}
}

func TestExploitDataReplacesOnlyAnUnsentRequest(t *testing.T) {
	e := newExplanationTest(t)
	e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) { s.Mode = candorv1alpha1.ModeAudit })
	f := e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1")
	e.scanBacklog(f, "")
	e.setOperatingPolicy(func(*candorv1alpha1.OperatingPolicySpec) {})
	e.scanBacklog(f, "CVE-2020-1001")
	e.scanBacklog(f, "CVE-2020-1002")
	e.Expect(e.requestedIDs()).To(Equal([]string{"CVE-2020-1001"}))
}

func TestRetriedFindingOfAnEarlierVersionIsNotExplainedAgain(t *testing.T) {
	e := newExplanationTest(t)
	f := e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1")
	f.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
	for _, urgent := range [][]candorv1alpha1.UrgentVulnerability{nil, {{ID: "CVE-1", Severity: "HIGH", Title: "overflow"}}} {
		f.Spec.Evidence.Urgent = urgent
		e.Expect(e.Client.Update(e.Context(), f)).To(Succeed())
		e.refreshExplainedReason(f)
		e.reconcile(0, 2)
		e.Expect(e.refreshExplainedReason(f)).To(Equal(candorv1alpha1.ReasonExplained))
	}
	e.Expect(e.requestedIDs()).To(HaveLen(1))
}
