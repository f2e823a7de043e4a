// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// OtherPullRequest is an open pull request from a user or another tool that is not the step to take.
type OtherPullRequest struct {
	URL     string                 `json:"url"`
	Version string                 `json:"version"`
	Verdict candorv1alpha1.Verdict `json:"verdict"`
	// IsWarning is true if the pull request should not be merged.
	IsWarning bool `json:"warning,omitempty"`
	// Message explains the Verdict.
	Message string `json:"message"`
}

// Label returns the words that lead to the link.
func (o OtherPullRequest) Label() string {
	if o.IsWarning {
		return "Do not merge"
	}
	return "Another pull request is open:"
}

// listOthers returns the other pull requests that have a verdict, warnings first.
func listOthers(u *candorv1alpha1.ImageUpdate) []OtherPullRequest {
	if u.Status.PullRequest == nil {
		return nil
	}
	var warnings, rest []OtherPullRequest
	for _, other := range u.Status.PullRequest.Others {
		c := imageupdate.VerdictOn(u, &other)
		isStep := HasPullRequest(u) && other.URL == u.Status.PullRequest.URL
		if c == nil || isStep {
			continue
		}
		item := OtherPullRequest{URL: other.URL, Version: other.Version, Verdict: c.Verdict, Message: c.Message}
		item.IsWarning = imageupdate.ObjectionTo(u, c) >= imageupdate.ObjectionRejected
		if item.IsWarning {
			warnings = append(warnings, item)
		} else {
			rest = append(rest, item)
		}
	}
	return append(warnings, rest...)
}

// DescribeOthers returns a sentence with a link for each of the Others.
func (s Step) DescribeOthers() string { return join(s.describeOthers(true), s.describeOthers(false)) }

func (s Step) describeOthers(warnings bool) string {
	var sentences []string
	for _, other := range s.Others {
		if other.IsWarning == warnings {
			sentences = append(sentences, other.Label()+" "+other.URL+" - "+other.Message)
		}
	}
	return join(sentences...)
}
