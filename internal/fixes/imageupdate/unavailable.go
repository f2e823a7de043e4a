// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"net/http"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Unavailable returns c with the verdict Unknown, for an image that the registry has refused or lacks. c is then neither scanned nor
// chosen, even if it is pinned. The HTTP status is no evidence about the image, so the verdict lasts only until the next search, which
// calls RetryIfUnavailable.
func Unavailable(c candorv1alpha1.Candidate, image candorv1alpha1.Artifact, status int) candorv1alpha1.Candidate {
	verb := "refuses"
	if status == http.StatusNotFound {
		verb = "does not have"
	}

	c = WithoutVerdict(c)
	c.Verdict = candorv1alpha1.VerdictUnknown
	c.Reason = candorv1alpha1.UnknownUnavailable
	c.Message = findings.Clean(fmt.Sprintf("%s was not scanned, because the registry %s the image %s (HTTP %d).",
		nameCandidate(&c), verb, DescribeImage(image), status), maxMessage)
	return c
}

// IsUnavailable reports whether c is a result of Unavailable.
func IsUnavailable(c candorv1alpha1.Candidate) bool {
	return c.Reason == candorv1alpha1.UnknownUnavailable
}

// RetryIfUnavailable returns c without the verdict that Unavailable has given it.
func RetryIfUnavailable(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	if !IsUnavailable(c) {
		return c
	}
	return WithoutInspection(c)
}

// WithoutInspection is like WithoutVerdict, but the registry must also serve c's images again before a scan.
func WithoutInspection(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	c = WithoutVerdict(c)
	c.PlatformsHash = "" // without this hash, the controller reads the images from the registry again to check their platforms
	return c
}

// DescribeUnavailable returns the message of the first unavailable candidate, which may remove more than the offer. The result is empty
// if there is no offer, or if the offer removes all vulnerabilities that have a fix.
func DescribeUnavailable(status *candorv1alpha1.ImageUpdateStatus) string {
	i := slices.IndexFunc(status.Candidates, IsUnavailable)
	if offer := status.Offer(); i < 0 || offer == nil || offer.RemovesAllFixable {
		return ""
	}
	return status.Candidates[i].Message
}
