// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"slices"
)

// maxAdvisedImages is the maximum number of images for which one message has advice.
const maxAdvisedImages = 3

// describeNextStep returns the end of a message with news: the advice for its images, and the command for its most urgent problem.
func (m Message) describeNextStep(maxItems int) []section {
	lines := m.News
	for _, change := range []NewsChange{NewsOverdue, NewsDueSoon} { // a backlog has its own command
		_, lines = splitBacklog(lines, change)
	}
	lines = lines[:min(len(lines), maxItems, maxNewsLines)]
	advice := m.describeAdvice(lines)
	sections := slices.Concat(m.describeSecretSteps(maxItems), advice)
	i := slices.IndexFunc(lines, NewsLine.needsStep)
	if i < 0 {
		return sections
	}
	label := "Next step"
	if len(advice) > 0 {
		label = "Details"
	}
	return append(sections, section{append(line{plain("%s: ", label)}, lines[i].describeCommand()...)})
}

// needsStep is false for the lines that have their own remedy.
func (l NewsLine) needsStep() bool {
	return l.Change.IsAboutOpenIDs() && l.Change != NewsHiddenExploit && !l.IDs[0].IsMissingScan
}

// describeCommand returns a sentence such as "To see how to remove CVE-2026-1234, run kubectl candor fix web -n team-a".
func (l NewsLine) describeCommand() line {
	w := l.Workloads[max(slices.IndexFunc(l.Workloads, func(w *Workload) bool { return !w.IsDeleted }), 0)]
	before, after, command := "To see how to remove ", ", run ", "candor fix"
	switch {
	case w.IsDeleted:
		before, command = "To see the history of ", "candor why"
	case l.IDs[0].IsCheck:
		before = "To see how to fix "
	case !l.IDs[0].IsFixable:
		before, after = "Mitigate ", ", because it has no fix yet. For details, run "
	}
	command = fmt.Sprintf("kubectl %s %s -n %s", command, w.Finding.Name, w.Finding.Namespace)
	return slices.Concat(line{plain("%s", before)}, describeIDs(withoutLink(l.IDs[0]), false),
		line{plain("%s", after), code(command, 2*maxChatName)})
}

func withoutLink(id NewsID) []NewsID {
	id.URL = ""
	return []NewsID{id}
}

// describeAdvice returns one section for each image that the lines name, if the image has advice and one of its vulnerabilities has a fix.
func (m Message) describeAdvice(lines []NewsLine) []section {
	var sections []section
	isDescribed := map[[2]string]bool{}
	for _, l := range lines {
		hasFix := slices.ContainsFunc(l.IDs, func(id NewsID) bool { return id.IsFixable })
		if !l.Change.IsAboutOpenIDs() || !hasFix {
			continue
		}
		for _, w := range l.Workloads[:min(len(l.Workloads), maxNewsWorkloads)] {
			image, advice := w.ImageName(), m.Advice[w.UID]
			key := [2]string{image, advice.String()}
			if len(advice) == 0 || isDescribed[key] {
				continue
			}
			isDescribed[key] = true

			step := describeSentences(advice)
			step[0] = slices.Insert(step[0], 0, plain("Next step for "), code(image, maxNewsName), plain(": "))
			sections = append(sections, step)
		}
	}
	return sections[:min(len(sections), maxAdvisedImages)]
}
