// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"maps"
	"slices"
)

// reviewPageSize is the number of reviews that Candor requests. By default, Gitea returns no more than that.
const reviewPageSize = 50

// review is a submitted review. One that neither approves nor requests changes does not replace the reviewer's earlier one.
type review struct {
	reviewer                  int64
	approves, requestsChanges bool
}

// hasChangeRequest takes the first page of reviews, oldest first.
func hasChangeRequest(reviews []review) bool {
	objects := map[int64]bool{}
	for _, r := range reviews {
		if r.approves || r.requestsChanges {
			objects[r.reviewer] = r.requestsChanges
		}
	}

	mayBeCutOff := len(reviews) >= reviewPageSize
	return mayBeCutOff || slices.Contains(slices.Collect(maps.Values(objects)), true)
}
