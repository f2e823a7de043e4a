// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// AnnotationCreationTime records when a Suppression or ClusterSuppression was first created, in RFC 3339 format, because a restore resets
// metadata.creationTimestamp. The maximum age counts from the earlier of the two times. On an Explanation, it records the creation
// according to the manager's clock.
const AnnotationCreationTime = "candor.dev/creation-time"

// LabelImport holds the --name of the `kubectl candor import` command that generated a Suppression or ClusterSuppression.
const LabelImport = "candor.dev/import"

// SuppressionCategory is the result of triage.
// +kubebuilder:validation:Enum=FalsePositive;AcceptedRisk;NotAffected
type SuppressionCategory string

// Suppression categories.
const (
	// CategoryFalsePositive means that the report is wrong.
	CategoryFalsePositive SuppressionCategory = "FalsePositive"
	// CategoryAcceptedRisk means that the report is correct, but the risk is accepted.
	CategoryAcceptedRisk SuppressionCategory = "AcceptedRisk"
	// CategoryNotAffected means that the report is correct, but the problem cannot be exploited in this environment.
	CategoryNotAffected SuppressionCategory = "NotAffected"
)

// Justification is one of the reasons that OpenVEX defines for why a vulnerability does not affect a product.
// +kubebuilder:validation:Enum=component_not_present;vulnerable_code_not_present;vulnerable_code_not_in_execute_path;vulnerable_code_cannot_be_controlled_by_adversary;inline_mitigations_already_exist
type Justification string

// WorkloadReference refers to a workload in the same namespace.
type WorkloadReference struct {
	// kind is the kind of the workload, such as Deployment.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// name is the name of the workload.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
}

// SuppressionSpec selects the Findings or individual entries to suppress. All selectors that are set must match.
// +kubebuilder:validation:XValidation:rule="self.reason.trim().size() > 0",message="reason must not be blank"
// +kubebuilder:validation:XValidation:rule="has(self.fingerprint) || has(self.vulnerabilityIDs) || has(self.packages) || has(self.imageRepositories) || has(self.workload)",message="set at least one of fingerprint, vulnerabilityIDs, packages, imageRepositories and workload"
type SuppressionSpec struct {
	// fingerprint selects the Finding whose status.fingerprint matches this value. If the Finding's content changes, the Suppression no
	// longer matches.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Fingerprint",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Fingerprint string `json:"fingerprint,omitempty"`

	// vulnerabilityIDs selects entries by vulnerability or check ID, such as CVE-2024-1234.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Vulnerability IDs"
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=256
	VulnerabilityIDs []string `json:"vulnerabilityIDs,omitempty"`

	// packages selects entries by package name, such as openssl, or by name and installed version, such as openssl@3.0.1-r0. A package
	// URL such as pkg:npm/lodash also selects the type, and pkg:npm/* selects all packages of that type.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Packages"
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=256
	Packages []string `json:"packages,omitempty"`

	// imageRepositories selects entries by image repository, such as library/nginx. You can omit the registry. A pattern such as
	// quay.io/prometheus/* selects all repositories under that path.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Image repositories"
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=512
	ImageRepositories []string `json:"imageRepositories,omitempty"`

	// workload selects the Findings for a specific workload.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Workload"
	// +optional
	Workload *WorkloadReference `json:"workload,omitempty"`

	// untilFixAvailable selects only vulnerabilities in packages for which no fixed version is reported. When a fix is published, the entry
	// is no longer suppressed. Defaults to false.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Until a fix is available",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:booleanSwitch"}
	// +optional
	UntilFixAvailable bool `json:"untilFixAvailable,omitempty"`

	// category is the result of triage: FalsePositive, AcceptedRisk or NotAffected. The category determines the status in an OpenVEX export.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Category",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:FalsePositive","urn:alm:descriptor:com.tectonic.ui:select:AcceptedRisk","urn:alm:descriptor:com.tectonic.ui:select:NotAffected"}
	// +optional
	Category SuppressionCategory `json:"category,omitempty"`

	// justification is the OpenVEX justification for an export, such as vulnerable_code_not_in_execute_path. If category is unset, a
	// justification implies NotAffected. If category is AcceptedRisk, the justification is ignored.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Justification"
	// +optional
	Justification Justification `json:"justification,omitempty"`

	// reason explains why the problem is suppressed. This text appears in the Suppressed condition of each suppressed Finding.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Reason",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`

	// expiresAt is the time when the Suppression expires. If unset, the Suppression does not expire unless the OperatingPolicy sets a
	// maximum age.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Expires at",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`

	// state is deprecated. Use category instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="state (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	State SuppressionCategory `json:"state,omitempty"`
}

// SuppressionStatus is the current state of a Suppression.
type SuppressionStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// ignoredProviders lists the providers on whose Findings the Suppression has no effect, because a ClusterSignalPolicy sets
	// spec.ignoreSuppressions. This field is unset for a ClusterSuppression.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Ignored providers"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=63
	IgnoredProviders []string `json:"ignoredProviders,omitempty"`

	// findings is the number of Findings that are fully or partially suppressed.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Findings"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Findings int32 `json:"findings"`

	// expirationTime is the time when the Suppression expires. This is either spec.expiresAt or the time when the Suppression reaches the
	// maximum age set in the OperatingPolicy, whichever comes first.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Expires"
	// +optional
	ExpirationTime *metav1.Time `json:"expirationTime,omitempty"`

	// exampleFinding is the name of one of the suppressed Findings. In a ClusterSuppression, the format is NAMESPACE/NAME.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Example"
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ExampleFinding string `json:"exampleFinding,omitempty"`

	// recentReasons holds the latest values of a ClusterSuppression's spec.reason, oldest first, because Findings record only their
	// digests. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=1024
	RecentReasons []string `json:"recentReasons,omitempty"`

	// conditions contains the Ready and Expired conditions.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// Suppression records a decision to ignore entire Findings or individual entries, such as a single vulnerability. A Suppression applies
// only to Findings in the same namespace. Suppressed entries have no deadline, and sinks are not notified of their changes.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=suppr,categories=candor
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Findings",type=integer,JSONPath=`.status.findings`
// +kubebuilder:printcolumn:name="Expires",type=string,JSONPath=`.status.expirationTime`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Category",type=string,priority=1,JSONPath=`.spec.category`
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=`.spec.reason`
// +kubebuilder:printcolumn:name="Example",type=string,priority=1,JSONPath=`.status.exampleFinding`
// +operator-sdk:csv:customresourcedefinitions:displayName="Suppression",resources={{Finding,v1alpha1,""},{Event,v1,""}}
type Suppression struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec selects the Findings or individual entries to suppress.
	// +required
	Spec SuppressionSpec `json:"spec,omitzero"`

	// status is the current state of the Suppression.
	// +optional
	Status SuppressionStatus `json:"status,omitzero"`
}

// SuppressionList is a list of Suppressions.
// +kubebuilder:object:root=true
type SuppressionList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Suppression `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (s *Suppression) StatusConditions() *[]metav1.Condition { return &s.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (s *Suppression) ObservedGeneration() *int64 { return &s.Status.ObservedGeneration }
