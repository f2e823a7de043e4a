// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"sync"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	// scanQuietTime is how long a scan's reports must stay unchanged before they are read. The watch can lag behind the scan's status, and
	// the reports of a deleted scan disappear one at a time.
	scanQuietTime = 5 * time.Second
	// runningScanRecheck is the time between two checks whether a scan has finished.
	runningScanRecheck = 15 * time.Second
	// maxScanWait limits the wait for a scan, so that a scan that is stuck cannot freeze its Finding.
	maxScanWait = 30 * time.Minute
)

// scanWaits holds the identities whose scans are not complete.
type scanWaits struct {
	mu    sync.Mutex
	waits map[findings.Identity]scanWait
}

type scanWait struct{ start, lastChange time.Time }

// recordChange records that one of id's reports has changed.
func (s *scanWaits) recordChange(id findings.Identity, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	wait := s.get(id, now)
	wait.lastChange = now
	s.waits[id] = wait
}

// remaining returns the time until id's scan must be checked again, or zero if its reports can be read.
func (s *scanWaits) remaining(id findings.Identity, isRunning bool, now time.Time) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	wait := s.get(id, now)
	remaining := wait.lastChange.Add(scanQuietTime).Sub(now)
	if isRunning {
		remaining = runningScanRecheck
	}
	if remaining <= 0 || now.Sub(wait.start) >= maxScanWait {
		delete(s.waits, id)
		return 0
	}
	s.waits[id] = wait
	return remaining
}

// get returns the wait for id, or a new one. The caller must hold the lock.
func (s *scanWaits) get(id findings.Identity, now time.Time) scanWait {
	if s.waits == nil {
		s.waits = map[findings.Identity]scanWait{}
	}
	if wait, exists := s.waits[id]; exists {
		return wait
	}
	return scanWait{start: now}
}

// waitForScan returns the time until id must be reconciled again, or zero if id's reports are complete.
func (r *Reconciler) waitForScan(ctx context.Context, reportType findings.ReportType, id findings.Identity) (time.Duration, error) {
	if reportType.Scan == nil {
		return 0, nil
	}
	isRunning, err := r.Cluster.IsScanRunning(ctx, reportType.Scan, id.Namespace, id.Name)
	if err != nil {
		return 0, err
	}
	return r.scans.remaining(id, isRunning, r.Clock.Now()), nil
}
