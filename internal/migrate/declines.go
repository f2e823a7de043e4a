// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// DeclinedDigest converts the decline of a new digest, which version 0.6.0 stored as the running tag. If the record has moved on to
// another pull request, the digest is no longer stored. The name of the closed pull request's branch still identifies it.
func DeclinedDigest(record *candorv1alpha1.PullRequestStatus, u *candorv1alpha1.ImageUpdate) {
	i := slices.Index(record.DeclinedTags, u.Spec.Image.Tag)
	isChart := u.Status.RegistryCheck != nil && u.Status.RegistryCheck.Kind == candorv1alpha1.SearchChart
	switch {
	case i < 0 || isChart:
	case record.Tag == u.Spec.Image.Tag && record.Digest != "":
		record.DeclinedTags[i] = candorv1alpha1.DeclinedDigest(record.Digest)
	default:
		record.DeclinedTags = slices.Delete(record.DeclinedTags, i, i+1)
	}
}
