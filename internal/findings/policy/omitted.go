// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
)

// The keys in omissionKinds for entries without a severity.
const (
	unrated      = "unrated"
	notEvaluated = "not_evaluated"
)

// ReasonNotScanned is the reason of the Omission that counts containers without a complete scan.
const ReasonNotScanned = "NotScanned"

// ReasonRejected is the reason of the Omission that counts the entries of Findings that could not be written.
const ReasonRejected = "Rejected"

const moreMemory = "Ask an administrator to increase the manager's memory limit, and GOMEMLIMIT if it is set."

// omissionKinds holds the reason and the remedy for each cause of an omission. Drops that are routine, such as reports about a scanner's
// own Jobs, are not listed.
var omissionKinds = map[string]candorv1alpha1.Omission{
	unrated:                       {Reason: "Unrated", Remedy: "Set spec.unknownSeverity to include entries without a severity."},
	notEvaluated:                  {Reason: "NotEvaluated", Remedy: "Correct the policy that could not be evaluated. The report's message has the cause."},
	findings.DropMalformed:        {Reason: "Malformed", Remedy: "Upgrade or reconfigure the tool that writes the report."},
	findings.DropNoResourceName:   {Reason: "NoResourceName", Remedy: "Configure the tool to name the affected resource."},
	findings.DropOtherNamespace:   {Reason: "OtherNamespace", Remedy: "Configure the tool to write each report to the namespace of the affected resource."},
	findings.DropTooManyResources: {Reason: "TooManyResources", Remedy: "Configure the tool to write one report for each resource."},
	findings.DropNamespaceLimit:   {Reason: candorv1alpha1.ReasonNamespaceLimit, Remedy: moreMemory},
	findings.DropClusterLimit:     {Reason: candorv1alpha1.ReasonClusterLimit, Remedy: moreMemory},
	findings.DropNotScanned:       {Reason: ReasonNotScanned, Remedy: "Check that the scanner can pull the image and supports it."},
	findings.DropRejected: {
		Reason: ReasonRejected,
		Remedy: "Ask an administrator to upgrade Candor's CRDs, or to fix the quota, admission policy or webhook that the error names.",
	},
}

// Omissions counts the reported problems that cannot be in a Finding, keyed by reason.
type Omissions map[string]candorv1alpha1.Omission

// AddReport counts the parts of a report that cannot be read, its evaluation errors, and the entries that the filter excludes because they
// have no severity. The annotate function adds exploit data to entries.
func (o Omissions) AddReport(reportType findings.ReportType, object *pool.Report, filter Filter, annotate func([]findings.Entry)) {
	for _, drop := range []*findings.Drop{object.Drop(), object.Omitted()} {
		if drop != nil {
			o.add(drop.Reason, max(drop.Count, 1), fmt.Sprintf("%s %s: %s", reportType.Kind.Kind, object.GetName(), drop.Detail))
		}
	}
	hasUnknownSeverity := filter.UnknownRank != findings.Unknown
	if hasUnknownSeverity && reportType.Class != findings.ClassCheck { // only a check can have an evaluation error
		return
	}

	inclusive := filter
	inclusive.UnknownRank = findings.Critical
	for _, entries := range object.ReadUnrated() {
		annotate(entries)
		failures := slices.DeleteFunc(slices.Clone(entries), func(e findings.Entry) bool { return !e.IsError || filter.IsDuplicate(e) })
		entries = slices.DeleteFunc(entries, func(e findings.Entry) bool { return hasUnknownSeverity || filter.Matches(e) || !inclusive.Matches(e) })
		for cause, omitted := range map[string][]findings.Entry{unrated: entries, notEvaluated: failures} {
			if len(omitted) > 0 {
				o.add(cause, len(omitted), fmt.Sprintf("%s in %s %s", omitted[0].ID, reportType.Kind.Kind, object.GetName()))
			}
		}
		if reportType.Class == findings.ClassVulnerability && len(entries) > 0 {
			omission := o[omissionKinds[unrated].Reason]
			omission.Packages = mergePackages(omission.Packages, listHiddenPackages(object, entries))
			o[omission.Reason] = omission
		}
	}
}

// listHiddenPackages returns the packages that have no entries in a report besides the omitted ones.
func listHiddenPackages(object *pool.Report, omitted []findings.Entry) []string {
	counts := map[string]int{}
	for _, e := range omitted {
		counts[e.Package]++
	}
	for _, subject := range object.Subjects() {
		for _, report := range object.Read(subject.Kind, subject.Name) {
			for _, e := range report.Entries {
				if _, hasOmitted := counts[e.Package]; hasOmitted {
					counts[e.Package]--
				}
			}
		}
	}
	var names []string
	for name, count := range counts {
		if name != "" && count == 0 {
			names = append(names, findings.Truncate(name, 128))
		}
	}
	return names
}

// mergePackages prefers short names, so that the paths of Go modules do not displace stdlib.
func mergePackages(a, b []string) []string {
	const maxPackages = 10
	names := slices.Concat(a, b)
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	names = slices.Compact(names)
	return names[:min(len(names), maxPackages)]
}

// Rejection describes a Finding that the API server refused to create or update.
type Rejection struct {
	Provider, Finding, Message string
	// Entries is the number of entries in the rejected version of the Finding.
	Entries int
}

// AddRejection counts the entries of a rejected Finding.
func (o Omissions) AddRejection(r Rejection) {
	o.add(findings.DropRejected, max(r.Entries, 1), fmt.Sprintf("Finding %s: %s", r.Finding, r.Message))
}

func (o Omissions) add(cause string, count int, example string) {
	kind, isListed := omissionKinds[cause]
	if !isListed {
		return
	}
	kind.Count = int32(count)
	o.merge(kind, example)
}

// Add adds other omissions in the same namespace.
func (o Omissions) Add(other Omissions) {
	for _, omission := range other {
		o.merge(omission, omission.Example)
	}
}

// AddNamespace adds the omissions of one namespace to those of the cluster.
func (o Omissions) AddNamespace(namespace string, other Omissions) {
	for _, omission := range other {
		o.merge(omission, "Namespace "+namespace+": "+omission.Example)
	}
}

// merge keeps the example that sorts first, so that the result does not depend on the order of the reports.
func (o Omissions) merge(kind candorv1alpha1.Omission, example string) {
	omission := o[kind.Reason]
	omission.Reason, omission.Remedy, omission.Count = kind.Reason, kind.Remedy, omission.Count+kind.Count
	if example = findings.Clean(example, 1024); omission.Example == "" || example < omission.Example {
		omission.Example = example
	}
	omission.Packages = mergePackages(omission.Packages, kind.Packages)
	o[kind.Reason] = omission
}

// Sorted returns the omissions in the order of their reasons.
func (o Omissions) Sorted() []candorv1alpha1.Omission {
	return slices.SortedFunc(maps.Values(o), func(a, b candorv1alpha1.Omission) int { return cmp.Compare(a.Reason, b.Reason) })
}
