// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"
)

// ParseSince returns the time that is a duration such as 7d before now, or the start of a date in UTC. That time must be in the past.
// The error starts with the name and the text.
func ParseSince(name, text string, now time.Time) (time.Time, error) {
	since, err := time.Parse(time.DateOnly, text)
	if d, durationErr := model.ParseDuration(text); durationErr == nil {
		since, err = now.Add(-time.Duration(d)), nil
	}
	switch {
	case err != nil:
		return time.Time{}, fmt.Errorf("%s=%s: must be a duration such as 36h, 7d or 2w, or a date such as 2026-12-01", name, text)
	case !since.Before(now):
		return time.Time{}, fmt.Errorf("%s=%s: must be in the past", name, text)
	default:
		return since.Truncate(time.Second), nil
	}
}

// Period is the period of an export. The zero Since is the start of the history, and the zero Until is now.
type Period struct{ Since, Until time.Time }

// ParsePeriod parses the values of since and until, which can be empty. A duration in either counts back from now. A date in until
// includes that whole day in UTC, and can be in the future. In an error, their names have the prefix, such as "--".
func ParsePeriod(prefix, since, until string, now time.Time) (Period, error) {
	var p Period
	var err error
	if since != "" {
		if p.Since, err = ParseSince(prefix+"since", since, now); err != nil {
			return Period{}, err
		}
	}
	if until == "" {
		return p, nil
	}
	if lastDay, err := time.Parse(time.DateOnly, until); err == nil {
		p.Until = lastDay.AddDate(0, 0, 1).Add(-time.Second)
	} else if p.Until, err = ParseSince(prefix+"until", until, now); err != nil {
		return Period{}, fmt.Errorf("%suntil=%s: must be a date such as 2026-11-30, or a duration such as 2w", prefix, until)
	}
	if p.Until.Before(p.Since) {
		return Period{}, fmt.Errorf("%[1]suntil=%[2]s: must not be earlier than %[1]ssince", prefix, until)
	}
	return p, nil
}
