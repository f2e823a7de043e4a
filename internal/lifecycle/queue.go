// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
)

// NewQueue returns a queue constructor for controller.Options.NewQueue. The queue uses c to measure requeue delays, so tests can pass a
// fake clock. If c is the real clock, the constructor creates controller-runtime's default queue.
func NewQueue[T comparable](c clock.WithTicker) func(string, workqueue.TypedRateLimiter[T]) workqueue.TypedRateLimitingInterface[T] {
	return func(name string, limiter workqueue.TypedRateLimiter[T]) workqueue.TypedRateLimitingInterface[T] {
		if _, isReal := c.(clock.RealClock); isReal {
			return priorityqueue.New(name, func(o *priorityqueue.Opts[T]) { o.RateLimiter = limiter })
		}
		return workqueue.NewTypedRateLimitingQueueWithConfig(limiter, workqueue.TypedRateLimitingQueueConfig[T]{Name: name, Clock: c})
	}
}
