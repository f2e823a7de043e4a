// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func chartVersion(version, fields string, isHarmful bool) string {
	harms := ""
	if isHarmful {
		harms = "harms: [{type: Deleted, kind: Namespace, name: jobs}], "
	}
	return "{" + fields + "tag: " + version + ", digest: new, chart: {" + harms + "version: " + version + ", images: [" + changesWeb + "]}}"
}

func TestAHarmlessVersionThatDoesAsMuchComesFirst(t *testing.T) {
	const removesTwo = "verdict: Better, removed: {total: 2}, added: {}, remaining: {}, "
	harmful := chartVersion("1.0.2", removesOne, true)
	withHarmless := "candidates: [" + harmful + ", " + chartVersion("1.0.1", removesOne, false) + "]"
	withWeaker := "candidates: [" + chartVersion("1.0.2", removesTwo, true) + ", " + chartVersion("1.0.1", removesOne, false) + "]"

	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate { return Choose(&u.Status) }, []example{
		{haveTag("1.0.2"), "candidates: [" + harmful + "]"},
		{haveTag("1.0.1"), withHarmless},
		{haveTag("1.0.3"), "candidates: [" + harmful + ", " + chartVersion("1.0.3", removesOne, false) + "]"},
		{haveTag("1.0.1"), withHarmless + ", pullRequest: {state: Open, tag: 1.0.2}"},
		{haveTag("1.0.1"), withHarmless + ", pullRequest: {state: Open, tag: 1.0.2, external: true}"},
		{haveTag("1.0.2"), withHarmless + ", pullRequest: {state: Merged, tag: 1.0.2}"},
		{haveTag("1.0.2"), withWeaker},
		{haveTag("1.0.2"), withWeaker + ", pullRequest: {state: Open, tag: 1.0.2}"},
	})
}

func TestAHarmfulVersionSavesOnlyTheScansOfHarmfulOnes(t *testing.T) {
	const removesAll = removesOne + "removesAllFixable: true, "
	plan := func(u *candorv1alpha1.ImageUpdate) []int { return PlanScan(u, nil, time.Time{}).Due }
	candidates := "scan: {}, candidates: [" + chartVersion("1.0.4", removesAll, true) + ", " + chartVersion("1.0.3", "", true) + ", "

	checkStatuses(t, plan, []example{
		{BeEmpty(), candidates + chartVersion("1.0.2", "", true) + "]"},
		{[]int{2}, candidates + chartVersion("1.0.2", "", false) + "]"},
		{[]int{3}, candidates + chartVersion("1.0.2", "", true) + ", " + chartVersion("1.0.1", "", false) + "]"},
	})
}
