// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import (
	"cmp"
	"time"
)

// MaxAge is the age up to which a report covers a container, unless its lifetime is shorter.
const MaxAge = 7 * 24 * time.Hour

// CoversUntil returns the last time at which a report covers a container. lifetime is zero if the report has none.
func CoversUntil(scanned time.Time, lifetime time.Duration) time.Time {
	return scanned.Add(min(cmp.Or(lifetime, MaxAge), MaxAge))
}

// IsOutdated reports whether a report is too old to cover a container. A report without a scan time never is.
func IsOutdated(scanned time.Time, lifetime time.Duration, now time.Time) bool {
	return !scanned.IsZero() && now.After(CoversUntil(scanned, lifetime))
}

// Scans counts a scanner's reports.
type Scans struct {
	Current, Outdated int
	// Earliest and Latest are the times of the oldest and the newest report, or zero if they are unknown.
	Earliest, Latest time.Time
}
