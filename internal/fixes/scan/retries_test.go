// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestFailedScansBackOffWithoutDelayingOtherCandidates(t *testing.T) {
	g := NewWithT(t)
	r := NewRetries()
	u := newUpdate()
	baseline := imageupdate.Baseline{Report: &findings.Report{OSFamily: "alpine"}}
	failed := baseline.Judge(candorv1alpha1.Candidate{Digest: "sha256:1"}, nil)
	unreadable := baseline.Judge(candorv1alpha1.Candidate{Digest: "sha256:2"}, &findings.Report{})

	now := start
	fail := func() time.Duration {
		u.Status.Scan = &candorv1alpha1.CandidateScan{StartTime: metav1.NewTime(now), EndTime: metav1.NewTime(now)}
		r.Schedule(u, failed, now)
		r.Schedule(u, failed, now) // as after a conflict
		u.Status.Candidates = []candorv1alpha1.Candidate{failed}
		return r.Expire(u, now)
	}
	for _, hours := range []float64{0.5, 1, 2, 4, 8, 16, 24, 24} {
		delay := fail()
		g.Expect(delay.Hours()).To(Equal(hours))
		g.Expect(r.due(u, unreadable)).To(Equal(start.Add(24 * time.Hour)))
		now = now.Add(delay)
	}
	u.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
	g.Expect(fail()).To(Equal(30 * time.Minute))
}

func TestOnlyAnUnknownVerdictFromAScanExpires(t *testing.T) {
	const failed = "{digest: a, verdict: Unknown, reason: ScanFailed}"
	const unreadable = "{digest: b, verdict: Unknown}"
	const week = 7 * 24 * time.Hour
	for _, test := range []struct {
		candidates string
		age, next  time.Duration
		// verdict is that of the first candidate afterwards.
		verdict candorv1alpha1.Verdict
	}{
		{failed + "," + unreadable, 29 * time.Minute, time.Minute, "Unknown"},
		{unreadable + "," + failed, 29 * time.Minute, time.Minute, "Unknown"},
		{failed + "," + unreadable, time.Hour, 23 * time.Hour, ""},
		{failed, 30 * time.Minute, 0, ""},
		{"{verdict: Rejected}," + failed, 0, 30 * time.Minute, "Rejected"},
		{"{verdict: Rejected}", week, 0, "Rejected"},
		{"{verdict: Unknown, adviceOnly: true}", week, 0, "Unknown"},
		{"{verdict: Unknown, reason: Unavailable}", week, 0, "Unknown"},
	} {
		g := NewWithT(t)
		u := newUpdate("status: {candidates: [" + test.candidates + "]}")
		g.Expect(NewRetries().Expire(u, start)).To(BeZero(), "without a scan")

		u.Status.Scan = &candorv1alpha1.CandidateScan{EndTime: metav1.NewTime(start)}
		g.Expect(NewRetries().Expire(u, start.Add(test.age))).To(Equal(test.next), test.candidates)
		g.Expect(u.Status.Candidates[0].Verdict).To(Equal(test.verdict), test.candidates)
	}
}
