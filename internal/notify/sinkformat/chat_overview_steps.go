// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// maxStepText is a length in bytes. It keeps a plan short, because Discord accepts only 2,000 characters.
const maxStepText = 240

// maxOtherPullRequests is the number of other tools' pull requests that a step names. Warnings come first.
const maxOtherPullRequests = 2

func (m Message) describeSteps() []section {
	var sections []section
	causes := nextstep.Causes{}
	maxInstruction := maxChatSummary
	if m.Overview == nil { // the sink has rejected the whole message, and the steps cannot be divided further
		maxInstruction = maxStepText
	}
	for i, step := range m.Steps {
		if step.Update != nil {
			step.Update = new(causes.Shorten(*step.Update, fmt.Sprint("step ", i+1)))
		}
		lines := step.describe(m.Time, maxInstruction)
		lines[0] = slices.Insert(lines[0], 0, plain("%d. ", i+1))
		if step.isIdle() && !m.Steps[0].isIdle() {
			lines[0] = append(lines[0], plain(" No Pod runs it, so it is less urgent."))
		}
		sections = append(sections, lines)
	}
	if len(sections) > 0 {
		sections[0] = slices.Insert(sections[0], 0, line{bold("Next steps")})
	}
	return sections
}

func (s Todo) describe(now time.Time, maxInstruction int) section {
	t, u := s.Task, s.Update
	if t == nil {
		return slices.Concat(describeEffect(*u, maxInstruction), describeUpdateStep(*u, now, maxInstruction))
	}
	lines, command := section{s.describeProblem()}, "candor fix"
	switch t.Kind {
	case nextstep.TakeStep:
		lines = append(lines, describeEffect(*u, maxInstruction)...)
	case nextstep.Rebuild: // no package is named, because one upgrade seldom removes all IDs, and a vendor's image allows none
		lines = append(lines, describeText(t.DescribeLeftOver())...)
		if u == nil || !u.IsAdvice() {
			lines = append(lines, line{plain("Update or rebuild the image. That can remove %d of its vulnerabilities.", t.Total)})
		}
		lines = append(lines, describeText(s.Note)...)
	case nextstep.Mitigate:
		lines = append(lines, line{plain("There is no fix yet, so mitigate the vulnerability.")})
	case nextstep.PassCheck:
		command = "describe finding"
	case nextstep.Inspect:
		lines, command = append(lines, describeText(s.Note)...), "candor why"
	}
	if u != nil {
		lines = append(lines, describeUpdateStep(*u, now, maxInstruction)...)
	}
	if u != nil && u.State == nextstep.Ready {
		return lines
	}
	command = fmt.Sprintf("kubectl %s %s -n %s", command, t.Finding.Name, t.Finding.Namespace)
	return append(lines, line{plain("Details: "), code(command, 2*maxChatName)})
}

func (s Todo) isIdle() bool { return s.Task != nil && s.Task.Urgency.IsIdle }

// describeEffect returns what an update removes, adds and leaves. The additions come last in the summary, so it needs a generous limit.
func describeEffect(s nextstep.Step, limit int) section {
	if s.Summary == "" {
		return nil
	}
	return append(section{{code(cleanText(s.Summary), limit)}}, describeText(s.DescribeLeft())...)
}

// describeUpdateStep returns who has to act, and the link. The instruction can end with a command.
func describeUpdateStep(s nextstep.Step, now time.Time, maxInstruction int) section {
	lines := describeText(s.Cause)
	if text := s.Instruction(now); text != "" {
		lines = append(lines, line{plain("%s: ", s.State.Label()), code(cleanText(text), maxInstruction)})
	}
	switch address := code(cleanText(s.PullRequest), 2*maxChatName); {
	case s.State == nextstep.Ready:
		lines = append(lines, line{plain("Merge "), address})
	case s.PullRequest != "":
		lines = append(lines, line{plain("Pull request: "), address})
	}
	return append(lines, describeOthers(s.Others)...)
}

func describeOthers(others []nextstep.OtherPullRequest) section {
	var lines section
	for _, other := range others[:min(len(others), maxOtherPullRequests)] {
		address := code(cleanText(other.URL), 2*maxChatName)
		lines = append(lines, line{plain("%s ", other.Label()), address, plain(" "), code(cleanText(other.Message), maxStepText)})
	}
	return lines
}

// describeText returns a line for each text that is not empty. The texts can come from third parties.
func describeText(texts ...string) section {
	var lines section
	for _, text := range texts {
		if text != "" {
			lines = append(lines, line{code(cleanText(text), maxStepText)})
		}
	}
	return lines
}

func cleanText(text string) string { return findings.Clean(text, len(text)) }

// describeProblem returns a line such as "nginx:1.27 in 3 containers has CRITICAL CVE-2026-1234".
func (s Todo) describeProblem() line {
	resource, count := s.Workload.Resource.String(), len(s.Task.Findings)
	switch {
	case s.Task.Kind == nextstep.Inspect:
		return line{code(resource, maxNewsName)}
	case s.IDs[0].IsMissingScan:
		return describeMissingScan(s.IDs[0], findings.FormatCount(count, "container"))
	case s.Task.Kind == nextstep.PassCheck:
		return append(describeIDs(s.IDs, true), plain(" is %s and fails in %s.", s.IDs[0].Rank, findings.FormatCount(count, "resource")))
	}
	where := " in " + findings.FormatCount(count, "container")
	if images := len(s.Task.Images); images > 1 {
		where = fmt.Sprintf(", one of %d images%s,", images, where)
	}
	subject := line{code(cmp.Or(s.Workload.ImageName(), resource), maxNewsName), plain("%s has %s ", where, s.IDs[0].Rank)}
	return slices.Concat(subject, describeIDs(s.IDs, true), line{plain(".")})
}
