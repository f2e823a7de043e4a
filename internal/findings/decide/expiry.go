// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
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

// doubtExpired makes a Finding stale if its report has expired for the grace period, as if the report were missing. The scanner deletes its
// own reports, so they stay if it stops. The entries remain the best knowledge, and a fix remains proven.
func (s *step) doubtExpired(v verdict) verdict {
	if v.outcome != candorv1alpha1.OutcomeStillPresent || !s.isExpired() {
		return v
	}
	v.isUnproven = true
	isStale := s.isPending() && s.observed() == candorv1alpha1.OutcomeStale // the grace period starts over after a restart
	if isStale || s.isGraceOver() {
		v.outcome = candorv1alpha1.OutcomeStale
		v.reason = fmt.Sprintf("The report from %s has expired and was not replaced. Check that the scanner is running.",
			s.Latest.Updated.UTC().Format(time.DateOnly))
	}
	return v
}

// checkedAtExpiry returns r with a check for the time when the report expires. That time differs between the workloads of an image, so the
// Memo does not hold it.
func (r Result) checkedAtExpiry(in *Input) Result {
	if r.Finding != nil && !in.isExpired() {
		r.checkAt(in.expiry())
	}
	return r
}
