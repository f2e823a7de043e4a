// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import "slices"

// maxAdvisedImages is the maximum number of images for which one message has advice.
const maxAdvisedImages = 3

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
			if advice == "" || isDescribed[[2]string{image, advice}] {
				continue
			}
			isDescribed[[2]string{image, advice}] = true
			sections = append(sections, section{{plain("Next step for "), code(image, maxNewsName), plain(": "), code(advice, maxChatSummary)}})
		}
	}
	return sections[:min(len(sections), maxAdvisedImages)]
}
