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
	listErr  error
	requests int
}

func (s *podServer) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	s.requests++
	return nil
}

func (s *podServer) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	s.requests++
	list.(*corev1.PodList).Items = []corev1.Pod{{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{ImageID: s.imageID}}}}}
	return s.listErr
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
