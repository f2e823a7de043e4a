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

// coverageRow is a running container.
type coverageRow struct {
	triage.ContainerCoverage
	// Location links to the Finding that records the Cause, or else to the scanner's.
	Location location
	// Entry has the deadline and the Suppressions of the Cause. It is nil unless a Finding records one.
	Entry *detailRow
}

func buildCoverage(_ context.Context, v *view) (any, error) { return v.listCoverage(), nil }

func (v *view) listCoverage() paged[coverageRow] {
	containers := v.Basis.Containers
	if v.State != "all" {
		containers = v.Basis.Unscanned()
	}
	if v.Search != "" {
		containers = slices.DeleteFunc(slices.Clone(containers), func(c triage.ContainerCoverage) bool { return !v.matchesContainer(c) })
	}
	return paginate(v, containers, pageSize, v.newCoverageRow)
}

func (v *view) matchesContainer(c triage.ContainerCoverage) bool {
	return v.filter.In(c.Identity(""), candorv1alpha1.Artifact{}).InText(c.Image, string(c.Cause), formatCause(c.Cause)).IsMatched()
}

func (v *view) newCoverageRow(c triage.ContainerCoverage) coverageRow {
	row := coverageRow{ContainerCoverage: c}
	row.Location = location{link{Text: c.Workload()}, c.Cluster, c.Namespace, c.Container.Container, c.Owner.Name()}

	x := v.indexNamed(c.Cluster)
	list := x.listCurrentFindings(row.Location)
	if i := slices.IndexFunc(list, triage.HasPackages); i >= 0 {
		row.Location.URL = v.locate(x, list[i]).URL
	}

	if i := slices.IndexFunc(list, triage.IsUnscanned); i >= 0 && c.Cause != "" {
		details := x.details[slices.IndexFunc(x.details, func(details []*triage.Detail) bool { return details[0].Finding == list[i] })]
		row.Entry = new(v.newDetailRow(details[0])) // the current ID comes first
		row.Location.URL = row.Entry.Location.URL
	}
	return row
}
