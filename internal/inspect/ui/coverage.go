// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

var coverageStates = []option{{"unscanned", "Not scanned"}, {"all", "All"}}

func buildCoverage(_ context.Context, v *view) (any, error) { return v.listCoverage(), nil }

func (v *view) listCoverage() paged[triage.ContainerCoverage] {
	containers := v.Basis.Containers
	if v.State != "all" {
		containers = v.Basis.Unscanned()
	}
	if v.Search != "" {
		containers = slices.DeleteFunc(slices.Clone(containers), func(c triage.ContainerCoverage) bool { return !v.matchesContainer(c) })
	}
	return paginate(v, containers, pageSize, func(c triage.ContainerCoverage) triage.ContainerCoverage { return c })
}

func (v *view) matchesContainer(c triage.ContainerCoverage) bool {
	return v.filter.In(c.Identity(""), candorv1alpha1.Artifact{}).InText(c.Image, string(c.Cause), formatCause(c.Cause)).IsMatched()
}

// locateContainer returns a location without a link.
func locateContainer(c triage.ContainerCoverage) location {
	return location{link{Text: c.Workload()}, c.Cluster, c.Namespace, c.Container.Container, c.Owner.Name()}
}
