// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// DefaultMergeSchedule is the default of fixes.merge.schedule: from 09:00 to 14:59, Monday to Thursday.
const DefaultMergeSchedule = "* 9-14 * * MON-THU"

// DefaultMergeAgeHours is the default of fixes.rules.minimumAgeHours in a policy with fixes.merge.
const DefaultMergeAgeHours = 72

// MergePolicy lets Candor merge its own routine pull requests: into staging, and elsewhere once staging has proven the version.
type MergePolicy struct {
	// namespaceSelector selects the namespaces whose pull requests Candor can merge. A ClusterSignalPolicy requires this field. In a
	// SignalPolicy, it defaults to the policy's namespace.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Namespaces to merge for",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace"}
	// +optional
	NamespaceSelector *metav1.LabelSelector `json:"namespaceSelector,omitempty"`

	// scope is Patch or Minor, and is the largest update that Candor merges. Defaults to Patch.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Largest update to merge",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Patch","urn:alm:descriptor:com.tectonic.ui:select:Minor"}
	// +optional
	Scope UpdateScope `json:"scope,omitempty"`

	// schedule is a cron expression that matches each minute in which Candor can merge. Defaults to "* 9-14 * * MON-THU", which is from
	// 09:00 to 14:59, Monday to Thursday.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Schedule for merges"
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Schedule string `json:"schedule,omitempty"`

	// timeZone is the time zone of the schedule, such as "Europe/Berlin". Defaults to UTC.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Time zone of the schedule"
	// +optional
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`
}

// Merger is the one who merges a pull request. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type Merger string

// Mergers.
const (
	// MergerCandor means that Candor merges the pull request.
	MergerCandor Merger = "Candor"
	// MergerPerson means that Candor does not merge the pull request.
	MergerPerson Merger = "Person"
)

// MergeReason is the first condition for an automatic merge that a pull request does not meet. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type MergeReason string

// Reasons why a person merges.
const (
	// MergeNotSelected means that fixes.merge does not select the namespace.
	MergeNotSelected MergeReason = "NotSelected"
	// MergeInvalidSchedule means that the schedule or the time zone is invalid.
	MergeInvalidSchedule MergeReason = "InvalidSchedule"
	// MergeNotOwn means that a user has changed the pull request, or that Candor has not opened it for this namespace.
	MergeNotOwn MergeReason = "NotOwn"
	// MergeUnverified means that no rendering shows that the change reaches all workloads.
	MergeUnverified MergeReason = "Unverified"
	// MergeOtherEnvironments means that the change can reach another namespace.
	MergeOtherEnvironments MergeReason = "OtherEnvironments"
	// MergeOtherClusters means that the change can reach another cluster.
	MergeOtherClusters MergeReason = "OtherClusters"
	// MergeBeyondScope means that the update is larger than fixes.merge.scope.
	MergeBeyondScope MergeReason = "BeyondScope"
	// MergeTooNew means that the fix for an exploit has not reached the minimum age.
	MergeTooNew MergeReason = "TooNew"
	// MergeNeedsReview means that the version has an objection, or follows a declined one.
	MergeNeedsReview MergeReason = "NeedsReview"
	// MergeFailedBefore means that a workload has failed with the version, even if it has recovered.
	MergeFailedBefore MergeReason = "FailedBefore"
	// MergeObstacle means that Flux or Argo CD would not deploy the merge without a person.
	MergeObstacle MergeReason = "Obstacle"
	// MergeUnproven means that the namespace's own staging has not proven the digest.
	MergeUnproven MergeReason = "Unproven"
	// MergeStagingInDoubt means that for a day, Git has had an earlier version for staging, or has not shown staging's files.
	MergeStagingInDoubt MergeReason = "StagingInDoubt"
	// MergeNoProbe means that a workload outside staging has no readiness probe.
	MergeNoProbe MergeReason = "NoProbe"
	// MergeVolumeClaim means that a workload outside staging has a volume claim.
	MergeVolumeClaim MergeReason = "VolumeClaim"
	// MergeUnfollowed means that a workload outside staging gets a new image, but has no ImageUpdate that would follow its rollout.
	MergeUnfollowed MergeReason = "Unfollowed"
	// MergeAlreadyFailing means that a workload fails with its running version.
	MergeAlreadyFailing MergeReason = "AlreadyFailing"
	// MergeRefused means that the Git server does not let Candor merge.
	MergeRefused MergeReason = "Refused"
	// MergeChecksUnknown means that Candor cannot read the checks, or that they have not ended within a day.
	MergeChecksUnknown MergeReason = "ChecksUnknown"
	// MergeNotDeployed means that Candor's previous merge in the namespace is not deployed after a day.
	MergeNotDeployed MergeReason = "NotDeployed"
)

// Reasons why Candor has not merged yet.
const (
	// MergeRequested means that Candor has sent the request to merge.
	MergeRequested MergeReason = "Requested"
	// MergeAudit means that the OperatingPolicy is in Audit mode.
	MergeAudit MergeReason = "Audit"
	// MergePaused means that an earlier update in the namespace has failed or is blocked.
	MergePaused MergeReason = "Paused"
	// MergeAge means that Candor has not known the version for the minimum age.
	MergeAge MergeReason = "Age"
	// MergeChecks means that the checks have not passed, or may not have started.
	MergeChecks MergeReason = "Checks"
	// MergeNotReady means that the pull request is not ready to merge.
	MergeNotReady MergeReason = "NotReady"
	// MergeRules means that a rule on the Git server needs a person first, as a required review does.
	MergeRules MergeReason = "Rules"
	// MergeServer means that the Git server cannot merge yet.
	MergeServer MergeReason = "Server"
	// MergeSchedule means that the schedule is closed.
	MergeSchedule MergeReason = "Schedule"
	// MergePrevious means that the namespace's previous merge does not run yet.
	MergePrevious MergeReason = "Previous"
	// MergeCanary means that another namespace outside staging is taking the same release.
	MergeCanary MergeReason = "Canary"
	// MergeConfirming means that Candor is reading staging and the tag again.
	MergeConfirming MergeReason = "Confirming"
	// MergeDue means that all conditions were met.
	MergeDue MergeReason = "Due"
)

// MergePlan states who merges a pull request.
type MergePlan struct {
	// merger is Candor or Person.
	// +required
	Merger Merger `json:"merger,omitempty"`

	// reason is the first condition that is not met. For a person, it is NotSelected, InvalidSchedule, NotOwn, Unverified,
	// OtherEnvironments, OtherClusters, BeyondScope, TooNew, NeedsReview, FailedBefore, Obstacle, Unproven, StagingInDoubt, NoProbe,
	// VolumeClaim, Unfollowed, AlreadyFailing, Refused, ChecksUnknown or NotDeployed. For Candor, it is Requested, Audit, Paused, Age,
	// Checks, NotReady, Rules, Server, Schedule, Previous, Canary, Confirming or Due.
	// +required
	Reason MergeReason `json:"reason,omitempty"`

	// earliestTime is the time before which Candor does not merge. This field is unset if no time holds the merge back.
	// +optional
	EarliestTime metav1.Time `json:"earliestTime,omitzero"`
}

// IsByCandor reports whether Candor is going to merge. p can be nil.
func (p *MergePlan) IsByCandor() bool { return p != nil && p.Merger == MergerCandor }

// HasReason reports whether p has a reason. p can be nil.
func (p *MergePlan) HasReason(reason MergeReason) bool { return p != nil && p.Reason == reason }

// EditRisk is what the renderings show against an automatic merge. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type EditRisk string

// Risks of an edit, the gravest first.
const (
	// RiskUnverified means that a workload can keep the running image, or that Candor could not restore the value.
	RiskUnverified EditRisk = "Unverified"
	// RiskOtherNamespaces means that the edit changes the images of another namespace too.
	RiskOtherNamespaces EditRisk = "OtherNamespaces"
	// RiskOtherClusters means that neither the edited file nor its branch is named after the cluster, although fixes.after shows
	// that there are several.
	RiskOtherClusters EditRisk = "OtherClusters"
	// RiskVolumeClaim means that a workload that gets a new image has a volume claim.
	RiskVolumeClaim EditRisk = "VolumeClaim"
	// RiskNoProbe means that a workload that gets a new image is no CronJob, and shows no readiness probe.
	RiskNoProbe EditRisk = "NoProbe"
	// RiskUnfollowed means that a workload that gets a new image has no ImageUpdate, so that its failure would raise no alarm.
	RiskUnfollowed EditRisk = "Unfollowed"
	// RiskNone means that the renderings show none of these.
	RiskNone EditRisk = "None"
)

// MergeHold is the reason why the Git server's rules do not let Candor merge. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type MergeHold string

// Holds of a Git server.
const (
	// HoldPending means that the hold ends without a person, as when the server is still looking for conflicts.
	HoldPending MergeHold = "Pending"
	// HoldApproval means that a rule requires a review.
	HoldApproval MergeHold = "Approval"
	// HoldBehind means that a rule requires the branch to be up to date.
	HoldBehind MergeHold = "Behind"
	// HoldRule means that another rule is not met.
	HoldRule MergeHold = "Rule"
	// HoldQueue means that the base branch has a merge queue or a merge train.
	HoldQueue MergeHold = "Queue"
	// HoldPermission means that the credentials may not merge.
	HoldPermission MergeHold = "Permission"
	// HoldRefused means that the server has refused the request to merge, and that repeating it would not help.
	HoldRefused MergeHold = "Refused"
	// HoldNone means that the rules are met without a bypass.
	HoldNone MergeHold = "None"
)

// AutomaticMerge is a merge that Candor has requested.
type AutomaticMerge struct {
	// url is the address of the pull request.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// version is the tag or the chart version that the pull request sets.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`

	// digests lists the images that the merge deploys.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=160
	Digests []string `json:"digests,omitempty"`

	// time is the time of the request.
	// +required
	Time metav1.Time `json:"time,omitzero"`

	// confirmed is true once the Git server has shown that the pull request is merged.
	// +optional
	Confirmed bool `json:"confirmed,omitempty"`

	// baseCommit is the commit of the base branch before the merge.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	BaseCommit string `json:"baseCommit,omitempty"`

	// diff shows the lines that the merge changes in baseCommit.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Diff string `json:"diff,omitempty"`

	// revertURL is the address of the pull request that restores the previous version after a failure. Candor never merges it.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	RevertURL string `json:"revertURL,omitempty"`

	// revertState is the state of that pull request: Open, Merged, Declined or Closed.
	// +optional
	RevertState PullRequestState `json:"revertState,omitempty"`
}

// MaxDeployedMerges is the limit of a Finding's status.merges.
const MaxDeployedMerges = 32

// DeployedMerge is a merged pull request, with the image that it has given a container.
type DeployedMerge struct {
	// url is the address of the pull request.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// merger is Candor, or Person for a user or another tool.
	// +required
	Merger Merger `json:"merger,omitempty"`

	// tag is the tag of the image.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Tag string `json:"tag,omitempty"`

	// digest is the digest of the image.
	// +optional
	// +kubebuilder:validation:MaxLength=160
	Digest string `json:"digest,omitempty"`
}
