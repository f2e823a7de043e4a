// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"

	"github.com/candor-dev/candor/internal/triage"
)

var coverageStates = []option{{"unscanned", "Not scanned"}, {"all", "All"}}

func buildCoverage(_ context.Context, v *view) (any, error) { return v.listCoverage(), nil }

func (v *view) listCoverage() paged[triage.ContainerCoverage] {
	containers := slices.DeleteFunc(slices.Clone(v.Basis.Containers), func(c triage.ContainerCoverage) bool {
		return c.Cause == "" && v.State != "all" || !v.matches(c.Namespace, c.Workload(), c.Container.Container, c.Image, string(c.Cause))
	})
	return paginate(v, containers, pageSize, func(c triage.ContainerCoverage) triage.ContainerCoverage { return c })
}
