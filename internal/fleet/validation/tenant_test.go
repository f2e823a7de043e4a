// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

type tenantSpec = fleetmanagementv1alpha1.TenantPolicySpec

func newTenantPolicy(changes ...func(*tenantSpec)) *fleetmanagementv1alpha1.TenantPolicy {
	p := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: "team-a"}}
	p.Spec = tenantSpec{Subjects: []rbacv1.Subject{{Kind: "User", Name: "ann"}}, RequiredMatchers: []string{`team="a"`}}
	for _, change := range changes {
		change(&p.Spec)
	}
	return p
}

func withSubjects(all ...rbacv1.Subject) func(*tenantSpec) {
	return func(s *tenantSpec) { s.Subjects = all }
}

func withRequired(matchers ...string) func(*tenantSpec) {
	return func(s *tenantSpec) { s.RequiredMatchers = matchers }
}

func withNamespaces(selector *metav1.LabelSelector) func(*tenantSpec) {
	return func(s *tenantSpec) { s.NamespaceSelector = selector }
}

func withAllowed(attributes ...fleetmanagementv1alpha1.AllowedAttribute) func(*tenantSpec) {
	return func(s *tenantSpec) { s.AllowedAttributes = attributes }
}

func withCollectors(matchers ...string) func(*tenantSpec) {
	return func(s *tenantSpec) { s.CollectorMatchers = matchers }
}

func TestTenantPolicyValidation(t *testing.T) {
	type attribute = fleetmanagementv1alpha1.AllowedAttribute
	broad := rbacv1.Subject{Kind: "Group", Name: "system:serviceaccounts"}
	unknownOperator := metav1.LabelSelectorRequirement{Key: "team", Operator: "Is", Values: []string{"a"}}
	for name, test := range map[string]struct {
		policy       *fleetmanagementv1alpha1.TenantPolicy
		want         []string
		wantWarnings []string
	}{
		"a user": {policy: newTenantPolicy()},
		"all fields": {policy: newTenantPolicy(
			withSubjects(rbacv1.Subject{Kind: "User", APIGroup: rbacv1.GroupName, Name: "ann"}, rbacv1.Subject{Kind: "Group", Name: "team-a"}, rbacv1.Subject{Kind: "ServiceAccount", Namespace: "ci", Name: "deploy"}),
			withRequired(`team="a"`, "team = b"), withNamespaces(&metav1.LabelSelector{MatchLabels: map[string]string{"team": "a"}}),
			withAllowed(attribute{Key: "region", ValuePattern: "eu|us"}, attribute{Key: "note"}), withCollectors(`collector.ID=~"a-.*"`),
		)},
		"no subjects":                           {policy: newTenantPolicy(withSubjects()), want: []string{"spec.subjects: Required value"}},
		"too many subjects":                     {policy: newTenantPolicy(withSubjects(make([]rbacv1.Subject, 1001)...)), want: []string{"spec.subjects: Too many: 1001"}},
		"a subject without a name":              {policy: newTenantPolicy(withSubjects(rbacv1.Subject{Kind: "User", Name: " "})), want: []string{"spec.subjects[0].name: Required value"}},
		"an unknown kind of subject":            {policy: newTenantPolicy(withSubjects(rbacv1.Subject{Kind: "Team", Name: "a"})), want: []string{`spec.subjects[0].kind: Unsupported value: "Team"`}},
		"a user with a namespace":               {policy: newTenantPolicy(withSubjects(rbacv1.Subject{Kind: "User", Name: "ann", Namespace: "a"})), want: []string{`spec.subjects[0].namespace: Invalid value: "a"`}},
		"a service account without a namespace": {policy: newTenantPolicy(withSubjects(rbacv1.Subject{Kind: "ServiceAccount", Name: "deploy"})), want: []string{"spec.subjects[0].namespace: Required value"}},
		"a group that includes administrators":  {policy: newTenantPolicy(withSubjects(broad)), wantWarnings: []string{"spec.subjects[0].name: system:serviceaccounts"}},
		"no matchers":                           {policy: newTenantPolicy(withRequired()), want: []string{"spec.requiredMatchers: Required value"}},
		"an invalid matcher":                    {policy: newTenantPolicy(withRequired("a=b", "a==b")), want: []string{`spec.requiredMatchers[1]: Invalid value: "a==b"`}},
		"too many matchers":                     {policy: newTenantPolicy(withRequired(make([]string, 101)...)), want: []string{"spec.requiredMatchers: Too many: 101"}},
		"an invalid selector": {policy: newTenantPolicy(withNamespaces(&metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{unknownOperator}})), want: []string{
			`spec.namespaceSelector: Invalid value: "Is"`,
		}},
		"an empty selector": {policy: newTenantPolicy(withNamespaces(&metav1.LabelSelector{})), wantWarnings: []string{
			"spec.namespaceSelector:",
		}},
		"an attribute without a key":        {policy: newTenantPolicy(withAllowed(attribute{ValuePattern: "a"})), want: []string{"spec.allowedAttributes[0].key: Required value"}},
		"a subject with another API group":  {policy: newTenantPolicy(withSubjects(rbacv1.Subject{Kind: "User", APIGroup: "foo", Name: "ann"})), want: []string{`spec.subjects[0].apiGroup: Unsupported value: "foo"`}},
		"a reserved attribute":              {policy: newTenantPolicy(withAllowed(attribute{Key: "collector.os"})), want: []string{`spec.allowedAttributes[0].key: Invalid value: "collector.os"`}},
		"a key that is too long":            {policy: newTenantPolicy(withAllowed(attribute{Key: strings.Repeat("k", 101)})), want: []string{"spec.allowedAttributes[0].key: Too long"}},
		"an invalid value pattern":          {policy: newTenantPolicy(withAllowed(attribute{Key: "a", ValuePattern: "("})), want: []string{`spec.allowedAttributes[0].valuePattern: Invalid value: "("`}},
		"a value pattern that is too long":  {policy: newTenantPolicy(withAllowed(attribute{Key: "a", ValuePattern: strings.Repeat("x", 1025)})), want: []string{"spec.allowedAttributes[0].valuePattern: Too long"}},
		"a value pattern that is too large": {policy: newTenantPolicy(withAllowed(attribute{Key: "a", ValuePattern: strings.Repeat("(x?){1000}", 18)})), want: []string{"spec.allowedAttributes[0].valuePattern: Invalid value"}},
		"too many attributes":               {policy: newTenantPolicy(withAllowed(make([]attribute, 101)...)), want: []string{"spec.allowedAttributes: Too many: 101"}},
		"an invalid collector matcher":      {policy: newTenantPolicy(withCollectors("a")), want: []string{`spec.collectorMatchers[0]: Invalid value: "a"`}},
		"too many collector matchers":       {policy: newTenantPolicy(withCollectors(make([]string, 101)...)), want: []string{"spec.collectorMatchers: Too many: 101"}},
		"errors in every field": {policy: newTenantPolicy(withSubjects(), withRequired("a"), withCollectors("b"), withAllowed(attribute{})), want: []string{
			"spec.subjects", "spec.requiredMatchers[0]", "spec.allowedAttributes[0].key", "spec.collectorMatchers[0]",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			warnings, errs := TenantPolicy(nil, test.policy, Options{})
			expectMessages(t, "errors", errorMessages(errs), test.want...)
			expectMessages(t, "warnings", warnings, test.wantWarnings...)
			if _, err := tenant.Compile(test.policy); err != nil {
				g.Expect(errs).NotTo(BeEmpty(), "tenant.Compile must accept all valid policies")
			}
		})
	}
}

func TestUnchangedInvalidFieldsOfATenantPolicyAreAccepted(t *testing.T) {
	type attribute = fleetmanagementv1alpha1.AllowedAttribute
	unknownKind := rbacv1.Subject{Kind: "Team", Name: "a"}
	ann := rbacv1.Subject{Kind: "User", Name: "ann"}
	broken := func(s *tenantSpec) {
		withSubjects(unknownKind)(s)
		withRequired("a==b")(s)
		withAllowed(attribute{Key: "a", ValuePattern: "("})(s)
		withCollectors("a")(s)
		withNamespaces(&metav1.LabelSelector{MatchLabels: map[string]string{"?": "?"}})(s)
	}
	annotated, deleted := newTenantPolicy(broken), newTenantPolicy(broken)
	annotated.Annotations, deleted.DeletionTimestamp = map[string]string{"a": "b"}, &metav1.Time{}
	for name, test := range map[string]struct {
		old, cur *fleetmanagementv1alpha1.TenantPolicy
		want     []string
	}{
		"a new policy": {nil, newTenantPolicy(broken), []string{
			"spec.subjects[0].kind", "spec.requiredMatchers[0]", "spec.namespaceSelector", "spec.allowedAttributes[0].valuePattern", "spec.collectorMatchers[0]",
		}},
		"an annotation":                                {newTenantPolicy(broken), annotated, nil},
		"a policy that is being deleted":               {newTenantPolicy(), deleted, nil},
		"an additional subject before the invalid one": {newTenantPolicy(broken), newTenantPolicy(broken, withSubjects(ann, unknownKind)), nil},
		"an additional invalid subject":                {newTenantPolicy(broken), newTenantPolicy(broken, withSubjects(unknownKind, rbacv1.Subject{Kind: "User"})), []string{"spec.subjects[1].name"}},
		"an additional matcher":                        {newTenantPolicy(broken), newTenantPolicy(broken, withRequired("c=d", "a==b")), nil},
		"an additional attribute":                      {newTenantPolicy(broken), newTenantPolicy(broken, withAllowed(attribute{Key: "b"}, attribute{Key: "a", ValuePattern: "("})), nil},
		"another attribute with the invalid pattern":   {newTenantPolicy(broken), newTenantPolicy(broken, withAllowed(attribute{Key: "b", ValuePattern: "("})), []string{"spec.allowedAttributes[0].valuePattern"}},
		"a removed selector":                           {newTenantPolicy(broken), newTenantPolicy(broken, withNamespaces(nil)), nil},
	} {
		t.Run(name, func(t *testing.T) {
			_, errs := TenantPolicy(test.old, test.cur, Options{})
			var fields []string
			for _, err := range errs {
				fields = append(fields, err.Field)
			}
			NewWithT(t).Expect(fields).To(Equal(test.want), "%v", errorMessages(errs))
		})
	}
}
