// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestWhichAdviceAppliesToAContainer(t *testing.T) {
	const major = "candidates: [{tag: 2.0.0, verdict: Better}], pullRequest: {others: [{number: 1, url: URL, version: 2.0.0, placeHash: p}], " +
		"judgments: [{url: URL, version: 2.0.0, objection: MajorUpdate}]}"

	for _, test := range []struct{ status, finding, want string }{
		{"", "first", "^$"},
		{advising("Rebuild"), "second", "Advice"},
		{advising("Rebuild") + removingOffer, "first", "^$"},
		{advising("Rebuild") + major, "first", "major update URL"},
		{advising("AwaitFix"), "first", "^$"},
		{advising("Mitigate"), "first", "^$"},
		{advising("AwaitFix") + major, "first", "major update URL"},
		{advising("ChangeResource"), "first", "Advice"},
		{advising("ChangeResource"), "second", "^$"},
		{advising("UpdateOperator"), "second", "^$"},
		{advising("UpdateOperator") + major, "first", "Advice"},
	} {
		u := parseUpdate(t, test.status)
		u.Spec.Image.Tag = "1.0.0"
		u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "first"}, {Finding: "second"}}

		NewWithT(t).Expect(indexed(u).AdviceFor(newFinding(test.finding))).To(MatchRegexp(test.want), "%+v", test)
	}
}

func TestAnIndexHasTheCurrentUpdatesAndThoseThatAreReady(t *testing.T) {
	for status, want := range map[string]struct {
		isFound bool
		ready   int
	}{
		"state: Obsolete": {false, 0},
		removingOffer:     {true, 0},
		removingOffer + "pullRequest: {state: Open, url: URL}": {true, 1},
	} {
		u := parseUpdate(t, status)
		u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "web"}, {Finding: "api"}}
		index := NewIndex([]candorv1alpha1.ImageUpdate{*u}, time.Time{})

		g := NewWithT(t)
		g.Expect(index.For(newFinding("web")) != nil).To(Equal(want.isFound), status)
		g.Expect(index.For(&candorv1alpha1.Finding{})).To(BeNil())
		g.Expect(index.ListReady(func(*candorv1alpha1.Candidate) bool { return true })).To(HaveLen(want.ready), status)
		g.Expect(index.ListReady(func(*candorv1alpha1.Candidate) bool { return false })).To(BeEmpty(), status)
	}
}

func TestAnUpdateWithoutHashesRemovesAnUnlistedIDOnlyIfItCannotRemain(t *testing.T) {
	const cutOff, complete = "{total: 2, top: [{id: CVE-1}]}", "{total: 1, top: [{id: CVE-2}]}"

	for _, test := range []struct {
		removed, remaining string
		isFixable, want    bool
	}{
		{cutOff, complete, true, true},
		{cutOff, complete, false, false},
		{cutOff, cutOff, true, false},
		{complete, complete, true, false},
	} {
		u := parseUpdate(t, "scan: {}, proposal: {tag: v2, removed: "+test.removed+", remaining: "+test.remaining+"}")
		u.Status.Scan.FixableHash = imageupdate.FixableHash(u)

		kind, _ := indexed(u).KindFor("CVE-3", urgency.Entry{IsFixable: test.isFixable})
		takesStep := kind == TakeStep
		NewWithT(t).Expect(takesStep).To(Equal(test.want), "%+v", test)
	}
}

func indexed(u *candorv1alpha1.ImageUpdate) *Update { return newUpdate(u, time.Time{}) }
