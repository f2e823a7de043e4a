// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// maxStepText is a length in bytes. It keeps a plan short, because Discord accepts only 2,000 characters.
const maxStepText = 240

// maxWarnings is the number of other tools' pull requests that a digest warns of outside its steps.
const maxWarnings = 2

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
		lines := step.describe(m.Time, maxInstruction, m.namespaceFlag())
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

func (s Todo) describe(now time.Time, maxInstruction int, namespaceFlag string) section {
	t, u := s.Task, s.Update
	if t == nil {
		return slices.Concat(describeEffect(*u, maxInstruction), describeUpdateStep(*u, now, maxInstruction))
	}
	lines, command := section{s.describeProblem()}, "candor fix"
	switch t.Kind {
	case nextstep.TakeStep:
		lines = append(lines, describeEffect(*u, maxInstruction)...)
	case nextstep.Rebuild: // only the advice names packages
		lines = append(lines, describeText(t.DescribeLeftOver())...)
		hasAdvice := u != nil && (u.IsAdvice() || u.HasInterimAdvice())
		if len(t.Images) > 1 {
			lines = append(lines, s.describeSharedCause("Update or rebuild", namespaceFlag))
			u = withoutOwnCause(u)
		} else if !hasAdvice {
			lines = append(lines, line{plain("Update or rebuild the image. That can remove %d of its vulnerabilities.", t.Total)})
		}
		lines = append(lines, describeText(s.Note)...)
	case nextstep.Mitigate:
		lines = append(lines, s.describeMitigation(namespaceFlag)...)
	case nextstep.PassCheck:
		if s.IDs[0].IsMissingScan {
			command = "describe finding"
		}
	case nextstep.Inspect:
		lines = append(lines, describeText(s.Note)...)
		if isSecretProvider(t.Finding.Spec.Source.Provider) {
			lines = append(lines, line{plain("%s", revokeSecret)})
		} else {
			command = "candor why"
		}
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

// describeSharedCause returns the step for several images. The lines after it are about the first one.
func (s Todo) describeSharedCause(verb, namespaceFlag string) line {
	t := s.Task
	scope := "-n " + t.Finding.Namespace
	if slices.ContainsFunc(t.Findings, func(f *candorv1alpha1.Finding) bool { return f.Namespace != t.Finding.Namespace }) {
		scope = namespaceFlag
	}
	id := cleanText(t.Cause())
	return line{
		plain("%s the %d images, which all have ", verb, len(t.Images)), code(id, maxChatName), plain(". To list all that have it, run "),
		code(fmt.Sprintf("kubectl candor cve %s %s", id, scope), 2*maxChatName),
	}
}

// withoutOwnCause omits the result of one image's search from a step for several images. step can be nil.
func withoutOwnCause(step *nextstep.Step) *nextstep.Step {
	if step == nil || !step.IsAdvice() {
		return step
	}
	shared := *step
	shared.Cause = ""
	return &shared
}

// describeMitigation promises no fix if the operating system gets no more.
func (s Todo) describeMitigation(namespaceFlag string) section {
	lines := section{{plain("There is no fix yet, so mitigate the vulnerability.")}}
	if plan := s.Task.Finding.Spec.UpgradePlan; plan != nil && plan.EndOfLifeOS != "" {
		lines = section{{plain("Mitigate the vulnerability, because the scanner knows no fix.")}}
	}
	if len(s.Task.Images) > 1 {
		lines = append(lines, s.describeSharedCause("Protect", namespaceFlag))
	}
	return append(lines, describeText(s.Note)...)
}

func (s Todo) isIdle() bool { return s.Task != nil && s.Task.Urgency.IsIdle }

// describeEffect returns what an update removes, adds and leaves. The additions come last in the summary, so it needs a generous limit.
func describeEffect(s nextstep.Step, limit int) section {
	if s.Summary == "" {
		return nil
	}
	return append(section{{code(cleanText(s.Summary), limit)}}, describeText(s.DescribeLeft())...)
}

// describeUpdateStep returns who has to act, and the links. The instruction can end with a command.
func describeUpdateStep(s nextstep.Step, now time.Time, maxInstruction int) section {
	lines := describeSentence(s.Lead)
	if text := s.Instruction(now); text != "" {
		lines = append(lines, line{code(cleanText(text), maxInstruction)})
	}
	if len(lines) > 0 && s.State != nextstep.Ready {
		lines[0] = slices.Insert(lines[0], 0, plain("%s: ", s.State.Label()))
	}
	if s.HasInterimAdvice() {
		lines = slices.Insert(lines, 0, line{code(cleanText(s.Cause), maxInstruction)})
	} else if !s.IsUnversioned {
		lines = append(lines, describeText(s.Cause)...)
	}
	lines = append(lines, describeSentence(s.Link())...)
	if rival := s.Rival(); rival != nil {
		lines = append(lines, describeSentence(rival.Sentence)...)
	}
	return lines
}

// describeSentence returns no line for the zero value.
func describeSentence(s nextstep.Sentence) section {
	if s.URL == "" {
		return nil
	}
	l := line{plain("%s ", s.Before), code(cleanText(s.URL), 2*maxChatName)}
	if s.Version != "" {
		l = append(l, plain(" ("), code(cleanText(s.Version), maxChatName), plain(")"))
	}
	if s.Detail == "" {
		return section{append(l, plain("%s.", s.After))}
	}
	return section{append(l, plain("%s ", s.After), code(cleanText(s.Detail), maxStepText), plain("."))}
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
