// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

func TestADayIsQuietUnlessSomethingChangesOrNeedsAttention(t *testing.T) {
	withStep := func(state nextstep.State, reason string) func(*Message) {
		return func(m *Message) { m.Steps = []Todo{{Update: &nextstep.Step{State: state, Reason: reason}}} }
	}
	for name, test := range map[string]struct {
		change  func(*Message)
		isQuiet bool
	}{
		"short-lived workloads": {func(m *Message) { m.Overview.ShortLived = 3 }, true},
		"a rebuild":             {withStep(nextstep.NeedsPerson, "Rebuild"), true},
		"no fixed version":      {withStep(nextstep.NeedsPerson, "AwaitFix"), true},
		"a scan in progress":    {withStep(nextstep.Waiting, "Scanning"), true},
		"a proposal":            {withStep(nextstep.NeedsPerson, "Proposed"), false},
		"a blocked fix":         {withStep(nextstep.Blocked, "GitUnauthorized"), false},
		"a ready pull request":  {func(m *Message) { m.Overview.PullRequests = 1 }, false},
		"an undeployed fix":     {func(m *Message) { m.Overview.Undeployed = 1 }, false},
		"a warning":             {func(m *Message) { m.Overview.Warnings = []nextstep.OtherPullRequest{{}} }, false},
		"an overdue Finding":    {func(m *Message) { m.Digest.Overdue = 1 }, false},
		"a stale Finding":       {func(m *Message) { m.Digest.Stale = 1 }, false},
		"unknown coverage":      {func(m *Message) { m.Overview.Scans.IsUnknown = true }, false},
		"a fixed check":         {func(m *Message) { m.Overview.Checks.Fixed.Add([]string{"KSV001"}, 1) }, false},
	} {
		m := Message{Digest: &Digest{Summary: Summary{Open: 1}}, Overview: &Overview{}}
		m.Overview.Vulnerabilities.Open.Add([]string{"CVE-1"}, 1)
		test.change(&m)
		NewWithT(t).Expect(m.IsQuietDay()).To(Equal(test.isQuiet), name)
	}
}
