// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

func TestEachFactOfStagingGetsItsOwnField(t *testing.T) {
	g := NewWithT(t)
	data, err := os.ReadFile("testdata/imageupdates-ca8f0211.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var stored map[string]*candorv1alpha1.ImageUpdate
	g.Expect(yaml.UnmarshalStrict(data, &stored)).To(Succeed())
	timeOf := func(name string) metav1.Time { return stored[name].Status.Candidates[0].StagingResult.Time }
	ready, review := timeOf("proven"), timeOf("unknown")

	for name, u := range stored {
		ImageUpdateStatus(&u.Status)
		converted := u.DeepCopy()
		ImageUpdateStatus(&u.Status)
		g.Expect(u).To(Equal(converted), name)
	}

	proposal := stored["proven"].Status.Proposal
	g.Expect(proposal.Source).To(Equal("https://github.com/shop/checkout"))
	g.Expect(proposal.StatesOwnVersion).To(BeTrue())
	g.Expect(proposal.StagingResult.Trial).To(Equal(candorv1alpha1.Trial{StartTime: ready, SeenTime: ready}))
	g.Expect(*stored["unknown"].Status.Candidates[0].StagingResult).To(Equal(candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnknown, ReviewTime: review}))

	running := stored["rolledOut"].Status.Rollouts[0]
	g.Expect(running.Trial).To(Equal(candorv1alpha1.Trial{StartTime: running.ReadyTime, SeenTime: running.ReadyTime}))

	own, other, compared := stored["ownOutcome"].Status.PullRequest, stored["otherClusterOutcome"].Status.PullRequest, stored["comparedEdits"].Status.PullRequest
	g.Expect(own.Outcomes).To(HaveLen(1))
	g.Expect(other.OtherOutcomes).To(ConsistOf(own.Outcomes[0].ClusterOutcome))
	g.Expect(compared.Comparisons).To(ConsistOf(HaveField("Shared", true)))
	g.Expect(append(other.Outcomes, compared.Outcomes...)).To(BeEmpty())

	t.Log("a stored outcome proves only what zero hours ask")
	for hours, want := range map[int32]candorv1alpha1.StagingState{0: candorv1alpha1.StagingProven, 1: candorv1alpha1.StagingOnTrial} {
		u := stored["otherClusterOutcome"].DeepCopy()
		staging.Facts{After: &candorv1alpha1.Staging{Clusters: []string{"staging-eu"}, Hours: &hours}, Now: review.Time}.Apply(u)
		g.Expect(u.Status.Candidates[0].StagingResult.State).To(Equal(want))
	}
}

func TestTheDeletionOfAFailedWorkloadIsNoOutage(t *testing.T) {
	then := metav1.NewTime(time.Date(2027, time.January, 4, 0, 0, 0, 0, time.UTC))
	later := metav1.NewTime(then.Add(time.Hour))
	status := candorv1alpha1.ImageUpdateStatus{Rollouts: []candorv1alpha1.Rollout{
		{State: candorv1alpha1.RolloutFailed, ContainerStartTime: then, EndTime: then, OutageTime: then},
		{State: candorv1alpha1.RolloutRunning, OutageTime: then},
		{State: candorv1alpha1.RolloutFailed, ContainerStartTime: then, OutageTime: then},
		{State: candorv1alpha1.RolloutFailed, ContainerStartTime: then, OutageTime: then, EndTime: later},
	}}
	ImageUpdateStatus(&status)

	NewWithT(t).Expect(status.Rollouts).To(Equal([]candorv1alpha1.Rollout{
		{State: candorv1alpha1.RolloutFailed, ContainerStartTime: then, EndTime: then, DeletionTime: then},
		{State: candorv1alpha1.RolloutRunning, OutageTime: then},
		{State: candorv1alpha1.RolloutFailed, ContainerStartTime: then, OutageTime: then},
		{State: candorv1alpha1.RolloutFailed, ContainerStartTime: then, OutageTime: then, EndTime: later},
	}))
}
