// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

const minuteLayout = "2006-01-02 15:04 UTC"

// Sentence is about one pull request, such as "Do not merge URL (1.27.0), which adds CVE-2026-1234 (CRITICAL)." It has parts, so that each
// output can format the link in its own way.
type Sentence struct {
	// Before and After surround the link. After starts with a space or a comma, unless it is empty.
	Before, After string
	// URL, Version and Detail can contain third-party text. Detail ends the sentence. Version and Detail can be empty.
	URL, Version, Detail string
	// IsWarning is true if the pull request must not be merged now.
	IsWarning bool
}

// String returns an empty string for the zero value.
func (s Sentence) String() string {
	if s.URL == "" {
		return ""
	}
	return s.Before + " " + s.URL + s.Rest()
}

// Rest returns all that follows the link.
func (s Sentence) Rest() string {
	var text string
	if s.Version != "" {
		text = " (" + s.Version + ")"
	}
	text += s.After
	if s.Detail != "" {
		text += " " + s.Detail
	}
	return text + "."
}

func sentenceOf(url, version string, j *judgment.Row) Sentence {
	step := j.Step()
	return Sentence{Before: step.Before, URL: url, Version: version, After: step.After, Detail: step.Detail, IsWarning: j.IsWarning()}
}
