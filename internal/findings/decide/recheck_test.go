// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestWhenAFindingIsCheckedAgainWithoutAnEvent(t *testing.T) {
	type view = reader.View
	unusable := view{Report: newReport(unrated)}
	scan := findings.ReportType{Scan: &findings.ScanType{}}
	container := findings.Identity{Container: "app"}

	for name, test := range map[string]struct {
		in    Input
		state reader.WorkloadState
		want  time.Duration
	}{
		"a missing report":                    {Input{ID: container}, reader.WorkloadExists, grace},
		"later in the grace period":           {Input{UnprovenFor: grace - time.Minute}, reader.WorkloadExists, time.Minute},
		"at the end of the grace period":      {Input{UnprovenFor: grace}, reader.WorkloadExists, grace},
		"a terminating workload":              {Input{}, reader.WorkloadTerminating, shortRecheck},
		"a report shows that it exists":       {Input{View: unusable}, reader.WorkloadGone, grace},
		"a scan without results":              {Input{Type: scan}, reader.WorkloadExists, scanRecheck},
		"an unreadable workload":              {Input{ID: container}, reader.WorkloadUnknown, RolloutTime},
		"an unreadable resource without Pods": {Input{}, reader.WorkloadUnknown, grace},
		"a workload with reports on its Pods": {Input{ID: container, View: view{HasPodRevisions: true}}, reader.WorkloadUnknown, grace},
	} {
		c := newDeployment(t, "CVE-1")
		c.state = test.state
		c.finding.Spec.Source.Container = test.in.ID.Container
		in := test.in
		in.IsGoverned = true
		in.Filter = selectHigh
		in.Grace = grace
		in.Now = start
		in.Lookup = c

		NewWithT(t).Expect(Next(c.finding, in)).To(HaveField("NextCheck", start.Add(test.want)), name)
	}
}

func TestASuppressionEndsOnTimeWithoutAnEvent(t *testing.T) {
	for _, rule := range []candorv1alpha1.SuppressionSpec{byID, byWorkload} {
		c := newRunningSet(t, accepted)
		rule.ExpiresAt = new(metav1.NewTime(start.Add(day)))
		c.suppress(rule)
		c.advance(2 * day)

		NewWithT(t).Expect(c.item(accepted).SuppressionTime.Time).To(BeTemporally("==", start.Add(day)))
	}
}

func TestTheEarliestReasonForACheckCounts(t *testing.T) {
	c := newDeployment(t, accepted)
	c.openGap(image("new"))
	rule := byID
	rule.ExpiresAt = new(metav1.NewTime(start.Add(5 * time.Second)))
	c.suppress(rule)

	NewWithT(t).Expect(c.last.NextCheck).To(BeTemporally("==", rule.ExpiresAt.Time))
}

func TestAResolvedFindingWithoutAReportSoonLooksForARollback(t *testing.T) {
	c := newResolvedDeployment(t)
	c.deleteReport(3)

	NewWithT(t).Expect(c.last.NextCheck).To(Equal(start.Add(shortRecheck)))
}
