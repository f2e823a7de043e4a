// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package attributes

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
)

// Policies controls how Diff treats existing attributes. Conflict applies to attributes set by other clients and defaults to Overwrite.
// Release applies to attributes that are no longer desired and defaults to Restore.
type Policies struct {
	Conflict fleetmanagementv1alpha1.ConflictPolicy
	Release  fleetmanagementv1alpha1.ReleasePolicy
	// Unknown reports whether the named resource's attributes have yet to be determined. If it returns true, Diff keeps the recorded owners
	// of those attributes and does not correct drift. Optional.
	Unknown func(kind fleetmanagementv1alpha1.OwnerKind, name string) bool
}

// Plan describes the changes to a collector's remote attributes.
type Plan struct {
	// Ops lists the operations to send. Removals come first, and each group is sorted by key. An operation fails if its attribute has
	// changed since the plan was made.
	Ops []client.Op
	// Owners lists the owner that each attribute will have after Ops is applied, sorted by key. Each entry includes the attribute's
	// previous value so that Candor can restore it later.
	Owners []fleetmanagementv1alpha1.AttributeOwner
	// Conflicts lists the sorted keys of attributes that another client has set to a different value. The conflict policy determines
	// whether the plan overwrites these attributes, skips them, or makes no changes at all.
	Conflicts []string

	owned []fleetmanagementv1alpha1.AttributeOwner
	live  map[string]string
}

// Diff plans the changes needed to bring a collector's live remote attributes in line with the desired attributes. The owned argument is
// the result of Recognize. To release all attributes, pass an empty Merged.
//
// Diff ignores attributes that are neither desired nor owned. If an owned attribute is no longer desired, Diff removes it or restores its
// previous value, unless another client has changed it.
func Diff(desired Merged, live map[string]string, owned []fleetmanagementv1alpha1.AttributeOwner, policies Policies) Plan {
	plan := Plan{owned: owned, live: live}
	records := make(map[string]fleetmanagementv1alpha1.AttributeOwner, len(owned))
	owned = withoutPending(owned)
	for _, record := range owned {
		records[record.Key] = record
	}
	for _, key := range sortedKeys(desired.Attributes) {
		value, present := live[key]
		record, recorded := records[key]
		plan.set(key, desired.Attributes[key], liveValue{value, present}, record, recorded, policies)
	}
	if policies.Conflict == fleetmanagementv1alpha1.ConflictFail && len(plan.Conflicts) > 0 {
		return Plan{Owners: owned, Conflicts: plan.Conflicts, owned: plan.owned, live: live}
	}
	for _, record := range owned {
		if _, isDesired := desired.Attributes[record.Key]; !isDesired {
			plan.release(record, live, policies.Release)
		}
	}
	slices.SortStableFunc(plan.Ops, func(a, b client.Op) int {
		return cmp.Or(cmp.Compare(operationOrder(a), operationOrder(b)), cmp.Compare(a.Key, b.Key))
	})
	return plan
}

// Recognize updates stored owners in place. If an attribute has its pending value, the two values change places, so that a revert is
// already recorded. The live attributes must reflect every request that was sent.
func Recognize(owned []fleetmanagementv1alpha1.AttributeOwner, live map[string]string) {
	for i, record := range owned {
		if record.PendingValue != nil && hasValue(live, record.Key, *record.PendingValue) {
			owned[i].Value, owned[i].PendingValue = *record.PendingValue, new(record.Value)
		}
	}
}

func hasValue(attributes map[string]string, key, value string) bool {
	actual, exists := attributes[key]
	return exists && actual == value
}

func withoutPending(owned []fleetmanagementv1alpha1.AttributeOwner) []fleetmanagementv1alpha1.AttributeOwner {
	owned = slices.Clone(owned)
	for i := range owned {
		owned[i].PendingValue = nil
	}
	return owned
}

// liveValue is the value of an attribute in Fleet Management.
type liveValue struct {
	value   string
	present bool
}

// set records the owner of a desired attribute and, if necessary, plans an operation to set the attribute.
func (p *Plan) set(key string, claim Claim, live liveValue, record fleetmanagementv1alpha1.AttributeOwner, recorded bool,
	policies Policies,
) {
	owner := fleetmanagementv1alpha1.AttributeOwner{
		Key: key, OwnerKind: claim.Kind, OwnerName: claim.Name, Value: claim.Value, PreviousValue: record.PreviousValue,
	}
	switch {
	case recorded && (!live.present || live.value != record.Value) && policies.Unknown != nil && policies.Unknown(claim.Kind, claim.Name):
		owner = record
	case !live.present:
		owner.PreviousValue = nil
		p.Ops = append(p.Ops, client.Op{Kind: client.OpAdd, Key: key, Value: claim.Value})
	case live.value == claim.Value:
		if !recorded {
			owner.PreviousValue = &live.value
		}
	case recorded && live.value == record.Value:
		p.Ops = append(p.Ops, client.Op{Kind: client.OpReplace, Key: key, Value: claim.Value, Old: &live.value})
	default:
		p.Conflicts = append(p.Conflicts, key)
		if policies.Conflict == fleetmanagementv1alpha1.ConflictSkip {
			return
		}
		p.Ops = append(p.Ops, client.Op{Kind: client.OpReplace, Key: key, Value: claim.Value, Old: &live.value})
		owner.PreviousValue = &live.value
	}
	p.Owners = append(p.Owners, owner)
}

// release adds the operation that removes an attribute or restores its previous value. Reserved attributes are ignored because Candor never
// sets them.
func (p *Plan) release(record fleetmanagementv1alpha1.AttributeOwner, live map[string]string, policy fleetmanagementv1alpha1.ReleasePolicy) {
	value, present := live[record.Key]
	if !present || value != record.Value || strings.HasPrefix(record.Key, ReservedPrefix) {
		return
	}
	previous := record.PreviousValue
	switch {
	case previous == nil || policy == fleetmanagementv1alpha1.ReleaseRemove:
		p.Ops = append(p.Ops, client.Op{Kind: client.OpRemove, Key: record.Key, Value: value})
	case *previous != value:
		p.Ops = append(p.Ops, client.Op{Kind: client.OpReplace, Key: record.Key, Value: *previous, Old: &value})
	}
}

// OwnersAhead returns the owners to record before Ops is sent, and reports whether they differ from the recorded owners. The result
// is valid whether or not the operations arrive.
func (p Plan) OwnersAhead() (owners []fleetmanagementv1alpha1.AttributeOwner, differ bool) {
	owners = slices.Clone(p.owned)
	for _, o := range p.Owners {
		at := slices.IndexFunc(owners, func(before fleetmanagementv1alpha1.AttributeOwner) bool { return before.Key == o.Key })
		if at < 0 {
			owners, differ = append(owners, o), true
			continue
		}
		record := owners[at]
		if replacesOwnValue := o.Value != record.Value && hasValue(p.live, o.Key, record.Value); replacesOwnValue {
			pending := o.Value
			o = record
			o.PendingValue = &pending
		}
		if o.Value != record.Value || !ptr.Equal(o.PendingValue, record.PendingValue) || !ptr.Equal(o.PreviousValue, record.PreviousValue) {
			owners[at], differ = o, true
		}
	}
	sortOwners(owners)
	return owners, differ
}

// Without returns a copy of p that skips the operations on the given keys. If a skipped attribute still has its recorded value, it keeps
// its recorded owner.
func (p Plan) Without(keys ...string) Plan {
	if len(keys) == 0 {
		return p
	}
	p.Ops = slices.DeleteFunc(slices.Clone(p.Ops), func(op client.Op) bool { return slices.Contains(keys, op.Key) })
	excluded := func(o fleetmanagementv1alpha1.AttributeOwner) bool { return slices.Contains(keys, o.Key) }
	p.Owners = slices.DeleteFunc(slices.Clone(p.Owners), excluded)
	for _, record := range withoutPending(p.owned) {
		if hasValue(p.live, record.Key, record.Value) && excluded(record) {
			p.Owners = append(p.Owners, record)
		}
	}
	sortOwners(p.Owners)
	return p
}

func sortOwners(owners []fleetmanagementv1alpha1.AttributeOwner) {
	slices.SortFunc(owners, func(a, b fleetmanagementv1alpha1.AttributeOwner) int { return cmp.Compare(a.Key, b.Key) })
}

// Apply returns the remote attributes that result from applying ops to the live attributes.
func Apply(live map[string]string, ops []client.Op) map[string]string {
	after := make(map[string]string, len(live)+len(ops))
	maps.Copy(after, live)
	for _, op := range ops {
		if op.Kind == client.OpRemove {
			delete(after, op.Key)
			continue
		}
		after[op.Key] = op.Value
	}
	return after
}

// ChangedKeys returns the keys of the attributes that were added, changed or removed.
func ChangedKeys(before, after map[string]string) []string {
	var changed []string
	for key, value := range after {
		if old, exists := before[key]; !exists || old != value {
			changed = append(changed, key)
		}
	}
	for key := range before {
		if _, exists := after[key]; !exists {
			changed = append(changed, key)
		}
	}
	return changed
}

// Fits reports whether ops can be applied to the live attributes. Keys being added must not exist yet, and keys being replaced or removed
// must have the expected value.
func Fits(live map[string]string, ops []client.Op) bool {
	for _, op := range ops {
		value, present := live[op.Key]
		switch op.Kind {
		case client.OpAdd:
			if present {
				return false
			}
		case client.OpReplace:
			if !present || op.Old != nil && value != *op.Old {
				return false
			}
		case client.OpRemove:
			if !present || op.Value != "" && value != op.Value {
				return false
			}
		}
	}
	return true
}

// operationOrder sorts removals first, so that a collector never exceeds the maximum number of attributes.
func operationOrder(op client.Op) int {
	if op.Kind == client.OpRemove {
		return 0
	}
	return 1
}
