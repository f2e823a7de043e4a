// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/scans"
)

// mergeYAML sets the fields of a YAML mapping that is written without its outer braces.
func mergeYAML(into any, fields string) {
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), into); err != nil {
		panic(err)
	}
}

func fromYAML[T any](fields string) (value T) {
	mergeYAML(&value, fields)
	return value
}

func withSpec(fields string) findingOption {
	return func(f *candorv1alpha1.Finding) { mergeYAML(&f.Spec, fields) }
}

func withStatus(fields string) findingOption {
	return func(f *candorv1alpha1.Finding) { mergeYAML(&f.Status, fields) }
}

func withEvidence(fields string) findingOption { return withSpec("evidence: {" + fields + "}") }

func fromProvider(name string) findingOption { return withSpec("source: {provider: " + name + "}") }

func inNamespace(name string) findingOption {
	return func(f *candorv1alpha1.Finding) { f.Namespace = name }
}

func withoutEvidence(f *candorv1alpha1.Finding) { f.Spec.Evidence = nil }

func staleSince(day int) findingOption {
	return func(f *candorv1alpha1.Finding) {
		f.Spec.Observed = candorv1alpha1.OutcomeStale
		f.Status.LastChangeTime = daysFromNoon(day)
	}
}

// vanished records a scan that lacks all IDs, but proves no fix.
func vanished(day int) findingOption {
	return scannedWith(day, history.Scan{Close: scans.CloseAs(candorv1alpha1.OutcomeStale)})
}

// webFinding returns a Finding for the Deployment "web".
func webFinding(changes ...findingOption) *candorv1alpha1.Finding {
	return new(newFinding("web", "HIGH", changes...))
}

// scannedWorkload returns a Deployment's running ReplicaSet and its report.
func scannedWorkload(name string, entries ...any) []any {
	return []any{
		newRevision("ReplicaSet", name+"-1", "Deployment/"+name, 1),
		builder.VulnerabilityReport("team-a", "ReplicaSet", name+"-1", "app", append([]any{}, entries...), builder.UpdatedAt(scanTime.Add(-time.Hour))),
	}
}

func debEntry(id, severity, name, fixed string) any {
	return builder.PackageVulnerability(id, severity, "deb", name, "1.0", fixed)
}

func policyFor(providers ...string) policy.Set {
	return policy.Set{Namespaced: []candorv1alpha1.SignalPolicy{*builder.Policy("team-a", "default", providers)}}
}

// newRule returns a Suppression that was created and expires some days from noon.
func newRule(name string, created, expires int, spec string) candorv1alpha1.Suppression {
	s := fromYAML[candorv1alpha1.Suppression]("spec: {" + spec + "}")
	s.ObjectMeta = metav1.ObjectMeta{Namespace: "team-a", Name: name, CreationTimestamp: daysFromNoon(created)}
	s.Spec.ExpiresAt = new(daysFromNoon(expires))
	return s
}

func ruleSetOf(rules ...candorv1alpha1.Suppression) RuleSet {
	return NewRuleSet(suppression.Resources{Suppressions: rules})
}

// newFilledPlanner returns a Planner whose policy selects Trivy's HIGH and CRITICAL vulnerabilities.
func newFilledPlanner(rules RuleSet, resources ...any) *Planner {
	p := NewPlanner(policyFor("trivy"), rules, noon)
	fill(p.Search, resources)
	return p
}

func listDetailsAt(t *testing.T, p *Planner, at time.Time, list ...candorv1alpha1.Finding) []*Detail {
	t.Helper()
	details, err := p.ListAllDetails(t.Context(), list, func(f *candorv1alpha1.Finding) []*Record { return ListRecordsAt(f, nil, at) })
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return slices.Concat(details...)
}

// mention matches a list that has one text for each keyword, in the same order. Empty keywords do not count.
func mention(keywords ...string) OmegaMatcher {
	var texts []any
	for _, keyword := range keywords {
		if keyword != "" {
			texts = append(texts, ContainSubstring(keyword))
		}
	}
	return HaveExactElements(texts...)
}

const (
	wholeWorkload = "workload: {kind: Deployment, name: web}"
	nginxImage    = "artifact: {registry: index.docker.io, repository: library/nginx, tag: '1.27'}"
)

// hiddenByPlatform is the effect of the ClusterSuppression "platform", which covers the whole Finding.
var hiddenByPlatform = withCondition(candorv1alpha1.ConditionSuppressed, metav1.ConditionTrue, candorv1alpha1.ReasonSuppressed,
	"Suppressed by ClusterSuppression/platform until 2026-12-02T12:00:00Z: accepted")

// vendorVEX returns a VEXSource that was created at noon, and states that the ID A does not affect nginx.
func vendorVEX() []candorv1alpha1.VEXSource {
	source := fromYAML[candorv1alpha1.VEXSource]("metadata: {name: vendor}, spec: {imageRepositories: [nginx]}, " +
		"status: {author: Vendor, statements: [{vulnerabilityIDs: [A], products: [{image: nginx}]}]}")
	source.Status.Statements[0].Status = candorv1alpha1.VEXNotAffected
	source.CreationTimestamp = daysFromNoon(0)
	return []candorv1alpha1.VEXSource{source}
}
