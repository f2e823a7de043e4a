// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

// narrowingWindow is how long a Finding remembers a filter after it was narrowed or removed. If the filter returns within that time, as a
// recreated policy does, the IDs that appeared in between are news.
const narrowingWindow = 7 * 24 * time.Hour

// NextSelection returns the value of spec.selection after stored, for a Finding whose entries f selects. The zero Filter stands for no
// policy. An example is "min=HIGH&unfixed=ignore".
func (f Filter) NextSelection(stored string, now time.Time) string {
	values := f.values()
	if text := values.Encode(); text == stored {
		return stored
	}
	previous, earlier := ParseSelection(stored), EarlierSelection(stored, now)
	isStillWithoutPolicy := previous == nil && len(values) == 0
	isSameFilter := previous != nil && previous.values().Encode() == values.Encode()
	if isStillWithoutPolicy || isSameFilter {
		return stored
	}
	wider, since := previous, strconv.FormatInt(now.Unix(), 10)
	if earlier != nil && (previous == nil || earlier.includes(*previous)) {
		storedValues, _ := url.ParseQuery(stored)
		wider, since = earlier, storedValues.Get("narrowed")
	}
	if wider != nil && !f.includes(*wider) {
		values.Set("earlier", wider.values().Encode())
		values.Set("narrowed", since)
	}
	return values.Encode()
}

// EarlierSelection returns the wider filter that the one in spec.selection has recently replaced, or nil.
func EarlierSelection(text string, now time.Time) *Filter {
	if now.Sub(NarrowingTime(text)) > narrowingWindow {
		return nil
	}
	values, _ := url.ParseQuery(text)
	return ParseSelection(values.Get("earlier"))
}

// NarrowingTime returns the time when the filter in spec.selection replaced a wider one, or the zero time.
func NarrowingTime(text string) time.Time {
	values, _ := url.ParseQuery(text)
	narrowed, err := strconv.ParseInt(values.Get("narrowed"), 10, 64)
	if err != nil {
		return time.Time{}
	}
	return time.Unix(narrowed, 0)
}

func (f Filter) values() url.Values {
	if f.MinRank == findings.Unknown {
		return url.Values{}
	}
	values := url.Values{"duplicates": f.DuplicateSources, "min": {f.MinRank.String()}}
	if f.MinExploitedRank != findings.Unknown {
		values.Set("exploited", f.MinExploitedRank.String())
	}
	if f.UnknownRank != findings.Unknown {
		values.Set("unknown", f.UnknownRank.String())
	}
	if f.IsUnratedExploitCritical {
		values.Set("unratedExploit", findings.Critical.String())
	}
	if f.IgnoreUnfixed {
		values.Set("unfixed", "ignore")
	}
	return values
}

// ParseSelection returns the filter in spec.selection. It returns nil if no policy selects the Finding, or if text is invalid.
func ParseSelection(text string) *Filter {
	values, err := url.ParseQuery(text)
	if err != nil || !values.Has("min") {
		return nil
	}
	return &Filter{
		MinRank: findings.RankOf(values.Get("min")), MinExploitedRank: findings.RankOf(values.Get("exploited")),
		UnknownRank: findings.RankOf(values.Get("unknown")), IgnoreUnfixed: values.Has("unfixed"), DuplicateSources: values["duplicates"],
		IsUnratedExploitCritical: values.Has("unratedExploit"),
	}
}

// includes reports whether f selects every entry that other does.
func (f Filter) includes(other Filter) bool {
	isExcludedOnlyByF := func(source string) bool { return !slices.Contains(other.DuplicateSources, source) }
	switch {
	case f.MinRank == findings.Unknown:
		return false
	case f.MinRank > other.MinRank || f.minExploitedRank() > other.minExploitedRank() || f.UnknownRank < other.UnknownRank:
		return false
	case f.IgnoreUnfixed && !other.IgnoreUnfixed:
		return false
	default:
		return !slices.ContainsFunc(f.DuplicateSources, isExcludedOnlyByF)
	}
}

func (f Filter) minExploitedRank() findings.Rank {
	if f.MinExploitedRank == findings.Unknown {
		return f.MinRank
	}
	return min(f.MinExploitedRank, f.MinRank)
}
