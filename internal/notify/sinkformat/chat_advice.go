// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/fixes/nextstep"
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
	advice := slices.Concat(m.describeReadySteps(maxItems), m.describeAdvice(lines))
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
	w := l.IDs[0].example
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
			if len(advice) == 0 || isDescribed[key] || m.ReadySteps[w.UID] != nil {
				continue
			}
			isDescribed[key] = true

			sections = append(sections, describeStepFor(image, advice))
		}
	}
	return sections[:min(len(sections), maxAdvisedImages)]
}

// describeReadySteps returns one section for each of the most urgent pull requests that would meet a deadline, and counts the rest.
func (m Message) describeReadySteps(maxItems int) []section {
	var sections []section
	linked := sets.New[string]()
	for _, l := range m.News {
		for _, w := range l.Workloads {
			step := m.ReadySteps[w.UID]
			if step == nil || linked.Has(step.PullRequest) {
				continue
			}
			linked.Insert(step.PullRequest)

			sentences, _ := step.Sentences(m.Time).Fit(0)
			sections = append(sections, describeStepFor(w.ImageName(), sentences))
		}
	}

	listed := min(len(sections), maxItems, maxBacklogImages)
	if more := len(sections) - listed; more > 0 {
		count := plain("%d more %s ready to merge: ", more, choose(more, "pull request is", "pull requests are"))
		return append(sections[:listed], section{{count, code("kubectl candor updates "+m.namespaceFlag(), maxChatName)}})
	}
	return sections
}

func describeStepFor(image string, sentences nextstep.Sentences) section {
	step := describeSentences(sentences)
	step[0] = slices.Insert(step[0], 0, plain("Next step for "), code(image, maxNewsName), plain(": "))
	return step
}
