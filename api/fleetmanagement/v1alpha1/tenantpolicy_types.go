// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AllowedAttribute is an attribute that tenants can set.
type AllowedAttribute struct {
	// key is the name of a remote attribute, such as "team". Keys that start with "collector." are reserved for Fleet Management.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:XValidation:rule="!self.startsWith('collector.')",message="key must not start with \"collector.\", which is reserved for Fleet Management"
	Key string `json:"key,omitempty"`

	// valuePattern is a regular expression (RE2) that must match the entire value. If unset, all values are allowed.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	ValuePattern string `json:"valuePattern,omitempty"`

	// value is the previous name of valuePattern. If both are set, a value must match both.
	//
	// Deprecated: Use valuePattern.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Value string `json:"value,omitempty"`

	// SecondPattern is a regular expression that a value must match in addition to ValuePattern. It is set by TranslateDeprecated and is
	// never stored.
	SecondPattern string `json:"-"`
}

// TenantPolicySpec defines tenants and the restrictions that apply to them.
type TenantPolicySpec struct {
	// subjects are the users, groups and service accounts that the policy applies to. The format is the same as in a RoleBinding.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Subjects"
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:XValidation:rule="self.all(s, s.kind in ['User', 'Group', 'ServiceAccount'])",message="kind must be User, Group or ServiceAccount"
	// +kubebuilder:validation:XValidation:rule="self.all(s, size(s.name) > 0)",message="name must not be empty"
	// +kubebuilder:validation:XValidation:rule="self.all(s, (s.kind == 'ServiceAccount') == (has(s.__namespace__) && size(s.__namespace__) > 0))",message="namespace must be set for a ServiceAccount, and must not be set for a User or Group"
	Subjects []rbacv1.Subject `json:"subjects,omitempty"`

	// requiredMatchers restricts the collectors that the tenant can target. Each of the tenant's Pipelines, RemoteAttributePolicies,
	// ExternalAttributeSyncs and CollectorDiscoveries must include at least one of these matchers. If several policies apply, their lists
	// are combined.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Required matchers"
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	RequiredMatchers []string `json:"requiredMatchers,omitempty"`

	// namespaceSelector selects the namespaces that the policy applies to. If set, the policy also applies to existing resources in the
	// selected namespaces, regardless of who created them. If unset, the policy applies to requests made by its subjects in any namespace.
	// Without a selector, the subjects cannot create read-only copies, or use the fleet-pipeline-id annotation or adoptionPolicy
	// IfUnmanaged. They also cannot combine RemoteAttributePolicies or ExternalAttributeSyncs with collectorMatchers, or sync an attribute
	// that has a valuePattern.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Namespace selector"
	// +optional
	NamespaceSelector *metav1.LabelSelector `json:"namespaceSelector,omitempty"`

	// allowedAttributes are the attributes that the tenant can set through a Collector, RemoteAttributePolicy or ExternalAttributeSync. If
	// unset, all attributes are allowed. If several policies apply, their lists are combined.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Allowed attributes"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	AllowedAttributes []AllowedAttribute `json:"allowedAttributes,omitempty"`

	// collectorMatchers select the collectors on which the tenant can set attributes. A collector must satisfy every matcher. If unset, all
	// collectors are allowed. If several policies apply, at least one of them must allow the collector.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Collector matchers"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	CollectorMatchers []string `json:"collectorMatchers,omitempty"`

	// allowedCollectors is the previous name of collectorMatchers. If both are set, a collector must satisfy the matchers in both lists.
	//
	// Deprecated: Use collectorMatchers.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	AllowedCollectors []string `json:"allowedCollectors,omitempty"`
}

// TenantPolicyStatus shows whether the policy is valid and where it applies.
type TenantPolicyStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// boundSubjectCount is the number of subjects in the policy.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Subjects"
	// +optional
	// +kubebuilder:validation:Minimum=0
	BoundSubjectCount int32 `json:"boundSubjectCount"`

	// matchedNamespaces is the number of namespaces that the policy applies to.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Namespaces"
	// +optional
	// +kubebuilder:validation:Minimum=0
	MatchedNamespaces int32 `json:"matchedNamespaces"`

	// conditions contains the Ready and Valid conditions.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// TenantPolicy limits how tenants can use Fleet Management resources. Candor checks the requests of the policy's subjects, and all
// resources in the namespaces that the policy selects.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fmtp,categories={candor,fleet-management},scope=Cluster
// +kubebuilder:printcolumn:name="Subjects",type=integer,JSONPath=`.status.boundSubjectCount`
// +kubebuilder:printcolumn:name="Namespaces",type=integer,JSONPath=`.status.matchedNamespaces`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +operator-sdk:csv:customresourcedefinitions:displayName="Tenant policy",resources={{Event,v1,""}}
type TenantPolicy struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the tenants and the restrictions that apply to them.
	// +required
	Spec TenantPolicySpec `json:"spec,omitzero"`

	// status shows whether the policy is valid and where it applies.
	// +optional
	Status TenantPolicyStatus `json:"status,omitempty"`
}

// TenantPolicyList is a list of TenantPolicies.
// +kubebuilder:object:root=true
type TenantPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TenantPolicy `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (p *TenantPolicy) StatusConditions() *[]metav1.Condition { return &p.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (p *TenantPolicy) ObservedGeneration() *int64 { return &p.Status.ObservedGeneration }
