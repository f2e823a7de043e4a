// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/suite"
)

const (
	idlePoll = 10 * time.Millisecond
	// busyTimeout is the real time that a wait may take on a busy machine. await limits the time on the manager's clock.
	busyTimeout = 3 * time.Minute
	// maxSteps is the number of times that a wait advances the clock by its step.
	maxSteps = 300
	// quickSteps is the number of seconds that a wait without a step skips at once. They cover the manager's short delays.
	quickSteps = 20
	// maxWait limits the time on the clock for a wait without a step, so that no periodic check can hide a missing watch.
	maxWait = 50 * time.Second
	// maxScanStep is the longest step during a scan. A longer one could end the scan before the manager has seen its reports.
	maxScanStep = 15 * time.Second
)

// await polls read whenever the manager is idle, and advances the clock by step before each further attempt. The clock stands still
// otherwise, so the speed of the machine does not decide which of the manager's delays end during a spec's own requests.
func await[T any](step time.Duration, read func() T) AsyncAssertion {
	pace := newPace(step)
	return Eventually(func() T {
		pace()
		return read()
	}).WithPolling(time.Millisecond)
}

// awaitSuccess is like await, for a function with assertions.
func awaitSuccess(step time.Duration, check func(Gomega)) {
	GinkgoHelper()
	pace := newPace(step)
	Eventually(func(g Gomega) {
		pace()
		check(g)
	}).WithPolling(time.Millisecond).Should(Succeed())
}

// newPace returns the function to call before each attempt.
func newPace(step time.Duration) func() {
	attempts, start := 0, clock.Now()
	return func() {
		switch {
		case attempts == 0:
			clock.Step(time.Millisecond) // two scans must not start at the same time, which is part of their Jobs' names
		case step == 0 && attempts <= quickSteps:
			clock.Step(time.Second)
		case step == 0 && clock.Since(start) >= maxWait: // only an event can end the wait
		case step == 0 || attempts > maxSteps:
			clock.Step(idlePoll)
		case step > maxScanStep && mayBeScanning():
			clock.Step(maxScanStep)
		default:
			clock.Step(step)
		}
		attempts++
		waitUntilIdle()
	}
}

// waitUntilIdle waits until no reconciliation runs. It costs no request, and does not notice an event that is still on its way.
func waitUntilIdle() {
	time.Sleep(idlePoll)
	Eventually(func() bool {
		return requests.Active() == 0 && !suite.HasBusyWorkers()
	}).WithPolling(2*idlePoll).Should(BeTrue(), "the manager is idle")
}

func mayBeScanning() bool {
	var updates candorv1alpha1.ImageUpdateList
	err := running.Cache.List(context.Background(), &updates, client.UnsafeDisableDeepCopy)
	return err != nil || slices.ContainsFunc(updates.Items, func(u candorv1alpha1.ImageUpdate) bool {
		return u.Status.Scan != nil && u.Status.Scan.EndTime.IsZero()
	})
}
