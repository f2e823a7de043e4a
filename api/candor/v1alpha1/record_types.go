// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// TimeSpan is a part of the past.
type TimeSpan struct {
	// startTime is the first second of the span.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`

	// endTime is the first second after the span. This field is unset if the span has not ended.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`
}

// AppliedException is one version of a Suppression, ClusterSuppression or VEX statement, with the time for which it matched some entries.
type AppliedException struct {
	TimeSpan `json:",inline"`

	// rule is the name of a Suppression, or KIND/NAME for another kind. If this field is unset, the item stands for the items that
	// exceeded the size limit.
	// +optional
	// +kubebuilder:validation:MaxLength=320
	Rule string `json:"rule,omitempty"`

	// ids is a space-separated list of the entries' IDs. This field is unset if the rule covered the whole Finding.
	// +optional
	// +kubebuilder:validation:MaxLength=196608
	IDs string `json:"ids,omitempty"`

	// reason is the rule's reason, as far as the readers of the Finding may see it.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`

	// reasonDigest identifies the reason of a cluster-scoped rule for users who can read that rule.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ReasonDigest string `json:"reasonDigest,omitempty"`

	// expirationTime is the time when this version of the rule was going to expire.
	// +optional
	ExpirationTime metav1.Time `json:"expirationTime,omitzero"`

	// untilFixAvailable is true if this version of the rule was going to end for each entry when a fix is available.
	// +optional
	UntilFixAvailable bool `json:"untilFixAvailable,omitempty"`
}

// ReasonRecord is a reason that a ClusterSuppression or a VEXSource has or had.
type ReasonRecord struct {
	// digest is the reasonDigest in the history of a Finding.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Digest string `json:"digest,omitempty"`

	// reason is the rule's reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
}

// NamespaceRecords lists the namespaces that have or had Findings, because a deleted namespace leaves no record of its own.
type NamespaceRecords struct {
	// startTime is the time since which Candor has kept the list.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`

	// items has an item for each time that a namespace existed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2000
	Items []NamespaceRecord `json:"items,omitempty"`

	// omitted spans the lives of the namespaces for which items had no room. Short-lived namespaces are omitted first.
	// +optional
	Omitted TimeSpan `json:"omitted,omitzero"`
}

// NamespaceRecord spans the time from a namespace's first Finding to the namespace's deletion.
type NamespaceRecord struct {
	TimeSpan `json:",inline"`

	// name is the name of the namespace.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name,omitempty"`
}
