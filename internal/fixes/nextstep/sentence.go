// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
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

func (s Sentence) with(before, after, detail string) Sentence {
	s.Before, s.After, s.Detail = before, after, detail
	return s
}

func (s Sentence) warn(after, detail string) Sentence {
	s.IsWarning = true
	return s.with("Do not merge", after, detail)
}

// object states the objection to a pull request that sets c.
func (s Sentence) object(objection imageupdate.Objection, c *candorv1alpha1.Candidate) Sentence {
	switch objection {
	case imageupdate.ObjectionUnpublished:
		return s.warn(", whose tag is not in the registry", "")
	case imageupdate.ObjectionRejected:
		if c.Added != nil && len(c.Added.Top) > 0 {
			return s.warn(", which adds", nameWorst(c.Added))
		}
		return s.warn(", whose version Candor has rejected", "")
	case imageupdate.ObjectionOtherUpdate:
		return s.warn(", because another update in it is not ready to merge", "")
	case imageupdate.ObjectionNeedsCRDs:
		return s.warn(" unless it also updates the CRDs", "")
	case imageupdate.ObjectionTooNew:
		return s.warn(" before "+imageupdate.WaitsUntil(c).Format(minuteLayout)+", when it reaches the minimum age", "")
	case imageupdate.ObjectionTradeOff:
		return s.with("Merge", " only if you accept that it adds", nameWorst(c.Added))
	default:
		return s.with("Pull request", " is open too, and", imageupdate.DescribeEffect(c))
	}
}

func (s Sentence) describeCaveat(pr *candorv1alpha1.PullRequestStatus) Sentence {
	switch pr.Caveat {
	case candorv1alpha1.CaveatChecksFailed:
		if pr.Checks == nil { // another ImageUpdate of the release has the names
			return s.with("Correct the failed checks of", "", "")
		}
		return s.with("Correct the failed checks of", ":", pr.Checks.Failed)
	case candorv1alpha1.CaveatConflicting:
		return s.with("Resolve the conflicts of", ", or close it", "")
	case candorv1alpha1.CaveatSuperseded:
		return s.warn(", because another version supersedes it", "")
	case candorv1alpha1.CaveatOutdated:
		return s.warn(", which no longer matches its scan", "")
	case candorv1alpha1.CaveatWithdrawn:
		return s.warn(", whose version may no longer be in the registry", "")
	case candorv1alpha1.CaveatRejected:
		return s.warn(", whose version Candor has rejected", "")
	default:
		return s.warn(", which has the caveat", string(pr.Caveat))
	}
}
