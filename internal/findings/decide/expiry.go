// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// expiry returns the time by which a running scanner has replaced the latest report, or the zero time.
func (in *Input) expiry() time.Time {
	if in.Latest == nil {
		return time.Time{}
	}
	return in.Latest.Expiry()
}

func (in *Input) isExpired() bool {
	expiry := in.expiry()
	return !expiry.IsZero() && !in.Now.Before(expiry)
}

// doubtExpired treats a report that has expired for the grace period as missing: the Finding is stale unless a Pod runs its image. The
// scanner deletes its own reports, so they stay if it stops. The entries remain the best knowledge, and a fix remains proven.
func (s *step) doubtExpired(v verdict) verdict {
	if v.outcome != candorv1alpha1.OutcomeStillPresent || !s.isExpired() {
		return v
	}
	v.isUnproven = true
	isStale := s.isPending() && s.observed() == candorv1alpha1.OutcomeStale // the grace period starts over after a restart
	isOverdue := isStale || s.isGraceOver()
	switch {
	case !isOverdue && !s.spec.Tracking.Unscanned:
		return v
	case s.runsReportedImage():
		v.isUnscanned = true
	case !isOverdue: // The last Pod has just ended.
		return wait
	default:
		v.outcome = candorv1alpha1.OutcomeStale
	}
	v.reason = fmt.Sprintf("The report from %s has expired and was not replaced. Check that the scanner is running.",
		s.Latest.Updated.UTC().Format(time.DateOnly))
	return v
}

// storedScanTime returns the time of the oldest scan, if the scanner serves them from its database. Such a scan never expires, and can be
// much older than its workload. For other scanners, the result is zero.
func (in *Input) storedScanTime() time.Time {
	if in.Type.Fetch == nil || in.Report == nil {
		return time.Time{}
	}
	return slices.MinFunc(in.Reports(), func(a, b findings.Report) int { return a.Updated.Compare(b.Updated) }).Updated
}

func (in *Input) isScanOutdated() bool { return coverage.IsOutdated(in.storedScanTime(), 0, in.Now) }

// findOutdatedScan returns a gap if a stored scan is too old to prove a fix. It lacks the vulnerabilities that were published since.
func (s *step) findOutdatedScan() *reader.Gap {
	if !s.isScanOutdated() {
		return nil
	}
	return &reader.Gap{IsUnscanned: true, Message: fmt.Sprintf("The scan from %s is outdated. Check that the scanner can still pull the image.",
		s.storedScanTime().UTC().Format(time.DateOnly))}
}

// noteOutdatedScan records an outdated scan in a Finding that stays open, because most users cannot read the scan itself.
func (s *step) noteOutdatedScan(v verdict) verdict {
	if gap := s.findOutdatedScan(); gap != nil && v.outcome == candorv1alpha1.OutcomeStillPresent && v.reason == "" {
		v.reason = gap.Message
	}
	return v
}

// checkedAtExpiry returns r with a check for the time when the report expires, or finished work ends. These times differ between the
// workloads of an image, so the Memo does not hold them.
func (r Result) checkedAtExpiry(in *Input) Result {
	if r.Finding != nil && !in.isExpired() {
		r.checkAt(in.expiry())
	}
	if isPending := r.Finding != nil || r.IsUnproven; isPending && !in.IsOver(in.Now) {
		r.checkAt(in.OverTime())
	}
	if scanned := in.storedScanTime(); r.Finding != nil && !scanned.IsZero() && !in.isScanOutdated() {
		r.checkAt(coverage.CoversUntil(scanned, 0).Add(time.Second))
	}
	return r
}
