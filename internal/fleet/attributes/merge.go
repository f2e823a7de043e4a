// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package attributes merges a collector's remote attributes from multiple resources and plans the operations needed to apply the result in
// Fleet Management.
//
// Fleet Management does not record which client has set an attribute, and any response can be lost. Candor therefore stores each value
// before it sends that value (Plan.OwnersAhead), and later checks whether the value has arrived (Recognize).
package attributes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// ReservedPrefix is the prefix of attributes that only Fleet Management can set.
const ReservedPrefix = "collector."

// Layer contains the attributes that a resource defines for a collector.
type Layer struct {
	Kind fleetmanagementv1alpha1.OwnerKind
	// Name is the resource's name in the form namespace/name.
	Name string
	// Priority ranks resources of the same kind. The highest priority wins, and ties are won by the resource whose Name sorts first.
	Priority   int32
	Attributes map[string]string
}

// precedence lists the kinds from highest to lowest precedence.
var precedence = []fleetmanagementv1alpha1.OwnerKind{
	fleetmanagementv1alpha1.OwnerExternalAttributeSync,
	fleetmanagementv1alpha1.OwnerCollector,
	fleetmanagementv1alpha1.OwnerRemoteAttributePolicy,
}

// Limits restricts the number of attributes on a collector and the length of their keys and values.
type Limits struct {
	// Key and Value are the maximum lengths of keys and values, in characters.
	Key, Value int
	// Total is the maximum number of attributes. Others is the number of attributes that count toward Total but are not defined by the
	// layers.
	Total, Others int
	// Forbidden checks an attribute against the TenantPolicies. It returns the reason for a denial, or an empty string if the attribute is
	// allowed. Optional.
	Forbidden func(key, value string) string
}

// DefaultLimits returns the limits documented by Grafana.
func DefaultLimits() Limits { return Limits{Key: 100, Value: 150, Total: 100} }

// WithValue returns a copy of l with Value set to the given number of characters. If that number is zero, Value is unchanged.
func (l Limits) WithValue(characters int) Limits {
	l.Value = cmp.Or(characters, l.Value)
	return l
}

// WithOthers returns a copy of l in which Others counts the live attributes that are not in any layer but will remain on the collector.
// Such attributes either belong to another client or will be restored to their previous value.
func (l Limits) WithOthers(live map[string]string, owned []fleetmanagementv1alpha1.AttributeOwner, layers []Layer,
	release fleetmanagementv1alpha1.ReleasePolicy,
) Limits {
	removed := make(map[string]bool, len(owned))
	for _, o := range owned {
		restored := o.PreviousValue != nil && release != fleetmanagementv1alpha1.ReleaseRemove
		removed[o.Key] = live[o.Key] == o.Value && !restored
	}
	for key := range live {
		defines := func(layer Layer) bool { _, defined := layer.Attributes[key]; return defined }
		if !removed[key] && !slices.ContainsFunc(layers, defines) {
			l.Others++
		}
	}
	return l
}

// Check returns the reason an attribute is invalid or forbidden, or an empty string if it is allowed. Check does not enforce Total.
func (l Limits) Check(key, value string) string {
	switch {
	case key == "":
		return "a key must not be empty"
	case strings.HasPrefix(key, ReservedPrefix):
		return fmt.Sprintf("a key must not start with %q, which is reserved for Fleet Management", ReservedPrefix)
	case !utf8.ValidString(key) || !utf8.ValidString(value):
		return "keys and values must be valid UTF-8"
	case utf8.RuneCountInString(key) > l.Key:
		return fmt.Sprintf("a key must be at most %d characters long (got %d)", l.Key, utf8.RuneCountInString(key))
	case utf8.RuneCountInString(value) > l.Value:
		return fmt.Sprintf("a value must be at most %d characters long (got %d)", l.Value, utf8.RuneCountInString(value))
	case l.Forbidden != nil:
		return l.Forbidden(key, value)
	default:
		return ""
	}
}

// Merged holds a collector's merged attributes and any problems that Merge found in the layers.
type Merged struct {
	// Attributes maps each key to its value and the resource that defines it.
	Attributes map[string]Claim
	// Invalid lists the attributes that cannot be set, sorted by precedence, then by key. If a lower-precedence layer defines the same key,
	// Merge falls back to that layer's value.
	Invalid []InvalidAttribute
	// Ties lists the attributes for which equally ranked resources define different values, sorted by key.
	Ties []Tie
}

// Claim holds an attribute's value and the resource that defines it.
type Claim struct {
	Kind  fleetmanagementv1alpha1.OwnerKind
	Name  string
	Value string
}

// InvalidAttribute is an attribute that cannot be set.
type InvalidAttribute struct {
	Key    string
	Kind   fleetmanagementv1alpha1.OwnerKind
	Name   string
	Reason string
}

// Tie describes a key for which resources of the same kind and priority define different values.
type Tie struct {
	Key  string
	Kind fleetmanagementv1alpha1.OwnerKind
	// Winner is the name of the resource whose value is used. Others lists the resources that define a different value.
	Winner string
	Others []string
}

// Desired returns the merged attributes as plain key-value pairs.
func (m Merged) Desired() map[string]string {
	desired := make(map[string]string, len(m.Attributes))
	for key, claim := range m.Attributes {
		desired[key] = claim.Value
	}
	return desired
}

// Merge selects one value for each key. ExternalAttributeSyncs have the highest precedence, followed by the Collector and then
// RemoteAttributePolicies. Layers of the same kind are ranked by Priority and then by Name, regardless of their order in the slice.
func Merge(layers []Layer, limits Limits) Merged {
	layers = slices.SortedStableFunc(slices.Values(layers), comparePrecedence)
	merged := Merged{Attributes: map[string]Claim{}}
	winners, ties := map[string]Layer{}, map[string]*Tie{}
	for _, layer := range layers {
		for _, key := range sortedKeys(layer.Attributes) {
			value := layer.Attributes[key]
			winner, defined := winners[key]
			reason := limits.Check(key, value)
			if reason == "" && !defined && len(merged.Attributes)+limits.Others >= limits.Total {
				reason = fmt.Sprintf("a collector can have at most %d attributes", limits.Total)
				if limits.Others > 0 {
					reason += fmt.Sprintf(", including the %d set by other clients", limits.Others)
				}
			}
			switch {
			case reason != "":
				merged.Invalid = append(merged.Invalid, InvalidAttribute{key, layer.Kind, layer.Name, reason})
			case !defined:
				winners[key], merged.Attributes[key] = layer, Claim{layer.Kind, layer.Name, value}
			case winner.Kind == layer.Kind && winner.Priority == layer.Priority && winner.Attributes[key] != value:
				if ties[key] == nil {
					ties[key] = &Tie{Key: key, Kind: layer.Kind, Winner: winner.Name}
				}
				ties[key].Others = append(ties[key].Others, layer.Name)
			}
		}
	}
	for _, key := range sortedKeys(ties) {
		merged.Ties = append(merged.Ties, *ties[key])
	}
	return merged
}

func comparePrecedence(a, b Layer) int {
	return cmp.Or(
		cmp.Compare(slices.Index(precedence, a.Kind), slices.Index(precedence, b.Kind)),
		cmp.Compare(b.Priority, a.Priority),
		cmp.Compare(a.Name, b.Name))
}

func sortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}
