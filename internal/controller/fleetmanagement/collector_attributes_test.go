// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// The manager can stop after fetching records but before updating a Collector's status. After a restart, the manager must rely on the
// collector's remote attributes and the stored statuses.
func TestRestartDuringAttributeUpdateChangesNothing(t *testing.T) {
	owned := func(value string, previous *string) []fleetmanagementv1alpha1.AttributeOwner {
		return []fleetmanagementv1alpha1.AttributeOwner{{
			Key: "team", OwnerKind: fleetmanagementv1alpha1.OwnerExternalAttributeSync, OwnerName: "team/cmdb", Value: value, PreviousValue: previous,
		}}
	}
	x, y, previous := map[string]string{"team": "x"}, map[string]string{"team": "y"}, ptr.To("z")
	for name, test := range map[string]struct {
		// ownedKeys holds the attributes in the ExternalAttributeSync's status. It is nil if the status is truncated.
		ownedKeys      map[string]string
		attributeOwner []fleetmanagementv1alpha1.AttributeOwner
		live           map[string]string
		expectedLive   map[string]string
		expectedOwner  []fleetmanagementv1alpha1.AttributeOwner
	}{
		"y is only in the sync's status":                   {y, owned("x", nil), x, y, owned("y", nil)},
		"y is not stored, because the status is truncated": {nil, owned("x", nil), x, x, owned("x", nil)},
		"the collector and the sync's status have y":       {y, owned("x", nil), y, y, owned("y", nil)},
		"only the collector has y":                         {nil, owned("x", nil), y, y, owned("x", nil)},
		"only the collector has y, and had z before":       {nil, owned("x", previous), y, y, owned("x", previous)},
		"only the collector has lost x":                    {nil, owned("x", nil), map[string]string{"rack": "7"}, map[string]string{"rack": "7"}, owned("x", nil)},
		"the collector and the Collector's status have y":  {nil, owned("y", nil), y, y, owned("y", nil)},
	} {
		for _, policy := range []fleetmanagementv1alpha1.ConflictPolicy{"", fleetmanagementv1alpha1.ConflictSkip, fleetmanagementv1alpha1.ConflictFail} {
			t.Run(fmt.Sprintf("%s, conflictPolicy %q", name, policy), func(t *testing.T) {
				g := NewWithT(t)
				scheme := runtime.NewScheme()
				g.Expect(fleetmanagementv1alpha1.AddToScheme(scheme)).To(Succeed())
				o := newSync()
				if test.ownedKeys != nil {
					o.Status.OwnedKeys = []fleetmanagementv1alpha1.OwnedKeys{{CollectorID: "edge-0000", Attributes: test.ownedKeys}}
				}
				c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "c", UID: "2"}}
				c.Spec.ID, c.Spec.ConflictPolicy, c.Status.AttributeOwners = "edge-0000", policy, test.attributeOwner
				s := &CollectorSyncer{CollectorConfig: CollectorConfig{
					Client:    fake.NewClientBuilder().WithScheme(scheme).WithObjects(o, c).Build(),
					Selectors: &planner.Selectors{}, ExternalAttributes: &extsync.Store{}, Limits: attributes.DefaultLimits(),
				}}
				live := fleetclient.Collector{ID: c.Spec.ID, RemoteAttributes: test.live}
				plan, _, _, err := s.planAttributes(t.Context(), c, live, tenant.Rules{})
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(attributes.Apply(test.live, plan.Ops)).To(Equal(test.expectedLive))
				g.Expect(plan.Owners).To(Equal(test.expectedOwner))
				g.Expect(plan.Conflicts).To(BeEmpty())

				s.ExternalAttributes.SetFetched(o.UID, extsync.Attributes{c.Spec.ID: test.live})
				c.Status.AttributeOwners = plan.Owners
				plan, _, _, err = s.planAttributes(t.Context(), c, live, tenant.Rules{})
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(plan.Ops).To(BeEmpty(), "the next fetch returns the collector's current attributes")
				for _, owner := range plan.Owners {
					if owner.Key == "team" {
						g.Expect(owner.PreviousValue).To(Equal(test.attributeOwner[0].PreviousValue))
					}
				}
			})
		}
	}
}
