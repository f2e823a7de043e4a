// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package planner

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// CompilePolicies returns the policies that can set attributes, sorted for attributes.Select.
func CompilePolicies(all []fleetmanagementv1alpha1.RemoteAttributePolicy, selectors *Selectors, rules tenant.Rules) []attributes.Policy {
	var policies []attributes.Policy
	for i := range all {
		p := &all[i]
		switch selector, err := selectors.Get(p); {
		case !p.DeletionTimestamp.IsZero():
		case err != nil: // an invalid selector must not remove attributes
			policies = append(policies, attributes.Policy{Layer: PolicyLayer(p), Retains: true})
		case rules.CheckSelector(p.Spec.Selector.Matchers, p.Spec.Selector.CollectorIDs) == nil:
			policies = append(policies, CompilePolicy(p, selector))
		}
	}
	attributes.SortPolicies(policies)
	return policies
}

// CompilePolicy combines a policy with its compiled selector.
func CompilePolicy(p *fleetmanagementv1alpha1.RemoteAttributePolicy, s Selector) attributes.Policy {
	return attributes.Policy{Layer: PolicyLayer(p), Selector: s.matcher, IncludesRemote: s.IncludesRemote, Retains: AwaitsRemovalCheck(p)}
}

// PolicyLayer returns the attributes that p defines.
func PolicyLayer(p *fleetmanagementv1alpha1.RemoteAttributePolicy) attributes.Layer {
	return attributes.Layer{
		Kind: fleetmanagementv1alpha1.OwnerRemoteAttributePolicy, Name: layerName(p),
		Priority: p.Spec.Priority, Attributes: p.Spec.Attributes,
	}
}

// AwaitsRemovalCheck reports whether a policy must keep its attributes on the collectors that it no longer selects. Versions that did not
// set the Stalled condition hid Candor's own attributes from the selector, so the same spec can select other collectors after an upgrade.
func AwaitsRemovalCheck(p *fleetmanagementv1alpha1.RemoteAttributePolicy) bool {
	if !p.Spec.Selector.IncludeRemoteAttributes {
		return false
	}
	if stalled := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionStalled); stalled != nil {
		return stalled.Status == metav1.ConditionTrue
	}
	return p.Status.ObservedGeneration == p.Generation
}
