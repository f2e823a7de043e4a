// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/golden"
)

var noon = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)

func TestSchedulesAreParsed(t *testing.T) {
	for name, test := range map[string]struct{ schedule, zone string }{
		"an interval":                       {schedule: "30s"},
		"an interval with spaces":           {schedule: " 10m "},
		"an interval with two units":        {schedule: "1h30m"},
		"an interval of less than 30s":      {schedule: "1ns"},
		"an interval of ten years":          {schedule: "87600h"},
		"five fields":                       {schedule: "*/5 8-18 * * MON-FRI"},
		"five fields in a time zone":        {schedule: "0 3 * * *", zone: "Europe/Berlin"},
		"a time zone in the expression":     {schedule: "CRON_TZ=Europe/Berlin 0 3 * * *"},
		"a time zone with the older prefix": {schedule: "TZ=Asia/Kolkata 0 3 * * *"},
		"February 29":                       {schedule: "0 0 29 2 *"},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(mustParse(t, test.schedule, test.zone).Next(noon, "uid")).To(BeTemporally(">", noon))
		})
	}
}

func TestInvalidSchedulesAreRejected(t *testing.T) {
	for name, test := range map[string]struct{ schedule, zone string }{
		"an interval of zero":              {schedule: "0s"},
		"a negative interval":              {schedule: "-10m"},
		"an interval without a unit":       {schedule: "600"},
		"an interval that is too long":     {schedule: "2562047h"},
		"two time zones":                   {schedule: "TZ=Asia/Kolkata 0 3 * * *", zone: "Europe/Berlin"},
		"only a time zone":                 {schedule: "TZ=UTC"},
		"a time zone at the end":           {schedule: "0 3 * * TZ=UTC"},
		"two time zones in the expression": {schedule: "TZ=UTC TZ=UTC 3 * * *"},
		"six fields":                       {schedule: "0 0 3 * * *"},
		"four fields":                      {schedule: "0 3 * *"},
		"@hourly":                          {schedule: "@hourly"},
		"@every":                           {schedule: "@every 10m"},
		"an invalid hour":                  {schedule: "0 24 * * *"},
		"an invalid step":                  {schedule: "*/0 * * * *"},
		"February 30":                      {schedule: "0 0 30 2 *"},
		"an empty schedule":                {},
		"an unknown time zone":             {schedule: "10m", zone: "Europe/Bonn"},
		"the local time zone":              {schedule: "10m", zone: "Local"},
		"a path as the time zone":          {schedule: "10m", zone: "../etc/passwd"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := ParseSchedule(test.schedule, test.zone)
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func mustParse(t *testing.T, schedule, zone string) Schedule {
	t.Helper()
	s, err := ParseSchedule(schedule, zone)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestShortIntervalsAreRaisedTo30Seconds(t *testing.T) {
	g := NewWithT(t)
	for schedule, isTooShort := range map[string]bool{"1ns": true, "29s": true, "30s": false} {
		s := mustParse(t, schedule, "")
		g.Expect(s.Interval(noon)).To(Equal(30*time.Second), schedule)
		g.Expect(s.IsTooShort).To(Equal(isTooShort), schedule)
	}
}

func TestIntervalsHaveAJitterOfTenPercent(t *testing.T) {
	g := NewWithT(t)
	s := mustParse(t, "10m", "")
	var shortest, longest time.Duration = time.Hour, 0
	for i := range 2000 {
		uid := fmt.Sprint("uid-", i)
		next := s.Next(noon, uid)
		g.Expect(next).To(Equal(s.Next(noon, uid)), "the result is the same after a restart")
		g.Expect(next).To(Equal(next.Truncate(time.Second)), "the status contains whole seconds")
		shortest, longest = min(shortest, next.Sub(noon)), max(longest, next.Sub(noon))
	}
	g.Expect(shortest).To(And(BeNumerically(">=", 9*time.Minute), BeNumerically("<", 9*time.Minute+10*time.Second)))
	g.Expect(longest).To(And(BeNumerically("<=", 11*time.Minute), BeNumerically(">", 11*time.Minute-10*time.Second)))
	one, at := map[time.Duration]bool{}, noon
	for range 50 {
		next := s.Next(at, "uid")
		one[next.Sub(at)], at = true, next
	}
	g.Expect(len(one)).To(BeNumerically(">", 20), "the jitter changes")
	g.Expect(at.Sub(noon)).To(BeNumerically("~", 500*time.Minute, 20*time.Minute), "the average is the interval")
}

func TestCronExpressionsFollowDaylightSavingTime(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	at := func(day, hour, minute int, month time.Month, year int) time.Time {
		return time.Date(year, month, day, hour, minute, 0, 0, time.UTC)
	}
	for name, test := range map[string]struct {
		schedule, zone string
		from           time.Time
		// want lists the expected fetch times in UTC.
		want []time.Time
	}{
		"3:00, when the clocks go forward": {
			"0 3 * * *", "Europe/Berlin", at(27, 12, 0, time.March, 2027),
			[]time.Time{at(28, 1, 0, time.March, 2027), at(29, 1, 0, time.March, 2027)},
		},
		"3:00, on the day before": {
			"0 3 * * *", "Europe/Berlin", at(26, 12, 0, time.March, 2027), []time.Time{at(27, 2, 0, time.March, 2027), at(28, 1, 0, time.March, 2027)},
		},
		"3:00, when the clocks go back": {
			"0 3 * * *", "Europe/Berlin", at(30, 12, 0, time.October, 2027),
			[]time.Time{at(31, 2, 0, time.October, 2027), at(1, 2, 0, time.November, 2027)},
		},
		"2:30, which does not exist on that day": {
			"30 2 * * *", "Europe/Berlin", at(27, 12, 0, time.March, 2027), []time.Time{at(29, 0, 30, time.March, 2027)},
		},
		"2:30, which occurs twice on that day": {
			"30 2 * * *", "Europe/Berlin", at(30, 12, 0, time.October, 2027),
			[]time.Time{at(31, 0, 30, time.October, 2027), at(31, 1, 30, time.October, 2027), at(1, 1, 30, time.November, 2027)},
		},
		"every hour": {
			"0 * * * *", "Europe/Berlin", at(28, 0, 30, time.March, 2027), []time.Time{at(28, 1, 0, time.March, 2027), at(28, 2, 0, time.March, 2027)},
		},
		"3:00 in UTC": {
			"0 3 * * *", "", at(27, 12, 0, time.March, 2027), []time.Time{at(28, 3, 0, time.March, 2027), at(29, 3, 0, time.March, 2027)},
		},
		"a time zone with a half-hour offset": {
			"0 3 * * *", "Asia/Kolkata", at(27, 12, 0, time.March, 2027), []time.Time{at(27, 21, 30, time.March, 2027)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s, from := mustParse(t, test.schedule, test.zone), test.from
			for _, want := range test.want {
				next := s.Next(from, "uid")
				g.Expect(next).To(And(BeTemporally(">=", want), BeTemporally("<", want.Add(maxCronJitter))), "after %s", from.In(berlin))
				from = next
			}
		})
	}
}

func TestCronExpressionsAreUpTo30SecondsLate(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(4, 0))
	zones := []string{"", "Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Asia/Kathmandu"}
	schedules := []string{"* * * * *", "*/5 * * * *", "0 3 * * *", "30 2 1 * *", "15 14 * * SUN", "0 0 29 2 *"}
	for range 1000 {
		s := mustParse(t, schedules[random.IntN(len(schedules))], zones[random.IntN(len(zones))])
		last := noon.Add(time.Duration(random.IntN(3*365*24*3600)) * time.Second)
		start, gap := s.nextCron(last)
		next := s.Next(last, fmt.Sprint(random.IntN(50)))
		g.Expect(next).To(BeTemporally(">=", start))
		g.Expect(next.Sub(start)).To(And(BeNumerically("<=", maxCronJitter), BeNumerically("<=", gap/jitterDivisor)))
		g.Expect(next).To(BeTemporally(">", last))
		g.Expect(s.Next(next, "uid").Sub(start)).To(BeNumerically(">=", gap), "a late fetch neither skips nor repeats a time")
	}
}

func TestBackoffDoublesUpToTheInterval(t *testing.T) {
	for name, test := range map[string]struct {
		failures int
		interval time.Duration
		want     time.Duration
	}{
		"first failure":                 {1, time.Hour, 30 * time.Second},
		"fourth failure":                {4, time.Hour, 4 * time.Minute},
		"ninth failure":                 {9, time.Hour, time.Hour},
		"a billion failures":            {1 << 30, time.Hour, time.Hour},
		"an interval of 30 seconds":     {5, 30 * time.Second, 30 * time.Second},
		"an interval below 30 seconds":  {1, time.Second, 30 * time.Second},
		"no failure":                    {0, time.Hour, 30 * time.Second},
		"an interval between two steps": {4, 3 * time.Minute, 3 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(Backoff(test.failures, test.interval)).To(Equal(test.want))
		})
	}
}

func TestFetchesAreRateLimitedPerTarget(t *testing.T) {
	g := NewWithT(t)
	limiter := &RateLimiter{Rate: 0.5, Burst: 2}
	delay := func(target string, seconds int) time.Duration {
		return limiter.Delay(&State{}, target, noon.Add(time.Duration(seconds)*time.Second))
	}
	g.Expect(delay("https://a:443", 0)).To(BeZero())
	g.Expect(delay("https://a:443", 0)).To(BeZero(), "the burst")
	g.Expect(delay("https://a:443", 0)).To(Equal(2 * time.Second))
	g.Expect(delay("https://a:443", 0)).To(Equal(4 * time.Second))
	g.Expect(delay("https://b:443", 0)).To(BeZero(), "another target")
	g.Expect(delay("https://a:443", 8)).To(BeZero())
	g.Expect(limiter.targets).To(HaveLen(1), "unused targets are removed")
	g.Expect((&RateLimiter{}).Delay(&State{}, "https://a:443", noon)).To(BeZero(), "without a rate, there is no limit")

	g.Expect(delay("https://a:443", 8)).To(BeZero())
	state := &State{}
	g.Expect(limiter.Delay(state, "https://a:443", noon.Add(8*time.Second))).To(Equal(2 * time.Second))
	g.Expect(limiter.Delay(state, "https://a:443", noon.Add(9*time.Second))).To(Equal(time.Second), "a sync reserves one fetch")
	g.Expect(limiter.Delay(state, "https://a:443", noon.Add(10*time.Second))).To(BeZero())
}
