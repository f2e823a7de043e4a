// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	imagesPerPage = 20
	// maxImageSteps and maxImageFindings are the numbers of upgrades and Findings that the list of images shows for each image.
	maxImageSteps, maxImageFindings = 3, 4
)

type imageRow struct {
	*triage.Image
	Locations []location
	// Others is the number of Findings that Locations omits, and OthersURL lists all of them.
	Others    int
	OthersURL string
	Plan      plan
	Update    *update
}

// plan is the upgrade plan of a Finding.
type plan struct {
	EndOfLifeOS string
	Steps       []step
	// Omitted is the number of upgrades that Steps lacks.
	Omitted int
}

// step adds the facts that a Finding does not store.
type step struct {
	candorv1alpha1.UpgradeStep
	Part string
}

func buildImages(ctx context.Context, v *view) (any, error) {
	images := triage.ListImages(v.listOpen(), v.Now)
	if v.Search != "" {
		matching := v.findMatchingFindings(func(d *triage.Detail) bool { return d.IsOpenVulnerability() })
		images = slices.DeleteFunc(images, func(i *triage.Image) bool {
			return !slices.ContainsFunc(i.Containers, func(d *triage.Detail) bool { return matching[d.Finding] })
		})
	}
	return paginate(v, images, imagesPerPage, func(i *triage.Image) imageRow { return v.newImageRow(ctx, i) }), nil
}

func (v *view) newImageRow(ctx context.Context, i *triage.Image) imageRow {
	first := i.Containers[0]
	row := imageRow{Image: i, Plan: newPlan(ctx, v.indexOf(first.Record), first.Finding), OthersURL: v.URL("findings", "q", i.Name)}
	if omitted := len(row.Plan.Steps) - maxImageSteps; omitted > 0 {
		row.Plan.Steps, row.Plan.Omitted = row.Plan.Steps[:maxImageSteps], row.Plan.Omitted+omitted
	}
	for _, d := range i.Containers {
		x := v.indexOf(d.Record)
		if len(row.Locations) < maxImageFindings {
			row.Locations = append(row.Locations, v.locate(x, d.Finding))
		}
		if row.Update == nil || row.Update.Version == "" {
			row.Update = cmp.Or(v.findUpdate(x, d.Finding), row.Update)
		}
	}
	row.Others = len(i.Containers) - len(row.Locations)
	return row
}

// newPlan returns an empty plan for a Finding that has none.
func newPlan(ctx context.Context, x *index, f *candorv1alpha1.Finding) plan {
	full, err := x.planner.Plan(ctx, f)
	if err != nil {
		return plan{}
	}
	p := plan{EndOfLifeOS: full.EndOfLifeOS}
	for _, stored := range full.StoredSteps {
		p.Steps = append(p.Steps, step{UpgradeStep: stored})
	}
	if len(p.Steps) > 0 {
		p.Omitted = max(int(f.Spec.UpgradePlan.TotalSteps)-len(p.Steps), 0)
	}
	for _, s := range full.Steps {
		p.Steps = append(p.Steps, step{s.Truncate(), s.Part})
	}
	return p
}
