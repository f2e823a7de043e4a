// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"

	"github.com/candor-dev/candor/internal/triage"
)

// expiresSoon is the remaining time at which an exception is highlighted.
const expiresSoon = 2 * week

type exceptionRow struct {
	triage.Exception
	Cluster     string
	ExpiresSoon bool
}

func buildExceptions(_ context.Context, v *view) (any, error) { return v.listExceptions(), nil }

// listExceptions returns the exceptions in the order in which they expire.
func (v *view) listExceptions() paged[exceptionRow] {
	var rows []exceptionRow
	for _, x := range v.indexes {
		exceptions := x.exceptions
		if v.Namespace != "" || v.Owner != "" {
			exceptions = x.Rules.ListExceptions(cmp.Or(v.Namespace, x.Namespace), v.listOpenFindings(x), x.Time)
		}
		for _, e := range exceptions {
			if v.Owner != "" && e.Findings == 0 { // an exception has no owner of its own
				continue
			}
			if v.matches(append([]string{e.Kind, e.Namespace, e.Name, e.Reason}, e.Covers...)...) {
				rows = append(rows, exceptionRow{e, v.clusterOf(x), !e.ExpirationTime.IsZero() && e.ExpirationTime.Sub(v.Now) < expiresSoon})
			}
		}
	}
	slices.SortStableFunc(rows, func(a, b exceptionRow) int { return compareDue(a.ExpirationTime, b.ExpirationTime) })
	return paginate(v, rows, pageSize, func(row exceptionRow) exceptionRow { return row })
}
