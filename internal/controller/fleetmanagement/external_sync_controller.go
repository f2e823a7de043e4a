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
	"k8s.io/apimachinery/pkg/util/sets"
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
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/dryrun"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/inventory"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// The manager has no cluster-wide access to Secrets. To read a credentials Secret, it needs a Role in the Secret's namespace.
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=externalattributesyncs,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=externalattributesyncs/status,verbs=update

const (
	// ownedKeysInterval is the minimum time between updates to status.ownedKeys. Fetches and approved removals bypass this limit.
	ownedKeysInterval = time.Minute
	// listRecheckDelay is the requeue delay used until the collectors have been listed for the first time.
	listRecheckDelay = 5 * time.Second
)

// Sources opens an ExternalAttributeSync's source, which is an HTTP server or a database.
type Sources interface {
	// Open opens the source described by spec. secret holds the referenced Secret's data. The returned target identifies the server or
	// database and contains no credentials. Any returned error is a *fault.Fault. The caller must close the source.
	Open(spec fleetmanagementv1alpha1.ExternalSource, secret map[string][]byte) (s source.Source, target string, err error)
}

// ExternalSyncConfig holds the dependencies and options for an ExternalSyncSyncer.
type ExternalSyncConfig struct {
	Client client.Reader
	// Secrets reads directly from the API server, bypassing the cache.
	Secrets client.Reader
	Sources Sources
	// Collectors caches the collectors in Fleet Management. The collector controller keeps the cache up to date.
	Collectors *collectors.Cache
	// Pipelines caches the pipelines in Fleet Management. It is nil if the pipeline controller is disabled.
	Pipelines *inventory.Inventory[fleetclient.Pipeline]
	Selectors *planner.Selectors
	Limits    attributes.Limits
	// Tenancy enforces TenantPolicies. If it is nil, none are enforced.
	Tenancy *Tenancy
	// Attributes holds the attributes that the collector controller sets. EnqueueCollectors enqueues the Collectors whose attributes have
	// changed.
	Attributes        *extsync.Store
	EnqueueCollectors func(ctx context.Context, namespace string, ids []string)
	// SecretSelector selects the Secrets that ExternalAttributeSyncs can use. A nil SecretSelector selects all Secrets.
	SecretSelector labels.Selector
	// TargetRate caps the fetches per second for each server or database. Zero means no limit. TargetBurst is the number of fetches allowed
	// at once before TargetRate applies.
	TargetRate  float64
	TargetBurst int
	Recorder    events.EventRecorder
	Clock       clock.PassiveClock
	Metrics     *Metrics
}

// ExternalSyncSyncer fetches the records for each ExternalAttributeSync and assigns attributes to collectors. The collector controller then
// sets those attributes in Fleet Management.
type ExternalSyncSyncer struct {
	ExternalSyncConfig
	rateLimiter extsync.RateLimiter
	// states maps the UID of each ExternalAttributeSync to its *extsync.State.
	states sync.Map
}

// NewExternalSyncSyncer returns an ExternalSyncSyncer. Use SetupExternalSyncs to add it to a manager.
func NewExternalSyncSyncer(config ExternalSyncConfig) *ExternalSyncSyncer {
	return &ExternalSyncSyncer{
		ExternalSyncConfig: config, rateLimiter: extsync.RateLimiter{Rate: config.TargetRate, Burst: config.TargetBurst},
	}
}

// SetupExternalSyncs adds the external-sync controller to the manager. The collector controller must also be enabled.
func SetupExternalSyncs(mgr manager.Manager, options controller.Options, s *ExternalSyncSyncer) error {
	enqueue := enqueueSelecting(s.Selectors, s.Client, &fleetmanagementv1alpha1.ExternalAttributeSyncList{}, planner.FactsFromStatus)
	b := builderFor(mgr, options, "external-sync", &fleetmanagementv1alpha1.ExternalAttributeSync{}).
		Watches(&fleetmanagementv1alpha1.Collector{}, enqueue).
		Watches(&fleetmanagementv1alpha1.ExternalAttributeSync{}, handler.Funcs{DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requestQueue) {
			uid := e.Object.GetUID()
			s.states.Delete(uid)
			s.Attributes.Delete(uid)
			s.Selectors.Forget(uid)
		}})
	b = s.Tenancy.watch(b, func(ctx context.Context, namespace string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.ExternalAttributeSyncList{}, client.InNamespace(namespace))
	})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "ExternalAttributeSync", "", s.Metrics,
		func(o *fleetmanagementv1alpha1.ExternalAttributeSync) *metav1.Time { return o.Status.LastSuccessTime }), "external-sync")
}

// Sync implements lifecycle.Syncer. It fetches the records when a fetch is due and assigns their attributes to collectors. During a dry
// run, or while a removal is awaiting approval, the new records are not applied.
func (s *ExternalSyncSyncer) Sync(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync) (lifecycle.SyncResult, error) {
	schedule, err := s.checkSpec(ctx, o)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	isListed := !s.Collectors.Listed().IsZero() // read this first, because the initial list may finish during listCollectors
	existing, selected, err := s.listCollectors(ctx, o)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	now, state, hadDuplicates := s.Clock.Now(), s.loadState(o), o.Status.Duplicates > 0
	state.CorrectTimes(now, schedule.Interval(now))
	if isListed && state.Records == nil {
		state.RecordWaiting(s.findWaiting(o, existing, selected))
	}

	isFetched, recheck := false, time.Duration(0)
	if state.IsDue(o, now, state.NextFetch(o, schedule, maps.Keys(existing))) {
		records, delay, err := s.fetch(ctx, o, state, existing)
		if ctx.Err() != nil {
			return lifecycle.SyncResult{}, lifecycle.ErrPending
		}
		if isFetched, recheck = delay == 0, delay; isFetched {
			state.RecordFetch(o, schedule, now, records, err)
		}
	}

	var plan extsync.Plan // stays empty until the collectors are listed
	var progress attributes.Progress
	isUpdated, ownedKeysDelay := false, listRecheckDelay
	if isListed {
		plan = extsync.NewPlan(o, state, s.currentAttributes(o, existing, selected), selected, now)
		ownedKeysDelay = updateOwnedKeys(o, state, plan, isFetched, now)
		progress = countProgress(o, plan, existing, selected)
		isUpdated = updateAppliedCounts(o, progress, ownedKeysDelay > 0)
	}
	updateStalled(o, state, plan, selected, now)
	next := state.NextFetch(o, schedule, maps.Keys(existing))
	updateFetchStatus(o, state, next)
	recheck = shorterDelay(recheck, ownedKeysDelay)
	if !o.Spec.Paused {
		recheck = max(shorterDelay(recheck, next.Sub(now)), time.Second)
	}

	var preview *dryrun.Preview
	if plan.UsesRecords && extsync.DryRunMode(o) != "" {
		if preview, err = s.preview(ctx, o, state.Records, plan, existing); err != nil {
			return lifecycle.SyncResult{}, err
		}
		o.Status.AffectedPipelines = preview.ListAffected()
		recheck = shorterDelay(recheck, previewInterval+countDelay(len(existing)))
	}

	assign := func() {
		// The plan shows no change for a collector that has registered again, because its Collector still lists the attributes.
		awaited := s.Attributes.SetAssigned(o.UID, plan.Assigned)
		s.EnqueueCollectors(ctx, o.Namespace, sets.List(sets.New(awaited...).Insert(plan.Changed...)))
	}
	if isListed && !plan.AppliesRecords {
		assign()
	}
	switch {
	case o.Spec.Paused:
	case state.Failures > 0:
		return lifecycle.SyncResult{}, &fault.Fault{Kind: fault.Wait, Reason: state.Failure.Reason, After: recheck, Err: state.Failure.Err}
	case !state.HasFetched(o):
		return lifecycle.SyncResult{}, &fault.Fault{
			Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonRateLimited, After: recheck, Unclear: true,
			Err: errors.New("the first fetch is delayed because requests to the source are rate limited (see --controller-sync-target-rate)"),
		}
	}
	result := describeResult(o, state, plan, preview, progress, selected, isUpdated)
	result.PollAfter = recheck
	if preview != nil && result.Reason == fleetmanagementv1alpha1.ReasonDryRun { // users who cannot read the sync can often read events
		result.EventMessage = dryrun.SyncNote + " See the Ready condition."
	}
	result.Message = strings.TrimSuffix(result.Message, shortScheduleNote) // a reused message may still end with the note
	if schedule.IsTooShort && result.Reason == fleetmanagementv1alpha1.ReasonSynced {
		result.Message += shortScheduleNote
	}
	result.AfterStatusUpdate = func() {
		if plan.AppliesRecords { // apply them only after the status is stored, so that the next leader cannot restore the old attributes
			if isFirst := s.Attributes.SetFetched(o.UID, state.Records.Attributes); isFirst {
				// Without the records, a Collector may have held back a value that it had recorded before a restart.
				plan.Changed = sets.List(sets.KeySet(plan.Assigned).Insert(plan.Changed...))
			}
			state.Applied = true
			assign()
		}
		if plan.AppliesRecords && plan.Removal.Lost > 0 {
			lifecycle.RecordEvent(s.Recorder, o, normal, fleetmanagementv1alpha1.EventAttributesRemoved, "Removing "+plan.Removal.DescribeLoss())
		}
		if isFetched && !hadDuplicates && state.Records.Duplicates > 0 {
			lifecycle.RecordEvent(s.Recorder, o, warning, fleetmanagementv1alpha1.ReasonDuplicateRecords, describeDuplicates(state.Records)+".")
		}
	}
	return result, nil
}

// checkSpec validates o's spec and returns the parsed schedule. It returns a fault if the spec is invalid or if TenantPolicies forbid the
// selector.
func (s *ExternalSyncSyncer) checkSpec(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync) (extsync.Schedule, error) {
	invalid := func(reason string, err error) (extsync.Schedule, error) {
		o.Status.NextSyncTime = nil
		return extsync.Schedule{}, &fault.Fault{Kind: fault.Terminal, Reason: reason, Err: err}
	}
	schedule, err := extsync.ParseSchedule(o.Spec.Schedule, o.Spec.TimeZone)
	if err != nil {
		return invalid(fleetmanagementv1alpha1.ReasonInvalidSchedule, fmt.Errorf("spec.%w", err))
	}
	if _, err := s.Selectors.Get(o); err != nil {
		return invalid(fleetmanagementv1alpha1.ReasonValidationError, fmt.Errorf("spec.selector is invalid: %w", err))
	}
	if ref := o.Spec.Source.SecretRef; ref != nil && ref.Namespace != "" && ref.Namespace != o.Namespace {
		return invalid(fleetmanagementv1alpha1.ReasonSecretUnreadable, fmt.Errorf("spec.source.secretRef.namespace is %s, "+
			"but Candor reads Secrets only from the ExternalAttributeSync's namespace: remove the field and create the Secret in %s", ref.Namespace, o.Namespace))
	}
	rules, err := s.Tenancy.Rules(ctx, o.Namespace)
	if err != nil {
		return schedule, err
	}
	return schedule, wrapForbidden(rules.CheckSelector(o.Spec.Selector.Matchers, o.Spec.Selector.CollectorIDs))
}

// listCollectors returns the Collectors in o's namespace, keyed by collector ID. The Collectors belong to the cache and must not be
// modified. The second result maps the ID of each registered collector to true if o's selector matches that collector.
func (s *ExternalSyncSyncer) listCollectors(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync,
) (existing map[string]*fleetmanagementv1alpha1.Collector, selected map[string]bool, err error) {
	selector, err := s.Selectors.Get(o)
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
		if existing[c.Spec.ID] != nil && syncedReason(c) == fleetmanagementv1alpha1.ReasonDuplicateCollectorID {
			continue
		}
		existing[c.Spec.ID] = c
		if live, isRegistered := s.Collectors.Get(c.Spec.ID); isRegistered {
			selected[c.Spec.ID] = selector.Matches(planner.FactsFromFleet(live, c.Status.AttributeOwners))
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

// fetch reads o's records from its source. If the source reports no changes, fetch returns the previous records. If the rate limit has been
// reached, fetch returns only the delay until the next attempt.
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
			logf.FromContext(ctx).V(1).Info("Failed to close an external source", "error", err.Error())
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
		return nil, 0, source.Failed("the combined attributes of all ExternalAttributeSyncs need more than %d MiB of memory: "+
			"map fewer fields, or increase the manager's memory limit, and GOMEMLIMIT if you have set it", s.Attributes.MaxBytes>>20)
	}
	return records, 0, nil
}

// readSecret returns the data in o's credentials Secret, or nil if o has no secretRef.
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
			"the get verb on secrets with the resourceName %s, and bind the Role to the service account shown in this error: %w",
			ref.Name, o.Namespace, ref.Name, err)
	case err != nil:
		return nil, unreadable("reading Secret %s: %w", ref.Name, err)
	case s.SecretSelector != nil && !s.SecretSelector.Matches(labels.Set(secret.Labels)):
		return nil, unreadable("Secret %s does not have the labels required by --external-source-secret-label-selector: %s",
			ref.Name, s.SecretSelector)
	}
	return secret.Data, nil
}

// currentAttributes returns the attributes that o currently assigns to each registered collector.
func (s *ExternalSyncSyncer) currentAttributes(o *fleetmanagementv1alpha1.ExternalAttributeSync,
	existing map[string]*fleetmanagementv1alpha1.Collector, selected map[string]bool,
) extsync.Attributes {
	current, assigned, layer := extsync.Attributes{}, s.Attributes.Assigned(o.UID), planner.SyncLayer(o)
	for id, isSelected := range selected {
		collectorAttributes, isKnown := assigned[id], true
		if isSelected || assigned == nil {
			collectorAttributes, isKnown = s.Attributes.Get(o, id)
		}
		if !isKnown {
			collectorAttributes = attributes.Owned(layer, existing[id].Status.AttributeOwners)
		}
		if len(collectorAttributes) > 0 {
			current[id] = collectorAttributes
		}
	}
	return current
}

// findWaiting returns the argument for extsync.State.RecordWaiting.
func (s *ExternalSyncSyncer) findWaiting(o *fleetmanagementv1alpha1.ExternalAttributeSync,
	existing map[string]*fleetmanagementv1alpha1.Collector, selected map[string]bool,
) map[string]time.Time {
	current, waiting := s.currentAttributes(o, existing, selected), map[string]time.Time{}
	for id, isSelected := range selected {
		if isSelected && current[id] == nil {
			live, _ := s.Collectors.Get(id)
			waiting[id] = slices.MaxFunc([]time.Time{live.CreatedAt, existing[id].CreationTimestamp.Time}, time.Time.Compare)
		}
	}
	return waiting
}

// countProgress counts the assigned attributes that the collectors have.
func countProgress(o *fleetmanagementv1alpha1.ExternalAttributeSync, plan extsync.Plan,
	existing map[string]*fleetmanagementv1alpha1.Collector, selected map[string]bool,
) (progress attributes.Progress) {
	layer := planner.SyncLayer(o)
	for id := range selected {
		layer.Attributes = plan.Assigned[id]
		progress.Add(layer, existing[id])
	}
	return progress
}

// updateAppliedCounts updates status.recordsApplied and status.attributesApplied, and reports whether the Synced condition is outdated. While the
// sync stays done, the counts wait for a delayed update of status.ownedKeys.
func updateAppliedCounts(o *fleetmanagementv1alpha1.ExternalAttributeSync, progress attributes.Progress, isDelayed bool) bool {
	status, staysDone := &o.Status, progress.IsDone() && !extsync.IsUnfinished(o)
	isUnchanged := int(status.RecordsApplied) == progress.Collectors && int(status.AttributesApplied) == progress.Attributes
	if canWait := isUnchanged || isDelayed; staysDone && canWait {
		return false
	}
	status.RecordsApplied, status.AttributesApplied = int32(progress.Collectors), int32(progress.Attributes) //nolint:gosec // at most 100 per Collector
	return true
}

// updateOwnedKeys updates status.ownedKeys. If the field was updated too recently, it leaves the field unchanged and returns the time to
// wait.
func updateOwnedKeys(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, plan extsync.Plan, isFetched bool, now time.Time,
) (delay time.Duration) {
	collectors, _ := plan.Assigned.Count()
	owned, isTruncated := extsync.OwnedKeys(plan.Assigned)
	truncated := metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionTruncated, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonNotTruncated,
		Message: "status.ownedKeys is complete.",
	}
	if isTruncated {
		truncated.Status, truncated.Reason = metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonOwnedKeysTruncated
		truncated.Message = fmt.Sprintf("status.ownedKeys is empty because the attributes of %s exceed the field's size limit. The collectors will still receive all attributes.",
			wording.Count(collectors, "collector"))
	}
	status, last := &o.Status, meta.FindStatusCondition(o.Status.Conditions, fleetmanagementv1alpha1.ConditionTruncated)
	isUnchanged := last != nil && last.Message == truncated.Message && equality.Semantic.DeepEqual(status.OwnedKeys, owned)
	if isUnchanged {
		return 0
	}
	isApproved := plan.Removal.IsLarge && len(plan.Changed) > 0
	delay = state.OwnedKeysTime.Add(ownedKeysInterval).Sub(now)
	if last != nil && !isFetched && !plan.AppliesRecords && !isApproved && delay > 0 {
		return delay
	}
	state.OwnedKeysTime = now
	status.OwnedKeys = owned
	lifecycle.SetCondition(o, now, truncated)
	return 0
}

// updateStalled sets or removes the Stalled condition. An existing condition is kept while the sync is paused. After a restart, the
// condition is also kept until the records have been fetched again.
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
	message := wording.Sentences(
		fmt.Sprintf("Attribute removal needs approval: %s. Existing attributes were kept.", plan.Removal.DescribeExcess()), cause,
		state.Records.DescribeSkipped(), extsync.DescribeWrongToken(o),
		fmt.Sprintf("To approve the removal, set the %s annotation to %q.", fleetmanagementv1alpha1.AnnotationApproveRemoval, plan.Removal.Token),
	)
	lifecycle.SetCondition(o, now, metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Reason: fleetmanagementv1alpha1.ReasonStalled, Message: message,
	})
}

// updateFetchStatus updates the status fields that describe the last and next fetch.
func updateFetchStatus(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, next time.Time) {
	status, records, dryRun := &o.Status, state.Records, extsync.DryRunMode(o)
	status.LastSyncTime, status.LastSuccessTime, status.NextSyncTime = toStatusTime(state.LastFetch), toStatusTime(state.LastSuccess), toStatusTime(next)
	if o.Spec.Paused {
		status.NextSyncTime = nil
	}
	status.Failures, status.HandledFetchNow = int32(state.Failures), state.HandledFetchNow //nolint:gosec // at most two failures per minute
	if dryRun == "" {
		status.Sample, status.AffectedPipelines = nil, nil
	}
	if records != nil {
		status.RecordsSeen, status.Duplicates = int32(records.Count), int32(records.Duplicates) //nolint:gosec // at most source.MaxRecords
		if dryRun != "" {
			status.Sample = records.CopySample(dryRun == fleetmanagementv1alpha1.DryRunRedacted)
		}
	}
}

// shortScheduleNote is appended to the Synced condition's message when schedule.IsTooShort is true.
const shortScheduleNote = " The interval in spec.schedule is shorter than 30s, so Candor will fetch the records every 30s."

// describeResult builds the SyncResult for o. Call it only if o is paused or its last fetch succeeded.
func describeResult(o *fleetmanagementv1alpha1.ExternalAttributeSync, state *extsync.State, plan extsync.Plan, preview *dryrun.Preview,
	progress attributes.Progress, selected map[string]bool, isUpdated bool,
) lifecycle.SyncResult {
	status, records, isDryRun := &o.Status, state.Records, extsync.DryRunMode(o) != ""
	last, stalled := meta.FindStatusCondition(status.Conditions, fleetmanagementv1alpha1.ConditionSynced), extsync.StalledCondition(o)
	reusable := []string{
		fleetmanagementv1alpha1.ReasonSynced, fleetmanagementv1alpha1.ReasonNoMatch,
		fleetmanagementv1alpha1.ReasonApplying, fleetmanagementv1alpha1.ReasonCollectorsFailed,
	}
	if isDryRun {
		reusable = []string{fleetmanagementv1alpha1.ReasonDryRun}
	}
	switch err := pipelines.CheckAnnotation(o, fleetmanagementv1alpha1.AnnotationDryRun, extsync.DryRuns...); {
	case o.Spec.Paused:
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonPaused, Message: "Syncing is paused because spec.paused is true. Existing attributes will be kept."}
	case err != nil:
		return lifecycle.SyncResult{
			Reason: fleetmanagementv1alpha1.ReasonValidationError, Status: metav1.ConditionFalse,
			Message: err.Error() + ". " + dryrun.DescribeSync(o, records, plan, preview, selected),
		}
	case !isDryRun && stalled != nil:
		return lifecycle.SyncResult{Reason: stalled.Reason, Message: stalled.Message, Status: metav1.ConditionFalse}
	case !isDryRun && !progress.IsDone():
		return describeUnfinished(progress)
	case records == nil && !isUpdated && last != nil && slices.Contains(reusable, last.Reason): // no records in memory after a restart
		return lifecycle.SyncResult{Reason: last.Reason, Message: last.Message, Status: last.Status}
	case isDryRun:
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonDryRun, Message: dryrun.DescribeSync(o, records, plan, preview, selected)}
	case records != nil && !state.Applied && !plan.AppliesRecords:
		return lifecycle.SyncResult{
			Reason: fleetmanagementv1alpha1.ReasonSynced, Status: metav1.ConditionUnknown, Silent: true,
			Message: fmt.Sprintf("Fetched %s. Candor will set the attributes once it has listed the collectors.", wording.Count(records.Count, "record")),
		}
	case status.RecordsSeen == 0:
		return lifecycle.SyncResult{
			Reason: fleetmanagementv1alpha1.ReasonSynced, Message: wording.Sentences("The source returned no records, so no attributes were set.", records.DescribeSkipped()),
		}
	case status.RecordsApplied == 0 && len(selected) == 0: // this is not an error, because the collectors may register later
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonNoMatch, Message: wording.Sentences(fmt.Sprintf(
			"Fetched %s. This namespace has no registered Collectors yet.", wording.Count(int(status.RecordsSeen), "record")), records.DescribeSkipped())}
	case status.RecordsApplied == 0 && progress.Overridden == 0:
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonNoMatch, Status: metav1.ConditionFalse, Message: wording.Sentences(
			fmt.Sprintf("Fetched %s, but no attributes were set.", wording.Count(int(status.RecordsSeen), "record")),
			records.ExplainNoMatch(maps.Keys(selected)), records.DescribeMissing(selected), records.DescribeSkipped())}
	default:
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonSynced, Message: wording.Sentences(
			fmt.Sprintf("Synced %s for %s from %s.", wording.Count(int(status.AttributesApplied), "attribute"), wording.Count(int(status.RecordsApplied), "collector"),
				wording.Count(int(status.RecordsSeen), "record")), describeOverridden(progress), records.DescribeMissing(selected), records.DescribeSkipped())}
	}
}

func describeDuplicates(records *extsync.Records) string {
	subject := "1 record has"
	if records.Duplicates > 1 {
		subject = wording.Count(records.Duplicates, "record") + " have"
	}
	return fmt.Sprintf("%s the same collector ID as an earlier record, for example %q", subject, records.DuplicateIDs)
}

// shorterDelay returns the shorter of two delays. A zero delay is treated as unset.
func shorterDelay(a, b time.Duration) time.Duration {
	if a <= 0 || b > 0 && b < a {
		return b
	}
	return a
}
