// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Image is a scanned image, with the effect of rebuilding it with all available fixes.
type Image struct {
	Name        string `json:"image"`
	Digest      string `json:"digest,omitempty"`
	EndOfLifeOS string `json:"endOfLifeOS,omitempty"`
	// Workloads holds NAMESPACE/KIND/NAME, and Findings holds NAMESPACE/NAME. Both are sorted.
	Workloads []string `json:"workloads"`
	Findings  []string `json:"findings"`
	// Rebuild counts an ID once for each workload, and Distinct counts it once.
	Rebuild
	Distinct Rebuild `json:"distinct"`
}

// Rebuild is the effect of rebuilding an image.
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

// vulnerabilityState combines the entries with one ID in one workload's image.
type vulnerabilityState struct {
	rank                   findings.Rank
	isExploited, isUnfixed bool
}

// imageUse holds the vulnerabilities of one image, by workload and ID.
type imageUse struct {
	image           Image
	vulnerabilities map[[2]string]vulnerabilityState
}

// RankImages returns the images of the open, unsuppressed Findings, sorted by what a rebuild removes: known exploits, then critical, high
// and all vulnerabilities. It also returns the reasons why the result may be incomplete.
func (p *Planner) RankImages(ctx context.Context, list []candorv1alpha1.Finding) (images []Image, warnings []string, err error) {
	uses := map[candorv1alpha1.Artifact]*imageUse{}
	for i := range list {
		f := &list[i]
		if !HasPackages(f) || !verify.IsOpen(outcomeOf(f)) || p.isSuppressed(f) {
			continue
		}
		view, gaps, err := p.read(ctx, f)
		if err != nil {
			return nil, nil, err
		}
		for _, gap := range gaps {
			warnings = append(warnings, fmt.Sprintf("Finding %s/%s: %s", f.Namespace, f.Name, gap))
		}
		for _, report := range view.Reports() {
			entries, artifact := p.selectEntries(f, report).Remaining, report.Artifact
			if len(entries) == 0 {
				continue
			}
			if artifact.Digest != "" { // one image can have several names
				artifact = candorv1alpha1.Artifact{Digest: artifact.Digest}
			}
			if uses[artifact] == nil {
				uses[artifact] = &imageUse{vulnerabilities: map[[2]string]vulnerabilityState{}}
			}
			uses[artifact].add(f, report, entries)
		}
	}
	images = make([]Image, 0, len(uses))
	for _, use := range uses {
		images = append(images, use.summarize())
	}
	slices.SortFunc(images, func(a, b Image) int {
		return cmp.Or(a.compare(b.Rebuild), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Digest, b.Digest))
	})
	slices.Sort(warnings)
	if more := len(warnings) - maxGaps; more > 0 {
		warnings = append(warnings[:maxGaps], fmt.Sprintf("%s omitted.", findings.FormatCount(more, "more warning")))
	}
	return images, warnings, nil
}

func (u *imageUse) add(f *candorv1alpha1.Finding, report findings.Report, entries []findings.Entry) {
	name, workload := formatImage(report.Artifact), f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name
	u.image.Name, u.image.Digest = min(cmp.Or(u.image.Name, name), name), report.Artifact.Digest
	u.image.EndOfLifeOS = cmp.Or(u.image.EndOfLifeOS, report.EndOfLifeOS)
	u.image.Workloads, u.image.Findings = append(u.image.Workloads, workload), append(u.image.Findings, f.Namespace+"/"+f.Name)
	for _, e := range entries {
		key := [2]string{workload, e.ID}
		u.vulnerabilities[key] = u.vulnerabilities[key].merge(vulnerabilityState{e.Rank, e.Exploit != nil, e.Fixed == ""})
	}
}

func (u *imageUse) summarize() Image {
	image := u.image
	slices.Sort(image.Workloads)
	slices.Sort(image.Findings)
	image.Workloads, image.Findings = slices.Compact(image.Workloads), slices.Compact(image.Findings)
	distinct := map[string]vulnerabilityState{}
	for key, v := range u.vulnerabilities {
		distinct[key[1]] = distinct[key[1]].merge(v)
	}
	image.Rebuild, image.Distinct = countRebuild(maps.Values(u.vulnerabilities)), countRebuild(maps.Values(distinct))
	return image
}

func (v vulnerabilityState) merge(other vulnerabilityState) vulnerabilityState {
	return vulnerabilityState{max(v.rank, other.rank), v.isExploited || other.isExploited, v.isUnfixed || other.isUnfixed}
}

func countRebuild(vulnerabilities iter.Seq[vulnerabilityState]) (r Rebuild) {
	for v := range vulnerabilities {
		if v.isUnfixed {
			r.Remaining++
			continue
		}
		r.Removed.Total++
		if v.isExploited {
			r.Removed.Exploited++
		}
		switch v.rank {
		case findings.Critical:
			r.Removed.Critical++
		case findings.High:
			r.Removed.High++
		}
	}
	return r
}

func (r Rebuild) compare(other Rebuild) int {
	a, b := r.Removed, other.Removed
	return cmp.Or(b.Exploited-a.Exploited, b.Critical-a.Critical, b.High-a.High, b.Total-a.Total)
}

// RunningImage is an image in a list of Details. An ID counts once.
type RunningImage struct {
	Name, Digest string
	Rebuild
	// Findings has one Detail of each Finding.
	Findings []*Detail

	vulnerabilities map[string]vulnerabilityState
}

// ListImages groups open vulnerabilities by image, and sorts the images like RankImages. The details of a Finding must be adjacent.
func ListImages(details []*Detail) []*RunningImage {
	var image *RunningImage
	byKey := map[string]*RunningImage{}
	for i, d := range details {
		if i == 0 || d.Finding != details[i-1].Finding {
			key := cmp.Or(d.Image.Digest, d.ImageName()) // one image can have several names
			image = cmp.Or(byKey[key], &RunningImage{Name: d.ImageName(), Digest: d.Image.Digest, vulnerabilities: map[string]vulnerabilityState{}})
			byKey[key], image.Findings = image, append(image.Findings, d)
		}
		isUnfixed := !d.HasFix() || slices.ContainsFunc(d.Entries, func(e findings.Entry) bool { return e.Fixed == "" })
		image.vulnerabilities[d.ID] = image.vulnerabilities[d.ID].merge(vulnerabilityState{d.Rank, d.IsExploited, isUnfixed})
	}
	delete(byKey, "")
	for _, image := range byKey {
		image.Rebuild = countRebuild(maps.Values(image.vulnerabilities))
	}
	return slices.SortedFunc(maps.Values(byKey), func(a, b *RunningImage) int {
		return cmp.Or(a.compare(b.Rebuild), len(b.Findings)-len(a.Findings), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Digest, b.Digest))
	})
}
