// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package planner

import (
	"maps"
	"strings"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// Facts holds the collector properties that the selectors of syncs and TenantPolicies are matched against. Policies use attributes.Select.
type Facts struct {
	id         string
	Registered bool
	// local holds the attributes that the collector reports. The others field holds the remote attributes set by other clients. Candor's
	// own changes are excluded so that they cannot affect the selection.
	local, others map[string]string
}

// Attribute returns the value of an attribute. Remote attributes take precedence over local attributes, unless the key is reserved.
func (f Facts) Attribute(key string) string {
	if value, exists := f.others[key]; exists && !strings.HasPrefix(key, attributes.ReservedPrefix) {
		return value
	}
	return f.local[key]
}

// Equal reports whether no selector can distinguish f from g.
func (f Facts) Equal(g Facts) bool {
	return f.id == g.id && f.Registered == g.Registered && maps.Equal(f.local, g.local) && maps.Equal(f.others, g.others)
}

// FactsFromStatus builds the facts from a Collector's status.
func FactsFromStatus(c *fleetmanagementv1alpha1.Collector) Facts {
	return Facts{
		id: c.Spec.ID, Registered: c.Status.Registered, local: c.Status.LocalAttributes,
		others: withPreviousValues(c.Status.OtherRemoteAttributes, c.Status.AttributeOwners),
	}
}

// ShownFacts is like FactsFromStatus, but includes Candor's own attributes, as Grafana does.
func ShownFacts(c *fleetmanagementv1alpha1.Collector) Facts {
	shown := make(map[string]string, len(c.Status.OtherRemoteAttributes)+len(c.Status.AttributeOwners))
	maps.Copy(shown, c.Status.OtherRemoteAttributes)
	for _, owner := range c.Status.AttributeOwners {
		shown[owner.Key] = owner.Value
	}
	return Facts{id: c.Spec.ID, Registered: c.Status.Registered, local: c.Status.LocalAttributes, others: shown}
}

// TargetFromStatus describes a collector for attributes.Select. One layer stands for the Collector and all syncs.
func TargetFromStatus(c *fleetmanagementv1alpha1.Collector) attributes.Target {
	outranking := attributes.Layer{Kind: fleetmanagementv1alpha1.OwnerCollector, Attributes: map[string]string{}}
	for _, owner := range c.Status.AttributeOwners {
		if owner.OwnerKind != fleetmanagementv1alpha1.OwnerRemoteAttributePolicy {
			outranking.Attributes[owner.Key] = owner.Value
		}
	}
	return attributes.Target{
		ID: c.Spec.ID, Local: c.Status.LocalAttributes, Remote: ShownFacts(c).others, Owners: c.Status.AttributeOwners,
		Layers: []attributes.Layer{outranking}, Conflict: c.Spec.ConflictPolicy,
	}
}

// FactsFromFleet builds facts from a collector's state in Fleet Management. owned lists the attributes that Candor has set.
func FactsFromFleet(live fleetclient.Collector, owned []fleetmanagementv1alpha1.AttributeOwner) Facts {
	others := live.RemoteAttributes
	if len(owned) > 0 {
		others = maps.Clone(others)
		for _, owner := range owned {
			delete(others, owner.Key)
		}
	}
	return Facts{id: live.ID, Registered: true, local: live.LocalAttributes, others: withPreviousValues(others, owned)}
}

// withPreviousValues returns the attributes in the others map, plus the original value of each attribute that Candor has overwritten. The
// others map is not modified.
func withPreviousValues(others map[string]string, owned []fleetmanagementv1alpha1.AttributeOwner) map[string]string {
	var all map[string]string
	for _, owner := range owned {
		if owner.PreviousValue == nil {
			continue
		}
		if all == nil {
			all = make(map[string]string, len(others)+1)
			maps.Copy(all, others)
		}
		all[owner.Key] = *owner.PreviousValue
	}
	if all == nil {
		return others
	}
	return all
}
