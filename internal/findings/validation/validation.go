// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package validation returns admission warnings for custom resources that are valid but probably misconfigured. The rules that reject
// invalid resources are part of the CRDs, except those for label selectors.
//
// An enforcing webhook would block all writes while it is unavailable, so the failurePolicy is Ignore. Rules that depend on the current
// time would also reject valid manifests when a cluster is restored from Git.
package validation

import (
	"fmt"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// SignalPolicy returns admission warnings for p. If p is being created, old is nil.
func SignalPolicy(old, p *candorv1alpha1.SignalPolicy, knownProviders []string) []string {
	var warnings []string
	for i, name := range p.Spec.Providers {
		if !slices.Contains(knownProviders, name) {
			warnings = append(warnings, fmt.Sprintf("spec.providers[%d]: unknown provider %q; known providers: %s", i, name, strings.Join(knownProviders, ", ")))
		}
	}
	switch selectsProvider, hasReceiver := slices.Contains(p.Spec.Providers, findings.ProviderWebhook), p.Spec.WebhookReceiver != nil; {
	case selectsProvider && !hasReceiver && !policy.IsCluster(p):
		warnings = append(warnings, "spec.webhookReceiver: required for the webhook provider; without it, signals will be rejected")
	case hasReceiver && !selectsProvider:
		warnings = append(warnings, "spec.providers: must include \"webhook\" for spec.webhookReceiver to take effect")
	}
	warnings = append(warnings, warnIgnored(FieldsWithoutEffect(p))...)
	if b := p.Spec.PullRequestBudget; b != nil && b.WindowSeconds > candorv1alpha1.MaxPullRequestWindowSeconds {
		warnings = append(warnings, fmt.Sprintf("spec.pullRequestBudget.windowSeconds: Candor uses the maximum of %d (31 days) instead",
			candorv1alpha1.MaxPullRequestWindowSeconds))
	}
	if old != nil && selectsDifferentEntries(old, p) {
		warnings = append(warnings, "spec: changing minSeverity, exploitedMinSeverity, ignoreUnfixed or unknownSeverity will change the fingerprints of Findings; "+
			"Suppressions that select by fingerprint will no longer match, and explanations will be requested again")
	}
	return warnings
}

// OperatingPolicy returns admission warnings for p.
func OperatingPolicy(p *candorv1alpha1.OperatingPolicy) []string {
	return warnIgnored(OperatingFieldsWithoutEffect(p))
}

func warnIgnored(fields []string) []string {
	if len(fields) == 0 {
		return nil
	}
	return []string{strings.Join(fields, ", ") + ": ignored"}
}

func selectsDifferentEntries(a, b *candorv1alpha1.SignalPolicy) bool {
	return policy.MinRank(a) != policy.MinRank(b) || a.Spec.IgnoreUnfixed != b.Spec.IgnoreUnfixed || a.Spec.UnknownSeverity != b.Spec.UnknownSeverity ||
		a.Spec.ExploitedMinSeverity != b.Spec.ExploitedMinSeverity
}

// FieldsWithoutEffect returns the fields of a SignalPolicy that are set but ignored.
func FieldsWithoutEffect(p *candorv1alpha1.SignalPolicy) []string {
	var fields []string
	const remedy = " (requires spec.fixes.mode PullRequest)"
	opensPullRequests := p.Spec.Fixes != nil && p.Spec.Fixes.Mode == candorv1alpha1.FixModePullRequest
	if p.Spec.GitOpsRepo != nil && !opensPullRequests {
		fields = append(fields, "spec.gitOpsRepo"+remedy)
	}
	if p.Spec.PullRequestBudget.HasLimit() && !opensPullRequests {
		fields = append(fields, "spec.pullRequestBudget"+remedy)
	}
	if p.Spec.Fixes != nil && !opensPullRequests {
		fields = append(fields, listPullRequestRules(p.Spec.Fixes.Rules)...)
	}
	if p.Spec.GitOpsRepo == nil && opensPullRequests {
		fields = append(fields, "spec.fixes.mode PullRequest (requires spec.gitOpsRepo)")
	}
	return append(fields, checkWindow("spec.budget", p.Spec.Budget)...)
}

// checkWindow returns the path of budget's windowSeconds field if the window exceeds the maximum. The budget may be nil.
func checkWindow(path string, budget *candorv1alpha1.Budget) []string {
	if budget != nil && time.Duration(budget.WindowSeconds)*time.Second > explanation.MaxWindow {
		return []string{path + ".windowSeconds (the maximum of 31 days applies instead)"}
	}
	return nil
}

// FieldsWithoutExploitData returns the fields that require a KEV catalog and are set in p. If the OperatingPolicy configures a catalog, the
// result is empty. The OperatingPolicy may be nil.
func FieldsWithoutExploitData(p *candorv1alpha1.SignalPolicy, operating *candorv1alpha1.OperatingPolicy) []string {
	if operating != nil && operating.Spec.ExploitData != nil && operating.Spec.ExploitData.KEV != nil {
		return nil
	}
	const remedy = " (requires spec.exploitData.kev in the OperatingPolicy)"
	var fields []string
	if p.Spec.ExploitedMinSeverity != "" {
		fields = append(fields, "spec.exploitedMinSeverity"+remedy)
	}
	if p.Spec.Deadlines != nil && p.Spec.Deadlines.ExploitedDays > 0 {
		fields = append(fields, "spec.deadlines.exploitedDays"+remedy)
	}
	return fields
}

// OperatingFieldsWithoutEffect returns the fields of the OperatingPolicy that are set but ignored.
func OperatingFieldsWithoutEffect(p *candorv1alpha1.OperatingPolicy) []string {
	fields := slices.Concat(checkWindow("spec.budget", p.Spec.Budget), checkWindow("spec.defaultNamespaceBudget", p.Spec.DefaultNamespaceBudget))
	if p.Spec.PullRequestRateLimit.HasLimit() && len(p.Spec.AllowedGitHosts) == 0 {
		fields = append(fields, "spec.pullRequestRateLimit (requires spec.allowedGitHosts)")
	}
	return fields
}
