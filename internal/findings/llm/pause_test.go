// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

var noon = time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)

func newError(reason ErrorReason) *Error { return &Error{Reason: reason, Err: errors.New("no")} }

func TestPauseDelaysDouble(t *testing.T) {
	for name, test := range map[string]struct {
		err  *Error
		want []time.Duration
	}{
		"while requests are rate-limited":      {newError(RateLimited), []time.Duration{20 * time.Second, 40 * time.Second, 80 * time.Second, 160 * time.Second, 320 * time.Second, 10 * time.Minute, 10 * time.Minute}},
		"and respect Retry-After":              {&Error{Reason: RateLimited, RetryAfter: 30 * time.Second, Err: errors.New("no")}, []time.Duration{30 * time.Second, 40 * time.Second}},
		"while the API key is rejected":        {newError(AuthFailed), []time.Duration{time.Minute, 2 * time.Minute}},
		"but not while the quota is exhausted": {newError(QuotaExhausted), []time.Duration{time.Hour, time.Hour}},
		"while requests time out":              {newError(Timeout), []time.Duration{15 * time.Second, 30 * time.Second}},
		"but not for invalid responses":        {newError(InvalidOutput), []time.Duration{0, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			p, now := Pause{}, noon
			var delays []time.Duration
			for range test.want {
				p.Update("a", test.err, now)
				delay := max(p.Until.Sub(now), 0)
				delays, now = append(delays, delay), now.Add(delay)
			}
			NewWithT(t).Expect(delays).To(Equal(test.want))
		})
	}
}

func TestPauseEndsWithTheNextResponse(t *testing.T) {
	for name, test := range map[string]struct {
		err  *Error
		ends bool
	}{
		"that is usable":    {nil, true},
		"that is unusable":  {newError(Refused), true},
		"but not a timeout": {newError(Timeout), false},
	} {
		t.Run(name, func(t *testing.T) {
			var p Pause
			p.Update("a", newError(Unavailable), noon)
			p.Update("a", test.err, p.Until)
			NewWithT(t).Expect(p.Err == nil).To(Equal(test.ends))
		})
	}
}

func TestPauseIgnoresResultsOfEarlierRequests(t *testing.T) {
	g, p := NewWithT(t), Pause{}
	for range 5 {
		p.Update("a", newError(Unavailable), noon)
	}
	g.Expect(p.Until).To(Equal(noon.Add(15*time.Second)), "concurrent requests fail for the same reason")
	p.Update("a", nil, noon.Add(time.Second))
	g.Expect(p.Until).To(Equal(noon.Add(15 * time.Second)))
}

func TestRejectionsStartAPause(t *testing.T) {
	for name, test := range map[string]struct {
		requests []string // "ok" is accepted, and all others are rejected
		isPaused bool
	}{
		"after three different requests":         {[]string{"a", "b", "c"}, true},
		"but not after two":                      {[]string{"a", "b", "a", "b", "a"}, false},
		"but not if a request between succeeded": {[]string{"a", "b", "ok", "c", "a"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			var p Pause
			for _, request := range test.requests {
				p.End() // Candor was idle before this request
				if request == "ok" {
					p.Update(request, nil, noon)
				} else {
					p.Update(request, newError(ConfigInvalid), noon)
				}
			}
			NewWithT(t).Expect(p.Until.After(noon)).To(Equal(test.isPaused))
		})
	}
}
