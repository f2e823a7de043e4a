// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAScanIsCurrentUnlessItIsCanceledWhileItRuns(t *testing.T) {
	g := NewWithT(t)
	u := newUpdate()
	Begin(u, teamPolicy(), candorv1alpha1.CandidateScan{}, start)
	g.Expect([]bool{imageupdate.IsScanRunning(u), imageupdate.IsScanCurrent(u)}).To(HaveEach(true))
	g.Expect(u.Status.Scan.FixableHash).To(Equal(imageupdate.FixableHash(u)))

	end := start.Add(time.Minute)
	Cancel(u, end)
	Cancel(u, end.Add(time.Hour))
	g.Expect(*u.Status.Scan).To(Equal(candorv1alpha1.CandidateScan{StartTime: metav1.NewTime(start), EndTime: metav1.NewTime(end)}))
}

func TestAScanBelongsToOneScannerAndOneKindOfPolicy(t *testing.T) {
	for name, test := range map[string]struct {
		provider string
		settings *imageupdate.Settings
		isOther  bool
	}{
		"no change":       {"rhacs", clusterPolicy(), false},
		"another scanner": {"", clusterPolicy(), true},
		"a SignalPolicy":  {"rhacs", teamPolicy(), true},
	} {
		g := NewWithT(t)
		u := newUpdate("spec: {provider: rhacs}")
		g.Expect(IsForOtherPolicy(u, test.settings)).To(BeFalse(), "without a scan")

		Begin(u, clusterPolicy(), candorv1alpha1.CandidateScan{Job: "a", Jobs: []string{"a"}}, start)
		u.Spec.Provider = test.provider
		g.Expect(IsForOtherPolicy(u, test.settings)).To(Equal(test.isOther), name)

		Adopt(u, test.settings)
		g.Expect(IsForOtherPolicy(u, test.settings)).To(BeFalse(), name)
		g.Expect(JobNamespace(u)).To(Equal(test.settings.Namespace), name)
		g.Expect(u.Status.Scan).To(And(HaveField("Job", ""), HaveField("Jobs", BeEmpty())), name)
	}
}

func TestOnlyAScanThatWaitsForReportsHoldsASlot(t *testing.T) {
	for scan, want := range map[string]struct {
		jobs      []string
		holdsSlot bool
	}{
		"null":                   {nil, false},
		"{}":                     {nil, false},
		"{requests: [a]}":        {nil, true},
		"{job: a, jobs: [a]}":    {[]string{"a"}, true},
		"{job: a, jobs: [a, b]}": {[]string{"a", "b"}, true},
		"{job: a, jobs: [a], endTime: '2030-01-01T00:00:00Z'}": {[]string{"a"}, false},
	} {
		u := newUpdate("status: {scan: " + scan + "}")
		NewWithT(t).Expect(JobsOf(u)).To(Equal(want.jobs), scan)
		NewWithT(t).Expect(HoldsSlot(u)).To(Equal(want.holdsSlot), scan)
	}
}
