// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"context"
	"fmt"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// ReadViews returns the view of each existing container that has a usable report of a type. `kubectl candor preview` computes Findings from
// them.
func (s *Search) ReadViews(ctx context.Context, reportType findings.ReportType) (map[findings.Identity]*reader.View, error) {
	ids, err := (&preparation{inventory: s.inventory}).listReportedIdentities(ctx, reportType)
	if err != nil {
		return nil, err
	}

	views := make(map[findings.Identity]*reader.View, len(ids))
	for id := range ids {
		view, err := s.inventory.read(ctx, reportType, id)
		if err != nil {
			return nil, err
		}
		if view.Report != nil {
			views[id] = view
		}
	}
	return views, nil
}

// DescribeInvalidReports returns a clause about the reports that are partly or wholly invalid, or an empty string.
func (s *Search) DescribeInvalidReports() string {
	invalid := s.inventory.invalid
	if len(invalid) == 0 {
		return ""
	}
	return fmt.Sprintf("%s could not be fully read: %s%s",
		findings.FormatCount(len(invalid), "report"), slices.Min(invalid), formatOmitted(len(invalid)-1))
}
