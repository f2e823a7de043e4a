// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConflictHandling defines what happens during discovery if the name for a new resource is already taken.
// +kubebuilder:validation:Enum=Skip
type ConflictHandling string

// ConflictHandlingSkip leaves the existing resource unchanged.
const ConflictHandlingSkip ConflictHandling = "Skip"

// CollectorDiscoverySelector selects collectors in Fleet Management. An empty selector selects all collectors.
type CollectorDiscoverySelector struct {
	// matchers select collectors by their local and remote attributes. Each matcher consists of a key, an operator (=, !=, =~ or !~) and a
	// value. Regular expressions must match the entire value. Missing attributes are treated as empty. A collector must satisfy every
	// matcher.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	Matchers []string `json:"matchers,omitempty"`

	// collectorIDs lists the IDs of collectors to select even if they do not satisfy the matchers.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=512
	// +kubebuilder:validation:items:XValidation:rule="self.matches('\\\\S')",message="an ID must not be blank"
	CollectorIDs []string `json:"collectorIDs,omitempty"`
}

// CollectorDiscoveryPolicy defines how a CollectorDiscovery handles conflicts and removed collectors.
type CollectorDiscoveryPolicy struct {
	// onCollectorRemoved defines what happens to a Collector resource when its collector is removed from Fleet Management. With Keep,
	// Candor marks the resource as stale. With Delete, Candor deletes the resource unless a user has edited its spec. A collector that
	// becomes inactive or stops matching the selector does not count as removed. Defaults to Keep.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="On collector removed",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Keep","urn:alm:descriptor:com.tectonic.ui:select:Delete"}
	// +optional
	// +kubebuilder:default=Keep
	OnCollectorRemoved RemovalPolicy `json:"onCollectorRemoved,omitempty"`

	// onConflict defines what happens if the name of a new Collector is already in use. With Skip, Candor leaves the existing Collector
	// unchanged and reports the conflict in the status.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="On conflict",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Skip"}
	// +optional
	// +kubebuilder:default=Skip
	OnConflict ConflictHandling `json:"onConflict,omitempty"`
}

// CollectorDiscoverySpec defines which collectors Candor imports from Fleet Management.
type CollectorDiscoverySpec struct {
	// pollInterval is the maximum interval between checks for new and removed collectors, for example 5m. Candor also checks whenever
	// it has listed the collectors (--collector-poll-interval). The minimum is 1m. Defaults to 5m.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Poll interval",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +optional
	// +kubebuilder:default="5m"
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self == '' || self.matches('^\\\\+?(([0-9]+\\\\.?[0-9]*|\\\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+$') && duration(self) >= duration('1m')",message="pollInterval must be a duration of at least 1m, for example 5m"
	PollInterval string `json:"pollInterval,omitempty"`

	// selector specifies which collectors to import from Fleet Management. If unset, all collectors are selected.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Selector"
	// +optional
	Selector CollectorDiscoverySelector `json:"selector,omitempty"`

	// targetNamespace is the namespace in which Candor creates Collectors. This field is immutable. Defaults to the CollectorDiscovery's
	// namespace.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Target namespace",xDescriptors={"urn:alm:descriptor:io.kubernetes:Namespace"}
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$`
	TargetNamespace string `json:"targetNamespace,omitempty"`

	// includeInactive controls whether Candor imports collectors that Fleet Management has marked as inactive.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Include inactive",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:booleanSwitch"}
	// +optional
	IncludeInactive bool `json:"includeInactive,omitempty"`

	// policy defines how Candor handles conflicts and removed collectors.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Policy"
	// +optional
	// +kubebuilder:default={}
	Policy CollectorDiscoveryPolicy `json:"policy,omitzero"`

	// maxShrinkPercent is the maximum percentage of imported Collectors that Candor can delete or mark as stale in a single sync without
	// approval. Candor can remove up to five Collectors without approval, unless this field is 0 or Fleet Management returns no collectors.
	// Inactive collectors count only if this field is 0. If this field is 100, approval is never required. Defaults to 20.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Max shrink percent",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:default=20
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MaxShrinkPercent *int32 `json:"maxShrinkPercent,omitempty"`
}

// CollectorConflict describes a collector that Candor cannot import.
type CollectorConflict struct {
	// collectorID is the ID of the collector in Fleet Management.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	CollectorID string `json:"collectorID,omitempty"`

	// crName is the name of the Collector resource that has the ID or the name.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	CRName string `json:"crName,omitempty"`

	// crNamespace is the namespace of that Collector resource. This field is unset for the discovery's target namespace.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	CRNamespace string `json:"crNamespace,omitempty"`

	// reason is the cause of the conflict: NotOwnedByDiscovery, OwnedByOtherDiscovery or NameSanitizationFailed.
	// +required
	Reason ConflictReason `json:"reason,omitempty"`
}

// CollectorDiscoveryStatus is the result of the last check for new and removed collectors.
type CollectorDiscoveryStatus struct {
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

	// collectorsObserved is the number of selected collectors.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Observed"
	// +optional
	// +kubebuilder:validation:Minimum=0
	CollectorsObserved int32 `json:"collectorsObserved"`

	// collectorsManaged is the number of selected collectors that have a Collector resource managed by this CollectorDiscovery.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Managed"
	// +optional
	// +kubebuilder:validation:Minimum=0
	CollectorsManaged int32 `json:"collectorsManaged"`

	// staleCollectors lists the IDs of up to 100 removed collectors whose Collector resource is marked as stale. The list is sorted
	// alphabetically.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	StaleCollectors []string `json:"staleCollectors,omitempty"`

	// staleTotal is the number of removed collectors whose Collector resource is marked as stale.
	// +optional
	// +kubebuilder:validation:Minimum=0
	StaleTotal int32 `json:"staleTotal,omitempty"`

	// outOfScope is the number of imported collectors that are now inactive or no longer match the selector.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OutOfScope int32 `json:"outOfScope,omitempty"`

	// conflicts lists up to 100 collectors that Candor cannot import. The list is sorted alphabetically.
	// +optional
	// +listType=map
	// +listMapKey=collectorID
	// +kubebuilder:validation:MaxItems=100
	Conflicts []CollectorConflict `json:"conflicts,omitempty"`

	// conflictsTotal is the number of collectors that Candor cannot import.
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

// CollectorDiscovery imports existing collectors from Fleet Management by creating a Collector resource for each one. If you delete the
// CollectorDiscovery, the Collectors it created are kept.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fmcd,categories={candor,fleet-management}
// +kubebuilder:printcolumn:name="Poll",type=string,JSONPath=`.spec.pollInterval`
// +kubebuilder:printcolumn:name="Observed",type=integer,JSONPath=`.status.collectorsObserved`
// +kubebuilder:printcolumn:name="Managed",type=integer,JSONPath=`.status.collectorsManaged`
// +kubebuilder:printcolumn:name="Conflicts",type=integer,JSONPath=`.status.conflictsTotal`
// +kubebuilder:printcolumn:name="Last Sync",type=date,JSONPath=`.status.lastSyncTime`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +operator-sdk:csv:customresourcedefinitions:displayName="Collector discovery",resources={{Collector,v1alpha1,""},{Event,v1,""}}
type CollectorDiscovery struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines which collectors Candor imports from Fleet Management.
	// +required
	// +kubebuilder:validation:XValidation:rule="(has(self.targetNamespace) ? self.targetNamespace : '') == (has(oldSelf.targetNamespace) ? oldSelf.targetNamespace : '')",message="targetNamespace cannot be changed: create a new discovery"
	Spec CollectorDiscoverySpec `json:"spec"`

	// status is the result of the last check for new and removed collectors.
	// +optional
	Status CollectorDiscoveryStatus `json:"status,omitempty"`
}

// CollectorDiscoveryList is a list of CollectorDiscoveries.
// +kubebuilder:object:root=true
type CollectorDiscoveryList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []CollectorDiscovery `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (d *CollectorDiscovery) StatusConditions() *[]metav1.Condition { return &d.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (d *CollectorDiscovery) ObservedGeneration() *int64 { return &d.Status.ObservedGeneration }
