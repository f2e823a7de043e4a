// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"time"
)

// NewExport returns the Export for one cluster.
func NewExport(ctx context.Context, source Source, since, until time.Time) (*Export, error) {
	part, err := ReadExportPart(ctx, source)
	if err != nil {
		return nil, err
	}
	return CombineExport(ctx, []ExportPart{part}, nil, since, until)
}
