// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// EnrichmentPolicy is the deprecated form of ExplanationPolicy.
type EnrichmentPolicy struct {
	// enabled is deprecated. Instead of false, set explanations.mode to Disabled.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`

	// sharing is deprecated. Use explanations.sharing instead.
	// +optional
	Sharing Sharing `json:"sharing,omitempty"`
}

// The following types hold data that earlier versions of Candor stored. The API server would discard the data if the schema omitted it.

// DeprecatedEntry holds the deprecated fields of an Entry.
type DeprecatedEntry struct {
	// installed is deprecated. Candor moves the value to installedVersion.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Installed string `json:"installed,omitempty"`

	// fixed is deprecated. Candor moves the value to fixedVersion.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Fixed string `json:"fixed,omitempty"`
}

// DeprecatedEvidence holds the deprecated fields of Evidence.
type DeprecatedEvidence struct {
	// muted is deprecated. Candor moves the value to suppressed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Muted int32 `json:"muted,omitempty"`

	// mutedBy is deprecated. Candor moves the value to suppressedBy.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=253
	MutedBy []string `json:"mutedBy,omitempty"`

	// worstUnmuted is deprecated. Candor moves the value to unsuppressedSeverity.
	// +optional
	WorstUnmuted Severity `json:"worstUnmuted,omitempty"`
}

// DeprecatedFindingStatus holds the deprecated fields of a FindingStatus.
type DeprecatedFindingStatus struct {
	// firstSeen is deprecated. Candor moves the value to firstSeenTime.
	// +optional
	FirstSeen *metav1.Time `json:"firstSeen,omitempty"`

	// since is deprecated. Candor moves the value to lastChangeTime.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`

	// formerOutcome is deprecated. Candor moves the value to previousOutcome.
	// +optional
	FormerOutcome Outcome `json:"formerOutcome,omitempty"`

	// shownSeverity is deprecated. Candor moves the value to severity.
	// +optional
	ShownSeverity Severity `json:"shownSeverity,omitempty"`

	// notified is deprecated. Candor moves the value to notifiedStates. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Notified []DeprecatedNotification `json:"notified,omitempty"` //nolint:kubeapilinter // stored items must stay valid, so no field is required
}

// DeprecatedNotification is an event that was sent, or was about to be sent, to a sink.
type DeprecatedNotification struct {
	// sink has the form POLICY/SINK.
	// +optional
	// +kubebuilder:validation:MaxLength=320
	Sink string `json:"sink,omitempty"`

	// event is the type of the event.
	// +optional
	Event EventType `json:"event,omitempty"`

	// state is Pending, Sent or Failed.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	State string `json:"state,omitempty"`

	// before is the Finding's severity before an escalation.
	// +optional
	Before Severity `json:"before,omitempty"`

	// at is the time of the event.
	// +optional
	At metav1.Time `json:"at,omitzero"`
}

// DeprecatedSinkStatus holds the deprecated fields of a SinkStatus.
type DeprecatedSinkStatus struct {
	// summarisedAt is deprecated. Candor moves the value to summaryTime.
	// +optional
	SummarisedAt *metav1.Time `json:"summarisedAt,omitempty"`

	// lastDigest is deprecated. Candor moves the value to lastDigestTime.
	// +optional
	LastDigest *metav1.Time `json:"lastDigest,omitempty"`
}
