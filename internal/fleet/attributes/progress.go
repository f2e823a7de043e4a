// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package attributes

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// Progress counts the attributes of one resource that have arrived, according to the status of the Collectors.
type Progress struct {
	// Priorities maps the layer name of each RemoteAttributePolicy to its priority. It is needed only for the progress of a policy.
	Priorities map[string]int32

	// Each collector that should have attributes, or still has former ones, is in one of these counts. Applied collectors have all
	// attributes. Overridden ones lack some for good, because another resource or client takes precedence.
	Applied, Overridden, Applying, Failed int
	// Attributes is the number of attributes that have arrived, and Collectors is the number of collectors that have any of them.
	Attributes, Collectors int
	// FailedName is the first failed Collector by name. FailedReason is the reason of its Synced condition.
	FailedName, FailedReason string
}

// Add counts a registered Collector. The layer has the attributes for this Collector, or none if the Collector is not selected.
func (p *Progress) Add(layer Layer, c *fleetmanagementv1alpha1.Collector) {
	arrived, overridden := 0, 0
	for key, value := range layer.Attributes {
		owner := findOwner(c, key)
		switch {
		case hasArrived(c, owner, value):
			arrived++
		case p.outranks(owner, layer), isSkipped(c, key):
			overridden++
		}
	}
	p.Attributes += arrived
	if arrived > 0 {
		p.Collectors++
	}
	switch {
	case arrived+overridden < len(layer.Attributes), hasFormerAttribute(c, layer):
		p.addUnfinished(c)
	case overridden > 0:
		p.Overridden++
	case arrived > 0:
		p.Applied++
	}
}

func (p *Progress) addUnfinished(c *fleetmanagementv1alpha1.Collector) {
	synced := meta.FindStatusCondition(c.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
	if synced == nil || synced.Status != metav1.ConditionFalse || synced.Reason == fleetmanagementv1alpha1.ReasonNotRegistered {
		p.Applying++
		return
	}
	if p.Failed == 0 || c.Name < p.FailedName {
		p.FailedName, p.FailedReason = c.Name, synced.Reason
	}
	p.Failed++
}

// IsDone reports whether no collector needs a change.
func (p *Progress) IsDone() bool { return p.Applying+p.Failed == 0 }

func findOwner(c *fleetmanagementv1alpha1.Collector, key string) *fleetmanagementv1alpha1.AttributeOwner {
	for i := range c.Status.AttributeOwners {
		if owner := &c.Status.AttributeOwners[i]; owner.Key == key {
			return owner
		}
	}
	return nil
}

// hasArrived also checks the effective attributes, because an owner is recorded before its value is sent.
func hasArrived(c *fleetmanagementv1alpha1.Collector, owner *fleetmanagementv1alpha1.AttributeOwner, value string) bool {
	return owner != nil && owner.Value == value && owner.PendingValue == nil && hasValue(c.Status.EffectiveRemoteAttributes, owner.Key, value)
}

func (p *Progress) outranks(owner *fleetmanagementv1alpha1.AttributeOwner, layer Layer) bool {
	if owner == nil {
		return false
	}
	priority, exists := p.Priorities[owner.OwnerName]
	if isDeleted := owner.OwnerKind == fleetmanagementv1alpha1.OwnerRemoteAttributePolicy && !exists; isDeleted {
		return false
	}
	return comparePrecedence(Layer{Kind: owner.OwnerKind, Name: owner.OwnerName, Priority: priority}, layer) < 0
}

func isSkipped(c *fleetmanagementv1alpha1.Collector, key string) bool {
	_, isSetByOthers := c.Status.OtherRemoteAttributes[key]
	return isSetByOthers && c.Spec.ConflictPolicy == fleetmanagementv1alpha1.ConflictSkip
}

func hasFormerAttribute(c *fleetmanagementv1alpha1.Collector, layer Layer) bool {
	return slices.ContainsFunc(c.Status.AttributeOwners, func(owner fleetmanagementv1alpha1.AttributeOwner) bool {
		_, isDefined := layer.Attributes[owner.Key]
		return !isDefined && owner.OwnerKind == layer.Kind && owner.OwnerName == layer.Name
	})
}
