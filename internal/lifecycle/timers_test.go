// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func TestNoTimerLastsForMonths(t *testing.T) {
	const retention = 125 * 24 * time.Hour
	object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "preview", Name: "web"}}
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(object)}

	for name, test := range map[string]struct {
		isDeleted bool
		lifetime  time.Duration
	}{
		"a deletion ends the timer": {isDeleted: true, lifetime: time.Second},
		"any other timer is short":  {lifetime: maxRequeueDelay},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				c := clocktesting.NewFakeClock(time.Unix(0, 0))
				options := NewOptions(c, 1, func(r reconcile.Request) string { return r.Namespace })
				queue := options.NewQueue("", workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]()).(fairQueue[reconcile.Request])
				t.Cleanup(queue.ShutDown)

				// next returns the first request after a period. The queue must have stored its timers before the clock moves.
				next := func(period time.Duration) reconcile.Request {
					synctest.Wait()
					c.Step(period)
					synctest.Wait()
					g.Expect(queue.Len()).NotTo(BeZero())
					first, _ := queue.Get()
					queue.Done(first)
					return first
				}

				queue.AddWithOpts(priorityqueue.AddOpts{After: retention}, request)
				if test.isDeleted {
					endTimer(t.Context(), event.DeleteEvent{Object: object}, queue)
				}
				g.Expect(next(test.lifetime)).To(Equal(request))

				later := reconcile.Request{NamespacedName: client.ObjectKey{Name: "later"}}
				queue.AddAfter(later, retention+time.Hour)
				g.Expect(next(retention+time.Hour)).To(Equal(later), "no timer has remained")
			})
		})
	}
}
