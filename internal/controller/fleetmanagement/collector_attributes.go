// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// planAttributes plans the changes to the live collector's remote attributes. The desired attributes come from c and from the
// RemoteAttributePolicies and ExternalAttributeSyncs in its namespace. If TenantPolicies forbid setting attributes on the collector, the
// third result explains why.
func (s *CollectorSyncer) planAttributes(ctx context.Context, c *fleetmanagementv1alpha1.Collector, live fleetclient.Collector, rules tenant.Rules,
) (plan attributes.Plan, desired attributes.Merged, forbidden string, err error) {
	owned, f := c.Status.AttributeOwners, factsFromFleet(live, c.Status.AttributeOwners)
	var layers []attributes.Layer
	var unknown []string
	if forbidden = rules.CheckCollector(f.id, f.attribute); forbidden == "" {
		if layers, unknown, err = s.buildLayers(ctx, c, f, rules); err != nil {
			return plan, desired, "", err
		}
	}
	limits := s.Limits
	limits.Forbidden = rules.CheckAttribute
	desired = attributes.Merge(layers, limits.WithOthers(live.RemoteAttributes, owned, layers, c.Spec.ReleasePolicy))
	plan = attributes.Diff(desired, live.RemoteAttributes, owned, attributes.Policies{
		Conflict: c.Spec.ConflictPolicy, Release: c.Spec.ReleasePolicy,
		Unknown: func(kind fleetmanagementv1alpha1.OwnerKind, name string) bool {
			return kind == fleetmanagementv1alpha1.OwnerExternalAttributeSync && slices.Contains(unknown, name)
		},
	})
	return plan, desired, forbidden, nil
}

// buildLayers returns one layer for each resource that defines attributes for c. The second result lists the ExternalAttributeSyncs whose
// attributes must not change yet. The layers for those syncs are built from c's status.
func (s *CollectorSyncer) buildLayers(ctx context.Context, c *fleetmanagementv1alpha1.Collector, f facts, rules tenant.Rules,
) (layers []attributes.Layer, unknown []string, err error) {
	layers = []attributes.Layer{{
		Kind: fleetmanagementv1alpha1.OwnerCollector, Name: client.ObjectKeyFromObject(c).String(), Attributes: c.Spec.RemoteAttributes,
	}}
	inNamespace := []client.ListOption{client.InNamespace(c.Namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency}
	var policies fleetmanagementv1alpha1.RemoteAttributePolicyList
	if err := s.Client.List(ctx, &policies, inNamespace...); err != nil {
		return nil, nil, fmt.Errorf("listing the RemoteAttributePolicies in namespace %s: %w", c.Namespace, err)
	}
	for i := range policies.Items {
		p := &policies.Items[i]
		layer := newPolicyLayer(p)
		switch selector, err := s.Selectors.get(p); {
		case !p.DeletionTimestamp.IsZero():
		case err != nil: // an invalid selector must not remove attributes
			layer.Attributes = ownedAttributes(layer, c)
			layers = append(layers, layer)
		case selector.matches(f) && rules.CheckSelector(p.Spec.Selector.Matchers, p.Spec.Selector.CollectorIDs) == nil:
			layers = append(layers, layer)
		}
	}
	var syncs fleetmanagementv1alpha1.ExternalAttributeSyncList
	if err := s.Client.List(ctx, &syncs, inNamespace...); err != nil {
		return nil, nil, fmt.Errorf("listing the ExternalAttributeSyncs in namespace %s: %w", c.Namespace, err)
	}
	for i := range syncs.Items {
		o := &syncs.Items[i]
		layer := newSyncLayer(o)
		keep := func() map[string]string {
			unknown = append(unknown, layer.Name)
			return ownedAttributes(layer, c)
		}
		selector, err := s.Selectors.get(o)
		switch {
		case !o.DeletionTimestamp.IsZero(), err == nil && rules.CheckSelector(o.Spec.Selector.Matchers, o.Spec.Selector.CollectorIDs) != nil:
			continue
		case err == nil && selector.matches(f):
			fetched, isKnown := s.ExternalAttributes.Get(o, f.id)
			if !isKnown {
				fetched = keep()
			}
			layer.Attributes = fetched
		case err == nil && s.ExternalAttributes.CanRemove(o.UID, f.id):
			continue
		default: // the selector is invalid, or the sync has not allowed the removal yet
			layer.Attributes = keep()
		}
		layers = append(layers, layer)
	}
	return layers, unknown, nil
}

// ownedAttributes returns the attributes that c's status records as owned by the given layer.
func ownedAttributes(layer attributes.Layer, c *fleetmanagementv1alpha1.Collector) map[string]string {
	owned := map[string]string{}
	for _, owner := range c.Status.AttributeOwners {
		if owner.OwnerKind == layer.Kind && owner.OwnerName == layer.Name {
			owned[owner.Key] = owner.Value
		}
	}
	return owned
}
