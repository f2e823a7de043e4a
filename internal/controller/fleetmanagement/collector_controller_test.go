// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// rejectingAPI is a CollectorAPI that rejects all updates.
type rejectingAPI struct {
	CollectorAPI
	updates int
}

func (*rejectingAPI) GetCollector(_ context.Context, id string) (fleetclient.Collector, error) {
	return fleetclient.Collector{ID: id}, nil
}

func (a *rejectingAPI) UpdateCollector(context.Context, fleetclient.Collector) error {
	a.updates++
	return &fault.Fault{Kind: fault.Terminal, Err: errors.New("invalid name")}
}

func TestRetryAnnotationResendsARejectedChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		scheme := runtime.NewScheme()
		g.Expect(fleetmanagementv1alpha1.AddToScheme(scheme)).To(Succeed())
		c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "edge", UID: "1"}}
		c.Spec.ID, c.Spec.Name = "edge", "new name"
		api := &rejectingAPI{}
		s := NewCollectorSyncer(CollectorConfig{
			Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(c).WithIndex(c, indexCollectorID, func(o client.Object) []string {
				return []string{o.(*fleetmanagementv1alpha1.Collector).Spec.ID}
			}).Build(),
			API: api, Clock: clock.RealClock{}, Recorder: events.NewFakeRecorder(10), Metrics: NewMetrics(),
			Cache: &collectors.Cache{Clock: clock.RealClock{}, List: func(_ context.Context, visit func(fleetclient.Collector)) error {
				visit(fleetclient.Collector{ID: "edge"})
				return nil
			}},
			Selectors: &planner.Selectors{}, ExternalAttributes: &extsync.Store{}, Limits: attributes.DefaultLimits(),
		})
		g.Expect(s.Cache.Refresh(t.Context(), 0)).To(Succeed())
		go func() { _ = s.Writer.Start(t.Context()) }()
		updates := func() int {
			for range 3 {
				_, _ = s.Sync(t.Context(), c) // the error only means that the change is pending
				time.Sleep(10 * time.Second)
				synctest.Wait()
			}
			return api.updates
		}
		g.Expect(updates()).To(Equal(1))
		c.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationRetry: "1"}
		g.Expect(updates()).To(Equal(2))
	})
}
