// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

func TestEachVulnerabilityGetsTheReleaseThatRemovesIt(t *testing.T) {
	reportWith := func(ids ...string) *findings.Report {
		report := &findings.Report{OSFamily: "alpine"}
		for _, id := range ids {
			report.Entries = append(report.Entries, findings.Entry{ID: id, Rank: findings.Critical, Fixed: "2"})
		}
		return report
	}
	running := imageupdate.Baseline{Report: reportWith("CVE-1", "CVE-2", "CVE-3"), Wanted: sets.New("CVE-1", "CVE-2", "CVE-3")}

	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Name: "web"}}
	var u candorv1alpha1.ImageUpdate
	u.Spec.Image.Tag = "1.0.0"
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: f.Name}}
	u.Status.Candidates = []candorv1alpha1.Candidate{
		running.Judge(candorv1alpha1.Candidate{Tag: "1.0.1"}, reportWith("CVE-2", "CVE-3")),
		running.Judge(candorv1alpha1.Candidate{Tag: "2.0.0", BeyondScope: true}, reportWith("CVE-3")),
	}
	u.Status.Proposal = &u.Status.Candidates[0]

	g := NewWithT(t)
	for id, want := range map[string]struct {
		version string
		rows    OmegaMatcher
	}{
		"CVE-1": {"1.0.1", HaveExactElements(And(HaveField("UpdateType", imageupdate.UpdatePatch), HaveField("Later", ContainSubstring("2.0.0"))))},
		"CVE-2": {"2.0.0", HaveExactElements(And(HaveField("Version", ""), HaveField("Message", HavePrefix("Upgrade to the tag 2.0.0"))))},
		"CVE-3": {"", BeEmpty()},
	} {
		remedies := NewRemedies(nextstep.NewIndex([]candorv1alpha1.ImageUpdate{u}, time.Time{}))
		g.Expect(remedies.Add(f, id, true)).To(Equal(want.version), id)
		g.Expect(remedies.Rows(time.Time{})).To(want.rows, id)
	}

	g.Expect(nextstep.Of(&u).Describe(time.Time{})).To(ContainSubstring("2.0.0"))
}

func TestTheAdviceForAnImageOfAChartNamesThatImage(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "shop/cache", Tag: "1.6.41"}
	u.Status.Candidates = []candorv1alpha1.Candidate{{Chart: &candorv1alpha1.ChartUpdate{Name: "store"}}}
	u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionReady, Reason: candorv1alpha1.ReasonNoBetterImage}}
	u.Status.Advice = &candorv1alpha1.Advice{Action: candorv1alpha1.AdviceChangeRelease}

	NewWithT(t).Expect(NewUpdateRow(u, nextstep.Of(u)).Title()).To(Equal("cache 1.6.41"))
}
