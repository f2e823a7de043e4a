// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Limits of the lists in an ImageUpdate's status.
const (
	// MaxRollouts is the maximum length of status.rollouts, status.failingWorkloads and spec.formerContainers.
	MaxRollouts = 32
	// MaxOutcomes is the maximum length of status.pullRequest.otherOutcomes and status.pullRequest.comparisons.
	MaxOutcomes = 16
	// MaxPullRequestEvents is the maximum length of status.pullRequestHistory.
	MaxPullRequestEvents = 16
)

// RolloutState is what the cluster has shown about a version. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type RolloutState string

// States of a rollout.
const (
	// RolloutStarting means that a workload has the version, and has shown neither that it works nor that it fails.
	RolloutStarting RolloutState = "Starting"
	// RolloutBlocked means that the rollout does not finish without a person, and that nothing shows that the version is the cause.
	RolloutBlocked RolloutState = "Blocked"
	// RolloutRunning means that all Pods of a workload have been ready with the version, or that a run has succeeded.
	RolloutRunning RolloutState = "Running"
	// RolloutFailed means that the version has started in a workload that worked before, and that no Pod works with it or that its
	// controller has rejected it.
	RolloutFailed RolloutState = "Failed"
	// RolloutTakenBack means that a user has rolled the version back, or has reverted its pull request.
	RolloutTakenBack RolloutState = "TakenBack"
)

// FailureCause is the reason why a rollout has failed or is blocked. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type FailureCause string

// Causes that speak against a version, if no Pod works with it.
const (
	// FailureCrash means that a container keeps crashing.
	FailureCrash FailureCause = "Crash"
	// FailureRefused means that the node refuses a container for its image's user, entrypoint or platform.
	FailureRefused FailureCause = "Refused"
	// FailureDeadline means that a container runs, but has not become ready in time.
	FailureDeadline FailureCause = "Deadline"
	// FailureJob means that a Job has failed.
	FailureJob FailureCause = "Job"
	// FailureRejected means that Argo Rollouts, Flagger or a DeploymentConfig has gone back to the previous version.
	FailureRejected FailureCause = "Rejected"
	// FailureDeployer means that the upgrade of a HelmRelease has failed.
	FailureDeployer FailureCause = "Deployer"
)

// Causes that only block a rollout.
const (
	// FailureNoNode means that the scheduler finds no node for a Pod.
	FailureNoNode FailureCause = "NoNode"
	// FailureNotCreated means that a node does not create a Pod's containers, usually because it cannot mount a volume.
	FailureNotCreated FailureCause = "NotCreated"
	// FailureConfiguration means that a container lacks a Secret, a ConfigMap or another part of its configuration.
	FailureConfiguration FailureCause = "Configuration"
	// FailureImagePull means that a node cannot pull an image.
	FailureImagePull FailureCause = "ImagePull"
	// FailureNoPod means that no Pod with the version could be created, as with an exhausted quota.
	FailureNoPod FailureCause = "NoPod"
	// FailureRestOfPod means that a Pod is not ready, although its container with the version has no fault.
	FailureRestOfPod FailureCause = "RestOfPod"
	// FailureOldPods means that Pods with another image remain after a day.
	FailureOldPods FailureCause = "OldPods"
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

	// state is Starting, Blocked, Running or Failed. A failure ends when one of the workload's Pods works with the version.
	// +required
	State RolloutState `json:"state,omitempty"`

	// cause is the reason for the latest state Failed or Blocked: Crash, Refused, Deadline, Job, Rejected, Deployer, NoNode, NotCreated,
	// Configuration, ImagePull, NoPod, RestOfPod or OldPods.
	// +optional
	Cause FailureCause `json:"cause,omitempty"`

	// startTime is the time when Candor first saw the rollout.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`

	// containerStartTime is the time when Candor first saw that a node had started a container with the version.
	// +optional
	ContainerStartTime metav1.Time `json:"containerStartTime,omitzero"`

	// failureTime is the time when Candor saw the rollout fail. It stays if the workload recovers.
	// +optional
	FailureTime metav1.Time `json:"failureTime,omitzero"`

	// readyTime is the time when all Pods were ready with the version, or when its first run succeeded.
	// +optional
	ReadyTime metav1.Time `json:"readyTime,omitzero"`

	// trial is the time for which Candor has seen the version work. Candor renews it only if another environment can wait for it.
	// +optional
	Trial Trial `json:"trial,omitzero"`

	// outageTime is the time since which Candor has seen none of the workload's Pods work. This field is unset if one works.
	// +optional
	OutageTime metav1.Time `json:"outageTime,omitzero"`

	// workedBefore is true unless Candor had seen the workload fail before the rollout began.
	// +optional
	WorkedBefore bool `json:"workedBefore,omitempty"`

	// scaledToZero is true if the workload was scaled to zero after it had failed or was down, and still has no Pods.
	// +optional
	ScaledToZero bool `json:"scaledToZero,omitempty"`

	// staging is true if the fixes.after of a policy names the workload's namespace or cluster. This field is unset until the rollout has
	// failed, or its workload is down.
	// +optional
	Staging *bool `json:"staging,omitempty"`

	// deletionTime is the time when Candor saw that the workload of a failed rollout was gone. The failure ends seven days later.
	// +optional
	DeletionTime metav1.Time `json:"deletionTime,omitzero"`

	// stuckPod is a Pod that does not work with the version, and that its StatefulSet does not replace, although that has another image now.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	StuckPod string `json:"stuckPod,omitempty"`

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

// RolloutResult is what the rollouts elsewhere have shown about a version. It does not name another namespace.
type RolloutResult struct {
	// state is Failed, TakenBack or Running.
	// +required
	State RolloutState `json:"state,omitempty"`

	// otherNamespace is true if the result is from another namespace or cluster. Only a failure can be from the ImageUpdate's own namespace.
	// +optional
	OtherNamespace bool `json:"otherNamespace,omitempty"`

	// cluster is the name of the cluster that has written the result into a pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster,omitempty"`

	// url is the address of the pull request that has the result.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// release is never set. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release,omitempty"`

	// time is the time when the version reached the state. This field is unset if that is unknown.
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

	// automatic is true if Candor itself has merged the pull request.
	// +optional
	Automatic bool `json:"automatic,omitempty"`

	// time is the time when Candor saw the state.
	// +required
	Time metav1.Time `json:"time,omitzero"`
}
