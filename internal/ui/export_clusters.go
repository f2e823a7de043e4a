// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"errors"
	"maps"
	"net/url"
	"slices"
	"time"
)

// ExportPart holds the data of one cluster for CombineExport.
type ExportPart struct{ index *index }

// ReadExportPart reads a cluster. It returns an error if the user cannot list the Findings.
func ReadExportPart(ctx context.Context, source Source) (ExportPart, error) {
	snapshot, err := source.Read(ctx, func(int) {})
	if err != nil {
		return ExportPart{}, err
	}
	if i := slices.IndexFunc(snapshot.Gaps, func(g Gap) bool { return g.Topic == TopicAccess }); i >= 0 {
		return ExportPart{}, errors.New(snapshot.Gaps[i].Text)
	}
	return ExportPart{newFullIndex(ctx, source, snapshot)}, nil
}

// CombineExport returns the Export for at least one part. failures maps the names of the clusters that could not be read to their errors.
// If since is zero, the period starts with the recorded history. If until is zero, it ends now.
func CombineExport(ctx context.Context, parts []ExportPart, failures map[string]error, since, until time.Time) (*Export, error) {
	var states []clusterState
	for _, part := range parts {
		states = append(states, clusterState{context: part.index.context, index: part.index})
	}
	for _, name := range slices.Sorted(maps.Keys(failures)) {
		states = append(states, clusterState{context: name, err: failures[name]})
	}
	return newExport(ctx, url.Values{}, states, since, until, parts[0].index.Time)
}
