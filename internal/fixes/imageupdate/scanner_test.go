// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestAPolicyPrefersTrivyToRHACS(t *testing.T) {
	for want, providers := range map[string][]string{"trivy": {"rhacs", "trivy"}, "rhacs": {"trivy/config", "rhacs"}, "": {"coverage"}} {
		p := &candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{Providers: providers}}
		NewWithT(t).Expect(SettingsOf(p).Provider).To(Equal(want))
	}
}

func TestOnlyAnotherScannerOutdatesTheScansOfEarlierVersions(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Name, u.Spec.EntriesHash = "web", "entries"
	stored := Hash("web", "entries", "")
	u.Spec.Provider = storeProvider("trivy")
	g.Expect([]string{ScanHash(u), FixableHash(u)}).To(HaveEach(stored))
	u.Spec.Provider = storeProvider("rhacs")
	g.Expect([]string{ScanHash(u), FixableHash(u)}).NotTo(ContainElement(stored))
}

func TestACleanReportNeedsPackagesAndTheSameDataSource(t *testing.T) {
	running := &findings.Report{DataSource: "v4", HasPackages: true, Entries: []findings.Entry{{ID: "CVE-2030-1", Rank: findings.High}}}
	baseline := Baseline{Report: running, Wanted: sets.New("CVE-2030-1")}
	for report, want := range map[*findings.Report]candorv1alpha1.Verdict{
		{DataSource: "v4", HasPackages: true}: candorv1alpha1.VerdictBetter,
		{DataSource: "v2", HasPackages: true}: candorv1alpha1.VerdictUnknown,
		{DataSource: "v4"}:                    candorv1alpha1.VerdictUnknown,
	} {
		NewWithT(t).Expect(baseline.Judge(candorv1alpha1.Candidate{Tag: "2"}, report).Verdict).To(Equal(want), "%+v", report)
	}
}
