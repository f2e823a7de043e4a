// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// ClusterFixes returns admission warnings for a ClusterSignalPolicy's spec.fixes.
func ClusterFixes(p *candorv1alpha1.ClusterSignalPolicy) []string {
	return warnIgnored(ClusterFixesWithoutEffect(p))
}

// ClusterFixesWithoutEffect returns the fields of a ClusterSignalPolicy's spec.fixes that are set but ignored.
func ClusterFixesWithoutEffect(p *candorv1alpha1.ClusterSignalPolicy) []string {
	fixes := p.Spec.Fixes
	switch {
	case fixes == nil:
		return nil
	case provider.ScannerAmong(p.Spec.Providers) == "":
		return []string{"spec.fixes (requires " + strings.Join(provider.Scanners(), " or ") + " in spec.providers)"}
	case fixes.Mode == candorv1alpha1.FixModePullRequest:
		return nil
	}
	var fields []string
	for name, isSet := range map[string]bool{
		"repositories": len(fixes.Repositories) > 0, "provider": fixes.Provider != "", "secretRef": fixes.SecretRef != nil,
		"pullRequestBudget": fixes.PullRequestBudget.HasLimit(), "maxOpenPullRequests": fixes.MaxOpenPullRequests > 0,
		"omitVulnerabilities": fixes.OmitVulnerabilities != nil,
	} {
		if isSet {
			fields = append(fields, "spec.fixes."+name+" (requires spec.fixes.mode PullRequest)")
		}
	}
	fields = append(fields, listPullRequestRules(fixes.Rules)...)
	slices.Sort(fields)
	return fields
}

// listPullRequestRules returns the rules that are set and that only the mode PullRequest uses. rules can be nil.
func listPullRequestRules(rules *candorv1alpha1.FixRules) []string {
	if rules == nil {
		return nil
	}
	var fields []string
	for name, isSet := range map[string]bool{"labels": len(rules.Labels) > 0, "titlePrefix": rules.TitlePrefix != "", "signOff": rules.SignOff != ""} {
		if isSet {
			fields = append(fields, "spec.fixes.rules."+name+" (requires spec.fixes.mode PullRequest)")
		}
	}
	slices.Sort(fields)
	return fields
}
