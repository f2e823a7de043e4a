// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=collectors,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=collectors/status,verbs=update
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=remoteattributepolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=externalattributesyncs,verbs=get;list;watch

const (
	// lastPingAccuracy is how far status.lastPing can fall behind before the controller forces a status update.
	lastPingAccuracy = 24 * time.Hour
	// minListInterval is the minimum time between list requests triggered by new Collectors.
	minListInterval = 10 * time.Second
	// duplicateRecheckDelay is the delay before a Collector with a duplicate ID is reconciled again.
	duplicateRecheckDelay = 5 * time.Minute
)

// CollectorAPI is the subset of the Fleet Management client that the collector controller calls directly. List requests go through the
// cache.
type CollectorAPI interface {
	collectors.API
	// Available returns an error if all requests are currently paused, or if the credentials are missing or invalid.
	Available() error
}

// CollectorConfig holds the dependencies and options for a CollectorSyncer.
type CollectorConfig struct {
	Client client.Client
	API    CollectorAPI
	// Cache holds all collectors in Fleet Management. NewCollectorSyncer sets the Cache.Changed callback.
	Cache     *collectors.Cache
	Selectors *planner.Selectors
	// ExternalAttributes holds the attributes from ExternalAttributeSyncs.
	ExternalAttributes *extsync.Store
	// Tenancy enforces TenantPolicies. If it is nil, TenantPolicies are ignored.
	Tenancy  *Tenancy
	Limits   attributes.Limits
	Recorder events.EventRecorder
	Clock    clock.WithTicker
	Metrics  *Metrics
	// PollInterval is the interval at which all collectors are listed.
	PollInterval time.Duration
}

// CollectorSyncer sets the remote attributes defined by Collectors, RemoteAttributePolicies and ExternalAttributeSyncs. It submits changes
// to a Writer, which batches requests for collectors that need the same change. After each request, the Writer enqueues the
// corresponding Collector resources.
type CollectorSyncer struct {
	CollectorConfig
	Writer *collectors.Writer

	queue      queueRef
	recovered  chan struct{}
	listLogger listLogger
	// listChanged is called after a list that has changed the cache.
	listChanged func()
}

// NewCollectorSyncer returns a CollectorSyncer. Use SetupCollectors to add it to a manager.
func NewCollectorSyncer(config CollectorConfig) *CollectorSyncer {
	s := &CollectorSyncer{CollectorConfig: config, recovered: make(chan struct{}, 1), listChanged: func() {}}
	s.Cache.Changed = s.enqueueChanged
	s.Writer = collectors.NewWriter(loggingCollectorAPI{config.API}, s.Cache, config.Clock)
	s.Writer.Done, s.Writer.HasBacklog = s.enqueueID, s.queue.hasBacklog
	return s
}

// Sync implements lifecycle.Syncer.
func (s *CollectorSyncer) Sync(ctx context.Context, c *fleetmanagementv1alpha1.Collector) (lifecycle.SyncResult, error) {
	isInherited := collectors.HasInheritedSettings(c)
	s.setDrifted(c, isInherited) // a failure below replaces the Synced condition, which may be the only evidence

	if err := s.checkDuplicate(ctx, c); err != nil {
		return lifecycle.SyncResult{}, err
	}
	if s.Cache.Listed().IsZero() {
		return lifecycle.SyncResult{}, cmp.Or(s.API.Available(), lifecycle.ErrPending) // all Collectors are enqueued after the first list
	}
	if err := s.awaitLastChange(ctx, c.Spec.ID); err != nil {
		return lifecycle.SyncResult{}, err
	}
	live, registered := s.Cache.Get(c.Spec.ID)
	isNew := len(c.Status.Conditions) == 0
	if isNew && !registered { // the collector may have registered since the last list
		if err := s.Cache.Refresh(ctx, minListInterval); err != nil {
			return lifecycle.SyncResult{}, err
		}
		live, registered = s.Cache.Get(c.Spec.ID)
	}
	if !registered {
		c.Status.Registered = false
		lifecycle.RemoveCondition(c, fleetmanagementv1alpha1.ConditionAttributesInvalid)
		return lifecycle.SyncResult{
			Reason: fleetmanagementv1alpha1.ReasonNotRegistered, Status: metav1.ConditionFalse,
			Silent:  c.Status.MarkedInactiveAt != nil, // Fleet Management routinely deletes inactive collectors
			Message: "No collector with the ID in spec.id is registered in Fleet Management. Start the collector, or recreate this Collector with the correct ID.",
		}, nil
	}
	rules, err := s.Tenancy.Rules(ctx, c.Namespace)
	if err == nil {
		err = wrapForbidden(rules.InvalidPolicies()) // an invalid TenantPolicy must not remove attributes
	}
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	attributes.Recognize(c.Status.AttributeOwners, live.RemoteAttributes)
	plan, desired, notAllowed, err := s.planAttributes(ctx, c, live, rules)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	s.Writer.AllowRetry(c.Spec.ID, c.Annotations[fleetmanagementv1alpha1.AnnotationRetry])
	rejected := s.findRejections(c, plan)
	plan = plan.Without(slices.Collect(maps.Keys(rejected))...)

	if len(plan.Ops) > 0 {
		return lifecycle.SyncResult{}, s.submit(ctx, c, live, plan, desired)
	}
	conflict := len(plan.Conflicts) > 0 && c.Spec.ConflictPolicy == fleetmanagementv1alpha1.ConflictFail
	settings := collectors.SettingsOf(c)
	differs := !settings.MatchedBy(live)
	s.setDrifted(c, differs && isInherited)
	settingsReason, settingsRejected := s.Writer.RejectedSettings(c.Spec.ID, settings)
	if differs && !isInherited && !settingsRejected && !conflict && notAllowed == "" {
		s.Writer.SubmitSettings(c.Spec.ID, settings)
		return lifecycle.SyncResult{}, lifecycle.ErrPending
	}

	if err := s.updateFinalizer(ctx, c, plan.Owners); err != nil {
		return lifecycle.SyncResult{}, err
	}
	effective := effectiveAttributes(live, plan, desired, rejected)
	changed := attributes.ChangedKeys(c.Status.EffectiveRemoteAttributes, effective)
	changedBySpec := countOwnKeys(changed, slices.Concat(c.Status.AttributeOwners, plan.Owners))
	s.updateStatus(c, live, plan, effective)
	invalid := invalidAttributes(desired, rejected)
	newlyInvalid := s.setAttributesInvalid(c, invalid)
	result := lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonSynced, PollAfter: lastPingAccuracy}
	// Skip the Synced event for new Collectors, because a discovery can create thousands of Collectors. Also skip the event when attributes
	// have changed, because the resource that defines them reports the change.
	result.Silent = isNew || len(changed) > 0
	result.AfterStatusUpdate = func() {
		if changedBySpec > 0 && !conflict {
			lifecycle.RecordEvent(s.Recorder, c, normal, fleetmanagementv1alpha1.EventAttributesUpdated, fmt.Sprintf("Changed %s.", wording.Count(changedBySpec, "remote attribute")))
		}
		if newlyInvalid {
			lifecycle.RecordEvent(s.Recorder, c, warning, fleetmanagementv1alpha1.ReasonAttributesRefused, wording.Join(invalid))
		}
	}
	if len(rejected) > 0 || settingsRejected {
		result.PollAfter = collectors.RejectionPeriod
	}
	result.Message = wording.Count(len(plan.Owners), "remote attribute") + " in sync."
	failed := func(reason, message string) {
		result.Reason, result.Status, result.Message, result.Silent = reason, metav1.ConditionFalse, message, false
	}
	switch {
	case conflict:
		failed(fleetmanagementv1alpha1.ReasonAttributeConflict, fmt.Sprintf(
			"Another client has already set %s, so no attributes were changed. Remove the conflicting attributes in Fleet Management, or set spec.conflictPolicy to Overwrite or Skip.", wording.Join(plan.Conflicts)))
	case notAllowed != "":
		failed(fleetmanagementv1alpha1.ReasonTenantForbidden, "No attributes were set. "+notAllowed)
	case settingsRejected:
		failed(fleetmanagementv1alpha1.ReasonValidationError, fmt.Sprintf("%s Fleet Management rejected spec.name or spec.enabled: %s", result.Message, settingsReason))
	case len(invalid) > 0:
		failed(fleetmanagementv1alpha1.ReasonValidationError, fmt.Sprintf("%s Candor could not set %s. See the AttributesInvalid condition for details.",
			result.Message, wording.Count(len(invalid), "other attribute")))
	case len(plan.Conflicts) > 0:
		result.Message += fmt.Sprintf(" Attributes set by another client were left unchanged: %s.", wording.Join(plan.Conflicts))
	}
	return result, nil
}

// updateFinalizer is for a Collector whose attributes need no change. Its deletion can still change them, even if Candor has never sent a
// request, because releasePolicy Remove also deletes a value that the collector already had.
func (s *CollectorSyncer) updateFinalizer(ctx context.Context, c *fleetmanagementv1alpha1.Collector,
	owners []fleetmanagementv1alpha1.AttributeOwner,
) error {
	switch {
	case len(owners) == 0:
		return lifecycle.RemoveFinalizer(ctx, s.Client, c, fleetmanagementv1alpha1.CollectorFinalizer)
	case c.Spec.ReleasePolicy == fleetmanagementv1alpha1.ReleaseRemove:
		return lifecycle.EnsureFinalizer(ctx, s.Client, c, fleetmanagementv1alpha1.CollectorFinalizer)
	default:
		return nil
	}
}

// setDrifted sets or removes the condition that reports an inherited difference in the name or in spec.enabled.
func (s *CollectorSyncer) setDrifted(c *fleetmanagementv1alpha1.Collector, isDrifted bool) {
	if !isDrifted {
		lifecycle.RemoveCondition(c, fleetmanagementv1alpha1.ConditionDrifted)
		return
	}
	lifecycle.SetCondition(c, s.Clock.Now(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionDrifted, Status: metav1.ConditionTrue, Reason: fleetmanagementv1alpha1.ReasonRemoteModified,
		Message: "The collector has not matched spec.name or spec.enabled since the migration. " +
			"Copy the values from the status to the spec, or change the spec to overwrite them.",
	})
}

// findRejections returns those operations of a plan that Fleet Management has rejected, by key. A rejected value does not rule out another
// value or the removal of its key.
func (s *CollectorSyncer) findRejections(c *fleetmanagementv1alpha1.Collector, plan attributes.Plan) map[string]collectors.Rejection {
	rejected := s.Writer.Rejections(c.Spec.ID)
	maps.DeleteFunc(rejected, func(_ string, r collectors.Rejection) bool { return !slices.ContainsFunc(plan.Ops, r.Concerns) })
	return rejected
}

// submit passes the operations in plan to the Writer. It first updates c's status with the new attributes and the values they replace, so
// that Candor recognizes its own values after a restart or a lost response.
func (s *CollectorSyncer) submit(ctx context.Context, c *fleetmanagementv1alpha1.Collector, live fleetclient.Collector, plan attributes.Plan,
	desired attributes.Merged,
) error {
	if err := s.API.Available(); err != nil {
		return err
	}
	if err := lifecycle.EnsureFinalizer(ctx, s.Client, c, fleetmanagementv1alpha1.CollectorFinalizer); err != nil {
		return err
	}
	ties := describeNewTies(c, desired)
	if owners, differ := plan.OwnersAhead(); differ {
		setFacts(c, live, owners)
		maps.DeleteFunc(c.Status.EffectiveRemoteAttributes, func(key, value string) bool { return live.RemoteAttributes[key] != value })
		if err := s.Client.Status().Update(ctx, c); err != nil { //nolint:forbidigo // store the owners before setting the attributes
			return fmt.Errorf("recording the attribute owners: %w", err)
		}
	}
	s.Writer.Submit(c.Spec.ID, plan.Ops)
	if len(plan.Conflicts) > 0 && c.Spec.ConflictPolicy != fleetmanagementv1alpha1.ConflictSkip {
		lifecycle.RecordEvent(s.Recorder, c, warning, fleetmanagementv1alpha1.EventAttributeOverwritten, fmt.Sprintf(
			"Overwriting attributes that another client has set: %s.", wording.Join(plan.Conflicts)))
	}
	if len(ties) > 0 {
		lifecycle.RecordEvent(s.Recorder, c, warning, fleetmanagementv1alpha1.EventPriorityTie, fmt.Sprintf(
			"Resources with equal priority set different values for the same attribute: %s. To control which value is used, set spec.priority on the RemoteAttributePolicies. If ExternalAttributeSyncs conflict, the sync whose name comes first alphabetically takes precedence.", wording.Join(ties)))
	}
	return lifecycle.ErrPending
}

// awaitLastChange returns nil if the cache shows the result of the last change to a collector. Read the cache only afterwards: a plan for
// outdated attributes would drop the record of a value that has arrived.
func (s *CollectorSyncer) awaitLastChange(ctx context.Context, id string) error {
	if s.Writer.Pending(id) {
		return lifecycle.ErrPending
	}
	if err := s.Writer.TakeFailure(id); err != nil {
		return err
	}
	return s.Cache.Confirm(ctx, id)
}

// Delete implements lifecycle.Deleter. It removes the attributes that Candor set on the collector, or restores their previous values.
func (s *CollectorSyncer) Delete(ctx context.Context, c *fleetmanagementv1alpha1.Collector) error {
	if pipelines.SkipsRemoteDelete(c) || len(c.Status.AttributeOwners) == 0 && !s.Writer.Pending(c.Spec.ID) {
		return nil
	}
	err := s.release(ctx, c)
	if err == nil || errors.Is(err, lifecycle.ErrPending) {
		return err
	}
	s.Metrics.setDeletionFailure(c.UID, err)
	f := fault.Fault{Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonDeleteFailed, Err: fmt.Errorf(
		"cannot release the remote attributes: %w (to delete only the Collector resource, set its %s annotation to true)", err, fleetmanagementv1alpha1.AnnotationSkipRemoteDelete)}
	if cause := fault.Of(err, f.Reason); cause.Kind == fault.Wait {
		f.Kind, f.After = fault.Wait, cause.After
	}
	return &f
}

func (s *CollectorSyncer) release(ctx context.Context, c *fleetmanagementv1alpha1.Collector) error {
	if err := s.API.Available(); err != nil {
		return err
	}
	if s.Cache.Listed().IsZero() {
		return lifecycle.ErrPending
	}
	if err := s.awaitLastChange(ctx, c.Spec.ID); err != nil {
		return err
	}
	live, registered := s.Cache.Get(c.Spec.ID)
	if !registered { // the list may be incomplete, so look the collector up directly
		var err error
		if live, err = s.API.GetCollector(ctx, c.Spec.ID); err != nil {
			return fault.IgnoreNotFound(err)
		}
		s.Cache.Set(live)
	}
	attributes.Recognize(c.Status.AttributeOwners, live.RemoteAttributes)
	plan := attributes.Diff(attributes.Merged{}, live.RemoteAttributes, c.Status.AttributeOwners, attributes.Policies{Release: c.Spec.ReleasePolicy})
	rejected := slices.Sorted(maps.Keys(s.findRejections(c, plan)))
	if plan = plan.Without(rejected...); len(plan.Ops) > 0 {
		s.Writer.Submit(c.Spec.ID, plan.Ops)
		return lifecycle.ErrPending
	}
	if len(rejected) > 0 { // only warn, because an error would block the deletion forever
		lifecycle.RecordEvent(s.Recorder, c, warning, fleetmanagementv1alpha1.ReasonDeleteFailed, fmt.Sprintf(
			"Fleet Management did not allow Candor to remove %s. Remove these attributes manually.", wording.Join(quoteAll(rejected))))
	}
	lifecycle.RecordEvent(s.Recorder, c, normal, fleetmanagementv1alpha1.EventDeleted, fmt.Sprintf("Released %s.", wording.Count(len(c.Status.AttributeOwners), "remote attribute")))
	return nil
}

// checkDuplicate returns a fault if another Collector has the same ID and takes precedence over c. A Collector that owns attributes takes
// precedence over one that does not. If both or neither own attributes, the older Collector takes precedence. A Collector that is forbidden
// by TenantPolicies never takes precedence.
func (s *CollectorSyncer) checkDuplicate(ctx context.Context, c *fleetmanagementv1alpha1.Collector) error {
	same, err := s.listByID(ctx, c.Spec.ID)
	if err != nil {
		return err
	}
	for i := range same {
		other := &same[i]
		synced := meta.FindStatusCondition(other.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
		notAllowed := synced != nil && synced.Reason == fleetmanagementv1alpha1.ReasonTenantForbidden
		owns, otherOwns := len(c.Status.AttributeOwners) > 0, len(other.Status.AttributeOwners) > 0
		if other.UID != c.UID && !notAllowed && (otherOwns && !owns || owns == otherOwns && isOlder(other, c)) {
			return &fault.Fault{
				Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonDuplicateCollectorID, After: duplicateRecheckDelay,
				Err: fmt.Errorf("the Collector %s/%s has the same spec.id: delete one of the two Collectors", other.Namespace, other.Name),
			}
		}
	}
	return nil
}

// listByID searches all namespaces for Collectors with the given ID. The results belong to the cache and must not be modified.
func (s *CollectorSyncer) listByID(ctx context.Context, id string) ([]fleetmanagementv1alpha1.Collector, error) {
	var list fleetmanagementv1alpha1.CollectorList
	err := s.Client.List(ctx, &list, client.MatchingFields{indexCollectorID: id}, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return nil, fmt.Errorf("listing the Collectors with the same spec.id: %w", err)
	}
	return list.Items, nil
}

// FindDuplicate returns the namespace and name of another Collector that has the same ID as c, or an empty string if there is none. The
// admission webhook calls FindDuplicate before c is stored.
func (s *CollectorSyncer) FindDuplicate(ctx context.Context, c *fleetmanagementv1alpha1.Collector) (string, error) {
	same, err := s.listByID(ctx, c.Spec.ID)
	for i := range same {
		if other := &same[i]; other.DeletionTimestamp.IsZero() && client.ObjectKeyFromObject(other) != client.ObjectKeyFromObject(c) {
			return client.ObjectKeyFromObject(other).String(), nil
		}
	}
	return "", err
}

const (
	// maxAttributes is the maximum number of attributes in each status field.
	maxAttributes = 256
	// maxNameLength and maxTypeLength are the character limits for the collector's name and type in the status. maxTypeLength also applies
	// to status.health.
	maxNameLength, maxTypeLength = 1024, 64
)

// effectiveAttributes returns the desired attributes, without those that were rejected or have an owner but not its value.
func effectiveAttributes(live fleetclient.Collector, plan attributes.Plan, desired attributes.Merged, rejected map[string]collectors.Rejection,
) map[string]string {
	effective := desired.Desired()
	for key := range rejected {
		delete(effective, key)
	}
	for _, owner := range plan.Owners {
		if value, exists := live.RemoteAttributes[owner.Key]; !exists || value != owner.Value {
			delete(effective, owner.Key)
		}
	}
	return effective
}

// updateStatus copies the state of the live collector into c's status.
func (s *CollectorSyncer) updateStatus(c *fleetmanagementv1alpha1.Collector, live fleetclient.Collector, plan attributes.Plan, effective map[string]string) {
	before, status := c.Status.DeepCopy(), &c.Status
	setFacts(c, live, plan.Owners)
	status.Name, status.Enabled = truncate(live.Name, maxNameLength), live.Enabled
	status.CollectorType = truncate(live.Type, maxTypeLength)
	status.CreatedAt, status.MarkedInactiveAt = toStatusTime(live.CreatedAt), toStatusTime(live.MarkedInactiveAt)
	status.Health, status.ConfigError = truncate(live.State.Health, maxTypeLength), live.State.ConfigError
	status.EffectiveRemoteAttributes = truncateAttributes(effective)
	lastPing := live.State.LastSeen
	if lastPing.IsZero() {
		lastPing = live.UpdatedAt
	}
	if !equality.Semantic.DeepEqual(before, status) || before.LastPing == nil || lastPing.Sub(before.LastPing.Time) >= lastPingAccuracy {
		status.LastPing, status.UpdatedAt = toStatusTime(lastPing), toStatusTime(live.UpdatedAt)
	}
}

// setFacts sets the owners and the other status fields that selectors are matched against.
func setFacts(c *fleetmanagementv1alpha1.Collector, live fleetclient.Collector, owners []fleetmanagementv1alpha1.AttributeOwner) {
	others := maps.Clone(live.RemoteAttributes)
	for _, owner := range owners {
		delete(others, owner.Key)
	}
	c.Status.Registered, c.Status.AttributeOwners = true, owners
	c.Status.LocalAttributes = truncateAttributes(maps.Clone(live.LocalAttributes)) // the API server's response is decoded into this map
	c.Status.OtherRemoteAttributes = truncateAttributes(others)
}

// truncateAttributes caps the map at maxAttributes entries, keeping the keys that sort first. It returns nil for an empty map.
func truncateAttributes(all map[string]string) map[string]string {
	if len(all) == 0 {
		return nil
	}
	if len(all) <= maxAttributes {
		return all
	}
	first := make(map[string]string, maxAttributes)
	for _, key := range slices.Sorted(maps.Keys(all))[:maxAttributes] {
		first[key] = all[key]
	}
	return first
}

// countOwnKeys returns how many of the keys have the Collector itself among their owners.
func countOwnKeys(keys []string, owners []fleetmanagementv1alpha1.AttributeOwner) int {
	own := map[string]bool{}
	for _, owner := range owners {
		if owner.OwnerKind == fleetmanagementv1alpha1.OwnerCollector && slices.Contains(keys, owner.Key) {
			own[owner.Key] = true
		}
	}
	return len(own)
}

// invalidAttributes returns a message for each attribute that cannot be set. The messages omit the attribute values.
func invalidAttributes(desired attributes.Merged, rejected map[string]collectors.Rejection) []string {
	var invalid []string
	for _, r := range desired.Invalid {
		invalid = append(invalid, fmt.Sprintf("%q from %s %s: %s", truncate(r.Key, 100), r.Kind, r.Name, r.Reason))
	}
	for _, key := range slices.Sorted(maps.Keys(rejected)) {
		invalid = append(invalid, fmt.Sprintf("%q: %s", truncate(key, 100), rejected[key].Reason))
	}
	return invalid
}

// setAttributesInvalid sets or removes the AttributesInvalid condition, and reports whether the condition was added.
func (s *CollectorSyncer) setAttributesInvalid(c *fleetmanagementv1alpha1.Collector, invalid []string) bool {
	if len(invalid) == 0 {
		lifecycle.RemoveCondition(c, fleetmanagementv1alpha1.ConditionAttributesInvalid)
		return false
	}
	return lifecycle.SetCondition(c, s.Clock.Now(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionAttributesInvalid, Status: metav1.ConditionTrue,
		Reason: fleetmanagementv1alpha1.ReasonAttributesRefused, Message: "The following attributes could not be set: " + wording.Join(invalid) + ".",
	})
}

// describeNewTies returns a message for each tie whose winner is not yet recorded in c's status. A tie occurs when resources of equal
// priority define different values for an attribute.
func describeNewTies(c *fleetmanagementv1alpha1.Collector, desired attributes.Merged) []string {
	var ties []string
	for _, tie := range desired.Ties {
		recorded := slices.ContainsFunc(c.Status.AttributeOwners, func(o fleetmanagementv1alpha1.AttributeOwner) bool {
			return o.Key == tie.Key && o.OwnerKind == tie.Kind && o.OwnerName == tie.Winner
		})
		if !recorded {
			ties = append(ties, fmt.Sprintf("%q: %s %s takes precedence over %s", truncate(tie.Key, 100), tie.Kind, tie.Winner, strings.Join(tie.Others, ", ")))
		}
	}
	return ties
}

// indexCollectorID indexes Collectors by spec.id.
const indexCollectorID = "collector.spec.id"

// SetupCollectors adds the collector controller and its runnables to the manager.
func SetupCollectors(mgr manager.Manager, options controller.Options, s *CollectorSyncer) error {
	err := mgr.GetFieldIndexer().IndexField(context.Background(), &fleetmanagementv1alpha1.Collector{}, indexCollectorID, func(o client.Object) []string {
		return []string{o.(*fleetmanagementv1alpha1.Collector).Spec.ID}
	})
	if err != nil {
		return fmt.Errorf("adding index %s: %w", indexCollectorID, err)
	}
	for _, runnable := range []manager.Runnable{&collectorLister{s}, s.Writer} {
		if err := mgr.Add(runnable); err != nil {
			return fmt.Errorf("setting up the collector controller: %w", err)
		}
	}
	b := builderFor(mgr, options, "collector", &fleetmanagementv1alpha1.Collector{}).
		Watches(&fleetmanagementv1alpha1.Collector{}, handler.Funcs{DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requestQueue) {
			c := e.Object.(*fleetmanagementv1alpha1.Collector)
			s.Writer.Forget(c.Spec.ID)
			s.Metrics.clearDeletionFailure(c.UID)
			s.enqueueID(c.Spec.ID) // another Collector may be waiting for the ID
		}}).
		Watches(&fleetmanagementv1alpha1.RemoteAttributePolicy{}, handler.EnqueueRequestsFromMapFunc(s.requestsForSelected), builder.WithPredicates(changesPolicy)).
		Watches(&fleetmanagementv1alpha1.ExternalAttributeSync{}, handler.EnqueueRequestsFromMapFunc(s.requestsForSelected), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WatchesRawSource(s.queue.source())
	b = s.Tenancy.watch(b, func(ctx context.Context, namespace string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.CollectorList{}, client.InNamespace(namespace))
	})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "Collector", fleetmanagementv1alpha1.CollectorFinalizer, s.Metrics,
		func(o *fleetmanagementv1alpha1.Collector) *metav1.Time { return o.Status.LastPing }), "collector")
}

// changesPolicy passes the events of a RemoteAttributePolicy that can change the attributes of collectors.
var changesPolicy = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before, after := e.ObjectOld.(*fleetmanagementv1alpha1.RemoteAttributePolicy), e.ObjectNew.(*fleetmanagementv1alpha1.RemoteAttributePolicy)
	return before.Generation != after.Generation || planner.AwaitsRemovalCheck(before) != planner.AwaitsRemovalCheck(after)
}}

// enqueueID enqueues every Collector that has the given ID, regardless of namespace.
func (s *CollectorSyncer) enqueueID(id string) {
	same, err := s.listByID(context.Background(), id)
	if err != nil {
		logf.Log.Error(err, "Failed to enqueue a Collector")
	}
	for i := range same {
		s.queue.add(client.ObjectKeyFromObject(&same[i]))
	}
}

// enqueueChanged enqueues every Collector whose ID is in ids, regardless of namespace, and the discoveries.
func (s *CollectorSyncer) enqueueChanged(ids map[string]bool) {
	if len(ids) > 0 {
		s.enqueueMatching(context.Background(), "", func(c *fleetmanagementv1alpha1.Collector) bool { return ids[c.Spec.ID] })
		s.listChanged()
	}
}

// EnqueueIDs enqueues the Collectors in namespace that have one of the given IDs.
func (s *CollectorSyncer) EnqueueIDs(ctx context.Context, namespace string, ids []string) {
	if len(ids) == 0 {
		return
	}
	wanted := make(map[string]bool, len(ids))
	for _, id := range ids {
		wanted[id] = true
	}
	s.enqueueMatching(ctx, namespace, func(c *fleetmanagementv1alpha1.Collector) bool { return wanted[c.Spec.ID] })
}

func (s *CollectorSyncer) enqueueMatching(ctx context.Context, namespace string, matches func(*fleetmanagementv1alpha1.Collector) bool) {
	var list fleetmanagementv1alpha1.CollectorList
	if err := s.Client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the Collectors to reconcile")
	}
	for i := range list.Items {
		if c := &list.Items[i]; matches(c) {
			s.queue.add(client.ObjectKeyFromObject(c))
		}
	}
}

// requestsForSelected returns a request for each registered Collector that o can select. The object must be a RemoteAttributePolicy or an
// ExternalAttributeSync.
func (s *CollectorSyncer) requestsForSelected(ctx context.Context, o client.Object) []reconcile.Request {
	selector, err := planner.CompileSelector(o)
	_, isPolicy := o.(*fleetmanagementv1alpha1.RemoteAttributePolicy)
	dependsOnOthers := isPolicy && selector.IncludesRemote
	maySelectAny := err != nil || dependsOnOthers

	var list fleetmanagementv1alpha1.CollectorList
	if err := s.Client.List(ctx, &list, client.InNamespace(o.GetNamespace()), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the Collectors that a selector matches")
	}
	var selected []reconcile.Request
	for i := range list.Items {
		c := &list.Items[i]
		live, registered := s.Cache.Get(c.Spec.ID)
		if registered && (maySelectAny || selector.Matches(planner.FactsFromFleet(live, c.Status.AttributeOwners))) {
			selected = append(selected, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(c)})
		}
	}
	return selected
}
