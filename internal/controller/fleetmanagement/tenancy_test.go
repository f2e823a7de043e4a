// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

// tenancyFixture is a Tenancy with three namespaces: one with the label team=a, one with team=b, and one without the label.
type tenancyFixture struct {
	*Tenancy
	client  client.Client
	listErr error
}

func newTenancyFixture(t *testing.T, policies ...*fleetmanagementv1alpha1.TenantPolicy) *tenancyFixture {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := errors.Join(fleetmanagementv1alpha1.AddToScheme(scheme), corev1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	objects := []client.Object{newNamespace("team-a", "a"), newNamespace("team-b", "b"), newNamespace("without-team", "")}
	for _, p := range policies {
		objects = append(objects, p)
	}
	fixture := &tenancyFixture{}
	fixture.client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if fixture.listErr != nil {
				return fixture.listErr
			}
			return c.List(ctx, list, opts...)
		},
	}).Build()
	fixture.Tenancy = &Tenancy{Client: fixture.client}
	return fixture
}

func newNamespace(name, team string) *corev1.Namespace {
	n := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
	if team != "" {
		n.Labels = map[string]string{"team": team}
	}
	return n
}

// newTenantPolicy returns a policy for the user "jane". The policy requires the matcher team=<team> and selects namespaces labeled
// team=<team>. If team is empty, the policy has no namespaceSelector.
func newTenantPolicy(name, team string) *fleetmanagementv1alpha1.TenantPolicy {
	p := &fleetmanagementv1alpha1.TenantPolicy{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name), Generation: 1}}
	p.Spec.Subjects = []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "jane"}}
	p.Spec.RequiredMatchers = []string{`team="` + team + `"`}
	if team != "" {
		p.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"team": team}}
	}
	return p
}

func TestWithoutEnforcementEverythingIsAllowed(t *testing.T) {
	g := NewWithT(t)
	var none *Tenancy
	rules, err := none.Rules(t.Context(), "team-a")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rules.HasPolicies()).To(BeFalse())
	rules, err = none.RulesFor(t.Context(), tenant.User{Name: "jane"}, "team-a")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rules.HasPolicies()).To(BeFalse())
	g.Expect(none.checkMatchers(t.Context(), "team-a", nil)).To(Succeed())
}

func TestNamespaceLabelsSelectPolicies(t *testing.T) {
	fixture := newTenancyFixture(t, newTenantPolicy("a", "a"), newTenantPolicy("everywhere", ""))
	for namespace, want := range map[string]string{
		"team-a": "TenantPolicy a:", "team-b": "", "without-team": "",
	} {
		t.Run(namespace, func(t *testing.T) {
			g := NewWithT(t)
			err := fixture.checkMatchers(t.Context(), namespace, []string{"x=y"})
			if want == "" {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(match.Substrings(want, `team="a"`)))
			f := fault.Of(err, "")
			g.Expect(f.Kind).To(Equal(fault.Terminal))
			g.Expect(f.Reason).To(Equal("TenantForbidden"))
		})
	}
	g := NewWithT(t)
	rules, err := fixture.RulesFor(t.Context(), tenant.User{Name: "jane"}, "team-b")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rules.CheckMatchers(nil)).To(MatchError(ContainSubstring("TenantPolicy everywhere: ")), "a policy without a selector applies to its subjects in all namespaces")
}

func TestUsersWithoutPoliciesAreAllowedInMissingNamespaces(t *testing.T) {
	g := NewWithT(t)
	fixture := newTenancyFixture(t, newTenantPolicy("a", "a"))
	rules, err := fixture.RulesFor(t.Context(), tenant.User{Name: "joe"}, "team-c")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rules.HasPolicies()).To(BeFalse())
	_, err = fixture.RulesFor(t.Context(), tenant.User{Name: "jane"}, "team-c")
	g.Expect(err).To(MatchError(ContainSubstring("team-c")), "a policy can apply to the user in this namespace")
}

func TestPoliciesAreCompiledOncePerGeneration(t *testing.T) {
	g := NewWithT(t)
	p := newTenantPolicy("a", "a")
	fixture := newTenancyFixture(t, p, newTenantPolicy("b", "b"))
	g.Expect(fixture.checkMatchers(t.Context(), "team-a", []string{"team=a"})).To(Succeed())

	p.Spec.RequiredMatchers = []string{"team=other"}
	g.Expect(fixture.client.Update(t.Context(), p)).To(Succeed())
	g.Expect(fixture.checkMatchers(t.Context(), "team-a", []string{"team=a"})).To(Succeed(), "the policy is not compiled again for the same generation")
	p.Generation++
	g.Expect(fixture.client.Update(t.Context(), p)).To(Succeed())
	g.Expect(fixture.checkMatchers(t.Context(), "team-a", []string{"team=a"})).NotTo(Succeed())

	g.Expect(fixture.client.Delete(t.Context(), p)).To(Succeed())
	g.Expect(fixture.checkMatchers(t.Context(), "team-a", nil)).To(Succeed())
	g.Expect(fixture.compiled).To(HaveLen(1), "deleted policies are removed")
}

func TestReadErrorsDenyRequests(t *testing.T) {
	for name, test := range map[string]struct {
		namespace string
		listErr   error
	}{
		"policies":  {"team-b", errors.New("no cache")},
		"namespace": {"team-c", nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			fixture := newTenancyFixture(t, newTenantPolicy("a", "a"))
			fixture.listErr = test.listErr
			err := fixture.checkMatchers(t.Context(), test.namespace, []string{"team=a"})
			g.Expect(err).To(MatchError(golden.Message(t)))
			f := fault.Of(err, "")
			g.Expect(f.Kind).To(Equal(fault.Retry))
			g.Expect(f.Unclear).To(BeTrue(), "the object may be valid")
		})
	}
}

func TestPolicyAndLabelChangesEnqueueAffectedNamespaces(t *testing.T) {
	a, b := newTenantPolicy("p", "a"), newTenantPolicy("p", "b")
	everywhere, users := newTenantPolicy("p", "a"), newTenantPolicy("p", "")
	everywhere.Spec.NamespaceSelector = &metav1.LabelSelector{}
	invalid := newTenantPolicy("p", "a")
	invalid.Spec.RequiredMatchers = []string{"team=="}
	for name, test := range map[string]struct {
		// `before` is nil for a new policy, and `after` is nil for a deleted policy.
		before, after *fleetmanagementv1alpha1.TenantPolicy
		want          []string
	}{
		"new policy":                        {nil, a, []string{"team-a"}},
		"deleted policy":                    {b, nil, []string{"team-b"}},
		"changed policy":                    {a, a, []string{"team-a"}},
		"changed selector":                  {a, b, []string{"team-a", "team-b"}},
		"changed to an empty selector":      {a, everywhere, []string{"team-a", "team-b", "without-team"}},
		"new policy without a selector":     {nil, users, nil},
		"removed selector":                  {a, users, []string{"team-a"}},
		"invalid policy":                    {nil, invalid, []string{"team-a"}},
		"changed policy without a selector": {users, users, nil},
	} {
		t.Run(name, func(t *testing.T) {
			fixture, q := newTenancyFixture(t), newQueue(t)
			h := fixture.policyHandler(listOne)
			switch {
			case test.before == nil:
				h.Create(t.Context(), event.CreateEvent{Object: test.after}, q)
			case test.after == nil:
				h.Delete(t.Context(), event.DeleteEvent{Object: test.before}, q)
			default:
				h.Update(t.Context(), event.UpdateEvent{ObjectOld: test.before, ObjectNew: test.after}, q)
			}
			NewWithT(t).Expect(drainQueue(q)).To(Equal(test.want))
		})
	}
	for name, test := range map[string]struct {
		before, after string
		want          []string
	}{
		"label that a policy selects is added":   {"", "a", []string{"n"}},
		"label that a policy selects is removed": {"a", "", []string{"n"}},
		"another policy selects the namespace":   {"a", "b", []string{"n"}},
		"label that no policy selects":           {"", "c", nil},
		"unrelated label":                        {"a", "a", nil},
	} {
		t.Run(name, func(t *testing.T) {
			fixture, q := newTenancyFixture(t, newTenantPolicy("a", "a"), newTenantPolicy("b", "b"), newTenantPolicy("c", "")), newQueue(t)
			before, after := newNamespace("n", test.before), newNamespace("n", test.after)
			metav1.SetMetaDataLabel(&after.ObjectMeta, "other", "label")
			h := fixture.namespaceHandler(listOne)
			h.Create(t.Context(), event.CreateEvent{Object: before}, q)
			h.Update(t.Context(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, q)
			NewWithT(t).Expect(drainQueue(q)).To(Equal(test.want))
		})
	}
}

// listOne returns a request for one object in a namespace.
func listOne(_ context.Context, namespace string) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: namespace, Name: "x"}}}
}

func newQueue(t *testing.T) requestQueue {
	t.Helper()
	q := workqueue.NewTypedRateLimitingQueue(workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, time.Second))
	t.Cleanup(q.ShutDown)
	return q
}

// drainQueue empties q and returns the sorted namespaces of its requests.
func drainQueue(q requestQueue) []string {
	var all []string
	for q.Len() > 0 {
		request, _ := q.Get()
		all = append(all, request.Namespace)
	}
	slices.Sort(all)
	return all
}

func TestCompactNamespaceKeepsOnlyLabelsAndTimes(t *testing.T) {
	g := NewWithT(t)
	n := namespaceMetadata()
	n.ObjectMeta = metav1.ObjectMeta{
		Name: "n", UID: "1", ResourceVersion: "2", Labels: map[string]string{"team": "a"}, Annotations: map[string]string{"long": "text"},
		ManagedFields: []metav1.ManagedFieldsEntry{{Manager: "kubectl"}}, Finalizers: []string{"x"}, CreationTimestamp: metav1.Unix(1, 0),
	}
	kept, err := CompactNamespace(n)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(kept.(*metav1.PartialObjectMetadata).ObjectMeta).To(Equal(metav1.ObjectMeta{
		Name: "n", UID: "1", ResourceVersion: "2", Labels: map[string]string{"team": "a"}, CreationTimestamp: metav1.Unix(1, 0),
	}))
}
