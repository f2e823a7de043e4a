// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConflictPolicy defines what happens to a remote attribute that another client has set.
// +kubebuilder:validation:Enum=Overwrite;Skip;Fail
type ConflictPolicy string

// Conflict policies.
const (
	ConflictOverwrite ConflictPolicy = "Overwrite"
	ConflictSkip      ConflictPolicy = "Skip"
	ConflictFail      ConflictPolicy = "Fail"
)

// ReleasePolicy defines what happens to a remote attribute that is no longer set by any resource.
// +kubebuilder:validation:Enum=Restore;Remove
type ReleasePolicy string

// Release policies.
const (
	ReleaseRestore ReleasePolicy = "Restore"
	ReleaseRemove  ReleasePolicy = "Remove"
)

// OwnerKind is the kind of resource that sets remote attributes. More values may be added in the future.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type OwnerKind string

// Kinds that set remote attributes.
const (
	OwnerExternalAttributeSync OwnerKind = "ExternalAttributeSync"
	OwnerCollector             OwnerKind = "Collector"
	OwnerRemoteAttributePolicy OwnerKind = "RemoteAttributePolicy"
)

// CollectorSpec selects a collector in Fleet Management and defines its settings.
type CollectorSpec struct {
	// id is the ID of the collector in Fleet Management. This field is immutable.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="ID",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('\\\\S')",message="id must not be blank"
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="id cannot be changed: create a new Collector"
	ID string `json:"id,omitempty"`

	// name is the name of the collector in Grafana. If unset, Candor does not change the name.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// enabled controls whether the collector receives remote configuration. If unset, Candor keeps the collector's current setting in Fleet
	// Management.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`

	// remoteAttributes are attributes that Candor sets on the collector. They take precedence over attributes from a RemoteAttributePolicy.
	// Keys can be up to 100 characters long. The maximum value length is set by --attribute-value-max, which defaults to 150 characters.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Remote attributes"
	// +optional
	// +kubebuilder:validation:MaxProperties=100
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) > 0)",message="an attribute key must not be empty"
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) <= 100)",message="an attribute key must be at most 100 characters long"
	// +kubebuilder:validation:XValidation:rule="self.all(k, !k.startsWith('collector.'))",message="keys must not start with \"collector.\", which is reserved for Fleet Management"
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(self[k]) <= 1024)",message="an attribute value must be at most 1024 characters long"
	RemoteAttributes map[string]string `json:"remoteAttributes,omitempty"`

	// conflictPolicy defines what happens if another client has set a remote attribute to a different value. With Overwrite, Candor
	// replaces the other client's value. With Skip, Candor keeps the other client's value. With Fail, Candor leaves all of the collector's
	// attributes unchanged. Defaults to Overwrite.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Conflict policy",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Overwrite","urn:alm:descriptor:com.tectonic.ui:select:Skip","urn:alm:descriptor:com.tectonic.ui:select:Fail"}
	// +optional
	// +kubebuilder:default=Overwrite
	ConflictPolicy ConflictPolicy `json:"conflictPolicy,omitempty"`

	// releasePolicy defines what happens to a remote attribute that is no longer set by any resource. With Restore, Candor reverts the
	// attribute to its original value. With Remove, Candor deletes the attribute. Defaults to Restore.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Release policy",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Restore","urn:alm:descriptor:com.tectonic.ui:select:Remove"}
	// +optional
	// +kubebuilder:default=Restore
	ReleasePolicy ReleasePolicy `json:"releasePolicy,omitempty"`
}

// AttributeOwner identifies the resource that sets a remote attribute.
type AttributeOwner struct {
	// key is the name of the remote attribute, such as "team".
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Key string `json:"key,omitempty"`

	// ownerKind is the kind of resource that sets the attribute.
	// +required
	OwnerKind OwnerKind `json:"ownerKind,omitempty"`

	// ownerName is the namespace and name of the resource that sets the attribute.
	// +required
	// +kubebuilder:validation:MaxLength=512
	OwnerName string `json:"ownerName"`

	// value is the value of the remote attribute, as specified by the owning resource.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Value string `json:"value,omitempty"`

	// pendingValue is set while Candor changes the attribute. Until the result is known, the attribute can have either value or
	// pendingValue, and Candor treats both as its own.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	PendingValue *string `json:"pendingValue,omitempty"`

	// previousValue is the value that the attribute had before Candor replaced it. Candor can restore this value later.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	PreviousValue *string `json:"previousValue,omitempty"`
}

// CollectorStatus is the state of the collector in Fleet Management.
type CollectorStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// registered is true if the collector is registered in Fleet Management.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Registered"
	// +optional
	Registered bool `json:"registered"`

	// lastPing is the time when the collector last contacted Fleet Management. To avoid unnecessary writes, this field can lag
	// by up to two days.
	// +optional
	LastPing *metav1.Time `json:"lastPing,omitempty"`

	// health is the health of the collector in Fleet Management, for example "healthy", "warning" or "error". This field is unset if the
	// Grafana Cloud stack does not support version 2 of the Fleet Management API.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Health"
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Health string `json:"health,omitempty"`

	// configError is the error reported by the collector when it rejects its configuration.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ConfigError string `json:"configError,omitempty"`

	// name is the name of the collector in Grafana.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Name string `json:"name,omitempty"`

	// enabled is true if remote configuration is enabled for the collector.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`

	// collectorType identifies the software that the collector runs: Alloy, OpenTelemetryCollector or Unspecified.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Type"
	// +optional
	// +kubebuilder:validation:MaxLength=64
	CollectorType string `json:"collectorType,omitempty"`

	// createdAt is the time when the collector was created in Fleet Management.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`

	// updatedAt is the time when the collector was last updated in Fleet Management. Candor refreshes this field whenever it refreshes
	// lastPing.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`

	// markedInactiveAt is the time when Fleet Management marked the collector as inactive.
	// +optional
	MarkedInactiveAt *metav1.Time `json:"markedInactiveAt,omitempty"`

	// localAttributes are the attributes that the collector reports. At most 256 attributes are listed.
	// +optional
	// +kubebuilder:validation:MaxProperties=256
	LocalAttributes map[string]string `json:"localAttributes,omitempty"`

	// otherRemoteAttributes are the remote attributes that other clients have set. At most 256 attributes are listed.
	// +optional
	// +kubebuilder:validation:MaxProperties=256
	OtherRemoteAttributes map[string]string `json:"otherRemoteAttributes,omitempty"`

	// effectiveRemoteAttributes are the remote attributes that Candor sets, merged from all resources that apply to the collector.
	// +optional
	// +kubebuilder:validation:MaxProperties=256
	EffectiveRemoteAttributes map[string]string `json:"effectiveRemoteAttributes,omitempty"`

	// attributeOwners shows which resource sets each attribute in effectiveRemoteAttributes.
	// +optional
	// +listType=map
	// +listMapKey=key
	// +kubebuilder:validation:MaxItems=256
	AttributeOwners []AttributeOwner `json:"attributeOwners,omitempty"`

	// conditions contains the Ready and Synced conditions, and may also contain AttributesInvalid and Drifted.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// Collector sets remote attributes on a collector in Grafana Fleet Management and reports the collector's state.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fmcol,categories={candor,fleet-management}
// +kubebuilder:printcolumn:name="ID",type=string,JSONPath=`.spec.id`
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.status.collectorType`
// +kubebuilder:printcolumn:name="Registered",type=boolean,JSONPath=`.status.registered`
// +kubebuilder:printcolumn:name="Health",type=string,JSONPath=`.status.health`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +operator-sdk:csv:customresourcedefinitions:displayName="Collector",resources={{RemoteAttributePolicy,v1alpha1,""},{Event,v1,""}}
type Collector struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec identifies the collector and defines its settings.
	// +required
	Spec CollectorSpec `json:"spec,omitzero"`

	// status is the state of the collector in Fleet Management.
	// +optional
	Status CollectorStatus `json:"status,omitempty"`
}

// CollectorList is a list of Collectors.
// +kubebuilder:object:root=true
type CollectorList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Collector `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (c *Collector) StatusConditions() *[]metav1.Condition { return &c.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (c *Collector) ObservedGeneration() *int64 { return &c.Status.ObservedGeneration }
