// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fault

import (
	"net/http"
	"strconv"
	"strings"
	"time"
)

const maxRetryAfter = time.Hour

// RetryAfter returns the delay in a Retry-After header, which is either a number of seconds or a date. The delay is capped at one hour. It
// is zero if the header is empty or invalid.
func RetryAfter(header string, now time.Time) time.Duration {
	wait := time.Duration(0)
	if seconds, err := strconv.ParseUint(strings.TrimSpace(header), 10, 31); err == nil {
		wait = time.Duration(seconds) * time.Second
	} else if date, err := http.ParseTime(header); err == nil {
		wait = date.Sub(now)
	}
	return min(max(wait, 0), maxRetryAfter)
}
