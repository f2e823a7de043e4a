// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"encoding/json"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// Outlook predicts which vulnerabilities of a candidate would be suppressed or exploited once it runs. Judge does not count an addition
// that would be suppressed, unless it is exploited.
type Outlook struct {
	// Rules holds the rules that apply in the namespace.
	Rules    suppression.Rules
	Exploits exploits.Data
	Provider string
	Now      time.Time
}

// Replacement is a new image with the containers that would run it. They are unknown if the running image has no open Findings.
type Replacement struct {
	Image      candorv1alpha1.Artifact
	Containers []candorv1alpha1.AffectedContainer
}

// Accepted returns the value for Baseline.Accepted: the IDs that would be suppressed in all packages and containers.
func (o Outlook) Accepted(r Replacement, entries []findings.Entry) sets.Set[string] {
	accepted := sets.New[string]()
	for _, e := range entries {
		accepted.Insert(e.ID)
	}
	for _, f := range o.predictFindings(r) {
		for _, e := range suppression.ForEntries(o.Rules, f, entries, o.Now).Remaining {
			accepted.Delete(e.ID)
		}
	}
	return accepted
}

// predictFindings returns the parts of the future Findings that a rule can select. A rule for today's fingerprint selects none of them.
func (o Outlook) predictFindings(r Replacement) []*candorv1alpha1.Finding {
	containers := r.Containers
	if len(containers) == 0 {
		// One Finding without a workload stands for the unknown containers, so that rules for the image still select it.
		containers = []candorv1alpha1.AffectedContainer{{}}
	}
	predicted := make([]*candorv1alpha1.Finding, len(containers))
	for i, c := range containers {
		predicted[i] = &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{
			Source:   candorv1alpha1.Source{Provider: o.Provider, Kind: c.Kind, Name: c.Name, Container: c.Container},
			Evidence: &candorv1alpha1.Evidence{Artifact: r.Image},
		}}
	}
	return predicted
}

// AdditionsHash returns the value for a judged candidate's additionsHash. No Finding has the added vulnerabilities, so nothing else
// shows that one of them has been suppressed or exploited since. If the hash changes, the imageupdate controller removes the verdict,
// so that c is scanned again. The hash covers only the additions in c's Top lists, and is empty while no rule or new exploit concerns
// them.
func (o Outlook) AdditionsHash(c candorv1alpha1.Candidate, replacements []Replacement) string {
	var facts []string
	for _, v := range listAdditions(c) {
		entry := o.Exploits.Annotated([]findings.Entry{{ID: v.ID}}, nil)[0]
		// v.Exploited is from the time of the scan, so this exploit has become known since.
		if entry.Exploit != nil && !v.Exploited {
			facts = append(facts, v.ID)
		}
	}
	for _, rule := range o.listDecidingRules(c, replacements) {
		facts = append(facts, encodeSelection(rule))
	}
	if len(facts) == 0 {
		return ""
	}
	return Hash(facts...)
}

// listDecidingRules returns the rules that may suppress one of c's additions. A rule for whole Findings accepts no single vulnerability.
func (o Outlook) listDecidingRules(c candorv1alpha1.Candidate, replacements []Replacement) []*suppression.Rule {
	if !DependsOnSuppressions(c) {
		return nil
	}

	var added []findings.Entry
	for _, v := range listAdditions(c) {
		added = append(added, findings.Entry{ID: v.ID, Package: v.Package})
	}
	var rules []*suppression.Rule
	for _, r := range replacements {
		for _, f := range o.predictFindings(r) {
			rules = append(rules, o.Rules.Selecting(f, added, o.Now)...)
		}
	}
	slices.SortFunc(rules, suppression.Compare)

	return slices.DeleteFunc(slices.Compact(rules), func(rule *suppression.Rule) bool {
		return rule.SelectsWholeFindings() || !slices.ContainsFunc(added, func(e findings.Entry) bool { return rule.Concerns(e.ID, e.Package) })
	})
}

// encodeSelection omits a rule's reason and expiration, so that a renewal costs no scan.
func encodeSelection(rule *suppression.Rule) string {
	spec := rule.Spec
	fields := []any{spec.VulnerabilityIDs, spec.Packages, spec.ImageRepositories, spec.Workload, spec.UntilFixAvailable}
	if rule.Source != nil {
		fields = append(fields, rule.Source.Status.Statements)
	}
	encoded, _ := json.Marshal(fields)
	return string(encoded)
}

// HasAdditions reports whether c adds a vulnerability whose suppression or exploitation could change its verdict.
func HasAdditions(c candorv1alpha1.Candidate) bool { return len(listAdditions(c)) > 0 }

// DependsOnSuppressions reports whether the start or end of a Suppression for an added vulnerability can change c's verdict.
func DependsOnSuppressions(c candorv1alpha1.Candidate) bool {
	isBetterAnyway := c.Verdict == candorv1alpha1.VerdictBetter && c.AddedSuppressed == nil
	return HasAdditions(c) && !isBetterAnyway
}

// listAdditions returns the added vulnerabilities that can still change c's verdict. A candidate that removes nothing is rejected whatever
// it adds. The exception is one with AddsOnlyUnselected, which counts as harmless until one of its additions is exploited.
func listAdditions(c candorv1alpha1.Candidate) []candorv1alpha1.Vulnerability {
	removesNothing := c.Removed == nil || c.Removed.Total == 0

	switch {
	case c.Added == nil, removesNothing && !c.AddsOnlyUnselected:
		return nil
	case c.AddedSuppressed == nil:
		return c.Added.Top
	default:
		return slices.Concat(c.Added.Top, c.AddedSuppressed.Top)
	}
}
