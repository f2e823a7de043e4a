// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import "github.com/candor-dev/candor/internal/fixes/imageupdate"

// isTooNew reports whether a merge of the open pull request would deploy an image that waits for the minimum age. That happens if its tag
// is pushed again, or if the policy changes.
func (f Facts) isTooNew() bool {
	own := f.own()
	isBeingRescanned := f.isUnjudged() && f.proposal() != nil // the next verdict may exempt the image again
	return imageupdate.IsWaiting(own) && !isBeingRescanned
}
