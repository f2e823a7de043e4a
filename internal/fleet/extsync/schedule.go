// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package extsync schedules the fetches for an ExternalAttributeSync and converts the fetched records to collector attributes.
//
// The attributes are kept in memory, because those of 30,000 collectors do not fit in a Kubernetes object. After a restart, the copy in
// status.ownedKeys is used, which can be truncated. An attribute is never removed solely because it is missing from memory.
package extsync

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/formats/cronspec"
)

const (
	// MinInterval is the minimum interval between fetches, before jitter is applied. It does not limit manually triggered fetches.
	MinInterval = 30 * time.Second
	// maxInterval is the longest interval that ParseSchedule accepts.
	maxInterval = 10 * year
	year        = 365 * 24 * time.Hour
	// jitterDivisor caps the jitter at one tenth of the interval.
	jitterDivisor = 10
	// maxCronJitter caps the jitter for cron schedules.
	maxCronJitter = 30 * time.Second
)

// Schedule determines when records are fetched. Use ParseSchedule to create one.
type Schedule struct {
	// interval is the time between fetches. It is zero for a cron expression.
	interval time.Duration
	cron     *cronspec.Schedule
	// IsTooShort is true if the requested interval was shorter than MinInterval, which is used instead.
	IsTooShort bool
}

// ParseSchedule parses schedule as either a five-field cron expression or an interval of up to ten years. If timeZone is empty, a cron
// expression may start with its own time zone, for example CRON_TZ=Europe/Berlin. Each error message starts with the name of the invalid
// field: "schedule" or "timeZone".
func ParseSchedule(schedule, timeZone string) (Schedule, error) {
	text := strings.TrimSpace(schedule)
	if first, rest, named := strings.Cut(text, " "); named {
		inline, isZone := strings.CutPrefix(strings.TrimPrefix(first, "CRON_"), "TZ=")
		switch {
		case isZone && timeZone != "":
			return Schedule{}, errors.New("schedule: contains a time zone, but timeZone is also set: specify the time zone in only one field")
		case isZone:
			text, timeZone = strings.TrimSpace(rest), inline
		}
	}
	if _, err := cronspec.LoadZone(timeZone); err != nil {
		return Schedule{}, err
	}
	if interval, err := time.ParseDuration(text); err == nil {
		if interval <= 0 {
			return Schedule{}, fmt.Errorf("schedule: %q must be greater than 0", text)
		}
		if interval > maxInterval {
			return Schedule{}, fmt.Errorf("schedule: %q is too long: the maximum is ten years (87600h)", text)
		}
		return Schedule{interval: max(interval, MinInterval), IsTooShort: interval < MinInterval}, nil
	}
	if len(strings.Fields(text)) != 5 || strings.Contains(text, "TZ=") {
		return Schedule{}, fmt.Errorf("schedule: %q is neither an interval, such as 10m, nor a cron expression with five fields, such as 0 * * * *", text)
	}
	parsed, err := cronspec.Parse(text, timeZone)
	return Schedule{cron: parsed}, err
}

// Next returns the time of the next fetch, given the time of the last fetch. To spread the load, Next varies intervals by up to 10% and
// delays cron schedules by up to 30 seconds. This jitter is derived from the UID and the time of the last fetch, so it is stable across
// restarts.
func (s Schedule) Next(last time.Time, uid string) time.Time {
	if s.cron == nil {
		jitter := s.interval / jitterDivisor
		return last.Add(s.interval - jitter + pseudoRandom(2*jitter, last, uid)).Truncate(time.Second)
	}
	start, interval := s.nextCron(last)
	return start.Add(pseudoRandom(min(maxCronJitter, interval/jitterDivisor), start, uid)).Truncate(time.Second).UTC()
}

// Interval returns the time between consecutive fetches. For a cron expression, Interval uses the next two scheduled fetches.
func (s Schedule) Interval(now time.Time) time.Duration {
	if s.cron == nil {
		return s.interval
	}
	_, interval := s.nextCron(now)
	return interval
}

// nextCron returns the cron expression's next activation time and the interval between that activation and the following one. The cron
// library searches only five years ahead, so nextCron assumes an interval of one year if there is no match.
func (s Schedule) nextCron(after time.Time) (start time.Time, interval time.Duration) {
	if start = s.cron.Next(after); start.IsZero() {
		return after.Add(year), year
	}
	if following := s.cron.Next(start); !following.IsZero() {
		return start, following.Sub(start)
	}
	return start, year
}

// pseudoRandom returns a duration in [0, limit). The same arguments always produce the same result.
func pseudoRandom(limit time.Duration, at time.Time, uid string) time.Duration {
	if limit <= 0 {
		return 0
	}
	hash := sha256.Sum256(binary.BigEndian.AppendUint64([]byte(uid), uint64(at.Unix()))) //nolint:gosec // the sign does not matter
	return time.Duration(binary.BigEndian.Uint64(hash[:]) % uint64(limit))               //nolint:gosec // less than limit
}

// Backoff returns how long to wait after the given number of consecutive failures. The delay starts at MinInterval, doubles with each
// failure, and is capped at the given interval.
func Backoff(failures int, interval time.Duration) time.Duration {
	limit, wait := max(interval, MinInterval), MinInterval
	for range failures - 1 {
		if wait >= limit {
			break
		}
		wait *= 2
	}
	return min(wait, limit)
}
