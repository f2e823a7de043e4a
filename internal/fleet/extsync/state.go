// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// maxRetryAfter limits the retry delay that a source can request. The effective limit is the longer of maxRetryAfter and the schedule's
	// interval.
	maxRetryAfter = time.Hour
	// maxHandledLength is the maximum length of status.handledFetchNow, in characters.
	maxHandledLength = 1024
	// maxTokenLength is the maximum number of bytes of an invalid approval token to include in a message.
	maxTokenLength = 32
)

// State tracks an ExternalAttributeSync's fetches. After a restart, NewState rebuilds the state from the status, but the records cannot be
// recovered.
type State struct {
	LastFetch, LastSuccess time.Time
	// Failures is the number of consecutive failures. Failure is the last error, and retryAt is the time of the next attempt.
	Failures int
	Failure  *fault.Fault
	retryAt  time.Time
	// HandledFetchNow is the value of the fetch-now annotation at the last fetch.
	HandledFetchNow string
	// handledRetry is the value of the retry annotation at the last fetch. After a restart, the current value is assumed to have been
	// handled.
	handledRetry string
	// sourceHash is the result of hashSource for the last fetch.
	sourceHash string
	// wasInterrupted is true if the previous manager stopped before all collectors had their attributes.
	wasInterrupted bool
	// Records holds the result of the last successful fetch, or nil if no fetch has succeeded since startup. Applied is true after the
	// attributes in Records have been assigned to collectors.
	Records *Records
	Applied bool
	// unlisted holds the collectors for which the last fetch before a restart had no record. hasNewCollector is true if another collector
	// lacks attributes. Both matter only while Records is nil.
	unlisted        sets.Set[string]
	hasNewCollector bool
	// OwnedKeysTime is when status.ownedKeys was last updated.
	OwnedKeysTime time.Time

	// target is the server or database for which the rate limiter has reserved a fetch. The `reserved` field is the earliest time at which
	// that fetch may start.
	target   string
	reserved time.Time
}

// NewState restores the state from a sync's status.
func NewState(sync *fleetmanagementv1alpha1.ExternalAttributeSync) *State {
	timeOf := func(t *metav1.Time) time.Time { return ptr.Deref(t, metav1.Time{}).Time }
	status := &sync.Status
	s := &State{
		LastFetch: timeOf(status.LastSyncTime), LastSuccess: timeOf(status.LastSuccessTime), retryAt: timeOf(status.NextSyncTime),
		Failures: int(status.Failures), HandledFetchNow: status.HandledFetchNow,
		handledRetry: sync.Annotations[fleetmanagementv1alpha1.AnnotationRetry],
	}
	synced := meta.FindStatusCondition(status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
	s.wasInterrupted = IsUnfinished(sync)
	if s.Failures > 0 {
		reason, message := fleetmanagementv1alpha1.ReasonSourceFailed, "The last fetch failed. Candor will retry."
		failures := []string{reason, fleetmanagementv1alpha1.ReasonSecretUnreadable, fleetmanagementv1alpha1.ReasonDuplicateRecords}
		if synced != nil && slices.Contains(failures, synced.Reason) {
			reason, message = synced.Reason, synced.Message
		}
		s.Failure = &fault.Fault{Reason: reason, Err: errors.New(message)}
	}
	// Candor sets these condition reasons without fetching any records, so the last fetch may have used a spec that is older than the
	// observed generation.
	notFetched := []string{fleetmanagementv1alpha1.ReasonPaused, fleetmanagementv1alpha1.ReasonRateLimited}
	if synced != nil && synced.ObservedGeneration == sync.Generation && !slices.Contains(notFetched, synced.Reason) {
		s.sourceHash = hashSource(sync.Spec)
	}
	return s
}

// CorrectTimes clamps timestamps that are too far in the future so that they do not delay the next fetch. Such timestamps can result from
// clock skew or a shortened interval.
func (s *State) CorrectTimes(now time.Time, interval time.Duration) {
	if ahead := s.LastFetch.Sub(now); ahead > 0 {
		s.LastFetch, s.retryAt = now.Truncate(time.Second), s.retryAt.Add(-ahead)
	}
	if s.LastSuccess.After(s.LastFetch) {
		s.LastSuccess = s.LastFetch
	}
	if latest := now.Add(max(interval, maxRetryAfter)); s.retryAt.After(latest) {
		s.retryAt = latest.Truncate(time.Second)
	}
}

// IsDue reports whether to fetch the records now. The `next` argument is the time returned by NextFetch.
func (s *State) IsDue(sync *fleetmanagementv1alpha1.ExternalAttributeSync, now, next time.Time) bool {
	requested, retry := fetchNowValue(sync), sync.Annotations[fleetmanagementv1alpha1.AnnotationRetry]
	switch {
	case sync.Spec.Paused:
		return false
	case !s.HasFetched(sync), requested != "" && requested != s.HandledFetchNow, retry != "" && retry != s.handledRetry:
		return true
	case s.Records == nil && s.Failures == 0 && s.isUnblocked(sync):
		return true
	default:
		return !now.Before(next)
	}
}

// HasFetched reports whether the last fetch used the current values of spec.source, spec.mapping and spec.onDuplicate.
func (s *State) HasFetched(sync *fleetmanagementv1alpha1.ExternalAttributeSync) bool {
	return !s.LastFetch.IsZero() && s.sourceHash == hashSource(sync.Spec)
}

func (s *State) hasNewRecords(sync *fleetmanagementv1alpha1.ExternalAttributeSync) bool {
	return s.Records != nil && !s.Applied && s.Failures == 0 && s.HasFetched(sync)
}

// isUnblocked reports whether records that were not applied before a restart might now be ready to apply, or are needed for a new dry
// run. The status does not store the records, so they must be fetched again.
func (s *State) isUnblocked(sync *fleetmanagementv1alpha1.ExternalAttributeSync) bool {
	synced := meta.FindStatusCondition(sync.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
	wasDryRun := synced != nil && (synced.Reason == fleetmanagementv1alpha1.ReasonDryRun || synced.Reason == fleetmanagementv1alpha1.ReasonValidationError)
	if DryRunMode(sync) != "" {
		return !wasDryRun || synced.ObservedGeneration != sync.Generation
	}
	if wasDryRun {
		return true
	}
	if s.wasInterrupted && IsUnfinished(sync) { // even a complete status.ownedKeys does not show which collectors are losing their attributes
		return true
	}
	stalled, wrongToken := StalledCondition(sync), DescribeWrongToken(sync)
	return stalled != nil && (stalled.ObservedGeneration != sync.Generation || wrongToken != "" && !strings.Contains(stalled.Message, wrongToken))
}

// RecordWaiting takes the place of the records that a restart has lost, in deciding whether a new collector needs a fetch. The argument
// has the selected collectors without attributes from the sync, and the time since which each has both registered and had a Collector.
func (s *State) RecordWaiting(waiting map[string]time.Time) {
	// A restart alone must cause no fetch. The collectors that were older than the last fetch would have got their attributes from it.
	if s.unlisted == nil {
		s.unlisted = sets.New[string]()
		for id, since := range waiting {
			if since.Before(s.LastFetch) {
				s.unlisted.Insert(id)
			}
		}
	}
	s.hasNewCollector = !s.unlisted.IsSuperset(sets.KeySet(waiting))
}

// NextFetch returns the time of the next fetch. The `collectors` iterator yields the IDs of the Collectors in the namespace.
func (s *State) NextFetch(sync *fleetmanagementv1alpha1.ExternalAttributeSync, schedule Schedule, collectors iter.Seq[string]) time.Time {
	switch {
	case s.LastFetch.IsZero():
		return time.Time{}
	case s.Failures > 0:
		return s.retryAt
	case s.Records.MissesAny(collectors), s.hasNewCollector:
		return s.LastFetch.Add(MinInterval)
	default:
		return schedule.Next(s.LastFetch, string(sync.UID))
	}
}

// KnownVersion returns the version to send in a conditional request. It returns an empty string if a full fetch is required.
func (s *State) KnownVersion(sync *fleetmanagementv1alpha1.ExternalAttributeSync, collectors iter.Seq[string]) string {
	if s.Records == nil || !s.HasFetched(sync) || s.Records.MissesAny(collectors) {
		return ""
	}
	return s.Records.Version
}

// RecordFetch stores the result of a fetch. If the source reported no changes, pass s.Records as the `records` argument.
func (s *State) RecordFetch(sync *fleetmanagementv1alpha1.ExternalAttributeSync, schedule Schedule, now time.Time, records *Records, err error,
) {
	if !s.HasFetched(sync) && s.Records != nil {
		s.Records.Version = "" // force a full fetch, since the new spec may map the same records differently
	}
	s.LastFetch, s.sourceHash, s.HandledFetchNow = now.Truncate(time.Second), hashSource(sync.Spec), fetchNowValue(sync)
	s.handledRetry = sync.Annotations[fleetmanagementv1alpha1.AnnotationRetry]
	if err == nil {
		s.Applied = s.Applied && records == s.Records
		s.LastSuccess, s.Failures, s.Failure, s.Records = s.LastFetch, 0, nil, records
		s.unlisted, s.hasNewCollector = nil, false
		return
	}
	cause := fault.Of(err, fleetmanagementv1alpha1.ReasonSourceFailed)
	s.Failures++
	s.Failure = &fault.Fault{Reason: cause.Reason, Err: err}
	interval := schedule.Interval(now)
	s.retryAt = s.LastFetch.Add(Backoff(s.Failures, interval))
	if regular := schedule.Next(s.LastFetch, string(sync.UID)); regular.Before(s.retryAt) {
		s.retryAt = regular
	}
	if cause.Kind == fault.Wait {
		if requested := s.LastFetch.Add(min(cause.After, max(interval, maxRetryAfter))); requested.After(s.retryAt) {
			s.retryAt = requested
		}
	}
	s.retryAt = s.retryAt.Truncate(time.Second)
}

func fetchNowValue(sync *fleetmanagementv1alpha1.ExternalAttributeSync) string {
	value := []rune(sync.Annotations[fleetmanagementv1alpha1.AnnotationFetchNow])
	return string(value[:min(len(value), maxHandledLength)])
}

// hashSource returns a hash of the fields that determine the records and their attributes.
func hashSource(spec fleetmanagementv1alpha1.ExternalAttributeSyncSpec) string {
	text, err := json.Marshal([]any{spec.Source, spec.Mapping, spec.OnDuplicate})
	if err != nil {
		panic(err) // these types can always be marshaled
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// DryRuns lists the valid values of the dry-run annotation.
var DryRuns = []string{"true", "false", fleetmanagementv1alpha1.DryRunRedacted}

// DryRunMode returns "true" or DryRunRedacted if sync is in dry-run mode, and an empty string otherwise. An invalid annotation value is
// treated as DryRunRedacted so that a typo cannot cause unintended changes.
func DryRunMode(sync *fleetmanagementv1alpha1.ExternalAttributeSync) string {
	switch mode, exists := sync.Annotations[fleetmanagementv1alpha1.AnnotationDryRun]; {
	case !exists, mode == "false":
		return ""
	case mode == "true":
		return mode
	default:
		return fleetmanagementv1alpha1.DryRunRedacted
	}
}

// IsUnfinished reports whether sync's status shows collectors that lack their attributes.
func IsUnfinished(sync *fleetmanagementv1alpha1.ExternalAttributeSync) bool {
	synced := meta.FindStatusCondition(sync.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
	if synced == nil {
		return false
	}
	return synced.Reason == fleetmanagementv1alpha1.ReasonApplying || synced.Reason == fleetmanagementv1alpha1.ReasonCollectorsFailed
}

// StalledCondition returns the Stalled condition if a removal needs approval, and nil otherwise.
func StalledCondition(sync *fleetmanagementv1alpha1.ExternalAttributeSync) *metav1.Condition {
	stalled := meta.FindStatusCondition(sync.Status.Conditions, fleetmanagementv1alpha1.ConditionStalled)
	if stalled == nil || stalled.Status != metav1.ConditionTrue || stalled.Reason != fleetmanagementv1alpha1.ReasonStalled {
		return nil
	}
	return stalled
}

// DescribeWrongToken returns the message to report when a resource's approval token does not match the pending removal. The caller is responsible
// for comparing the tokens. The message is empty if no token is set.
func DescribeWrongToken(o metav1.Object) string {
	token := o.GetAnnotations()[fleetmanagementv1alpha1.AnnotationApproveRemoval]
	if token == "" {
		return ""
	}
	return fmt.Sprintf("The current value of the %s annotation, %q, approves a different removal.",
		fleetmanagementv1alpha1.AnnotationApproveRemoval, fault.OneLine(token, maxTokenLength))
}
