// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Change is a type of change to an entry. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type Change string

// Changes. An EntryGroup records the last two in fixAvailableTime and closedTime.
const (
	// ChangeNew means that the entry was reported for the first time.
	ChangeNew Change = "New"
	// ChangeReturned means that the entry was reported again after it was closed.
	ChangeReturned Change = "Returned"
	// ChangeEscalated means that the entry's severity increased.
	ChangeEscalated Change = "Escalated"
	// ChangeFixAvailable means that a fixed version was published.
	ChangeFixAvailable Change = "FixAvailable"
	// ChangeFixed means that a scan proved that the entry is gone.
	ChangeFixed Change = "Fixed"
)

// EntryDates is the history of an entry, such as a CVE, in one Finding.
type EntryDates struct {
	// severity is the highest severity of the entry in any package.
	// +required
	Severity Severity `json:"severity,omitempty"`

	// unrated is true if the severity comes from a policy, because the scanner has not rated the entry in some package.
	// +optional
	Unrated bool `json:"unrated,omitempty"`

	// rating is the scanner's highest rating in the other packages. This field is set only together with unrated.
	// +optional
	Rating Severity `json:"rating,omitempty"`

	// ratingTimes holds the times when the entry reached each rating.
	// +optional
	RatingTimes RatingTimes `json:"ratingTimes,omitzero"`

	// firstSeenTime is the time when Candor first saw the entry. An entry that returns keeps this time, unless it was fixed more than
	// 7 days earlier.
	// +required
	FirstSeenTime metav1.Time `json:"firstSeenTime,omitzero"`

	// deadlineStartTime is the time from which the deadline is calculated, if it differs from firstSeenTime. When a suppression ends, this
	// time moves forward by the duration of the suppression.
	// +optional
	DeadlineStartTime metav1.Time `json:"deadlineStartTime,omitzero"`

	// change is the most recent change: New, Returned or Escalated. This field is unset for entries that a wider SignalPolicy brought in, for
	// entries that were known from another Finding, and for entries that are older than the history.
	// +optional
	Change Change `json:"change,omitempty"`

	// changeTime is the time of the most recent change. A change to a suppressed entry takes effect when the suppression ends.
	// +optional
	ChangeTime metav1.Time `json:"changeTime,omitzero"`

	// openedTime is the time when the entry appeared or returned. This field is set only if changeTime does not hold this time: if change
	// is Escalated, or if a recreated workload has inherited the entry.
	// +optional
	OpenedTime metav1.Time `json:"openedTime,omitzero"`

	// returnedSoon is true if the entry has returned within 7 days after it was closed.
	// +optional
	ReturnedSoon bool `json:"returnedSoon,omitempty"`

	// exploitedTime is the time when Candor learned that the entry has known exploits. This field can be unset if that was before the entry
	// appeared.
	// +optional
	ExploitedTime metav1.Time `json:"exploitedTime,omitzero"`

	// deployedTime is the time of the deployment or rollback that brought an exploited entry into the workload. This field is unset if a
	// rescan added the entry to an existing Finding.
	// +optional
	DeployedTime metav1.Time `json:"deployedTime,omitzero"`

	// loweredFrom is the rating that a scan of an unchanged image has lowered at loweredTime. If that rating returns within 7 days, the
	// entry has not escalated.
	// +optional
	LoweredFrom Severity `json:"loweredFrom,omitempty"`

	// loweredTime is the time when the severity was lowered from loweredFrom.
	// +optional
	LoweredTime metav1.Time `json:"loweredTime,omitzero"`

	// noFix is true for a vulnerability that has no fixed version in any package.
	// +optional
	NoFix bool `json:"noFix,omitempty"`

	// noFixTime is the time when a scan of an unchanged image stopped listing the fixed version. If the version is listed again within 7
	// days, the dates of the fix stay the same.
	// +optional
	NoFixTime metav1.Time `json:"noFixTime,omitzero"`

	// fixAvailableTime is the time when a fixed version was first reported, or the end of the suppression during which it was reported.
	// This field is unset if a fix was available from the start.
	// +optional
	FixAvailableTime metav1.Time `json:"fixAvailableTime,omitzero"`

	// fixDeadlineStartTime is like deadlineStartTime for a deadline that starts at fixAvailableTime.
	// +optional
	FixDeadlineStartTime metav1.Time `json:"fixDeadlineStartTime,omitzero"`

	// suppressed is true if Suppressions match the entry in every package.
	// +optional
	Suppressed bool `json:"suppressed,omitempty"`

	// suppressionTime is the time when the suppressed field last changed.
	// +optional
	SuppressionTime metav1.Time `json:"suppressionTime,omitzero"`

	// exception is set if an exception that was approved in RHACS suppresses the entry. The value is Deferral or FalsePositive.
	// +optional
	Exception ScannerException `json:"exception,omitempty"`

	// outcome is the reason why the entry was closed. Only Resolved means that the entry was fixed. OutOfPolicy means that the entry is no
	// longer selected, WorkloadGone that the workload has ended, and Stale that the entry disappeared without proof or from an unchanged
	// package.
	// +optional
	Outcome Outcome `json:"outcome,omitempty"`

	// unconfirmed is true if the entry has left with its image, but the scanner may not have read the new image's system packages. This
	// field is set only if the outcome is Stale.
	// +optional
	Unconfirmed bool `json:"unconfirmed,omitempty"`

	// closedTime is the time when the entry was closed.
	// +optional
	ClosedTime metav1.Time `json:"closedTime,omitzero"`

	// fixedBy is the image that brought the fix, with its tag, or with its digest if it has no tag or if only the digest changed. This
	// field is set only if the outcome is Resolved, and if the report named an image.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	FixedBy string `json:"fixedBy,omitempty"`

	// dueTime is the deadline that the entry had when it was closed. This field is set only for closed entries that had a deadline.
	// +optional
	DueTime metav1.Time `json:"dueTime,omitzero"`

	// exploited is true if the entry was known to be exploited when it was closed. This field is unset for open entries.
	// +optional
	Exploited bool `json:"exploited,omitempty"`

	// exploitedDate is the date when the entry was added to the KEV catalog, such as 2021-12-10. This field is set only together with
	// exploited.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	ExploitedDate string `json:"exploitedDate,omitempty"`

	// earlierStates holds up to 30 states that the entry had within the retention period, so that an export can describe a past period. The
	// format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=4608
	EarlierStates string `json:"earlierStates,omitempty"`
}

// ScannerException is a type of exception that was approved in the scanner. Clients must accept unknown values.
// +kubebuilder:validation:MaxLength=64
type ScannerException string

// The types of exceptions.
const (
	// ExceptionDeferral means that the risk is accepted for a time.
	ExceptionDeferral ScannerException = "Deferral"
	// ExceptionFalsePositive means that the report is wrong.
	ExceptionFalsePositive ScannerException = "FalsePositive"
)

// RatingTimes holds the times since which the scanner has rated an entry at least at each severity. A time is unset if the entry has had
// that rating from the start, or does not have it.
// +kubebuilder:validation:MinProperties=1
type RatingTimes struct {
	// unrated is the time when the entry lost its rating in some package.
	// +optional
	Unrated metav1.Time `json:"unrated,omitzero"`

	// low is the time when an unrated entry was rated.
	// +optional
	Low metav1.Time `json:"low,omitzero"`

	// medium is the time when the rating reached MEDIUM.
	// +optional
	Medium metav1.Time `json:"medium,omitzero"`

	// high is the time when the rating reached HIGH.
	// +optional
	High metav1.Time `json:"high,omitzero"`

	// critical is the time when the rating reached CRITICAL.
	// +optional
	Critical metav1.Time `json:"critical,omitzero"`
}

// EntryGroup lists entries that have the same history.
type EntryGroup struct {
	// ids is a space-separated list of IDs. Within an ID, a space is written as %20 and a percent sign as %25.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=196608
	IDs string `json:"ids,omitempty"`

	EntryDates `json:",inline"`
}

// SeverityHistory summarizes the unsuppressed entries of one severity.
type SeverityHistory struct {
	// severity is the severity of the entries.
	// +required
	Severity Severity `json:"severity,omitempty"`

	// open is the number of open entries.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Open int32 `json:"open,omitempty"`

	// deadlineStartTime is the earliest time from which the deadline of an open entry is calculated.
	// +optional
	DeadlineStartTime metav1.Time `json:"deadlineStartTime,omitzero"`

	// fixDeadlineStartTime is like deadlineStartTime, for deadlines that start when a fix is available.
	// +optional
	FixDeadlineStartTime metav1.Time `json:"fixDeadlineStartTime,omitzero"`

	// heldUntilTime is the time until which notifications count an entry with this severity, although the latest scan of an unchanged image
	// has lowered its rating or lacks it.
	// +optional
	HeldUntilTime metav1.Time `json:"heldUntilTime,omitzero"`

	// changeTime is the latest time when an open or held entry appeared, got a higher rating, became exploited or stopped being suppressed.
	// +optional
	ChangeTime metav1.Time `json:"changeTime,omitzero"`

	// fixAvailableTime is the latest fixAvailableTime of an open or held entry.
	// +optional
	FixAvailableTime metav1.Time `json:"fixAvailableTime,omitzero"`

	// fixedTime is the latest time when an entry was fixed.
	// +optional
	FixedTime metav1.Time `json:"fixedTime,omitzero"`
}

// History records when each of a Finding's entries appeared, changed and was fixed. An entry that affects several packages counts once. The
// history is limited to 192 KiB, which holds more than 5,000 CVEs.
type History struct {
	// digest is a hash of the open entries and their state. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Digest string `json:"digest,omitempty"`

	// startTime is the time when Candor first detected the problem.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`

	// changeTime is the time of the latest change to the history. It increases by at least one second with each change.
	// +optional
	ChangeTime metav1.Time `json:"changeTime,omitzero"`

	// reopenedAsNew is true if all entries were closed, and none of them was among the entries that opened the Finding again. This field is
	// internal to Candor.
	// +optional
	ReopenedAsNew bool `json:"reopenedAsNew,omitempty"`

	// exploitedStartTime is the earliest time from which the deadline of an entry in evidence.exploited is calculated. This field is
	// internal to Candor.
	// +optional
	ExploitedStartTime metav1.Time `json:"exploitedStartTime,omitzero"`

	// bySeverity summarizes the open and closed fields, most severe first. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	BySeverity []SeverityHistory `json:"bySeverity,omitempty"`

	// total is the number of open entries, including those that are suppressed or omitted.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Total int32 `json:"total,omitempty"`

	// open lists all selected entries, including those that evidence.top omits.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4096
	Open []EntryGroup `json:"open,omitempty"`

	// closed lists the entries that were closed in the 125 days before changeTime, or within --finding-retention if that is longer. At
	// the size limit, the oldest are removed first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4096
	Closed []EntryGroup `json:"closed,omitempty"`

	// omitted is the number of open entries that exceed the size limit. The least severe entries are omitted first.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Omitted int32 `json:"omitted,omitempty"`

	// exceptions lists the rules that have suppressed entries, as they were at that time. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4096
	Exceptions []AppliedException `json:"exceptions,omitempty"` //nolint:kubeapilinter // it misses the required field in TimeSpan

	// exceptionsDigest is a hash of the exceptions that still apply. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ExceptionsDigest string `json:"exceptionsDigest,omitempty"`

	// policyGaps lists the times during which no policy selected the Finding, oldest first. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	PolicyGaps []TimeSpan `json:"policyGaps,omitempty"`
}

// Retention describes which of a namespace's Findings Candor may have deleted.
type Retention struct {
	// periodSeconds is the time for which Candor keeps a Finding that is no longer open, as --finding-retention sets it. The value 0 means
	// indefinitely.
	// +required
	// +kubebuilder:validation:Minimum=0
	PeriodSeconds int64 `json:"periodSeconds"`

	// expiredUntilTime is set if the period has changed. Findings that ended before this time may have been deleted.
	// +optional
	ExpiredUntilTime metav1.Time `json:"expiredUntilTime,omitzero"`

	// evictedUntilTime is set if the namespace has exceeded --max-closed-findings. Findings that ended up to this time can be missing.
	// Candor sets this field in only one of the remaining Findings at a time, so the latest value in the namespace applies.
	// +optional
	EvictedUntilTime metav1.Time `json:"evictedUntilTime,omitzero"`
}
