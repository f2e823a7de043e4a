// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Limits of the lists in an ImageUpdate's status.
const (
	// MaxRollouts is the maximum length of status.rollouts and status.failingWorkloads.
	MaxRollouts = 32
	// MaxPullRequestEvents is the maximum length of status.pullRequestHistory.
	MaxPullRequestEvents = 16
)

// RolloutState is what the cluster has shown about a version. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type RolloutState string

// States of a rollout.
const (
	// RolloutStarting means that Pods have the version, and have shown neither that it works nor that it fails.
	RolloutStarting RolloutState = "Starting"
	// RolloutRunning means that all Pods of a workload have been ready with the version.
	RolloutRunning RolloutState = "Running"
	// RolloutFailed means that a workload that worked before does not work with the version.
	RolloutFailed RolloutState = "Failed"
	// RolloutTakenBack means that a user has rolled the version back, or has reverted its pull request.
	RolloutTakenBack RolloutState = "TakenBack"
)

// FailureCause is the evidence for a failed rollout. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type FailureCause string

// Causes of a failed rollout.
const (
	// FailureCrash means that a container keeps crashing, or that the Pods of a Job have failed.
	FailureCrash FailureCause = "Crash"
	// FailureImagePull means that a node cannot pull an image.
	FailureImagePull FailureCause = "ImagePull"
	// FailureDeadline means that the Pods have not become ready in time.
	FailureDeadline FailureCause = "Deadline"
	// FailureDeployer means that Flux or Argo CD has been failing since the merge.
	FailureDeployer FailureCause = "Deployer"
)

// Rollout is the deployment of a candidate to one container.
type Rollout struct {
	// container is the container that had the vulnerable image.
	// +required
	Container AffectedContainer `json:"container,omitzero"`

	// tag is the tag of the new image.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Tag string `json:"tag,omitempty"`

	// digest is the digest of the new image.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=160
	Digest string `json:"digest,omitempty"`

	// chartVersion is the version of the Helm chart that sets the new image, if a chart sets it.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	ChartVersion string `json:"chartVersion,omitempty"`

	// state is Starting, Running or Failed. A failure ends only when the workload runs the version with ready Pods.
	// +required
	State RolloutState `json:"state,omitempty"`

	// cause is Crash, ImagePull, Deadline or Deployer. It is set together with failureTime.
	// +optional
	Cause FailureCause `json:"cause,omitempty"`

	// startTime is the time when Candor first saw the rollout.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`

	// failureTime is the time when Candor saw the rollout fail. It stays if the workload recovers.
	// +optional
	FailureTime metav1.Time `json:"failureTime,omitzero"`

	// readyTime is the time since which the workload has run the version with ready Pods.
	// +optional
	ReadyTime metav1.Time `json:"readyTime,omitzero"`

	// endTime is the time when Candor saw that the workload has left the version.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`
}

// Version returns the version of the chart, or else the tag.
func (r *Rollout) Version() string {
	if r.ChartVersion != "" {
		return r.ChartVersion
	}
	return r.Tag
}

// RolloutResult is the gravest result of a candidate's rollouts under the same policy. It does not name another namespace.
type RolloutResult struct {
	// state is Failed, TakenBack or Running.
	// +required
	State RolloutState `json:"state,omitempty"`

	// otherNamespace is true if the result is from another namespace. Only a failure can be from the ImageUpdate's own namespace.
	// +optional
	OtherNamespace bool `json:"otherNamespace,omitempty"`

	// time is the time of the failure or the rollback, or since which the version has been running. This field is unset if it is unknown.
	// +optional
	Time metav1.Time `json:"time,omitzero"`
}

// PullRequestEvent records that a pull request has reached a state.
type PullRequestEvent struct {
	// state is Open, Merged, Reverted, Declined or Closed.
	// +required
	// +kubebuilder:validation:MinLength=1
	State PullRequestState `json:"state,omitempty"`

	// url is the address of the pull request.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// version is the tag or the chart version that the pull request sets.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`

	// time is the time when Candor saw the state.
	// +required
	Time metav1.Time `json:"time,omitzero"`
}
