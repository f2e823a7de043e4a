// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// StagingState is how far a version has come in another environment. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type StagingState string

// States that an environment can show.
const (
	// StagingPending means that the update to the version is queued, open or being deployed.
	StagingPending StagingState = "Pending"
	// StagingMayBeShared is like StagingPending, but the pull request edits a file that this namespace can use too.
	StagingMayBeShared StagingState = "MayBeShared"
	// StagingShared means that one value in Git sets the version here and in staging.
	StagingShared StagingState = "Shared"
	// StagingRunning means that the version has worked. A stagingResult has OnTrial or Proven instead.
	StagingRunning StagingState = "Running"
	// StagingDown means that the version has worked, but that none of a workload's Pods works now.
	StagingDown StagingState = "Down"
	// StagingFailed means that a rollout of the version has failed.
	StagingFailed StagingState = "Failed"
	// StagingTakenBack means that a user has rolled the version back, or has reverted its pull request.
	StagingTakenBack StagingState = "TakenBack"
	// StagingDeclined means that a user has closed the pull request for the version.
	StagingDeclined StagingState = "Declined"
	// StagingUnknown means that the environment neither has the version nor an update to it.
	StagingUnknown StagingState = "Unknown"
)

// States that only a stagingResult can have.
const (
	// StagingProven means that staging has run the version for the policy's fixes.after.hours.
	StagingProven StagingState = "Proven"
	// StagingOnTrial means that staging has run the version for a shorter time.
	StagingOnTrial StagingState = "OnTrial"
	// StagingUnproven means that the wait has ended without a proof, so that the update needs a review.
	StagingUnproven StagingState = "Unproven"
	// StagingAbsent means that no staging namespace has the image.
	StagingAbsent StagingState = "Absent"
	// StagingUrgent means that the update does not wait, because it removes a new exploit.
	StagingUrgent StagingState = "Urgent"
	// StagingAwaited means that the candidate is in staging, and that an update in another namespace waits for it.
	StagingAwaited StagingState = "Awaited"
)

// Trial is the time for which a version has worked in an environment.
type Trial struct {
	// startTime is the time since which all workloads have worked with the version.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`
}

// StagingResult is what the policy's fixes.after means for a candidate. It does not name another namespace.
type StagingResult struct {
	// state is Pending, MayBeShared, OnTrial, Down or Unknown while the update waits. The update gets no pull request in the states
	// Failed, TakenBack and Declined, and needs a review in the state Unproven. It continues in the states Proven, Absent, Shared and
	// Urgent. In staging itself, the state is Awaited while another update waits.
	// +required
	State StagingState `json:"state,omitempty"`

	// cluster is the name of the staging cluster that decides the state. This field is unset if a namespace decides it.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster,omitempty"`

	// url is the address of staging's pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// trial is the time for which staging has run the version.
	// +optional
	Trial Trial `json:"trial,omitzero"`

	// time is the earliest time when the trial can end. This field is set only in the state OnTrial.
	// +optional
	Time metav1.Time `json:"time,omitzero"`

	// reviewTime is the time when the wait ends without a proof, so that the update needs a review. This field is unset if the wait has
	// no such limit.
	// +optional
	ReviewTime metav1.Time `json:"reviewTime,omitzero"`

	// otherNamespace is never set. This field is internal to Candor.
	// +optional
	OtherNamespace bool `json:"otherNamespace,omitempty"`

	// release is never set. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release,omitempty"`
}

// ClusterOutcome is what a pull request shows about an update in a named cluster.
type ClusterOutcome struct {
	// state is Pending, MayBeShared, Running, Down, Failed, TakenBack, Declined or Unknown.
	// +required
	State StagingState `json:"state,omitempty"`

	// cluster is the name of the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster,omitempty"`

	// url is the address of the pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// release identifies the version and its image. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release,omitempty"`

	// time is the time when the update reached the state. This field is unset if that is unknown.
	// +optional
	Time metav1.Time `json:"time,omitzero"`
}

// OwnOutcome is what this cluster has last written into a merged pull request.
type OwnOutcome struct {
	ClusterOutcome `json:",inline"`

	// otherNamespace marks a stored item that belongs in otherOutcomes or comparisons. This field is internal to Candor.
	// +optional
	OtherNamespace bool `json:"otherNamespace,omitempty"`
}

// EditComparison is the result of comparing an update's edit with that of an open pull request for staging.
type EditComparison struct {
	// url is the address of staging's pull request. This field is unset if the update may not know it.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// release identifies the version and its image. The format is internal to Candor.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release,omitempty"`

	// shared is true if both edit the same value.
	// +optional
	Shared bool `json:"shared,omitempty"`
}
