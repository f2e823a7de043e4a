// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// advice is a row of "kubectl candor updates -o json".
type advice struct {
	State, PullRequest, Commit, Base, Title string
	External, OtherEnvironments             bool
	Removed                                 struct{ Exploited int }
}

// allows reports whether a user who follows the guide would merge the pull request as it is now.
func (a advice) allows(p gitserver.PullRequest) bool {
	isReady := a.State == "ReadyToMerge" && !a.External && !a.OtherEnvironments
	isAsJudged := a.Commit == p.Commit && a.Base == p.Base && a.Title == p.Title
	return isReady && isAsJudged
}

// mergeReady plays a user who merges Candor's fixes for exploits, on a server that requires reviews and up-to-date branches.
func (w *weeks) mergeReady(rows string) {
	var updates struct{ Items []advice }
	Expect(json.Unmarshal([]byte(rows), &updates)).To(Succeed())

	for _, p := range w.git.PullRequests() {
		own := slices.DeleteFunc(slices.Clone(updates.Items), func(a advice) bool {
			return !strings.HasSuffix(a.PullRequest, fmt.Sprint("/", p.Number))
		})
		isUrgent := slices.ContainsFunc(own, func(a advice) bool { return a.Removed.Exploited > 0 })
		hasObjection := slices.ContainsFunc(own, func(a advice) bool { return !a.allows(p) })
		isBlocked := p.State != "open" || p.IsDraft || p.HasRequestForChanges()
		if !isUrgent || hasObjection || isBlocked {
			continue
		}

		if !w.git.Squash(p.Number) {
			w.git.UpdateByMerge(p.Number)
		}
	}
}
