// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package exposure counts the containers that each open, unsuppressed vulnerability affects in a cluster. It reads the Findings' histories
// like the plugin, but keeps each list of IDs only once, and visits it once for each image.
package exposure

import (
	"cmp"
	"hash/maphash"
	"slices"
	"strings"
	"time"
	"unique"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	// firstScanPeriod is the time that a scanner may need for its first scan of a cluster.
	firstScanPeriod = 24 * time.Hour
	// recentPeriod is how long a new vulnerability is sorted before more severe ones.
	recentPeriod = 7 * 24 * time.Hour
	// maxIDBytes bounds the IDs of Findings that users have edited.
	maxIDBytes = 256
	separator  = "\x00"
)

// group holds IDs that have the same state. Findings for the same image share their groups.
type group struct {
	ids                 string
	rank                findings.Rank
	isExploited, hasFix bool
}

// sighting is the time, in Unix seconds, when IDs were first seen.
type sighting struct {
	time      int64
	isBacklog bool
}

// earlier returns the earlier sighting. If the times are equal, it prefers the one that is not part of the backlog.
func earlier(a, b sighting) sighting {
	if b.time < a.time || b.time == a.time && a.isBacklog {
		return b
	}
	return a
}

type container struct{ namespace, kind, workload, name string }

// Summary is the part of a Finding that Count needs. It does not change.
type Summary struct {
	container container
	provider  string
	// startTime is the earliest time in the Finding, in Unix seconds, or 0 if the Finding has never had a vulnerability.
	startTime int64
	groups    []unique.Handle[group]
	// sightings has an element for each group.
	sightings []sighting
}

// Summarize returns the Summary of a complete Finding. The manager's cache does not have those.
func Summarize(f *candorv1alpha1.Finding) *Summary {
	source := f.Spec.Source
	s := &Summary{container: container{f.Namespace, source.Kind, source.Name, source.Container}, provider: source.Provider}
	for _, r := range triage.ListRecords(f, nil) {
		if !r.IsVulnerability {
			continue
		}
		seen := r.FirstSeenTime.Unix()
		s.startTime = min(cmp.Or(s.startTime, seen), seen)
		if r.Outcome == "" && !r.Suppressed {
			hasFix := (&triage.Detail{Record: r}).HasFix()
			s.groups = append(s.groups, unique.Make(group{strings.Join(r.IDs, separator), r.Rank, r.IsExploited, hasFix}))
			s.sightings = append(s.sightings, sighting{seen, r.Change == ""})
		}
	}
	return s
}

// Vulnerability is an ID that is open and unsuppressed in at least one container.
type Vulnerability struct {
	ID string
	// Rank is the highest severity, and HasFix is true if any container has a fix.
	Rank                findings.Rank
	IsExploited, HasFix bool
	Containers          int

	first sighting
	// last is the latest image whose containers were counted.
	last *image
}

// FirstSeenTime returns the earliest time in any of the containers.
func (v *Vulnerability) FirstSeenTime() time.Time { return time.Unix(v.first.time, 0) }

// IsBacklog reports whether the vulnerability was probably present before Candor saw it: it was found within a day of the provider's first
// vulnerability, or a wider policy brought it in.
func (v *Vulnerability) IsBacklog() bool { return v.first.isBacklog }

// image combines the containers that have the same groups.
type image struct {
	groups     []unique.Handle[group]
	sightings  []sighting
	containers int
}

// Count returns the vulnerabilities in the Summaries of all Findings: exploited first, then CRITICAL, then recent, then severe.
func Count(summaries []*Summary, now time.Time) []*Vulnerability {
	var all []*Vulnerability
	byID := map[string]*Vulnerability{}
	for _, image := range combineByImage(summaries) {
		for i, handle := range image.groups {
			g := handle.Value()
			for id := range strings.SplitSeq(g.ids, separator) {
				id = findings.Truncate(id, maxIDBytes)
				v := byID[id]
				if v == nil {
					v = &Vulnerability{ID: id, first: image.sightings[i]}
					byID[id], all = v, append(all, v)
				}
				v.Rank, v.IsExploited, v.HasFix = max(v.Rank, g.rank), v.IsExploited || g.isExploited, v.HasFix || g.hasFix
				v.first = earlier(v.first, image.sightings[i])
				if v.last != image { // two scanners can report an ID in one container
					v.Containers, v.last = v.Containers+image.containers, image
				}
			}
		}
	}
	priority := func(v *Vulnerability) int {
		isRecent := !v.IsBacklog() && now.Sub(v.FirstSeenTime()) < recentPeriod
		switch {
		case v.IsExploited:
			return 4
		case v.Rank == findings.Critical && isRecent:
			return 3
		case v.Rank == findings.Critical:
			return 2
		case isRecent:
			return 1
		default:
			return 0
		}
	}
	slices.SortFunc(all, func(a, b *Vulnerability) int {
		return cmp.Or(priority(b)-priority(a), cmp.Compare(b.Rank, a.Rank), cmp.Compare(b.first.time, a.first.time), cmp.Compare(b.ID, a.ID))
	})
	return all
}

func combineByImage(summaries []*Summary) map[uint64]*image {
	byContainer, startTimes := map[container][]*Summary{}, map[string]int64{}
	for _, s := range summaries {
		if s.startTime != 0 {
			byContainer[s.container] = append(byContainer[s.container], s)
			startTimes[s.provider] = min(cmp.Or(startTimes[s.provider], s.startTime), s.startTime)
		}
	}
	images := map[uint64]*image{}
	var hash maphash.Hash
	var current image
	for _, list := range byContainer {
		slices.SortFunc(list, func(a, b *Summary) int { return cmp.Compare(a.provider, b.provider) })
		hash.Reset()
		current.groups, current.sightings = current.groups[:0], current.sightings[:0]
		for _, s := range list {
			backlogEnd := startTimes[s.provider] + int64(firstScanPeriod/time.Second)
			for i, seen := range s.sightings {
				maphash.WriteComparable(&hash, s.groups[i])
				seen.isBacklog = seen.isBacklog || seen.time < backlogEnd
				current.groups, current.sightings = append(current.groups, s.groups[i]), append(current.sightings, seen)
			}
		}
		key := hash.Sum64()
		if images[key] == nil {
			images[key] = &image{groups: slices.Clone(current.groups), sightings: slices.Clone(current.sightings)}
		}
		known := images[key]
		known.containers++
		for i, seen := range current.sightings {
			known.sightings[i] = earlier(known.sightings[i], seen)
		}
	}
	return images
}
