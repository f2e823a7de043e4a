// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cronspec

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestAnErrorStartsWithTheInvalidField(t *testing.T) {
	for _, c := range []struct{ text, zone, want string }{
		{"* * * * *", "Europe/Berln", "timeZone: "},
		{"* * * * *", "Local", "timeZone: "},
		{"", "", "schedule: "},
		{"@daily", "", "schedule: "},
		{"0 * * * * *", "", "schedule: "},
		{"* 9-25 * * *", "", "schedule: "},
		{"* * 30 2 *", "", "schedule: "},
		{"TZ=UTC", "", "schedule: "},
		{"CRON_TZ=Asia/Tokyo * * * * *", "", "schedule: "},
	} {
		_, err := Parse(c.text, c.zone)
		NewWithT(t).Expect(err).To(MatchError(HavePrefix(c.want)), "%v", c)
	}
}

// The clocks of these zones change by an hour, by half an hour, at midnight, or never.
func TestTheFirstMatchFollowsTheLocalClockThroughAYear(t *testing.T) {
	for text, matches := range map[string]func(local time.Time) bool{
		"* 9-14 * * MON-THU": func(l time.Time) bool {
			return l.Hour() >= 9 && l.Hour() <= 14 && l.Weekday() >= time.Monday && l.Weekday() <= time.Thursday
		},
		"* 1-2 * * SUN": func(l time.Time) bool { return l.Hour() >= 1 && l.Hour() <= 2 && l.Weekday() == time.Sunday },
	} {
		for _, name := range []string{"", "Europe/Berlin", "America/New_York", "America/Santiago", "Australia/Lord_Howe", "Asia/Kathmandu"} {
			g := NewWithT(t)
			s, err := Parse(text, name)
			g.Expect(err).NotTo(HaveOccurred())

			var next time.Time
			for now := time.Date(2028, time.January, 1, 0, 0, 0, 0, time.UTC); now.Year() >= 2027; now = now.Add(-15 * time.Minute) {
				within := now.Add(59 * time.Second)
				want := next
				if matches(now.In(s.zone)) {
					next, want = now, within
				}

				if got := s.FirstMatch(within); !want.IsZero() && !got.Equal(want) {
					t.Errorf("%q in %q from %s: got %s, want %s", text, name, within.In(s.zone), got, want.In(s.zone))
					break
				}
			}
		}
	}
}

func TestNextSkipsTheCurrentMinute(t *testing.T) {
	g, noon := NewWithT(t), time.Date(2027, time.January, 5, 12, 0, 0, 0, time.UTC)
	s, err := Parse("* * * * *", "")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(s.Next(noon)).To(BeTemporally("==", noon.Add(time.Minute)))
}
