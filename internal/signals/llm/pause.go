// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import "time"

// pauseDelays holds the initial and maximum backoff for each type of error that affects all requests. The delay doubles with each
// consecutive error.
var pauseDelays = map[ErrorReason]struct{ first, longest time.Duration }{
	RateLimited:    {20 * time.Second, 10 * time.Minute},
	Unavailable:    {15 * time.Second, 30 * time.Minute}, // back off further because these failures count towards the budgets
	Timeout:        {15 * time.Second, 30 * time.Minute},
	Unreachable:    {15 * time.Second, 10 * time.Minute},
	AuthFailed:     {time.Minute, 30 * time.Minute},
	ModelNotFound:  {time.Minute, 30 * time.Minute},
	QuotaExhausted: {time.Hour, time.Hour},
}

// Pause is a period during which Candor sends no requests to an LLM provider. A pause starts after an error that affects all requests. The
// zero value means that requests are not paused.
type Pause struct {
	// Err is the latest error, or nil if requests are not paused.
	Err *Error
	// Until is the end of the pause. After that time, a single request may be sent to check whether the LLM provider has recovered.
	Until    time.Time
	failures int
}

// Update starts, extends or ends the pause, depending on the result of a request. If the request succeeded, err must be nil.
func (p *Pause) Update(err *Error, now time.Time) {
	isPaused := now.Before(p.Until)
	switch {
	case err != nil && err.AffectsAllRequests():
		if !isPaused { // otherwise, the request was sent before the pause
			p.failures++
		}
		delay := pauseDelays[err.Reason]
		backoff := min(delay.first<<min(p.failures-1, 10), delay.longest)
		if until := now.Add(max(backoff, err.RetryAfter)); until.After(p.Until) {
			p.Until = until
		}
		p.Err = err
	case isPaused:
	default:
		*p = Pause{}
	}
}
