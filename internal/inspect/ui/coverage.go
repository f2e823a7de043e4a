// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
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

type coveragePage struct {
	paged[coverageRow]
	// Recorded holds the containers that only a Finding shows to be unscanned, because the user cannot read their Pods or reports.
	Recorded paged[coverageRow]
}

func buildCoverage(_ context.Context, v *view) (any, error) {
	containers := v.Basis.Containers
	if v.State != "all" {
		containers = v.Basis.Unscanned()
	}
	return coveragePage{v.listCoverage("coverage", containers), v.listCoverage("recorded", v.listRecordedUnscanned())}, nil
}

func (v *view) listRecordedUnscanned() []triage.ContainerCoverage {
	if len(v.Basis.Unknown) == 0 {
		return nil
	}
	known := sets.New[[4]string]()
	for _, c := range v.Basis.Containers {
		known.Insert([4]string{c.Cluster, c.Namespace, c.Workload(), c.Container.Container})
	}

	var containers []triage.ContainerCoverage
	for _, d := range v.selectDetails(func(d *triage.Detail) bool { return triage.IsUnscanned(d.Finding) && d.IsCurrent() }) {
		f, cause := d.Finding, coverage.Cause(d.ID)
		c := triage.ContainerCoverage{Cluster: v.clusterOf(v.indexOf(d.Record)), Remedy: cause.Describe(), Owner: triage.OwnerOf(f)}
		c.Container = coverage.Container{
			Namespace: f.Namespace, Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name, Container: f.Spec.Source.Container, Image: d.Image.Name, Cause: cause,
		}
		if !known.Has([4]string{c.Cluster, c.Namespace, c.Workload(), c.Container.Container}) {
			containers = append(containers, c)
		}
	}
	return containers
}

func (v *view) listCoverage(list string, containers []triage.ContainerCoverage) paged[coverageRow] {
	if v.Search != "" {
		containers = slices.DeleteFunc(slices.Clone(containers), func(c triage.ContainerCoverage) bool { return !v.matchesContainer(c) })
	}
	return paginateList(v, list, containers, pageSize, v.newCoverageRow)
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
