// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

const operator = "system:serviceaccount:candor:manager"

// fakeTenancy is a fake Tenancy that treats every namespace as unlabeled.
type fakeTenancy struct {
	all []tenant.Policy
	err error
	// missing is the name of a namespace that is initially reported as not found. The missingRequests field sets how many lookups fail.
	missing         string
	missingRequests int
	requests        []string
}

func (p *fakeTenancy) RulesFor(_ context.Context, user tenant.User, namespace string) (tenant.Rules, error) {
	p.requests = append(p.requests, namespace)
	if namespace == p.missing && p.missingRequests > 0 {
		p.missingRequests--
		return tenant.Rules{}, apierrors.NewNotFound(schema.GroupResource{Resource: "namespaces"}, namespace)
	}
	return tenant.ForUser(p.all, user, nil), p.err
}

// newFakeTenancy returns a Tenancy with a single policy, which applies to the user "ann" and to all service accounts. The policy requires
// the matcher team="a". It also allows setting the "region" attribute on non-Windows collectors whose ID starts with "a".
func newFakeTenancy(t *testing.T, changes ...func(*fleetmanagementv1alpha1.TenantPolicySpec)) *fakeTenancy {
	t.Helper()
	p := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: "a"}}
	p.Spec = fleetmanagementv1alpha1.TenantPolicySpec{
		Subjects:          []rbacv1.Subject{{Kind: "User", Name: "ann"}, {Kind: "Group", Name: "system:serviceaccounts"}},
		NamespaceSelector: &metav1.LabelSelector{}, // makes the controllers check existing resources
		RequiredMatchers:  []string{`team="a"`},
		AllowedAttributes: []fleetmanagementv1alpha1.AllowedAttribute{{Key: "region", ValuePattern: "eu|us"}},
		CollectorMatchers: []string{`collector.ID=~"a.*"`, `os!=windows`},
	}
	for _, change := range changes {
		change(&p.Spec)
	}
	compiled, _ := tenant.Compile(p)
	return &fakeTenancy{all: []tenant.Policy{compiled}}
}

// requestFrom returns a context that carries an admission request from the named user.
func requestFrom(t testing.TB, name string, groups ...string) context.Context {
	t.Helper()
	return admission.NewContextWithRequest(t.Context(), admission.Request{AdmissionRequest: admissionv1.AdmissionRequest{
		UserInfo: authenticationv1.UserInfo{Username: name, Groups: groups, UID: "1", Extra: map[string]authenticationv1.ExtraValue{"scope": {"x"}}},
	}})
}

func validate[T client.Object](ctx context.Context, v validator[T], old, obj T) error {
	if isNew(old) {
		_, err := v.ValidateCreate(ctx, obj)
		return err
	}
	_, err := v.ValidateUpdate(ctx, old, obj)
	return err
}

func newObjectMeta() metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "team-a", Name: "x"} }

func newSelector(matchers, ids []string) fleetmanagementv1alpha1.PolicySelector {
	return fleetmanagementv1alpha1.PolicySelector{Matchers: matchers, CollectorIDs: ids}
}

func pipelineWithMatchers(matchers ...string) *fleetmanagementv1alpha1.Pipeline {
	p := pipelineWithContents("logging { }")
	p.Spec.Matchers = matchers
	return p
}

func newAttributePolicy(attributes map[string]string, selector fleetmanagementv1alpha1.PolicySelector) *fleetmanagementv1alpha1.RemoteAttributePolicy {
	return &fleetmanagementv1alpha1.RemoteAttributePolicy{
		ObjectMeta: newObjectMeta(), Spec: fleetmanagementv1alpha1.RemoteAttributePolicySpec{Attributes: attributes, Selector: selector},
	}
}

func newAttributeSync(key string, selector fleetmanagementv1alpha1.PolicySelector) *fleetmanagementv1alpha1.ExternalAttributeSync {
	return &fleetmanagementv1alpha1.ExternalAttributeSync{ObjectMeta: newObjectMeta(), Spec: fleetmanagementv1alpha1.ExternalAttributeSyncSpec{
		Schedule: "1h", Selector: selector,
		Source: fleetmanagementv1alpha1.ExternalSource{
			Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: "https://cmdb.example.com"},
		},
		Mapping: fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "id", AttributeFields: map[string]string{key: "field"}},
	}}
}

func newCollector(id string, attributes map[string]string) *fleetmanagementv1alpha1.Collector {
	return &fleetmanagementv1alpha1.Collector{ObjectMeta: newObjectMeta(), Spec: fleetmanagementv1alpha1.CollectorSpec{ID: id, RemoteAttributes: attributes}}
}

func newCollectorDiscovery(target string, matchers, ids []string) *fleetmanagementv1alpha1.CollectorDiscovery {
	return &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: newObjectMeta(), Spec: fleetmanagementv1alpha1.CollectorDiscoverySpec{
		TargetNamespace: target, Selector: fleetmanagementv1alpha1.CollectorDiscoverySelector{Matchers: matchers, CollectorIDs: ids},
	}}
}

func newPipelineDiscovery(target string) *fleetmanagementv1alpha1.PipelineDiscovery {
	return &fleetmanagementv1alpha1.PipelineDiscovery{ObjectMeta: newObjectMeta(), Spec: fleetmanagementv1alpha1.PipelineDiscoverySpec{TargetNamespace: target}}
}

// markRegistered marks a Collector as registered and sets its local "os" attribute.
func markRegistered(c *fleetmanagementv1alpha1.Collector, os string) *fleetmanagementv1alpha1.Collector {
	c.Status.Registered, c.Status.LocalAttributes = true, map[string]string{"os": os}
	return c
}

// bindValidator returns a function that validates old and obj with v. This allows one test table to hold cases for different kinds.
func bindValidator[T client.Object](v func(Options) validator[T], old, obj T) func(context.Context, Options) error {
	return func(ctx context.Context, o Options) error { return validate(ctx, v(o), old, obj) }
}

func TestTenantPoliciesAreEnforced(t *testing.T) {
	type attributes = map[string]string
	region, team, a := attributes{"region": "eu"}, attributes{"team": "b"}, []string{"team = a"}
	annotated := func(p *fleetmanagementv1alpha1.Pipeline, key, value string) *fleetmanagementv1alpha1.Pipeline {
		p.Annotations = map[string]string{key: value}
		return p
	}
	mode, mirror := fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly
	paused := pipelineWithMatchers("team=b")
	paused.Spec.Paused = true
	const (
		matchers = "spec.selector.matchers: Forbidden"
		ids      = "spec.selector.collectorIDs: Forbidden"
	)
	var (
		noPipeline           *fleetmanagementv1alpha1.Pipeline
		noCollector          *fleetmanagementv1alpha1.Collector
		noPolicy             *fleetmanagementv1alpha1.RemoteAttributePolicy
		noSync               *fleetmanagementv1alpha1.ExternalAttributeSync
		noCollectorDiscovery *fleetmanagementv1alpha1.CollectorDiscovery
		noPipelineDiscovery  *fleetmanagementv1alpha1.PipelineDiscovery
	)
	for name, test := range map[string]struct {
		validate func(context.Context, Options) error
		want     []string
	}{
		"Pipeline with a required matcher":                  {validate: bindValidator(pipelineValidator, noPipeline, pipelineWithMatchers("os=linux", "team = a"))},
		"Pipeline with another matcher":                     {bindValidator(pipelineValidator, noPipeline, pipelineWithMatchers("team=b")), []string{"spec.matchers: Forbidden", `team="a"`}},
		"Pipeline without matchers":                         {bindValidator(pipelineValidator, noPipeline, pipelineWithMatchers()), []string{"spec.matchers: Forbidden"}},
		"mirror with another matcher":                       {bindValidator(pipelineValidator, noPipeline, annotated(pipelineWithMatchers("team=b"), mode, mirror)), []string{"spec.matchers: Forbidden"}},
		"annotation of another tenant's Pipeline":           {validate: bindValidator(pipelineValidator, pipelineWithMatchers("team=b"), annotated(pipelineWithMatchers("team=b"), "a", "b"))},
		"update of another tenant's Pipeline":               {bindValidator(pipelineValidator, pipelineWithMatchers("team=b"), paused), []string{"spec.matchers: Forbidden"}},
		"another tenant's mirror that becomes managed":      {bindValidator(pipelineValidator, annotated(pipelineWithMatchers("team=b"), mode, mirror), pipelineWithMatchers("team=b")), []string{"spec.matchers: Forbidden"}},
		"Collector with an allowed attribute":               {validate: bindValidator(collectorValidator, noCollector, newCollector("a-1", region))},
		"Collector with another attribute":                  {bindValidator(collectorValidator, noCollector, newCollector("a-1", team)), []string{"spec.remoteAttributes[team]: Forbidden"}},
		"Collector with another value":                      {bindValidator(collectorValidator, noCollector, newCollector("a-1", attributes{"region": "eu-1"})), []string{"spec.remoteAttributes[region]: Forbidden", "eu|us"}},
		"Collector with another ID":                         {bindValidator(collectorValidator, noCollector, newCollector("b-1", region)), []string{"spec.id: Forbidden"}},
		"Collector with another user's unchanged attribute": {validate: bindValidator(collectorValidator, newCollector("a-1", team), newCollector("a-1", attributes{"team": "b", "region": "eu"}))},
		"registered Collector that matches":                 {validate: bindValidator(collectorValidator, markRegistered(newCollector("a-1", nil), "linux"), markRegistered(newCollector("a-1", region), "linux"))},
		"registered Collector that does not match":          {bindValidator(collectorValidator, markRegistered(newCollector("a-1", nil), "windows"), markRegistered(newCollector("a-1", region), "windows")), []string{"spec.id: Forbidden"}},
		"RemoteAttributePolicy with allowed attributes":     {validate: bindValidator(remoteAttributePolicyValidator, noPolicy, newAttributePolicy(region, newSelector(a, nil)))},
		"RemoteAttributePolicy with another matcher":        {bindValidator(remoteAttributePolicyValidator, noPolicy, newAttributePolicy(region, newSelector([]string{"team=~a"}, nil))), []string{matchers}},
		"RemoteAttributePolicy with collector IDs":          {bindValidator(remoteAttributePolicyValidator, noPolicy, newAttributePolicy(region, newSelector(a, []string{"a-1"}))), []string{ids}},
		"RemoteAttributePolicy with another attribute":      {bindValidator(remoteAttributePolicyValidator, noPolicy, newAttributePolicy(team, newSelector(a, nil))), []string{"spec.attributes[team]: Forbidden"}},
		"RemoteAttributePolicy with a changed selector":     {bindValidator(remoteAttributePolicyValidator, newAttributePolicy(team, newSelector([]string{"os=linux"}, nil)), newAttributePolicy(team, newSelector(a, nil))), []string{"spec.attributes[team]: Forbidden"}},
		"ExternalAttributeSync with allowed attributes":     {validate: bindValidator(externalAttributeSyncValidator, noSync, newAttributeSync("region", newSelector(a, nil)))},
		"ExternalAttributeSync with several violations":     {bindValidator(externalAttributeSyncValidator, noSync, newAttributeSync("team", newSelector(nil, []string{"a-1"}))), []string{matchers, ids, "spec.mapping.attributeFields[team]: Forbidden"}},
		"unchanged ExternalAttributeSync":                   {validate: bindValidator(externalAttributeSyncValidator, newAttributeSync("team", newSelector(nil, []string{"a-1"})), newAttributeSync("team", newSelector(nil, []string{"a-1"})))},
		"CollectorDiscovery with a required matcher":        {validate: bindValidator(collectorDiscoveryValidator, noCollectorDiscovery, newCollectorDiscovery("", a, nil))},
		"CollectorDiscovery with collector IDs":             {bindValidator(collectorDiscoveryValidator, noCollectorDiscovery, newCollectorDiscovery("", a, []string{"a-1"})), []string{ids}},
		"CollectorDiscovery without a selector":             {bindValidator(collectorDiscoveryValidator, noCollectorDiscovery, newCollectorDiscovery("", nil, nil)), []string{matchers}},
		"PipelineDiscovery":                                 {bindValidator(pipelineDiscoveryValidator, noPipelineDiscovery, newPipelineDiscovery("")), []string{"spec: Forbidden"}},
		"unchanged PipelineDiscovery":                       {validate: bindValidator(pipelineDiscoveryValidator, newPipelineDiscovery(""), newPipelineDiscovery(""))},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := Options{Tenancy: newFakeTenancy(t), Self: operator}
			err := test.validate(requestFrom(t, "ann"), o)
			if len(test.want) == 0 {
				g.Expect(err).NotTo(HaveOccurred())
			} else {
				g.Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
				g.Expect(err).To(MatchError(And(match.Substrings(test.want...), golden.Message(t))))
			}
			g.Expect(test.validate(requestFrom(t, "bob"), o)).To(Succeed(), "no policy applies to the user")
			g.Expect(test.validate(requestFrom(t, operator, "system:serviceaccounts"), o)).To(Succeed(), "policies do not apply to Candor")
			g.Expect(test.validate(t.Context(), Options{})).To(Succeed(), "enforcement is disabled")
			if len(test.want) > 0 {
				g.Expect(test.validate(requestFrom(t, "system:serviceaccount:candor:other", "system:serviceaccounts"), o)).NotTo(Succeed(), "policies apply to other service accounts")
			}
		})
	}
}

func TestRequestsAreRejectedIfPoliciesCannotBeChecked(t *testing.T) {
	obj := pipelineWithMatchers("team=a")
	t.Run("policies cannot be listed", func(t *testing.T) {
		g := NewWithT(t)
		err := validate(requestFrom(t, "bob"), pipelineValidator(Options{Tenancy: &fakeTenancy{err: errors.New("no cache")}}), nil, obj)
		g.Expect(apierrors.IsInternalError(err)).To(BeTrue(), "%v", err)
		g.Expect(err).To(MatchError(match.Substrings("team-a", "no cache")))
	})
	t.Run("request without a user", func(t *testing.T) {
		g := NewWithT(t)
		g.Expect(validate(t.Context(), pipelineValidator(Options{Tenancy: newFakeTenancy(t)}), nil, obj)).To(MatchError(golden.Message(t)))
	})
	t.Run("Candor's own username is unknown", func(t *testing.T) {
		g := NewWithT(t)
		g.Expect(validate(requestFrom(t, "", "system:serviceaccounts"), pipelineValidator(Options{Tenancy: newFakeTenancy(t)}), nil, pipelineWithMatchers())).NotTo(Succeed())
	})
	t.Run("invalid policy", func(t *testing.T) {
		g := NewWithT(t)
		broken := newFakeTenancy(t, func(s *fleetmanagementv1alpha1.TenantPolicySpec) { s.RequiredMatchers = []string{"a==b"} })
		v := collectorValidator(Options{Tenancy: broken})
		g.Expect(validate(requestFrom(t, "ann"), v, nil, newCollector("a-1", map[string]string{"region": "eu", "team": "a"}))).To(MatchError(And(
			HavePrefix(`Collector.fleetmanagement.grafana.com "x" is invalid: spec: Forbidden`),
			match.Substrings("TenantPolicy a", "spec.requiredMatchers[0]"))))
		g.Expect(validate(requestFrom(t, "bob"), v, nil, newCollector("a-1", nil))).To(Succeed(), "the policy does not apply to the user")
	})
	t.Run("missing namespace", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			start, all := time.Now(), newFakeTenancy(t)
			all.missing, all.missingRequests = "team-b", 1000
			err := validate(requestFrom(t, "bob"), collectorDiscoveryValidator(Options{Tenancy: all}), nil, newCollectorDiscovery("team-b", []string{"a=b"}, nil))
			g.Expect(apierrors.IsInternalError(err)).To(BeTrue(), "%v", err)
			g.Expect(time.Since(start)).To(Equal(2 * time.Second))
		})
	})
	t.Run("new namespace", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			all := newFakeTenancy(t)
			all.missing, all.missingRequests = "team-a", 10
			g.Expect(validate(requestFrom(t, "bob"), pipelineValidator(Options{Tenancy: all}), nil, obj)).To(Succeed())
		})
	})
}

func TestPoliciesOfBothNamespacesApplyToADiscovery(t *testing.T) {
	g := NewWithT(t)
	for target, want := range map[string][]string{"": {"team-a"}, "team-a": {"team-a"}, "team-b": {"team-a", "team-b"}} {
		all := newFakeTenancy(t)
		g.Expect(validate(requestFrom(t, "bob"), pipelineDiscoveryValidator(Options{Tenancy: all}), nil, newPipelineDiscovery(target))).To(Succeed())
		g.Expect(all.requests).To(Equal(want))
	}
}

func TestObjectsBeingDeletedAreNotChecked(t *testing.T) {
	g := NewWithT(t)
	deleted := pipelineWithMatchers("team=b")
	deleted.Spec.Paused, deleted.DeletionTimestamp = true, &metav1.Time{}
	g.Expect(validate(requestFrom(t, "ann"), pipelineValidator(Options{Tenancy: &fakeTenancy{err: errors.New("no cache")}}), pipelineWithMatchers("team=b"), deleted)).To(Succeed())
}

// A request should take far less than 250 ms, even if only the last TenantPolicy allows it.
func BenchmarkValidateWith500TenantPolicies(b *testing.B) {
	tenancy := &fakeTenancy{}
	for i := range 500 {
		compiled, _ := tenant.Compile(&fleetmanagementv1alpha1.TenantPolicy{
			ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("team-%03d", i)},
			Spec: fleetmanagementv1alpha1.TenantPolicySpec{
				Subjects: []rbacv1.Subject{{Kind: "User", Name: "ann"}}, RequiredMatchers: []string{fmt.Sprintf(`team="%d"`, i), "a=b"},
			},
		})
		tenancy.all = append(tenancy.all, compiled)
	}
	ctx, v, pipeline := requestFrom(b, "ann"), pipelineValidator(Options{Tenancy: tenancy}), pipelineWithMatchers(`team="499"`)
	for b.Loop() {
		if err := validate(ctx, v, nil, pipeline); err != nil {
			b.Fatal(err)
		}
	}
}
