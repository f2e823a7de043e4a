// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// NewOptions returns the options for a controller whose namespaces share the workers fairly. The namespaces take turns, and each can hold
// at most half of the workers, rounded up. Requests without a namespace can hold all workers. Within a namespace, changes come before
// low-priority requests, such as those for the initial list. The queue uses c to measure requeue delays, so tests can pass a fake clock.
func NewOptions[T comparable](c clock.WithTicker, workers int, namespaceOf func(T) string) controller.TypedOptions[T] {
	return controller.TypedOptions[T]{
		MaxConcurrentReconciles: workers,
		NewQueue: func(name string, limiter workqueue.TypedRateLimiter[T]) workqueue.TypedRateLimitingInterface[T] {
			order := &fairOrder[T]{share: max(1, (workers+1)/2), namespaceOf: namespaceOf, lanes: map[string]*lane[T]{}, ranking: newRanking[T]()}
			queue := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[T]{Name: name, Clock: slowTicks{c, gaugeInterval}, Queue: order})
			delaying := workqueue.NewTypedDelayingQueueWithConfig(workqueue.TypedDelayingQueueConfig[T]{Name: name, Clock: delayClock(c), Queue: queue})
			config := workqueue.TypedRateLimitingQueueConfig[T]{DelayingQueue: delaying}
			return fairQueue[T]{workqueue.NewTypedRateLimitingQueueWithConfig(limiter, config), order}
		},
	}
}

// gaugeInterval is the time between two updates of a queue's gauges for unfinished work. By default, each queue updates them twice a
// second, which would take most of an idle manager's CPU time.
const gaugeInterval = 30 * time.Second

// heartbeatInterval is the time between two checks whether a queue has missed the end of a delay. By default, that is every 10 seconds.
const heartbeatInterval = time.Hour

// delayClock keeps the default for a fake clock. Only such a clock can make a queue miss a delay, by jumping while the timer is set.
func delayClock(c clock.WithTicker) clock.WithTicker {
	if _, isReal := c.(clock.RealClock); isReal {
		return slowTicks{c, heartbeatInterval}
	}
	return c
}

// slowTicks sets the interval of a queue's only ticker, for which client-go has no option.
type slowTicks struct {
	clock.WithTicker
	interval time.Duration
}

func (c slowTicks) NewTicker(time.Duration) clock.Ticker { return c.WithTicker.NewTicker(c.interval) }

// AddWithLowPriority adds a request that waits for the changes in its namespace. The queue must come from NewOptions.
func AddWithLowPriority[T comparable](queue workqueue.TypedRateLimitingInterface[T], request T) {
	queue.(priorityqueue.PriorityQueue[T]).AddWithOpts(priorityqueue.AddOpts{Priority: new(handler.LowPriority)}, request)
}

// fairQueue is a priorityqueue.PriorityQueue that reports priorities and finished requests to its fairOrder.
type fairQueue[T comparable] struct {
	workqueue.TypedRateLimitingInterface[T]
	order *fairOrder[T]
}

// maxRequeueDelay limits the life of a timer whose request does not name a resource that is watched for deletion. A reconciliation that
// comes early finds nothing due, and sets the next timer.
const maxRequeueDelay = 7 * 24 * time.Hour

// AddWithOpts distinguishes only between negative and other priorities, and only for requests without a delay.
func (q fairQueue[T]) AddWithOpts(options priorityqueue.AddOpts, requests ...T) {
	for _, request := range requests {
		switch {
		case options.RateLimited:
			q.AddRateLimited(request)
		case options.After > 0:
			q.AddAfter(request, min(options.After, maxRequeueDelay))
		case options.Priority != nil && *options.Priority < 0:
			q.order.addingLow.Store(request, nil)
			q.Add(request)
			q.order.addingLow.Delete(request)
		default:
			q.Add(request)
		}
	}
}

// GetWithPriority returns the default priority, which the controller then uses to requeue the request.
func (q fairQueue[T]) GetWithPriority() (request T, priority int, isShutDown bool) {
	request, isShutDown = q.Get()
	return request, 0, isShutDown
}

// Get discards the waiting requests after a shutdown, so that they neither delay the shutdown nor remain in the metrics.
func (q fairQueue[T]) Get() (request T, isShutDown bool) {
	for {
		if request, isShutDown = q.TypedRateLimitingInterface.Get(); isShutDown || !q.ShuttingDown() {
			return request, isShutDown
		}
		q.Done(request)
	}
}

// Len returns the number of waiting requests, including those whose namespace holds its share of the workers.
func (q fairQueue[T]) Len() int {
	q.order.mu.Lock()
	defer q.order.mu.Unlock()
	return q.order.waiting
}

// Done can make another request available without waking a worker, because the calling worker continues with Get.
func (q fairQueue[T]) Done(request T) {
	q.order.release(request)
	q.TypedRateLimitingInterface.Done(request)
}

// fairOrder implements workqueue.Queue. It determines which request a worker gets next.
type fairOrder[T comparable] struct {
	share       int
	namespaceOf func(T) string
	// addingLow holds the requests that are being added with a low priority, because a work queue cannot pass one to Push or Touch.
	addingLow sync.Map

	mu    sync.Mutex
	lanes map[string]*lane[T]
	// turns lists the lanes that have a waiting request and are below their share.
	turns []*lane[T]
	// waiting is the number of requests in all lanes.
	waiting int
	ranking ranking[T]
}

// lane holds the requests of one namespace.
type lane[T comparable] struct {
	namespace string
	urgent    []T
	// low lists the low-priority requests. Those that are not in isLow have been moved to urgent, or removed.
	low     []T
	isLow   sets.Set[T]
	running int
	hasTurn bool
}

func (l *lane[T]) isEmpty() bool { return len(l.urgent) == 0 && len(l.isLow) == 0 }

func (l *lane[T]) pop() (request T) {
	if len(l.urgent) > 0 {
		request, l.urgent = l.urgent[0], l.urgent[1:]
		return request
	}
	for !l.isLow.Has(l.low[0]) {
		l.low = l.low[1:]
	}
	request, l.low = l.low[0], l.low[1:]
	l.isLow.Delete(request)
	return request
}

func (l *lane[T]) remove(request T) {
	l.isLow.Delete(request)
	if i := slices.Index(l.urgent, request); i >= 0 {
		l.urgent = slices.Delete(l.urgent, i, i+1)
	}
}

// Touch raises the priority of a waiting request that is added again.
func (o *fairOrder[T]) Touch(request T) {
	o.mu.Lock()
	defer o.mu.Unlock()
	l := o.lanes[o.namespaceOf(request)]
	if _, isLow := o.addingLow.Load(request); !isLow && l.isLow.Has(request) {
		l.isLow.Delete(request)
		l.urgent = append(l.urgent, request)
	}
	o.ranking.add(request)
}

func (o *fairOrder[T]) Push(request T) {
	o.mu.Lock()
	defer o.mu.Unlock()
	namespace := o.namespaceOf(request)
	l := o.lanes[namespace]
	if l == nil {
		l = &lane[T]{namespace: namespace, isLow: sets.New[T]()}
		o.lanes[namespace] = l
	}
	if _, isLow := o.addingLow.Load(request); isLow {
		l.low = append(l.low, request)
		l.isLow.Insert(request)
	} else {
		l.urgent = append(l.urgent, request)
	}
	o.ranking.add(request)
	o.waiting++
	o.schedule(l)
}

// Len returns the number of namespaces from which Pop can take a request. Workers wait while it is zero.
func (o *fairOrder[T]) Len() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.turns)
}

func (o *fairOrder[T]) Pop() T {
	o.mu.Lock()
	defer o.mu.Unlock()

	l, request := o.takeTurn()
	l.running++
	l.hasTurn = false

	o.ranking.remove(request)
	o.waiting--
	o.schedule(l)
	return request
}

// takeTurn removes the next request from its lane, and that lane from the turns.
func (o *fairOrder[T]) takeTurn() (*lane[T], T) {
	hasTurn := func(request T) bool { return o.lanes[o.namespaceOf(request)].hasTurn }
	if request, isRanked := o.ranking.pick(hasTurn); isRanked {
		l := o.lanes[o.namespaceOf(request)]
		l.remove(request)
		i := slices.Index(o.turns, l)
		o.turns = slices.Delete(o.turns, i, i+1)
		return l, request
	}

	l := o.turns[0]
	o.turns[0] = nil // the array would keep the lane's requests in memory
	o.turns = o.turns[1:]
	return l, l.pop()
}

func (o *fairOrder[T]) release(request T) {
	o.mu.Lock()
	defer o.mu.Unlock()
	l := o.lanes[o.namespaceOf(request)]
	if l.running--; l.running == 0 && l.isEmpty() {
		delete(o.lanes, l.namespace)
	}
	o.schedule(l)
}

func (o *fairOrder[T]) schedule(l *lane[T]) {
	if !l.hasTurn && !l.isEmpty() && (l.running < o.share || l.namespace == "") {
		o.turns, l.hasTurn = append(o.turns, l), true
	}
}
