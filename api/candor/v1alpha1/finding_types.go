// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// LabelState holds a Finding's state: open, ended, stale or excluded.
const LabelState = "candor.dev/state"

// AnnotationSignalTime records when a Finding's signal was last received, in RFC 3339 format. It is set only on Findings from the webhook
// provider. To reduce writes, Candor does not update the annotation for every repeated signal.
const AnnotationSignalTime = "candor.dev/signal-time"

// AnnotationOriginalUID records the UID that the names of a Finding's Explanations are derived from, because a restore changes the UID. It
// is set only on Findings that do not share their Explanations.
const AnnotationOriginalUID = "candor.dev/original-uid"

// Source identifies the affected resource and the report that describes the problem.
// +kubebuilder:validation:XValidation:rule="self.provider == oldSelf.provider && self.kind == oldSelf.kind && self.name == oldSelf.name && has(self.container) == has(oldSelf.container) && (!has(self.container) || self.container == oldSelf.container)",message="provider, kind, name and container are immutable"
type Source struct {
	// provider identifies the type of report, such as "trivy". SignalPolicies select reports by provider.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Provider"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// kind is the kind of the workload or other audited resource.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Kind"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// name is the name of the workload or other audited resource.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Name"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// container is the name of the container, if the report applies to a single container.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Container"
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Container string `json:"container,omitempty"`

	// clusterScoped is true if the resource has no namespace. The Finding is then in the manager's --cluster-resource-namespace.
	// +optional
	ClusterScoped bool `json:"clusterScoped,omitempty"`

	// refKind is the kind of the report. For the webhook provider, the value is "WebhookEvent/" followed by the name of the SignalPolicy.
	// +required
	// +kubebuilder:validation:MaxLength=266
	RefKind string `json:"refKind"`

	// refName is the name of the report. If the report's name changes with each rollout, the workload's name is used instead. For the
	// webhook provider, refName is the signal ID.
	// +required
	// +kubebuilder:validation:MaxLength=253
	RefName string `json:"refName"`
}

// FindingSpec describes a problem as it was last reported.
type FindingSpec struct {
	// source identifies the affected resource.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Source",order=3
	// +required
	Source Source `json:"source,omitzero"`

	// severity is the highest severity among all entries, including suppressed ones.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Severity",order=2
	// +required
	Severity Severity `json:"severity,omitempty"`

	// summary describes the problem in one line. Candor never uses an LLM to write the summary.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Summary",order=1
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Summary string `json:"summary"`

	// observed is the state of the problem when Candor last checked the reports: StillPresent, Resolved, WorkloadGone, Stale,
	// OutOfPolicy or Replaced. An empty value is equivalent to StillPresent. If the problem is no longer present, the other fields keep
	// their last reported values.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Observed",order=6
	// +optional
	Observed Outcome `json:"observed,omitempty"`

	// observedReason explains spec.observed if the latest report alone does not, for example because an old revision is still running.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Observed reason",order=7
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	ObservedReason string `json:"observedReason,omitempty"`

	// missingReport is set if the Finding is waiting for a deleted report while other tools still report on the workload. This field is
	// internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Missing report",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	MissingReport ReportReference `json:"missingReport,omitzero"`

	// replacedDigest is the digest of the image whose replacement resolved the Finding. If a pod runs that image again, the Finding recurs.
	// This field is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Replaced digest",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:MaxLength=160
	ReplacedDigest string `json:"replacedDigest,omitempty"`

	// earlierDigests lists the images other than evidence.artifact that had selected entries, newest first. While a pod runs one of them
	// without a report, the Finding is not resolved. This field is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Earlier digests",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=160
	EarlierDigests []string `json:"earlierDigests,omitempty"`

	// replacedRevisions lists the ReplicaSets or ReplicationControllers that had no replicas when the Finding was resolved, newest first. If
	// one of them runs again without a report, the Finding becomes stale. This field is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Replaced revisions",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=253
	ReplacedRevisions []string `json:"replacedRevisions,omitempty"`

	// wasResolved is true if the Finding was resolved, but the reports no longer prove that, or no policy selects it. This field is
	// internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Was resolved",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	WasResolved bool `json:"wasResolved,omitempty"`

	// replaces lists revisions of the workload that had their own Findings for this problem, newest first. This Finding continues their
	// history, and their Suppressions apply to it.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Replaces",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Replaces []WorkloadReference `json:"replaces,omitempty"`

	// evidence contains the reported entries, such as vulnerabilities or failed checks.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Evidence",order=4
	// +optional
	Evidence *Evidence `json:"evidence,omitempty"`

	// upgradePlan lists the most effective package upgrades. This field is unset if no unsuppressed vulnerability has a fix and the base
	// image is still supported. The plan is not part of the fingerprint.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Upgrade plan",order=5
	// +optional
	UpgradePlan *UpgradePlan `json:"upgradePlan,omitempty"`

	// history records when each vulnerability, check or signal appeared, changed and was fixed.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="History",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	History *History `json:"history,omitempty"`

	// selection records the SignalPolicy settings that selected the entries, so that a wider policy does not cause notifications about old
	// entries. The format is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Selection",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Selection string `json:"selection,omitempty"`

	// tracking holds the facts that Candor needs to interpret later reports. This field is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Tracking",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	Tracking Tracking `json:"tracking,omitzero"`
}

// Tracking holds what Candor needs to follow a Finding's entries across images and names.
type Tracking struct {
	// digests lists the images in which the entries were last reported. This field is unset if that is only evidence.artifact.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=160
	Digests []string `json:"digests,omitempty"`

	// imageIDs lists the images that the pods ran under the tag of evidence.artifact when it was reported. This field is unset if no pod
	// ran at that time.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	ImageIDs []ImageID `json:"imageIDs,omitempty"`

	// scoredRatings holds the highest rating of each vulnerability that has a score but no severity. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	ScoredRatings string `json:"scoredRatings,omitempty"`

	// packageHashes holds a hash of the packages and versions of each vulnerability that has no CVE ID. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	PackageHashes string `json:"packageHashes,omitempty"`

	// installedPackages holds hashes of the installed packages and of the vulnerabilities in each. It is set when the evidence changes. The
	// format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=32768
	InstalledPackages string `json:"installedPackages,omitempty"`

	// system describes the operating system in which vulnerable packages were last reported.
	// +optional
	System ScannedSystem `json:"system,omitzero"`

	// unconfirmedRemoval is true if the Finding has lost entries since it last opened, to an image whose report has no entry for a system
	// package. The scanner may not have read those packages, so the removed entries have the outcome Stale, and count as no fix.
	// +optional
	UnconfirmedRemoval bool `json:"unconfirmedRemoval,omitempty"`

	// checkSet identifies the checks that the scanner ran when it last reported the failures, if its reports name them.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	CheckSet string `json:"checkSet,omitempty"`

	// unscanned is true if the Finding has no current report, and stays open because a pod runs the image.
	// +optional
	Unscanned bool `json:"unscanned,omitempty"`

	// ruleProofs records what fixes the rules that fail only for Pods, and those of a tool without passes if another tool reports passes for
	// the same resource. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	RuleProofs string `json:"ruleProofs,omitempty"`

	// inheritedFrom is the name of a Finding for the same image repository. It is set if all entries were already known from such Findings
	// when this Finding was created.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	InheritedFrom string `json:"inheritedFrom,omitempty"`

	// repository is the last image repository that the evidence named, with its registry. This field is set only while the evidence names
	// none, because the entries come from several repositories.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Repository string `json:"repository,omitempty"`

	// renamedIDs lists the IDs that have replaced another ID for the same flaw, newest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	RenamedIDs []RenamedID `json:"renamedIDs,omitempty"`

	// unfixedRules records the rules that were closed without a fix, so that a later pass fixes them. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	UnfixedRules string `json:"unfixedRules,omitempty"`

	// failedBy is Pods or Resource, depending on which of them fails the checks of a custom resource. If this field is unset, the Pods do
	// if source.refName equals source.name.
	// +optional
	FailedBy FailedBy `json:"failedBy,omitempty"`

	// runStartTime is the time when the workload was created. This field is set only for a Job, a Pod or a custom resource that may be
	// a run. Below the limit of closed Findings, Candor deletes no Finding early without this field.
	// +optional
	RunStartTime metav1.Time `json:"runStartTime,omitzero"`

	// end describes how the workload ended. This field is set when the outcome becomes WorkloadGone.
	// +optional
	End WorkloadEnd `json:"end,omitzero"`

	// images lists the images that the container has run without another one beside them, latest first. This field is unset if only
	// evidence.artifact is known.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=6
	Images []TrackedImage `json:"images,omitempty"` //nolint:kubeapilinter // Artifact was released without a required field

	// rollbacks lists the times when the container returned to an image that another one had replaced, newest first. An item ends when
	// the container has moved to its from image again.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	Rollbacks []Rollback `json:"rollbacks,omitempty"`
}

// ScannedSystem is an image's operating system, as a scan has found it.
type ScannedSystem struct {
	// family is the name of the distribution, such as "debian".
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Family string `json:"family,omitempty"`

	// major is the release up to its first dot, such as "12".
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Major string `json:"major,omitempty"`

	// unfixed is true if a vulnerability in one of the system's packages had no fixed version.
	// +optional
	Unfixed bool `json:"unfixed,omitempty"`
}

// TrackedImage is an Artifact that OpenShift's console does not show. Operator SDK generates no descriptors for an alias.
type TrackedImage = Artifact

// Rollback records that a container has returned to an image that another one had replaced.
type Rollback struct {
	// from is the image that the container has left.
	// +optional
	From TrackedImage `json:"from,omitzero"`

	// time is the time when Candor saw the earlier image again.
	// +required
	Time metav1.Time `json:"time,omitzero"`
}

// FailedBy is the part of a custom resource that fails a check.
// +kubebuilder:validation:MaxLength=64
type FailedBy string

// The parts that can fail a check.
const (
	// FailedByPods means that only the resource's Pods or revisions fail, so the problem ends with them.
	FailedByPods FailedBy = "Pods"
	// FailedByResource means that the resource itself fails.
	FailedByResource FailedBy = "Resource"
)

// EndReason is the reason why a workload no longer runs. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type EndReason string

// The reasons why a workload no longer runs.
const (
	// EndDeleted means that the workload was deleted.
	EndDeleted EndReason = "Deleted"
	// EndContainerRemoved means that the workload no longer has the container.
	EndContainerRemoved EndReason = "ContainerRemoved"
	// EndNoPods means that a custom resource has neither Pods nor reports.
	EndNoPods EndReason = "NoPods"
	// EndFinished means that the workload finished at least 7 days ago, and will not run again.
	EndFinished EndReason = "Finished"
)

// WorkloadEnd describes how a workload ended.
type WorkloadEnd struct {
	// reason is Deleted, ContainerRemoved, NoPods or Finished.
	// +required
	// +kubebuilder:validation:MinLength=1
	Reason EndReason `json:"reason,omitempty"`

	// late is true if the workload had stopped running long before the Finding ended. Chat and email are not notified of such an end.
	// +optional
	Late bool `json:"late,omitempty"`

	// runDigest is a hash of the entries and Suppressions of a workload that ended soon without a fix. Findings with the same hash, image
	// repository and owner are the first to be deleted.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	RunDigest string `json:"runDigest,omitempty"`
}

// ImageID connects the name by which a node knows an image with the scanner's. The two can differ, as on CRI-O.
type ImageID struct {
	// id is the digest in the imageID of a container's status.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=160
	ID string `json:"id,omitempty"`

	// scannedDigest is the digest in the report about that container, if the report had one.
	// +optional
	// +kubebuilder:validation:MaxLength=160
	ScannedDigest string `json:"scannedDigest,omitempty"`
}

// RenamedID records that a scanner reports a flaw under another ID, such as a GHSA that was assigned a CVE.
type RenamedID struct {
	// id is the current ID.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	ID string `json:"id,omitempty"`

	// formerID is the previous ID. Its Suppressions apply to the current ID.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	FormerID string `json:"formerID,omitempty"`
}

// ReportReference refers to a report's results for one resource.
type ReportReference struct {
	// name is the name of the report.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// resource is the workload or revision that the results are about.
	// +required
	Resource WorkloadReference `json:"resource,omitzero"`
}

// NotifiedState is the part of a Finding's state that triggers notifications: its outcome, severity, recurrences, suppression,
// known exploits, deadline and the time of the latest change to its entries. The format is internal to Candor.
// +kubebuilder:validation:MaxLength=192
type NotifiedState string

// Hypothesis is a likely but unverified cause suggested by an LLM.
type Hypothesis struct {
	// cause describes what is at risk and under which conditions, or the likely cause of an error.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Cause"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=300
	Cause string `json:"cause,omitempty"`

	// confidence is the LLM's confidence in the hypothesis, as a percentage.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Confidence (%)"
	// +required
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	Confidence int32 `json:"confidence"`

	// rationale explains the hypothesis with references to the evidence.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Rationale"
	// +optional
	// +kubebuilder:validation:MaxLength=1000
	Rationale string `json:"rationale,omitempty"`

	// recommendedAction is the next step that the LLM recommends: None, Notify or ProposePullRequest. Candor does not act
	// on this recommendation.
	// +optional
	RecommendedAction Action `json:"recommendedAction,omitempty"`
}

// Action is a next step that an LLM recommends.
// +kubebuilder:validation:MaxLength=64
type Action string

// Actions.
const (
	// ActionNone means that no action is needed, or that the LLM recommended an unknown action.
	ActionNone Action = "None"
	// ActionNotify means that the workload's owners should decide what to do.
	ActionNotify Action = "Notify"
	// ActionProposePullRequest means that the problem can be fixed by changing a file under version control.
	ActionProposePullRequest Action = "ProposePullRequest"
)

// FindingExplanation identifies the Explanation for a Finding's current content.
type FindingExplanation struct {
	// name is the name of the Explanation.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name,omitempty"`

	// inputsHash is a hash of the fingerprint, the sharing mode and the model settings. When this hash changes, Candor checks whether the
	// Finding needs another Explanation. This field is internal to Candor.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	InputsHash string `json:"inputsHash,omitempty"`

	// newsHash is like inputsHash, but covers only the image's name, its end of life and spec.evidence.urgent instead of the fingerprint.
	// While this hash is unchanged, the Finding keeps its Explanation. This field is set only for vulnerabilities. This field is internal
	// to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	NewsHash string `json:"newsHash,omitempty"`
}

// FindingState is a one-word summary of a Finding. Clients must accept unknown values, since later versions of Candor may add outcomes.
// +kubebuilder:validation:MaxLength=64
type FindingState string

// The states of a Finding whose problem is present. All other states have the name of an Outcome.
const (
	// FindingOpen means that the problem is present and needs attention.
	FindingOpen FindingState = "Open"
	// FindingSuppressed means that the problem is present, but the whole Finding is suppressed.
	FindingSuppressed FindingState = "Suppressed"
)

// AppliedDeadlines records when a policy's deadlines applied to a Finding.
type AppliedDeadlines struct {
	Deadlines `json:",inline"`

	// startTime is the time when the deadlines began to apply. This field is unset if they applied from the start.
	// +optional
	StartTime metav1.Time `json:"startTime,omitzero"`

	// endTime is the time when the deadlines ceased to apply. This field is unset for current deadlines.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`
}

// FindingStatus is the current state of a Finding.
type FindingStatus struct {
	// state summarizes verificationOutcome and the Suppressed condition. While the problem is present, the state is Open or Suppressed.
	// Otherwise, it equals verificationOutcome, such as Resolved or Stale.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="State",order=1
	// +optional
	State FindingState `json:"state,omitempty"`

	// conditions contains the Verified, Suppressed and Explained conditions. A Finding with a deadline also has the Overdue condition.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// severity is the highest severity of the unsuppressed entries. If every entry is suppressed, this field holds the highest severity
	// among all entries.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Severity",order=2
	// +optional
	Severity Severity `json:"severity,omitempty"`

	// verificationOutcome is the current state of the problem: StillPresent, Recurred, Resolved, WorkloadGone, Stale,
	// OutOfPolicy or Replaced.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Outcome",order=3
	// +optional
	VerificationOutcome Outcome `json:"verificationOutcome,omitempty"`

	// previousOutcome is the outcome that Candor restores when a SignalPolicy selects the problem again. This field is set only while
	// verificationOutcome is OutOfPolicy, or while a resolved Finding is Stale. This field is internal to Candor.
	// +optional
	PreviousOutcome Outcome `json:"previousOutcome,omitempty"`

	// timesRecurred is the number of times the problem has reappeared after it was resolved or its workload was deleted.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Times recurred"
	// +optional
	// +kubebuilder:validation:Minimum=0
	TimesRecurred int32 `json:"timesRecurred,omitempty"`

	// firstSeenTime is the time when Candor first detected the problem.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="First seen",order=4
	// +optional
	FirstSeenTime metav1.Time `json:"firstSeenTime,omitzero"`

	// deadlineStartTime is the time since which the Finding has been open, if it differs from firstSeenTime. When a suppression ends, this
	// time moves forward by the duration of the suppression. Each entry has its own deadline, which starts as recorded in spec.history.
	// +optional
	DeadlineStartTime metav1.Time `json:"deadlineStartTime,omitzero"`

	// dueTime is the earliest deadline of the unsuppressed entries, according to spec.deadlines in the SignalPolicies. This field is unset
	// if there is no deadline, or if the Finding is suppressed or no longer open.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Due",order=5
	// +optional
	DueTime metav1.Time `json:"dueTime,omitzero"`

	// exploitedDate is the most recent dateAdded in spec.evidence.exploited. A later date causes an Exploited event. Slack and Teams are
	// notified of each newly exploited vulnerability instead.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	ExploitedDate string `json:"exploitedDate,omitempty"`

	// lastChangeTime is the time when the Finding's outcome, severity, suppression state, known exploits or deadline state last changed.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Last change"
	// +optional
	LastChangeTime metav1.Time `json:"lastChangeTime,omitzero"`

	// fingerprint identifies the Finding's current content. To suppress the Finding until its content changes, copy this value to
	// spec.fingerprint in a Suppression.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Fingerprint"
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Fingerprint string `json:"fingerprint,omitempty"`

	// enrichedFingerprint is the fingerprint of the content for which the hypotheses were generated. If this value differs from
	// status.fingerprint, the hypotheses are outdated.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	EnrichedFingerprint string `json:"enrichedFingerprint,omitempty"`

	// hypotheses lists the possible causes that the LLM suggested, in the LLM's order.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Hypotheses"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	Hypotheses []Hypothesis `json:"hypotheses,omitempty"`

	// explanation identifies the Explanation for the Finding's current content.
	// +optional
	Explanation *FindingExplanation `json:"explanation,omitempty"`

	// clusterPolicies lists the ClusterSignalPolicies that apply to the Finding's resource and provider, in alphabetical order.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Cluster policies"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	ClusterPolicies []string `json:"clusterPolicies,omitempty"`

	// deadlines lists the deadlines of each policy that selects the Finding, preceded by the deadlines that applied earlier. Users who
	// cannot read the policies can calculate the due time of each entry from this field.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Deadlines []AppliedDeadlines `json:"deadlines,omitempty"` //nolint:kubeapilinter // each deadline and each end of the period is optional

	// retention describes how long Candor keeps the Findings in this namespace, and which of them it has deleted sooner. Exports and
	// statistics use this field to report whether a past period is complete.
	// +optional
	Retention *Retention `json:"retention,omitempty"`

	// merges lists the latest pull requests that have given the container a proposed image, oldest first. Candor adds each when it deletes
	// the ImageUpdate that has recorded it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Merges []DeployedMerge `json:"merges,omitempty"`

	// previousState is the state of the Finding before the change at lastChangeTime. If notifiedStates lacks a sink, Candor
	// assumes that the sink was last notified about this state. This field is internal to Candor.
	// +optional
	PreviousState NotifiedState `json:"previousState,omitempty"`

	// notifiedStates records the Finding state that was last delivered to each sink, either in a notification or in a summary. The keys
	// have the form POLICY/SINK, or are hashes for a ClusterSignalPolicy. An empty value means that no delivery has been confirmed. This
	// field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxProperties=256
	NotifiedStates map[string]NotifiedState `json:"notifiedStates,omitempty"`

	DeprecatedFindingStatus `json:",inline"`
}

// Finding is a problem that a scanner or another tool has reported in a container, a workload or another resource. A Finding keeps its name
// across rescans and rollouts. Candor creates and updates Findings, and reverts any changes that other clients make to the spec.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fnd,categories=candor
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=`.status.severity`
// +kubebuilder:printcolumn:name="Outcome",type=string,JSONPath=`.status.verificationOutcome`
// +kubebuilder:printcolumn:name="Suppressed",type=string,JSONPath=`.status.conditions[?(@.type=="Suppressed")].status`
// +kubebuilder:printcolumn:name="Exploited",type=string,JSONPath=`.spec.evidence.exploited[0].id`
// +kubebuilder:printcolumn:name="Due",type=string,JSONPath=`.status.dueTime`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Kind",type=string,priority=1,JSONPath=`.spec.source.kind`
// +kubebuilder:printcolumn:name="Workload",type=string,priority=1,JSONPath=`.spec.source.name`
// +kubebuilder:printcolumn:name="Container",type=string,priority=1,JSONPath=`.spec.source.container`
// +kubebuilder:printcolumn:name="Critical",type=integer,priority=1,JSONPath=`.spec.history.bySeverity[?(@.severity=="CRITICAL")].open`
// +kubebuilder:printcolumn:name="High",type=integer,priority=1,JSONPath=`.spec.history.bySeverity[?(@.severity=="HIGH")].open`
// +kubebuilder:printcolumn:name="EPSS",type=integer,priority=1,JSONPath=`.spec.evidence.epssPercentile`
// +kubebuilder:printcolumn:name="Explained",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Explained")].reason`
// +kubebuilder:printcolumn:name="Summary",type=string,priority=1,JSONPath=`.spec.summary`
// +operator-sdk:csv:customresourcedefinitions:displayName="Finding",resources={{Deployment,v1,""},{StatefulSet,v1,""},{DaemonSet,v1,""},{ReplicaSet,v1,""},{CronJob,v1,""},{Job,v1,""},{Pod,v1,""},{Event,v1,""}}
type Finding struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec describes the problem as it was last reported.
	// +required
	Spec FindingSpec `json:"spec,omitzero"`

	// status is the current state of the problem.
	// +optional
	Status FindingStatus `json:"status,omitzero"`
}

// FindingList is a list of Findings.
// +kubebuilder:object:root=true
type FindingList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Finding `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (f *Finding) StatusConditions() *[]metav1.Condition { return &f.Status.Conditions }

// ObservedGeneration returns nil, since Candor itself writes the spec.
func (f *Finding) ObservedGeneration() *int64 { return nil }
