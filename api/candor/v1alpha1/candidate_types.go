// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Verdict is the result of comparing a candidate with the running image. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type Verdict string

// Verdicts.
const (
	// VerdictBetter means that the candidate removes vulnerabilities, and adds none that is exploited or as severe as those it removes.
	// It also adds no more HIGH or CRITICAL ones than it removes.
	VerdictBetter Verdict = "Better"
	// VerdictTradeOff means that the candidate is a clear gain, but adds serious or many vulnerabilities, of which none is exploited.
	// A person must decide.
	VerdictTradeOff Verdict = "TradeOff"
	// VerdictRejected means that the candidate removes no vulnerabilities, adds too many or an exploited one, lacks a required platform,
	// or is a far older build than the running image.
	VerdictRejected Verdict = "Rejected"
	// VerdictUnknown means that the scanner did not scan or could not read one of the two images.
	VerdictUnknown Verdict = "Unknown"
	// VerdictSkipped means that the candidate was not scanned, because a preferred one is good enough, or because it is beyond the scope.
	VerdictSkipped Verdict = "Skipped"
)

// IsGain reports whether v is Better or TradeOff.
func (v Verdict) IsGain() bool { return v == VerdictBetter || v == VerdictTradeOff }

// VerdictReason is the cause of the verdict Unknown. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type VerdictReason string

// Causes of the verdict Unknown.
const (
	// UnknownScanFailed means that the scanner wrote no complete report about an image of the candidate.
	UnknownScanFailed VerdictReason = "ScanFailed"
	// UnknownRunningScanFailed means that the scanner wrote no complete report about a running image.
	UnknownRunningScanFailed VerdictReason = "RunningScanFailed"
	// UnknownDeferralAtRisk means that Candor has not requested a scan, because the scan could end a deferral in the scanner.
	UnknownDeferralAtRisk VerdictReason = "DeferralAtRisk"
	// UnknownEndOfLife means that the operating system of the candidate has reached its end of life.
	UnknownEndOfLife VerdictReason = "EndOfLife"
	// UnknownNotComparable means that the reports, or the versions of a chart, cannot be compared.
	UnknownNotComparable VerdictReason = "NotComparable"
	// UnknownUnavailable means that the registry lists the candidate, but refuses it or does not have its image.
	UnknownUnavailable VerdictReason = "Unavailable"
)

// Vulnerability is a vulnerability in an image.
type Vulnerability struct {
	// id is the ID of the vulnerability, such as CVE-2024-1234.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id,omitempty"`

	// severity is the severity that the scanner reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	Severity string `json:"severity,omitempty"`

	// package is the name of one of the vulnerable packages.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Package string `json:"package,omitempty"`

	// exploited is true if the vulnerability has known exploits.
	// +optional
	Exploited bool `json:"exploited,omitempty"`
}

// VulnerabilitySet summarizes vulnerabilities. Each ID counts once.
type VulnerabilitySet struct {
	// total is the number of vulnerabilities.
	// +required
	// +kubebuilder:validation:Minimum=0
	Total int32 `json:"total"`

	// exploited is the number of vulnerabilities that have known exploits.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Exploited int32 `json:"exploited,omitempty"`

	// bySeverity contains the number of vulnerabilities for each severity.
	// +optional
	BySeverity SeverityCounts `json:"bySeverity,omitzero"`

	// top lists up to 20 vulnerabilities, sorted by known exploits and severity.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Top []Vulnerability `json:"top,omitempty"`
}

// BuildDates has the dates that the publisher states for two images. If a candidate replaces several images, they are the latest dates.
type BuildDates struct {
	// candidateTime is the build date of the candidate. This field is unset if one of its images has no credible date.
	// +optional
	CandidateTime metav1.Time `json:"candidateTime,omitzero"`

	// runningTime is the build date of the running image. This field is unset if the image has no credible date.
	// +optional
	RunningTime metav1.Time `json:"runningTime,omitzero"`
}

// Candidate is another image in the repository of the running image.
type Candidate struct {
	// tag is the candidate's tag. It equals spec.image.tag if that tag was pushed again.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Tag string `json:"tag,omitempty"`

	// digest is the digest that the tag referred to when Candor checked it.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=160
	Digest string `json:"digest,omitempty"`

	// imageHashes identifies the image of each platform if the digest is that of an index. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ImageHashes string `json:"imageHashes,omitempty"`

	// adviceOnly is true for a newer build of an image whose tag has no order. Deploying that build is a release decision, so Candor names
	// it only in status.advice, and never proposes it.
	// +optional
	AdviceOnly bool `json:"adviceOnly,omitempty"`

	// beyondScope is true if the policy's fixes.scope excludes the version. Candor never proposes it, and scans it only for an exploited
	// vulnerability or for another tool's pull request.
	// +optional
	BeyondScope bool `json:"beyondScope,omitempty"`

	// source is the unverified address of the source code that the image or chart states.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Source string `json:"source,omitempty"`

	// statesOwnVersion is true if the image's label for its version equals its tag. Its source is then not that of a base image.
	// +optional
	StatesOwnVersion bool `json:"statesOwnVersion,omitempty"`

	// commit is the start of the commit hash in the image's org.opencontainers.image.revision label. It is set only with adviceOnly.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`

	// chart is set if a Helm chart sets the image. tag and digest then describe the image that this version of the chart sets, and the
	// verdict covers all images of the release.
	// +optional
	Chart *ChartUpdate `json:"chart,omitempty"`

	// companions lists the other images that get the tag from the same value in Git. The verdict covers them too. A new image that the
	// registry does not have is listed without a digest.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	Companions []ImageChange `json:"companions,omitempty"`

	// firstSeenTime is the time when Candor first saw the digest. For a digest from the first search, it is set only if no build date can be used.
	// +optional
	FirstSeenTime metav1.Time `json:"firstSeenTime,omitzero"`

	// buildDates is set once Candor has read the images from the registry, which it does before a scan.
	// +optional
	BuildDates *BuildDates `json:"buildDates,omitempty"`

	// minimumAgeTime is the time when the candidate reaches the policy's fixes.rules.minimumAgeHours. Candor removes this field at that
	// time. Until then, it proposes the candidate only if that removes an exploited vulnerability.
	// +optional
	MinimumAgeTime metav1.Time `json:"minimumAgeTime,omitzero"`

	// rollback is set if a workload has run the candidate, and has gone back. The version then counts as declined.
	// +optional
	Rollback *WorkloadRollback `json:"rollback,omitempty"`

	// rolloutResult is set if the candidate has failed in the cluster, or if another namespace of the same ClusterSignalPolicy or
	// another cluster has run it or has taken it back.
	// +optional
	RolloutResult *RolloutResult `json:"rolloutResult,omitempty"`

	// stagingResult is set if the policy's fixes.after applies, or if another environment waits for the candidate.
	// +optional
	StagingResult *StagingResult `json:"stagingResult,omitempty"`

	// verdict is Better, TradeOff, Rejected, Unknown or Skipped. This field is unset while the candidate awaits a scan.
	// +optional
	Verdict Verdict `json:"verdict,omitempty"`

	// reason is set if the verdict is Unknown. It is ScanFailed, RunningScanFailed, EndOfLife, NotComparable or Unavailable.
	// +optional
	Reason VerdictReason `json:"reason,omitempty"`

	// unsupportedOS is true if the reason is NotComparable because the scanner has no data for the candidate's operating system.
	// +optional
	UnsupportedOS bool `json:"unsupportedOS,omitempty"`

	// message explains the verdict.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`

	// missingPlatforms lists the required platforms that only the running image has, such as "linux/arm64". Candor does not scan such a
	// candidate.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	MissingPlatforms string `json:"missingPlatforms,omitempty"`

	// platformsHash identifies the manager's --required-platforms once they have been checked. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	PlatformsHash string `json:"platformsHash,omitempty"`

	// unreadImages lists the images of a chart that the verdict does not cover, because the scanner found no operating system and no
	// vulnerabilities in either version.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=128
	UnreadImages []string `json:"unreadImages,omitempty"`

	// runningIn is set if the verdict is based on the report about a workload that already runs the candidate. The two images may then
	// have been scanned with different databases, so Candor opens no pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=320
	RunningIn string `json:"runningIn,omitempty"`

	// removed contains the selected, unsuppressed vulnerabilities that only the running image has.
	// +optional
	Removed *VulnerabilitySet `json:"removed,omitempty"`

	// removedHashes identifies all vulnerabilities that a Better or TradeOff candidate removes from spec.image. The format is internal to
	// Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	RemovedHashes string `json:"removedHashes,omitempty"`

	// unconfirmed contains the removed vulnerabilities that may only be hidden, because the scanner may not have checked the candidate's
	// system packages. They do not count when Candor chooses among candidates, and the update needs a review.
	// +optional
	Unconfirmed *VulnerabilitySet `json:"unconfirmed,omitempty"`

	// confirmedVerdict is the verdict without the unconfirmed removals. This field is set only together with unconfirmed.
	// +optional
	ConfirmedVerdict Verdict `json:"confirmedVerdict,omitempty"`

	// remaining contains the selected, unsuppressed vulnerabilities that both images have.
	// +optional
	Remaining *VulnerabilitySet `json:"remaining,omitempty"`

	// added contains the unsuppressed vulnerabilities of any severity that only the candidate has, or that are more severe in the candidate.
	// +optional
	Added *VulnerabilitySet `json:"added,omitempty"`

	// addedSuppressed is like added, but contains the vulnerabilities that are suppressed for all containers. The verdict ignores them. A
	// vulnerability that has known exploits counts as added even if it is suppressed.
	// +optional
	AddedSuppressed *VulnerabilitySet `json:"addedSuppressed,omitempty"`

	// addsOnlyUnselected is true if the candidate removes no selected vulnerability, and adds only ones that are neither selected by the
	// policy nor exploited. Such a version is no fix, but does not speak against another tool's pull request.
	// +optional
	AddsOnlyUnselected bool `json:"addsOnlyUnselected,omitempty"`

	// additionsHash lets Candor detect that an added vulnerability has other Suppressions or exploits now. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	AdditionsHash string `json:"additionsHash,omitempty"`

	// removesAllFixable is true if the verdict is Better or TradeOff, no removal is unconfirmed, and none of the remaining
	// vulnerabilities has a fix.
	// +optional
	RemovesAllFixable bool `json:"removesAllFixable,omitempty"`

	// urgency describes the most urgent vulnerabilities that the candidate removes. It decides the order of pull requests.
	// +optional
	Urgency Urgency `json:"urgency,omitzero"`

	// scanTime is the start of the earliest scan on which the verdict is based.
	// +optional
	ScanTime metav1.Time `json:"scanTime,omitzero"`
}
