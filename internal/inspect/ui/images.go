// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	imagesPerPage = 20
	// maxImageSteps and maxImageFindings are the numbers of upgrades and Findings that the list of images shows for each image.
	maxImageSteps, maxImageFindings = 3, 4
)

type imageRow struct {
	*triage.Image
	// Others holds the Findings after the first Locations. The page folds them.
	Locations, Others []location
	// Plan has the first upgrades, and MorePlan those that the page folds.
	Plan, MorePlan plan
	// Updates has several elements if the containers need different steps, such as a pull request for each environment.
	Updates []*update
}

// plan is the upgrade plan of a Finding or an image.
type plan struct {
	EndOfLifeOS string
	Steps       []step
	// Omitted is the number of upgrades that the Findings do not store.
	Omitted int
}

// step adds the facts that a Finding does not store.
type step struct {
	candorv1alpha1.UpgradeStep
	Part string
}

func buildImages(_ context.Context, v *view) (any, error) {
	images := triage.ListImages(v.listOpen(), v.Now)
	if v.Search != "" {
		matching := v.findMatchingFindings(func(d *triage.Detail) bool { return d.IsOpenVulnerability() })
		images = slices.DeleteFunc(images, func(i *triage.Image) bool {
			return !slices.ContainsFunc(i.Containers, func(d *triage.Detail) bool { return matching[d.Finding] })
		})
	}
	return paginateList(v, "images", images, imagesPerPage, v.newImageRow), nil
}

func (v *view) newImageRow(i *triage.Image) imageRow {
	whole := i.Plan()
	steps := listSteps(whole.Steps, whole.StoredSteps)
	// A stored step follows the computed ones, but must not be folded if it removes an exploit.
	slices.SortStableFunc(steps, func(a, b step) int { return cmp.Compare(min(b.Exploited, 1), min(a.Exploited, 1)) })

	row := imageRow{Image: i, Plan: plan{EndOfLifeOS: i.EndOfLifeOS, Omitted: whole.Unstored}}
	row.Plan.Steps, row.MorePlan.Steps = fold(steps, maxImageSteps)

	var locations []location
	for _, d := range i.Containers {
		locations = append(locations, v.locate(v.indexOf(d.Record), d.Finding))
	}
	row.Locations, row.Others = fold(locations, maxImageFindings)

	for _, x := range v.indexes {
		row.Updates = append(row.Updates, v.listImageUpdates(x, i)...)
	}
	return row
}

// fold divides items into those that a page shows at once, and those that it shows on request.
func fold[T any](items []T, shown int) (first, others []T) {
	shown = min(shown, len(items))
	return items[:shown], items[shown:]
}

// listImageUpdates returns the rows of the list of updates that are for an image's containers in one cluster.
func (v *view) listImageUpdates(x *index, i *triage.Image) []*update {
	var own []*candorv1alpha1.Finding
	var resources []candorv1alpha1.ImageUpdate
	known := sets.New[*candorv1alpha1.ImageUpdate]()
	for _, d := range i.Containers {
		u := x.updates.For(d.Finding)
		if u == nil || v.indexOf(d.Record) != x {
			continue
		}

		own = append(own, d.Finding)
		if !known.Has(u.Resource) {
			known.Insert(u.Resource)
			resources = append(resources, *u.Resource)
		}
	}

	var updates []*update
	for _, row := range triage.ListUpdates(resources, own, v.Now) {
		updates = append(updates, v.newUpdate(inCluster[*triage.UpdateRow]{x, row}))
	}
	return updates
}

// newPlan returns an empty plan for a Finding that has none.
func newPlan(ctx context.Context, x *index, f *candorv1alpha1.Finding) plan {
	full, err := x.planner.Plan(ctx, f)
	if err != nil {
		return plan{}
	}
	p := plan{EndOfLifeOS: full.EndOfLifeOS, Steps: listSteps(full.Steps, full.StoredSteps)}
	if len(full.StoredSteps) > 0 {
		p.Omitted = max(int(f.Spec.UpgradePlan.TotalSteps)-len(full.StoredSteps), 0)
	}
	return p
}

func listSteps(computed []upgrade.PackageUpgrade, stored []candorv1alpha1.UpgradeStep) []step {
	var steps []step
	for _, s := range computed {
		steps = append(steps, step{s.Truncate(), s.Part})
	}
	for _, s := range stored {
		steps = append(steps, step{UpgradeStep: s})
	}
	return steps
}
