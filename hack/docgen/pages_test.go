// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestCommentsOfConstantsBecomeSentences(t *testing.T) {
	for comment, want := range map[string]string{
		"Refused means that the model declined or that a filter blocked it.": "The model declined or a filter blocked it.",
		"Failed means that it failed. It also means that A or that B.":       "It failed. It also means that A or that B.",
		"Paused is the reason for a pause.":                                  "The reason for a pause.",
		"TooNew means that an image is better, but that it is young.":        "An image is better, but it is young.",
		"Restart means that a tag moved and that Git sets no digest.":        "A tag moved and Git sets no digest.",
		"Invalid means that A failed, that B failed, or that C failed.":      "A failed, B failed, or C failed.",
		"Unknown means that it names a sink that is missing.":                "It names a sink that is missing.",
		"Complete means that status.conflicts is complete.":                  "`status.conflicts` is complete.",
	} {
		NewWithT(t).Expect(removeSubject(comment)).To(Equal(want))
	}
}
