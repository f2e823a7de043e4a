// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// maxBriefSentences is the length of the result of Brief.
const maxBriefSentences = 3

// Describe returns all that a user needs to know about the step, apart from its State and Summary.
func (s Step) Describe(now time.Time) string {
	sentences := []string{s.describeWait(now), s.action(), s.Message, s.Link().String(), s.Cause, s.DescribeLeft(), s.Later}
	for _, other := range s.Others {
		sentences = append(sentences, other.Sentence.String())
		if other.IsRejected() {
			sentences = append(sentences, other.judgment.Step().Advice)
		}
	}
	return join(sentences...)
}

// Brief returns the step in at most three sentences, for a row of a table. isCut is true if it lacks a part of the Instruction or a
// warning about the Candidate.
func (s Step) Brief(now time.Time) (text string, isCut bool) {
	var warning, rival string
	if other := s.Rival(); other != nil && other.IsWarning {
		warning = other.Sentence.String()
	} else if other != nil {
		rival = other.Sentence.String()
	}
	step := slices.Concat(listTexts(s.Lead.String()), splitSentences(s.Instruction(now)), listTexts(s.DescribeAge(), s.DescribeLeft()))
	reserved := listTexts(s.Link().String(), warning, imageupdate.DescribeNeeds(s.interim))
	room := max(maxBriefSentences-len(reserved), 1)
	sentences := slices.Concat(step[:min(len(step), room)], reserved)
	if len(step)+len(reserved) > maxBriefSentences {
		return join(sentences[:maxBriefSentences]...), true
	}
	later := splitSentences(s.Later)
	var cause []string
	if !s.HasInterimAdvice() && !s.IsUnversioned {
		cause = splitSentences(s.Cause)
	}
	for _, extra := range [][]string{listTexts(rival), later[:min(len(later), 1)], cause} {
		if len(sentences)+len(extra) <= maxBriefSentences {
			sentences = append(sentences, extra...)
		}
	}
	return join(sentences...), false
}

// Instruction returns the Details, together with the end of a wait.
func (s Step) Instruction(now time.Time) string { return join(s.describeWait(now), s.Details()) }

func (s Step) describeWait(now time.Time) string {
	if s.statesTime || !s.WaitUntil.After(now) {
		return ""
	}
	return "The update waits at least until " + s.WaitUntil.Format(minuteLayout) + "."
}

// Details returns what a short output needs besides the Lead.
func (s Step) Details() string {
	if s.Lead.URL != "" {
		return s.afterLead
	}
	return join(s.action(), s.Message)
}

// Link returns a sentence that labels the PullRequest. It is zero if the Lead has that link.
func (s Step) Link() Sentence {
	if s.Lead.URL != "" {
		return Sentence{}
	}
	return Sentence{Before: "Pull request", URL: s.PullRequest, After: " is open"}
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
	return "The update leaves " + judgment.NameWorst(left) + "."
}

// Causes lets a list state a common cause only once. It maps each message to the name of the first item that has it.
type Causes map[string]string

// Shorten returns the step of the named item. If an earlier item is held up by the same cause, the Message refers to that item,
// unless it has only one sentence.
func (c Causes) Shorten(s Step, name string) Step {
	isHeldUp := s.State == Waiting || s.State == Blocked
	switch first, isStated := c[s.Message]; {
	case !isHeldUp, s.Lead.URL != "", len(splitSentences(s.Message)) <= 1:
	case isStated:
		s.Message = "The cause is the same as for " + first + "."
	default:
		c[s.Message] = name
	}
	return s
}

// splitSentences divides a text for display. A full stop in a version or an address is followed by no space.
func splitSentences(text string) []string {
	sentences := listTexts(strings.SplitAfter(text, ". ")...)
	for i := range sentences {
		sentences[i] = strings.TrimSpace(sentences[i])
	}
	return sentences
}

// listTexts returns the texts that are not empty.
func listTexts(texts ...string) []string {
	return slices.DeleteFunc(texts, func(s string) bool { return s == "" })
}

func join(sentences ...string) string { return strings.Join(listTexts(sentences...), " ") }
