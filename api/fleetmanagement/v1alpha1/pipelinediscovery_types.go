// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ImportMode defines whether imported Pipelines manage the pipelines in Fleet Management or only copy them.
// +kubebuilder:validation:Enum=Adopt;ReadOnly
type ImportMode string

// Import modes.
const (
	ImportAdopt    ImportMode = "Adopt"
	ImportReadOnly ImportMode = "ReadOnly"
)

// RemovalPolicy defines what happens to a resource when its pipeline or collector is removed from Fleet Management.
// +kubebuilder:validation:Enum=Keep;Delete
type RemovalPolicy string

// Removal policies.
const (
	RemovalKeep   RemovalPolicy = "Keep"
	RemovalDelete RemovalPolicy = "Delete"
)

// ConflictReason describes why a discovery cannot create a resource. More values may be added in the future.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type ConflictReason string

// Reasons for conflicts.
const (
	// ConflictNotOwned means that the name is already used by a resource that was not created by a discovery.
	ConflictNotOwned ConflictReason = "NotOwnedByDiscovery"
	// ConflictOwnedByOther means that the name is already used by a resource created by another discovery.
	ConflictOwnedByOther ConflictReason = "OwnedByOtherDiscovery"
	// ConflictName means that Candor cannot derive a valid name, or that the name is already used for another pipeline or collector.
	ConflictName ConflictReason = "NameSanitizationFailed"
)

// PipelineDiscoverySelector selects pipelines in Fleet Management. An empty selector selects all pipelines.
type PipelineDiscoverySelector struct {
	// configType selects pipelines by configuration language. If unset, both Alloy and OpenTelemetry Collector pipelines are selected.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Config type",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Alloy","urn:alm:descriptor:com.tectonic.ui:select:OpenTelemetryCollector"}
	// +optional
	ConfigType *ConfigType `json:"configType,omitempty"`

	// enabled filters pipelines by state. If true, only enabled pipelines are selected. If false, only disabled pipelines are selected. If
	// unset, both are selected.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`
}

// PipelineDiscoveryPolicy defines how a discovery handles removed pipelines.
type PipelineDiscoveryPolicy struct {
	// onPipelineRemoved defines what happens to a Pipeline resource when its pipeline is deleted in Fleet Management. With Delete, Candor
	// deletes the resource. With Keep, Candor marks the resource as stale. However, if the resource manages the pipeline and uses the
	// Correct drift policy, Candor recreates the pipeline instead. A pipeline that stops matching the selector does not count as removed.
	// Defaults to Keep.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="On pipeline removed",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Keep","urn:alm:descriptor:com.tectonic.ui:select:Delete"}
	// +optional
	// +kubebuilder:default=Keep
	OnPipelineRemoved RemovalPolicy `json:"onPipelineRemoved,omitempty"`
}

// PipelineDiscoverySpec defines which pipelines Candor imports from Fleet Management.
type PipelineDiscoverySpec struct {
	// pollInterval is the interval between checks for new and removed pipelines. The minimum is 1m. Defaults to 5m.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Poll interval",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +optional
	// +kubebuilder:default="5m"
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self == '' || self.matches('^\\\\+?(([0-9]+\\\\.?[0-9]*|\\\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+$') && duration(self) >= duration('1m')",message="pollInterval must be a duration of at least 1m, for example 5m"
	PollInterval string `json:"pollInterval,omitempty"`

	// selector specifies which pipelines to import from Fleet Management. If unset, all pipelines are selected.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Selector"
	// +optional
	Selector PipelineDiscoverySelector `json:"selector,omitempty"`

	// targetNamespace is the namespace in which Candor creates Pipelines. This field is immutable. Defaults to the PipelineDiscovery's
	// namespace.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Target namespace",xDescriptors={"urn:alm:descriptor:io.kubernetes:Namespace"}
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$`
	TargetNamespace string `json:"targetNamespace,omitempty"`

	// importMode defines how pipelines are imported. With ReadOnly, each new Pipeline is a read-only copy of a pipeline in Fleet
	// Management. With Adopt, each new Pipeline manages its pipeline. Defaults to ReadOnly.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Import mode",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:ReadOnly","urn:alm:descriptor:com.tectonic.ui:select:Adopt"}
	// +optional
	// +kubebuilder:default=ReadOnly
	ImportMode ImportMode `json:"importMode,omitempty"`

	// policy defines how Candor handles pipelines that have been deleted from Fleet Management.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Policy"
	// +optional
	// +kubebuilder:default={}
	Policy PipelineDiscoveryPolicy `json:"policy,omitzero"`

	// maxShrinkPercent is the maximum percentage of imported Pipelines that Candor can delete or mark as stale in a single sync without
	// approval. Candor can remove up to five Pipelines without approval, unless this field is 0 or Fleet Management returns no pipelines.
	// If this field is 100, approval is never required. Defaults to 20.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Max shrink percent",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:default=20
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MaxShrinkPercent *int32 `json:"maxShrinkPercent,omitempty"`
}

// PipelineConflict describes a pipeline that Candor cannot import.
type PipelineConflict struct {
	// pipelineID is the ID of the pipeline in Fleet Management.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	PipelineID string `json:"pipelineID,omitempty"`

	// crName is the name that Candor would have given the Pipeline resource.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	CRName string `json:"crName,omitempty"`

	// reason is the cause of the conflict: NotOwnedByDiscovery, OwnedByOtherDiscovery or NameSanitizationFailed.
	// +required
	Reason ConflictReason `json:"reason,omitempty"`
}

// PipelineDiscoveryStatus is the result of the last check for new and removed pipelines.
type PipelineDiscoveryStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// lastSyncTime is the time when Candor last polled Fleet Management. To avoid unnecessary writes, this field can lag by up to 30
	// minutes.
	// +optional
	LastSyncTime *metav1.Time `json:"lastSyncTime,omitempty"`

	// lastSuccessTime is the time when Candor last polled Fleet Management successfully. To avoid unnecessary writes, this field can lag by
	// up to 30 minutes.
	// +optional
	LastSuccessTime *metav1.Time `json:"lastSuccessTime,omitempty"`

	// pipelinesObserved is the number of selected pipelines.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Observed"
	// +optional
	// +kubebuilder:validation:Minimum=0
	PipelinesObserved int32 `json:"pipelinesObserved"`

	// pipelinesManaged is the number of selected pipelines whose Pipeline resource is managed by this PipelineDiscovery.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Managed"
	// +optional
	// +kubebuilder:validation:Minimum=0
	PipelinesManaged int32 `json:"pipelinesManaged"`

	// stalePipelines lists the IDs of removed pipelines whose Pipeline resources are marked as stale. The list is sorted alphabetically and
	// limited to 100 items.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	StalePipelines []string `json:"stalePipelines,omitempty"`

	// staleTotal is the number of removed pipelines whose Pipeline resource is marked as stale.
	// +optional
	// +kubebuilder:validation:Minimum=0
	StaleTotal int32 `json:"staleTotal,omitempty"`

	// outOfScope is the number of imported pipelines that no longer match the selector.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OutOfScope int32 `json:"outOfScope,omitempty"`

	// conflicts lists the pipelines that Candor cannot import. The list is sorted alphabetically and limited to 100 items.
	// +optional
	// +listType=map
	// +listMapKey=pipelineID
	// +kubebuilder:validation:MaxItems=100
	Conflicts []PipelineConflict `json:"conflicts,omitempty"`

	// conflictsTotal is the number of pipelines that Candor cannot import.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ConflictsTotal int32 `json:"conflictsTotal"`

	// conditions contains the Ready, Synced and TruncatedConflicts conditions, plus RemovalSuspended while a removal is awaiting approval.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// PipelineDiscovery imports existing pipelines from Fleet Management by creating a Pipeline resource for each one. If you delete the
// PipelineDiscovery, the Pipelines it created are kept.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fmpd,categories={candor,fleet-management}
// +kubebuilder:printcolumn:name="Poll",type=string,JSONPath=`.spec.pollInterval`
// +kubebuilder:printcolumn:name="Mode",type=string,JSONPath=`.spec.importMode`
// +kubebuilder:printcolumn:name="Observed",type=integer,JSONPath=`.status.pipelinesObserved`
// +kubebuilder:printcolumn:name="Managed",type=integer,JSONPath=`.status.pipelinesManaged`
// +kubebuilder:printcolumn:name="Conflicts",type=integer,JSONPath=`.status.conflictsTotal`
// +kubebuilder:printcolumn:name="Last Sync",type=date,JSONPath=`.status.lastSyncTime`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +operator-sdk:csv:customresourcedefinitions:displayName="Pipeline discovery",resources={{Pipeline,v1alpha1,""},{Event,v1,""}}
type PipelineDiscovery struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines which pipelines Candor imports from Fleet Management.
	// +required
	// +kubebuilder:validation:XValidation:rule="(has(self.targetNamespace) ? self.targetNamespace : '') == (has(oldSelf.targetNamespace) ? oldSelf.targetNamespace : '')",message="targetNamespace cannot be changed: create a new discovery"
	Spec PipelineDiscoverySpec `json:"spec"`

	// status describes the result of the last check for new and removed pipelines.
	// +optional
	Status PipelineDiscoveryStatus `json:"status,omitempty"`
}

// PipelineDiscoveryList is a list of PipelineDiscoveries.
// +kubebuilder:object:root=true
type PipelineDiscoveryList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []PipelineDiscovery `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (d *PipelineDiscovery) StatusConditions() *[]metav1.Condition { return &d.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (d *PipelineDiscovery) ObservedGeneration() *int64 { return &d.Status.ObservedGeneration }
