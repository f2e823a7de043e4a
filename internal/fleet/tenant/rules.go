// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fleet/lint"
	"github.com/candor-dev/candor/internal/fleet/matcher"
)

const (
	// maxListed is the maximum number of policies, matchers, keys or patterns to list in a message.
	maxListed = 10
	// maxLength is the maximum length, in characters, of a matcher, key or pattern included in a message.
	maxLength = 100
)

// Rules holds the TenantPolicies that apply to a user or a namespace. If any policies restrict a field, at least one of those policies must
// allow the field's value. The zero value allows everything. A Rules value is safe for concurrent use.
type Rules struct {
	// The policies are sorted by name.
	policies []Policy
}

// ForUser returns the rules for a user's requests in a namespace with the given labels.
func ForUser(policies []Policy, user User, namespace map[string]string) Rules {
	return selectRules(policies, func(p Policy) bool { return p.HasSubject(user) && p.AppliesIn(namespace) })
}

// ForNamespace returns the rules for all existing resources in a namespace with the given labels. Only policies with a namespaceSelector
// apply to existing resources.
func ForNamespace(policies []Policy, namespace map[string]string) Rules {
	return selectRules(policies, func(p Policy) bool { return p.AppliesToExisting(namespace) })
}

func selectRules(policies []Policy, applies func(Policy) bool) Rules {
	var r Rules
	for _, p := range policies {
		if applies(p) {
			r.policies = append(r.policies, p)
		}
	}
	slices.SortFunc(r.policies, func(a, b Policy) int { return strings.Compare(a.name, b.name) })
	return r
}

// HasPolicies reports whether at least one TenantPolicy applies.
func (r Rules) HasPolicies() bool { return len(r.policies) > 0 }

// InvalidPolicies returns an error that lists the invalid policies, or nil if all are valid. A single invalid policy causes r to deny
// everything.
func (r Rules) InvalidPolicies() error {
	var invalid []string
	for _, p := range r.policies {
		if p.invalid != "" {
			invalid = append(invalid, p.invalid)
		}
	}
	if len(invalid) == 0 {
		return nil
	}
	return errors.New(joinFirst(invalid, "; ", ", and "))
}

// CheckMatchers checks that the given matchers include at least one required matcher. Formatting differences are ignored. A matcher that
// only implies a required matcher does not satisfy the check. If no policies apply, the check always passes.
func (r Rules) CheckMatchers(texts []string) error {
	if !r.HasPolicies() {
		return nil
	}
	if err := r.InvalidPolicies(); err != nil {
		return err
	}
	if slices.ContainsFunc(texts, r.requires) { // most matchers are already in canonical form and need no parsing
		return nil
	}
	for _, text := range texts {
		if m, err := matcher.Parse(text); err == nil && r.requires(m.Canonical()) {
			return nil
		}
	}
	var required []string
	for _, p := range r.policies {
		required = slices.AppendSeq(required, maps.Keys(p.required))
	}
	return fmt.Errorf("%s: one of the matchers must be %s", r.describePolicies(nil), joinShortened(required, " or ", " or "))
}

func (r Rules) requires(canonical string) bool {
	return slices.ContainsFunc(r.policies, func(p Policy) bool { return p.required[canonical] })
}

// CheckIDs rejects selection by collector ID whenever a policy applies, because IDs would bypass the required matchers.
func (r Rules) CheckIDs(ids []string) error {
	if !r.HasPolicies() || len(ids) == 0 {
		return nil
	}
	if err := r.InvalidPolicies(); err != nil {
		return err
	}
	return fmt.Errorf("%s: collectorIDs are not allowed: use matchers", r.describePolicies(nil))
}

// CheckSelector calls CheckMatchers and CheckIDs and returns the first error.
func (r Rules) CheckSelector(matchers, ids []string) error {
	if err := r.CheckMatchers(matchers); err != nil {
		return err
	}
	return r.CheckIDs(ids)
}

// CheckKey checks whether key is an allowed attribute key. It returns the reason for a denial, or an empty string if the key is allowed.
func (r Rules) CheckKey(key string) string {
	reason, _ := r.allowedPatterns(key)
	return reason
}

// CheckAttribute checks whether key may be set to value. It returns the reason for a denial, or an empty string if the attribute is
// allowed. The reason never includes value.
func (r Rules) CheckAttribute(key, value string) string {
	reason, patterns := r.allowedPatterns(key)
	if reason != "" || patterns == nil || slices.ContainsFunc(patterns, func(p pattern) bool { return p.allows(value) }) {
		return reason
	}
	texts := make([]string, 0, len(patterns))
	for _, p := range patterns {
		texts = append(texts, p.text)
	}
	return fmt.Sprintf("%s: the value must match %s", r.describePolicies(restrictsAttributes), joinShortened(texts, " or ", " or "))
}

// allowedPatterns returns the allowed value patterns for key. If key is forbidden, it returns the reason for the denial instead. If both
// results are empty, any value is allowed.
func (r Rules) allowedPatterns(key string) (reason string, patterns []pattern) {
	if err := r.InvalidPolicies(); err != nil {
		return err.Error(), nil
	}
	restricted := false
	for _, p := range r.policies {
		restricted = restricted || restrictsAttributes(p)
		patterns = append(patterns, p.attributes[key]...)
	}
	if !restricted || len(patterns) > 0 {
		return "", patterns
	}
	var keys []string
	for _, p := range r.policies {
		keys = slices.AppendSeq(keys, maps.Keys(p.attributes))
	}
	return fmt.Sprintf("%s: only these attributes are allowed: %s", r.describePolicies(restrictsAttributes), joinShortened(keys, ", ", ", and ")), nil
}

// CheckCollector checks whether attributes may be set on the collector with the given ID. It returns the reason for a denial, or an empty
// string if the collector is allowed.
//
// The attributes function looks up the collector's attributes and must return an empty string for a missing key. That function is never
// called with matcher.CollectorID.
func (r Rules) CheckCollector(id string, attributes func(key string) string) string {
	return r.checkCollector(func(m matcher.Matcher) bool {
		if m.Name() == matcher.CollectorID {
			return m.Matches(id)
		}
		return m.Matches(attributes(m.Name()))
	})
}

// CheckCollectorID is like CheckCollector, but for a collector whose attributes are unknown. It assumes that the attributes match and
// checks only the ID.
func (r Rules) CheckCollectorID(id string) string {
	return r.checkCollector(func(m matcher.Matcher) bool { return m.Name() != matcher.CollectorID || m.Matches(id) })
}

func (r Rules) checkCollector(matches func(matcher.Matcher) bool) string {
	if err := r.InvalidPolicies(); err != nil {
		return err.Error()
	}
	var allowed []string
	for _, p := range r.policies {
		if len(p.collectors) == 0 {
			continue
		}
		if !slices.ContainsFunc(p.collectors, func(m matcher.Matcher) bool { return !matches(m) }) {
			return ""
		}
		texts := make([]string, 0, len(p.collectors))
		for _, m := range p.collectors {
			texts = append(texts, m.Canonical())
		}
		text := shorten(strings.Join(texts, " and "))
		if len(texts) > 1 && len(r.policies) > 1 {
			text = "(" + text + ")"
		}
		allowed = append(allowed, text)
	}
	if len(allowed) == 0 {
		return ""
	}
	return fmt.Sprintf("%s: the collector must match %s", r.describePolicies(restrictsCollectors), joinFirst(allowed, " or ", " or "))
}

func restrictsAttributes(p Policy) bool { return p.attributes != nil }

func restrictsCollectors(p Policy) bool { return len(p.collectors) > 0 }

// describePolicies formats the names of the policies that match filter, for example "TenantPolicies a, b". A nil filter matches all
// policies.
func (r Rules) describePolicies(filter func(Policy) bool) string {
	var names []string
	for _, p := range r.policies {
		if filter == nil || filter(p) {
			names = append(names, p.name)
		}
	}
	if len(names) == 1 {
		return "TenantPolicy " + joinFirst(names, ", ", ", and ")
	}
	return "TenantPolicies " + joinFirst(names, ", ", ", and ")
}

// joinShortened is like joinFirst, but also shortens long strings.
func joinShortened(texts []string, separator, conjunction string) string {
	shortened := make([]string, 0, len(texts))
	for _, text := range texts {
		shortened = append(shortened, shorten(text))
	}
	return joinFirst(shortened, separator, conjunction)
}

// joinFirst sorts and deduplicates texts, then joins the first maxListed entries. If there are more entries, it appends the given
// conjunction and the number of omitted entries.
func joinFirst(texts []string, separator, conjunction string) string {
	texts = slices.Compact(slices.Sorted(slices.Values(texts)))
	more := ""
	if len(texts) > maxListed {
		texts, more = texts[:maxListed], fmt.Sprintf("%s%d more", conjunction, len(texts)-maxListed)
	}
	return strings.Join(texts, separator) + more
}

func shorten(text string) string { return lint.Shorten(text, maxLength) }
