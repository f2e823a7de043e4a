// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"time"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// NewExport returns the Export for one cluster.
func NewExport(ctx context.Context, source Source, since, until time.Time) (*Export, error) {
	pages, err := ReadPages(ctx, source)
	if err != nil {
		return nil, err
	}
	return CombineExport(ctx, []ExportPart{{pages.states[0].index}}, nil, triage.Period{Since: since, Until: until})
}
