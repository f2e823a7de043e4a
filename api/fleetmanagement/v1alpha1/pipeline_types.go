// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConfigType is the language of a pipeline's contents.
// +kubebuilder:validation:Enum=Alloy;OpenTelemetryCollector
type ConfigType string

// Config types.
const (
	ConfigTypeAlloy ConfigType = "Alloy"
	ConfigTypeOTel  ConfigType = "OpenTelemetryCollector"
)

// SourceType is the kind of source that a pipeline comes from.
// +kubebuilder:validation:Enum=Git;Terraform;Grafana;Kubernetes;Unspecified
type SourceType string

// Source types.
const (
	SourceGit       SourceType = "Git"
	SourceTerraform SourceType = "Terraform"
	SourceGrafana   SourceType = "Grafana"
	// SourceKubernetes is never sent to Fleet Management, which does not support this type.
	SourceKubernetes  SourceType = "Kubernetes"
	SourceUnspecified SourceType = "Unspecified"
)

// AdoptionPolicy defines which existing pipelines a Pipeline adopts.
// +kubebuilder:validation:Enum=Never;IfIdentical;IfUnmanaged;Always
type AdoptionPolicy string

// Adoption policies.
const (
	AdoptNever       AdoptionPolicy = "Never"
	AdoptIfIdentical AdoptionPolicy = "IfIdentical"
	AdoptIfUnmanaged AdoptionPolicy = "IfUnmanaged"
)

// DeletionPolicy defines what happens to the pipeline in Fleet Management when its Pipeline is deleted.
// +kubebuilder:validation:Enum=Delete;Orphan
type DeletionPolicy string

// Deletion policies.
const (
	DeletionDelete DeletionPolicy = "Delete"
	DeletionOrphan DeletionPolicy = "Orphan"
)

// DriftPolicy defines how Candor reacts when another client changes the pipeline in Fleet Management.
// +kubebuilder:validation:Enum=Correct;Warn;Ignore
type DriftPolicy string

// Drift policies.
const (
	DriftCorrect DriftPolicy = "Correct"
	DriftWarn    DriftPolicy = "Warn"
	DriftIgnore  DriftPolicy = "Ignore"
)

// PipelineSource describes where a pipeline comes from.
type PipelineSource struct {
	// type is the kind of source: Git, Terraform or Grafana. If the type is Grafana, the Pipeline is a read-only copy, and
	// Candor never applies it to Fleet Management. With Unspecified, Candor clears the source of an adopted pipeline. The source
	// stays while the drift policy keeps another difference. The value "Kubernetes" is accepted but ignored.
	// +optional
	Type SourceType `json:"type,omitempty"`

	// namespace groups pipelines from the same source, for example all pipelines in a repository. When a tool syncs the source to Fleet
	// Management, the sync deletes any pipelines in this group that are missing from the source.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Namespace string `json:"namespace,omitempty"`
}

// PipelineSpec contains a configuration and selects the collectors that receive it.
// +kubebuilder:validation:XValidation:rule="(has(self.configType) && self.configType == 'OpenTelemetryCollector') || !self.contents.substring(0, size(self.contents) < 4096 ? size(self.contents) : 4096).matches('^(\\\\s|#[^\\\\n]*\\\\n)*(receivers|processors|exporters|connectors|extensions|service)\\\\s*:')",message="contents must not be YAML if configType is Alloy: set configType to OpenTelemetryCollector"
type PipelineSpec struct {
	// name is the name of the pipeline in Fleet Management. The name must be unique within the stack. If you change this field, Candor
	// renames the existing pipeline. Defaults to metadata.name. If you delete a Pipeline, another Pipeline with the same name receives its
	// pipeline and overwrites any drift, unless that Pipeline is a preview or a TenantPolicy forbids the matchers.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Name",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// contents is the configuration, in the language specified by configType.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Contents",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1048576
	// +kubebuilder:validation:XValidation:rule="self.matches('\\\\S')",message="contents must not be blank"
	Contents string `json:"contents,omitempty"`

	// matchers select the collectors that receive the configuration, based on their attributes. Each matcher consists of a key, an
	// operator (=, !=, =~ or !~) and a value. A collector must satisfy every matcher. If the list is empty, Fleet Management might select
	// all collectors or none, so Candor reports only their errors. To select all collectors, use collector.os=~".*".
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Matchers"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	Matchers []string `json:"matchers,omitempty"`

	// enabled controls whether collectors receive the configuration. Defaults to true.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Enabled",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:booleanSwitch"}
	// +optional
	// +kubebuilder:default=true
	Enabled *bool `json:"enabled,omitempty"`

	// configType is the language of the contents field: Alloy or OpenTelemetryCollector (YAML). Defaults to Alloy.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Language"
	// +optional
	// +kubebuilder:default=Alloy
	ConfigType ConfigType `json:"configType,omitempty"`

	// source describes where the pipeline comes from, as shown in Grafana.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!(has(self.type) && self.type in ['Git', 'Terraform', 'Grafana']) || (has(self.__namespace__) && self.__namespace__.matches('\\\\S'))",message="namespace must be set if type is Git, Terraform or Grafana"
	// +kubebuilder:validation:XValidation:rule="(has(self.type) && self.type != 'Unspecified') || !has(self.__namespace__) || size(self.__namespace__) == 0",message="namespace must be empty if type is not set: set type, or remove namespace"
	Source *PipelineSource `json:"source,omitempty"`

	// paused stops Candor from creating or updating the pipeline. If the Pipeline is deleted, deletionPolicy still applies.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Paused",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:booleanSwitch"}
	// +optional
	Paused bool `json:"paused,omitempty"`

	// adoptionPolicy defines whether Candor adopts an existing pipeline with the same name. With Never, Candor does not adopt the pipeline.
	// With IfIdentical, Candor adopts an unmanaged pipeline only if it matches the spec. With IfUnmanaged, Candor adopts any unmanaged
	// pipeline and updates it to match the spec. A pipeline from Git or Terraform requires IfUnmanaged or the same source in the spec.
	// Candor never adopts a pipeline that Grafana or another Pipeline resource manages. Always is a deprecated name for IfUnmanaged.
	// Defaults to IfIdentical.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Adoption policy",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Never","urn:alm:descriptor:com.tectonic.ui:select:IfIdentical","urn:alm:descriptor:com.tectonic.ui:select:IfUnmanaged"}
	// +optional
	// +kubebuilder:default=IfIdentical
	AdoptionPolicy AdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// deletionPolicy defines what happens to the pipeline in Fleet Management when the Pipeline is deleted. With Delete, Candor deletes the
	// pipeline. With Orphan, Candor keeps it. If unset, pipelines that Candor created are deleted, and adopted pipelines are kept.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Deletion policy",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Delete","urn:alm:descriptor:com.tectonic.ui:select:Orphan"}
	// +optional
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`

	// driftPolicy defines how Candor reacts when another client changes the pipeline in Fleet Management. With Correct, Candor reverts the
	// change. With Warn, it sets the Drifted condition. With Ignore, it does nothing. If unset, Candor uses the value of
	// --pipeline-drift-policy, which defaults to Correct. If a difference is older than a migration or an adoption, only Correct in this
	// field reverts it. Otherwise, Candor reports it as with Warn, and the Pipeline is not ready.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Drift policy",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Correct","urn:alm:descriptor:com.tectonic.ui:select:Warn","urn:alm:descriptor:com.tectonic.ui:select:Ignore"}
	// +optional
	DriftPolicy DriftPolicy `json:"driftPolicy,omitempty"`
}

// PipelineDrift describes the most recent drift that Candor has corrected or will correct.
type PipelineDrift struct {
	// detectedTime is the time when Candor detected the change.
	// +optional
	DetectedTime metav1.Time `json:"detectedTime,omitzero"`

	// fields lists the pipeline fields that the other client changed. If the pipeline was deleted, the list contains "pipeline" instead.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=64
	Fields []string `json:"fields,omitempty"`

	// undoneCorrections is the number of consecutive corrections that another client has reverted.
	// +optional
	// +kubebuilder:validation:Minimum=0
	UndoneCorrections int32 `json:"undoneCorrections,omitempty"`

	// retryTime is the time when Candor will next try to correct the drift. This field is set only while Candor is backing off because
	// another client keeps reverting the corrections.
	// +optional
	RetryTime *metav1.Time `json:"retryTime,omitempty"`
}

// ObservedSource is the source of a pipeline as reported by Fleet Management.
type ObservedSource struct {
	// type is the kind of source, for example Git, Terraform or Grafana. More values may be added in the future.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Type string `json:"type,omitempty"`

	// namespace groups pipelines from the same source.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Namespace string `json:"namespace,omitempty"`
}

// ManagedElsewhere describes a pipeline that a Pipeline in another cluster manages.
type ManagedElsewhere struct {
	// cluster is the ID of the other cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Cluster string `json:"cluster,omitempty"`

	// pipeline is the namespace and name of the Pipeline in the other cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Pipeline string `json:"pipeline,omitempty"`

	// id is the ID of the pipeline in Fleet Management.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ID string `json:"id,omitempty"`

	// mismatchTime is the time since which the pipeline has differed from the current spec. This field is unset while they match.
	// +optional
	MismatchTime *metav1.Time `json:"mismatchTime,omitempty"`
}

// PipelineCollectors counts the active collectors that receive a pipeline, grouped by the state that they report.
type PipelineCollectors struct {
	// matched is the number of collectors that receive the pipeline.
	// +required
	// +kubebuilder:validation:Minimum=0
	Matched int32 `json:"matched"`

	// applied is the number of matched collectors that are running their current configuration. This field is unset if no matched collector
	// reports a state. State reporting requires version 2 of the Fleet Management API and Alloy 1.12 or later.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Applied *int32 `json:"applied,omitempty"`

	// applying is the number of matched collectors that have not confirmed their current configuration yet. A collector's report
	// counts from 2 minutes after a change. The change can be to the pipeline or to an attribute in its matchers. Collectors that report
	// only a failed poll are included.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Applying *int32 `json:"applying,omitempty"`

	// failed is the number of matched collectors whose configuration failed to load with an error that Candor attributes to this
	// pipeline.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failed *int32 `json:"failed,omitempty"`

	// unattributed is the number of matched collectors whose configuration failed to load with an error that Candor attributes to
	// another pipeline or to none.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unattributed *int32 `json:"unattributed,omitempty"`

	// unhealthy is the number of applied collectors whose health is "error". The cause can be any of their pipelines, so these collectors
	// do not change the status of the Applied condition.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unhealthy *int32 `json:"unhealthy,omitempty"`

	// silent is the number of matched collectors that have not contacted Fleet Management for 15 minutes. A collector that stopped
	// while loading or rejecting the pipeline keeps that state instead. A rejection counts only until a pipeline that can have caused
	// it changes.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Silent int32 `json:"silent,omitempty"`

	// lost is the number of silent collectors that stopped within 15 minutes after the pipeline's last change, less the new collectors that
	// run the pipeline in their place. If more than 10% of the collectors are lost, the Applied condition is not True.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Lost int32 `json:"lost,omitempty"`

	// errors lists up to three errors that Candor attributes to this pipeline, most frequent first. An error remains after a failed poll
	// and after its collector stops. Candor removes an error when the pipeline changes, when the collector reports another result, or when
	// a new collector runs the pipeline in place of the stopped one. If the collector is deleted or no longer matches, a result from
	// another collector also removes the error. An error with several suspects waits for a stopped collector only until one of
	// them changes.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	Errors []PipelineError `json:"errors,omitempty"`

	// unattributedErrors lists up to three errors that Candor attributes to another pipeline or to none, most frequent first. An error
	// remains after a failed poll. If its collector has stopped, the error remains until one of the collector's pipelines changes, or the
	// collector is replaced or deleted.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	UnattributedErrors []PipelineError `json:"unattributedErrors,omitempty"`

	// supersededTime is the latest heartbeat of the silent collectors whose errors have ended with a change. It keeps those errors from
	// returning after a restart. This field is internal to Candor.
	// +optional
	SupersededTime *metav1.Time `json:"supersededTime,omitempty"`
}

// PipelineError is an error that collectors report for a pipeline.
type PipelineError struct {
	// message is the text of the error, as reported by the collectors. If a pipeline of another namespace can be the cause, or if a
	// TenantPolicy applies and another pipeline can be the cause, Candor hides the text.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message"`

	// collectors is the number of collectors that report the error.
	// +required
	// +kubebuilder:validation:Minimum=1
	Collectors int32 `json:"collectors,omitempty"`

	// exampleCollectorID is the ID of a collector that reports the error.
	// +required
	// +kubebuilder:validation:MaxLength=512
	ExampleCollectorID string `json:"exampleCollectorID"`

	// suspects is the number of pipelines that changed just before the collector began to fail, any of which can be the cause. This field
	// is set only if this pipeline is one of several suspects.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Suspects int32 `json:"suspects,omitempty"`

	// foreign is true if a pipeline of another namespace can have caused the error. This field is internal to Candor.
	// +optional
	Foreign bool `json:"foreign,omitempty"`

	// checksum is set if the text is hidden. It is one byte of the text's hash, which distinguishes errors but is too short to confirm a
	// guess of the text. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=2
	Checksum string `json:"checksum,omitempty"`

	// attribution names the pipelines that can have caused the error, so that Candor still has them after a restart. This field is
	// internal to Candor.
	// +optional
	Attribution *ErrorAttribution `json:"attribution,omitempty"`
}

// ErrorAttribution records the pipelines to which Candor has attributed an error.
type ErrorAttribution struct {
	// pipelineIDs lists the IDs of the pipelines in Fleet Management.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	PipelineIDs []string `json:"pipelineIDs,omitempty"`

	// collectorID is the ID of a collector whose reports have led to the attribution.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	CollectorID string `json:"collectorID,omitempty"`

	// startTime is the time of the first heartbeat with the error.
	// +optional
	StartTime metav1.Time `json:"startTime,omitzero"`
}

// PipelineStatus is the state of the pipeline in Fleet Management.
type PipelineStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// stack identifies the Fleet Management stack that the status describes. If the credentials are changed to point to another stack,
	// Candor treats the Pipeline as new and applies it to that stack.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Stack string `json:"stack,omitempty"`

	// id is the ID of the pipeline in Fleet Management.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Fleet ID"
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ID string `json:"id,omitempty"`

	// syncedName is the name of the pipeline in Fleet Management.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	SyncedName string `json:"syncedName,omitempty"`

	// refusedName is the name with the prefix of the name scope, if Fleet Management has refused it. Candor then replaces the dots and other
	// special characters with underscores.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	RefusedName string `json:"refusedName,omitempty"`

	// syncedHash is the SHA-256 hash of the pipeline that was last applied. For a read-only copy, it is the hash of the original. This
	// field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	SyncedHash string `json:"syncedHash,omitempty"`

	// adopted is true if Candor adopted a pipeline that already existed in Fleet Management.
	// +optional
	Adopted bool `json:"adopted,omitempty"`

	// inherited is true from a migration or an adoption until the pipeline first matches the spec. In that time, Candor reverts a
	// difference only if spec.driftPolicy is Correct. This field is internal to Candor.
	// +optional
	Inherited bool `json:"inherited,omitempty"`

	// adoptionBlockedGeneration is set if the spec has not changed since Candor was upgraded from a version in which IfUnmanaged did not
	// overwrite pipelines. While this field equals metadata.generation, Candor adopts only an identical pipeline. The exception is a
	// pipeline that another client deleted and recreated, which the Correct drift policy still overwrites. This field is internal to
	// Candor.
	// +optional
	// +kubebuilder:validation:Minimum=0
	AdoptionBlockedGeneration int64 `json:"adoptionBlockedGeneration,omitempty"`

	// managedElsewhere is set while a Pipeline in another cluster manages the pipeline with this name.
	// +optional
	ManagedElsewhere *ManagedElsewhere `json:"managedElsewhere,omitempty"`

	// createdAt is the time when the pipeline was created in Fleet Management.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`

	// updatedAt is the time when the pipeline was last changed in Fleet Management.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`

	// source describes where the pipeline comes from, as reported by Fleet Management.
	// +optional
	Source *ObservedSource `json:"source,omitempty"`

	// drift describes the most recent change by another client that Candor has corrected or will correct.
	// +optional
	Drift *PipelineDrift `json:"drift,omitempty"`

	// collectors summarizes the state of the collectors that receive the pipeline. Small changes do not trigger a status update, so each
	// count can differ from the actual value by up to 1% of the total.
	// +optional
	Collectors *PipelineCollectors `json:"collectors,omitempty"`

	// conditions contains the Ready and Synced conditions, and may also contain Applied, Paused, Drifted and Validated.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// Pipeline is a configuration pipeline in Grafana Fleet Management. It defines a configuration and selects the collectors that receive it.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fmp,categories={candor,fleet-management}
// +kubebuilder:printcolumn:name="Enabled",type=boolean,JSONPath=`.spec.enabled`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Matched",type=integer,JSONPath=`.status.collectors.matched`
// +kubebuilder:printcolumn:name="Applied",type=integer,JSONPath=`.status.collectors.applied`
// +kubebuilder:printcolumn:name="Failed",type=integer,JSONPath=`.status.collectors.failed`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Drifted",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Drifted")].status`
// +kubebuilder:printcolumn:name="Paused",type=boolean,priority=1,JSONPath=`.spec.paused`
// +kubebuilder:printcolumn:name="Config Type",type=string,priority=1,JSONPath=`.spec.configType`
// +kubebuilder:printcolumn:name="Source",type=string,priority=1,JSONPath=`.spec.source.type`
// +kubebuilder:printcolumn:name="Fleet ID",type=string,priority=1,JSONPath=`.status.id`
// +operator-sdk:csv:customresourcedefinitions:displayName="Pipeline",resources={{Event,v1,""}}
type Pipeline struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the configuration and the collectors that receive it.
	// +required
	Spec PipelineSpec `json:"spec,omitzero"`

	// status is the state of the pipeline in Fleet Management.
	// +optional
	Status PipelineStatus `json:"status,omitempty"`
}

// PipelineList is a list of Pipelines.
// +kubebuilder:object:root=true
type PipelineList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Pipeline `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (p *Pipeline) StatusConditions() *[]metav1.Condition { return &p.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (p *Pipeline) ObservedGeneration() *int64 { return &p.Status.ObservedGeneration }
