// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// RuleSet holds the rules that a user can read.
type RuleSet struct {
	Rules suppression.Rules
	// Labels holds the labels of the namespaces. A rule with a namespace selector does not apply in a namespace that is missing.
	Labels map[string]labels.Set

	// created maps the kind, namespace and name of a rule to the time when it was first created.
	created map[[3]string]time.Time
	// reported has the same keys as created.
	reported map[[3]string]reportedStatus
}

// NewRuleSet returns a RuleSet without labels. It takes expiration times from the status of the resources, because the status reflects
// the maximum age in the OperatingPolicy, which most users cannot read. A status for an earlier generation is ignored. NewRuleSet
// modifies the specs in resources.
func NewRuleSet(resources suppression.Resources) RuleSet {
	created, reported := map[[3]string]time.Time{}, map[[3]string]reportedStatus{}
	useStatus := func(generation int64, spec *candorv1alpha1.SuppressionSpec, status candorv1alpha1.SuppressionStatus) {
		if status.ExpirationTime != nil && status.ObservedGeneration == generation {
			spec.ExpiresAt = status.ExpirationTime
		}
	}
	for i := range resources.Suppressions {
		s := &resources.Suppressions[i]
		useStatus(s.Generation, &s.Spec, s.Status)
		key := [3]string{suppression.KindSuppression, s.Namespace, s.Name}
		created[key], reported[key] = suppression.CreationTime(s), newReportedStatus(s.Status.Findings, s.Status.Conditions)
	}
	for i := range resources.ClusterSuppressions {
		s := &resources.ClusterSuppressions[i]
		useStatus(s.Generation, &s.Spec.SuppressionSpec, s.Status)
		key := [3]string{suppression.KindClusterSuppression, "", s.Name}
		created[key], reported[key] = suppression.CreationTime(s), newReportedStatus(s.Status.Findings, s.Status.Conditions)
	}
	for i := range resources.VEXSources {
		s := &resources.VEXSources[i]
		key := [3]string{suppression.KindVEXSource, "", s.Name}
		created[key], reported[key] = s.CreationTimestamp.Time, newReportedStatus(s.Status.Findings, s.Status.Conditions)
	}
	return RuleSet{Rules: suppression.NewRules(resources, 0), Labels: map[string]labels.Set{}, created: created, reported: reported}
}

// In returns the rules that are known to apply in a namespace.
func (s RuleSet) In(namespace string) suppression.Rules {
	return s.Rules.In(namespace, s.Labels[namespace]).Where(func(r *suppression.Rule) bool { return s.appliesIn(r, namespace) })
}

// inAny returns the rules that apply in some namespaces, or all rules if namespaces is empty.
func (s RuleSet) inAny(namespaces []string) suppression.Rules {
	if len(namespaces) == 0 {
		return s.Rules
	}

	return s.Rules.Where(func(r *suppression.Rule) bool {
		return slices.ContainsFunc(namespaces, func(namespace string) bool { return s.appliesIn(r, namespace) })
	})
}

func (s RuleSet) appliesIn(r *suppression.Rule, namespace string) bool {
	namespaceLabels, isKnown := s.Labels[namespace]
	return r.AppliesIn(namespace, namespaceLabels) && (isKnown || r.NamespaceSelector == nil)
}

// Exception is a row in the output of `kubectl candor suppressions`.
type Exception struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	// Message has the cause and the remedy if the rule has no effect, or only a part of it.
	Status  RuleStatus `json:"status"`
	Message string     `json:"message,omitempty"`
	// Covers describes the selectors. It is empty if the user cannot read the resource.
	Covers []string `json:"covers"`
	// Findings counts the open Findings, among those passed to ListExceptions, that the rule suppresses in whole or in part.
	Findings int `json:"findings"`
	// FormerFindings counts those that an expired rule has suppressed.
	FormerFindings int                                `json:"formerFindings,omitempty"`
	CreationTime   time.Time                          `json:"creationTime,omitzero"`
	ExpirationTime time.Time                          `json:"expirationTime,omitzero"`
	Category       candorv1alpha1.SuppressionCategory `json:"category,omitempty"`
	Justification  candorv1alpha1.Justification       `json:"justification,omitempty"`
	Reason         string                             `json:"reason,omitempty"`
	// Exploited lists the hidden IDs that have known exploits. If several rules hide an ID in a Finding, only the one that the Finding's
	// evidence names gets it.
	Exploited []string `json:"exploited,omitempty"`
	// IsUsed is true if the manager counts a Finding for the rule, even one that was not passed to ListExceptions.
	IsUsed bool `json:"-"`
	// Workload is the KIND/NAME to which the rule is limited, or empty.
	Workload string `json:"-"`
	// EndsWithFix is true if the rule stops hiding a vulnerability once a fix is available.
	EndsWithFix bool `json:"-"`
	// EndsWithChange is true if the rule ends with the next change of its Finding.
	EndsWithChange bool `json:"-"`
	// EndsInScanner is true for an exception in RHACS, whose end Candor does not know in advance.
	EndsInScanner bool `json:"-"`
}

// IsExpired reports whether the rule's last day has passed.
func (e Exception) IsExpired() bool { return e.Status == RuleExpired }

// HasNoEffect reports whether the rule is not in force.
func (e Exception) HasNoEffect() bool { return e.Status != "" && e.Status != RuleInForce }

// suppressedMessage matches the message of the Suppressed condition if a ClusterSuppression covers the whole Finding.
var suppressedMessage = regexp.MustCompile(`^Suppressed by ClusterSuppression/([-.a-z0-9]+)(?: until (\S+))?: (.*)$`)

// listUnreadable returns the cluster-scoped rules that f names as suppressing it, but that are missing from rules because the user cannot
// read them. The Suppressed condition names a rule for the whole Finding.
func listUnreadable(rules suppression.Rules, f *candorv1alpha1.Finding) (unreadable []Exception, coversWholeFinding bool) {
	for _, reference := range history.HidingOf(f).References {
		if kind, name := suppression.ParseReference(reference); kind != suppression.KindSuppression && rules.Find(reference) == nil {
			recorded := findRecordedRule(f, reference)
			unreadable = append(unreadable, Exception{
				Kind: kind, Name: name, Covers: []string{}, ExpirationTime: recorded.ExpirationTime.UTC(), EndsWithFix: recorded.UntilFixAvailable,
			})
		}
	}
	condition := cmp.Or(meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionSuppressed), &metav1.Condition{})
	parts := suppressedMessage.FindStringSubmatch(condition.Message)
	if parts == nil || rules.Find(suppression.KindClusterSuppression+"/"+parts[1]) != nil {
		return unreadable, false
	}
	e := Exception{Kind: suppression.KindClusterSuppression, Name: parts[1], Covers: []string{}, Reason: parts[3]}
	e.ExpirationTime, _ = time.Parse(time.RFC3339, parts[2])
	return append(unreadable, e), true
}

// findRecordedRule returns the zero value unless f's history has a rule that still applies.
func findRecordedRule(f *candorv1alpha1.Finding, reference string) candorv1alpha1.AppliedException {
	for e := range history.Exceptions(cmp.Or(f.Spec.History, &candorv1alpha1.History{})) {
		if e.Rule == reference && e.EndTime.IsZero() {
			return e
		}
	}
	return candorv1alpha1.AppliedException{}
}

// listExpiredRules returns each expired rule that f's history names.
func listExpiredRules(rules suppression.Rules, f *candorv1alpha1.Finding, now time.Time) []*suppression.Rule {
	var expired []*suppression.Rule
	for e := range history.Exceptions(cmp.Or(f.Spec.History, &candorv1alpha1.History{})) {
		if r := rules.Find(e.Rule); r != nil && hasExpired(r, now) && !slices.Contains(expired, r) {
			expired = append(expired, r)
		}
	}
	return expired
}

// hasExpired is false for a rule that is being deleted, which is active at no time.
func hasExpired(r *suppression.Rule, now time.Time) bool {
	return r.IsActive(time.Time{}) && !r.IsActive(now)
}

// ListExceptions returns the VEXSources and the Suppressions of some namespaces, or of all if namespaces is empty, even those that have
// expired or have no effect. It adds the cluster-scoped rules that the user cannot read but that the findings name, and their exceptions in
// RHACS. It reads no reports: a rule for single entries counts for a Finding only after the manager has recorded it there.
func (s RuleSet) ListExceptions(namespaces []string, findings []candorv1alpha1.Finding, now time.Time) []Exception {
	exceptions, positions := []Exception{}, map[[3]string]int{}
	// rowOf creates a rule's row on the first call. The result is valid until the next call.
	rowOf := func(key [3]string, describe func() Exception) *Exception {
		if _, isListed := positions[key]; !isListed {
			e := describe()
			e.Status, e.CreationTime = RuleInForce, s.created[key].UTC()
			positions[key], exceptions = len(exceptions), append(exceptions, e)
		}
		return &exceptions[positions[key]]
	}
	rowOfRule := func(r *suppression.Rule) *Exception {
		return rowOf(keyOfRule(r), func() Exception { return describeRule(r) })
	}

	listed := s.inAny(namespaces).Where(func(r *suppression.Rule) bool { return r.IsActive(now) || hasExpired(r, now) || r.Source != nil })
	for r := range listed.All() {
		rowOfRule(r)
	}

	byNamespace, hasFinding := map[string]suppression.Rules{}, map[*suppression.Rule]bool{}
	for i := range findings {
		f := &findings[i]
		if !verify.IsOpen(outcomeOf(f)) {
			continue
		}
		if _, isKnown := byNamespace[f.Namespace]; !isKnown {
			byNamespace[f.Namespace] = s.In(f.Namespace)
		}
		rules := byNamespace[f.Namespace]

		for _, r := range history.ListSuppressing(rules, f, now) {
			rowOfRule(r).Findings++
		}
		for _, r := range listFingerprintRules(rules, f, now) {
			hasFinding[r] = hasFinding[r] || r.Selects(f)
			if row, workload := rowOfRule(r), f.Spec.Source.Kind+"/"+f.Spec.Source.Name; !slices.Contains(row.Covers, workload) {
				row.Covers = slices.Insert(row.Covers, 0, workload)
			}
		}
		for _, r := range listExpiredRules(rules, f, now) {
			rowOfRule(r).FormerFindings++
		}
		unreadable, _ := listUnreadable(rules, f)
		for _, e := range unreadable {
			rowOf([3]string{e.Kind, "", e.Name}, func() Exception { return e }).Findings++
		}
		for _, v := range suppressedExploitsOf(f) {
			if row, isListed := positions[keyOfReference(v.SuppressedBy, f.Namespace)]; isListed {
				exceptions[row].Exploited = AddName(exceptions[row].Exploited, v.ID)
			}
		}
	}

	for r := range listed.All() {
		row := rowOfRule(r)
		row.IsUsed = s.reported[keyOfRule(r)].findings > 0
		row.Status, row.Message = judgeRule(r, s.reported[keyOfRule(r)], row.Findings > 0 || hasFinding[r], now)
	}
	return exceptions
}

// listFingerprintRules returns the active rules with a fingerprint that select f, or did so before it changed. A rule can occur twice.
func listFingerprintRules(rules suppression.Rules, f *candorv1alpha1.Finding, now time.Time) []*suppression.Rule {
	list := rules.Selecting(f, nil, now)
	if h := f.Spec.History; h != nil {
		for e := range history.Exceptions(h) {
			list = append(list, rules.Find(e.Rule))
		}
	}
	return slices.DeleteFunc(list, func(r *suppression.Rule) bool { return r == nil || r.Spec.Fingerprint == "" || !r.IsActive(now) })
}

func keyOfRule(r *suppression.Rule) [3]string { return [3]string{r.Kind, r.Namespace, r.Name} }

// keyOfReference returns the kind, namespace and name of the rule that a Finding in the given namespace refers to.
func keyOfReference(reference, namespace string) [3]string {
	kind, name := suppression.ParseReference(reference)
	if kind != suppression.KindSuppression {
		namespace = ""
	}
	return [3]string{kind, namespace, name}
}

func describeRule(r *suppression.Rule) Exception {
	e := Exception{
		Kind: r.Kind, Namespace: r.Namespace, Name: r.Name, ExpirationTime: r.Expiration.UTC(),
		Category: r.Spec.Category, Justification: r.Spec.Justification, Reason: r.Spec.Reason, EndsWithFix: r.Spec.UntilFixAvailable,
		EndsWithChange: r.Spec.Fingerprint != "",
	}
	if r.Source != nil {
		e.Covers = append(e.Covers, findings.FormatCount(len(r.Source.Status.Statements), "statement"))
		e.Reason = "OpenVEX document by " + cmp.Or(r.Source.Status.Author, "an unknown author")
	}
	if r.Kind == suppression.KindRHACS {
		e.Covers = append(e.Covers, "the CVEs that RHACS marks")
		e.EndsInScanner = true
	}
	add := func(prefix string, values ...string) {
		if text := strings.Join(values, ","); text != "" {
			e.Covers = append(e.Covers, prefix+text)
		}
	}
	add("", r.Spec.VulnerabilityIDs...)
	add("packages ", r.Spec.Packages...)
	add("images ", r.Spec.ImageRepositories...)
	add("fingerprint ", fmt.Sprintf("%.12s", r.Spec.Fingerprint))
	if w := r.Spec.Workload; w != nil {
		e.Workload = w.Kind + "/" + w.Name
		add("", e.Workload)
	}
	if r.NamespaceSelector != nil {
		add("namespaces ", r.NamespaceSelector.String())
	}
	if r.Spec.UntilFixAvailable {
		add("", "until a fix is available")
	}
	if e.EndsWithChange {
		add("", "until the Finding changes")
	}
	return e
}
