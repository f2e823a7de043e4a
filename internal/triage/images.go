// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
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
	// Removed counts the vulnerabilities that have a fix in all of their packages, and Remaining counts the others. An ID counts once for
	// each workload.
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
func (p *Planner) RankImages(ctx context.Context, findings []candorv1alpha1.Finding) (images []Image, warnings []string, err error) {
	uses := map[candorv1alpha1.Artifact]*imageUse{}
	for i := range findings {
		f := &findings[i]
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
		return cmp.Or(
			cmp.Compare(b.Removed.Exploited, a.Removed.Exploited), cmp.Compare(b.Removed.Critical, a.Removed.Critical),
			cmp.Compare(b.Removed.High, a.Removed.High), cmp.Compare(b.Removed.Total, a.Removed.Total),
			cmp.Compare(a.Name, b.Name), cmp.Compare(a.Digest, b.Digest),
		)
	})
	slices.Sort(warnings)
	if more := len(warnings) - maxGaps; more > 0 {
		warnings = append(warnings[:maxGaps], fmt.Sprintf("%s omitted.", formatCount(more, "more warning")))
	}
	return images, warnings, nil
}

func (u *imageUse) add(f *candorv1alpha1.Finding, report findings.Report, entries []findings.Entry) {
	name, workload := formatImage(report.Artifact), f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name
	u.image.Name, u.image.Digest = min(cmp.Or(u.image.Name, name), name), report.Artifact.Digest
	u.image.EndOfLifeOS = cmp.Or(u.image.EndOfLifeOS, report.EndOfLifeOS)
	u.image.Workloads, u.image.Findings = append(u.image.Workloads, workload), append(u.image.Findings, f.Namespace+"/"+f.Name)
	for _, e := range entries {
		v := u.vulnerabilities[[2]string{workload, e.ID}]
		v.rank, v.isExploited, v.isUnfixed = max(v.rank, e.Rank), v.isExploited || e.Exploit != nil, v.isUnfixed || e.Fixed == ""
		u.vulnerabilities[[2]string{workload, e.ID}] = v
	}
}

func (u *imageUse) summarize() Image {
	image := u.image
	slices.Sort(image.Workloads)
	slices.Sort(image.Findings)
	image.Workloads, image.Findings = slices.Compact(image.Workloads), slices.Compact(image.Findings)
	for _, v := range u.vulnerabilities {
		if v.isUnfixed {
			image.Remaining++
			continue
		}
		image.Removed.Total++
		if v.isExploited {
			image.Removed.Exploited++
		}
		switch v.rank {
		case findings.Critical:
			image.Removed.Critical++
		case findings.High:
			image.Removed.High++
		}
	}
	return image
}
