// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"maps"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// fixable is an entry with the versions that fix it.
type fixable struct {
	entry findings.Entry
	fixes []*version
}

// planPackage returns the step for the entries whose versions can be compared, and the other entries. All entries must have a fix and
// belong to one installed package. The step is nil if no versions can be compared.
func planPackage(entries []findings.Entry) (step *PackageUpgrade, incomparable []findings.Entry) {
	order := &versionOrder{ecosystem: entries[0].Ecosystem, versions: map[string]*version{}}
	installed := order.parse(entries[0].Installed)
	var parsed []fixable
	for _, e := range entries {
		if fixes := order.parseFixes(e.Fixed, installed); len(fixes) > 0 {
			parsed = append(parsed, fixable{e, fixes})
		} else {
			incomparable = append(incomparable, e)
		}
	}
	c := sortCandidates(order, parsed)
	if len(parsed) == 0 || order.err != nil {
		return nil, entries
	}
	counts := c.countFixed(parsed)
	best := slices.Index(counts, slices.Max(counts))
	step = &PackageUpgrade{Group: newGroup(c.selectFixed(parsed, best)), TargetVersion: c.versions[best].text}
	if c.versions[best].line.hasSameMajor(installed.line) {
		return step, incomparable
	}
	for i, v := range c.versions {
		if !v.line.hasSameMajor(installed.line) {
			counts[i] = 0
		}
	}
	if most := slices.Max(counts); most > 0 {
		best = slices.Index(counts, most)
		step.SameMajorVersion, step.SameMajorIDs = c.versions[best].text, newGroup(c.selectFixed(parsed, best)).IDs
	}
	return step, incomparable
}

// candidates holds the versions that a package could be upgraded to.
type candidates struct {
	// versions is in ascending order, and has one spelling of each version.
	versions []*version
	// index maps every spelling to its position in versions.
	index map[*version]int
}

func sortCandidates(order *versionOrder, entries []fixable) candidates {
	c := candidates{index: map[*version]int{}}
	for _, e := range entries {
		for _, v := range e.fixes {
			c.index[v] = 0
		}
	}
	// Some ecosystems do not order unusual versions transitively. Starting from a fixed order keeps the result repeatable.
	sorted := slices.SortedFunc(maps.Keys(c.index), func(a, b *version) int { return cmp.Compare(a.text, b.text) })
	slices.SortStableFunc(sorted, order.compare)
	for i, v := range sorted {
		if i == 0 || order.compare(sorted[i-1], v) != 0 {
			c.versions = append(c.versions, v)
		}
		c.index[v] = len(c.versions) - 1
	}
	return c
}

// findFirstFixes returns the position of an entry's highest fix, and the position of its lowest fix in each release line. A candidate fixes
// the entry if it reaches the highest fix, or the fix in its own release line.
func (c candidates) findFirstFixes(e fixable) (highest int, byLine map[releaseLine]int) {
	byLine = make(map[releaseLine]int, len(e.fixes))
	for _, v := range e.fixes {
		i := c.index[v]
		highest = max(highest, i)
		if first, isListed := byLine[c.versions[i].line]; !isListed || i < first {
			byLine[c.versions[i].line] = i
		}
	}
	return highest, byLine
}

// countFixed returns the number of entries that each candidate fixes. It makes one pass over the candidates, because a package such as the
// kernel headers can have thousands of entries.
func (c candidates) countFixed(entries []fixable) []int {
	// At each position, the number of entries that are fixed from there on in all release lines, or in one line only, changes.
	inAllLines, inOneLine := make([]int, len(c.versions)), make([]map[releaseLine]int, len(c.versions))
	for i := range inOneLine {
		inOneLine[i] = map[releaseLine]int{}
	}
	for _, e := range entries {
		highest, byLine := c.findFirstFixes(e)
		inAllLines[highest]++
		for line, first := range byLine {
			inOneLine[first][line]++
			inOneLine[highest][line]--
		}
	}
	counts, total, totalByLine := make([]int, len(c.versions)), 0, map[releaseLine]int{}
	for i, v := range c.versions {
		total += inAllLines[i]
		for line, change := range inOneLine[i] {
			totalByLine[line] += change
		}
		counts[i] = total + totalByLine[v.line]
	}
	return counts
}

// selectFixed returns the entries that the candidate at position i fixes.
func (c candidates) selectFixed(entries []fixable, i int) []findings.Entry {
	var fixed []findings.Entry
	for _, e := range entries {
		highest, byLine := c.findFirstFixes(e)
		if first, isListed := byLine[c.versions[i].line]; i >= highest || isListed && i >= first {
			fixed = append(fixed, e.entry)
		}
	}
	return fixed
}
