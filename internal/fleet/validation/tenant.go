// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

type tenantPolicy = *fleetmanagementv1alpha1.TenantPolicy

const (
	maxSubjects          = 1000
	maxAllowedAttributes = 100
	maxPattern           = 1024
)

// tenantPolicyRules returns the rules for TenantPolicies. They enforce length limits and reject values that tenant.Compile cannot parse.
func tenantPolicyRules(o Options) []rule[tenantPolicy] {
	return []rule[tenantPolicy]{
		{
			reads: func(p tenantPolicy) any { return p.Spec.Subjects },
			check: func(old, now tenantPolicy, f *findings) { checkSubjects(specOf(old).Subjects, now, f) },
		},
		{
			reads: func(p tenantPolicy) any { return p.Spec.RequiredMatchers },
			check: func(old, now tenantPolicy, f *findings) {
				checkReadable(spec.Child("requiredMatchers"), specOf(old).RequiredMatchers, now.Spec.RequiredMatchers, maxMatchers, now, f)
			},
		},
		{
			reads: func(p tenantPolicy) any { return p.Spec.NamespaceSelector },
			check: func(_, now tenantPolicy, f *findings) {
				path, selector := spec.Child("namespaceSelector"), now.Spec.NamespaceSelector
				checkReadable[string](path, nil, nil, 0, now, f)
				if selector != nil && len(selector.MatchLabels) == 0 && len(selector.MatchExpressions) == 0 {
					f.warn(path, "is empty: the policy applies to all existing resources in all namespaces")
				}
			},
		},
		{
			reads: func(p tenantPolicy) any { return p.Spec.AllowedAttributes },
			check: func(old, now tenantPolicy, f *findings) {
				checkAllowedAttributes(specOf(old).AllowedAttributes, now, o.attributeLimits(), f)
			},
		},
		{
			reads: func(p tenantPolicy) any { return p.Spec.CollectorMatchers },
			check: func(old, now tenantPolicy, f *findings) {
				checkReadable(spec.Child("collectorMatchers"), specOf(old).CollectorMatchers, now.Spec.CollectorMatchers, maxMatchers, now, f)
			},
		},
	}
}

func specOf(old tenantPolicy) fleetmanagementv1alpha1.TenantPolicySpec {
	if old == nil {
		return fleetmanagementv1alpha1.TenantPolicySpec{}
	}
	return old.Spec
}

// checkReadable rejects a list with more than limit items. Otherwise, it reports the errors that tenant.Validate finds under path. Errors
// in preexisting items are ignored.
func checkReadable[T comparable](path *field.Path, before, items []T, limit int, p tenantPolicy, f *findings) {
	if len(items) > limit {
		f.errs = append(f.errs, field.TooMany(path, len(items), limit))
		return
	}
	existed := map[string]bool{}
	for i, item := range items {
		if slices.Contains(before, item) {
			existed[path.Index(i).String()] = true
		}
	}
	for _, err := range tenant.Validate(&p.Spec) {
		rest, isBelow := strings.CutPrefix(err.Field, path.String())
		item, _, _ := strings.Cut(rest, "]")
		if isBelow && !existed[path.String()+item+"]"] {
			f.errs = append(f.errs, err)
		}
	}
}

// broadGroups are built-in groups whose members include administrators or controllers, not just tenants.
var broadGroups = []string{"system:authenticated", "system:masters", "system:serviceaccounts"}

func checkSubjects(before []rbacv1.Subject, p tenantPolicy, f *findings) {
	path := spec.Child("subjects")
	checkReadable(path, before, p.Spec.Subjects, maxSubjects, p, f)
	for i, subject := range p.Spec.Subjects {
		if slices.Contains(before, subject) {
			continue
		}
		if subject.APIGroup != "" && subject.APIGroup != rbacv1.GroupName {
			f.errs = append(f.errs, field.NotSupported(path.Index(i).Child("apiGroup"), shorten(subject.APIGroup), []string{"", rbacv1.GroupName}))
		}
		if subject.Kind == rbacv1.GroupKind && slices.Contains(broadGroups, subject.Name) {
			f.warn(path.Index(i).Child("name"), fmt.Sprintf("%s also includes administrators and controllers. The policy restricts every member of the group except Candor: use a group that contains only tenants", subject.Name))
		}
	}
}

func checkAllowedAttributes(before []fleetmanagementv1alpha1.AllowedAttribute, p tenantPolicy, limits attributes.Limits, f *findings) {
	path := spec.Child("allowedAttributes")
	checkReadable(path, before, p.Spec.AllowedAttributes, maxAllowedAttributes, p, f)
	for i, allowed := range p.Spec.AllowedAttributes {
		if slices.Contains(before, allowed) {
			continue
		}
		if utf8.RuneCountInString(allowed.Key) > limits.Key {
			f.errs = append(f.errs, field.TooLongCharacters(path.Index(i).Child("key"), "", limits.Key))
		}
		if utf8.RuneCountInString(allowed.ValuePattern) > maxPattern {
			f.errs = append(f.errs, field.TooLongCharacters(path.Index(i).Child("valuePattern"), "", maxPattern))
		}
	}
}
