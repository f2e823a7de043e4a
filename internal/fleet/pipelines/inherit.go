// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// InheritMigrated completes a status that fleet-management-operator has written, which has an ID but no hash. It leaves any other status
// unchanged. The name must be p's RemoteName.
func InheritMigrated(p *fleetmanagementv1alpha1.Pipeline, name string) {
	if p.Status.ID == "" || p.Status.SyncedHash != "" {
		return
	}

	if IsNewSpec(p) {
		// That operator has applied an earlier spec. No spec has this hash, so the current one counts as a change.
		p.Status.SyncedHash = Hash(fleetclient.Pipeline{})
		return
	}
	p.Status.SyncedHash = Hash(Desired(p, name))
	p.Status.Inherited = true
}

// InheritMirrored converts the status of a read-only copy that now manages its pipeline. If a user has edited the copy's spec, the edit
// counts as a change. The name must be p's RemoteName.
func InheritMirrored(p *fleetmanagementv1alpha1.Pipeline, name string) {
	want := Desired(p, name)
	copied := want
	copied.Source = nil // the hash of a copy omits the source

	if p.Status.SyncedHash == Hash(copied) {
		p.Status.SyncedHash = Hash(want)
		p.Status.Inherited = true
	}
}

// HasInheritedDifference reports whether in.Pipeline is inherited and differs from its live pipeline. The status alone does not show that,
// because a Pipeline that is paused or in a dry run stays inherited even if it matches.
func HasInheritedDifference(in Input) bool {
	return in.Pipeline.Status.Inherited && !Decide(in).IsFirstMatch
}

// isInherited reports whether a difference between the spec and the live pipeline, which can be nil, is older than Candor's management of
// that pipeline. Another client has made such a difference while it was free to do so.
func (in Input) isInherited(want fleetclient.Pipeline, live *fleetclient.Pipeline) bool {
	if in.Pipeline.Status.Inherited {
		return in.isApplied(want) || in.changesOnlySource(want, live)
	}

	// Without a status or ownership metadata, only an annotation can have selected the pipeline.
	isNew := in.Pipeline.Status.SyncedHash == ""
	return isNew && live != nil && !in.Owns(*live)
}

// changesOnlySource reports whether the spec has begun to clear the live pipeline's source, and is otherwise unchanged. That step retires
// another tool, and is no request to overwrite the contents.
func (in Input) changesOnlySource(want fleetclient.Pipeline, live *fleetclient.Pipeline) bool {
	if live == nil || !in.clearsSource() {
		return false
	}
	want.Source = live.Source
	return in.isApplied(want)
}
