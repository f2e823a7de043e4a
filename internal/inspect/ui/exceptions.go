// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings/suppression"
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
	hidden    []*triage.Detail
}

type exceptionsPage struct {
	paged[exceptionRow]

	InForce, WithoutEffect, Expired int
}

func buildExceptions(_ context.Context, v *view) (any, error) { return v.listExceptions(pageSize), nil }

// listExceptions returns the exceptions that have no effect, then those in force in the order in which they expire, and then the expired.
func (v *view) listExceptions(size int) exceptionsPage {
	var inForce, withoutEffect, expired []exceptionRow
	hidden, matchesDetail := v.listHidden(), v.matchSearch()
	for _, x := range v.indexes {
		exceptions := x.exceptions
		if v.Namespace != "" || v.Owner != "" {
			exceptions = x.Rules.ListExceptions(v.namespacesIn(x), v.listOpenFindings(x), x.Time)
		}
		isSelected := v.selectExceptions(x)
		for _, e := range exceptions {
			if !isSelected(e) {
				continue
			}

			row := exceptionRow{Exception: e, Cluster: v.clusterOf(x), hidden: hidden[[3]string{x.context, e.Namespace, e.Kind + "/" + e.Name}]}
			row.ExpiresSoon = !e.ExpirationTime.IsZero() && e.ExpirationTime.Sub(v.Now) < expiresSoon
			texts := append([]string{e.Kind, e.Namespace, e.Name, e.Reason, splitWords(e.Category)}, e.Covers...)
			if e.HasNoEffect() {
				texts = append(texts, string(e.Status), "Not in force")
			}
			if !v.matches(texts...) && !slices.ContainsFunc(row.hidden, matchesDetail) {
				continue
			}

			switch {
			case e.IsExpired():
				expired = append(expired, row)
			case e.HasNoEffect():
				withoutEffect = append(withoutEffect, row)
			default:
				inForce = append(inForce, row)
			}
		}
	}

	slices.SortStableFunc(inForce, func(a, b exceptionRow) int { return compareDue(a.ExpirationTime, b.ExpirationTime) })
	slices.SortStableFunc(expired, func(a, b exceptionRow) int { return b.ExpirationTime.Compare(a.ExpirationTime) })
	page := paginate(v, slices.Concat(withoutEffect, inForce, expired), size, v.describeHidden)
	return exceptionsPage{paged: page, InForce: len(inForce), WithoutEffect: len(withoutEffect), Expired: len(expired)}
}

// selectExceptions returns a function that reports whether a rule hides entries of the selected Findings, or is the selected owner's.
func (v *view) selectExceptions(x *index) func(triage.Exception) bool {
	owner := cmp.Or(v.Owner, x.Ownership.Selected)
	namespaces := sets.New[string]()
	for _, c := range x.basis.Containers {
		if c.Owner.MayBe(owner) {
			namespaces.Insert(c.Namespace)
		}
	}
	for _, f := range v.listIncluded(x) {
		namespaces.Insert(f.Namespace)
	}

	return func(e triage.Exception) bool {
		switch {
		case e.Findings+e.FormerFindings > 0:
			return true
		case x.hasLabelSelector(): // it can hide entries of the Findings that were not read
			return false
		case owner == "":
			return true
		case e.Namespace == "", e.IsUsed: // it has no owner, or hides only the entries of others
			return false
		case e.Workload != "":
			return namespaces.Has(e.Namespace) && x.owners.Of(e.Namespace, e.Workload).MayBe(owner)
		default: // it is going to apply to the workloads of all owners in its namespace
			return namespaces.Has(e.Namespace)
		}
	}
}

// listHidden maps the context, the namespace and the KIND/NAME of each rule to the vulnerabilities that it suppresses now.
func (v *view) listHidden() map[[3]string][]*triage.Detail {
	hidden := map[[3]string][]*triage.Detail{}
	for _, d := range v.selectDetails(func(d *triage.Detail) bool { return d.Suppressed && d.IsVulnerability && d.IsCurrent() }) {
		for _, decision := range d.Decisions {
			key := [3]string{d.Cluster, "", decision.Source}
			if strings.HasPrefix(decision.Source, suppression.KindSuppression+"/") {
				key[1] = d.Finding.Namespace
			}
			// A VEXSource can have several statements about one ID.
			if n := len(hidden[key]); n == 0 || hidden[key][n-1] != d {
				hidden[key] = append(hidden[key], d)
			}
		}
	}
	return hidden
}

func (v *view) describeHidden(row exceptionRow) exceptionRow {
	source := row.Kind + "/" + row.Name
	var vulnerabilities []*triage.Vulnerability
	vulnerabilities, row.Hides = triage.ListVulnerabilities(row.hidden, v.Now)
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
