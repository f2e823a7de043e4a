// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
)

// podServer has every workload, and one Pod with the image ID.
type podServer struct {
	imageID  string
	labels   map[string]string
	listErr  error
	requests int
}

func (s *podServer) Get(_ context.Context, _ client.ObjectKey, workload client.Object, _ ...client.GetOption) error {
	s.requests++
	workload.SetLabels(s.labels)
	return nil
}

func (s *podServer) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	s.requests++
	list.(*corev1.PodList).Items = []corev1.Pod{{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{ImageID: s.imageID}}}}}
	return s.listErr
}

func TestOnlyALabeledCronJobStandsForThePodsOfOtherWorkloads(t *testing.T) {
	g, server := NewWithT(t), &podServer{imageID: "proxy@sha256:old"}
	r := &Reconciler{Cluster: reportstore.NewCluster(nil, nil, server, clocktesting.NewFakeClock(time.Now()))}
	cronJob := &lookup{ctx: t.Context(), r: r, id: findings.Identity{Namespace: "mesh", Kind: "CronJob", Name: "proxy"}}
	g.Expect(cronJob.IsInjected([]string{"sha256:old"})).To(BeFalse())
	g.Expect(server.requests).To(Equal(1), "no Pods are listed")

	server.labels = map[string]string{"app.kubernetes.io/component": "injected-image"}
	g.Expect(cronJob.IsInjected([]string{"sha256:old"})).To(BeTrue())
	g.Expect(cronJob.IsInjected([]string{"sha256:older"})).To(BeFalse())
}

func TestTheWorkloadsOfANamespaceShareAListOfPodsThatIsRecentEnough(t *testing.T) {
	g := NewWithT(t)
	server, clock := &podServer{imageID: "old", listErr: errors.New("unavailable")}, clocktesting.NewFakeClock(time.Now())
	r := &Reconciler{Cluster: reportstore.NewCluster(nil, nil, server, clock)}
	workload := func(namespace string, i int) *lookup {
		return &lookup{ctx: t.Context(), r: r, id: findings.Identity{Namespace: namespace, Kind: "StatefulSet", Name: fmt.Sprint("db-", i)}}
	}
	beOld, beNew := HaveExactElements(HaveField("ImageID", "old")), HaveExactElements(HaveField("ImageID", "new"))
	g.Expect(workload("shop", 0).StartedContainers(time.Hour)).Error().To(MatchError(server.listErr))

	server.listErr, server.requests = nil, 0
	for i := range 200 {
		g.Expect(workload("shop", i).StartedContainers(time.Hour)).To(beOld)
	}
	g.Expect(server.requests).To(Equal(1))

	server.imageID = "new"
	clock.Step(time.Minute)
	g.Expect(workload("shop", 0).StartedContainers(time.Second)).To(beNew)
	g.Expect(workload("pay", 0).StartedContainers(time.Hour)).To(beNew)
	clock.Step(time.Hour)
	g.Expect(workload("shop", 0).StartedContainers(time.Hour)).To(beNew)
}
