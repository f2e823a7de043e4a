// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ImageUpdateSpec describes a running image that has open vulnerabilities.
type ImageUpdateSpec struct {
	// image is the running image, as the scanner reported it.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Image"
	// +required
	Image Artifact `json:"image,omitzero"`

	// provider is the provider that reported the image and scans its candidates, such as "rhacs". This field is unset for "trivy".
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Provider"
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// policy is the name of the SignalPolicy whose spec.fixes applies, or last applied.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Signal policy"
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Policy string `json:"policy,omitempty"`

	// clusterPolicy is the name of the ClusterSignalPolicy whose spec.fixes applies, or last applied. It is set instead of policy.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Cluster signal policy"
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ClusterPolicy string `json:"clusterPolicy,omitempty"`

	// owner is the owner that all Findings of the containers have, or last had. Only that owner's staging decides about the update.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Owner"
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Owner string `json:"owner,omitempty"`

	// containers lists up to 100 containers that run the image and have an open or stale Finding that is not suppressed. If the list is
	// empty, the ImageUpdate is obsolete.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Containers"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Containers []AffectedContainer `json:"containers,omitempty"`

	// formerContainers lists the latest containers that have left spec.containers. Their new image can still fail, as in a CronJob's next run.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	FormerContainers []AffectedContainer `json:"formerContainers,omitempty"`

	// entriesHash changes when the Findings' entries, Suppressions or known exploits change. The format is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Entries hash",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:MaxLength=64
	EntriesHash string `json:"entriesHash,omitempty"`

	// fixableHash is like entriesHash, but ignores a vulnerability that has neither a fix nor a known exploit. The format is internal to
	// Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Fixable entries hash",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:MaxLength=64
	FixableHash string `json:"fixableHash,omitempty"`

	// urgency describes the most urgent unsuppressed vulnerabilities that have a fix. It decides the order of scans. This field is unset if
	// there are none.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Urgency"
	// +optional
	Urgency Urgency `json:"urgency,omitzero"`

	// urgencyHash lets Candor detect that the urgency is outdated. The format is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Urgency hash",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:MaxLength=64
	UrgencyHash string `json:"urgencyHash,omitempty"`

	// rollbacks lists the images that the containers have run, and have left for an earlier one, newest first. Candor does not recommend
	// these versions again.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Rollbacks []WorkloadRollback `json:"rollbacks,omitempty"`
}

// WorkloadRollback is a Rollback with its workload.
type WorkloadRollback struct {
	// workload is the kind and the name of the workload, such as "Deployment/web".
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=400
	Workload string `json:"workload,omitempty"`

	Rollback `json:",inline"`
}

// Urgency describes the most urgent vulnerabilities among those that an update can remove.
type Urgency struct {
	// count is the number of these vulnerabilities.
	// +required
	// +kubebuilder:validation:Minimum=1
	Count int32 `json:"count,omitempty"`

	// severity is their severity: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	Severity string `json:"severity,omitempty"`

	// exploited is true if they have known exploits.
	// +optional
	Exploited bool `json:"exploited,omitempty"`

	// exploitedDate is the latest date on which the KEV catalog added a vulnerability that the update can remove, such as 2021-12-10. For
	// seven days after that date, the update comes before all others.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	ExploitedDate string `json:"exploitedDate,omitempty"`

	// exploitsHash changes with the exploited vulnerabilities that the update can remove. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ExploitsHash string `json:"exploitsHash,omitempty"`

	// overdue is true if their deadline has passed.
	// +optional
	Overdue bool `json:"overdue,omitempty"`

	// epssPercentile is their highest EPSS percentile.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100
	EPSSPercentile int32 `json:"epssPercentile,omitempty"`
}

// AffectedContainer is a container that has a Finding.
type AffectedContainer struct {
	// kind is the kind of the workload.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// name is the name of the workload.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// container is the name of the container.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Container string `json:"container,omitempty"`

	// finding is the name of the Finding.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Finding string `json:"finding,omitempty"`
}

// SearchKind is the source of an ImageUpdate's candidates. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type SearchKind string

// Kinds of search.
const (
	// SearchTags means that the candidates are tags in the image's repository.
	SearchTags SearchKind = "Tags"
	// SearchChart means that the candidates are versions of the Helm chart that sets the image.
	SearchChart SearchKind = "Chart"
	// SearchNone means that no chart sets the image, and that it has no tag that can be ordered or can move.
	SearchNone SearchKind = "None"
)

// ChartState is the evidence that a chart sets an image. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type ChartState string

// States of the search for a chart.
const (
	// ChartReproduced means that a rendering of the chart has yielded the running image.
	ChartReproduced ChartState = "Reproduced"
	// ChartUnconfirmed means that the workload belongs to a release, whose chart Candor has not rendered yet.
	ChartUnconfirmed ChartState = "Unconfirmed"
	// ChartAwaitingGit means that Git may name a chart, but could not be read.
	ChartAwaitingGit ChartState = "AwaitingGit"
)

// RegistryCheck is the most recent search for candidates.
type RegistryCheck struct {
	// kind is Tags, Chart or None.
	// +optional
	Kind SearchKind `json:"kind,omitempty"`

	// chartState is Reproduced, Unconfirmed or AwaitingGit. This field is unset if no chart sets the image.
	// +optional
	ChartState ChartState `json:"chartState,omitempty"`

	// newestChartVersion is the newest version of the chart that is not deprecated and supports the cluster. It can be the deployed one.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	NewestChartVersion string `json:"newestChartVersion,omitempty"`

	// pinnedRepositories lists the images that the candidate versions of the chart set by digest, so that a moved tag cannot change them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=512
	PinnedRepositories []string `json:"pinnedRepositories,omitempty"`

	// runningTag is the release that the running digest is. It differs from spec.image.tag if a newer tag has that digest. Candidates
	// then follow this tag.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	RunningTag string `json:"runningTag,omitempty"`

	// variantTag is a newer tag that differs from the running one in a v, in the number of parts or in the numbers of its suffix, such as
	// 3.4.6-alpine3.21 for 3.4.1-alpine3.19. The difference can select another runtime, so the tag is not a candidate.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	VariantTag string `json:"variantTag,omitempty"`

	// stagingVersion is the newer version that staging had at the time of the search. Another one causes a search at once.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	StagingVersion string `json:"stagingVersion,omitempty"`

	// partialList is true if the registry does not list the running tag, or lists fewer than 20 tags, as a pull-through cache does.
	// +optional
	PartialList bool `json:"partialList,omitempty"`

	// buildsMessage explains why the search for a newer build has found none. It is set only for a tag that has no order.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	BuildsMessage string `json:"buildsMessage,omitempty"`

	// nextTime is the time of the next search. To search earlier, set the candor.dev/retry annotation to a new value.
	// +required
	NextTime metav1.Time `json:"nextTime,omitzero"`

	// inputsHash lets Candor detect that the settings have changed. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	InputsHash string `json:"inputsHash,omitempty"`

	// fixableHash lets Candor detect that the search is older than a vulnerability that has a fix. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	FixableHash string `json:"fixableHash,omitempty"`

	// networkHash lets Candor detect that the manager has other allowed networks or mirrors. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	NetworkHash string `json:"networkHash,omitempty"`

	// releaseHash lets Candor detect that the spec of a chart's release or source has changed. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ReleaseHash string `json:"releaseHash,omitempty"`

	// companionsHash changes with the fixable vulnerabilities of the other images that a tag or chart version replaces. The format is
	// internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	CompanionsHash string `json:"companionsHash,omitempty"`

	// revisionHash lets Candor detect that a chart's release has been deployed again. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	RevisionHash string `json:"revisionHash,omitempty"`
}

// RenderAttempt is a rendering that has started but not ended. A rendering can exhaust the memory of the manager's container, so a
// restarted manager does not repeat it at once.
type RenderAttempt struct {
	// retryTime is the earliest time when a restarted manager repeats the rendering. To repeat it earlier, set the candor.dev/retry
	// annotation to a new value.
	// +required
	RetryTime metav1.Time `json:"retryTime,omitzero"`

	// interruptions is the number of consecutive earlier attempts that did not end. Each one doubles the delay.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Interruptions int32 `json:"interruptions,omitempty"`

	// process identifies the run of the manager that started the rendering. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Process string `json:"process,omitempty"`

	// retryHash lets Candor detect a new value of the candor.dev/retry annotation. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	RetryHash string `json:"retryHash,omitempty"`
}

// CandidateScan is the most recent scan of the running image and its candidates.
type CandidateScan struct {
	// provider is the value of spec.provider when the scan started.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// requests identifies the images in a running scan that needs no Jobs. The format is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=96
	// +kubebuilder:validation:items:MaxLength=63
	Requests []string `json:"requests,omitempty"`

	// job is the name of the first Job that requests the scan. This field is unset once the Jobs have been deleted.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Job string `json:"job,omitempty"`

	// jobs lists the Jobs that request the scan, one for each image that has no recent report. This field is unset once the Jobs have been
	// deleted.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=96
	// +kubebuilder:validation:items:MaxLength=63
	Jobs []string `json:"jobs,omitempty"`

	// namespace is the namespace of the Jobs if a ClusterSignalPolicy applies. Otherwise, they are in the ImageUpdate's namespace.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// renewal is true if the scan only repeats a week-old one for the proposal or the trade-off.
	// +optional
	Renewal bool `json:"renewal,omitempty"`

	// startTime is the time when the scan started.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`

	// endTime is the time when the scan completed or timed out.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`

	// inputsHash lets Candor detect that the verdicts are outdated. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	InputsHash string `json:"inputsHash,omitempty"`

	// fixableHash lets Candor detect that only vulnerabilities without a fix have changed. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	FixableHash string `json:"fixableHash,omitempty"`
}

// ImageUpdateState is a one-word summary of an ImageUpdate. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type ImageUpdateState string

// States of an ImageUpdate.
const (
	// UpdateScanning means that candidates are being scanned, or are waiting for a scan.
	UpdateScanning ImageUpdateState = "Scanning"
	// UpdateProposed means that status.proposal is set, and that no open pull request can be merged.
	UpdateProposed ImageUpdateState = "Proposed"
	// UpdateTradeOff means that status.tradeOff is set, or that the open pull request of another tool sets a trade-off.
	UpdateTradeOff ImageUpdateState = "TradeOff"
	// UpdatePullRequestOpen means that a pull request is open, that its version is Better, and that no update in it has to wait.
	UpdatePullRequestOpen ImageUpdateState = "PullRequestOpen"
	// UpdateMerged means that Git has the proposal or the trade-off, but that the vulnerable image still runs.
	UpdateMerged ImageUpdateState = "Merged"
	// UpdateRolloutFailed means that a workload does not work with the new version. status.rollouts has the cause.
	UpdateRolloutFailed ImageUpdateState = "RolloutFailed"
	// UpdateRolloutBlocked means that the rollout of a new version does not finish, for a cause that may not be that version.
	UpdateRolloutBlocked ImageUpdateState = "RolloutBlocked"
	// UpdateDeclined means that a user has closed, reverted or rolled back the proposal or the trade-off.
	UpdateDeclined ImageUpdateState = "Declined"
	// UpdateTooNew means that a better image is younger than the policy's fixes.rules.minimumAgeHours. Its pull request can be open.
	UpdateTooNew ImageUpdateState = "TooNew"
	// UpdateStagingFirst means that a better image has not run in staging as the policy's fixes.after requires.
	UpdateStagingFirst ImageUpdateState = "StagingFirst"
	// UpdateNoBetterImage means that Candor compared candidates, and rejected all of them.
	UpdateNoBetterImage ImageUpdateState = "NoBetterImage"
	// UpdateNoCandidates means that the search found nothing to compare, or that the image belongs to an add-on of the cluster's provider.
	UpdateNoCandidates ImageUpdateState = "NoCandidates"
	// UpdateIgnored means that the policy's fixes.rules.ignore lists the image or its chart.
	UpdateIgnored ImageUpdateState = "Ignored"
	// UpdateUnknown means that Candor could not find or scan candidates. The Ready condition has the cause.
	UpdateUnknown ImageUpdateState = "Unknown"
	// UpdateObsolete means that the image no longer has open Findings, or that fixes were disabled.
	UpdateObsolete ImageUpdateState = "Obsolete"
)

// AdviceAction is a step that a user can take. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type AdviceAction string

// Actions.
const (
	// AdviceRebuild means that packages in the image have fixes, which a new build can include.
	AdviceRebuild AdviceAction = "Rebuild"
	// AdviceChangeBaseImage means that the image's operating system has reached its end of life.
	AdviceChangeBaseImage AdviceAction = "ChangeBaseImage"
	// AdviceDeployBuild means that the running tag has no order, and that a newer build in the repository removes vulnerabilities.
	AdviceDeployBuild AdviceAction = "DeployBuild"
	// AdviceChangeTag means that no candidate in the scope is better, but that a newer tag exists beyond the scope or for another variant.
	AdviceChangeTag AdviceAction = "ChangeTag"
	// AdviceCopyTag means that staging runs a newer tag, which the repository of the running image lacks.
	AdviceCopyTag AdviceAction = "CopyTag"
	// AdviceRestart means that the running tag refers to a better image now, and that no workload pins a digest.
	AdviceRestart AdviceAction = "Restart"
	// AdviceAwaitFix means that no vulnerable package in the image has a fix.
	AdviceAwaitFix AdviceAction = "AwaitFix"
	// AdviceMitigate is like AdviceAwaitFix, but a vulnerability is exploited.
	AdviceMitigate AdviceAction = "Mitigate"
	// AdviceChangeRelease means that a chart sets the image, and that none of the versions in scope is better.
	AdviceChangeRelease AdviceAction = "ChangeRelease"
	// AdviceChangeResource means that an operator creates the workload from a custom resource.
	AdviceChangeResource AdviceAction = "ChangeResource"
	// AdviceApproveInstallPlan means that OLM manages the workload, and that an update awaits approval.
	AdviceApproveInstallPlan AdviceAction = "ApproveInstallPlan"
	// AdviceUpdateOperator means that OLM manages the workload, and that no update awaits approval.
	AdviceUpdateOperator AdviceAction = "UpdateOperator"
	// AdviceUpdateInstallation means that a better image is a minor version of a controller, which must be updated together with its CRDs.
	AdviceUpdateInstallation AdviceAction = "UpdateInstallation"
	// AdviceUpdateAddOn means that the cluster's provider manages the workload, so the fix comes with an update of the add-on or the cluster.
	AdviceUpdateAddOn AdviceAction = "UpdateAddOn"
)

// Advice is the next step for an image that has no proposal, needs only a restart, or is managed by an operator.
type Advice struct {
	// action is Rebuild, ChangeBaseImage, DeployBuild, ChangeTag, CopyTag, Restart, AwaitFix, Mitigate, ChangeRelease,
	// ChangeResource, ApproveInstallPlan, UpdateOperator, UpdateInstallation or UpdateAddOn.
	// +required
	Action AdviceAction `json:"action,omitempty"`

	// message describes the step, and names the packages or resources.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`

	// needs names the most urgent changes that the running image needs, such as "zlib 1.3.1 and 2 more packages". This field is unset if
	// there is a better image, or if no package has a fix.
	// +optional
	// +kubebuilder:validation:MaxLength=1536
	Needs string `json:"needs,omitempty"`

	// digest is set if the step is to run the candidate that has this digest, and whose adviceOnly or beyondScope field is true.
	// +optional
	// +kubebuilder:validation:MaxLength=160
	Digest string `json:"digest,omitempty"`
}

// ImageUpdateStatus is the current state of an ImageUpdate.
type ImageUpdateStatus struct {
	// state is Scanning, Proposed, TradeOff, PullRequestOpen, Merged, RolloutFailed, RolloutBlocked, Declined, TooNew, StagingFirst,
	// NoBetterImage, NoCandidates, Ignored, Unknown or Obsolete.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="State"
	// +optional
	State ImageUpdateState `json:"state,omitempty"`

	// proposal is the best candidate whose verdict is Better. While a pull request is open, the proposal changes only if a scan rejects it,
	// or if another candidate removes more exploited or CRITICAL vulnerabilities. This field is unset if the ImageUpdate is obsolete,
	// or if tradeOff is set.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Proposal"
	// +optional
	Proposal *Candidate `json:"proposal,omitempty"`

	// tradeOff is the best candidate whose verdict is TradeOff. It is set instead of proposal if no candidate is Better, or if it removes
	// more exploited vulnerabilities. A person must decide, so its pull request is a draft.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Trade-off"
	// +optional
	TradeOff *Candidate `json:"tradeOff,omitempty"`

	// advice is the next step if there is no proposal, if an operator or OLM manages the workload, or if a better image
	// needs newer CRDs or only a restart.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Advice"
	// +optional
	Advice *Advice `json:"advice,omitempty"`

	// candidates lists the images that Candor compares with the running image. It includes the nearest and the newest release beyond the
	// policy's scope, and the versions that other pull requests set.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Candidates"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=9
	Candidates []Candidate `json:"candidates,omitempty"`

	// endedTags lists the releases beyond the policy's scope whose series has ended, judging by their build dates. Candor does not name them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=128
	EndedTags []string `json:"endedTags,omitempty"`

	// searchedScope is the widest scope in which a search has succeeded: Patch or Minor. A digest that a later search in this scope finds is
	// new, whatever its build date.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	SearchedScope string `json:"searchedScope,omitempty"`

	// firstSearchTime is the time of the first search in searchedScope. Candor has known a candidate without firstSeenTime since then.
	// +optional
	FirstSearchTime metav1.Time `json:"firstSearchTime,omitzero"`

	// origin is the Flux or Argo CD resource that deploys the workloads. Candor reads it again when the workloads change, and at least
	// every 6 hours.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Origin"
	// +optional
	Origin *Origin `json:"origin,omitempty"`

	// coupling describes the images and CRDs that Git deploys together with the image. Candor finds them when it prepares a pull request.
	// +optional
	Coupling *Coupling `json:"coupling,omitempty"`

	// registryCheck is the most recent search for candidates.
	// +optional
	RegistryCheck *RegistryCheck `json:"registryCheck,omitempty"`

	// rendering is set while Candor renders a release for a search, or staging's files before a merge, and after a restart has interrupted
	// the rendering.
	// +optional
	Rendering *RenderAttempt `json:"rendering,omitempty"`

	// scanRequestTime is the time since which the candidates have been waiting for a scan or being scanned. This field is unset once they
	// have verdicts, and while their scan is blocked.
	// +optional
	ScanRequestTime metav1.Time `json:"scanRequestTime,omitzero"`

	// scan is the most recent scan of the candidates.
	// +optional
	Scan *CandidateScan `json:"scan,omitempty"`

	// pullRequest is the state of the change in Git.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Pull request"
	// +optional
	PullRequest *PullRequestStatus `json:"pullRequest,omitempty"`

	// pullRequestHistory lists the latest changes to the state of the image's pull requests, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	PullRequestHistory []PullRequestEvent `json:"pullRequestHistory,omitempty"`

	// rollouts lists the candidates that have reached the containers, and whether they work, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Rollouts []Rollout `json:"rollouts,omitempty"`

	// failingWorkloads lists the workloads that fail with the vulnerable image, such as "Deployment/web". Their failures do not count
	// against a new version.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=320
	FailingWorkloads []string `json:"failingWorkloads,omitempty"`

	// readiness has the dated evidence for merging the open pull request. This field is unset if the pull request needs a person or has an
	// objection.
	// +optional
	Readiness *Readiness `json:"readiness,omitempty"`

	// notifiedDigests records the proposal that was last delivered to each sink. The keys are those of a Finding's status.notifiedStates.
	// This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxProperties=256
	NotifiedDigests map[string]string `json:"notifiedDigests,omitempty"`

	// conditions contains the Ready and RegistryAvailable conditions. If fixes.mode is PullRequest, it also contains the PullRequest
	// condition.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// Offer returns the proposal or the trade-off, or nil if neither is set.
func (s *ImageUpdateStatus) Offer() *Candidate {
	if s.Proposal != nil {
		return s.Proposal
	}
	return s.TradeOff
}

// SetOffer stores c, which can be nil, in the field for its verdict, and clears the other field.
func (s *ImageUpdateStatus) SetOffer(c *Candidate) {
	if c != nil && c.Verdict == VerdictTradeOff {
		s.Proposal, s.TradeOff = nil, c
		return
	}
	s.Proposal, s.TradeOff = c, nil
}

// ImageUpdate records the search for a better version of one running image, for one origin in a namespace. Candor creates ImageUpdates if
// a SignalPolicy or ClusterSignalPolicy sets spec.fixes.mode, and proposes only images that the cluster's scanner has scanned.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:categories=candor
// +kubebuilder:printcolumn:name="Current",type=string,JSONPath=`.spec.image.tag`
// +kubebuilder:printcolumn:name="Proposed",type=string,JSONPath=`.status.proposal.tag`
// +kubebuilder:printcolumn:name="Removes",type=integer,JSONPath=`.status.proposal.removed.total`
// +kubebuilder:printcolumn:name="Adds",type=integer,JSONPath=`.status.proposal.added.total`
// +kubebuilder:printcolumn:name="State",type=string,JSONPath=`.status.state`
// +kubebuilder:printcolumn:name="Pull request",type=string,JSONPath=`.status.pullRequest.url`
// +kubebuilder:printcolumn:name="Chart",type=string,priority=1,JSONPath=`.status.proposal.chart.version`
// +kubebuilder:printcolumn:name="Age",type=date,priority=1,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +operator-sdk:csv:customresourcedefinitions:displayName="Image Update",resources={{Job,v1,""},{Event,v1,""}}
type ImageUpdate struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec describes the running image.
	// +required
	Spec ImageUpdateSpec `json:"spec,omitzero"`

	// status contains the candidates, their verdicts and the pull request.
	// +optional
	Status ImageUpdateStatus `json:"status,omitzero"`
}

// ImageUpdateList is a list of ImageUpdates.
// +kubebuilder:object:root=true
type ImageUpdateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ImageUpdate `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (u *ImageUpdate) StatusConditions() *[]metav1.Condition { return &u.Status.Conditions }

// ObservedGeneration returns nil, since Candor itself writes the spec.
func (u *ImageUpdate) ObservedGeneration() *int64 { return nil }
