// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	lru "k8s.io/apimachinery/pkg/util/cache"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/origins"
)

// refusingReader counts its requests.
type refusingReader struct {
	client.Reader
	requests int
}

func (r *refusingReader) Get(_ context.Context, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
	r.requests++
	return apierrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
}

func TestAnUnconfirmedOriginIsReadLessAndLessOften(t *testing.T) {
	api, clock := &refusingReader{}, clocktesting.NewFakeClock(time.Now())
	r := &InventoryReconciler{Sources: Sources{Clock: clock}, Origins: &origins.Reader{API: api, Clock: clock}, origins: lru.NewLRUExpireCacheWithClock(1, clock)}
	for range 24 * 60 {
		lookup := originLookup{InventoryReconciler: r, namespace: "shop"}
		lookup.find(t.Context(), candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "web"})
		clock.Step(time.Minute)
	}
	NewWithT(t).Expect(api.requests).To(Equal(10), "after 0, 5, 15, 35, 75, 155, 315 and 635 minutes, and then every six hours")
}
