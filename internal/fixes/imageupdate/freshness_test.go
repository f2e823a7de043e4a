// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestVerdictsAreCurrentUntilTheFixesChangeOrAScanIsRequested(t *testing.T) {
	checkStatuses(t, HasCurrentVerdicts, []example{
		{true, "scan: {}, proposal: {}"},
		{true, "scan: {}, state: NoCandidates"},
		{false, "scan: {}"},
		{false, "scan: {fixableHash: old}, proposal: {}"},
		{false, awaitsScan + "scan: {}, proposal: {}"},
	})
}

func TestAPullRequestNeedsACurrentScanFromTheLastDay(t *testing.T) {
	const recent = "proposal: {scanTime: '2027-01-02T12:00:01Z'}, "
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return NeedsRecheck(u, buildTime) }, []example{
		{false, "scan: {}"},
		{false, "proposal: {}"},
		{false, recent + "scan: {}"},
		{false, "proposal: {}, scan: {startTime: '2027-01-03T00:00:00Z'}"},
		{true, "proposal: {scanTime: '2027-01-02T12:00:00Z'}, scan: {}"},
		{true, recent + "scan: {inputsHash: old}"},
		{true, recent + "scan: {}, candidates: [{}]"},
	})
}

func TestAnotherImageOfTheReleaseOutdatesTheScan(t *testing.T) {
	differs := Not(Equal(ScanHash(updateWith(""))))
	checkStatuses(t, ScanHash, []example{
		{differs, "candidates: [{chart: {entriesHash: new}}]"},
		{differs, "registryCheck: {companionsHash: new}"},
	})
}

func TestBuildsAreScannedOnceADay(t *testing.T) {
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return HasRecentScan(u, buildTime) }, []example{
		{false, ""},
		{false, "scan: {startTime: '2027-01-02T12:00:00Z'}"},
		{true, "scan: {startTime: '2027-01-02T12:00:01Z'}"},
	})
}
