// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestAFormerDigestIsCoveredOnlyIfItsNodeHasPulledTheTagSinceTheScan(t *testing.T) {
	for name, test := range map[string]struct {
		pullPolicy corev1.PullPolicy
		started    time.Duration
		want       coverage.Cause
	}{
		"pulled after the scan":  {corev1.PullAlways, time.Minute, ""},
		"pulled before the scan": {corev1.PullAlways, -time.Minute, coverage.OtherImage},
		"the node's own copy":    {corev1.PullIfNotPresent, time.Minute, coverage.OtherImage},
	} {
		t.Run(name, func(t *testing.T) {
			pod := newPod("db-0", "StatefulSet/db", "b")
			pod.Spec.Containers[0].ImagePullPolicy = test.pullPolicy
			pod.Status.StartTime = new(metav1.NewTime(scanTime.Add(test.started)))
			f := newFinding("db", "HIGH", withSpec("source: {kind: StatefulSet, container: app}"),
				withEvidence(`artifact: {digest: "sha256:`+strings.Repeat("b", 64)+`"}`))

			basis := readBasis(t, pod, f, scannedAt(newReport("StatefulSet", "db"), scanTime))
			NewWithT(t).Expect(basis.Containers).To(ConsistOf(HaveField("Cause", test.want)))
		})
	}
}

func TestAStuckRolloutKeepsThePlanForTheImageThatStillRuns(t *testing.T) {
	f := webFinding(withSpec("observedReason: old Pod"), withSpec("upgradePlan: {steps: [{packages: [xz]}], totalSteps: 1}"),
		withEvidence(`artifact: {digest: "sha256:old"}`))

	plan := planFor(t, newFilledPlanner(RuleSet{}, scannedWorkload("web")...), f)
	NewWithT(t).Expect(plan.StoredSteps).To(ConsistOf(HaveField("Packages", ConsistOf("xz"))))
}
