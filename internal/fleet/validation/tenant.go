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
			inputs: func(p tenantPolicy) any { return p.Spec.Subjects },
			check:  func(old, cur tenantPolicy, f *feedback) { checkSubjects(specOrZero(old).Subjects, cur, f) },
		},
		{
			inputs: func(p tenantPolicy) any { return p.Spec.RequiredMatchers },
			check: func(old, cur tenantPolicy, f *feedback) {
				path := spec.Child("requiredMatchers")
				checkPolicyField(path, specOrZero(old).RequiredMatchers, cur.Spec.RequiredMatchers, maxMatchers, cur, f)
			},
		},
		{
			inputs: func(p tenantPolicy) any { return p.Spec.NamespaceSelector },
			check: func(_, cur tenantPolicy, f *feedback) {
				path, selector := spec.Child("namespaceSelector"), cur.Spec.NamespaceSelector
				checkPolicyField[string](path, nil, nil, 0, cur, f)
				if selector != nil && len(selector.MatchLabels) == 0 && len(selector.MatchExpressions) == 0 {
					f.warn(path, "is empty: the policy applies to all existing resources in all namespaces")
				}
			},
		},
		{
			inputs: func(p tenantPolicy) any { return p.Spec.AllowedAttributes },
			check: func(old, cur tenantPolicy, f *feedback) {
				checkAllowedAttributes(specOrZero(old).AllowedAttributes, cur, o.attributeLimits(), f)
			},
		},
		{
			inputs: func(p tenantPolicy) any { return p.Spec.CollectorMatchers },
			check: func(old, cur tenantPolicy, f *feedback) {
				checkPolicyField(spec.Child("collectorMatchers"), specOrZero(old).CollectorMatchers, cur.Spec.CollectorMatchers, maxMatchers, cur, f)
			},
		},
	}
}

func specOrZero(old tenantPolicy) fleetmanagementv1alpha1.TenantPolicySpec {
	if old == nil {
		return fleetmanagementv1alpha1.TenantPolicySpec{}
	}
	return old.Spec
}

// checkPolicyField rejects a list whose length exceeds the given limit. If the list is within the limit, checkPolicyField reports the
// errors that tenant.Validate finds under path. It ignores errors in items that were in the list before the update.
func checkPolicyField[T comparable](path *field.Path, before, items []T, limit int, p tenantPolicy, f *feedback) {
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

// broadGroups lists the built-in groups whose members include administrators or controllers, not just tenants.
var broadGroups = []string{"system:authenticated", "system:masters", "system:serviceaccounts"}

func checkSubjects(before []rbacv1.Subject, p tenantPolicy, f *feedback) {
	path := spec.Child("subjects")
	checkPolicyField(path, before, p.Spec.Subjects, maxSubjects, p, f)
	for i, subject := range p.Spec.Subjects {
		if slices.Contains(before, subject) {
			continue
		}
		if subject.APIGroup != "" && subject.APIGroup != rbacv1.GroupName {
			f.errs = append(f.errs, field.NotSupported(path.Index(i).Child("apiGroup"), shorten(subject.APIGroup), []string{"", rbacv1.GroupName}))
		}
		if subject.Kind == rbacv1.GroupKind && slices.Contains(broadGroups, subject.Name) {
			f.warn(path.Index(i).Child("name"), fmt.Sprintf("%s also includes administrators and controllers, and the policy restricts every member of the group except Candor: use a group that contains only tenants", subject.Name))
		}
	}
}

func checkAllowedAttributes(before []fleetmanagementv1alpha1.AllowedAttribute, p tenantPolicy, limits attributes.Limits, f *feedback) {
	path := spec.Child("allowedAttributes")
	checkPolicyField(path, before, p.Spec.AllowedAttributes, maxAllowedAttributes, p, f)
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
