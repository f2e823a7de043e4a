// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAFilterSaysWhatItSelectsAndHowToSelectAllExploits(t *testing.T) {
	const lower, remove = "set spec.exploitedMinSeverity to LOW", "remove spec.ignoreUnfixed"

	for selection, want := range map[string]struct{ description, suggestion string }{
		"min=CRITICAL":                {"CRITICAL", lower},
		"min=LOW":                     {"LOW or above", ""},
		"min=HIGH&exploited=LOW":      {"HIGH or above, or exploited and LOW or above", ""},
		"min=HIGH&exploited=CRITICAL": {"HIGH or above", lower},
		"min=HIGH&unfixed=ignore":     {"HIGH or above, with a fix", lower + " and " + remove},
	} {
		g := NewWithT(t)
		filter := ParseSelection(selection)
		g.Expect(filter.DescribeSelection()).To(Equal(want.description))
		g.Expect(filter.SuggestSelectingExploits()).To(Equal(want.suggestion), selection)
	}
}
