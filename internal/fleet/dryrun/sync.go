// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package dryrun predicts and describes the effect of an ExternalAttributeSync or a Pipeline that has the dry-run annotation. It works on
// the cached lists of collectors and pipelines, so it sends no request.
package dryrun

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/rollout"
)

// maxAffectedPipelines is the maximum length of status.affectedPipelines.
const maxAffectedPipelines = 1000

// Collectors provides access to the collectors in Fleet Management.
type Collectors interface {
	Get(id string) (fleetclient.Collector, bool)
	All(visit func(fleetclient.Collector) bool)
}

// Input holds the data from which Predict computes a Preview. Predict does not modify it.
type Input struct {
	Sync *fleetmanagementv1alpha1.ExternalAttributeSync
	// Fetched has the attributes from the sync's records, and Plan is based on them.
	Fetched extsync.Attributes
	Plan    extsync.Plan

	// Planner, Collectors and Pipelines describe the sync's namespace. Collectors has those that take effect, by their collector's ID.
	Planner    planner.Planner
	Collectors map[string]*fleetmanagementv1alpha1.Collector
	Pipelines  []fleetmanagementv1alpha1.Pipeline

	LiveCollectors Collectors
	// LivePipelines is nil if Candor has no list of the pipelines.
	LivePipelines iter.Seq[fleetclient.Pipeline]
}

// Preview is what would change in Fleet Management if a sync's dry run ended.
type Preview struct {
	// overwritten has the existing values that the sync would replace. followUps has those that other resources would change as a result.
	overwritten, followUps attributes.Changes
	// hasPipelines is false if Candor has no list of the pipelines.
	hasPipelines bool
	// named has the affected Pipelines of the sync's namespace. unnamed has the other pipelines, whose names can belong to other teams.
	named   []namedShift
	unnamed []rollout.Shift
}

type namedShift struct {
	rollout.Shift
	name string
}

// Predict returns the result of ending a sync's dry run.
func Predict(in Input) *Preview {
	in.Planner.Proposed = listApplied(in.Planner)
	in.Planner.Proposed[in.Sync.UID] = in.Fetched

	preview := &Preview{overwritten: attributes.Changes{}, followUps: attributes.Changes{}, hasPipelines: in.LivePipelines != nil}
	impact := &rollout.Impact{}
	if preview.hasPipelines {
		impact = rollout.NewImpact(in.LivePipelines)
	}

	layer := planner.SyncLayer(in.Sync)
	for id, c := range in.Collectors {
		before, isRegistered := in.LiveCollectors.Get(id)
		if !isRegistered || maps.Equal(in.Plan.Assigned[id], in.Plan.Desired[id]) {
			continue
		}

		after := before
		var owners []fleetmanagementv1alpha1.AttributeOwner
		after.RemoteAttributes, owners = in.Planner.Predict(c, before)

		changed := attributes.ChangedKeys(before.RemoteAttributes, after.RemoteAttributes)
		preview.addChanges(&before, &after, changed, in.Plan.Assigned[id], attributes.Owned(layer, owners))
		impact.Add(&before, &after, changed)
	}

	preview.addShifts(impact.Shifts(in.LiveCollectors.All), in.Pipelines)
	return preview
}

// listApplied returns the records of the syncs that would follow a change in their selection.
func listApplied(p planner.Planner) map[types.UID]extsync.Attributes {
	applied := map[types.UID]extsync.Attributes{}
	for i := range p.Syncs {
		o := &p.Syncs[i]
		_, err := p.Selectors.Get(o)
		isHeldBack := err != nil || o.Spec.Paused || extsync.DryRunMode(o) != "" || extsync.StalledCondition(o) != nil
		if fetched := p.Store.Fetched(o.UID); fetched != nil && !isHeldBack {
			applied[o.UID] = fetched
		}
	}
	return applied
}

// addChanges counts the changed remote attributes of one collector. The sync sets `previous` today, and would set `next`. Its plan describes
// the attributes that it adds and removes.
func (p *Preview) addChanges(before, after *fleetclient.Collector, changed []string, previous, next map[string]string) {
	for _, key := range changed {
		old, existed := before.RemoteAttributes[key]
		if !existed { // a new remote attribute hides a local one
			old, existed = before.LocalAttributes[key]
		}
		value := after.RemoteAttributes[key]

		_, wasSet := previous[key]
		_, isSet := next[key]
		switch {
		case isSet && existed && old != value:
			p.overwritten.Add(before.ID, key, old, value)
		case !isSet && !wasSet:
			p.followUps.Add(before.ID, key, old, value)
		}
	}
}

// addShifts names each shift after the Pipelines that manage or copy its pipeline.
func (p *Preview) addShifts(shifts map[string]rollout.Shift, resources []fleetmanagementv1alpha1.Pipeline) {
	unnamed := maps.Clone(shifts)
	for i := range resources {
		id := pipelines.CountedID(&resources[i])
		if shift, isAffected := shifts[id]; isAffected {
			p.named = append(p.named, namedShift{shift, resources[i].Name})
			delete(unnamed, id)
		}
	}
	p.unnamed = slices.Collect(maps.Values(unnamed))

	// If the lists are cut off, the most harmful changes remain.
	slices.SortFunc(p.named, func(a, b namedShift) int {
		switch {
		case a.LosesAll == b.LosesAll:
			return cmp.Or(cmp.Compare(b.Lost, a.Lost), cmp.Compare(b.Gained, a.Gained), cmp.Compare(a.name, b.name))
		case a.LosesAll:
			return -1
		default:
			return 1
		}
	})
}

// ListAffected returns the value for status.affectedPipelines.
func (p *Preview) ListAffected() (affected []fleetmanagementv1alpha1.AffectedPipeline) {
	for _, shift := range p.named[:min(len(p.named), maxAffectedPipelines)] {
		affected = append(affected, fleetmanagementv1alpha1.AffectedPipeline{Name: shift.name, Lost: int32(shift.Lost), Gained: int32(shift.Gained)})
	}
	return affected
}
