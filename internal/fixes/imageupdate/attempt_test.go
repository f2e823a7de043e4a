// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnInterruptedRenderingWaitsLongerEachTime(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	var last *candorv1alpha1.RenderAttempt
	for i, hours := range []float64{0.25, 0.5, 1, 2, 4, 8, 16, 24, 24} {
		process := fmt.Sprint("run ", i)
		var err error
		last, err = NextAttempt(last, u, process, now)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(last.RetryTime.Sub(now).Hours()).To(Equal(hours))
		g.Expect(NextAttempt(last, u, process, now)).To(BeIdenticalTo(last), "the same process continues, and has nothing to store")
		now = last.RetryTime.Time
		_, err = NextAttempt(last, u, "restarted", now.Add(-time.Second))
		g.Expect(err).To(MatchError(&InterruptedError{now}))
	}
	u.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "now"}
	g.Expect(NextAttempt(last, u, "restarted", now.Add(-time.Hour))).To(HaveField("Interruptions", BeZero()))
}

func TestAManagerThatHasSurvivedItsAttemptCountsNoInterruption(t *testing.T) {
	last := &candorv1alpha1.RenderAttempt{Process: "same", RetryHash: Hash(""), Interruptions: 1}
	NewWithT(t).Expect(NextAttempt(last, updateWith(""), "same", buildTime)).To(And(
		HaveField("Interruptions", int32(1)), HaveField("RetryTime.Time", BeTemporally("==", buildTime.Add(30*time.Minute)))))
}
