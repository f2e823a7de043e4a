// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/match"
)

// reviewer records each SubjectAccessReview and returns a fixed result.
type reviewer struct {
	allowed, denied bool
	err             error
	requests        []authorizationv1.SubjectAccessReviewSpec
}

func (r *reviewer) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	review := o.(*authorizationv1.SubjectAccessReview)
	r.requests = append(r.requests, review.Spec)
	review.Status.Allowed, review.Status.Denied = r.allowed, r.denied
	return r.err
}

func TestTargetNamespaceRequiresPermission(t *testing.T) {
	rejected := []string{"spec.targetNamespace: Forbidden", "ann ", "create", "collectors", "team-b"}
	discovery := newCollectorDiscovery("team-b", nil, nil)
	labeled := newCollectorDiscovery("team-b", nil, nil)
	labeled.Labels = map[string]string{"a": "b"}
	for name, test := range map[string]struct {
		reviewer reviewer
		old, obj *fleetmanagementv1alpha1.CollectorDiscovery
		requests int
		want     []string
	}{
		"user with permission":    {reviewer: reviewer{allowed: true}, obj: discovery, requests: 1},
		"user without permission": {obj: discovery, requests: 1, want: rejected},
		"explicitly denied user":  {reviewer: reviewer{allowed: true, denied: true}, obj: discovery, requests: 1, want: rejected},
		"failed check": {
			reviewer: reviewer{allowed: true, err: errors.New("no authorizer")}, obj: discovery, requests: 1,
			want: []string{"Internal error", "team-b", "no authorizer"},
		},
		"no target namespace":         {obj: newCollectorDiscovery("", nil, nil)},
		"target is its own namespace": {obj: newCollectorDiscovery("team-a", nil, nil)},
		"label update":                {old: discovery, obj: labeled},
		"spec update":                 {old: discovery, obj: newCollectorDiscovery("team-b", []string{"a=b"}, nil), requests: 1, want: rejected},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			err := validate(requestFrom(t, "ann", "team"), collectorDiscoveryValidator(Options{Access: &test.reviewer}), test.old, test.obj)
			g.Expect(test.reviewer.requests).To(HaveLen(test.requests))
			if test.want == nil {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(match.Substrings(test.want...)))
		})
	}
	t.Run("the review contains all of the user's information", func(t *testing.T) {
		g := NewWithT(t)
		r := &reviewer{allowed: true}
		g.Expect(validate(requestFrom(t, "ann", "team"), collectorDiscoveryValidator(Options{Access: r}), nil, discovery)).To(Succeed())
		g.Expect(r.requests).To(Equal([]authorizationv1.SubjectAccessReviewSpec{{
			User: "ann", Groups: []string{"team"}, UID: "1", Extra: map[string]authorizationv1.ExtraValue{"scope": {"x"}},
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: "team-b", Verb: "create", Group: "fleetmanagement.grafana.com", Version: "v1alpha1", Resource: "collectors",
			},
		}}))
	})
	t.Run("a request without a user is rejected", func(t *testing.T) {
		g := NewWithT(t)
		err := validate(t.Context(), pipelineDiscoveryValidator(Options{Access: &reviewer{allowed: true}}), nil, newPipelineDiscovery("team-b"))
		g.Expect(apierrors.IsInternalError(err)).To(BeTrue(), "%v", err)
	})
	t.Run("TenantPolicies are checked before permissions", func(t *testing.T) {
		g := NewWithT(t)
		r := &reviewer{allowed: true}
		g.Expect(validate(requestFrom(t, "ann"), pipelineDiscoveryValidator(Options{Access: r, Tenancy: newFakeTenancy(t)}), nil, newPipelineDiscovery("team-b"))).NotTo(Succeed())
		g.Expect(r.requests).To(BeEmpty())
	})
}

func TestWebhooksValidateEachKind(t *testing.T) {
	g := NewWithT(t)
	g.Expect(validate(t.Context(), pipelineDiscoveryValidator(Options{}), nil, newPipelineDiscovery("Team B"))).To(MatchError(ContainSubstring("spec.targetNamespace: Invalid value")))
	g.Expect(validate(t.Context(), collectorDiscoveryValidator(Options{}), nil, newCollectorDiscovery("", []string{"a"}, nil))).To(MatchError(ContainSubstring("spec.selector.matchers[0]")))
	g.Expect(validate(t.Context(), externalAttributeSyncValidator(Options{}), nil, newAttributeSync("", newSelector(nil, []string{"a"})))).To(MatchError(ContainSubstring("spec.mapping.attributeFields[]")))
	g.Expect(validate(t.Context(), tenantPolicyValidator(Options{}), nil, &fleetmanagementv1alpha1.TenantPolicy{})).To(MatchError(ContainSubstring("spec.subjects: Required value")))
}
