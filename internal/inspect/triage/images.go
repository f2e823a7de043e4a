// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Image is a scanned image, with the effect of rebuilding it with all available fixes.
type Image struct {
	Name        string `json:"image"`
	Digest      string `json:"digest,omitempty"`
	EndOfLifeOS string `json:"endOfLifeOS,omitempty"`
	// Workloads holds NAMESPACE/KIND/NAME, and Findings holds NAMESPACE/NAME. Both are sorted.
	Workloads []string `json:"workloads"`
	Findings  []string `json:"findings"`
	Distinct  Rebuild  `json:"distinct"`
	Owners    []string `json:"owners,omitempty"`
	// ScanTime is the time of the latest report that was read.
	ScanTime time.Time `json:"scanTime,omitzero"`
	// IsLastKnown is true if all Findings of the image are stale.
	IsLastKnown bool `json:"lastKnown,omitempty"`
	// Containers has one Detail of each Finding.
	Containers []*Detail `json:"-"`

	urgency urgency.Group
	uses    []imageUse
}

// Notes returns the reasons for the image's position that its counts do not show.
func (i *Image) Notes() []string {
	var notes []string
	if i.urgency.Worst.IsExploited && !i.urgency.Worst.IsFixable {
		notes = append(notes, "exploited without a fix")
	}
	if i.urgency.Worst.IsOverdue {
		notes = append(notes, "overdue")
	}
	return notes
}

// Rebuild is the effect of rebuilding an image. It is computed from the fixed versions that the scanner names. No newer image is
// scanned.
type Rebuild struct {
	// Removed counts the vulnerabilities that have a fix in all of their packages, and Remaining counts the others.
	Removed   Removed `json:"removed"`
	Remaining int     `json:"remaining"`
}

// Removed counts the vulnerabilities that a rebuild removes. Total includes the other counts and the lower severities.
type Removed struct {
	Exploited int `json:"exploited"`
	Critical  int `json:"critical"`
	High      int `json:"high"`
	Total     int `json:"total"`
}

func (r *Rebuild) add(v urgency.Entry) {
	if !v.IsFixable {
		r.Remaining++
		return
	}
	r.Removed.Total++
	if v.IsExploited {
		r.Removed.Exploited++
	}
	switch v.Rank {
	case findings.Critical:
		r.Removed.Critical++
	case findings.High:
		r.Removed.High++
	}
}

// imageUse holds the vulnerabilities of an image in one container.
type imageUse struct {
	image   *ScannedImage
	details []*Detail
	// revisionEntries is set if the container also runs another image, whose packages the details include.
	revisionEntries sets.Set[entryKey]
}

// ListImages groups vulnerabilities by the image's digest, or by its name if it has none, in the order of CompareImages. It filters
// nothing: details must hold only open or last known, unsuppressed vulnerabilities, sorted by container. During a rollout, a container
// counts for each of its images.
func ListImages(details []*Detail, now time.Time) []*Image {
	byKey := map[string][]imageUse{}
	for ofFinding := range SplitByFinding(details) {
		for _, use := range splitByImage(ofFinding) {
			key := cmp.Or(use.image.Digest, use.image.Name) // one image can have several names
			byKey[key] = append(byKey[key], use)
		}
	}
	images := make([]*Image, 0, len(byKey))
	for _, uses := range byKey {
		images = append(images, summarizeImage(uses, now))
	}
	slices.SortFunc(images, CompareImages)
	return images
}

// CompareImages puts the image with the most urgent vulnerability first, not the one whose rebuild removes the most. Unlike in `kubectl
// candor top`, idle workloads do not come last, and an ID is fixable only if all of its packages have a fix.
func CompareImages(a, b *Image) int {
	return cmp.Or(a.urgency.Compare(b.urgency), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Digest, b.Digest))
}

// SplitByFinding returns the runs of details that have the same Finding.
func SplitByFinding(details []*Detail) iter.Seq[[]*Detail] {
	return func(yield func([]*Detail) bool) {
		for rest := details; len(rest) > 0; {
			end := 1
			for end < len(rest) && rest[end].Finding == rest[0].Finding {
				end++
			}
			if !yield(rest[:end]) {
				return
			}
			rest = rest[end:]
		}
	}
}

// splitByImage divides the details of a Finding among the images in which they were found.
func splitByImage(details []*Detail) []imageUse {
	first := details[0].Image
	isInOther := func(d *Detail) bool { return d.Image != first }
	if !slices.ContainsFunc(details, isInOther) {
		return splitByRevision(details)
	}

	own := slices.DeleteFunc(slices.Clone(details), isInOther)
	others := slices.DeleteFunc(slices.Clone(details), func(d *Detail) bool { return d.Image == first })
	return append(splitByRevision(own), splitByImage(others)...)
}

// splitByRevision divides details that have the same Image among the images that its container runs during a rollout.
func splitByRevision(details []*Detail) []imageUse {
	image := details[0].Image
	if len(image.revisions) == 0 {
		return []imageUse{{image: image, details: details}}
	}
	var uses []imageUse
	for i := range image.revisions {
		reported := history.Keys(image.revisions[i].Entries)
		own := slices.DeleteFunc(slices.Clone(details), func(d *Detail) bool { return !reported.Has(history.Key(d.ID)) })
		if len(own) == 0 {
			continue
		}

		use := imageUse{imageOfReport(&image.revisions[i]), own, sets.New[entryKey]()}
		use.image.isReported = true
		for _, e := range image.revisions[i].Entries {
			use.revisionEntries.Insert(keyOfEntry(e))
		}
		uses = append(uses, use)
	}
	return uses
}

func summarizeImage(uses []imageUse, now time.Time) *Image {
	image := &Image{Name: uses[0].image.Name, Digest: uses[0].image.Digest, IsLastKnown: true, uses: uses}
	byID := make(map[string]urgency.Entry, len(uses[0].details))
	for _, use := range uses {
		image.addContainer(use)
		for _, d := range use.details {
			state := d.urgencyAt(now)
			// A Record is fixable if any of its packages has a fix, but a rebuild removes the ID only if all have one.
			state.IsFixable = !d.lacksAnyFix()
			if known, isKnown := byID[d.ID]; isKnown {
				state = combineStates(state, known)
			}
			byID[d.ID] = state
		}
	}
	for _, v := range byID {
		image.Distinct.add(v)
		image.urgency.Add(v)
	}
	return image
}

// combineStates describes an ID on which two Findings of an image disagree. A rebuild removes it only if both report a fix.
func combineStates(a, b urgency.Entry) urgency.Entry {
	return urgency.Entry{
		IsExploited: a.IsExploited || b.IsExploited, IsFixable: a.IsFixable && b.IsFixable, IsOverdue: a.IsOverdue || b.IsOverdue,
		Rank: max(a.Rank, b.Rank),
	}
}

func (i *Image) addContainer(use imageUse) {
	d, f := use.details[0], use.details[0].Finding
	if n := len(i.Containers); n == 0 || i.Containers[n-1] != d {
		i.Containers = append(i.Containers, d)
		i.urgency.Merge(urgency.Group{Containers: 1, Since: f.Status.FirstSeenTime.Time})
	}
	// An image can have several names. Taking the smallest makes the choice independent of the order of the containers.
	i.Name = min(i.Name, use.image.Name)
	i.EndOfLifeOS = cmp.Or(i.EndOfLifeOS, use.image.EndOfLifeOS)
	i.Workloads = AddName(i.Workloads, f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name)
	i.Findings = AddName(i.Findings, f.Namespace+"/"+f.Name)
	i.Owners = AddName(i.Owners, f.Owner())
	i.IsLastKnown = i.IsLastKnown && d.IsLastKnown
	if use.image.ScanTime.After(i.ScanTime) {
		i.ScanTime = use.image.ScanTime.UTC()
	}
}

// lacksAnyFix reports whether one of the affected packages has no fix, even a suppressed one. If the packages are unknown, the Record
// decides.
func (d *Detail) lacksAnyFix() bool {
	for i := range d.Entries {
		if d.Entries[i].Fixed == "" {
			return true
		}
	}
	return len(d.Entries) == 0 && !d.HasFix()
}
