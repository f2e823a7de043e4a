// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnOfferIsScannedAgainAfterAWeek(t *testing.T) {
	now := time.Date(2027, time.January, 8, 0, 0, 0, 0, time.UTC)
	scanned := func(day string) string {
		offer := "{" + removesOne + "tag: 1.0.1, scanTime: '2027-01-" + day + "T00:00:00Z'}"
		return "proposal: " + offer + ", candidates: [{tag: 1.0.2}, " + offer + "], "
	}

	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) int { return FindRenewal(u, now) }, []example{
		{1, scanned("01") + "scan: {}"},
		{-1, scanned("02") + "scan: {}"},
		{-1, scanned("01") + "scan: {inputsHash: outdated}"},
		{-1, scanned("01") + "scan: {}, pullRequest: {declinedTags: [1.0.1]}"},
		{1, scanned("01") + "scan: {startTime: '2027-01-07T12:00:00Z'}"},
		{-1, scanned("01") + "scan: {startTime: '2027-01-07T12:00:00Z', renewal: true}"},
		{1, scanned("01") + "scan: {startTime: '2027-01-07T00:00:00Z', renewal: true}"},
	})
}
