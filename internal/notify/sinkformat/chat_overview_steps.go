// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// maxWarnings is the number of other tools' pull requests that a digest warns of outside its steps.
const maxWarnings = 2

func (m Message) describeSteps() []section {
	var sections []section
	causes := nextstep.Causes{}
	room := stepRoom
	if m.Overview == nil { // the sink has rejected the whole message
		room = 0
	}
	for i, step := range m.Steps {
		number := m.EarlierSteps + i + 1
		if step.Update != nil {
			step.Update = new(causes.Shorten(*step.Update, fmt.Sprint("step ", number)))
		}
		lines := m.describeTodo(step, room)
		lines[0] = slices.Insert(lines[0], 0, plain("%d. ", number))
		if step.isIdle() && !m.Steps[0].isIdle() {
			lines[0] = append(lines[0], plain(" No Pod runs it, so it is less urgent."))
		}
		sections = append(sections, lines)
	}
	if len(sections) == 0 {
		return nil
	}

	sections[0] = slices.Insert(sections[0], 0, line{bold("Next steps")})
	if n := m.PostponedSteps; n > 0 {
		more := plain("%d more %s changed. The next summary continues this list. See also ", n, choose(n, "update has", "updates have"))
		sections = append(sections, section{{more, code("kubectl candor updates "+m.namespaceFlag(), maxChatName)}})
	}
	return sections
}

func (m Message) describeTodo(s Todo, room int) section {
	if s.Withdrawal != nil {
		return s.Withdrawal.describe()
	}

	if s.Recovery != nil {
		return s.Recovery.describe()
	}
	t, u := s.Task, s.Update
	if t == nil {
		return slices.Concat(m.describeFurtherUpdate(*u, room), m.describeAlike(s.Alike))
	}

	lines, command := section{s.describeProblem()}, "candor fix"
	switch t.Kind {
	case nextstep.TakeStep:
		lines = append(lines, describeEffect(*u)...)
	case nextstep.Rebuild: // only the advice names packages
		left, _ := t.DescribeLeftOver().Fit(room) // the last line says where the rest is
		lines = append(lines, describeSentences(left)...)

		hasAdvice := u != nil && (u.IsAdvice() || u.HasInterimAdvice())
		if len(t.Images) > 1 {
			lines = append(lines, s.describeSharedCause("Update or rebuild", m.namespaceFlag()))
			room = 0 // the details would concern only one of the images
		} else if !hasAdvice && !t.HasLaterFix() {
			lines = append(lines, line{plain("Update or rebuild the image. That can remove %d of its vulnerabilities.", t.Total)})
		}
		lines = append(lines, describeText(s.Note, maxStepNote)...)
	case nextstep.Mitigate:
		lines = append(lines, s.describeMitigation(m.namespaceFlag())...)
	case nextstep.PassCheck:
		if s.IDs[0].IsMissingScan {
			command = "describe finding"
		}
	case nextstep.Inspect:
		lines = append(lines, describeText(s.Note, maxStepNote)...)
		if isSecretProvider(t.Finding.Spec.Source.Provider) {
			lines = append(lines, line{plain("%s", revokeSecret)})
		} else {
			command = "candor why"
		}
	}

	if u != nil {
		step, isCut := describeStep(*u, m.Time, room)
		lines = append(lines, step...)
		if u.State == nextstep.Ready && !isCut {
			return append(lines, m.describeNamespace(*u)...)
		}
	}

	command = fmt.Sprintf("kubectl %s %s -n %s", command, t.Finding.Name, t.Finding.Namespace)
	return append(lines, line{plain("Details: "), code(command, 2*maxChatName)})
}

// describeFurtherUpdate is for a step that a digest lists without a Finding.
func (m Message) describeFurtherUpdate(u nextstep.Step, room int) section {
	step, isCut := describeStep(u, m.Time, room)
	lines := slices.Concat(describeEffect(u), step, m.describeNamespace(u))

	if isCut {
		lines = append(lines, line{plain("Details: "), code("kubectl candor updates "+m.namespaceFlag(), maxChatName)})
	}
	return lines
}

// describeEffect says what an update removes, unless its rollout has failed.
func describeEffect(u nextstep.Step) section {
	if u.Failure != nil {
		return nil
	}
	return describeText(u.Summary, maxChatSummary)
}

// describeNamespace says where a request to merge applies, unless the title does. The step for a rollout names its workload itself.
func (m Message) describeNamespace(u nextstep.Step) section {
	if m.Namespace != "" || u.Namespace == "" || u.Failure != nil {
		return nil
	}
	return section{{plain("Namespace: "), code(u.Namespace, maxChatName)}}
}

func (m Message) describeAlike(count int) section {
	if count == 0 {
		return nil
	}
	return section{{
		plain("The same applies to %s with this version, which no message names. See ", findings.FormatCount(count, "more update")),
		code("kubectl candor updates "+m.namespaceFlag(), maxChatName),
	}}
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

// describeMitigation promises no fix if the operating system gets no more.
func (s Todo) describeMitigation(namespaceFlag string) section {
	lines := section{{plain("There is no fix yet, so mitigate the vulnerability.")}}
	if plan := s.Task.Finding.Spec.UpgradePlan; plan != nil && plan.EndOfLifeOS != "" {
		lines = section{{plain("Mitigate the vulnerability, because the scanner knows no fix.")}}
	}
	if len(s.Task.Images) > 1 {
		lines = append(lines, s.describeSharedCause("Protect", namespaceFlag))
	}
	return append(lines, describeText(s.Note, maxStepNote)...)
}

func (s Todo) isIdle() bool { return s.Task != nil && s.Task.Urgency.IsIdle }

// describeProblem returns a line such as "nginx:1.27 in 3 containers has CRITICAL CVE-2026-1234".
func (s Todo) describeProblem() line {
	resource, count := s.Workload.Resource.String(), countPlaces(s.Task.Findings)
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

// countPlaces counts a container or a resource once, even if it has Findings from two scanners.
func countPlaces(list []*candorv1alpha1.Finding) int {
	places := map[findings.Identity]bool{}
	for _, f := range list {
		places[PlaceOf(f)] = true
	}
	return len(places)
}
