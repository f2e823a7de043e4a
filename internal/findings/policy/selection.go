// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"net/url"

	"github.com/candor-dev/candor/internal/findings"
)

// Selection returns the text form of f, which Findings store in spec.selection. An example is "min=HIGH&unfixed=ignore".
// The result is empty for the zero Filter.
func (f Filter) Selection() string {
	if f.MinRank == findings.Unknown {
		return ""
	}
	values := url.Values{"duplicates": f.DuplicateSources}
	for name, rank := range map[string]findings.Rank{"min": f.MinRank, "exploited": f.MinExploitedRank, "unknown": f.UnknownRank} {
		if rank != findings.Unknown {
			values.Set(name, rank.String())
		}
	}
	if f.IgnoreUnfixed {
		values.Set("unfixed", "ignore")
	}
	return values.Encode()
}

// ParseSelection is the inverse of Selection. It returns nil if text is empty or invalid.
func ParseSelection(text string) *Filter {
	values, err := url.ParseQuery(text)
	if err != nil || !values.Has("min") {
		return nil
	}
	return &Filter{
		MinRank: findings.RankOf(values.Get("min")), MinExploitedRank: findings.RankOf(values.Get("exploited")),
		UnknownRank: findings.RankOf(values.Get("unknown")), IgnoreUnfixed: values.Has("unfixed"), DuplicateSources: values["duplicates"],
	}
}
