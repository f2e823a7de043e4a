// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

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
	g, r, u := NewWithT(t), &Reconciler{retries: newRetries()}, &candorv1alpha1.ImageUpdate{}
	baseline := imageupdate.Baseline{Report: &findings.Report{OSFamily: "alpine"}}
	failed := baseline.Judge(candorv1alpha1.Candidate{Digest: "sha256:1"}, nil)
	unreadable := baseline.Judge(candorv1alpha1.Candidate{Digest: "sha256:2"}, &findings.Report{})
	start := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	now := start
	fail := func() time.Duration {
		u.Status.Scan = &candorv1alpha1.CandidateScan{StartTime: metav1.NewTime(now), EndTime: metav1.NewTime(now), InputsHash: imageupdate.ScanHash(u)}
		r.retries.schedule(u, failed, now)
		r.retries.schedule(u, failed, now) // as after a conflict
		u.Status.Candidates = []candorv1alpha1.Candidate{failed}
		return r.retries.expire(u, now)
	}
	for _, hours := range []float64{0.5, 1, 2, 4, 8, 16, 24, 24} {
		delay := fail()
		g.Expect(delay.Hours()).To(Equal(hours))
		g.Expect(r.retries.due(u, unreadable)).To(Equal(start.Add(24 * time.Hour)))
		now = now.Add(delay)
	}
	u.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
	g.Expect(fail()).To(Equal(30 * time.Minute))
}
