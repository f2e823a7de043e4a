// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package tenant checks admission requests and existing resources against TenantPolicies.
//
// Both checks are needed. Webhooks can identify the user but cannot check existing objects, and controllers can check every object but
// cannot identify the user. If a policy forbids a change, the controller keeps the previous state.
//
//   - Without allowedAttributes and collectorMatchers, a tenant could change any collector's attributes so that the collector receives
//     other tenants' pipelines.
//   - A PipelineDiscovery has no matchers to check. If an administrator creates one in a tenant's namespace, it imports only pipelines that
//     have one of the requiredMatchers.
package tenant

import (
	"fmt"
	"regexp"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/matcher"
)

// serviceAccountPrefix is the prefix of all service account usernames.
const serviceAccountPrefix = "system:serviceaccount:"

// User identifies the sender of an admission request.
type User struct {
	Name   string
	Groups []string
}

// Policy is a compiled TenantPolicy. A Policy is safe for concurrent use. The zero Policy does not apply to any users or resources.
type Policy struct {
	name          string
	users, groups map[string]bool
	// selector is nil if the spec has no namespaceSelector. An empty or invalid namespaceSelector selects all namespaces.
	selector labels.Selector
	// The `required` field contains the canonical form of each required matcher.
	required map[string]bool
	// attributes maps each allowed key to its value patterns. If the map is nil, all attributes are allowed.
	attributes map[string][]pattern
	// collectors holds the matchers that a collector must satisfy. If there are none, all collectors are allowed.
	collectors []matcher.Matcher
	// The `invalid` field describes the policy's validation errors. It is empty for a valid policy.
	invalid string
}

// pattern defines the allowed values of an attribute. A value must match every expression. If there are none, all values are allowed.
type pattern struct {
	text        string
	expressions []*regexp.Regexp
}

func (p pattern) allows(value string) bool {
	return !slices.ContainsFunc(p.expressions, func(e *regexp.Regexp) bool { return !e.MatchString(value) })
}

// Compile converts p to a Policy. If p is invalid, the error lists every invalid field, and the returned Policy denies everything. If the
// namespaceSelector is invalid, the Policy applies in all namespaces.
func Compile(p *fleetmanagementv1alpha1.TenantPolicy) (Policy, error) {
	r := reader{}
	compiled := Policy{
		name: p.Name, selector: r.parseSelector(p.Spec.NamespaceSelector), required: r.parseRequired(p.Spec.RequiredMatchers),
		attributes: r.parseAttributes(p.Spec.AllowedAttributes), collectors: r.parseMatchers("collectorMatchers", p.Spec.CollectorMatchers),
	}
	compiled.users, compiled.groups = r.parseSubjects(p.Spec.Subjects)
	if len(r.errs) == 0 {
		return compiled, nil
	}
	compiled.invalid = fmt.Sprintf("TenantPolicy %s is invalid: %s", p.Name, joinFirst(r.errorMessages(), "; ", ", and "))
	return compiled, r.errs.ToAggregate()
}

// HasSubject reports whether the user or any of the user's groups is a subject of the policy.
func (p Policy) HasSubject(user User) bool {
	return p.users[user.Name] || slices.ContainsFunc(user.Groups, func(group string) bool { return p.groups[group] })
}

// AppliesIn reports whether the policy applies to requests from its subjects in a namespace with the given labels.
func (p Policy) AppliesIn(namespace map[string]string) bool {
	return p.selector == nil || p.selector.Matches(labels.Set(namespace))
}

// AppliesToExisting reports whether the policy applies to all existing resources in a namespace with the given labels.
func (p Policy) AppliesToExisting(namespace map[string]string) bool {
	return p.selector != nil && p.selector.Matches(labels.Set(namespace))
}

// userName returns the username that identifies a User or ServiceAccount in admission requests.
func userName(s rbacv1.Subject) string {
	if s.Kind == rbacv1.ServiceAccountKind {
		return serviceAccountPrefix + s.Namespace + ":" + s.Name
	}
	return s.Name
}
