// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"slices"
	"time"
)

// maxRejections is the number of different requests that the LLM service must reject in a row to start a pause. Fewer rejections can be
// caused by the requests themselves, for example by their size.
const maxRejections = 3

// pauseDelays holds the initial and maximum backoff for each type of error that can start a pause. The delay doubles with each
// consecutive error.
var pauseDelays = map[ErrorReason]struct{ first, longest time.Duration }{
	RateLimited:    {20 * time.Second, 10 * time.Minute},
	Unavailable:    {15 * time.Second, 30 * time.Minute}, // back off further because these failures count towards the budgets
	Timeout:        {15 * time.Second, 30 * time.Minute},
	Unreachable:    {15 * time.Second, 10 * time.Minute},
	AuthFailed:     {time.Minute, 30 * time.Minute},
	ModelNotFound:  {time.Minute, 30 * time.Minute},
	ConfigInvalid:  {time.Minute, 30 * time.Minute},
	QuotaExhausted: {time.Hour, time.Hour},
}

// Pause is a period during which Candor sends no requests to an LLM service. A pause starts after an error that affects all requests, or
// after repeated rejections. The zero value means that requests are not paused.
type Pause struct {
	// Err is the latest error, or nil if requests are not paused.
	Err *Error
	// Until is the end of the pause. After that time, a single request may be sent to check whether the LLM service has recovered.
	Until    time.Time
	failures int
	// rejected identifies up to maxRejections requests that were rejected since the LLM service last accepted a request.
	rejected []string
}

// Update starts, extends or ends the pause, depending on the result of the request with the given ID. If the request succeeded, err must be
// nil.
func (p *Pause) Update(requestID string, err *Error, now time.Time) {
	isPaused, isRejected := now.Before(p.Until), err != nil && err.Reason == ConfigInvalid
	if isRejected && len(p.rejected) < maxRejections && !slices.Contains(p.rejected, requestID) {
		p.rejected = append(p.rejected, requestID)
	}
	switch {
	case err != nil && err.AffectsAllRequests(), isRejected && len(p.rejected) == maxRejections:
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
	case isRejected:
		p.End()
	default:
		*p = Pause{}
	}
}

// End ends the pause. Earlier rejections still count towards the next pause.
func (p *Pause) End() { *p = Pause{rejected: p.rejected} }
