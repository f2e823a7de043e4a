// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import "cmp"

// CompareImages sorts Images like RankImages, so that the results for several clusters can be merged.
func CompareImages(a, b Image) int {
	return cmp.Or(a.compare(b.Rebuild), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Digest, b.Digest))
}
