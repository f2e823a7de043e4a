// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// maxTitleBytes is the maximum length of a vulnerability's title.
const maxTitleBytes = 300

// Advisory describes a vulnerability. Title is the first title in the reports, and Score the highest score. Both are empty if no report
// has them. URL is derived from the ID, and is empty for an ID of an unknown database.
type Advisory struct {
	ID    string  `json:"id"`
	Title string  `json:"title,omitempty"`
	Score float64 `json:"score,omitempty"`
	URL   string  `json:"url,omitempty"`
}

// Advisory returns the description of an ID, which must be spelled as in the reports.
func (s *Search) Advisory(id string) Advisory {
	a := s.inventory.advisories[id]
	a.ID, a.URL = id, findings.AdvisoryURL(id)
	return a
}

// packageURLOf returns an empty string if no report has one.
func (c *inventory) packageURLOf(p installedPackage) string {
	for _, list := range c.described[p.digest] {
		for _, shared := range list {
			if d := shared.Value(); d.PackageURL != "" && p == (installedPackage{p.digest, d.Package, d.Installed, findings.EcosystemOf(d.PackageURL)}) {
				return d.PackageURL
			}
		}
	}
	return c.packageURLs[p]
}

// addDescription keeps the facts in a report that entries omit.
func (c *inventory) addDescription(d findings.Description) {
	if d.PackageURL != "" && d.Digest != "" {
		c.packageURLs[installedPackage{d.Digest, d.Package, d.Installed, findings.EcosystemOf(d.PackageURL)}] = d.PackageURL
	}

	a := c.advisories[d.ID]
	if a.Title == "" {
		a.Title = findings.Clean(d.Title, maxTitleBytes)
	}
	a.Score = max(a.Score, d.Score)
	c.advisories[d.ID] = a
}

// Match combines the Occurrences of one ID.
type Match struct {
	Advisory
	Severity    string   `json:"severity"`
	Packages    []string `json:"packages"`
	Images      []string `json:"images"`
	Containers  int      `json:"containers"`
	IsExploited bool     `json:"exploited,omitempty"`
}

// ListMatches summarizes the result of a search with one Match for each ID, and a Tally. The occurrences of a container must be
// adjacent. Suppressed and last known ones count too. Exploited IDs come first, and then severity and score decide. Fixes and deadlines
// do not.
func ListMatches(occurrences []Occurrence, describe func(id string) Advisory) ([]Match, Tally) {
	matches := []Match{}
	positions := map[string]int{}
	lastContainer := map[string]int{}
	var tally Tally
	for i, o := range occurrences {
		if i == 0 || !o.IsInSameContainer(occurrences[i-1]) {
			tally.Containers++
		}
		if _, isKnown := positions[o.ID]; !isKnown {
			positions[o.ID], matches = len(matches), append(matches, Match{Advisory: describe(o.ID), Packages: []string{}, Images: []string{}})
		}
		m := &matches[positions[o.ID]]
		m.Severity = max(findings.RankOf(m.Severity), findings.RankOf(o.Severity)).String()
		m.IsExploited = m.IsExploited || o.IsExploited
		m.Packages, m.Images = AddName(m.Packages, o.Package), AddName(m.Images, o.Image)
		// tally.Containers is also the number of the current container. An ID counts once in it, even if several packages have the ID.
		if lastContainer[o.ID] != tally.Containers {
			lastContainer[o.ID] = tally.Containers
			m.Containers++
			tally.Occurrences++
		}
	}
	slices.SortFunc(matches, func(a, b Match) int {
		return cmp.Or(trueFirst(a.IsExploited, b.IsExploited),
			cmp.Compare(findings.RankOf(b.Severity), findings.RankOf(a.Severity)), cmp.Compare(b.Score, a.Score), cmp.Compare(b.ID, a.ID))
	})
	tally.Vulnerabilities = len(matches)
	return matches, tally
}

// AddName adds a name to a sorted list, unless the name is empty or already listed.
func AddName(names []string, name string) []string {
	if i, isListed := slices.BinarySearch(names, name); !isListed && name != "" {
		return slices.Insert(names, i, name)
	}
	return names
}
