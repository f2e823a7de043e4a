// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// checkReports adds the problems in the status.reports of the policies whose providers are available.
func checkReports(c *Cluster, check *Check, policies []*candorv1alpha1.SignalPolicy) {
	// One tool can have nothing to report, but an installation without any report has not been seen to work.
	withoutReports := Pending
	if slices.ContainsFunc(policies, hasAnyReport) {
		withoutReports = Warning
	}
	for _, p := range policies {
		for _, reports := range p.Status.Reports {
			reportType, _ := provider.ReportTypes().ByProvider(reports.Provider)
			switch name := policy.Describe(p); reports.State {
			case candorv1alpha1.ReportsNone:
				if !c.isAbsenceExplained(p, reports.Provider) {
					check.add(withoutReports, name, describeMissingReports(p, reportType))
				}
			case candorv1alpha1.ReportsOutdated, candorv1alpha1.ReportsPartlyOutdated:
				check.add(rateOutdated(reportType, policies), name, describeOutdated(reportType, reports.State))
			case candorv1alpha1.ReportsBelowMinSeverity:
				check.add(Warning, name, fmt.Sprintf("All results of the %s provider are below %s, so none becomes a Finding. "+
					"To include them, lower spec.minSeverity.", reports.Provider, policy.MinRank(p)))
			}
		}
	}
}

func hasAnyReport(p *candorv1alpha1.SignalPolicy) bool {
	return slices.ContainsFunc(p.Status.Reports, func(r candorv1alpha1.ProviderReports) bool { return r.State != candorv1alpha1.ReportsNone })
}

// isAbsenceExplained reports whether p gets a provider's results in another format, or checkTrivy has named the missing reports.
func (c *Cluster) isAbsenceExplained(p *candorv1alpha1.SignalPolicy, name string) bool {
	if name == "trivy" {
		return len(c.TrivyVersions.Items) == 0 && c.TrivyVersions.Gap == ""
	}
	other := policy.StateOfReports(&p.Status, provider.OtherFormat(name))
	return other != "" && other != candorv1alpha1.ReportsNone
}

func describeMissingReports(p *candorv1alpha1.SignalPolicy, reportType findings.ReportType) string {
	problem := fmt.Sprintf("The %s provider has found no %s.", reportType.Provider, reportType.Kind.Kind)
	if other := provider.OtherFormat(reportType.Provider); other != "" && !slices.Contains(p.Spec.Providers, other) {
		return fmt.Sprintf("%s Your tool may write the other format, so add %s to spec.providers.", problem, other)
	}
	return problem + cmp.Or(suggestClusterName(reportType.Provider), " Check that its tool is running, and covers the policy's namespaces.")
}

// rateOutdated returns a failure only if a vulnerability scanner has no current scan for any policy. One image can have left its registry,
// and other kinds of scans can be rare on purpose.
func rateOutdated(reportType findings.ReportType, policies []*candorv1alpha1.SignalPolicy) Status {
	hasCurrentScan := func(p *candorv1alpha1.SignalPolicy) bool {
		state := policy.StateOfReports(&p.Status, reportType.Provider)
		return state != "" && state != candorv1alpha1.ReportsNone && state != candorv1alpha1.ReportsOutdated
	}
	if reportType.Class != findings.ClassVulnerability || slices.ContainsFunc(policies, hasCurrentScan) {
		return Warning
	}
	return Failed
}

func describeOutdated(reportType findings.ReportType, state candorv1alpha1.ReportsState) string {
	amount := "Some"
	if state == candorv1alpha1.ReportsOutdated {
		amount = "All"
	}
	message := fmt.Sprintf("%s scans of the %s provider are outdated. Check that the scanner is running", amount, reportType.Provider)
	if reportType.Class != findings.ClassVulnerability {
		return message + "."
	}
	return message + " and can pull the images, including those of workloads without Pods. " +
		"To list the running containers, run: kubectl candor coverage -A"
}
