// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Kustomize and Helm render a user's files in a child process that shares the manager's memory limit. A rendering that exceeds it could
// kill the manager again after each restart, so each one is recorded before it starts, and the record is removed when it ends, or
// when the manager stops in an orderly way. The imageupdate controller stores its record in status.rendering, and the pullrequest
// controller in status.pullRequest.rendering.

// The delay counts from when the interrupted rendering was recorded. It starts at minRenderDelay, and doubles with each further one.
const minRenderDelay, maxRenderDelay = 15 * time.Minute, 24 * time.Hour

// InterruptedError means that a rendering must wait, because the previous one may have exhausted the container's memory.
type InterruptedError struct{ RetryTime time.Time }

// Error implements error.
func (e *InterruptedError) Error() string {
	return fmt.Sprintf("the manager stopped during the previous rendering, so the next one waits until %s. "+
		"If its container was OOMKilled, raise the memory limit", e.RetryTime.UTC().Format(time.RFC3339))
}

// NextAttempt returns the record to store before a rendering for u. last is the stored one, or nil. process identifies this run of the
// manager, so a record with another process shows that the manager was killed during a rendering, whatever the cause. The error is an
// *InterruptedError.
func NextAttempt(
	last *candorv1alpha1.RenderAttempt, u *candorv1alpha1.ImageUpdate, process string, now time.Time,
) (*candorv1alpha1.RenderAttempt, error) {
	next := &candorv1alpha1.RenderAttempt{Process: process, RetryHash: Hash(u.Annotations[candorv1alpha1.AnnotationRetry])}
	switch {
	case last == nil || last.RetryHash != next.RetryHash:
		// Nothing was interrupted, or a user has changed the retry annotation, so the count starts at zero.
	case last.Process == process && now.Before(last.RetryTime.Time):
		// The stored record still guards this rendering, which saves a write.
		return last, nil
	case last.Process == process:
		// The manager has survived its last attempt, so that was no interruption.
		next.Interruptions = last.Interruptions
	case now.Before(last.RetryTime.Time):
		// An earlier run of the manager has stopped during the rendering, and the delay has not passed.
		return nil, &InterruptedError{last.RetryTime.Time}
	default:
		// The delay after an interruption has passed, so this attempt starts, with twice the delay.
		next.Interruptions = last.Interruptions + 1
	}
	delay := min(minRenderDelay<<min(next.Interruptions, 10), maxRenderDelay) // the inner limit prevents an overflow
	next.RetryTime = metav1.NewTime(now.Add(delay)).Rfc3339Copy()
	return next, nil
}
