// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/findings/vex"
)

// Decision is a rule's effect on one vulnerability in one package.
type Decision struct {
	ID        string `json:"id"`
	Package   string `json:"package"`
	Installed string `json:"installedVersion"`
	// Source is KIND/NAME. Author is set only for a VEXSource.
	Source         string    `json:"source"`
	Author         string    `json:"author,omitempty"`
	ExpirationTime time.Time `json:"expirationTime,omitzero"`
	Justification  string    `json:"justification,omitempty"`
	Reason         string    `json:"reason,omitempty"`
	IsExploited    bool      `json:"exploited,omitempty"`
	// IsReasonUnknown is true if Reason is empty or incomplete, because the user cannot read the rule, or it no longer has that reason.
	IsReasonUnknown bool `json:"-"`
	// EndsWithFix is true if the rule stops hiding a vulnerability once a fix is available.
	EndsWithFix bool `json:"-"`
	// EndsWithChange is true if the rule ends with the next change of its Finding.
	EndsWithChange bool `json:"-"`
	// EndsInScanner is true for an exception in RHACS, whose end Candor does not know in advance.
	EndsInScanner bool `json:"-"`
}

// ListDecisions returns every active rule that suppresses each of a Finding's selected entries, and the reasons why the result may be
// incomplete. It matches the readable rules itself, so the result can be ahead of the manager. For past times, see addDecisions.
func (p *Planner) ListDecisions(ctx context.Context, f *candorv1alpha1.Finding) ([]Decision, []string, error) {
	if !HasPackages(f) {
		return nil, nil, fmt.Errorf(
			"the Finding %[1]s has no vulnerabilities in packages; to see its Suppressions, run: kubectl candor why %[1]s", f.Name)
	}
	view, warnings, err := p.read(ctx, f)
	if err != nil {
		return nil, nil, err
	}
	decisions := []Decision{}
	// Without a report, only the entries in the Finding's evidence are matched.
	entries, matches := p.matchRules(f, *cmp.Or(view.Report, &findings.Report{Artifact: f.Spec.Evidence.Artifact, Entries: listStoredEntries(f)}))
	for _, m := range suppression.MatchExceptions(entries) {
		matches[m.Entry] = append(matches[m.Entry], m)
	}
	for i, e := range entries {
		for _, m := range matches[i] {
			decisions = append(decisions, newDecision(e, m))
		}
	}
	return slices.Compact(decisions), warnings, nil
}

func newDecision(e findings.Entry, m suppression.Match) Decision {
	d := Decision{
		ID: e.ID, Package: e.Package, Installed: e.Installed, Source: m.Rule.Kind + "/" + m.Rule.Name, IsExploited: e.Exploit != nil,
		ExpirationTime: m.Rule.Expiration.UTC(), Justification: string(m.Rule.Spec.Justification), Reason: m.Rule.Spec.Reason,
		EndsWithFix: m.Rule.Spec.UntilFixAvailable, EndsWithChange: m.Rule.Spec.Fingerprint != "", EndsInScanner: m.Rule.Kind == suppression.KindRHACS,
	}
	if m.Statement != nil {
		d.Author, d.Justification, d.Reason = m.Rule.Source.Status.Author, m.Statement.Justification, m.Statement.Reason
	}
	return d
}

// matchRules returns the selected entries of a report, and the rules that suppress each entry individually or with its Finding.
func (p *Planner) matchRules(f *candorv1alpha1.Finding, report findings.Report) ([]findings.Entry, [][]suppression.Match) {
	scanned, entries := p.applyPolicies(f, report)
	return entries, matchEntries(p.rules.In(f.Namespace), f, scanned, entries, p.now)
}

// matchEntries returns the rules that suppress each entry at a time. scanned is f with the image that has the entries.
func matchEntries(rules suppression.Rules, f, scanned *candorv1alpha1.Finding, entries []findings.Entry, at time.Time) [][]suppression.Match {
	matches := make([][]suppression.Match, len(entries))
	for _, m := range suppression.MatchEntries(rules, scanned, entries, at) {
		matches[m.Entry] = append(matches[m.Entry], m)
	}
	for _, rule := range rules.CoveringWhole(f, at) {
		for entry := range matches {
			matches[entry] = append(matches[entry], suppression.Match{Entry: entry, Rule: rule})
		}
	}
	return matches
}

// installedPackage identifies a package in an image.
type installedPackage struct {
	digest, name, version string
	ecosystem             findings.Ecosystem
}

// assessed is a vulnerability in a package of an image.
type assessed struct {
	installedPackage
	repository, id string
}

// assessment combines the decisions of all workloads that run an image.
type assessment struct {
	// rule is the most cautious of the workloads' Suppressions. It is nil if there are none.
	rule *suppression.Rule
	// isOpen is true if at least one workload has the entry without any rule that suppresses it. A VEXSource counts as such a rule.
	isOpen bool
}

// Assess converts the Suppressions and ClusterSuppressions of the open Findings to VEX, with one statement for each ID, package and
// image. It also returns the reasons why the result may be incomplete. A Finding without a report contributes nothing.
//
// A statement is about an image wherever it runs. It is affected if the rule of any workload is exported as affected. not_affected is
// omitted with a warning if another workload leaves the entry unsuppressed. Only the Findings in list that select the entry are
// compared.
func (p *Planner) Assess(ctx context.Context, list []candorv1alpha1.Finding) ([]vex.Assessment, []string, error) {
	combined, warnings := map[assessed]assessment{}, []string{}
	for i := range list {
		f := &list[i]
		if !HasPackages(f) || !verify.IsOpen(outcomeOf(f)) {
			continue
		}
		view, gaps, err := p.read(ctx, f)
		if err != nil {
			return nil, nil, err
		}
		for _, gap := range gaps {
			warnings = append(warnings, fmt.Sprintf("Finding %s/%s: %s", f.Namespace, f.Name, gap))
		}
		for _, report := range view.Reports() {
			entries, matches := p.matchRules(f, report)
			for i, e := range entries {
				// A statement names only the last part of the repository.
				repository := report.Artifact.Repository[strings.LastIndex(report.Artifact.Repository, "/")+1:]
				key := assessed{installedPackage{report.Artifact.Digest, e.Package, e.Installed, e.Ecosystem}, repository, e.ID}
				a := combined[key]
				combined[key] = assessment{moreCautious(a.rule, chooseRule(matches[i])), a.isOpen || len(matches[i]) == 0}
			}
		}
	}
	var assessments []vex.Assessment
	for key, a := range combined {
		if a.rule == nil {
			continue
		}
		result := vex.Assessment{
			Image: candorv1alpha1.Artifact{Repository: key.repository, Digest: key.digest}, VulnerabilityID: key.id,
			PackageURL: vex.TrimPackageURL(p.Search.inventory.packageURLOf(key.installedPackage)), Status: statusOf(a.rule),
			Justification: string(a.rule.Spec.Justification), Reason: a.rule.Spec.Reason,
		}
		subject := fmt.Sprintf("%s in package %s of image %s", key.id, key.name, key.repository)
		switch {
		case key.digest == "" || key.repository == "" || result.PackageURL == "":
			warnings = append(warnings, subject+" is omitted because the report lacks the image digest or the package URL.")
		case a.isOpen && result.Status == candorv1alpha1.VEXNotAffected:
			warnings = append(warnings, subject+" is omitted because it is not suppressed in every workload that runs the image.")
		default:
			assessments = append(assessments, result)
		}
	}
	slices.Sort(warnings)
	if warnings = slices.Compact(warnings); len(warnings) > maxGaps {
		warnings = append(warnings[:maxGaps], fmt.Sprintf("%s omitted.", findings.FormatCount(len(warnings)-maxGaps, "more warning")))
	}
	return assessments, warnings, nil
}

// chooseRule returns the Suppression or ClusterSuppression that determines an entry's status in one workload, or nil. A rule with a
// category or a justification takes precedence, because its author has assessed the vulnerability.
func chooseRule(matches []suppression.Match) *suppression.Rule {
	var triaged, other *suppression.Rule
	for _, m := range matches {
		switch {
		case m.Statement != nil:
			// The statement is from a VEXSource, so it is another author's and must not be exported as the user's.
		case m.Rule.Spec.Category != "" || m.Rule.Spec.Justification != "":
			triaged = moreCautious(triaged, m.Rule)
		default:
			other = cmp.Or(other, m.Rule)
		}
	}
	return cmp.Or(triaged, other)
}

// moreCautious prefers a rule that is exported as affected, and otherwise a. Either rule may be nil.
func moreCautious(a, b *suppression.Rule) *suppression.Rule {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	if statusOf(a) == candorv1alpha1.VEXNotAffected && statusOf(b) == candorv1alpha1.VEXAffected {
		return b
	}
	return a
}

// statusOf returns not_affected only if the rule's author has claimed that. A rule with neither a category nor a justification merely hides
// an entry, and an accepted risk admits that the image is affected.
func statusOf(r *suppression.Rule) candorv1alpha1.VEXStatus {
	isUntriaged := r.Spec.Category == "" && r.Spec.Justification == ""
	if r.Spec.Category == candorv1alpha1.CategoryAcceptedRisk || isUntriaged {
		return candorv1alpha1.VEXAffected
	}
	return candorv1alpha1.VEXNotAffected
}
