// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

// ImmutableKind lists the fields of a kind that the API server refuses to change.
type ImmutableKind struct {
	Group, Kind string
	// Fields has paths such as spec.selector.
	Fields []string
	// defaults maps the keys in and below the Fields to the values that mean the same as no value.
	defaults map[string]any
}

// These fields allow some changes.
const (
	// fieldImmutable fixes itself and the data, but only once it is set.
	fieldImmutable = "immutable"
	// fieldStorage can grow.
	fieldStorage = "spec.resources.requests.storage"
	// fieldClusterIP keeps its value if an update omits it.
	fieldClusterIP = "spec.clusterIP"
	// fieldVersions must keep the storage version.
	fieldVersions = "spec.versions"
)

const rbacGroup = "rbac.authorization.k8s.io"

// ImmutableKinds has the fields that charts are known to change. A spec compares each of them with the API server.
var ImmutableKinds = []ImmutableKind{
	{Kind: "ConfigMap", Fields: []string{fieldImmutable, "data", "binaryData"}, defaults: map[string]any{fieldImmutable: false}},
	{
		Kind: "Secret", Fields: []string{fieldImmutable, "data", "stringData", "type"},
		defaults: map[string]any{fieldImmutable: false, "type": "Opaque"},
	},
	{Kind: "Service", Fields: []string{fieldClusterIP}, defaults: map[string]any{"clusterIP": ""}},
	{
		Kind:     "PersistentVolumeClaim",
		Fields:   []string{"spec.accessModes", "spec.storageClassName", "spec.volumeMode", "spec.selector", "spec.dataSource", fieldStorage},
		defaults: map[string]any{"volumeMode": "Filesystem"},
	},
	{
		Kind:     "PersistentVolume",
		Fields:   []string{"spec.csi", "spec.hostPath", "spec.local", "spec.nfs", "spec.volumeMode"},
		defaults: map[string]any{"volumeMode": "Filesystem", "readOnly": false},
	},
	{Group: "apps", Kind: "Deployment", Fields: []string{"spec.selector"}},
	{Group: "apps", Kind: "DaemonSet", Fields: []string{"spec.selector"}},
	{Group: "apps", Kind: "ReplicaSet", Fields: []string{"spec.selector"}},
	{
		Group: "apps", Kind: "StatefulSet",
		Fields: []string{"spec.selector", "spec.serviceName", "spec.podManagementPolicy", "spec.volumeClaimTemplates"},
		defaults: map[string]any{
			"serviceName": "", "podManagementPolicy": "OrderedReady", "apiVersion": "v1", "kind": "PersistentVolumeClaim", "volumeMode": "Filesystem",
		},
	},
	{Group: "batch", Kind: "Job", Fields: []string{"spec.template", "spec.completionMode"}, defaults: map[string]any{"completionMode": "NonIndexed"}},
	{Group: rbacGroup, Kind: "RoleBinding", Fields: []string{"roleRef.kind", "roleRef.name"}},
	{Group: rbacGroup, Kind: "ClusterRoleBinding", Fields: []string{"roleRef.name"}},
	{
		Group: "storage.k8s.io", Kind: "CSIDriver", Fields: []string{"spec.attachRequired", "spec.volumeLifecycleModes"},
		defaults: map[string]any{"attachRequired": true, "volumeLifecycleModes": []any{"Persistent"}},
	},
	{
		Group: "storage.k8s.io", Kind: "StorageClass", Fields: []string{"provisioner", "parameters", "reclaimPolicy", "volumeBindingMode"},
		defaults: map[string]any{"reclaimPolicy": "Delete", "volumeBindingMode": "Immediate"},
	},
	{
		Group: "scheduling.k8s.io", Kind: "PriorityClass", Fields: []string{"value", "preemptionPolicy"},
		defaults: map[string]any{"preemptionPolicy": "PreemptLowerPriority"},
	},
	{Group: "networking.k8s.io", Kind: "IngressClass", Fields: []string{"spec.controller"}},
	{Group: "node.k8s.io", Kind: "RuntimeClass", Fields: []string{"handler"}},
	{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition", Fields: []string{"spec.scope", "spec.names.kind", fieldVersions}},
}

// HashImmutable returns the value of Object.Immutable for a resource that is not recreated.
func HashImmutable(r Resource) map[string]string {
	apiVersion, _ := r["apiVersion"].(string)
	i := slices.IndexFunc(ImmutableKinds, func(row ImmutableKind) bool { return row.Kind == r["kind"] && row.Group == groupOf(apiVersion) })
	if i < 0 {
		return nil
	}

	hashes := map[string]string{}
	for _, field := range ImmutableKinds[i].Fields {
		hashes[field] = ImmutableKinds[i].hash(r, field)
	}
	return hashes
}

func groupOf(apiVersion string) string {
	group, _ := path.Split(apiVersion)
	return strings.TrimSuffix(group, "/")
}

// hash returns an empty string for a field that is unset or has its default.
func (k ImmutableKind) hash(r Resource, field string) string {
	var value any = r
	var key string
	for key = range strings.SplitSeq(field, ".") {
		fields, _ := value.(map[string]any)
		value = fields[key]
	}

	if field == fieldVersions { // the schemas are large, and can change
		return listVersions(value)
	}

	switch value = k.withoutDefaults(key, value); {
	case value == nil:
		return ""
	case field == fieldStorage: // sizes have an order, and are no secret
		size, _ := resource.ParseQuantity(fmt.Sprint(value))
		return size.String()
	default:
		encoded, _ := json.Marshal(value)
		return HashValue(string(encoded))
	}
}

// listVersions returns the names of a CRD's versions, separated by spaces. The storage version comes first.
func listVersions(versions any) string {
	var names []string
	items, _ := versions.([]any)
	for _, item := range items {
		version, _ := item.(map[string]any)
		name, _ := version["name"].(string)
		if isStorage, _ := version["storage"].(bool); isStorage {
			names = slices.Insert(names, 0, name)
		} else {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

// withoutDefaults returns nil for a value that is empty or the default.
func (k ImmutableKind) withoutDefaults(key string, value any) any {
	if standard, hasDefault := k.defaults[key]; hasDefault && fmt.Sprint(value) == fmt.Sprint(standard) {
		return nil
	}

	switch value := value.(type) {
	case map[string]any:
		kept := map[string]any{}
		for inner := range value {
			if item := k.withoutDefaults(inner, value[inner]); item != nil {
				kept[inner] = item
			}
		}
		if len(kept) == 0 {
			return nil
		}
		return kept
	case []any:
		var kept []any
		for _, item := range value {
			kept = append(kept, k.withoutDefaults("", item))
		}
		if len(kept) == 0 {
			return nil
		}
		return kept
	default:
		return value
	}
}

// Refusal is a change to a Field that the API server would refuse.
type Refusal struct {
	Object
	Field string
}

// ListRefusals compares two renderings. It returns the first changed field of each resource.
func ListRefusals(before, after []Object) []Refusal {
	updated := map[Key]map[string]string{}
	for _, o := range after {
		updated[o.Key()] = o.Immutable
	}

	var refusals []Refusal
	for _, o := range before {
		hashes := updated[o.Key()]
		if hashes == nil { // the resource is deleted or recreated
			continue
		}

		for _, field := range slices.Sorted(maps.Keys(o.Immutable)) {
			if isRefused(field, o.Immutable, hashes) {
				refusals = append(refusals, Refusal{o, field})
				break
			}
		}
	}
	return refusals
}

func isRefused(field string, old, updated map[string]string) bool {
	before, after := old[field], updated[field]

	switch field {
	case fieldImmutable, "data", "binaryData", "stringData":
		return old[fieldImmutable] != "" && after != before
	case fieldStorage:
		oldSize, _ := resource.ParseQuantity(before)
		newSize, _ := resource.ParseQuantity(after)
		return newSize.Cmp(oldSize) < 0
	case fieldVersions: // only the cluster shows whether an earlier version is still stored
		stored, _, _ := strings.Cut(before, " ")
		return stored != "" && !slices.Contains(strings.Fields(after), stored)
	case fieldClusterIP:
		return after != "" && after != before
	default:
		return after != before
	}
}
