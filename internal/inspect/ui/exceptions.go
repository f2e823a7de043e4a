// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// expiresSoon is the remaining time at which an exception is highlighted.
const expiresSoon = 2 * week

type exceptionRow struct {
	triage.Exception
	Cluster     string
	ExpiresSoon bool
	// Hides counts the vulnerabilities that the exception suppresses now. HiddenIDs starts with the most urgent, and HiddenURL lists them.
	Hides     triage.Tally
	HiddenIDs []string
	HiddenURL string
}

type exceptionsPage struct {
	paged[exceptionRow]

	InForce, WithoutEffect int
}

func buildExceptions(_ context.Context, v *view) (any, error) { return v.listExceptions(pageSize), nil }

// listExceptions returns the exceptions that have no effect, and then the others in the order in which they expire.
func (v *view) listExceptions(size int) exceptionsPage {
	var rows, withoutEffect []exceptionRow
	for _, x := range v.indexes {
		exceptions := x.exceptions
		if v.Namespace != "" || v.Owner != "" {
			exceptions = x.Rules.ListExceptions(v.namespacesIn(x), v.listOpenFindings(x), x.Time)
		}
		for _, e := range exceptions {
			if (v.Owner != "" || x.Selector != "") && e.Findings == 0 { // it can hide entries of the Findings that were left out
				continue
			}
			if !v.matches(append([]string{e.Kind, e.Namespace, e.Name, e.Reason}, e.Covers...)...) {
				continue
			}

			expiresSoon := !e.ExpirationTime.IsZero() && e.ExpirationTime.Sub(v.Now) < expiresSoon
			if row := (exceptionRow{Exception: e, Cluster: v.clusterOf(x), ExpiresSoon: expiresSoon}); e.HasNoEffect() {
				withoutEffect = append(withoutEffect, row)
			} else {
				rows = append(rows, row)
			}
		}
	}
	slices.SortStableFunc(rows, func(a, b exceptionRow) int { return compareDue(a.ExpirationTime, b.ExpirationTime) })
	suppressed := v.selectDetails(func(d *triage.Detail) bool { return d.Suppressed && d.IsVulnerability && d.IsCurrent() })
	page := paginate(v, slices.Concat(withoutEffect, rows), size, func(row exceptionRow) exceptionRow { return v.addHidden(row, suppressed) })
	return exceptionsPage{paged: page, InForce: len(rows), WithoutEffect: len(withoutEffect)}
}

func (v *view) addHidden(row exceptionRow, suppressed []*triage.Detail) exceptionRow {
	source := row.Kind + "/" + row.Name
	var hidden []*triage.Detail
	for _, d := range suppressed {
		isInScope := (row.Namespace == "" || d.Finding.Namespace == row.Namespace) && (row.Cluster == "" || d.Cluster == row.Cluster)
		if isInScope && isHiddenBy(d, source) {
			hidden = append(hidden, d)
		}
	}
	var vulnerabilities []*triage.Vulnerability
	vulnerabilities, row.Hides = triage.ListVulnerabilities(hidden, v.Now)
	for _, vulnerability := range vulnerabilities {
		row.HiddenIDs = append(row.HiddenIDs, vulnerability.ID)
	}
	row.HiddenURL = v.URL("vulnerabilities",
		"state", string(triage.StateSuppressed), "exception", source, "namespace", cmp.Or(row.Namespace, v.Namespace), "cluster", row.Cluster)
	return row
}

// isHiddenBy reports whether the exception KIND/NAME suppresses an ID.
func isHiddenBy(d *triage.Detail, source string) bool {
	return slices.ContainsFunc(d.Decisions, func(decision triage.Decision) bool { return decision.Source == source })
}
