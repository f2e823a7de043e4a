// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestADeclineKeepsItsLink(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	u.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "v3"}}
	u.Status.Proposal = &u.Status.Candidates[0]

	end := func(url string) Record {
		return ObserveEnded(u, Record{PlaceHash: "web", Tag: "v3", URL: url, External: true}, &forge.PullRequest{State: forge.Closed})
	}
	inherit := func(records ...Record) Record {
		var stored []candorv1alpha1.DeclinedVersion
		for _, r := range records {
			stored = StoreDeclines(stored, "shop", r)
		}
		return InheritDeclines(u, Record{PlaceHash: "web"}, stored)
	}
	earlier := Record{PlaceHash: "web", DeclinedTags: []string{"v3"}}
	closed := []imageupdate.Decline{{Version: "v3", URL: "pull/3"}}
	reverted := []imageupdate.Decline{{Version: "v3", URL: "pull/3", Reverted: true}}

	for name, test := range map[string]struct {
		record Record
		want   []imageupdate.Decline
	}{
		"closed":                 {end("pull/3"), closed},
		"reverted":               {Reverted(u, end("pull/3")), reverted},
		"never the recorded one": {DeclineOther(u, Record{}, Other{Version: "v3", URL: "pull/3"}), closed},
		"inherited":              {inherit(end("pull/3"), end("pull/4"), earlier), closed},
		"an inherited revert":    {inherit(Reverted(u, end("pull/3"))), reverted},
		"stored without a link":  {inherit(earlier, end("pull/3")), closed},
		"too long to store":      {inherit(end(strings.Repeat("x", maxStoredURL+1))), nil},
		"found closed":           {ObserveWatched(earlier, &forge.PullRequest{State: forge.Closed, URL: "pull/3"}, "v3"), closed},
		"found merged":           {ObserveWatched(earlier, &forge.PullRequest{State: forge.Merged, URL: "pull/3"}, "v3"), reverted},
		"not found":              {ObserveWatched(earlier, nil, "v3"), nil},
		"no longer declined":     {Record{DeclinedPullRequests: closed}, nil},
	} {
		NewWithT(t).Expect(Forget(Forget(test.record)).DeclinedPullRequests).To(Equal(test.want), name)
	}
}
