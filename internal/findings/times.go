// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import "time"

// Earliest returns the earlier of two times. If one is zero, it returns the other.
func Earliest(a, b time.Time) time.Time {
	if a.IsZero() || (!b.IsZero() && b.Before(a)) {
		return b
	}
	return a
}
