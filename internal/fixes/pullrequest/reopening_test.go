// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAReopeningThatTheListLacksIsSoughtEverySixHours(t *testing.T) {
	const url = "https://git.test/3"
	for name, c := range map[string]struct {
		hasDecline bool
		after      time.Duration
		open       []*forge.PullRequest
		want       bool
	}{
		"listed":                         {true, time.Hour, []*forge.PullRequest{{Number: 3, URL: url}}, true},
		"not listed":                     {true, time.Hour, nil, false},
		"not listed, at the search time": {true, 0, nil, true},
		"no decline, at the search time": {false, 0, nil, false},
	} {
		f := newFacts(candorv1alpha1.PullRequestOpen)
		dueAfter(c.after)(&f)
		if c.hasDecline {
			f.Record = withDecline(f.Record, imageupdate.Decline{Version: "1.0.7", URL: url})
		}

		NewWithT(t).Expect(MayHaveReopened(f, c.open)).To(Equal(c.want), name)
	}
}
