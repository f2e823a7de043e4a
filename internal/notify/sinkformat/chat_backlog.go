// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	// minBacklogLines is the number of lines about a deadline from which a message lists images instead of packages.
	minBacklogLines = 4
	// maxBacklogImages is the number of images that it lists.
	maxBacklogImages = 5
)

// splitBacklog separates the lines about the vulnerabilities with a deadline's change, if there are many.
func splitBacklog(lines []NewsLine, change NewsChange) (backlog, others []NewsLine) {
	for _, l := range lines {
		if l.Change == change && !l.IDs[0].IsCheck {
			backlog = append(backlog, l)
		} else {
			others = append(others, l)
		}
	}
	if len(backlog) < minBacklogLines {
		return nil, lines
	}
	return backlog, others
}

// imageBacklog is one image's share of a backlog.
type imageBacklog struct {
	name      string
	ids       []NewsID
	workloads []*Workload
}

// groupByImage puts the most urgent image first. lines must be sorted by urgency.
func groupByImage(lines []NewsLine) []*imageBacklog {
	byName, listed := map[string]*imageBacklog{}, sets.New[[2]string]()
	for _, l := range lines {
		for _, w := range l.Workloads {
			name := w.ImageName()
			if byName[name] == nil {
				byName[name] = &imageBacklog{name: name}
			}
			image := byName[name]
			image.workloads = append(image.workloads, w)
			for _, id := range l.IDs {
				if key := [2]string{name, id.Key}; id.images.Has(name) && !listed.Has(key) {
					listed.Insert(key)
					image.ids = append(image.ids, id)
				}
			}
		}
	}
	for _, image := range byName {
		slices.SortFunc(image.ids, CompareIDs)
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b *imageBacklog) int {
		return cmp.Or(a.ids[0].Compare(b.ids[0].Entry), cmp.Compare(len(b.ids), len(a.ids)), cmp.Compare(a.name, b.name))
	})
}

// describeBacklog returns the totals with the command that lists everything, and the most urgent images.
func (m Message) describeBacklog(lines []NewsLine, maxItems int) []section {
	if len(lines) == 0 {
		return nil
	}
	images, ids := groupByImage(lines), sets.New[string]()
	for _, image := range images {
		for _, id := range image.ids {
			ids.Insert(id.Key)
		}
	}
	first := slices.MinFunc(lines, func(a, b NewsLine) int { return a.DueTime.Compare(b.DueTime) })
	wording := newsWording[first.Change]
	total := plain(" %s %s.", choose(len(ids), wording.one, wording.many), findings.FormatCount(len(images), "image"))
	sections := []section{{append(line{bold(countVulnerabilities(len(ids))), total}, first.describeDeadline(m.Time)...)}}

	listed := min(len(images), maxItems, maxBacklogImages)
	for _, image := range images[:listed] {
		sections = append(sections, section{image.describe()})
	}
	rest := line{plain("For the list, run "), code(m.commandFor(first.Change), maxChatName), plain(".")}
	if more := len(images) - listed; more > 0 {
		rest = slices.Insert(rest, 0, plain("And %d more %s. ", more, choose(more, "image", "images")))
	}
	return append(sections, section{rest})
}

// describe returns a line such as "nginx:1.27 in 2 workloads: CVE-2026-1234, CVE-2026-1235."
func (b *imageBacklog) describe() line {
	name := code(b.name, maxNewsName)
	if b.name == "" {
		name = plain("Other images")
	}
	where := plain(" in %s: ", findings.FormatCount(countWorkloads(b.workloads), "workload"))
	return slices.Concat(line{name, where}, describeIDs(b.ids, true), line{plain(".")})
}
