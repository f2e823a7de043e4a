// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
)

func TestARequestForChangesStandsUntilItsReviewerApproves(t *testing.T) {
	requests, approves, comments := review{reviewer: 1, requestsChanges: true}, review{reviewer: 1, approves: true}, review{reviewer: 1}
	for name, test := range map[string]struct {
		reviews []review
		want    bool
	}{
		"no review":          {nil, false},
		"a request":          {[]review{approves, requests}, true},
		"a later comment":    {[]review{requests, comments}, true},
		"another's approval": {[]review{requests, {reviewer: 2, approves: true}}, true},
		"a later approval":   {[]review{requests, approves}, false},
		"a full page":        {slices.Repeat([]review{approves}, reviewPageSize), true},
	} {
		NewWithT(t).Expect(hasChangeRequest(test.reviews)).To(Equal(test.want), name)
	}
}
