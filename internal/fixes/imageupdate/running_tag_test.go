// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"errors"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestANewDigestCanBeAnyVersionUnlessItsTagHasAVersionNumber(t *testing.T) {
	g := NewWithT(t)
	for want, tags := range map[bool][]string{
		true:  {"latest", "stable", "bookworm", "stable-alpine3.20", "alpine3.20", "latest-pg16", "ubi9"},
		false: {"17", "17-alpine", "v3", "1.27", "1.27.1-alpine3.20", "2022-latest", "openshift-v0.6.0"},
	} {
		for _, tag := range tags {
			g.Expect(CanBeAnyVersion(runningTag(tag), &candorv1alpha1.Candidate{Tag: tag})).To(Equal(want), tag)
		}
	}
}

func TestTheRunningDigestDecidesWhichReleaseRuns(t *testing.T) {
	tags := []string{"0.5.1", "0.5.2", "0.5.3", "0.7.0", "0.7.0-alpine"}
	for minor := range 100 {
		tags = append(tags, fmt.Sprintf("1.%d.0", minor))
	}

	for digest, test := range map[string]struct {
		want     string
		requests int
	}{
		"0.5.2":  {"0.5.2", 1},
		"0.7.0":  {"0.7.0", 3},
		"1.99.0": {"1.99.0", maxComparedTags + 1},
		"0.5.1":  {"0.5.2", maxComparedTags + 1},
		"":       {"0.5.2", 0},
	} {
		requests := 0
		tag, err := FindRunningTag(candorv1alpha1.Artifact{Tag: "0.5.2", Digest: digest}, tags, func(tag string) (string, error) {
			requests++
			return tag, nil
		})
		NewWithT(t).Expect(tag, err).To(Equal(test.want), digest)
		NewWithT(t).Expect(requests).To(Equal(test.requests), digest)
	}

	outage := errors.New("outage")
	_, err := FindRunningTag(candorv1alpha1.Artifact{Tag: "0.5.2", Digest: "a"}, tags, func(string) (string, error) { return "", outage })
	NewWithT(t).Expect(err).To(MatchError(outage))
}

func TestATagBeforeTheRunningDigestIsNeverOffered(t *testing.T) {
	const runsLater = "registryCheck: {runningTag: 1.2.0}, "
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate { return ChooseFor(u, nil) }, []example{
		{haveTag("1.0.1"), "registryCheck: {runningTag: 1.0.0}, candidates: [{" + removesOne + "tag: 1.0.1}]"},
		{BeNil(), runsLater + "candidates: [{" + removesOne + "tag: 1.0.1}, {" + removesOne + "tag: 1.0.0}]"},
		{haveTag("1.2.1"), runsLater + "candidates: [{" + removesOne + "tag: 1.0.1}, {" + removesOne + "tag: 1.2.1}]"},
	})

	u := updateWith(runsLater)
	NewWithT(t).Expect([]UpdateType{distanceOf(u, "1.2.1"), TypeOf(u, &candorv1alpha1.Candidate{Tag: "1.2.1"})}).To(HaveEach(UpdatePatch))
}
