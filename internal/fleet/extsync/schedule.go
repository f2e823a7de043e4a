// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package extsync decides when to fetch an ExternalAttributeSync's records and which attributes collectors get from them.
package extsync

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"time"
	_ "time/tzdata" // for images without a time zone database

	"github.com/robfig/cron/v3"
)

const (
	// MinInterval is the minimum interval between fetches, before jitter. Fetches that a user requests can happen sooner.
	MinInterval = 30 * time.Second
	// maxInterval is the maximum interval of a schedule.
	maxInterval = 10 * year
	year        = 365 * 24 * time.Hour
	// jitterShare caps the jitter at a tenth of the interval.
	jitterShare = 10
	// maxCronJitter is the maximum delay added to the time that a cron expression specifies.
	maxCronJitter = 30 * time.Second
)

var parser = cron.NewParser(cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow)

// Schedule determines when records are fetched. Use ParseSchedule to create one.
type Schedule struct {
	// interval is zero for a cron expression.
	interval time.Duration
	cron     cron.Schedule
	zone     *time.Location
	// IsTooShort is true if the interval was less than MinInterval and has been raised to that minimum.
	IsTooShort bool
}

// ParseSchedule parses an interval of at most ten years or a five-field cron expression. The cron expression can start with a time zone,
// for example CRON_TZ=Europe/Berlin, unless timeZone is set. Errors start with the name of the invalid field: schedule or timeZone.
func ParseSchedule(schedule, timeZone string) (Schedule, error) {
	text := strings.TrimSpace(schedule)
	if first, rest, named := strings.Cut(text, " "); named {
		inline, isZone := strings.CutPrefix(strings.TrimPrefix(first, "CRON_"), "TZ=")
		switch {
		case isZone && timeZone != "":
			return Schedule{}, errors.New("schedule: contains a time zone, but timeZone is also set: remove one of them")
		case isZone:
			text, timeZone = strings.TrimSpace(rest), inline
		}
	}
	zone, err := time.LoadLocation(timeZone)
	if err != nil || zone == time.Local {
		return Schedule{}, fmt.Errorf("timeZone: %q is unknown: use a name such as Europe/Berlin, or leave it empty for UTC", timeZone)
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
	parsed, err := parser.Parse(text)
	if err != nil {
		return Schedule{}, fmt.Errorf("schedule: %q is not a valid cron expression: %w", text, err)
	}
	s := Schedule{cron: parsed, zone: zone}
	if s.nextStart(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).IsZero() {
		return Schedule{}, fmt.Errorf("schedule: %q never occurs: check the day and the month", text)
	}
	return s, nil
}

// Next returns the time of the next fetch. last is the time of the previous fetch. To spread out fetches across syncs, Next varies an
// interval by up to 10% and delays a cron schedule by up to 30 seconds. For the same last and uid, it always returns the same time, even
// after a restart.
func (s Schedule) Next(last time.Time, uid string) time.Time {
	if s.cron == nil {
		jitter := s.interval / jitterShare
		return last.Add(s.interval - jitter + pseudoRandom(2*jitter, last, uid)).Truncate(time.Second)
	}
	start, interval := s.nextCron(last)
	return start.Add(pseudoRandom(min(maxCronJitter, interval/jitterShare), start, uid)).Truncate(time.Second).UTC()
}

// Interval returns the time between two fetches. For a cron expression, that is the time between the next two fetches.
func (s Schedule) Interval(now time.Time) time.Duration {
	if s.cron == nil {
		return s.interval
	}
	_, interval := s.nextCron(now)
	return interval
}

// nextCron returns the next time that matches the cron expression, and the interval until the match after that. If the cron library finds
// no match within five years, nextCron assumes an interval of one year.
func (s Schedule) nextCron(after time.Time) (start time.Time, interval time.Duration) {
	if start = s.nextStart(after); start.IsZero() {
		return after.Add(year), year
	}
	if following := s.nextStart(start); !following.IsZero() {
		return start, following.Sub(start)
	}
	return start, year
}

func (s Schedule) nextStart(after time.Time) time.Time { return s.cron.Next(after.In(s.zone)) }

// pseudoRandom returns a duration below limit that depends only on the time and the UID.
func pseudoRandom(limit time.Duration, at time.Time, uid string) time.Duration {
	if limit <= 0 {
		return 0
	}
	hash := sha256.Sum256(binary.BigEndian.AppendUint64([]byte(uid), uint64(at.Unix()))) //nolint:gosec // the sign does not matter
	return time.Duration(binary.BigEndian.Uint64(hash[:]) % uint64(limit))               //nolint:gosec // less than limit
}

// Backoff returns the time to wait after a number of consecutive failures. The delay starts at MinInterval and doubles with each failure,
// up to the schedule's interval.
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
