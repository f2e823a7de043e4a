// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxPackages is the maximum number of packages to list for an ID.
const maxPackages = 5

// EntryChange is a change to one ID, such as a CVE, in one or more Findings. Its JSON encoding is part of the Webhook and CloudEvents
// formats.
type EntryChange struct {
	ID       string                  `json:"id"`
	Change   candorv1alpha1.Change   `json:"change"`
	Severity candorv1alpha1.Severity `json:"severity"`
	// Exploited is true if the vulnerability is in the KEV catalog.
	Exploited      bool           `json:"exploited,omitempty"`
	EPSSPercentile uint8          `json:"epssPercentile,omitempty"`
	Packages       []Package      `json:"packages,omitempty"`
	Findings       []EntryFinding `json:"findings"`
	// URL is the address of the vulnerability on the shared page, if there is one. Other IDs have no page.
	URL string `json:"url,omitempty"`
	// Title describes an ID that is no vulnerability. Only chat shows it.
	Title string `json:"-"`
}

// Package is a package that has a vulnerability, or a file that has a secret.
type Package struct {
	Name             string `json:"name"`
	InstalledVersion string `json:"installedVersion,omitempty"`
	FixedVersion     string `json:"fixedVersion,omitempty"`
}

// EntryFinding is a Finding in which an ID has changed.
type EntryFinding struct {
	Namespace string   `json:"namespace"`
	Finding   string   `json:"finding"`
	Resource  Resource `json:"resource"`
	Owner     string   `json:"owner,omitempty"`
	// Key is the idempotency key of this change in this Finding. It stays the same if the change is sent again, even in another message.
	Key string `json:"key"`
}

// AddPackages adds the packages that c does not list yet, up to maxPackages.
func (c *EntryChange) AddPackages(packages ...Package) {
	for _, p := range packages {
		if len(c.Packages) < maxPackages && !slices.Contains(c.Packages, p) {
			c.Packages = append(c.Packages, p)
		}
	}
}

// changeOrder lists the changes by importance.
var changeOrder = []candorv1alpha1.Change{
	candorv1alpha1.ChangeNew, candorv1alpha1.ChangeReturned, candorv1alpha1.ChangeEscalated, candorv1alpha1.ChangeFixAvailable, candorv1alpha1.ChangeFixed,
}

// CompareChanges puts exploited vulnerabilities first and fixed entries last.
func CompareChanges(a, b EntryChange) int {
	class := func(c EntryChange) int {
		switch {
		case c.Change == candorv1alpha1.ChangeFixed:
			return 2
		case c.Exploited:
			return 0
		default:
			return 1
		}
	}
	return cmp.Or(cmp.Compare(class(a), class(b)), cmp.Compare(findings.RankOf(string(b.Severity)), findings.RankOf(string(a.Severity))),
		cmp.Compare(slices.Index(changeOrder, a.Change), slices.Index(changeOrder, b.Change)),
		cmp.Compare(b.EPSSPercentile, a.EPSSPercentile), cmp.Compare(b.ID, a.ID))
}

// MessageEntries is the part of a message that is organized by ID.
type MessageEntries struct {
	Entries []EntryChange `json:"entries,omitempty"`
	// OmittedEntries is the number of changes that Entries does not list. An ID counts once for each Finding.
	OmittedEntries int `json:"omittedEntries,omitempty"`
}

// GroupEntries combines the changes to the same ID in all events.
func GroupEntries(events []Event) MessageEntries {
	type key struct {
		id       string
		change   candorv1alpha1.Change
		severity candorv1alpha1.Severity
	}
	var result MessageEntries
	index := map[key]int{}
	for _, e := range events {
		result.OmittedEntries += e.OmittedEntries
		for _, c := range e.Entries {
			k := key{c.ID, c.Change, c.Severity}
			if _, isKnown := index[k]; !isKnown {
				index[k] = len(result.Entries)
				result.Entries = append(result.Entries, EntryChange{ID: c.ID, Change: c.Change, Severity: c.Severity})
			}
			group := &result.Entries[index[k]]
			group.Exploited, group.EPSSPercentile = group.Exploited || c.Exploited, max(group.EPSSPercentile, c.EPSSPercentile)
			group.Title = cmp.Or(group.Title, c.Title)
			group.URL = cmp.Or(group.URL, c.URL)
			group.Findings = append(group.Findings, c.Findings...)
			group.AddPackages(c.Packages...)
		}
	}
	slices.SortFunc(result.Entries, CompareChanges)
	return result
}
