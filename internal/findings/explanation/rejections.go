// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// The delay until a rejected request is retried doubles with each rejection, from firstRejectionDelay to maxRejectionDelay.
const (
	firstRejectionDelay = time.Hour
	maxRejectionDelay   = 24 * time.Hour
)

// Rejections delays the requests that the LLM service rejected as invalid. The keys are the names of Explanations. A rejection does not
// fail an Explanation, because the cause is usually the API key, a gateway or a setting. Rejections are not billed, so they are kept only
// in memory. Discard them when the model or its API key changes.
type Rejections map[string]rejection

type rejection struct {
	retryTime time.Time
	delay     time.Duration
	// isIsolated is true if the LLM service has since accepted another request.
	isIsolated bool
	// lastRetry is the Explanation's status.lastRetry. A new retry annotation ends the delay.
	lastRetry string
}

// Add records that e's request was rejected. If all requests are paused, the pause replaces the delay, so that a request is available to
// test whether the LLM service has recovered. An isolated request is not suitable for that test, so it is always delayed.
func (r Rejections) Add(e *candorv1alpha1.Explanation, isPaused bool, now time.Time) {
	rejected := r[e.Name]
	rejected.retryTime, rejected.lastRetry = now, e.Status.LastRetry
	if !isPaused || rejected.isIsolated {
		rejected.delay = min(max(2*rejected.delay, firstRejectionDelay), maxRejectionDelay)
		rejected.retryTime = now.Add(rejected.delay)
	}
	r[e.Name] = rejected
}

// Isolate records that the LLM service has accepted a request. If it rejects one of the requests in r again, the cause is that request.
func (r Rejections) Isolate() {
	for name, rejected := range r {
		rejected.isIsolated = true
		r[name] = rejected
	}
}

// IsIsolated reports whether the LLM service has rejected e's request and then accepted another one.
func (r Rejections) IsIsolated(e *candorv1alpha1.Explanation) bool { return r[e.Name].isIsolated }

// Pending returns the rejections whose Explanations still exist and are still pending. The result is never nil.
func (r Rejections) Pending(explanations []candorv1alpha1.Explanation) Rejections {
	pending := Rejections{}
	for i := range explanations {
		if rejected, ok := r[explanations[i].Name]; ok && IsPending(&explanations[i]) {
			pending[explanations[i].Name] = rejected
		}
	}
	return pending
}
