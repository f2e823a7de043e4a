// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"path"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// newFairQueue returns a queue whose requests have the form NAMESPACE/NAME.
func newFairQueue(t *testing.T, workers int, requests ...string) workqueue.TypedRateLimitingInterface[string] {
	queue := NewOptions(clock.RealClock{}, workers, func(request string) string {
		namespace, _ := path.Split(request)
		return namespace
	}).NewQueue("", workqueue.DefaultTypedControllerRateLimiter[string]())
	t.Cleanup(queue.ShutDown)
	for _, request := range requests {
		queue.Add(request)
	}
	return queue
}

func takeAvailable(queue workqueue.TypedRateLimitingInterface[string]) []string {
	var taken []string
	for queue.(fairQueue[string]).order.Len() > 0 {
		request, _ := queue.Get()
		taken = append(taken, request)
	}
	return taken
}

// tickerClock reports the interval of each ticker.
type tickerClock struct {
	clock.RealClock
	intervals chan time.Duration
}

func (c tickerClock) NewTicker(interval time.Duration) clock.Ticker {
	c.intervals <- interval
	return c.RealClock.NewTicker(interval)
}

func TestAnIdleQueueRarelyWakesTheProcess(t *testing.T) {
	c := tickerClock{intervals: make(chan time.Duration, 2)}
	queue := NewOptions(c, 1, path.Dir).NewQueue("idle", workqueue.DefaultTypedControllerRateLimiter[string]())
	t.Cleanup(queue.ShutDown)
	for range 2 { // the gauges, and the delays
		NewWithT(t).Eventually(c.intervals).WithTimeout(time.Minute).Should(Receive(BeNumerically(">=", 10*time.Second)))
	}
}

func TestNamespacesTakeTurnsAndHoldAtMostHalfOfTheWorkers(t *testing.T) {
	g, queue := NewWithT(t), newFairQueue(t, 4, "a/1", "a/2", "a/3", "a/4", "b/1")
	g.Expect(takeAvailable(queue)).To(Equal([]string{"a/1", "b/1", "a/2"}))
	g.Expect(queue.Len()).To(Equal(2))
	queue.Add("a/1")
	queue.Done("b/1")
	g.Expect(takeAvailable(queue)).To(BeEmpty())
	queue.Done("a/1")
	queue.Done("a/2")
	g.Expect(takeAvailable(queue)).To(Equal([]string{"a/3", "a/4"}))
	queue.Done("a/3")
	g.Expect(takeAvailable(queue)).To(Equal([]string{"a/1"}))
}

func TestChangesOvertakeTheInitialList(t *testing.T) {
	g, queue := NewWithT(t), newFairQueue(t, 16)
	events := handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []string { return []string{o.GetName()} })
	create := func(isInitial bool, names ...string) {
		for _, name := range names {
			object := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name}}
			events.Create(t.Context(), event.CreateEvent{Object: object, IsInInitialList: isInitial}, queue)
		}
	}
	create(true, "a/1", "a/2", "a/3", "b/1")
	create(false, "a/new", "a/2")
	create(true, "a/3", "a/new")
	g.Expect(queue.Len()).To(Equal(5))
	g.Expect(takeAvailable(queue)).To(Equal([]string{"a/new", "b/1", "a/2", "a/1", "a/3"}))
	g.Expect(queue.Len()).To(BeZero())
}

func TestRequestsWithoutANamespaceCanHoldAllWorkers(t *testing.T) {
	NewWithT(t).Expect(takeAvailable(newFairQueue(t, 4, "1", "2", "3", "4"))).To(HaveLen(4))
}

func TestShutdownDiscardsTheWaitingRequests(t *testing.T) {
	queue := newFairQueue(t, 1, "a/1", "a/2")
	queue.ShutDown()
	_, isShutDown := queue.Get()
	NewWithT(t).Expect(isShutDown).To(BeTrue())
	NewWithT(t).Expect(queue.Len()).To(BeZero())
}

func TestConcurrentWorkersFinishAllRequests(t *testing.T) {
	queue := newFairQueue(t, 8)
	var finished sync.Map
	for range 8 {
		go func() {
			for request, isShutDown := queue.Get(); !isShutDown; request, isShutDown = queue.Get() {
				finished.Store(request, true)
				queue.Done(request)
			}
		}()
	}
	for i := range 10000 {
		request := fmt.Sprintf("%d/%d", i%7%3, i)
		if AddWithLowPriority(queue, request); i%2 == 0 {
			queue.Add(request)
		}
	}
	NewWithT(t).Eventually(func() (count int) {
		for range finished.Range {
			count++
		}
		return count
	}).WithContext(t.Context()).Should(Equal(10000))
}

func TestADelayNeedsNoHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, start := NewWithT(t), time.Now()
		heartbeat := delayClock(clock.RealClock{}).NewTicker(10 * time.Second)
		defer heartbeat.Stop()
		queue := NewOptions(clock.RealClock{}, 1, path.Dir).NewQueue("delayed", workqueue.DefaultTypedControllerRateLimiter[string]())
		defer queue.ShutDown()

		queue.AddAfter("a/1", 7*time.Minute)
		request, _ := queue.Get()
		g.Expect(request).To(Equal("a/1"))
		g.Expect(time.Since(start)).To(Equal(7 * time.Minute))
		g.Expect(heartbeat.C()).NotTo(Receive())
	})
}
