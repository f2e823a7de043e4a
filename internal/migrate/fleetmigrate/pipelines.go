// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fleetmigrate is like package migrate for Fleet Management, whose controllers must not depend on the packages for Findings.
package fleetmigrate

import (
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

// PipelineStatus converts a status that was stored by a version with the previous stack identifier. Without the conversion, an unchanged
// spec would look like an edit, and Candor would overwrite changes that the drift policy keeps. The name must be p's EffectiveName.
func PipelineStatus(p *fleetmanagementv1alpha1.Pipeline, name string) {
	mirrored := pipelines.Desired(p, name)
	mirrored.Source = nil
	for _, applied := range []fleetclient.Pipeline{pipelines.Desired(p, name), mirrored, pipelines.Desired(p, p.Status.SyncedName)} {
		if p.Status.SyncedHash == previousHash(applied) {
			p.Status.SyncedHash = pipelines.Hash(applied)
			break
		}
	}
	// Those versions stored IfUnmanaged by default, and it did not allow overwriting. Even a synced pipeline can be replaced later.
	if synced := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced); synced != nil {
		p.Status.AdoptionBlockedGeneration = synced.ObservedGeneration
	}
}

// previousHash returns the status.syncedHash that earlier versions stored for p. Those versions ignored only trailing whitespace.
func previousHash(p fleetclient.Pipeline) string {
	lines := strings.Split(p.Contents, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRightFunc(line, unicode.IsSpace)
	}
	return pipelines.HashWithContents(p, strings.TrimRight(strings.Join(lines, "\n"), "\n"))
}
