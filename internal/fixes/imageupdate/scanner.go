// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// defaultProvider is the meaning of an unset spec.provider. It is never stored, because it would change the hashes of scans.
const defaultProvider = "trivy"

// ProviderOf returns the provider that has reported u's image, and that scans its candidates.
func ProviderOf(u *candorv1alpha1.ImageUpdate) string {
	return cmp.Or(u.Spec.Provider, defaultProvider)
}

// storeProvider returns the value for spec.provider, which is empty for Trivy. It stores nothing.
func storeProvider(name string) string {
	if name == defaultProvider {
		return ""
	}
	return name
}

// chooseProvider returns the provider that scans the candidates of a policy, and whether the policy has reports from it. selected is
// the policy's spec.providers, whose order is irrelevant: Trivy precedes RHACS. A scanner without reports may not be installed, so it
// is chosen only if no other has any. The name is empty if no selected provider can scan.
func chooseProvider(selected []string, status *candorv1alpha1.SignalPolicyStatus) (name string, hasReports bool) {
	reporting := slices.DeleteFunc(slices.Clone(selected), func(name string) bool {
		state := policy.StateOfReports(status, name)
		lacksReports := state == "" || state == candorv1alpha1.ReportsNone
		// A status from an earlier version lists no reports. All providers then count as reporting, so that an upgrade keeps the scanner.
		return lacksReports && !policy.PredatesReports(status)
	})
	if name := provider.ScannerAmong(reporting); name != "" {
		return name, true
	}
	return provider.ScannerAmong(selected), false
}

// rankScanners returns the scanners in the order of preference. Those from which one of the policies has reports come first.
func rankScanners(all []Settings) []string {
	var reporting, others []string
	for _, name := range provider.Scanners() {
		if slices.ContainsFunc(all, func(s Settings) bool { return s.Provider == name && s.hasReports }) {
			reporting = append(reporting, name)
		} else {
			others = append(others, name)
		}
	}
	return append(reporting, others...)
}

// yieldsTo reports whether s is for a scanner without reports, and other for another one that has some. It is false if either is nil.
// SettingsFor uses it to let a ClusterSignalPolicy override a SignalPolicy.
func (s *Settings) yieldsTo(other *Settings) bool {
	if s == nil || other == nil {
		return false
	}
	return !s.hasReports && other.hasReports && s.Provider != other.Provider
}

// ScannerOf returns the scanner of u's candidates.
func ScannerOf(u *candorv1alpha1.ImageUpdate) findings.Scanner {
	return provider.ScannerOf(ProviderOf(u))
}

// DescribeFilters returns a sentence in Markdown for a pull request's description, which warns that the scanner's filters also hide
// added vulnerabilities. It is empty for a scanner that has no filters.
func DescribeFilters(u *candorv1alpha1.ImageUpdate) string {
	filters := ScannerOf(u).Filters
	if len(filters) == 0 {
		return ""
	}
	return "Its filters, such as `" + strings.Join(filters, "` and `") + "`, also hide added ones."
}
