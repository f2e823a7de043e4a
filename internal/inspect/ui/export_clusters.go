// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"maps"
	"net/url"
	"slices"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// ExportPart holds the data of one cluster for CombineExport.
type ExportPart struct{ index *index }

// NewExportPart returns the part for a context. The Snapshot must have the ExportTopics.
func NewExportPart(ctx context.Context, name string, s *load.Snapshot, reports *load.Reports) (ExportPart, error) {
	x, err := indexFindings(name, s).withReports(ctx, reports)
	return ExportPart{x}, err
}

// CombineExport returns the Export for at least one part. failures maps the names of the clusters that could not be read to their errors.
func CombineExport(ctx context.Context, parts []ExportPart, failures map[string]error, period triage.Period) (*Export, error) {
	var states []clusterState
	for _, part := range parts {
		states = append(states, clusterState{context: part.index.context, index: part.index})
	}
	for _, name := range slices.Sorted(maps.Keys(failures)) {
		states = append(states, clusterState{context: name, err: failures[name]})
	}
	return newExport(ctx, url.Values{}, states, period, parts[0].index.Time)
}
