// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// failedScanDelay is the time from the end of a failed scan until it is repeated. It doubles with each further failure, up to resultTTL.
	failedScanDelay = 30 * time.Minute
	// maxRetries is the maximum number of candidates whose next scan is remembered.
	maxRetries = 8192
)

// retries holds the time of the next scan for each candidate whose verdict is Unknown. After a restart, the delays start again.
type retries struct {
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

func newRetries() retries { return retries{sizedcache.New[retryKey, retry](maxRetries)} }

func newRetryKey(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate) retryKey {
	return retryKey{u.UID, imageupdate.FixableHash(u), c.Version(), c.Digest}
}

// schedule records that u's most recent scan gave c its verdict at the given time. It returns the time of the next scan.
func (r retries) schedule(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, judged time.Time) time.Time {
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
func (r retries) due(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate) time.Time {
	if next, exists := r.cache.Get(newRetryKey(u, c)); exists {
		return next.due
	}
	return r.schedule(u, c, u.Status.Scan.EndTime.Time)
}

// expire removes the verdicts whose next scan is due, and returns the time until the next one is, or zero.
func (r retries) expire(u *candorv1alpha1.ImageUpdate, now time.Time) time.Duration {
	var next time.Duration
	for i, c := range u.Status.Candidates {
		if c.AdviceOnly { // the next search decides which build gets the day's scan
			continue
		}
		if c.Verdict != candorv1alpha1.VerdictUnknown || len(imageupdate.Pairs(c)) == 0 || u.Status.Scan == nil {
			continue
		}
		if remaining := r.due(u, c).Sub(now); remaining > 0 {
			next = lifecycle.Earliest(next, remaining)
		} else {
			u.Status.Candidates[i] = imageupdate.WithoutVerdict(c)
		}
	}
	return next
}
