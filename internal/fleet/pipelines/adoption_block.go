// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"strings"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// blockAdoption replaces d with a Wait decision if d would overwrite a pipeline that in.Pipeline has not applied before, and
// status.adoptionBlockedGeneration forbids that.
func (in Input) blockAdoption(d Decision) Decision {
	status := in.Pipeline.Status
	if !in.isAdoptionBlocked() || d.Action != Update || d.Live.ID == status.ID && d.Reason != fleetmanagementv1alpha1.EventAdopted {
		return d
	}
	fields := Diff(d.Write, *d.Live)
	if len(fields) == 0 || in.correctsRecreated(*d.Live) {
		return d
	}
	return Decision{Drift: status.Drift}.nameInUse("Pipeline %q in Fleet Management does not match the spec (differences: %s), and was "+
		"not overwritten because the spec has not changed since Candor was upgraded. Choose a different spec.name, or change "+
		"the spec to allow the overwrite, for example by setting spec.paused to true and then to false.",
		d.Live.Name, strings.Join(fields, ", "))
}

func (in Input) isAdoptionBlocked() bool {
	generation := in.Pipeline.Status.AdoptionBlockedGeneration
	return generation != 0 && generation == in.Pipeline.Generation
}

// correctsRecreated reports whether live is an unmanaged replacement for in.Pipeline's own pipeline, and the drift policy is Correct.
// Overwriting it corrects drift, and needs no adoption.
func (in Input) correctsRecreated(live fleetclient.Pipeline) bool {
	_, isOwned := OwnerOf(live)
	return !isOwned && in.Pipeline.Status.ID != "" && in.Pipeline.Status.SyncedName == live.Name &&
		in.driftPolicy() == fleetmanagementv1alpha1.DriftCorrect
}
