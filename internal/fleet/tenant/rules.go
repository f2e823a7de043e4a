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
	// maxListed is the maximum number of policies, matchers, keys or patterns in a message.
	maxListed = 10
	// maxLength is the maximum length of a matcher, key or pattern in a message, in characters.
	maxLength = 100
)

// Rules are the TenantPolicies that apply to a user or a namespace. A value is allowed if at least one policy allows it, or if no policy
// restricts it. The zero Rules allow everything. Rules are safe for concurrent use.
type Rules struct {
	// policies are sorted by name.
	policies []Policy
}

// ForUser returns the rules for a user's requests in a namespace with the given labels.
func ForUser(policies []Policy, user User, namespace map[string]string) Rules {
	return rulesOf(policies, func(p Policy) bool { return p.HasSubject(user) && p.AppliesIn(namespace) })
}

// ForNamespace returns the rules for all existing resources in a namespace with the given labels. Only policies with a namespaceSelector
// apply to existing resources.
func ForNamespace(policies []Policy, namespace map[string]string) Rules {
	return rulesOf(policies, func(p Policy) bool { return p.AppliesToExisting(namespace) })
}

func rulesOf(policies []Policy, applies func(Policy) bool) Rules {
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

// InvalidPolicies returns an error that lists the invalid policies, or nil. If any policy is invalid, the Rules allow nothing.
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
	return errors.New(joinFirst(invalid, "; "))
}

// CheckMatchers returns an error if policies apply and none of the matchers is a required one. Differences in formatting are ignored. A
// matcher that merely implies a required one is not sufficient.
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
	return fmt.Errorf("%s: one of the matchers must be %s", r.describePolicies(nil), joinShortened(required, " or "))
}

func (r Rules) requires(canonical string) bool {
	return slices.ContainsFunc(r.policies, func(p Policy) bool { return p.required[canonical] })
}

// CheckIDs returns an error if policies apply and a selector contains collector IDs. Required matchers cannot restrict collectors that are
// selected by ID.
func (r Rules) CheckIDs(ids []string) error {
	if !r.HasPolicies() || len(ids) == 0 {
		return nil
	}
	if err := r.InvalidPolicies(); err != nil {
		return err
	}
	return fmt.Errorf("%s: collectorIDs are not allowed: use matchers", r.describePolicies(nil))
}

// CheckSelector returns an error if a selector with the given matchers and IDs is not allowed.
func (r Rules) CheckSelector(matchers, ids []string) error {
	if err := r.CheckMatchers(matchers); err != nil {
		return err
	}
	return r.CheckIDs(ids)
}

// CheckKey returns the reason an attribute is forbidden regardless of its value, or an empty string.
func (r Rules) CheckKey(key string) string {
	reason, _ := r.patterns(key)
	return reason
}

// CheckAttribute returns the reason an attribute must not be set to the given value, or an empty string. The reason does not contain the
// value.
func (r Rules) CheckAttribute(key, value string) string {
	reason, patterns := r.patterns(key)
	if reason != "" || patterns == nil || slices.ContainsFunc(patterns, func(p pattern) bool { return p.allows(value) }) {
		return reason
	}
	texts := make([]string, 0, len(patterns))
	for _, p := range patterns {
		texts = append(texts, p.text)
	}
	return fmt.Sprintf("%s: the value must match %s", r.describePolicies(restrictsAttributes), joinShortened(texts, " or "))
}

// patterns returns the patterns for an attribute's value, or the reason the attribute is not allowed. If both are empty, all values are
// allowed.
func (r Rules) patterns(key string) (reason string, patterns []pattern) {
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
	return fmt.Sprintf("%s: only these attributes are allowed: %s", r.describePolicies(restrictsAttributes), joinShortened(keys, ", ")), nil
}

// CheckCollector returns the reason attributes must not be set on a collector, or an empty string. The attributes function must return the
// value of an attribute, or an empty string if the collector does not have it. The function is never called with matcher.CollectorID.
func (r Rules) CheckCollector(id string, attributes func(key string) string) string {
	return r.checkCollector(func(m matcher.Matcher) bool {
		if m.Name() == matcher.CollectorID {
			return m.Matches(id)
		}
		return m.Matches(attributes(m.Name()))
	})
}

// CheckCollectorID is like CheckCollector, but for a collector whose attributes are unknown. The reason is empty unless the rules forbid
// the collector regardless of its attributes.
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
		allowed = append(allowed, strings.Join(texts, " and "))
	}
	if len(allowed) == 0 {
		return ""
	}
	return fmt.Sprintf("%s: the collector must match %s", r.describePolicies(restrictsCollectors), joinShortened(allowed, " or "))
}

func restrictsAttributes(p Policy) bool { return p.attributes != nil }

func restrictsCollectors(p Policy) bool { return len(p.collectors) > 0 }

// describePolicies returns text such as "TenantPolicies a, b" for the policies that match the filter. If filter is nil, all policies match.
func (r Rules) describePolicies(filter func(Policy) bool) string {
	var names []string
	for _, p := range r.policies {
		if filter == nil || filter(p) {
			names = append(names, p.name)
		}
	}
	if len(names) == 1 {
		return "TenantPolicy " + joinFirst(names, ", ")
	}
	return "TenantPolicies " + joinFirst(names, ", ")
}

// joinShortened is like joinFirst, but also shortens long strings.
func joinShortened(texts []string, separator string) string {
	shortened := make([]string, 0, len(texts))
	for _, text := range texts {
		shortened = append(shortened, shorten(text))
	}
	return joinFirst(shortened, separator)
}

// joinFirst joins the first maxListed strings in sorted order, without duplicates, and appends the number of omitted strings.
func joinFirst(texts []string, separator string) string {
	texts = slices.Compact(slices.Sorted(slices.Values(texts)))
	more := ""
	if len(texts) > maxListed {
		texts, more = texts[:maxListed], fmt.Sprintf(", and %d more", len(texts)-maxListed)
	}
	return strings.Join(texts, separator) + more
}

func shorten(text string) string { return lint.Shorten(text, maxLength) }
