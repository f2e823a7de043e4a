// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package planner decides which remote attributes a collector should have, from its Collector and from the RemoteAttributePolicies and
// ExternalAttributeSyncs that select it. The collector controller and the dry run of a sync both use it, so that they cannot disagree.
package planner

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// Planner plans the remote attributes of the Collectors in one namespace.
type Planner struct {
	Selectors *Selectors
	Store     *extsync.Store
	Limits    attributes.Limits
	Rules     tenant.Rules
	// Policies is the result of CompilePolicies. The Planner does not modify Syncs.
	Policies []attributes.Policy
	Syncs    []fleetmanagementv1alpha1.ExternalAttributeSync
	// Proposed has the records of the syncs whose selectors take effect at once, instead of with their next plan.
	Proposed map[types.UID]extsync.Attributes
}

// Plan plans the changes to the live collector's remote attributes. The desired attributes come from c and from the policies and syncs. If
// TenantPolicies forbid setting attributes on the collector, the third result explains why.
func (p *Planner) Plan(c *fleetmanagementv1alpha1.Collector, live fleetclient.Collector,
) (plan attributes.Plan, desired attributes.Merged, forbidden string) {
	owned, f := c.Status.AttributeOwners, FactsFromFleet(live, c.Status.AttributeOwners)
	limits := p.Limits
	limits.Forbidden = p.Rules.CheckAttribute

	var layers []attributes.Layer
	var unknown []string
	if forbidden = p.Rules.CheckCollector(f.id, f.Attribute); forbidden == "" {
		layers, unknown = p.buildLayers(c, f)
		target := attributes.Target{
			ID: live.ID, Local: live.LocalAttributes, Remote: live.RemoteAttributes, Owners: owned, Layers: layers, Conflict: c.Spec.ConflictPolicy,
		}
		for _, choice := range attributes.Select(p.Policies, target, limits) {
			if len(choice.Attributes) > 0 {
				layers = append(layers, choice.Layer)
			}
		}
	}

	desired = attributes.Merge(layers, limits.WithOthers(live.RemoteAttributes, owned, layers, c.Spec.ReleasePolicy))
	plan = attributes.Diff(desired, live.RemoteAttributes, owned, attributes.Policies{
		Conflict: c.Spec.ConflictPolicy, Release: c.Spec.ReleasePolicy,
		Unknown: func(kind fleetmanagementv1alpha1.OwnerKind, name string) bool {
			return kind == fleetmanagementv1alpha1.OwnerExternalAttributeSync && slices.Contains(unknown, name)
		},
	})
	return plan, desired, forbidden
}

// buildLayers returns the layers of c itself and of the syncs that define attributes for c. The second result lists the syncs whose
// attributes must not change yet. The layers for those syncs are built from c's status.
func (p *Planner) buildLayers(c *fleetmanagementv1alpha1.Collector, f Facts) (layers []attributes.Layer, unknown []string) {
	layers = []attributes.Layer{{
		Kind: fleetmanagementv1alpha1.OwnerCollector, Name: layerName(c), Attributes: c.Spec.RemoteAttributes,
	}}
	for i := range p.Syncs {
		o := &p.Syncs[i]
		layer := SyncLayer(o)
		keep := func() map[string]string {
			unknown = append(unknown, layer.Name)
			return attributes.Owned(layer, c.Status.AttributeOwners)
		}
		selector, err := p.Selectors.Get(o)
		isAssigned := p.Store.Assigned(o.UID)[f.id] != nil // a dry run or a pending approval lets an earlier selection stand
		proposed, isProposed := p.Proposed[o.UID]
		switch {
		case !o.DeletionTimestamp.IsZero(), err == nil && p.Rules.CheckSelector(o.Spec.Selector.Matchers, o.Spec.Selector.CollectorIDs) != nil:
			continue
		case isProposed:
			if selector.Matches(f) {
				layer.Attributes = proposed[f.id]
			}
		case err == nil && selector.Matches(f), isAssigned:
			fetched, isKnown := p.Store.Get(o, f.id)
			if !isKnown {
				fetched = keep()
			}
			layer.Attributes = fetched
		case err == nil && p.Store.CanRemove(o.UID, f.id):
			continue
		default: // the selector is invalid, or the sync has had no plan since a restart
			layer.Attributes = keep()
		}
		layers = append(layers, layer)
	}
	return layers, unknown
}

// maxPredictedPlans limits the plans of one prediction. A plan leads to another only if it removes a value that a selector reads.
const maxPredictedPlans = 5

// Predict returns the remote attributes that a collector has when no plan changes them any longer, and their owners.
func (p *Planner) Predict(cached *fleetmanagementv1alpha1.Collector, live fleetclient.Collector,
) (map[string]string, []fleetmanagementv1alpha1.AttributeOwner) {
	c := *cached
	c.Status.AttributeOwners = slices.Clone(c.Status.AttributeOwners)
	attributes.Recognize(c.Status.AttributeOwners, live.RemoteAttributes)

	for range maxPredictedPlans {
		plan, _, _ := p.Plan(&c, live)
		c.Status.AttributeOwners = plan.Owners
		if len(plan.Ops) == 0 {
			break
		}
		live.RemoteAttributes = attributes.Apply(live.RemoteAttributes, plan.Ops)
	}
	return live.RemoteAttributes, c.Status.AttributeOwners
}

// SyncLayer returns an empty attribute layer for o.
func SyncLayer(o *fleetmanagementv1alpha1.ExternalAttributeSync) attributes.Layer {
	return attributes.Layer{Kind: fleetmanagementv1alpha1.OwnerExternalAttributeSync, Name: layerName(o)}
}

// layerName is stored in status.attributeOwners.
func layerName(o metav1.Object) string { return o.GetNamespace() + "/" + o.GetName() }
