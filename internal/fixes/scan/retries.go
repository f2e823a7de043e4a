// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// failedScanDelay is the time from the end of a failed scan until it is repeated. It doubles with each further failure, up to resultTTL.
	failedScanDelay = 30 * time.Minute
	// maxRetries is the maximum number of candidates whose next scan is remembered.
	maxRetries = 8192
)

// Retries holds the time of the next scan for each candidate whose verdict is Unknown. After a restart, the delays start again.
type Retries struct {
	cache *sizedcache.Cache[retryKey, retry]
}

type retryKey struct {
	update                  types.UID
	inputs, version, digest string
}

type retry struct {
	// scanStart identifies the scan that produced the verdict.
	scanStart, due time.Time
	// failureDelay is zero unless the scan failed.
	failureDelay time.Duration
}

// NewRetries returns an empty schedule, which is safe for concurrent use.
func NewRetries() Retries { return Retries{sizedcache.New[retryKey, retry](maxRetries)} }

func newRetryKey(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate) retryKey {
	return retryKey{u.UID, imageupdate.FixableHash(u), c.Version(), c.Digest}
}

// Schedule records that u's most recent scan gave c its verdict at the given time. It returns the time of the next scan.
func (r Retries) Schedule(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, judged time.Time) time.Time {
	key := newRetryKey(u, c)
	last, exists := r.cache.Get(key)
	if exists && last.scanStart.Equal(u.Status.Scan.StartTime.Time) { // a scan is judged again if its status update failed
		return last.due
	}
	next := retry{scanStart: u.Status.Scan.StartTime.Time, due: judged.Add(resultTTL)}
	if imageupdate.HasFailedScan(c) {
		next.failureDelay = min(max(2*last.failureDelay, failedScanDelay), resultTTL)
		next.due = judged.Add(next.failureDelay)
	}
	r.cache.Add(key, next, 1)
	return next.due
}

// due returns the time of c's next scan.
func (r Retries) due(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate) time.Time {
	if next, exists := r.cache.Get(newRetryKey(u, c)); exists {
		return next.due
	}
	return r.Schedule(u, c, u.Status.Scan.EndTime.Time)
}

// Expire removes the verdicts whose next scan is due, and returns the time until the next one is, or zero.
func (r Retries) Expire(u *candorv1alpha1.ImageUpdate, now time.Time) time.Duration {
	if u.Status.Scan == nil {
		return 0
	}

	var next time.Duration
	for i, c := range u.Status.Candidates {
		if !needsRetry(c) {
			continue
		}
		switch remaining := r.due(u, c).Sub(now); {
		case remaining <= 0:
			u.Status.Candidates[i] = imageupdate.WithoutVerdict(c)
		case next == 0 || remaining < next:
			next = remaining
		}
	}
	return next
}

func needsRetry(c candorv1alpha1.Candidate) bool {
	if c.AdviceOnly { // the next search decides which build gets the day's scan
		return false
	}
	return c.Verdict == candorv1alpha1.VerdictUnknown && len(imageupdate.Pairs(c)) > 0
}
