// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Objection is the reason why a version should not be merged now, or not without a person. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type Objection string

// Objections.
const (
	// ObjectionUnpublished means that the registry does not have the tag.
	ObjectionUnpublished Objection = "Unpublished"
	// ObjectionRejected means that a scan speaks against the version.
	ObjectionRejected Objection = "Rejected"
	// ObjectionOtherDigest means that the pull request pins a digest that its tag does not refer to.
	ObjectionOtherDigest Objection = "OtherDigest"
	// ObjectionDowngrade means that the running digest is that of a later version than the pull request sets.
	ObjectionDowngrade Objection = "Downgrade"
	// ObjectionOtherUpdate means that an ImageUpdate in another namespace has a graver objection.
	ObjectionOtherUpdate Objection = "OtherUpdate"
	// ObjectionScanPending means that the version awaits its first scan.
	ObjectionScanPending Objection = "ScanPending"
	// ObjectionNeedsCRDs means that the version must be deployed together with its CRDs.
	ObjectionNeedsCRDs Objection = "NeedsCRDs"
	// ObjectionTooNew means that the version has not reached the minimum age.
	ObjectionTooNew Objection = "TooNew"
	// ObjectionStagingFirst means that staging has not run the version as the policy's fixes.after requires.
	ObjectionStagingFirst Objection = "StagingFirst"
	// ObjectionRolledBack means that a workload has run the version, and has gone back to an earlier one.
	ObjectionRolledBack Objection = "RolledBack"
	// ObjectionDeclined means that a user has closed or reverted an earlier pull request for the version.
	ObjectionDeclined Objection = "Declined"
	// ObjectionRolloutFailed means that a workload has failed with the version, in this namespace or in another one of the same policy.
	ObjectionRolloutFailed Objection = "RolloutFailed"
	// ObjectionTakenBack means that another namespace of the same policy has rolled the version back, or has reverted it.
	ObjectionTakenBack Objection = "TakenBack"
	// ObjectionUnproven means that the wait for staging has ended without a proof, or that staging has refused the version.
	ObjectionUnproven Objection = "Unproven"
	// ObjectionTradeOff means that a person must accept the vulnerabilities that the version adds.
	ObjectionTradeOff Objection = "TradeOff"
	// ObjectionDataLoss means that a version of a chart removes or renames a CRD, a volume, a claim or a Namespace.
	ObjectionDataLoss Objection = "DataLoss"
	// ObjectionImmutableField means that the API server would refuse a change that a version of a chart makes.
	ObjectionImmutableField Objection = "ImmutableField"
	// ObjectionUnconfirmedRemovals means that the scanner may not have checked the system packages of the version.
	ObjectionUnconfirmedRemovals Objection = "UnconfirmedRemovals"
	// ObjectionMajorUpdate means that the major version changes.
	ObjectionMajorUpdate Objection = "MajorUpdate"
	// ObjectionUnknownVersion means that a tag without a version number has a new digest, which can be any version.
	ObjectionUnknownVersion Objection = "UnknownVersion"
	// ObjectionNone means that Candor has no objection. The pull request can still have changes that Candor has not checked.
	ObjectionNone Objection = "None"
)

// PullRequestJudgment is the result for a whole pull request, from all ImageUpdates that list it.
type PullRequestJudgment struct {
	// url is the address of the pull request.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// objection is the gravest objection to any version in the pull request: Unpublished, Rejected, OtherDigest, Downgrade, OtherUpdate,
	// ScanPending, NeedsCRDs, TooNew, StagingFirst, RolledBack, Declined, RolloutFailed, TakenBack, Unproven, TradeOff, DataLoss,
	// ImmutableField, UnconfirmedRemovals, MajorUpdate, UnknownVersion or None. Conflicts, checks and reviews are in status.pullRequest.caveat.
	// +required
	Objection Objection `json:"objection,omitempty"`

	// cause is the name and the version of another image or chart in this namespace that has the objection, such as "db 1.2.0". This field
	// is unset if the objection concerns this ImageUpdate's own image, or another namespace.
	// +optional
	// +kubebuilder:validation:MaxLength=400
	Cause string `json:"cause,omitempty"`

	// endTime is the time when the objection ends, if that is known.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`

	// version is the tag or the chart version that the pull request sets for this ImageUpdate's image.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`

	// digest is the digest that another tool's pull request pins for this ImageUpdate's image, if it pins one.
	// +optional
	// +kubebuilder:validation:MaxLength=160
	Digest string `json:"digest,omitempty"`

	// scanObjection is the objection from the last complete scan of the version: Unpublished, Rejected, TradeOff, UnconfirmedRemovals or
	// None. It applies until another scan is complete. This field is unset before the first scan.
	// +optional
	ScanObjection Objection `json:"scanObjection,omitempty"`
}

// Readiness is the result of checking that a pull request's tags still refer to the scanned images, and that the scan is recent.
type Readiness struct {
	// checkTime is the time of the latest check.
	// +required
	CheckTime metav1.Time `json:"checkTime,omitzero"`

	// endTime is the time after which the pull request is no longer ready, unless another check succeeds. Compare it with your own clock.
	// This field is unset if the pull request is not ready.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`

	// stagingCheckTime is set if the check has also read staging's Pods and its files in Git, as it does just before an automatic merge.
	// +optional
	StagingCheckTime metav1.Time `json:"stagingCheckTime,omitzero"`

	// troubleInStaging is true if those Pods have crashed with the version, or do not work with it. Candor then does not merge.
	// +optional
	TroubleInStaging bool `json:"troubleInStaging,omitempty"`

	// stagingDoubtTime is the time since which Git has had an earlier version for staging, or has not shown staging's files.
	// +optional
	StagingDoubtTime metav1.Time `json:"stagingDoubtTime,omitzero"`

	// message is the cause if the latest check has failed.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`

	// candidateHash identifies the images and the scan that were checked. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	CandidateHash string `json:"candidateHash,omitempty"`
}
