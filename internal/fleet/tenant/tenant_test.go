// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

type change func(*fleetmanagementv1alpha1.TenantPolicySpec)

// newPolicy returns a policy for the payments group. It requires the matcher team="payments" and selects the payments team's namespaces.
func newPolicy(name string, changes ...change) *fleetmanagementv1alpha1.TenantPolicy {
	p := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: name}}
	p.Spec = fleetmanagementv1alpha1.TenantPolicySpec{
		Subjects:          []rbacv1.Subject{{Kind: "Group", Name: "payments"}},
		RequiredMatchers:  []string{`team="payments"`},
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": "payments"}},
	}
	for _, change := range changes {
		change(&p.Spec)
	}
	return p
}

func withSubjects(all ...rbacv1.Subject) change {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.Subjects = all }
}

func withRequired(texts ...string) change {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.RequiredMatchers = texts }
}

func withSelector(selector *metav1.LabelSelector) change {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.NamespaceSelector = selector }
}

func withCollectors(texts ...string) change {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.CollectorMatchers = texts }
}

// withAllowed returns a function that adds entries to spec.allowedAttributes. The arguments are alternating keys and patterns.
func withAllowed(all ...string) change {
	return func(s *fleetmanagementv1alpha1.TenantPolicySpec) {
		for i := 0; i < len(all); i += 2 {
			s.AllowedAttributes = append(s.AllowedAttributes, fleetmanagementv1alpha1.AllowedAttribute{Key: all[i], ValuePattern: all[i+1]})
		}
	}
}

func withInvalidMatcher(s *fleetmanagementv1alpha1.TenantPolicySpec) {
	s.RequiredMatchers = []string{"team=="}
}

var (
	paymentsLabels = map[string]string{"team": "payments"}
	jane           = User{Name: "jane", Groups: []string{"system:authenticated", "payments"}}
)

func compileAll(all ...*fleetmanagementv1alpha1.TenantPolicy) []Policy {
	policies := make([]Policy, 0, len(all))
	for _, p := range all {
		policy, _ := Compile(p)
		policies = append(policies, policy)
	}
	return policies
}

// newRules returns the rules for the payments team's namespaces.
func newRules(all ...*fleetmanagementv1alpha1.TenantPolicy) Rules {
	return ForNamespace(compileAll(all...), paymentsLabels)
}

func TestPolicyAppliesToItsSubjects(t *testing.T) {
	robot := rbacv1.Subject{Kind: "ServiceAccount", Namespace: "ci", Name: "robot"}
	for name, test := range map[string]struct {
		subject rbacv1.Subject
		user    User
		want    bool
	}{
		"a user":                                    {rbacv1.Subject{Kind: "User", Name: "jane"}, jane, true},
		"another user":                              {rbacv1.Subject{Kind: "User", Name: "jan"}, jane, false},
		"a user with the name of a group":           {rbacv1.Subject{Kind: "User", Name: "payments"}, jane, false},
		"a member of a group":                       {rbacv1.Subject{Kind: "Group", Name: "payments"}, jane, true},
		"a group with the name of a user":           {rbacv1.Subject{Kind: "Group", Name: "jane"}, jane, false},
		"the system:authenticated group":            {rbacv1.Subject{Kind: "Group", Name: "system:authenticated"}, jane, true},
		"another API group":                         {rbacv1.Subject{Kind: "User", Name: "jane", APIGroup: "x"}, jane, true},
		"a service account":                         {robot, User{Name: "system:serviceaccount:ci:robot"}, true},
		"a service account in another namespace":    {robot, User{Name: "system:serviceaccount:cd:robot"}, false},
		"a user with the name of a service account": {robot, User{Name: "robot"}, false},
		"a service account's username":              {rbacv1.Subject{Kind: "User", Name: "system:serviceaccount:ci:robot"}, User{Name: "system:serviceaccount:ci:robot"}, true},
		"a namespace's service account group":       {rbacv1.Subject{Kind: "Group", Name: "system:serviceaccounts:ci"}, User{Name: "system:serviceaccount:ci:robot", Groups: []string{"system:serviceaccounts:ci"}}, true},
		"a username with different case":            {rbacv1.Subject{Kind: "User", Name: "jane"}, User{Name: "Jane"}, false},
		"an empty group":                            {rbacv1.Subject{Kind: "Group", Name: "payments"}, User{Name: "joe", Groups: []string{""}}, false},
		"an empty username":                         {rbacv1.Subject{Kind: "User", Name: "jane"}, User{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			policy, err := Compile(newPolicy("p", withSubjects(test.subject)))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(policy.HasSubject(test.user)).To(Equal(test.want))
			g.Expect(ForUser([]Policy{policy}, test.user, paymentsLabels).HasPolicies()).To(Equal(test.want))
			g.Expect(ForUser([]Policy{policy}, test.user, nil).HasPolicies()).To(BeFalse(), "the policy does not apply in other namespaces")
			g.Expect(ForNamespace([]Policy{policy}, paymentsLabels).HasPolicies()).To(BeTrue(), "the policy applies to existing resources regardless of the user")
		})
	}
}

func TestPolicyAppliesInSelectedNamespaces(t *testing.T) {
	expression := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "team", Operator: "NotIn", Values: []string{"ops"}}}}
	for name, test := range map[string]struct {
		selector     *metav1.LabelSelector
		labels       map[string]string
		user, stored bool
	}{
		"without a selector, it applies only to requests, in all namespaces": {nil, paymentsLabels, true, false},
		"an empty selector selects all namespaces":                           {&metav1.LabelSelector{}, nil, true, true},
		"labels that match":                 {newPolicy("").Spec.NamespaceSelector, paymentsLabels, true, true},
		"labels that do not match":          {newPolicy("").Spec.NamespaceSelector, map[string]string{"team": "ops"}, false, false},
		"an expression that matches":        {expression, paymentsLabels, true, true},
		"an expression that does not match": {expression, map[string]string{"team": "ops"}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			policy, err := Compile(newPolicy("p", withSelector(test.selector)))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(policy.AppliesIn(test.labels)).To(Equal(test.user))
			g.Expect(policy.AppliesToExisting(test.labels)).To(Equal(test.stored))
			g.Expect(ForUser([]Policy{policy}, jane, test.labels).HasPolicies()).To(Equal(test.user))
			g.Expect(ForNamespace([]Policy{policy}, test.labels).HasPolicies()).To(Equal(test.stored))
		})
	}
}

func TestEmptyRulesAllowEverything(t *testing.T) {
	g := NewWithT(t)
	for _, r := range []Rules{{}, ForUser(compileAll(newPolicy("p")), User{Name: "root"}, paymentsLabels), ForNamespace(compileAll(newPolicy("p")), nil)} {
		g.Expect(r.HasPolicies()).To(BeFalse())
		g.Expect(r.InvalidPolicies()).To(Succeed())
		g.Expect(r.CheckSelector(nil, []string{"edge-1"})).To(Succeed())
		g.Expect(r.CheckKey("any")).To(BeEmpty())
		g.Expect(r.CheckAttribute("any", "value")).To(BeEmpty())
		g.Expect(r.CheckCollector("any", nil)).To(BeEmpty())
		g.Expect(r.CheckCollectorID("any")).To(BeEmpty())
	}
}

func TestRequiredMatchersIgnoreFormatting(t *testing.T) {
	required := []string{`team=payments`, `team="payments"`, ` team = payments `}
	for _, text := range required {
		for name, test := range map[string]struct {
			matchers []string
			allowed  bool
		}{
			"without quotes":                   {[]string{`team=payments`}, true},
			"with quotes":                      {[]string{`team="payments"`}, true},
			"with spaces":                      {[]string{`team = payments`}, true},
			"with other matchers":              {[]string{`env!=prod`, `"team"="payments"`}, true},
			"no matchers":                      {nil, false},
			"another value":                    {[]string{`team="payment"`}, false},
			"a longer value":                   {[]string{`team="payments,x"`}, false},
			"an equivalent regular expression": {[]string{`team=~"payments"`}, false},
			"a stricter regular expression":    {[]string{`team=~"pay.*"`, `team!="x"`}, false},
			"a negated matcher":                {[]string{`team!="payments"`}, false},
			"a value with different case":      {[]string{`team="Payments"`}, false},
			"an invalid matcher":               {[]string{`team=="payments"`}, false},
		} {
			t.Run(text+", "+name, func(t *testing.T) {
				err := newRules(newPolicy("p", withRequired(text))).CheckMatchers(test.matchers)
				NewWithT(t).Expect(err == nil).To(Equal(test.allowed), "%v", err)
			})
		}
	}
}

// newExamplePolicies returns two policies that restrict attributes and collectors, and one that does not.
func newExamplePolicies() []*fleetmanagementv1alpha1.TenantPolicy {
	return []*fleetmanagementv1alpha1.TenantPolicy{
		newPolicy("b", withRequired("team=payments", "env = dev"), withAllowed("tier", "gold|silver", "team", "payments"), withCollectors("site=berlin", "collector.id=~edge-.*")),
		newPolicy("a", withAllowed("tier", "bronze", "note", ""), withCollectors("site=paris")),
		newPolicy("c"),
	}
}

func withSite(site string) func(string) string {
	return func(key string) string { return map[string]string{"site": site}[key] }
}

func TestMessagesExplainViolations(t *testing.T) {
	policies := newExamplePolicies()
	rules, basic := newRules(policies...), newRules(newPolicy("p"))
	for name, message := range map[string]string{
		"missing matchers":                             errorText(rules.CheckMatchers([]string{"x=y"})),
		"collector IDs":                                errorText(basic.CheckIDs([]string{"edge-1"})),
		"collector IDs with an allowed matcher":        errorText(basic.CheckSelector([]string{"team=payments"}, []string{"edge-1"})),
		"an attribute that is not allowed":             rules.CheckKey("env"),
		"a value that is not allowed":                  rules.CheckAttribute("tier", "platinum"),
		"a value that contains an allowed one":         rules.CheckAttribute("tier", "gold1"),
		"a value with a trailing newline":              rules.CheckAttribute("tier", "gold\n"),
		"a value allowed for another attribute":        rules.CheckAttribute("env", "gold"),
		"a collector that is not allowed":              rules.CheckCollector("edge-1", withSite("rome")),
		"a collector that matches one of two matchers": rules.CheckCollector("core-1", withSite("berlin")),
		"an ID that is not allowed":                    newRules(policies[0]).CheckCollectorID("core-1"),
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(message).To(And(Not(BeEmpty()), golden.Message(t))) })
	}
}

func TestAllowedValuesHaveNoViolation(t *testing.T) {
	policies := newExamplePolicies()
	rules, basic := newRules(policies...), newRules(newPolicy("p"))
	for name, message := range map[string]string{
		"no collector IDs":                                   errorText(basic.CheckSelector([]string{"team=payments"}, nil)),
		"an allowed attribute":                               rules.CheckKey("tier"),
		"a value that the first policy allows":               rules.CheckAttribute("tier", "silver"),
		"a value that the second policy allows":              rules.CheckAttribute("tier", "bronze"),
		"an attribute with any value":                        rules.CheckAttribute("note", ""),
		"an attribute with any value in one of two policies": newRules(newPolicy("a", withAllowed("tier", "")), newPolicy("b", withAllowed("tier", "x"))).CheckAttribute("tier", "y"),
		"policies that allow all attributes":                 basic.CheckAttribute("any", "value"),
		"a collector that the first policy allows":           rules.CheckCollector("edge-1", withSite("berlin")),
		"a collector that the second policy allows":          rules.CheckCollector("core-1", withSite("paris")),
		"policies that allow all collectors":                 basic.CheckCollector("core-1", withSite("")),
		"an ID that can be allowed":                          newRules(policies[0]).CheckCollectorID("edge-1"),
		"an ID that a policy ignores":                        rules.CheckCollectorID("core-1"),
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(message).To(BeEmpty()) })
	}
}

func TestInvalidPolicyDeniesEverything(t *testing.T) {
	mentionInvalidPolicy := match.Substrings("TenantPolicy bad", `spec.requiredMatchers[0]: Invalid value: "team=="`)
	for name, r := range map[string]Rules{
		"for its subjects":       ForUser(compileAll(newPolicy("bad", withInvalidMatcher), newPolicy("good")), jane, paymentsLabels),
		"for existing resources": newRules(newPolicy("good"), newPolicy("bad", withInvalidMatcher)),
		"with a valid policy":    newRules(newPolicy("another"), newPolicy("bad", withInvalidMatcher, withRequired("team=="), withAllowed("a", ""))),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(r.InvalidPolicies()).To(MatchError(mentionInvalidPolicy))
			g.Expect(r.CheckMatchers([]string{"team=payments"})).To(MatchError(mentionInvalidPolicy))
			g.Expect(r.CheckIDs([]string{"edge-1"})).To(MatchError(mentionInvalidPolicy))
			g.Expect(r.CheckKey("a")).To(mentionInvalidPolicy)
			g.Expect(r.CheckAttribute("a", "b")).To(mentionInvalidPolicy)
			g.Expect(r.CheckCollector("edge-1", func(string) string { return "" })).To(mentionInvalidPolicy)
			g.Expect(r.CheckCollectorID("edge-1")).To(mentionInvalidPolicy)
		})
	}
	g := NewWithT(t)
	g.Expect(ForUser(compileAll(newPolicy("bad", withInvalidMatcher)), User{Name: "root"}, paymentsLabels).HasPolicies()).To(BeFalse(), "the user is not a subject")
	g.Expect(newRules(newPolicy("bad", withInvalidMatcher, withSelector(nil))).HasPolicies()).To(BeFalse(), "the policy does not apply to existing resources")
	invalidSelector := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "team", Operator: "Is"}}}
	g.Expect(ForNamespace(compileAll(newPolicy("bad", withSelector(invalidSelector))), nil).InvalidPolicies()).To(MatchError(ContainSubstring("spec.namespaceSelector")), "the policy applies in all namespaces")
}

func TestErrorsNameTheInvalidField(t *testing.T) {
	for name, test := range map[string]struct {
		change change
		field  string
	}{
		"no subjects":                                        {withSubjects(), "spec.subjects"},
		"a subject without a name":                           {withSubjects(rbacv1.Subject{Kind: "User", Name: " "}), "spec.subjects[0].name"},
		"an unknown kind of subject":                         {withSubjects(rbacv1.Subject{Kind: "Role", Name: "x"}), "spec.subjects[0].kind"},
		"a service account without a namespace":              {withSubjects(rbacv1.Subject{Kind: "ServiceAccount", Name: "x"}), "spec.subjects[0].namespace"},
		"a user with a namespace":                            {withSubjects(rbacv1.Subject{Kind: "User", Name: "x", Namespace: "y"}), "spec.subjects[0].namespace"},
		"a group with a namespace":                           {withSubjects(rbacv1.Subject{Kind: "Group", Name: "x", Namespace: "y"}), "spec.subjects[0].namespace"},
		"no required matchers":                               {withRequired(), "spec.requiredMatchers"},
		"an invalid required matcher":                        {withRequired("a=b", "a"), "spec.requiredMatchers[1]"},
		"an invalid selector":                                {withSelector(&metav1.LabelSelector{MatchLabels: map[string]string{"a": "-"}}), "spec.namespaceSelector"},
		"an attribute without a key":                         {withAllowed("", "x"), "spec.allowedAttributes[0].key"},
		"a reserved attribute":                               {withAllowed("collector.os", ""), "spec.allowedAttributes[0].key"},
		"an invalid value pattern":                           {withAllowed("a", "", "b", "("), "spec.allowedAttributes[1].valuePattern"},
		"a value pattern that is valid only between anchors": {withAllowed("a", "x)|(y"), "spec.allowedAttributes[0].valuePattern"},
		"a value pattern that is too large":                  {withAllowed("a", strings.Repeat("(x?){1000}", 18)), "spec.allowedAttributes[0].valuePattern"},
		"an invalid collector matcher":                       {withCollectors("a=b", "{a=b}"), "spec.collectorMatchers[1]"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			p := newPolicy("p", test.change)
			errs := Validate(&p.Spec)
			g.Expect(errs).To(HaveLen(1))
			g.Expect(errs[0].Field).To(Equal(test.field))
			_, err := Compile(p)
			g.Expect(err).To(MatchError(errs.ToAggregate().Error()))
		})
	}
	NewWithT(t).Expect(Validate(&newPolicy("p", withAllowed("a", "x|y"), withCollectors("a=b")).Spec)).To(BeEmpty())
}

func TestMessagesAreSortedAndBounded(t *testing.T) {
	g := NewWithT(t)
	var many []*fleetmanagementv1alpha1.TenantPolicy
	for i := range 50 {
		n := (i * 7) % 50
		many = append(many, newPolicy(fmt.Sprintf("p-%02d", n), withRequired(fmt.Sprintf("team=t-%02d", n)), withAllowed(fmt.Sprintf("k-%02d", n), "")))
	}
	g.Expect(newRules(many...).CheckMatchers(nil)).To(MatchError(golden.Message(t, "matchers")))
	g.Expect(newRules(many...).CheckKey("x")).To(golden.Message(t, "attributes"))

	long := strings.Repeat("x", 1000)
	g.Expect(len(newRules(newPolicy("p", withAllowed("a", long))).CheckAttribute("a", "b"))).To(BeNumerically("<", 200))
	var bad []*fleetmanagementv1alpha1.TenantPolicy
	for i := range 50 {
		var texts []string
		for j := range 100 {
			texts = append(texts, fmt.Sprintf("%d-%s", j, long))
		}
		bad = append(bad, newPolicy(fmt.Sprintf("p-%02d", i), withRequired(texts...)))
	}
	g.Expect(len(newRules(bad...).InvalidPolicies().Error())).To(BeNumerically("<", 32<<10))
}
