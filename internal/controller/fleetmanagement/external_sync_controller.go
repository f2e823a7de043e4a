// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// Reading a credentials Secret requires a Role in its namespace because the manager has no cluster-wide access to Secrets.
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=externalattributesyncs,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=externalattributesyncs/status,verbs=update

const (
	// ownedKeysInterval is the minimum time between updates to status.ownedKeys, except after a fetch or an approved removal.
	ownedKeysInterval = time.Minute
	// listedRecheck is the requeue delay until the collectors have been listed.
	listedRecheck = 5 * time.Second
)

// Sources opens an ExternalAttributeSync's source, which is an HTTP server or a database.
type Sources interface {
	// Open returns a source and the name of its server or database, stripped of credentials. secret is the data of the Secret that the spec
	// refers to. All errors are of type *fault.Fault. The caller must close the source.
	Open(spec fleetmanagementv1alpha1.ExternalSource, secret map[string][]byte) (s source.Source, target string, err error)
}

// ExternalSyncConfig holds the dependencies and options of an ExternalSyncSyncer.
type ExternalSyncConfig struct {
	Client client.Reader
	// Secrets reads from the API server without a cache.
	Secrets client.Reader
	Sources Sources
	// Collectors caches the collectors in Fleet Management. The collector controller updates the cache.
	Collectors *collectors.Cache
	Selectors  *Selectors
	// Tenancy enforces TenantPolicies. If it is nil, none are enforced.
	Tenancy *Tenancy
	// Attributes holds the attributes that the collector controller sets. EnqueueCollectors enqueues the Collectors whose attributes have
	// changed.
	Attributes        *extsync.Store
	EnqueueCollectors func(ctx context.Context, namespace string, ids []string)
	// SecretSelector selects the Secrets that ExternalAttributeSyncs can use. A nil SecretSelector selects all Secrets.
	SecretSelector labels.Selector
	// TargetRate is the maximum number of fetches per second from one server or database, or 0 for no limit. TargetBurst is the maximum
	// burst of fetches.
	TargetRate  float64
	TargetBurst int
	Recorder    events.EventRecorder
	Clock       clock.PassiveClock
	Metrics     *Metrics
}

// ExternalSyncSyncer fetches the records of ExternalAttributeSyncs and assigns attributes to collectors. The collector controller sets the
// assigned attributes in Fleet Management.
type ExternalSyncSyncer struct {
	ExternalSyncConfig
	rateLimiter extsync.RateLimiter
	// states holds the *extsync.State of each ExternalAttributeSync by UID.
	states sync.Map
}

// NewExternalSyncSyncer returns an ExternalSyncSyncer. SetupExternalSyncs adds it to a manager.
func NewExternalSyncSyncer(config ExternalSyncConfig) *ExternalSyncSyncer {
	return &ExternalSyncSyncer{
		ExternalSyncConfig: config, rateLimiter: extsync.RateLimiter{Rate: config.TargetRate, Burst: config.TargetBurst},
	}
}

// SetupExternalSyncs adds the external-sync controller to the manager. It requires the collector controller.
func SetupExternalSyncs(mgr manager.Manager, options controller.Options, s *ExternalSyncSyncer) error {
	enqueueSelecting := s.Selectors.enqueueSelecting(s.Client, &fleetmanagementv1alpha1.ExternalAttributeSyncList{})
	b := builderFor(mgr, options, "external-sync", &fleetmanagementv1alpha1.ExternalAttributeSync{}).
		Watches(&fleetmanagementv1alpha1.Collector{}, enqueueSelecting).
		Watches(&fleetmanagementv1alpha1.ExternalAttributeSync{}, handler.Funcs{DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requests) {
			uid := e.Object.GetUID()
			s.states.Delete(uid)
			s.Attributes.Delete(uid)
			s.Selectors.forget(uid)
		}})
	b = s.Tenancy.watch(b, func(ctx context.Context, namespace string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.ExternalAttributeSyncList{}, client.InNamespace(namespace))
	})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "ExternalAttributeSync", "", s.Metrics,
		func(o *fleetmanagementv1alpha1.ExternalAttributeSync) *metav1.Time { return o.Status.LastSuccessTime }), "external-sync")
}

// Sync implements lifecycle.Syncer. If a fetch is due, Sync fetches the records. Collectors then get the attributes from the records,
// except in a dry run or while a removal needs approval.
func (s *ExternalSyncSyncer) Sync(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync) (lifecycle.Outcome, error) {
	schedule, err := s.checkSpec(ctx, o)
	if err != nil {
		return lifecycle.Outcome{}, err
	}
	isListed := !s.Collectors.Listed().IsZero() // read before listCollectors because the first list request can finish in between
	existing, selected, err := s.listCollectors(ctx, o)
	if err != nil {
		return lifecycle.Outcome{}, err
	}
	now, state, hadDuplicates := s.Clock.Now(), s.loadState(o), o.Status.Duplicates > 0
	state.CorrectTimes(now, schedule.Interval(now))

	isFetched, recheck := false, time.Duration(0)
	if state.IsDue(o, now, state.NextFetch(o, schedule, maps.Keys(existing))) {
		records, delay, err := s.fetch(ctx, o, state, existing)
		if ctx.Err() != nil {
			return lifecycle.Outcome{}, lifecycle.ErrPending
		}
		if isFetched, recheck = delay == 0, delay; isFetched {
			state.RecordFetch(o, schedule, now, records, err)
		}
	}

	var plan extsync.Plan // stays empty until the collectors are listed
	isUpdated, ownedKeysDelay := false, listedRecheck
	if isListed {
		plan = extsync.NewPlan(o, state, s.currentAttributes(o, existing, selected), selected, now)
		isUpdated, ownedKeysDelay = updateOwnedKeys(o, state, plan, isFetched, now)
	}
	updateStalled(o, state, plan, selected, now)
	next := state.NextFetch(o, schedule, maps.Keys(existing))
	updateFetchStatus(o, state, next)
	recheck = earliest(recheck, ownedKeysDelay)
	if !o.Spec.Paused {
		recheck = max(earliest(recheck, next.Sub(now)), time.Second)
	}

	assign := func() {
		s.Attributes.SetAssigned(o.UID, plan.Assigned)
		s.EnqueueCollectors(ctx, o.Namespace, plan.Changed)
	}
	if isListed && !plan.AppliesRecords {
		assign()
	}
	switch {
	case o.Spec.Paused:
	case state.Failures > 0:
		return lifecycle.Outcome{}, &fault.Fault{Kind: fault.Wait, Reason: state.Failure.Reason, After: recheck, Err: state.Failure.Err}
	case !state.HasFetched(o):
		return lifecycle.Outcome{}, &fault.Fault{
			Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonRateLimited, After: recheck, Unclear: true,
			Err: errors.New("the first fetch is delayed because --controller-sync-target-rate limits the requests to this server or database"),
		}
	}
	outcome := describeResult(o, state, plan, selected, isUpdated)
	outcome.PollAfter = recheck
	outcome.Message = strings.TrimSuffix(outcome.Message, shortScheduleNote) // a reused message can describe the previous schedule
	if schedule.IsTooShort && outcome.Reason == fleetmanagementv1alpha1.ReasonSynced {
		outcome.Message += shortScheduleNote
	}
	outcome.AfterStatusUpdate = func() {
		if plan.AppliesRecords { // after the status update so that the next leader does not restore the previous attributes
			s.Attributes.SetFetched(o.UID, state.Records.Attributes)
			state.Applied = true
			assign()
		}
		if isFetched && !hadDuplicates && state.Records.Duplicates > 0 {
			lifecycle.RecordEvent(s.Recorder, o, warning, fleetmanagementv1alpha1.ReasonDuplicateRecords, describeDuplicates(state.Records)+".")
		}
	}
	return outcome, nil
}

// checkSpec returns the schedule, or a fault if the spec is invalid or TenantPolicies do not allow the selector.
func (s *ExternalSyncSyncer) checkSpec(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync) (extsync.Schedule, error) {
	invalid := func(reason string, err error) (extsync.Schedule, error) {
		o.Status.NextSyncTime = nil
		return extsync.Schedule{}, &fault.Fault{Kind: fault.Terminal, Reason: reason, Err: err}
	}
	schedule, err := extsync.ParseSchedule(o.Spec.Schedule, o.Spec.TimeZone)
	if err != nil {
		return invalid(fleetmanagementv1alpha1.ReasonInvalidSchedule, fmt.Errorf("spec.%w", err))
	}
	if _, err := s.Selectors.get(o); err != nil {
		return invalid(fleetmanagementv1alpha1.ReasonValidationError, fmt.Errorf("spec.selector is invalid: %w", err))
	}
	if ref := o.Spec.Source.SecretRef; ref != nil && ref.Namespace != "" && ref.Namespace != o.Namespace {
		return invalid(fleetmanagementv1alpha1.ReasonSecretUnreadable, fmt.Errorf("spec.source.secretRef.namespace is %s, "+
			"but Candor only reads Secrets in the ExternalAttributeSync's namespace: remove the field and create the Secret in %s", ref.Namespace, o.Namespace))
	}
	rules, err := s.Tenancy.Rules(ctx, o.Namespace)
	if err != nil {
		return schedule, err
	}
	return schedule, forbidden(rules.CheckSelector(o.Spec.Selector.Matchers, o.Spec.Selector.CollectorIDs))
}

// listCollectors returns the Collectors in a sync's namespace, keyed by collector ID. The Collectors belong to the cache and must not be
// modified. selected maps the ID of each registered collector to whether the selector matches it.
func (s *ExternalSyncSyncer) listCollectors(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync,
) (existing map[string]*fleetmanagementv1alpha1.Collector, selected map[string]bool, err error) {
	selector, err := s.Selectors.get(o)
	if err != nil {
		return nil, nil, err
	}
	var list fleetmanagementv1alpha1.CollectorList
	err = s.Client.List(ctx, &list, client.InNamespace(o.Namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return nil, nil, &fault.Fault{
			Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonListFailed, Err: fmt.Errorf("listing the Collectors in namespace %s: %w", o.Namespace, err),
		}
	}
	existing = make(map[string]*fleetmanagementv1alpha1.Collector, len(list.Items))
	selected = make(map[string]bool, len(list.Items))
	for i := range list.Items {
		c := &list.Items[i]
		if !c.DeletionTimestamp.IsZero() {
			continue
		}
		existing[c.Spec.ID] = c
		if live, isRegistered := s.Collectors.Get(c.Spec.ID); isRegistered {
			selected[c.Spec.ID] = selector.matches(factsFromFleet(live, c.Status.AttributeOwners))
		}
	}
	return existing, selected, nil
}

func (s *ExternalSyncSyncer) loadState(o *fleetmanagementv1alpha1.ExternalAttributeSync) *extsync.State {
	state, exists := s.states.Load(o.UID)
	if !exists {
		state = extsync.NewState(o)
		s.states.Store(o.UID, state)
	}
	return state.(*extsync.State)
}

// fetch returns a sync's records, or the previous records if the source reports no changes. If the rate limit does not allow a fetch yet,
// delay is the time to wait.
func (s *ExternalSyncSyncer) fetch(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State,
	existing map[string]*fleetmanagementv1alpha1.Collector,
) (records *extsync.Records, delay time.Duration, err error) {
	start, isUnchanged := s.Clock.Now(), false
	defer func() {
		if delay == 0 && ctx.Err() == nil {
			s.Metrics.recordFetch(string(o.Spec.Source.Kind), isUnchanged, err, s.Clock.Since(start))
		}
	}()
	secret, err := s.readSecret(ctx, o)
	if err != nil {
		return nil, 0, err
	}
	opened, target, err := s.Sources.Open(o.Spec.Source, secret)
	if err != nil {
		return nil, 0, err
	}
	defer func() {
		if err := opened.Close(); err != nil {
			logf.FromContext(ctx).V(1).Info("Failed to close a source", "error", err.Error())
		}
	}()
	if delay = s.rateLimiter.Delay(state, target, start); delay > 0 {
		return nil, delay, nil
	}
	records = extsync.NewRecords(o.Spec.Mapping, o.Spec.OnDuplicate, func(id string) bool { return existing[id] != nil })
	known := state.KnownVersion(o, maps.Keys(existing))
	result, err := opened.Fetch(ctx, known, records.Add)
	if err != nil {
		return nil, 0, err
	}
	if isUnchanged = result.Unchanged && known != ""; isUnchanged {
		return state.Records, 0, nil
	}
	records.Finish(result)
	if records.Duplicates > 0 && o.Spec.OnDuplicate == fleetmanagementv1alpha1.DuplicateFail {
		return nil, 0, &fault.Fault{Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonDuplicateRecords, Err: errors.New(
			describeDuplicates(records) + ": make the IDs unique, or set spec.onDuplicate to First or Last")}
	}
	if !s.Attributes.Reserve(o.UID, records.Size) {
		return nil, 0, source.Failed("the attributes of all ExternalAttributeSyncs need more than %d MiB of memory: "+
			"map fewer fields, or increase the manager's memory limit and GOMEMLIMIT", s.Attributes.MaxBytes>>20)
	}
	return records, 0, nil
}

// readSecret returns the credentials Secret's data, or nil if the spec does not refer to one.
func (s *ExternalSyncSyncer) readSecret(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync) (map[string][]byte, error) {
	ref := o.Spec.Source.SecretRef
	if ref == nil {
		return nil, nil
	}
	unreadable := func(format string, a ...any) error {
		return &fault.Fault{Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonSecretUnreadable, Err: fmt.Errorf(format, a...)}
	}
	var secret corev1.Secret
	withoutLogs := logr.NewContext(ctx, logr.Discard()) // at high verbosity, the client would log the Secret
	err := s.Secrets.Get(withoutLogs, client.ObjectKey{Namespace: o.Namespace, Name: ref.Name}, &secret)
	switch {
	case apierrors.IsNotFound(err):
		return nil, unreadable("Secret %s (spec.source.secretRef) does not exist in namespace %s: create it", ref.Name, o.Namespace)
	case apierrors.IsForbidden(err):
		return nil, unreadable("Candor is not allowed to read Secret %s (spec.source.secretRef). In namespace %s, create a Role that allows "+
			"the get verb on secrets with the resourceName %s, and a RoleBinding for the service account in this error: %w",
			ref.Name, o.Namespace, ref.Name, err)
	case err != nil:
		return nil, unreadable("reading the Secret %s: %w", ref.Name, err)
	case s.SecretSelector != nil && !s.SecretSelector.Matches(labels.Set(secret.Labels)):
		return nil, unreadable("Secret %s does not have the labels that --external-source-secret-label-selector requires: %s",
			ref.Name, s.SecretSelector)
	}
	return secret.Data, nil
}

// layerOf returns a sync's layer, without attributes.
func layerOf(o *fleetmanagementv1alpha1.ExternalAttributeSync) attributes.Layer {
	return attributes.Layer{Kind: fleetmanagementv1alpha1.OwnerExternalAttributeSync, Name: client.ObjectKeyFromObject(o).String()}
}

// currentAttributes returns the attributes that registered collectors currently get from a sync.
func (s *ExternalSyncSyncer) currentAttributes(o *fleetmanagementv1alpha1.ExternalAttributeSync,
	existing map[string]*fleetmanagementv1alpha1.Collector, selected map[string]bool,
) extsync.Attributes {
	current, assigned, layer := extsync.Attributes{}, s.Attributes.Assigned(o.UID), layerOf(o)
	for id, isSelected := range selected {
		ofCollector, isKnown := assigned[id], true
		if isSelected || assigned == nil {
			ofCollector, isKnown = s.Attributes.Get(o, id)
		}
		if !isKnown {
			ofCollector = ownedBy(layer, existing[id])
		}
		if len(ofCollector) > 0 {
			current[id] = ofCollector
		}
	}
	return current
}

// updateOwnedKeys updates status.ownedKeys and the collector and attribute counts, or returns the time until the next update is allowed.
func updateOwnedKeys(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, plan extsync.Plan, isFetched bool, now time.Time,
) (isUpdated bool, delay time.Duration) {
	collectors, attributes := plan.Assigned.Count()
	owned, isTruncated := extsync.OwnedKeys(plan.Assigned)
	truncated := metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionTruncated, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonNotTruncated,
		Message: "status.ownedKeys is complete.",
	}
	if isTruncated {
		truncated.Status, truncated.Reason = metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonOwnedKeysTruncated
		truncated.Message = fmt.Sprintf("status.ownedKeys is empty because the attributes of %s exceed its maximum size. The collectors still get all attributes.",
			count(collectors, "collector"))
	}
	status, last := &o.Status, meta.FindStatusCondition(o.Status.Conditions, fleetmanagementv1alpha1.ConditionTruncated)
	isUnchanged := last != nil && last.Reason == truncated.Reason && int(status.RecordsApplied) == collectors &&
		int(status.AttributesApplied) == attributes && equality.Semantic.DeepEqual(status.OwnedKeys, owned)
	if isUnchanged {
		return false, 0
	}
	isApproved := plan.Removal.IsLarge && len(plan.Changed) > 0
	delay = state.OwnedKeysTime.Add(ownedKeysInterval).Sub(now)
	if last != nil && !isFetched && !plan.AppliesRecords && !isApproved && delay > 0 {
		return false, delay
	}
	state.OwnedKeysTime = now
	status.RecordsApplied, status.AttributesApplied = int32(collectors), int32(attributes) //nolint:gosec // at most 100 per Collector
	status.OwnedKeys = owned
	lifecycle.SetCondition(o, now, truncated)
	return true, 0
}

// updateStalled updates the Stalled condition. The condition is not removed while the sync is paused, or while the records are unknown
// after a restart.
func updateStalled(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, plan extsync.Plan, selected map[string]bool, now time.Time,
) {
	isDecided := plan.Desired != nil && (plan.HasNewRecords || state.Applied)
	if !plan.NeedsApproval || extsync.DryRunMode(o) != "" {
		if isDecided {
			lifecycle.RemoveCondition(o, fleetmanagementv1alpha1.ConditionStalled)
		}
		return
	}
	cause := ""
	if isEmpty := plan.HasNewRecords && state.Records.Count == 0; len(plan.Desired) == 0 && !isEmpty {
		cause = state.Records.ExplainNoMatch(maps.Keys(selected))
	}
	message := sentences(
		fmt.Sprintf("Removing attributes needs approval: %s. Existing attributes are kept.", describeRemoval(plan.Removal)), cause,
		state.Records.DescribeSkipped(), extsync.DescribeWrongToken(o),
		fmt.Sprintf("To approve the removal, set the annotation %s to %q.", fleetmanagementv1alpha1.AnnotationApproveRemoval, plan.Removal.Token),
	)
	lifecycle.SetCondition(o, now, metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Reason: fleetmanagementv1alpha1.ReasonStalled, Message: message,
	})
}

// updateFetchStatus updates the status fields that describe the last and next fetch.
func updateFetchStatus(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, next time.Time) {
	status, records, dryRun := &o.Status, state.Records, extsync.DryRunMode(o)
	status.LastSyncTime, status.LastSuccessTime, status.NextSyncTime = stored(state.LastFetch), stored(state.LastSuccess), stored(next)
	if o.Spec.Paused {
		status.NextSyncTime = nil
	}
	status.Failures, status.HandledFetchNow = int32(state.Failures), state.HandledFetchNow //nolint:gosec // at most two failures per minute
	if dryRun == "" {
		status.Sample = nil
	}
	if records != nil {
		status.RecordsSeen, status.Duplicates = int32(records.Count), int32(records.Duplicates) //nolint:gosec // at most source.MaxRecords
		if dryRun != "" {
			status.Sample = records.CopySample(dryRun == fleetmanagementv1alpha1.DryRunRedacted)
		}
	}
}

// shortScheduleNote is appended to the message of a synced ExternalAttributeSync if schedule.IsTooShort is true.
const shortScheduleNote = " spec.schedule is less than 30s, so Candor fetches the records every 30s."

// describeResult returns the outcome for a sync that is paused, or whose last fetch was successful.
func describeResult(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, plan extsync.Plan, selected map[string]bool, isUpdated bool,
) lifecycle.Outcome {
	status, records, isDryRun := &o.Status, state.Records, extsync.DryRunMode(o) != ""
	last, stalled := meta.FindStatusCondition(status.Conditions, fleetmanagementv1alpha1.ConditionSynced), extsync.StalledCondition(o)
	reusable := []string{fleetmanagementv1alpha1.ReasonSynced, fleetmanagementv1alpha1.ReasonNoMatch}
	if isDryRun {
		reusable = []string{fleetmanagementv1alpha1.ReasonDryRun}
	}
	switch err := pipelines.CheckAnnotation(o, fleetmanagementv1alpha1.AnnotationDryRun, extsync.DryRuns...); {
	case o.Spec.Paused:
		return lifecycle.Outcome{Reason: fleetmanagementv1alpha1.ReasonPaused, Message: "Paused by spec.paused. Existing attributes are kept."}
	case err != nil:
		return lifecycle.Outcome{
			Reason: fleetmanagementv1alpha1.ReasonValidationError, Status: metav1.ConditionFalse,
			Message: err.Error() + ". " + describeDryRun(records, plan, selected),
		}
	case !isDryRun && stalled != nil:
		return lifecycle.Outcome{Reason: stalled.Reason, Message: stalled.Message, Status: metav1.ConditionFalse}
	case records == nil && !isUpdated && last != nil && slices.Contains(reusable, last.Reason): // the records are unknown after a restart
		return lifecycle.Outcome{Reason: last.Reason, Message: last.Message, Status: last.Status}
	case isDryRun:
		return lifecycle.Outcome{Reason: fleetmanagementv1alpha1.ReasonDryRun, Message: describeDryRun(records, plan, selected)}
	case records != nil && !state.Applied && !plan.AppliesRecords:
		return lifecycle.Outcome{
			Reason: fleetmanagementv1alpha1.ReasonSynced, Status: metav1.ConditionUnknown, Silent: true,
			Message: fmt.Sprintf("Fetched %s. Candor sets the attributes once it has listed the collectors.", count(records.Count, "record")),
		}
	case status.RecordsSeen == 0:
		return lifecycle.Outcome{
			Reason: fleetmanagementv1alpha1.ReasonSynced, Message: sentences("The source returned no records. Candor sets no attributes.", records.DescribeSkipped()),
		}
	case status.RecordsApplied == 0 && len(selected) == 0: // this is not an error, because the collectors may register later
		return lifecycle.Outcome{Reason: fleetmanagementv1alpha1.ReasonNoMatch, Message: sentences(fmt.Sprintf(
			"Fetched %s. This namespace has no registered Collectors yet.", count(int(status.RecordsSeen), "record")), records.DescribeSkipped())}
	case status.RecordsApplied == 0:
		return lifecycle.Outcome{Reason: fleetmanagementv1alpha1.ReasonNoMatch, Status: metav1.ConditionFalse, Message: sentences(
			fmt.Sprintf("Fetched %s, but Candor sets no attributes.", count(int(status.RecordsSeen), "record")),
			records.ExplainNoMatch(maps.Keys(selected)), records.DescribeSkipped())}
	default:
		return lifecycle.Outcome{Reason: fleetmanagementv1alpha1.ReasonSynced, Message: sentences(
			fmt.Sprintf("%s for %s, from %s.", count(int(status.AttributesApplied), "attribute"), count(int(status.RecordsApplied), "collector"),
				count(int(status.RecordsSeen), "record")), records.DescribeSkipped())}
	}
}

func describeDryRun(records *extsync.Records, plan extsync.Plan, selected map[string]bool) string {
	result, cause, approval := "", "", ""
	if plan.HasNewRecords {
		collectors, attributes := plan.Desired.Count()
		result = fmt.Sprintf("%s would set %s on %s. See status.sample for examples.",
			count(records.Count, "record"), count(attributes, "attribute"), count(collectors, "collector"))
		if collectors == 0 && records.Count > 0 {
			cause = records.ExplainNoMatch(maps.Keys(selected))
		}
	}
	if plan.NeedsApproval {
		approval = fmt.Sprintf("The removal would need approval: %s.", describeRemoval(plan.Removal))
	}
	return sentences("Dry run: attributes are not changed.", result, cause, approval, records.DescribeSkipped())
}

func describeRemoval(r extsync.Removal) string {
	return fmt.Sprintf("%d of %s would lose all attributes, and %d of %s would be removed, for example from %q, but spec.maxShrinkPercent is %d",
		r.LosingAll, count(r.Collectors, "collector"), r.Lost, count(r.Attributes, "attribute"), r.IDs, r.MaxPercent)
}

func describeDuplicates(records *extsync.Records) string {
	subject := "1 record has"
	if records.Duplicates > 1 {
		subject = count(records.Duplicates, "record") + " have"
	}
	return fmt.Sprintf("%s the same collector ID as an earlier record, for example %q", subject, records.DuplicateIDs)
}

// sentences joins the non-empty sentences.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(sentence string) bool { return sentence == "" }), " ")
}

// earliest returns the shorter of two delays. Delays of zero are ignored.
func earliest(a, b time.Duration) time.Duration {
	if a <= 0 || b > 0 && b < a {
		return b
	}
	return a
}
