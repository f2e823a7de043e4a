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

// StagingCause is the reason why staging has not proven a version. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type StagingCause string

// Causes of a missing proof.
const (
	// StagingNotDeployed means that a part of staging has yet to get the version.
	StagingNotDeployed StagingCause = "NotDeployed"
	// StagingNotStarted means that a workload has the version, but has not worked with it, for example because it has no replicas.
	StagingNotStarted StagingCause = "NotStarted"
	// StagingCrashes means that a crash, a failed run or an outage has interrupted the trial.
	StagingCrashes StagingCause = "Crashes"
	// StagingNotSeen means that the trial could have ended, but that Candor has not seen the version work since.
	StagingNotSeen StagingCause = "NotSeen"
	// StagingLeft means that staging has replaced or deleted the version before the end of its trial.
	StagingLeft StagingCause = "Left"
	// StagingOtherDigest means that staging has proven the same tag, but with another digest.
	StagingOtherDigest StagingCause = "OtherDigest"
	// StagingOtherVersions means that staging has only tags to which the version is no update, such as the next major version.
	StagingOtherVersions StagingCause = "OtherVersions"
	// StagingInvalidSelector means that the policy's fixes.after.namespaceSelector is invalid.
	StagingInvalidSelector StagingCause = "InvalidSelector"
)

// Trial is the time for which Candor has seen a version work. The version is proven once seenTime is fixes.after.hours after startTime.
type Trial struct {
	// startTime is the time since which the version has worked. This field is unset until it works, and after each interruption.
	// +optional
	StartTime metav1.Time `json:"startTime,omitzero"`

	// seenTime is a time at which Candor has seen the version work. Candor renews it every 6 hours, and when a wait can end.
	// +optional
	SeenTime metav1.Time `json:"seenTime,omitzero"`

	// interrupted is true if repeated crashes, a failed run, a failed rollout or an outage have preceded the trial, or have ended it.
	// +optional
	Interrupted bool `json:"interrupted,omitempty"`
}

// StagingResult is what the policy's fixes.after means for a candidate. It does not name another namespace.
type StagingResult struct {
	// state is Pending, MayBeShared, OnTrial, Down or Unknown while the update waits. The update gets no pull request in the states
	// Failed, TakenBack and Declined, and needs a review in the state Unproven. It continues in the states Proven, Absent, Shared and
	// Urgent. In staging itself, the state is Awaited while another update waits.
	// +required
	State StagingState `json:"state,omitempty"`

	// cause is NotDeployed, NotStarted, Crashes, NotSeen, Left, OtherDigest, OtherVersions or InvalidSelector. This field is unset if
	// nothing but time is missing, or if staging has shown nothing.
	// +optional
	Cause StagingCause `json:"cause,omitempty"`

	// alike is true if staging has the version under another digest. Its failure counts, but its trial proves nothing.
	// +optional
	Alike bool `json:"alike,omitempty"`

	// mayBeOtherTeam is true if there are several staging environments, and Candor cannot compare the owners of this one and the workload.
	// +optional
	MayBeOtherTeam bool `json:"mayBeOtherTeam,omitempty"`

	// cluster is the name of the staging cluster that decides the state. This field is unset if a namespace decides it.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster,omitempty"`

	// url is the address of staging's pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// deployTime is the time when Candor first saw the version in staging.
	// +optional
	DeployTime metav1.Time `json:"deployTime,omitzero"`

	// trial is the shortest trial in staging. It stays after staging has moved on.
	// +optional
	Trial Trial `json:"trial,omitzero"`

	// podTrial is the trial in the staging namespaces where no ImageUpdate has seen the rollout. This field is internal to Candor.
	// +optional
	PodTrial Trial `json:"podTrial,omitzero"`

	// time is the earliest time when the trial can end. This field is unset if no trial is under way.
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

// ReleaseIdentity lets Candor compare the releases of two environments without naming them.
type ReleaseIdentity struct {
	// release identifies the digest, and the version of a chart. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release,omitempty"`

	// imageHashes identifies the images that the release contains, such as that of each platform. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ImageHashes string `json:"imageHashes,omitempty"`

	// nameHashes identifies the version with the last part of the repository. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	NameHashes string `json:"nameHashes,omitempty"`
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

	ReleaseIdentity `json:",inline"`

	// ownerHash identifies the owner of the workloads, if they have one. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	OwnerHash string `json:"ownerHash,omitempty"`

	// sourceHash identifies the directory in Git from which the workloads are deployed. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	SourceHash string `json:"sourceHash,omitempty"`

	// trial is set in the state Running.
	// +optional
	Trial Trial `json:"trial,omitzero"`

	// left is true if the workloads no longer have the version, so that the trial cannot grow.
	// +optional
	Left bool `json:"left,omitempty"`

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
