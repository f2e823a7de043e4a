// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// DescribeSelection returns a phrase such as "HIGH or above, or exploited and LOW or above".
func (f Filter) DescribeSelection() string {
	text := describeMinimum(f.MinRank)
	if rank := f.minExploitedRank(); rank < f.MinRank {
		text += ", or exploited and " + describeMinimum(rank)
	}
	if f.IgnoreUnfixed {
		text += ", with a fix"
	}
	return text
}

func describeMinimum(rank findings.Rank) string {
	if rank == findings.Critical {
		return rank.String()
	}
	return rank.String() + " or above"
}

// SuggestSelectingExploits returns the changes with which a policy selects every exploited vulnerability, or an empty string if f does.
func (f Filter) SuggestSelectingExploits() string {
	var changes []string
	if f.minExploitedRank() > findings.Low {
		changes = append(changes, "set spec.exploitedMinSeverity to LOW")
	}
	if f.IgnoreUnfixed {
		changes = append(changes, "remove spec.ignoreUnfixed")
	}
	return strings.Join(changes, " and ")
}
