// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"fmt"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Describe returns all that a user needs to know about the step, apart from its State and Summary. A warning comes first, and the
// step's own link follows its text.
func (s Step) Describe(now time.Time) string {
	text := join(s.Instruction(now), s.Cause, s.DescribeLeft())
	if !strings.Contains(text, s.PullRequest) {
		text = join(text, s.PullRequest)
	}
	return join(s.describeOthers(true), text, s.describeOthers(false))
}

// Instruction returns the Message, together with the end of a wait.
func (s Step) Instruction(now time.Time) string {
	if s.messageHasTime || !s.WaitUntil.After(now) {
		return s.Message
	}
	return join("The update waits at least until "+s.WaitUntil.Format("2006-01-02 15:04 UTC")+".", s.Message)
}

// DescribeLeft returns a sentence if the Candidate leaves an exploited or CRITICAL vulnerability, and otherwise an empty string.
func (s Step) DescribeLeft() string {
	if s.Candidate == nil || s.Candidate.Remaining == nil {
		return ""
	}
	left := s.Candidate.Remaining
	if left.Exploited == 0 && left.BySeverity.Critical == 0 {
		return ""
	}
	return "The update leaves " + nameWorst(left) + "."
}

// nameWorst returns a phrase such as "CVE-2026-1234 (HIGH, exploited) and 2 more". set can be nil.
func nameWorst(set *candorv1alpha1.VulnerabilitySet) string {
	if set == nil || len(set.Top) == 0 {
		return "a serious vulnerability"
	}
	worst := set.Top[0]
	rating := worst.Severity
	if worst.Exploited {
		rating += ", exploited"
	}
	text := fmt.Sprintf("%s (%s)", worst.ID, rating)
	if set.Total > 1 {
		text += fmt.Sprintf(" and %d more", set.Total-1)
	}
	if set.Exploited > 1 {
		text += fmt.Sprintf(", %d of them exploited", set.Exploited-1)
	}
	return text
}

// Causes lets a list state a common cause only once. It maps each message to the name of the first item that has it.
type Causes map[string]string

// Shorten returns the step of the named item. If an earlier item is held up by the same cause, the Message refers to that item.
func (c Causes) Shorten(s Step, name string) Step {
	isHeldUp := s.State == Waiting || s.State == Blocked
	switch first, isStated := c[s.Message]; {
	case !isHeldUp || s.Message == "":
	case isStated:
		s.Message = "The cause is the same as for " + first + "."
	default:
		c[s.Message] = name
	}
	return s
}

func join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}
