// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package cronspec reads the fields "schedule" and "timeZone". Each error starts with the name of the invalid field.
package cronspec

import (
	"fmt"
	"strings"
	"time"
	_ "time/tzdata" // for images without a time zone database

	"github.com/robfig/cron/v3"
)

var parser = cron.NewParser(cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow)

// Schedule is a cron expression in a time zone.
type Schedule struct {
	spec cron.Schedule
	zone *time.Location
}

// LoadZone returns UTC for an empty name.
func LoadZone(name string) (*time.Location, error) {
	zone, err := time.LoadLocation(name)
	if err != nil || zone == time.Local {
		return nil, fmt.Errorf("timeZone: %q is not a known time zone: use a name such as Europe/Berlin, or omit timeZone to use UTC", name)
	}
	return zone, nil
}

// Parse reads an expression with five fields. timeZone can be empty.
func Parse(text, timeZone string) (*Schedule, error) {
	zone, err := LoadZone(timeZone)
	if err != nil {
		return nil, err
	}
	if strings.Contains(text, "TZ=") {
		return nil, fmt.Errorf("schedule: %q contains a time zone: set timeZone instead", text)
	}

	spec, err := parser.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("schedule: %q is not a valid cron expression: %w", text, err)
	}

	s := &Schedule{spec, zone}
	if s.Next(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).IsZero() {
		return nil, fmt.Errorf("schedule: %q never occurs: check the day and the month", text)
	}
	return s, nil
}

// Next returns the start of the first matching minute after a time, or zero if there is none within five years.
func (s *Schedule) Next(after time.Time) time.Time { return s.spec.Next(after.In(s.zone)) }

// FirstMatch returns t if its minute matches, and otherwise the result of Next.
func (s *Schedule) FirstMatch(t time.Time) time.Time {
	if next := s.Next(t.Truncate(time.Minute).Add(-time.Second)); next.After(t) {
		return next
	}
	return t
}
