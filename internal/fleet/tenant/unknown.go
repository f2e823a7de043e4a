// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import (
	"fmt"
	"slices"

	"github.com/candor-dev/candor/internal/fleet/matcher"
)

// CheckUnknownPipeline returns an error if a Pipeline must not mirror or adopt a pipeline whose matchers are not known at admission. It
// returns nil if Candor will check the matchers later.
func (r Rules) CheckUnknownPipeline() error {
	if !r.HasPolicies() {
		return nil
	}
	if err := r.InvalidPolicies(); err != nil {
		return err
	}
	return r.checkLater("the existing pipeline's matchers", nil)
}

// CheckUnknownCollectors returns an error if attributes must not be set through a selector, whose matching collectors are not known at
// admission. It returns nil if all collectors are allowed, or if Candor will check them later.
func (r Rules) CheckUnknownCollectors() error {
	if err := r.InvalidPolicies(); err != nil {
		return err
	}
	if !slices.ContainsFunc(r.policies, restrictsCollectors) {
		return nil
	}
	return r.checkLater("the attributes of the selected collectors", restrictsCollectors)
}

// CheckUnknownCollector returns the reason attributes must not be set on a collector when only its ID is known at admission. The reason is
// empty if the collector is allowed regardless of its attributes, or if Candor will check it later.
func (r Rules) CheckUnknownCollector(id string) string {
	if reason := r.CheckCollectorID(id); reason != "" {
		return reason
	}
	byID := func(m matcher.Matcher) bool { return m.Name() == matcher.CollectorID && m.Matches(id) }
	if r.checkCollector(byID) == "" {
		return ""
	}
	return textOf(r.checkLater("the collector's attributes", restrictsCollectors))
}

// CheckUnknownValue returns the reason an attribute must not be set to values that are not known at admission. The reason is empty if all
// values are allowed, or if Candor will check them later.
func (r Rules) CheckUnknownValue(key string) string {
	if reason := r.CheckKey(key); reason != "" {
		return reason
	}
	_, patterns := r.patterns(key)
	if len(patterns) == 0 || slices.ContainsFunc(patterns, func(p pattern) bool { return p.expression == nil }) {
		return ""
	}
	return textOf(r.checkLater("the values from the source", restrictsAttributes))
}

// checkLater returns nil if a policy that the filter selects also applies to existing resources, because Candor then checks the resource
// again. Otherwise, it returns an error. If filter is nil, all policies match.
func (r Rules) checkLater(what string, filter func(Policy) bool) error {
	if slices.ContainsFunc(r.policies, func(p Policy) bool { return p.selector != nil && (filter == nil || filter(p)) }) {
		return nil
	}
	return fmt.Errorf("%s: Candor cannot check %s yet, and checks existing resources only if the policy has a namespaceSelector: "+
		"ask an administrator to add a namespaceSelector that selects this namespace", r.describePolicies(filter), what)
}

func textOf(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
